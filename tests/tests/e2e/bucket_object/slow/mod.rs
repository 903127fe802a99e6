//! The slow tier, which `make test-slow` runs.

mod code_folders;
mod engine;

use super::*;
