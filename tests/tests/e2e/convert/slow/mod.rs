//! The slow tier, which `make test-slow` runs.

mod adopt;
mod sam;

use super::*;
