//! The slow tier, which `make test-slow` runs.

mod engine;
mod limits;
mod sdks;
