//! Finds the values that name another resource, which the same run may delete.

use std::collections::HashSet;

use value::{Map, Value};

use crate::compare::arn::{is_arn, is_key_alias};
use crate::model::place::Place;

/// The longest ARN that IAM accepts.
const MAX_LENGTH: usize = 2048;

/// The ARNs and KMS keys at any depth of `value`, except those that no program can delete.
pub(super) fn find(value: &Value, place: Place) -> Vec<&str> {
    match value.unsecret() {
        _ if place.holds_tags() => Vec::new(),
        Value::String(text) => Vec::from_iter(is_reference(text, place).then_some(text.as_str())),
        value => place.parts(value).flat_map(|(part, place)| find(part, place)).collect(),
    }
}

fn is_reference(text: &str, place: Place) -> bool {
    if text.contains("alias/aws/") || text.contains(":role/aws-service-role/") {
        return false;
    }
    match is_arn(text) {
        true => !matches!(text.split(':').nth(4), Some("" | "aws")),
        false => {
            let name = place.name.unwrap_or_default().to_lowercase();
            (name.contains("kms") || name.contains("encryptionkey")) && (is_key_alias(text) || is_key_id(text))
        }
    }
}

fn is_key_id(text: &str) -> bool {
    text.starts_with("mrk-") || uuid::Uuid::try_parse(text).is_ok()
}

/// The strings of some values, for the question whether they name a resource.
#[derive(Default)]
pub(super) struct Mentions<'v> {
    strings: HashSet<&'v str>,
    /// The beginnings and ends of the ARNs, such as a function's ARN in that of its version, or a key's id.
    parts: HashSet<&'v str>,
}

impl<'v> Mentions<'v> {
    pub(super) fn of(values: impl IntoIterator<Item = &'v Value>) -> Self {
        let (mut mentions, mut pending) = (Self::default(), Vec::from_iter(values));
        while let Some(value) = pending.pop() {
            match value.unsecret() {
                Value::String(text) => {
                    mentions.parts.extend(splits(text).flat_map(<[&str; 2]>::from));
                    mentions.strings.insert(text);
                }
                Value::Array(items) => pending.extend(items),
                Value::Object(members) => pending.extend(members.values()),
                _ => {}
            }
        }
        mentions
    }

    pub(super) fn has(&self, reference: &str) -> bool {
        self.strings.contains(reference) || self.parts.contains(reference)
    }

    pub(super) fn strings(&self) -> impl Iterator<Item = &'v str> {
        self.strings.iter().copied()
    }
}

/// The resources that a program names after an edit.
pub(super) struct Named<'v> {
    olds: Mentions<'v>,
    news: Mentions<'v>,
}

impl<'v> Named<'v> {
    pub(super) fn of(olds: &'v Map, news: &'v Map) -> Self {
        Self { olds: Mentions::of(olds.values()), news: Mentions::of(news.values()) }
    }

    pub(super) fn has(&self, reference: &str) -> bool {
        self.news.has(reference) || self.has_moved(reference)
    }

    /// Whether the edit writes the reference in another form. A bare name counts only if it is new, because a role
    /// often has the name of the resource that uses it.
    pub(super) fn has_moved(&self, reference: &str) -> bool {
        splits(reference).any(|(_, name)| self.news.strings.contains(name) && !self.olds.strings.contains(name))
    }
}

/// The text before and after each separator in the last field of an ARN.
fn splits(text: &str) -> impl Iterator<Item = (&str, &str)> {
    let arn = if is_arn(text) && text.len() <= MAX_LENGTH { text } else { "" };
    arn.match_indices([':', '/']).skip(4).filter_map(|(at, _)| Some((arn.get(..at)?, arn.get(at + 1..)?)))
}
