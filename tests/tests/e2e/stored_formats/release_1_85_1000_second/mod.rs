//! Opens what the second 1.85.1000 stored.
//!
//! The tests assert plans, requests and the resulting resources, never the keys, so they hold for any later format.

mod interrupted;
mod stack;
mod tools;

use super::bucket::Bucket;
use super::function::serve_function;
use super::release::{Release, complete_requests};

const RELEASE: Release = Release("release-1.85.1000-second");
