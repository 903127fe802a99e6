//! The slow tier, which `make test-slow` runs.

mod data;
mod interruption;
mod python_client;

use super::*;
