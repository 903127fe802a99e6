//! Encodes and decodes property values as `google.protobuf.Struct`.
//!
//! The codec converts directly between bytes and [`Value`](value::Value). Generated message types are slower and
//! overflow the stack on deeply nested input. Decoding limits the depth to [`value::MAX_DEPTH`].

mod decode;
mod encode;
mod envelope;
mod error;
mod location;
mod lossless;
mod options;
mod wire;

pub use decode::{decode, decode_lossless, decode_value};
pub use encode::{encode, encode_value};
pub use envelope::SECRET_SIGNATURE;
pub use error::CodecError;
pub use options::{Assets, DecodeOptions, EncodeOptions, Nulls, Secrets, Unknowns};
