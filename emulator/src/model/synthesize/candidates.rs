//! Proposes plausible strings for a generated property, best first. The caller takes the first valid one.

use serde_json::Value;

use super::context::Context;
use crate::entropy::Entropy;

/// Enum members that indicate a ready resource.
const READY_STATES: [&str; 14] = [
    "ACTIVE",
    "AVAILABLE",
    "ENABLED",
    "READY",
    "CREATED",
    "COMPLETE",
    "COMPLETED",
    "SUCCESS",
    "SUCCEEDED",
    "DEPLOYED",
    "RUNNING",
    "IN_SERVICE",
    "INSERVICE",
    "HEALTHY",
];

/// Returns the enum member that indicates readiness, or else the first.
pub(super) fn ready_state(allowed: &[Value]) -> Option<&Value> {
    let is = |value: &Value, wanted: &str| value.as_str().is_some_and(|text| text.eq_ignore_ascii_case(wanted));
    READY_STATES.iter().find_map(|wanted| allowed.iter().find(|value| is(value, wanted))).or_else(|| allowed.first())
}

/// The string constraints of a schema node.
pub(super) struct Hints<'h> {
    pub(super) pattern: Option<&'h str>,
    pub(super) format: Option<&'h str>,
    /// The minimum length.
    pub(super) min: usize,
}

/// Proposes strings based on a property's name, pattern and format.
pub(super) fn strings(
    context: &Context<'_>,
    name: &str,
    own_name: &str,
    hints: &Hints<'_>,
    entropy: &Entropy,
) -> Vec<String> {
    let Hints { pattern: node_pattern, format, min } = *hints;
    let mut source = entropy.clone();
    let mut strings = Vec::new();
    let from_pattern = node_pattern.map(|pattern| from_pattern(pattern, min, entropy)).unwrap_or_default();
    let ends = |suffixes: &[&str]| suffixes.iter().any(|suffix| name.to_ascii_lowercase().ends_with(suffix));

    if let Some(prefix) = context.service_data.id_prefix(context.namespace, context.kind, name) {
        strings.push(format!("{prefix}-{}", source.hex(17)));
    }
    if ends(&["arn"]) || format.is_some_and(|format| format.ends_with(".Arn")) {
        // Prefer long matches: short ones leave optional ARN segments empty.
        let long = by_length(&from_pattern, 64);
        let service = context.service_data.arn_service(context.namespace);
        for service in [service.as_str(), ""] {
            for (fills_scope, name) in [(true, own_name), (true, ""), (false, own_name), (false, "")] {
                strings.extend(long.iter().filter_map(|text| adapt_arn(context, text, (service, fills_scope), name)));
            }
        }
        strings.extend(arns(context, own_name));
    } else if format == Some("date-time")
        || ends(&["time", "date", "timestamp", "createdat", "updatedat", "modifiedat"])
    {
        strings.push(context.iso_time());
        strings.push(context.iso_time().get(..19).map(|text| format!("{text}Z")).unwrap_or_default());
    } else if ends(&["accountid", "account", "ownerid", "owner"]) {
        strings.push(context.scope.account.to_string());
    } else if ends(&["region"]) {
        strings.push(context.scope.region.to_string());
    } else if ends(&["url", "uri"]) || format == Some("uri") {
        strings.push(format!(
            "https://{}.{}.{}/{own_name}",
            context.service_data.arn_service(context.namespace),
            context.scope.region,
            context.scope.suffix()
        ));
    } else if ends(&["ip", "ipaddress", "ipv4address"]) {
        strings.push(format!("10.0.{}.{}", source.below(256), source.below(254) + 1));
    } else if ends(&["endpoint", "address", "domainname", "dnsname", "hostname", "domain"]) {
        let service = context.service_data.arn_service(context.namespace);
        strings.push(format!("{}.{}.{service}.{}", source.lower(12), context.scope.region, context.scope.suffix()));
    } else if ends(&["port"]) {
        strings.push("443".to_owned());
    } else if ends(&["version"]) || ends(&["revision", "count"]) {
        strings.push("1".to_owned());
    } else if ends(&["id", "identifier"]) {
        strings.extend(by_length(&from_pattern, MIN_ID_LENGTH));
        strings.extend([source.uuid(), source.lower(20), source.lower(10), source.hex(32)]);
    } else if ends(&["status", "state"]) {
        strings.extend(["ACTIVE", "AVAILABLE", "ENABLED"].map(str::to_owned));
    } else if ends(&["name"]) {
        strings.push(own_name.to_owned());
    }

    strings.extend(from_pattern);
    if let Some(format) = format.filter(|format| format.ends_with(".Id")) {
        let kind = format.rsplit("::").next().and_then(|tail| tail.split('.').next()).unwrap_or_default();
        strings.extend(
            context.service_data.id_prefix("EC2", kind, "Id").map(|prefix| format!("{prefix}-{}", source.hex(17))),
        );
    }

    let mut fallback = entropy.within("fallback");
    if min > 4 {
        let mut exact = entropy.within("exact");
        strings.extend([exact.lower(min), exact.hex(min), exact.digits(min), exact.upper(min)]);
    }
    let kind = context.kind.to_ascii_lowercase();
    strings.extend([
        format!("{kind}-{}", fallback.lower(12)),
        fallback.lower(12),
        fallback.hex(32),
        fallback.digits(12),
        fallback.upper(8),
        fallback.lower(3),
        fallback.lower(64),
    ]);
    strings.extend(
        ["10.0.0.0/16", "10.0.0.1", "2026-01-01T00:00:00Z", "12:00", "a", "{}", "https://example.com/", "rate(1 day)"]
            .map(str::to_owned),
    );
    strings
}

/// Proposes names for an unnamed resource, mostly the type's name plus 12 random characters.
pub(super) fn names(context: &Context<'_>, hints: &Hints<'_>, entropy: &Entropy) -> Vec<String> {
    let Hints { pattern: node_pattern, format: _, min } = *hints;
    let random = entropy.clone().lower(12);
    let lower = context.kind.to_ascii_lowercase();
    let mut strings = vec![
        format!("{}-{random}", context.kind),
        format!("{lower}-{random}"),
        format!("{lower}_{random}"),
        format!("{lower}{random}"),
        format!("/{lower}/{random}"),
        random,
    ];
    if context.service_data.has_lower_case_names(context.namespace) {
        strings.remove(0);
    }
    strings.extend(node_pattern.map(|pattern| from_pattern(pattern, min, entropy)).unwrap_or_default());
    strings
}

/// Proposes strings for a pattern. They are not checked against it.
pub(super) fn from_pattern(pattern: &str, min: usize, entropy: &Entropy) -> Vec<String> {
    cfn::pattern::samples(pattern, min, |attempt| {
        let mut entropy = entropy.within(&attempt.to_string());
        move |limit| entropy.below(limit)
    })
}

/// The length at which random IDs are unlikely to collide.
const MIN_ID_LENGTH: usize = 12;

/// Sorts strings of at least `min` bytes first, shortest first, followed by the rest, longest first.
fn by_length(strings: &[String], min: usize) -> Vec<String> {
    let mut sorted = strings.to_vec();
    sorted.sort_by_key(|text| if text.len() >= min { text.len() - min } else { 4_096 + min - text.len() });
    sorted
}

/// Proposes ARNs in the common formats.
fn arns(context: &Context<'_>, own_name: &str) -> Vec<String> {
    let head = arn_head(context);
    let kind = kebab(context.kind);
    vec![format!("{head}:{kind}/{own_name}"), format!("{head}:{kind}:{own_name}"), format!("{head}:{own_name}")]
}

fn arn_head(context: &Context<'_>) -> String {
    let service = context.service_data.arn_service(context.namespace);
    format!("arn:{}:{service}:{}:{}", context.scope.partition(), context.arn_region(), context.scope.account)
}

/// Adapts an ARN generated from a pattern to the scope and the resource's name.
///
/// `overrides` has a replacement service (empty for none) and whether to fill in an empty region and account.
fn adapt_arn(context: &Context<'_>, generated: &str, overrides: (&str, bool), own_name: &str) -> Option<String> {
    let (own_service, fills_scope) = overrides;
    let segments: Vec<&str> = generated.splitn(6, ':').collect();
    let [_, _, service, region, account, resource] = segments.as_slice() else { return None };
    let service = if own_service.is_empty() { service } else { own_service };
    let region = if fills_scope || !region.is_empty() { context.arn_region() } else { "" };
    let account = if fills_scope || !account.is_empty() { &*context.scope.account } else { "" };
    let resource = match (own_name, resource.rfind(['/', ':'])) {
        ("", _) => (*resource).to_owned(),
        (own_name, Some(at)) => format!("{}{own_name}", resource.get(..=at).unwrap_or_default()),
        (own_name, None) => own_name.to_owned(),
    };
    Some(format!("arn:{}:{service}:{region}:{account}:{resource}", context.scope.partition()))
}

/// Converts `SecurityGroup` to `security-group` and `DBInstance` to `db-instance`.
fn kebab(kind: &str) -> String {
    let characters: Vec<char> = kind.chars().collect();
    let mut text = String::new();
    for (index, character) in characters.iter().enumerate() {
        let follows_lower = index > 0 && characters.get(index - 1).is_some_and(|c| c.is_ascii_lowercase());
        let begins_word = index > 0 && characters.get(index + 1).is_some_and(|c| c.is_ascii_lowercase());
        if character.is_ascii_uppercase() && (follows_lower || begins_word) {
            text.push('-');
        }
        text.push(character.to_ascii_lowercase());
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sufficiently_long_strings_come_first() {
        let strings = ["a", "abcd", "abc", "abcde"].map(str::to_owned);
        assert_eq!(by_length(&strings, 3), ["abc", "abcd", "abcde", "a"]);
        assert_eq!(by_length(&strings, 9), ["abcde", "abcd", "abc", "a"]);
    }

    #[test]
    fn type_names_become_kebab_case() {
        for (kind, expected) in
            [("SecurityGroup", "security-group"), ("DBInstance", "db-instance"), ("VPC", "vpc"), ("Table", "table")]
        {
            assert_eq!(kebab(kind), expected);
        }
    }
}
