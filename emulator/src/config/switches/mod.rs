//! Behavior switches and their defaults. [`table`] defines their names and parsers.

mod table;

use std::path::PathBuf;
use std::time::Duration;

pub use self::table::{SWITCHES, Switch};
use super::choices::{
    Auth, Coerce, Conditional, ConflictReporting, Defaults, Detail, Durability, FirstStatus, Nulls, OnReadOnly,
    References, RetryAfter, Unprovisionable,
};
use super::deny::Denial;
use super::values::Throttle;

/// Switches that control the emulator's behavior.
#[derive(Debug, Clone, PartialEq)]
pub struct Switches {
    /// Enforces requiredXor, requiredOr, dependentRequired, dependentExcluded, if and not. Off by default.
    pub linter_keywords: bool,
    /// Treats schema warnings as start-up errors. Off by default.
    pub strict_schemas: bool,
    /// Handling of non-provisionable types.
    pub unprovisionable: Unprovisionable,
    /// The enabled regions. Empty, the default, enables all.
    pub regions: Vec<String>,
    /// A file, or a directory with one file per region, listing the types available in each region.
    pub region_types: Option<PathBuf>,
    /// Handling of scalars with the wrong JSON type.
    pub coerce: Coerce,
    /// Handling of nulls in a desired state.
    pub nulls: Nulls,
    /// Handling of read-only properties in a desired state.
    pub readonly_on_create: OnReadOnly,
    /// The lifetime of client tokens. Defaults to 36 hours.
    pub client_token_ttl: Duration,
    /// The retention time of finished requests. Defaults to 7 days.
    pub request_ttl: Duration,
    /// Reporting of a duplicate identifier on create.
    pub already_exists: ConflictReporting,
    /// Reporting of a missing resource on delete.
    pub delete_missing: ConflictReporting,
    /// The defaults that reads return.
    pub defaults: Defaults,
    /// Applies property transforms and service normalization. On by default. Identifiers are normalized either way.
    pub transforms: bool,
    /// Reorders unordered arrays. Off by default.
    pub reorder: bool,
    /// Adds an `aws:` tag to resources that support system tags. Off by default.
    pub system_tags: bool,
    /// The detail of models in lists.
    pub list_model: Detail,
    /// The detail of models in events.
    pub event_model: Detail,
    /// Preserves write-only values that an update does not resend. Off by default.
    pub writeonly_merge: bool,
    /// Handling of changes to conditionally create-only properties.
    pub conditional: Conditional,
    /// Handling of references between resources.
    pub refs: References,
    /// The default page size of ListResources. Defaults to 50.
    pub page_size: usize,
    /// Uses `MaxResults` as the page size of ListResources. On by default.
    pub honour_max_results: bool,
    /// The status of the first event. A request over the concurrency limit is PENDING regardless.
    pub first_status: FirstStatus,
    /// The maximum number of running requests per account and region. Defaults to 32.
    pub concurrency: usize,
    /// The `RetryAfter` field of events.
    pub retry_after: RetryAfter,
    /// The probability that a create cancelled while running leaves a partial resource. Defaults to 0.
    pub cancel_leaves: f64,
    /// The level of signature checking.
    pub auth: Auth,
    /// Actions denied to callers and handlers.
    pub deny: Vec<Denial>,
    /// Runs calls with a `RoleArn` in the role's account. Off by default.
    pub role_switches_account: bool,
    /// The rate limit for each operation, account and region. Off by default.
    pub throttle: Option<Throttle>,
    /// The durability of the state directory. Defaults to `os` for the test profile, otherwise `fsync`.
    pub durability: Option<Durability>,
    /// Treats every bucket as existing in S3 calls. Off by default.
    pub s3_auto_bucket: bool,
}

impl Default for Switches {
    fn default() -> Switches {
        Switches {
            linter_keywords: false,
            strict_schemas: false,
            unprovisionable: Unprovisionable::default(),
            regions: Vec::new(),
            region_types: None,
            coerce: Coerce::default(),
            nulls: Nulls::default(),
            readonly_on_create: OnReadOnly::default(),
            client_token_ttl: Duration::from_secs(2160 * 60),
            request_ttl: Duration::from_secs(10080 * 60),
            already_exists: ConflictReporting::default(),
            delete_missing: ConflictReporting::default(),
            defaults: Defaults::default(),
            transforms: true,
            reorder: false,
            system_tags: false,
            list_model: Detail::default(),
            event_model: Detail::default(),
            writeonly_merge: false,
            conditional: Conditional::default(),
            refs: References::default(),
            page_size: 50,
            honour_max_results: true,
            first_status: FirstStatus::default(),
            concurrency: 32,
            retry_after: RetryAfter::default(),
            cancel_leaves: 0.0,
            auth: Auth::default(),
            deny: Vec::new(),
            role_switches_account: false,
            throttle: None,
            durability: None,
            s3_auto_bucket: false,
        }
    }
}

impl Switches {
    /// Sets a switch by its flag name, without the leading dashes.
    ///
    /// # Errors
    ///
    /// Fails on an unknown name or invalid value.
    pub fn set(&mut self, name: &str, text: &str) -> Result<(), String> {
        // `sparse` is an alias for events only.
        let text = if (name, text) == ("event-model", "sparse") { "identifier" } else { text };
        let known = SWITCHES.iter().find(|switch| switch.name == name);
        let switch = known.ok_or_else(|| format!("unknown switch {name}"))?;
        (switch.set)(self, text).map_err(|reason| format!("{name}: {reason}"))
    }

    /// Returns the name and current value of every switch.
    pub fn all(&self) -> impl Iterator<Item = (&'static str, String)> {
        SWITCHES.iter().map(|switch| (switch.name, (switch.get)(self)))
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use super::*;

    #[test]
    fn switch_values_round_trip() {
        let defaults = Switches::default();
        let mut switches = defaults.clone();
        for (name, text) in defaults.all() {
            if !(name == "durability" && text.is_empty()) {
                switches.set(name, &text).unwrap();
            }
        }
        assert_eq!(switches, defaults);
        let mut names: Vec<&str> = SWITCHES.iter().map(|switch| switch.name).collect();
        names.sort_unstable();
        names.dedup();
        assert_eq!(names.len(), SWITCHES.len(), "names are unique");
    }

    #[test]
    fn switches_accept_only_their_listed_values() {
        for switch in SWITCHES {
            let mut switches = Switches::default();
            for value in switch.values {
                switches.set(switch.name, value).unwrap();
                assert_eq!((switch.get)(&switches), *value, "{}", switch.name);
            }
            if !switch.values.is_empty() {
                let error = switches.set(switch.name, "nonsense").unwrap_err();
                assert!(error.starts_with(switch.name) && error.contains(switch.values[0]), "{error}");
            }
        }
        let mut switches = Switches::default();
        for (name, text) in
            [("page-size", "0"), ("page-size", "x"), ("cancel-leaves", "1.5"), ("throttle", "30/0"), ("none", "on")]
        {
            assert!(switches.set(name, text).is_err(), "{name} {text}");
        }
        assert_eq!(switches, Switches::default());
    }
}
