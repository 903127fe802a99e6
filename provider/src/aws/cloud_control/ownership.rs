//! Decides whether a create that did not succeed owns the resource that it named.
//!
//! Cloud Control repeats a name from the desired state in its first response and in every poll, whether or not the handler
//! has checked that the name is free. Recording a foreign resource in the state would eventually delete it, so a claim
//! needs proof (decision 16). The first matching row applies:
//!
//! | evidence | claim |
//! |---|---|
//! | failed with AlreadyExists | foreign |
//! | failed with a message that this identifier already exists | doubtful |
//! | failed with NotStabilized: the handler created the resource and waited for it | ours |
//! | the identifier contains a random name that Check generated for this resource | ours |
//! | the identifier contains a part that the service generated for this request | ours |
//! | anything else, including any number of IN_PROGRESS events | doubtful |
//!
//! A doubtful resource is named in the error and is not recorded. A request that is still open stays in the journal, so the
//! next run can get the proof from its final status.

use std::collections::HashSet;

use metadata::model::{NameForm, Separator};
use serde_json::Value as Json;
use value::Urn;

use super::codes::{Conflict, handler_code};
use super::message_patterns::contains_any;
use crate::inputs::autoname::{is_drawn_freely, stems};

/// A resource as the attempt that named it left it.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct Named {
    /// What the service called it.
    pub(super) identifier: String,
    /// The code of the attempt's failure, empty when the service gave none; `None` when it was never seen to fail.
    pub(super) code: Option<String>,
    /// The service's words.
    pub(super) message: String,
}

/// The facts of a create from which an identifier could have been derived.
#[derive(Clone, Copy)]
pub(super) struct Origin<'a> {
    pub(super) urn: &'a str,
    pub(super) desired: &'a Json,
    pub(super) region: Option<&'a str>,
    /// The name that Check generated, if the program specifies none.
    pub(super) generated_name: Option<&'a str>,
}

/// Separators within composite identifiers, ARNs and URLs.
const DELIMITERS: [char; 5] = ['|', ':', '/', ',', '#'];
/// The number of digits in an AWS account ID.
const ACCOUNT_DIGITS: usize = 12;

/// Whose it is.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Claim {
    /// This create made it, if it exists.
    Ours,
    /// Somebody else made it.
    Foreign,
    /// Nothing shows who made it.
    Doubtful,
}

/// Whether one identifier is the other in a longer form: a name in an ARN, a part of a composite one.
pub(super) fn is_longer_form(one: &str, other: &str) -> bool {
    let (short, long) = if one.len() < other.len() { (one, other) } else { (other, one) };
    let is_edge = |c: Option<char>| c.is_none_or(|c| matches!(c, '|' | ':' | '/'));
    !short.is_empty()
        && long
            .match_indices(short)
            .any(|(at, _)| is_edge(long[..at].chars().next_back()) && is_edge(long[at + short.len()..].chars().next()))
}

/// Applies the table above.
pub(super) fn claim(named: &Named, origin: Origin<'_>) -> Claim {
    let has_random_name =
        |name: &str| is_random(name, origin.urn) && contains_any(&named.identifier, &[&name.to_lowercase()]);
    match named.code.as_deref() {
        Some(code) if Conflict::of(code) == Some(Conflict::Taken) => Claim::Foreign,
        Some(_) if says_that_it_exists(named) => Claim::Doubtful,
        Some(code) if handler_code(code) == "NotStabilized" => Claim::Ours,
        _ if origin.generated_name.is_some_and(has_random_name) => Claim::Ours,
        _ if has_generated_part(&named.identifier, origin) => Claim::Ours,
        _ => Claim::Doubtful,
    }
}

/// Whether part of the identifier cannot be derived from the desired state, the account, the region or fixed text.
fn has_generated_part(identifier: &str, origin: Origin<'_>) -> bool {
    let values = scalars(origin.desired);
    let known: HashSet<&str> =
        values.iter().flat_map(|value| value.split(DELIMITERS)).chain(origin.region).chain(["", "default"]).collect();
    let identifier = identifier.to_lowercase();
    // Beside other segments, one without digits is usually fixed text such as `log-group`, or a default value.
    let is_single = !identifier.contains(DELIMITERS);
    let is_generated = |segment: &str| {
        let digits = segment.bytes().filter(u8::is_ascii_digit).count();
        let is_account = digits == ACCOUNT_DIGITS && segment.len() == ACCOUNT_DIGITS;
        !known.contains(segment) && !is_account && (is_single || digits > 0)
    };
    let mut parts = identifier.split('|').filter(|part| !ends_with_any(part, &values));
    parts.any(|part| resource_path(part).split(DELIMITERS).any(is_generated))
}

/// An ARN without its partition, service, region and account; any other string unchanged.
fn resource_path(part: &str) -> &str {
    part.strip_prefix("arn:").and_then(|rest| rest.splitn(5, ':').nth(4)).unwrap_or(part)
}

fn says_that_it_exists(named: &Named) -> bool {
    contains_any(&named.message, &["already exists", "alreadyexists"])
        && contains_any(&named.message, &[&named.identifier.to_lowercase()])
}

/// Whether the desired state spells every part of the identifier, so that it could have been another resource's before.
pub(super) fn is_chosen(identifier: &str, desired: &Json) -> bool {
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

/// Whether the identifier holds a generated name of the resource: its logical name, in any of the spellings that services
/// take, a separator and as many random characters as are drawn: years, dates and numbers of accounts are none. A name that was shortened to fit is not recognized; then other evidence must do.
fn is_random(identifier: &str, urn: &str) -> bool {
    let Ok(urn) = Urn::parse(urn) else { return false };
    let separators = [(Separator::Dash, '-'), (Separator::Underscore, '_')];
    separators.into_iter().any(|(separator, sign)| {
        let mut stems = stems(NameForm { lower_case: false, separator }, urn.name());
        stems.push(urn.name().to_owned());
        identifier.split(['|', ':', '/']).any(|name| {
            let random = stems.iter().filter_map(|stem| name.strip_prefix(stem.as_str())?.strip_prefix(sign));
            let mut random = random.map(|random| random.strip_suffix(".fifo").unwrap_or(random));
            random.any(|random| random.bytes().all(|byte| byte.is_ascii_hexdigit()) && is_drawn_freely(random))
        })
    })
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
            assert_eq!((is_longer_form(one, other), is_longer_form(other, one)), (same, same), "{one} {other}");
        }
    }

    const URN: &str = "urn:pulumi:dev::p::aws-native:sqs:Queue::orders";

    fn claim_of(identifier: &str, code: Option<&str>, message: &str, name: &str, generated: bool) -> Claim {
        let named =
            Named { identifier: identifier.to_owned(), code: code.map(str::to_owned), message: message.to_owned() };
        let desired = json!({"Name": name, "Rules": [{"Priority": 7}]});
        let generated_name = generated.then_some(name);
        claim(&named, Origin { urn: URN, desired: &desired, region: Some("eu-west-1"), generated_name })
    }

    #[test]
    fn k01_only_unpredictable_identifiers_prove_ownership() {
        for (identifier, name, generated, expected) in [
            ("orders", "orders", false, Claim::Doubtful),
            ("ORDERS|7", "orders", false, Claim::Doubtful),
            ("arn:aws:sqs:eu-west-1:1:orders", "orders", false, Claim::Doubtful),
            ("https://sqs.eu-west-1.amazonaws.com/111122223333/orders", "orders", false, Claim::Doubtful),
            ("arn:aws:logs:eu-west-1:111122223333:log-group:orders2:*", "orders2", false, Claim::Doubtful),
            ("arn:aws:ssm:eu-west-1:111122223333:parameter/app/v2", "/app/v2", false, Claim::Doubtful),
            ("orders", "orders/", false, Claim::Doubtful),
            ("orders", "arn:aws:lambda:eu-west-1:111122223333:function:orders", false, Claim::Doubtful),
            ("111122223333|eu-west-1|orders|REGIONAL", "orders", false, Claim::Doubtful),
            // One resource per account or region.
            ("111122223333", "", false, Claim::Doubtful),
            ("arn:aws:securityhub:eu-west-1:111122223333:hub/default", "", false, Claim::Doubtful),
            ("vpc-0a1", "orders", false, Claim::Ours),
            ("orders|i-1", "orders", false, Claim::Ours),
            ("arn:aws:elasticloadbalancing:eu-west-1:1:targetgroup/orders/73e2d6", "orders", false, Claim::Ours),
            ("orders-0a1b2c3", "orders-0a1b2c3", true, Claim::Ours),
            // Copied from another stack into the program.
            ("orders-0a1b2c3", "orders-0a1b2c3", false, Claim::Doubtful),
            // Proposed by the engine's naming pattern, without a random part.
            ("orders-123456789012", "orders-123456789012", true, Claim::Doubtful),
            ("orders-20240131", "orders-20240131", true, Claim::Doubtful),
            ("orders-db", "orders-db", true, Claim::Doubtful),
        ] {
            for code in [None, Some("AccessDenied")] {
                assert_eq!(claim_of(identifier, code, "", name, generated), expected, "{identifier} {code:?}");
            }
        }
    }

    #[test]
    fn failure_codes_and_messages_come_before_the_identifier() {
        for (identifier, code, message, expected) in [
            ("orders", "AlreadyExists", "", Claim::Foreign),
            ("q-1", "AlreadyExistsException", "", Claim::Foreign),
            ("q-1", "InvalidRequest", "Q-1 Already Exists", Claim::Doubtful),
            ("q-1", "ResourceConflict", "policy p already exists", Claim::Ours),
            ("orders", "ResourceConflict", "policy p already exists", Claim::Doubtful),
            ("orders", "NotStabilized", "", Claim::Ours),
        ] {
            assert_eq!(claim_of(identifier, Some(code), message, "orders", false), expected, "{identifier} {code}");
        }
    }
}
