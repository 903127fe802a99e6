//! The dependency rules of ARCHITECTURE.md, which `tests/architecture.rs` enforces.

/// The folder of each crate, which ends with its name, and the workspace crates that it may depend on, apart from dev- and
/// build-dependencies.
pub const ALLOWED: &[(&str, &[&str])] = &[
    ("codegen", &["cfn", "lowering", "metadata", "semantics"]),
    ("crates/aws", &["cfn", "lifecycle", "metadata", "value"]),
    ("crates/cfn", &[]),
    (
        "crates/converter",
        &["aws", "cfn", "generated", "lifecycle", "metadata", "protocol", "provider", "semantics", "value"],
    ),
    ("crates/lifecycle", &["cfn", "metadata", "semantics", "value"]),
    ("crates/lowering", &["cfn", "metadata", "semantics"]),
    ("crates/metadata", &[]),
    ("crates/package-schema", &[]),
    ("crates/protocol", &["value"]),
    ("crates/semantics", &[]),
    ("crates/ubx", &["package-schema", "protocol", "value"]),
    ("crates/value", &[]),
    ("crates/yaml", &["package-schema", "protocol", "value"]),
    ("emulator", &["cfn", "generated"]),
    ("generated", &["metadata"]),
    (
        "provider",
        &["aws", "cfn", "generated", "lifecycle", "lowering", "metadata", "package-schema", "protocol", "value"],
    ),
    (
        "tests",
        &["aws", "cfn", "codegen", "emulator", "generated", "lifecycle", "metadata", "protocol", "provider", "value"],
    ),
    ("tests/demo", &[]),
];

/// The folders of the crates that make up the provider.
pub const PROVIDER: [&str; 3] = ["crates/lifecycle", "crates/aws", "provider"];

/// Crates without I/O or protobuf.
pub const PURE: &[&str] = &["cfn", "lifecycle", "lowering", "metadata", "package-schema", "semantics", "value"];

/// How the names of the third-party crates begin that do I/O or carry wire types, so that no pure crate may use them.
pub const IMPURE_DEPENDENCIES: &[&str] =
    &["aws-", "axum", "h2", "http", "hyper", "prost", "reqwest", "rustls", "tempfile", "tokio", "tonic", "ureq"];

/// The rules wait on tokio's clock, and parse dates with Smithy's type.
pub const PURE_EXCEPTIONS: &[(&str, &str)] = &[("lifecycle", "aws-smithy-types"), ("lifecycle", "tokio")];

/// The path prefixes of sources that may name protobuf types. The test also exempts ubx's provider client.
pub const WIRE_FOLDERS: &[&str] = &[
    "crates/converter/src/rpc",
    "crates/protocol/",
    "provider/src/rpc/",
    "tests/",
    "crates/ubx/src/rpc/",
    "crates/yaml/src/rpc",
];

/// The name of the crate in a folder of [`ALLOWED`].
pub fn crate_name(folder: &str) -> &str {
    folder.rsplit_once('/').map_or(folder, |(_, name)| name)
}

/// The folder of the crate that has a file, and the file's path in it.
pub fn crate_of(file: &str) -> Option<(&'static str, &str)> {
    ALLOWED.iter().rev().find_map(|(folder, _)| Some((*folder, file.strip_prefix(folder)?.strip_prefix('/')?)))
}
