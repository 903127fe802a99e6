//! The Pulumi wire protocol.
//!
//! | Module | Purpose |
//! |---|---|
//! | [`pulumirpc`], [`loader`] | the messages and services of plugins and the engine, generated from `proto/` |
//! | [`lumirpc`], [`ubx`] | the 2017 provider contract and the UbxPlugin service, also generated |
//! | [`codec`] | property value encoding |
//! | [`plugin`] | plugin startup and shutdown |
//! | [`channel`] | connections to the engine and to plugins, with their token |
//! | [`engine`] | logging through the engine |
//! | [`schema`] | streaming a large package schema |
//! | [`status`] | gRPC statuses with details that the engine understands |

pub mod channel;
pub mod codec;
pub mod engine;
pub mod plugin;
pub mod schema;
pub mod status;

/// The largest message that a plugin and the engine accept from each other, in bytes.
pub const MAX_MESSAGE_BYTES: usize = 400 * 1024 * 1024;

/// The messages and services of Pulumi plugins.
///
/// Fields that the protocol defines as `google.protobuf.Struct` or `Value` are bytes, to be read and written with
/// [`codec`]. `None` is an absent struct, `Some` of no bytes an empty one.
#[allow(missing_docs, clippy::all, reason = "generated code; the comments are in the proto files")]
pub mod pulumirpc {
    tonic::include_proto!("pulumirpc");
}

/// The engine's service for loading package schemas.
#[allow(missing_docs, clippy::all, reason = "generated code; the comments are in the proto files")]
pub mod loader {
    tonic::include_proto!("codegen");
}

/// The provider contract of 2017. Its `Struct` fields are bytes, as in [`pulumirpc`].
#[allow(missing_docs, clippy::all, reason = "generated code; the comments are in the proto files")]
pub mod lumirpc {
    tonic::include_proto!("lumirpc");
}

/// The UbxPlugin service, which has no protobuf package.
#[allow(missing_docs, clippy::all, reason = "generated code; the comments are in the proto files")]
pub mod ubx {
    tonic::include_proto!("_");

    /// The encoded descriptors, for gRPC reflection.
    pub const FILE_DESCRIPTOR_SET: &[u8] = tonic::include_file_descriptor_set!("ubx");
}

#[allow(missing_docs, clippy::all, reason = "generated code; the comments are in the proto files")]
pub(crate) mod google_rpc {
    tonic::include_proto!("google.rpc");
}

#[allow(missing_docs, clippy::all, reason = "generated code; the comments are in the proto files")]
pub(crate) mod health {
    tonic::include_proto!("grpc.health.v1");
}
