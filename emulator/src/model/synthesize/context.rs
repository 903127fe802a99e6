//! The inputs of value generation.

use std::time::SystemTime;

use serde_json::Value;

use crate::api::scope::Scope;
use crate::codec::date;
use crate::config::service_data::ServiceData;
use crate::entropy::{Entropy, digest_hex};

/// The scope, type, seed and time that determine a resource's generated values.
#[derive(Debug)]
pub(crate) struct Context<'c> {
    pub(crate) service_data: &'c ServiceData,
    pub(crate) scope: &'c Scope,
    /// The second part of the type name.
    pub(crate) namespace: &'c str,
    /// The third part of the type name.
    pub(crate) kind: &'c str,
    pub(crate) seed: u64,
    pub(crate) entropy: Entropy,
    pub(crate) now: SystemTime,
}

impl<'c> Context<'c> {
    /// `key` is the seed, a value and a count. A create passes its desired state and the number of earlier identical
    /// creates, which gives a replacement different IDs from the original. An update passes the identifier and 0.
    pub(crate) fn new(
        service_data: &'c ServiceData,
        scope: &'c Scope,
        type_name: &'c str,
        key: (u64, &Value, u64),
        now: SystemTime,
    ) -> Context<'c> {
        let (seed, desired, count) = key;
        let mut parts = type_name.split("::").skip(1);
        Context {
            service_data,
            scope,
            namespace: parts.next().unwrap_or_default(),
            kind: parts.next().unwrap_or_default(),
            seed,
            entropy: Entropy::new(&[
                &seed.to_string(),
                &scope.account,
                &scope.region,
                type_name,
                &digest_hex(&[&desired.to_string()]),
                &count.to_string(),
            ]),
            now,
        }
    }

    /// Returns the random generator for `what`, shared by all resources in this account and region.
    pub(crate) fn shared(&self, what: &str) -> Entropy {
        Entropy::new(&["shared", &self.seed.to_string(), &self.scope.account, &self.scope.region, what])
    }

    /// The region segment of an ARN, empty for services without one.
    pub(crate) fn arn_region(&self) -> &str {
        if self.service_data.has_global_arns(self.namespace) { "" } else { &self.scope.region }
    }

    /// The time in seconds since 1970.
    pub(crate) fn epoch(&self) -> u64 {
        date::seconds(self.now)
    }

    /// The time as ISO 8601 in UTC with milliseconds.
    pub(crate) fn iso_time(&self) -> String {
        date::iso_millis(self.now)
    }
}
