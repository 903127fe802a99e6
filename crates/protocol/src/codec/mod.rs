//! Encodes and decodes property values as `google.protobuf.Struct`.
//!
//! Generated message types are slower, and cannot decode these values safely: prost's recursion limit of 100 rejects
//! valid Pulumi values, and without the limit a 20 KB message can overflow the stack.
//!
//! Our `.proto` files therefore declare `Struct` and `Value` fields as `bytes`, which is identical on the wire. For
//! that reason, they cannot replace the upstream files in other code generators.
//!
//! The codec converts between bytes and [`Value`](value::Value) in one pass, and keeps absent and empty distinct.
//! Decoding limits the depth to [`value::MAX_DEPTH`].

mod decode;
mod encode;
mod envelope;
mod error;
mod location;
mod lossless;
mod member;
mod options;
mod wire;

pub use decode::{decode, decode_lossless, decode_value};
pub use encode::{encode, encode_value};
pub use envelope::SECRET_SIGNATURE;
pub use error::CodecError;
pub use member::{add_member, take_member};
pub use options::{Assets, DecodeOptions, EncodeOptions, Nulls, Secrets, Unknowns};
