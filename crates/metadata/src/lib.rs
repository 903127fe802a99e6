//! Runtime metadata of resource types: an owned model, a compact encoding and zero-copy views.
//!
//! The generator builds a [`model::Resource`], encodes it with [`encode()`] and emits it as a `static`
//! [`view::Record`]. The provider reads records through [`view`] without allocating. [`index`] looks up records by
//! name, and [`regions`] stores regional availability. This crate performs no I/O.

mod encode;
mod error;
pub mod index;
mod layout;
pub mod model;
pub mod regions;
pub mod view;

pub use encode::{Encoded, encode};
pub use error::EncodeError;
pub use layout::FORMAT;
