//! The slow tier, which `make test-slow` runs.

mod ministack;
mod program;

use super::*;
