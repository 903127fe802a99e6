//! The slow tier, which `make test-slow` runs.

mod engine;

use super::*;
