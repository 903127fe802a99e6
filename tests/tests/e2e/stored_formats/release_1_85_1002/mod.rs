//! Opens what release 1.85.1002 stored.
//!
//! The tests assert plans, requests and the resulting resources, never the keys, so they hold for any later format.

mod discovered;
// On Windows every file is executable, so the digests differ.
#[cfg(unix)]
mod objects;
mod reverts;
mod writes;

use super::release::Release;

const RELEASE: Release = Release("release-1.85.1002");

super::histories::test_histories!();
