//! The slow tier, which `make test-slow` runs.

mod sequences;

use super::*;
