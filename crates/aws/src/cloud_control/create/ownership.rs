//! Decides whether an unsuccessful create owns the resource that it reported.
//!
//! Cloud Control echoes a name from the desired state in every response, even before the handler has checked that it is
//! unused. Recording a foreign resource would eventually delete it, so a claim needs proof. The first matching row
//! applies:
//!
//! | evidence | claim |
//! |---|---|
//! | failed with AlreadyExists | foreign |
//! | failed with a message that this identifier already exists | unproven |
//! | failed with NotStabilized: the handler created the resource and waited for it | ours |
//! | a read directly before the create did not find the identifier | ours |
//! | the identifier contains a random name that Check generated for this resource | ours |
//! | the identifier contains a part that the service generated for this request | ours |
//! | anything else, including any number of IN_PROGRESS events | unproven |
//!
//! `client` is stricter if the caller rolls back, or if a deployment found the identifier taken before the create.
//!
//! An unproven resource is named in the error but not recorded. An unfinished request stays in the journal, so the next
//! run can get the proof from its final status.
//!
//! For example, a create of the log group `app` times out, and its events name `app`. That proves nothing, because
//! another stack may have had `app` all along. It is ours if a read before the create did not find it. A create of a
//! VPC that reports `vpc-0a1b2c3d` needs no such read: that identifier cannot come from the desired state.

use std::cell::LazyCell;
use std::collections::HashSet;

use lifecycle::cloud::message_patterns::contains_any;
use lifecycle::cloud::{Conflict, handler_code};
use serde_json::Value as Json;

/// A resource that an attempt reported, with that attempt's error.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct ReportedResource {
    pub(crate) identifier: String,
    /// The error code, which is empty if AWS gave none. `None` if no failure was observed.
    pub(crate) code: Option<String>,
    pub(crate) message: String,
}

impl ReportedResource {
    /// The resource of a request that has not failed.
    pub(crate) fn running(identifier: &str) -> Self {
        Self { identifier: identifier.to_owned(), ..Self::default() }
    }

    /// Whether the identifier contains a name, which the service may have changed to another case.
    pub(crate) fn has_name(&self, name: &str) -> bool {
        contains_any(&self.identifier, &[&name.to_lowercase()])
    }
}

/// The facts of a create from which an identifier could have been derived.
#[derive(Clone, Copy)]
pub(crate) struct Origin<'a> {
    pub(crate) desired: &'a Json,
    pub(crate) region: Option<&'a str>,
    /// The random name that Check generated, if the program specifies none.
    pub(crate) random_name: Option<&'a str>,
    /// The identifier that a read directly before the create did not find.
    pub(crate) free_identifier: Option<&'a str>,
}

/// Separators within composite identifiers, ARNs and URLs.
const DELIMITERS: [char; 5] = ['|', ':', '/', ',', '#'];
/// The number of digits in an AWS account ID.
const ACCOUNT_DIGITS: usize = 12;

/// The ownership of a reported resource.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Provenance {
    Ours,
    Foreign,
    Unproven,
}

/// Whether the identifiers are equal or either contains the other: a name in an ARN, a part of a composite one.
pub(crate) fn is_same_resource(one: &str, other: &str) -> bool {
    let (short, long) = if one.len() < other.len() { (one, other) } else { (other, one) };
    let is_boundary = |c: Option<char>| c.is_none_or(|c| matches!(c, '|' | ':' | '/'));
    !short.is_empty()
        && long.match_indices(short).any(|(at, _)| {
            is_boundary(long[..at].chars().next_back()) && is_boundary(long[at + short.len()..].chars().next())
        })
}

/// Applies the table in the module documentation.
pub(crate) fn claim(reported: &ReportedResource, origin: Origin<'_>) -> Provenance {
    match reported.code.as_deref() {
        Some(code) if Conflict::of(code) == Some(Conflict::AlreadyExists) => Provenance::Foreign,
        Some(_) if message_reports_collision(reported) => Provenance::Unproven,
        Some(code) if handler_code(code) == "NotStabilized" => Provenance::Ours,
        _ if origin.free_identifier.is_some_and(|free| free.eq_ignore_ascii_case(&reported.identifier)) => {
            Provenance::Ours
        }
        _ if origin.random_name.is_some_and(|name| reported.has_name(name)) => Provenance::Ours,
        _ if has_generated_part(&reported.identifier, origin) => Provenance::Ours,
        _ => Provenance::Unproven,
    }
}

/// Whether the service generated part of the identifier, so that no other create can have returned it.
pub fn is_generated(identifier: &str, desired: &Json, region: &str) -> bool {
    has_generated_part(identifier, Origin { desired, region: Some(region), random_name: None, free_identifier: None })
}

/// Whether part of the identifier cannot be derived from the desired state, the account, the region or fixed text.
fn has_generated_part(identifier: &str, origin: Origin<'_>) -> bool {
    let values = scalars(origin.desired);
    // The values may be long documents, and most identifiers have no segment to look up.
    let known: LazyCell<HashSet<&str>, _> = LazyCell::new(|| {
        values.iter().flat_map(|value| value.split(DELIMITERS)).chain(origin.region).chain(["", "default"]).collect()
    });
    let identifier = identifier.to_lowercase();
    // Beside other segments, one without digits is usually fixed text such as `log-group`, or a default value.
    let is_single = !identifier.contains(DELIMITERS);
    let is_generated = |segment: &str| {
        let digits = segment.bytes().filter(u8::is_ascii_digit).count();
        let is_account = digits == ACCOUNT_DIGITS && segment.len() == ACCOUNT_DIGITS;
        !is_account && (is_single || digits > 0) && !known.contains(segment)
    };
    let mut parts = identifier.split('|').filter(|part| !ends_with_any(part, &values));
    parts.any(|part| resource_path(part).split(DELIMITERS).any(is_generated))
}

/// An ARN without its partition, service, region and account; any other string unchanged.
fn resource_path(part: &str) -> &str {
    part.strip_prefix("arn:").and_then(|rest| rest.splitn(5, ':').nth(4)).unwrap_or(part)
}

fn message_reports_collision(reported: &ReportedResource) -> bool {
    contains_any(&reported.message, &["already exists", "alreadyexists"])
        && contains_any(&reported.message, &[&reported.identifier.to_lowercase()])
}

/// Whether the desired state specifies every part of the identifier, so that it could have been another resource's before.
pub(crate) fn is_explicit(identifier: &str, desired: &Json) -> bool {
    let values = scalars(desired);
    identifier.to_lowercase().split('|').all(|part| ends_with_any(part, &values))
}

/// Whether `part` is one of the values, or ends with one after a `:` or `/`, as ARNs and URLs end with names.
fn ends_with_any(part: &str, values: &[String]) -> bool {
    let mut prefixes = values.iter().filter(|value| !value.is_empty()).filter_map(|value| part.strip_suffix(value));
    prefixes.any(|prefix| prefix.is_empty() || prefix.ends_with([':', '/']))
}

/// All strings and numbers of a document, in lower case because services may change the case.
fn scalars(document: &Json) -> Vec<String> {
    let (mut pending, mut found) = (vec![document], Vec::new());
    while let Some(value) = pending.pop() {
        match value {
            Json::String(text) => found.push(text.to_lowercase()),
            Json::Number(number) => found.push(number.to_string()),
            Json::Array(items) => pending.extend(items),
            Json::Object(properties) => pending.extend(properties.values()),
            Json::Null | Json::Bool(_) => {}
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn one_resource_may_have_longer_names() {
        for (one, other, same) in [
            ("orders", "arn:aws:sqs:eu-west-1:1:orders", true),
            ("a|b", "a", true),
            ("a", "b", false),
            ("q-1", "q-10", false),
            ("", "q", false),
            ("x/y", "z/x/y/w", true),
            ("é", "aé", false),
        ] {
            assert_eq!((is_same_resource(one, other), is_same_resource(other, one)), (same, same), "{one} {other}");
        }
    }

    fn claim_of(identifier: &str, code: Option<&str>, message: &str, name: &str, generated: bool) -> Provenance {
        let reported = ReportedResource {
            identifier: identifier.to_owned(),
            code: code.map(str::to_owned),
            message: message.to_owned(),
        };
        let desired = json!({"Name": name, "Rules": [{"Priority": 7}]});
        let (random_name, free_identifier) = (generated.then_some(name), Some("free"));
        claim(&reported, Origin { desired: &desired, region: Some("eu-west-1"), random_name, free_identifier })
    }

    #[test]
    fn only_unpredictable_identifiers_prove_ownership() {
        for (identifier, name, generated, expected) in [
            ("orders", "orders", false, Provenance::Unproven),
            ("ORDERS|7", "orders", false, Provenance::Unproven),
            ("arn:aws:sqs:eu-west-1:1:orders", "orders", false, Provenance::Unproven),
            ("https://sqs.eu-west-1.amazonaws.com/111122223333/orders", "orders", false, Provenance::Unproven),
            ("arn:aws:logs:eu-west-1:111122223333:log-group:orders2:*", "orders2", false, Provenance::Unproven),
            ("arn:aws:ssm:eu-west-1:111122223333:parameter/app/v2", "/app/v2", false, Provenance::Unproven),
            ("orders", "orders/", false, Provenance::Unproven),
            ("orders", "arn:aws:lambda:eu-west-1:111122223333:function:orders", false, Provenance::Unproven),
            ("111122223333|eu-west-1|orders|REGIONAL", "orders", false, Provenance::Unproven),
            // One resource per account or region.
            ("111122223333", "", false, Provenance::Unproven),
            ("arn:aws:securityhub:eu-west-1:111122223333:hub/default", "", false, Provenance::Unproven),
            ("vpc-0a1", "orders", false, Provenance::Ours),
            ("orders|i-1", "orders", false, Provenance::Ours),
            ("arn:aws:elasticloadbalancing:eu-west-1:1:targetgroup/orders/73e2d6", "orders", false, Provenance::Ours),
            ("orders-0a1b2c3", "orders-0a1b2c3", true, Provenance::Ours),
            // Copied from another stack into the program.
            ("orders-0a1b2c3", "orders-0a1b2c3", false, Provenance::Unproven),
            // A read before the create did not find it.
            ("FREE", "free", false, Provenance::Ours),
        ] {
            for code in [None, Some("AccessDenied")] {
                assert_eq!(claim_of(identifier, code, "", name, generated), expected, "{identifier} {code:?}");
            }
        }
    }

    #[test]
    fn failure_codes_and_messages_come_before_the_identifier() {
        for (identifier, code, message, expected) in [
            ("orders", "AlreadyExists", "", Provenance::Foreign),
            ("free", "AlreadyExists", "", Provenance::Foreign),
            ("free", "InvalidRequest", "free already exists", Provenance::Unproven),
            ("q-1", "AlreadyExistsException", "", Provenance::Foreign),
            ("q-1", "InvalidRequest", "Q-1 Already Exists", Provenance::Unproven),
            ("q-1", "ResourceConflict", "policy p already exists", Provenance::Ours),
            ("orders", "ResourceConflict", "policy p already exists", Provenance::Unproven),
            ("orders", "NotStabilized", "", Provenance::Ours),
        ] {
            assert_eq!(claim_of(identifier, Some(code), message, "orders", false), expected, "{identifier} {code}");
        }
    }
}
