//! The switch table, from which flags, environment variables and profile keys are generated.

use std::path::PathBuf;

use super::Switches;
use crate::config::choices::{
    Auth, Coerce, Conditional, ConflictReporting, Defaults, Detail, Durability, FirstStatus, Nulls, OnReadOnly,
    References, RetryAfter, Unprovisionable,
};
use crate::config::deny::Denial;
use crate::config::values::{Throttle, count, fraction, minutes, on_off, one_of, regions};

/// The definition of a switch.
#[derive(Debug)]
pub struct Switch {
    /// The flag without the leading dashes.
    pub name: &'static str,
    /// The allowed values; empty if they are not enumerated.
    pub values: &'static [&'static str],
    /// The value's placeholder in the help.
    pub value_name: &'static str,
    /// The help text, without a final period.
    pub help: &'static str,
    /// Parses and stores a value.
    pub set: fn(&mut Switches, &str) -> Result<(), String>,
    /// Formats the current value.
    pub get: fn(&Switches) -> String,
}

macro_rules! choice {
    ($name:literal, $field:ident, $kind:ident, $help:literal) => {
        Switch {
            name: $name,
            values: $kind::NAMES,
            value_name: "VALUE",
            help: $help,
            set: |switches, text| {
                switches.$field = $kind::parse(text).ok_or_else(|| one_of($kind::NAMES))?;
                Ok(())
            },
            get: |switches| switches.$field.name().to_owned(),
        }
    };
}

macro_rules! on_off {
    ($name:literal, $field:ident, $help:literal) => {
        Switch {
            name: $name,
            values: &["on", "off"],
            value_name: "VALUE",
            help: $help,
            set: |switches, text| {
                switches.$field = on_off(text)?;
                Ok(())
            },
            get: |switches| (if switches.$field { "on" } else { "off" }).to_owned(),
        }
    };
}

macro_rules! parsed {
    ($name:literal, $field:ident, $values:expr, $value_name:literal, $help:literal, |$text:ident| $read:expr, |$value:ident| $show:expr) => {
        Switch {
            name: $name,
            values: $values,
            value_name: $value_name,
            help: $help,
            set: |switches, $text| {
                switches.$field = $read?;
                Ok(())
            },
            get: |switches| {
                let $value = &switches.$field;
                $show
            },
        }
    };
}

/// Every switch.
pub const SWITCHES: &[Switch] = &[
    on_off!(
        "linter-keywords",
        linter_keywords,
        "Enforces requiredXor, requiredOr, dependentRequired, dependentExcluded, if and not"
    ),
    on_off!("strict-schemas", strict_schemas, "Exits with code 5 if the schemas have warnings"),
    choice!("unprovisionable", unprovisionable, Unprovisionable, "Handling of non-provisionable types"),
    parsed!(
        "regions",
        regions,
        &[],
        "A,B",
        "Comma-separated enabled regions; empty enables all",
        |text| regions(text),
        |value| value.join(",")
    ),
    parsed!(
        "region-types",
        region_types,
        &[],
        "FILE|DIR",
        "File, or directory of per-region files, listing the types available in each region",
        |text| Ok::<_, String>(Some(PathBuf::from(text)).filter(|path| !path.as_os_str().is_empty())),
        |value| value.as_ref().map_or_else(String::new, |path| path.display().to_string())
    ),
    choice!("coerce", coerce, Coerce, "Handling of scalars of the wrong JSON type"),
    choice!("nulls", nulls, Nulls, "Handling of nulls in a desired state"),
    choice!(
        "readonly-on-create",
        readonly_on_create,
        OnReadOnly,
        "Handling of read-only properties in a desired state"
    ),
    parsed!(
        "client-token-ttl",
        client_token_ttl,
        &[],
        "MINUTES",
        "Lifetime of client tokens",
        |text| minutes(text),
        |value| (value.as_secs() / 60).to_string()
    ),
    parsed!(
        "request-ttl",
        request_ttl,
        &[],
        "MINUTES",
        "Retention time of finished requests",
        |text| minutes(text),
        |value| (value.as_secs() / 60).to_string()
    ),
    choice!(
        "already-exists",
        already_exists,
        ConflictReporting,
        "Reports a duplicate identifier as a FAILED event (async) or an API error (sync)"
    ),
    choice!(
        "delete-missing",
        delete_missing,
        ConflictReporting,
        "Reports deleting a missing resource as a FAILED event (async) or an API error (sync)"
    ),
    choice!("defaults", defaults, Defaults, "Defaults that reads return"),
    on_off!("transforms", transforms, "Applies property transforms and service normalization"),
    on_off!("reorder", reorder, "Reorders unordered arrays"),
    on_off!("system-tags", system_tags, "Adds an aws: tag to resources that support system tags"),
    choice!("list-model", list_model, Detail, "Detail of models in lists"),
    choice!("event-model", event_model, Detail, "Detail of models in events"),
    on_off!("writeonly-merge", writeonly_merge, "Preserves write-only values that an update does not resend"),
    choice!("conditional", conditional, Conditional, "Handling of changes to conditionally create-only properties"),
    choice!(
        "refs",
        refs,
        References,
        "Checks of references: warn and enforce cover deletes; strict also rejects creates and updates that refer to missing resources"
    ),
    parsed!("page-size", page_size, &[], "COUNT", "Default page size of ListResources", |text| count(text), |value| {
        value.to_string()
    }),
    on_off!("honour-max-results", honour_max_results, "Uses MaxResults as the page size of ListResources"),
    choice!("first-status", first_status, FirstStatus, "Status of the first event"),
    parsed!(
        "concurrency",
        concurrency,
        &[],
        "COUNT",
        "Maximum running requests per account and region",
        |text| count(text),
        |value| value.to_string()
    ),
    choice!("retry-after", retry_after, RetryAfter, "RetryAfter field of events"),
    parsed!(
        "cancel-leaves",
        cancel_leaves,
        &[],
        "PROBABILITY",
        "Probability that a cancelled create leaves a partial resource",
        |text| fraction(text),
        |value| value.to_string()
    ),
    choice!("auth", auth, Auth, "Level of signature checking"),
    parsed!(
        "deny",
        deny,
        &[],
        "ACTION[@PRINCIPAL],…",
        "Actions denied to callers (cloudformation:CreateResource) or handlers (sqs:CreateQueue); * is a wildcard",
        |text| Denial::parse_list(text),
        |value| value.iter().map(ToString::to_string).collect::<Vec<_>>().join(",")
    ),
    on_off!("role-switches-account", role_switches_account, "Runs calls with a RoleArn in the role's account"),
    parsed!(
        "throttle",
        throttle,
        &[],
        "RATE[/BURST]",
        "Calls per second for each operation, account and region, or off",
        |text| Throttle::parse(text),
        |value| value.map_or_else(|| "off".to_owned(), |throttle| throttle.to_string())
    ),
    parsed!(
        "durability",
        durability,
        Durability::NAMES,
        "VALUE",
        "Durability of the state directory; os for the test profile, otherwise fsync",
        |text| Durability::parse(text).map(Some).ok_or_else(|| one_of(Durability::NAMES)),
        |value| value.map_or_else(String::new, |value| value.name().to_owned())
    ),
    on_off!("s3-auto-bucket", s3_auto_bucket, "Treats every S3 bucket as existing"),
];
