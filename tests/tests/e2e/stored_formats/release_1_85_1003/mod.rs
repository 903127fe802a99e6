//! Opens what release 1.85.1003 stored.

mod config_keys;
// Creating a link on Windows requires a privilege.
#[cfg(unix)]
mod objects;
mod stack;

use super::release::Release;

const RELEASE: Release = Release("release-1.85.1003");
