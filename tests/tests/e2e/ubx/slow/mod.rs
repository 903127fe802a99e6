//! The slow tier, which `make test-slow` runs.

mod interruption;
mod python_client;

use super::*;
