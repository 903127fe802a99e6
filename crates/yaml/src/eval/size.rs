//! Limits on the size of values. Without them, variables that repeat each other grow exponentially.
//!
//! A shared part counts once per use, because a request contains a copy for each.

use value::{Archive, ArchiveMember, ArchiveSource, Asset, AssetSource, MAX_DEPTH, Value};

use super::budget;
use super::effects::{Failure, Outcome};
use super::shared::Shared;
use crate::diagnostic::{Span, error};

pub(super) const MAX_ELEMENTS: usize = 1_000_000;

/// The engine's limit on one message.
const MAX_MEBIBYTES: usize = 400;

/// The size of a value, or of the parts of one that is being built.
#[derive(Clone, Copy, Default)]
pub(super) struct Size {
    elements: usize,
    bytes: usize,
    depth: usize,
}

impl Size {
    pub fn of_leaf(value: &Value) -> Self {
        let mut size = Self::default();
        // Binary data is an object with its content in `value`.
        size.count(value.get("value").unwrap_or(value).as_str().map_or(0, str::len), 1);
        match value {
            Value::Asset(asset) => size.asset(asset, 1),
            Value::Archive(archive) => size.archive(archive, 1),
            _ => {}
        }
        size
    }

    pub fn include(&mut self, part: Self, key_bytes: usize) {
        self.elements += part.elements;
        self.bytes += part.bytes + key_bytes;
        self.depth = self.depth.max(part.depth);
    }

    /// Estimates the memory of a copy.
    pub fn copied_bytes(self) -> usize {
        self.elements * size_of::<Value>() + self.bytes
    }

    /// Returns the size of the collection or wrapper that has these parts.
    pub fn enclosed(self) -> Self {
        Self { elements: self.elements + 1, depth: self.depth + 1, ..self }
    }

    /// Counts `part` and returns it, unless the total exceeds a limit.
    pub fn admit(&mut self, part: Shared, span: Span) -> Outcome<Shared> {
        self.include(part.size(), 0);
        self.check_limits(0, 0, span).map(|()| part)
    }

    /// Checks the limits before an allocation.
    pub fn check_limits(&self, elements: usize, bytes: usize, span: Span) -> Outcome<()> {
        let exceeded = if self.elements.saturating_add(elements) > MAX_ELEMENTS {
            format!("{MAX_ELEMENTS} elements")
        } else if self.bytes.saturating_add(bytes) > MAX_MEBIBYTES << 20 {
            format!("{MAX_MEBIBYTES} MiB")
        } else if self.depth > MAX_DEPTH {
            format!("{MAX_DEPTH} levels of nesting")
        } else {
            return budget::check(span);
        };
        let help = "look for loops or variables that repeat a large value";
        Err(Failure::Fatal(error(span, format!("the value exceeds {exceeded}")).help(help)))
    }

    fn count(&mut self, bytes: usize, depth: usize) {
        self.include(Self { elements: 1, bytes, depth }, 0);
    }

    fn asset(&mut self, asset: &Asset, depth: usize) {
        if let AssetSource::Text(text) | AssetSource::Path(text) | AssetSource::Uri(text) = &asset.source {
            self.count(text.len(), depth);
        }
    }

    fn archive(&mut self, archive: &Archive, depth: usize) {
        let ArchiveSource::Members(members) = &archive.source else { return };
        for (name, member) in members {
            self.count(name.len(), depth);
            match member {
                ArchiveMember::Asset(asset) => self.asset(asset, depth + 1),
                ArchiveMember::Archive(archive) => self.archive(archive, depth + 1),
            }
        }
    }
}
