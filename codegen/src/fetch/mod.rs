//! Downloads, verifies and reads schema sources: the pinned packages, AWS's archives, and local files.
//!
//! A network failure, an unknown version or a file that is not a resource schema stops a refresh and changes nothing.
//! So does a download that differs from the pinned hash of the same version. The hash of a new version is trusted on
//! first use.

pub mod aws;
pub mod contents;
pub mod download;
mod error;
pub mod lock;
pub mod npm;
pub mod origin;
pub mod providers;
pub mod resolve;
mod rule_sources;
pub mod source;
mod tool;

pub use error::FetchError;
