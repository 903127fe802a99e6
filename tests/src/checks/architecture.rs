//! The dependency rules of ARCHITECTURE.md, which `tests/architecture.rs` enforces.

/// Each crate and the workspace crates that it may depend on, apart from dev- and build-dependencies.
pub const ALLOWED: &[(&str, &[&str])] = &[
    ("cfn", &[]),
    ("codegen", &["cfn", "lowering", "metadata"]),
    ("converter", &["cfn", "generated", "metadata", "protocol", "provider", "value"]),
    ("demo", &[]),
    ("emulator", &["cfn", "generated"]),
    ("generated", &["metadata"]),
    ("lowering", &["cfn", "metadata"]),
    ("metadata", &[]),
    ("package-schema", &[]),
    ("protocol", &["value"]),
    ("provider", &["cfn", "generated", "lowering", "metadata", "package-schema", "protocol", "value"]),
    ("tests", &["cfn", "codegen", "emulator", "generated", "metadata", "protocol", "provider", "value"]),
    ("ubx", &["package-schema", "protocol", "value"]),
    ("value", &[]),
    ("yaml", &["package-schema", "protocol", "value"]),
];

/// Crates without I/O, an async runtime or protobuf.
pub const PURE: &[&str] = &["cfn", "lowering", "metadata", "package-schema", "value"];

/// Third-party crates that do I/O or carry wire types, so no pure crate may use them.
pub const IMPURE_DEPENDENCIES: &[&str] =
    &["axum", "prost", "prost-types", "reqwest", "tokio", "tonic", "tonic-prost", "ureq"];

/// The path prefixes of sources that may name protobuf types. The test also exempts ubx's provider client.
pub const WIRE_FOLDERS: &[&str] =
    &["converter/src/rpc", "protocol/", "provider/src/rpc/", "tests/", "ubx/src/rpc/", "yaml/src/rpc"];
