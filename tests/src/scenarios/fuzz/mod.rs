//! Fuzz targets for the provider. Each accepts arbitrary bytes and asserts a property.
//!
//! `make test` replays `tests/corpus/`, and `make fuzz` searches for new inputs with [`driver`].

pub mod codec;
pub mod convert;
pub mod driver;
pub mod identifiers;
pub mod patch;
pub mod paths;
pub mod rpc;
mod thing;

/// Runs one input and returns a hash of the observed behavior.
pub type Target = fn(&[u8]) -> u64;

/// All targets by name.
pub const TARGETS: [(&str, Target); 6] = [
    ("codec", codec::run),
    ("convert", convert::run),
    ("identifiers", identifiers::run),
    ("patch", patch::run),
    ("paths", paths::run),
    ("rpc", rpc::run),
];

/// Hashes an observed behavior.
fn feature(parts: impl std::hash::Hash) -> u64 {
    use std::hash::{DefaultHasher, Hasher as _};
    let mut hasher = DefaultHasher::new();
    parts.hash(&mut hasher);
    hasher.finish()
}

/// Buckets a length by its power of two.
fn size(length: usize) -> u32 {
    usize::BITS - length.leading_zeros()
}

/// Parses one JSON object per line, skipping other lines and overly nested objects.
fn documents(data: &[u8]) -> Vec<serde_json::Value> {
    let text = String::from_utf8_lossy(data);
    text.lines().filter_map(|line| aws::cloud_control::model::parse(line).ok()).collect()
}
