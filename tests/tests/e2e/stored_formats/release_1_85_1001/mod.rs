//! Opens what release 1.85.1001 stored.
//!
//! The tests assert plans, requests and the resulting resources, never the keys, so they hold for any later format.

mod regions;
mod tools;
mod ubx;

use super::release::Release;

pub(super) const RELEASE: Release = Release("release-1.85.1001");

super::histories::test_histories!();
