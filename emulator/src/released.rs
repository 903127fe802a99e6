//! Names from the first release, kept as aliases of their replacements.

use std::time::SystemTime;

use crate::admin::Admin;
#[doc(hidden)]
pub use crate::admin::{
    CallFilter as WhichCalls, DriftChange as Drifted, RequestAction as Drive, RequestFilter as WhichRequests,
    ResourceFilter as Which, ResourceLocation as Place,
};
use crate::clock::Clock;
#[doc(hidden)]
pub use crate::config::ConflictReporting as Told;
#[doc(hidden)]
pub use crate::engine::bus::ResourceChange as What;
use crate::faults::Rule;

#[doc(hidden)]
impl Admin {
    pub fn forget_log(&self) {
        self.clear_log();
    }

    pub fn vain_rules(&self, rules: &[Rule]) -> Vec<String> {
        self.unreachable_rules(rules)
    }
}

#[doc(hidden)]
impl Clock {
    pub fn by_hand(start: SystemTime) -> Clock {
        Clock::manual(start)
    }
}
