//! Opens what release 1.85.1010 stored.

mod consents;
mod tools;
mod writes;

use super::release::Release;

const RELEASE: Release = Release("release-1.85.1010");

super::histories::test_histories!();
