//! Marks the secrets in a read that no input shows to be one, because they have moved or no program has written them.
//!
//! A string is *new* unless the inputs or the previous read have it in clear in the same top-level property.
//!
//! | property | secret |
//! |---|---|
//! | has a readable secret in the program | every new string, because it may be that secret, restored or copied |
//! | any other | the new strings that the [detector](crate::model::detector) recognizes |
//! | any that differs from its input | a string that contains a secret input, such as an ARN with a secret path |

use std::cell::LazyCell;
use std::collections::BTreeSet;

use foldhash::HashSet;
use metadata::view::{Resource, Type};
use value::{Map, Value};

use super::secrets::wrap;
use super::write_only::is_all_write_only;
use crate::diagnostics::redact;
use crate::model::coverage;
use crate::model::detector::Detector;
use crate::model::place::{Object, Place, lookup};

/// A shorter secret is part of other strings by chance.
const MIN_COPY_LENGTH: usize = 8;

/// What is known before a read.
#[derive(Clone, Copy)]
pub(super) struct Known<'a> {
    pub(super) resource: Resource,
    pub(super) inputs: &'a Map,
    /// The previous read, whose marks the new one already has.
    pub(super) earlier: &'a Map,
    /// The inputs in which the last program had a secret, although `inputs` may have lost it.
    pub(super) guarded: &'a BTreeSet<String>,
}

impl Known<'_> {
    /// Applies the first two rules to the selected properties.
    pub(super) fn mark_new(self, live: &mut Map, selects: impl Fn(&str) -> bool) {
        let (object, versions) = (Object::of(self.resource), [self.inputs, self.earlier]);
        let is_new = |(name, value): &(&String, &Value)| {
            selects(name) && !value.is_secret() && versions.iter().all(|version| version.get(*name) != Some(value))
        };
        let mut changed = Vec::from_iter(live.iter().filter(is_new).map(|(name, _)| name.clone()));
        let guarded = Vec::from_iter(changed.iter().filter(|name| self.is_guarded(name)).cloned());
        changed.retain(|name| guarded.contains(name) || self.may_be_credential(name, live));
        if changed.is_empty() {
            return;
        }

        let mut clear = HashSet::default();
        for version in versions {
            changed.iter().filter_map(|name| version.get(name)).for_each(|value| collect_clear(value, &mut clear));
        }
        for (name, value) in live.iter_mut().filter(|(name, _)| guarded.contains(name)) {
            mark_except(&clear, self.inputs.get(name), value, object.member(name).1);
        }

        let written = LazyCell::new(|| {
            let mut written = HashSet::default();
            self.inputs.values().for_each(|input| collect_clear(input, &mut written));
            written
        });
        let id = identifier(self.resource, live);
        let detector = Detector {
            owners: &[self.resource.cfn_type()],
            is_public: &|text| id.iter().any(|part| part == text) || written.contains(text),
        };
        detector.mark_read(live, object, &|name| changed.iter().any(|it| it == name), &|text| clear.contains(text));
    }

    fn is_guarded(self, name: &str) -> bool {
        self.guarded.contains(name) || has_secret(self.resource, self.inputs, name)
    }

    /// An id is never encrypted, and `credentials.tsv` has the plain outputs of built-in types. A needless mark on those
    /// would spread to every resource that refers to them.
    fn may_be_credential(self, name: &str, live: &Map) -> bool {
        let is_plain_output = self.resource.properties().get(name).is_some_and(|property| !property.input())
            && live.get(name).is_some_and(|value| value.as_str().is_some())
            && coverage::covers(self.resource, name);
        !is_plain_output && !self.resource.primary_identifier().contains(name)
    }
}

/// Applies the first rule to one value, whose `input` has a secret.
pub(super) fn mark_beside(input: &Value, live: &mut Value, place: Place) {
    let mut clear = HashSet::default();
    collect_clear(input, &mut clear);
    mark_except(&clear, Some(input), live, place);
}

/// Marks the strings that are not in `clear`, and the numbers that `input` has as secrets.
fn mark_except(clear: &HashSet<&str>, input: Option<&Value>, live: &mut Value, place: Place) {
    let mut secrets = BTreeSet::new();
    input.into_iter().for_each(|input| redact::collect(input, false, &mut secrets));
    mark_where(live, place, &|value| match value {
        Value::String(text) => !text.is_empty() && !clear.contains(text.as_str()),
        Value::Number(number) => secrets.contains(&number.to_string()),
        _ => false,
    });
}

/// Whether an input has a secret that a read can return.
pub(super) fn has_secret(resource: Resource, inputs: &Map, name: &str) -> bool {
    fn is_readable(input: &Value, place: Place) -> bool {
        input.contains_secret()
            && !is_all_write_only(input, place)
            && (input.is_secret() || place.parts(input).any(|(part, place)| is_readable(part, place)))
    }
    let input = inputs.get(name).filter(|input| input.contains_secret());
    input.is_some_and(|input| is_readable(input, Object::of(resource).member(name).1))
}

/// Applies the third rule. The members of a map that is secret as a whole do not count, because most are harmless.
pub(super) fn mark_copies(resource: Resource, inputs: &Map, live: &mut Map) {
    let mut secrets = Vec::new();
    inputs.values().for_each(|input| collect_marked(input, &mut secrets));
    secrets.retain(|secret| secret.len() >= MIN_COPY_LENGTH && !is_location(secret));
    if secrets.is_empty() {
        return;
    }
    let id = identifier(resource, live);
    secrets.retain(|secret| !id.iter().any(|part| part.contains(secret)));

    // `mark_new` covers the inputs that have a secret.
    let is_covered = |name: &str, value: &Value| inputs.get(name) == Some(value) || has_secret(resource, inputs, name);
    for (name, value) in live.iter_mut().filter(|(name, value)| !is_covered(name, value)) {
        let is_copy = |value: &Value| value.as_str().is_some_and(|text| secrets.iter().any(|it| text.contains(it)));
        mark_where(value, Object::of(resource).member(name).1, &is_copy);
    }
}

/// Whether text looks like an account or a region, which every ARN has.
fn is_location(text: &str) -> bool {
    let is_number = |text: &str| text.bytes().all(|byte| byte.is_ascii_digit());
    let is_region = text.rsplit_once('-').is_some_and(|(area, number)| {
        number.len() == 1
            && is_number(number)
            && area.contains('-')
            && area.bytes().all(|it| matches!(it, b'a'..=b'z' | b'-'))
    });
    is_region || (text.len() == 12 && is_number(text))
}

fn identifier(resource: Resource, live: &Map) -> Vec<String> {
    let parts = resource.primary_identifier().iter().filter_map(|path| lookup(live, path)?.unsecret().as_str());
    parts.map(str::to_owned).collect()
}

fn collect_clear<'v>(value: &'v Value, found: &mut HashSet<&'v str>) {
    match value {
        Value::String(text) => _ = found.insert(text),
        Value::Array(items) => items.iter().for_each(|item| collect_clear(item, found)),
        Value::Object(members) => members.values().for_each(|member| collect_clear(member, found)),
        _ => {}
    }
}

fn collect_marked<'v>(value: &'v Value, found: &mut Vec<&'v str>) {
    match value {
        Value::Secret(_) => found.extend(value.unsecret().as_str()),
        Value::Array(items) => items.iter().for_each(|item| collect_marked(item, found)),
        Value::Object(members) => members.values().for_each(|member| collect_marked(member, found)),
        _ => {}
    }
}

/// Marks the chosen scalars, except the values of enums and ignored tags.
fn mark_where(value: &mut Value, place: Place, chooses: &dyn Fn(&Value) -> bool) {
    let shape = place.shape(value);
    let parts: Vec<(&str, &mut Value)> = match value {
        Value::Object(members) => {
            members.iter_mut().filter(|(key, _)| place.shows(key)).map(|(key, it)| (key.as_str(), it)).collect()
        }
        Value::Array(items) => items.iter_mut().filter(|item| place.shows_item(item)).map(|it| ("*", it)).collect(),
        _ if !value.is_secret() && !matches!(place.ty, Type::Enum(_)) && chooses(value) => return wrap(value),
        _ => return,
    };
    for (name, part) in parts {
        shape.part(name).into_iter().for_each(|place| mark_where(part, place, chooses));
    }
}
