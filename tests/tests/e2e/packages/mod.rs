//! Packages that Parameterize builds from a user's schemas, and slim SDKs.

mod engine;
mod formats;
mod parameterize;
mod sdks;
