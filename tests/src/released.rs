//! Paths and names from release 1.85.0 that have since moved.

#![allow(missing_docs, reason = "hidden aliases")]

use anyhow::Result;
use serde_json::Value as Json;

pub use crate::checks::{architecture, literals, table};
pub use crate::harness::{binaries, ministack, plan, provider, proxy, random};
pub use crate::scenarios::{bench, fuzz, kills, scale, soak};

pub mod cloud {
    pub use crate::harness::cloud::{Fault as Met, FaultCounts as Weather, LoggedCall as Seen, *};
}

pub mod endpoint {
    pub use crate::harness::endpoint::{Reply as Manner, *};
}

pub mod engine_child {
    pub use crate::harness::engine::{is_running as lives, *};
}

pub mod interop {
    pub use crate::scenarios::interop::{GO_VERSION as PUBLISHED, *};
}

pub mod load {
    pub use crate::scenarios::load::{EmulatorProcess as Measured, Latencies as Figures, *};
}

pub mod sandbox {
    pub use crate::harness::sandbox::{CliOutput as Said, *};
}

pub mod story {
    pub use crate::scenarios::demo::{
        Demo as Story, create_and_destroy as tell_briefly, run as tell, run_with_profile as tell_under, *,
    };
}

#[doc(hidden)]
impl cloud::Cloud {
    pub fn everything(&self) -> Result<Vec<(String, String, Json)>> {
        self.all_resources()
    }

    pub fn make(&self, region: &str, type_name: &str, model: &Json) -> Result<String> {
        self.create_resource(region, type_name, model)
    }

    pub fn forget_requests(&self) -> Result<()> {
        self.clear_log()
    }

    pub fn forget_rules(&self) -> Result<()> {
        self.clear_rules()
    }
}

#[doc(hidden)]
impl sandbox::Sandbox {
    pub fn mend_checkpoint(&self) -> Result<bool> {
        self.repair_checkpoint()
    }
}

#[doc(hidden)]
impl interop::Interop<'_> {
    pub fn there_and_back(&mut self, record: bool) -> Result<()> {
        self.round_trip(record)
    }
}
