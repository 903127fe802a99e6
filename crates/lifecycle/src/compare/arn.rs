//! Compares ARNs with the names and IDs that they end in.

use std::cell::OnceCell;

use foldhash::{HashMap, HashSet};
use value::Value;

/// The longest ARN that IAM accepts. A longer string is a document, and no name is a suffix of it.
const MAX_LENGTH: usize = 2048;

/// Whether one string is an ARN that ends in the other, after a `/` or `:`.
///
/// Services may return an ID for an ARN and vice versa. Two different ARNs never match, because their account or region
/// may differ. A diff uses this only against live values: changing an input from a name to an ARN is a change.
pub fn same_resource(one: &str, other: &str) -> bool {
    ends_in(one, other) || ends_in(other, one)
}

/// Like [`same_resource`], but a wildcard is not a name, and nor is the version or alias that follows one.
pub(super) fn is_name_and_arn(one: &str, other: &str) -> bool {
    /// As in `arn:partition:service:region:account:type:`.
    const MAX_COLONS_BEFORE_NAME: usize = 6;
    let (arn, name) = if is_arn(one) { (one, other) } else { (other, one) };
    let is_qualifier = |prefix: &str| prefix.ends_with(':') && prefix.matches(':').count() > MAX_COLONS_BEFORE_NAME;
    ends_in(arn, name) && !name.contains('*') && !arn.strip_suffix(name).is_some_and(is_qualifier)
}

/// Whether the string is the name or the ARN of a KMS alias.
pub(crate) fn is_key_alias(text: &str) -> bool {
    text.starts_with("alias/") || (is_arn(text) && text.contains(":kms:") && text.contains(":alias/"))
}

/// Whether the string is an ARN.
pub fn is_arn(text: &str) -> bool {
    text.starts_with("arn:")
}

/// Whether the program removed an ARN that is not in `live`, or changed a string to another with the same suffix. A
/// bare name in `live` may then still refer to the old value.
pub(crate) fn is_dropped(old: &Value, new: &Value, live: &Value) -> bool {
    let indexed = OnceCell::new();
    old.any(&|part| {
        let Some(text) = part.as_str().filter(|text| is_arn(text) || text.len() <= MAX_LENGTH) else { return false };
        let indexed = indexed.get_or_init(|| StringIndex::of(new, live));
        !indexed.new.contains(text) && !indexed.live.contains(text) && (is_arn(text) || indexed.changed_prefix(text))
    })
}

/// An index of the strings in the new inputs and the live value. Most edits need only `new` and `live`.
struct StringIndex<'v> {
    new: HashSet<&'v str>,
    live: HashSet<&'v str>,
    live_lowercase: OnceCell<HashSet<String>>,
    /// Lowercased new strings, by those of their suffixes that occur in the live value.
    by_suffix: OnceCell<HashMap<String, Vec<String>>>,
}

impl<'v> StringIndex<'v> {
    fn of(new: &'v Value, live: &'v Value) -> Self {
        Self { new: strings(new), live: strings(live), live_lowercase: OnceCell::new(), by_suffix: OnceCell::new() }
    }

    /// Whether `text` was changed to a string with the same suffix, and the live value has only that suffix.
    fn changed_prefix(&self, text: &str) -> bool {
        let Some(lower) = folded(text) else { return false };
        self.live_suffixes(&lower).any(|suffix| {
            self.by_suffix()
                .get(suffix)
                .is_some_and(|others| others.iter().any(|other| share_only_suffix(suffix, &lower, other)))
        })
    }

    /// The suffixes of a string in lower case that occur in the live value.
    fn live_suffixes<'t>(&self, lower: &'t str) -> impl Iterator<Item = &'t str> {
        let lowercased = || self.live.iter().filter_map(|text| folded(text)).collect();
        suffixes(lower).filter(move |suffix| self.live_lowercase.get_or_init(lowercased).contains(*suffix))
    }

    fn by_suffix(&self) -> &HashMap<String, Vec<String>> {
        self.by_suffix.get_or_init(|| {
            let mut by_suffix: HashMap<String, Vec<String>> = HashMap::default();
            for lower in self.new.iter().filter_map(|text| folded(text)) {
                for suffix in self.live_suffixes(&lower) {
                    by_suffix.entry(suffix.to_owned()).or_default().push(lower.clone());
                }
            }
            by_suffix
        })
    }
}

/// The string in lower case, if it may be a reference. Looking up every suffix of a document would take quadratic time.
fn folded(text: &str) -> Option<String> {
    (text.len() <= MAX_LENGTH).then(|| text.to_lowercase())
}

/// Returns the suffix after each separator.
fn suffixes(text: &str) -> impl Iterator<Item = &str> {
    text.match_indices(['/', ':']).map(|(index, _)| &text[index + 1..])
}

fn strings(value: &Value) -> HashSet<&str> {
    let mut found = HashSet::default();
    let mut pending = vec![value];
    while let Some(value) = pending.pop() {
        match value {
            Value::Array(items) => pending.extend(items),
            Value::Object(members) => pending.extend(members.values()),
            Value::Secret(inner) => pending.push(inner),
            Value::Output(output) => pending.extend(&output.value),
            Value::Reference(reference) => pending.extend(&reference.id),
            other => found.extend(other.as_str()),
        }
    }
    found
}

/// Whether `alias` is the name or ARN of a KMS alias that could refer to the key ARN `key`.
pub(crate) fn may_be_alias_of(alias: &str, key: &str) -> bool {
    let Some((scope, _)) =
        key.split_once(":key/").filter(|(scope, _)| scope.starts_with("arn:") && scope.contains(":kms:"))
    else {
        return false;
    };
    match alias.split_once("alias/") {
        Some(("", name)) => !name.is_empty(),
        Some((before, name)) => !name.is_empty() && before.strip_suffix(':') == Some(scope),
        None => false,
    }
}

/// Whether `part` is a segment of two longer strings, neither of which contains the other, such as two aliases of one
/// function. The segment cannot distinguish them.
pub(crate) fn share_only_segment(part: &str, one: &str, other: &str) -> bool {
    let has_segment = |text: &str| text != part && segments(text).any(|segment| segment == part);
    one != other && has_segment(one) && has_segment(other) && !one.contains(other) && !other.contains(one)
}

fn segments(text: &str) -> impl Iterator<Item = &str> {
    text.split(['/', ':'])
}

/// Whether two strings share the suffix `tail` but differ before it, ignoring case. For example, `alias/k` and `key/k`
/// are different keys.
pub(crate) fn share_only_suffix(tail: &str, one: &str, other: &str) -> bool {
    let (tail, one, other) = (tail.to_lowercase(), one.to_lowercase(), other.to_lowercase());
    has_tail(&one, &tail) && has_tail(&other, &tail) && !one.ends_with(&other) && !other.ends_with(&one)
}

fn ends_in(arn: &str, name: &str) -> bool {
    is_arn(arn) && !is_arn(name) && !name.is_empty() && has_tail(arn, name)
}

/// Whether `text` ends in `tail`, after a separator.
pub(super) fn has_tail(text: &str, tail: &str) -> bool {
    text.strip_suffix(tail).is_some_and(|rest| rest.ends_with(['/', ':']))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shared_suffix_does_not_imply_equality() {
        for (tail, one, other, expected) in [
            ("k", "alias/k", "key/k", true),
            ("f", "111122223333:function:f", "444455556666:function:f", true),
            ("K", "alias/k", "key/K", true),
            // One may be less qualified than the other.
            ("f", "111122223333:function:f", "function:f", false),
            ("k", "k", "key/k", false),
            ("k", "ak", "bk", false),
            ("", "a/", "b/", true),
            ("10.0.0.0/16", "10.0.0.1/16", "10.0.0.0/16", false),
        ] {
            assert_eq!(share_only_suffix(tail, one, other), expected, "{tail} {one} {other}");
            assert_eq!(share_only_suffix(tail, other, one), expected, "{tail} {other} {one}");
        }
    }

    #[test]
    fn shared_segment_does_not_imply_equality() {
        for (part, one, other, expected) in [
            ("f", "f:live", "f:other", true),
            ("f", "function:f:live", "function:f:other", true),
            ("f", "f", "f:live", false),
            ("f", "function:f", "1:function:f", false),
            ("f", "f:live", "g:live", false),
            ("f", "f:live", "f:live", false),
        ] {
            assert_eq!(share_only_segment(part, one, other), expected, "{part} {one} {other}");
            assert_eq!(share_only_segment(part, other, one), expected, "{part} {other} {one}");
        }
    }

    #[test]
    fn alias_may_match_a_key_in_its_account_and_region() {
        let key = "arn:aws:kms:eu-west-1:111122223333:key/1234abcd";
        for (alias, key, expected) in [
            ("alias/mine", key, true),
            ("arn:aws:kms:eu-west-1:111122223333:alias/mine", key, true),
            ("arn:aws:kms:us-east-1:111122223333:alias/mine", key, false),
            ("alias/", key, false),
            ("mine", key, false),
            ("my-alias/mine", key, false),
            ("alias/mine", "1234abcd", false),
            ("alias/mine", "arn:aws:sqs:eu-west-1:111122223333:key/1234abcd", false),
            ("alias/mine", "arn:aws:kms:eu-west-1:111122223333:alias/other", false),
        ] {
            assert_eq!(may_be_alias_of(alias, key), expected, "{alias} {key}");
        }
    }

    #[test]
    fn dropped_arn_is_found_among_many() {
        let list = |strings: &[String]| strings.iter().map(|text| Value::from(text.as_str())).collect::<Value>();
        let arns = |prefix: &str| (0..10_000).map(|n| format!("arn:aws:x:::{prefix}/{n}")).collect::<Vec<_>>();
        let (old, names) = (arns("a"), (0..10_000).map(|n| n.to_string()).collect::<Vec<_>>());
        let mut fewer = old.clone();
        fewer.pop();
        assert!(!is_dropped(&list(&old), &list(&old), &list(&names)));
        assert!(is_dropped(&list(&old), &list(&fewer), &list(&names)));
        assert!(!is_dropped(&list(&old), &list(&fewer), &list(&old)));
        // Not ARNs, but a different string with the live suffix.
        let paths = |prefix: &str| (0..10_000).map(|n| format!("{prefix}/{n}")).collect::<Vec<_>>();
        assert!(is_dropped(&list(&paths("a")), &list(&paths("b")), &list(&names)));
        assert!(!is_dropped(&list(&paths("a")), &list(&paths("b")), &list(&[])));
    }

    #[test]
    fn only_strings_as_short_as_an_arn_have_their_suffixes_indexed() {
        let state = r#""S":{"Resource":"arn:aws:states:::lambda:invoke"},"#;
        let rule = "pass tls any any -> 10.0.0.0/8 443 (sid:1;)\n";
        for (part, count, expected) in [(state, 40, 1), (state, 4000, 0), (rule, 40, 1), (rule, 4000, 0)] {
            let (new, live) = (Value::from(format!("{}/name", part.repeat(count))), Value::from("name"));
            assert_eq!(StringIndex::of(&new, &live).by_suffix().len(), expected, "{count} of {part}");
        }

        // The longest ARN still counts as changed if only its name stays.
        let [old, new] = ["a", "b"].map(|it| Value::from(format!("{}/name", it.repeat(MAX_LENGTH - "/name".len()))));
        assert!(is_dropped(&old, &new, &"name".into()));
    }

    #[test]
    fn arn_matches_the_name_it_ends_in() {
        let key = "arn:aws:kms:eu-west-1:111122223333:key/1234abcd-12ab-34cd-56ef-1234567890ab";
        check(key, "1234abcd-12ab-34cd-56ef-1234567890ab", true);
        check(key, "key/1234abcd-12ab-34cd-56ef-1234567890ab", true);
        check("arn:aws:kms:eu-west-1:111122223333:alias/mine", "alias/mine", true);
        check("arn:aws:lambda:eu-west-1:111122223333:function:orders", "orders", true);
        check("arn:aws:lambda:eu-west-1:111122223333:function:orders", "111122223333:function:orders", true);
        check("arn:aws:ecs:eu-west-1:111122223333:cluster/c", "c", true);
        check("arn:aws:iam::111122223333:role/service/r", "r", true);
        check("arn:aws:s3:::bucket", "bucket", true);
        check("arn:aws-cn:sms-voice:cn-north-1:111122223333:phone-number/phone-0a1b", "phone-0a1b", true);
        check("arn:aws:sqs:eu-west-1:111122223333:q", "q", true);

        check(key, "34cd-56ef-1234567890ab", false);
        check(key, "", false);
        check(key, "1234ABCD-12AB-34CD-56EF-1234567890AB", false);
        check("arn:aws:ecs:eu-west-1:111122223333:cluster/cc", "c", false);
        check("arn:aws:ecs:eu-west-1:111122223333:cluster/c", "c/", false);
        check("a/c", "c", false);
        // The same name can exist in other accounts and regions.
        check(key, &key.replace("111122223333", "444455556666"), false);
        check(key, &key.replace("eu-west-1", "us-east-1"), false);
        check("arn:aws:x:::arn:aws:y:::z", "arn:aws:y:::z", false);

        #[track_caller]
        fn check(one: &str, other: &str, expected: bool) {
            assert_eq!(same_resource(one, other), expected, "{one} {other}");
            assert_eq!(same_resource(other, one), expected, "{other} {one}");
        }
    }
}
