//! The slow tier, which `make test-slow` runs.

mod config;
mod ministack;
mod program;

use super::*;
