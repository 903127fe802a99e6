//! Opens what release 1.85.1004 stored.

// On Windows, the plugin's file has another name.
#[cfg(unix)]
mod project;
mod stack;

use super::release::Release;

const RELEASE: Release = Release("release-1.85.1004");
