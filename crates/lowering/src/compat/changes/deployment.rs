//! Detects changes that leave the SDKs alone, but that a deployment can notice.

use std::collections::BTreeSet;

use serde::Serialize;
use serde_json::Value;

use super::marks::exists;
use super::review::{Category, Entry, Section};
use crate::compat::constraints::{self, Constraints, Facts, LIMITS, Place, Places, ROOT, is_stricter};
use crate::compat::inventory::{Inventory, ResourceFacts, TypeFacts};

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum DeploymentKind {
    TagStyleLost,
    RequiredByAws,
    RemovedByAws,
    ValuesLost,
    LimitTightened,
    ConstraintChanged,
    TaggingChanged,
    NamingChanged,
    ComparisonChanged,
    ConstraintRelaxed,
    OtherChange,
}

impl DeploymentKind {
    /// Returns the section, the label and the consequence for users.
    pub(super) fn describe(self) -> (Section, &'static str, &'static str) {
        use Section::{Breaking, Compatible, Deployment};
        match self {
            Self::TagStyleLost => {
                (Breaking, "tag style lost", "`defaultTags` no longer apply, and an update removes those that it had.")
            }
            Self::RequiredByAws => (
                Deployment,
                "now required by AWS",
                "It stays optional in the SDKs, but AWS rejects a resource without it.",
            ),
            Self::RemovedByAws => {
                (Deployment, "removed by AWS", "It stays in the SDKs, but AWS may reject it and no longer returns it.")
            }
            Self::ValuesLost => (Deployment, "values no longer allowed", "The SDKs accept them, but AWS may not."),
            Self::LimitTightened => (Deployment, "limit tightened", "Values that were valid may be rejected."),
            Self::ConstraintChanged => {
                (Deployment, "pattern or rule changed", "Values or combinations that were valid may be rejected.")
            }
            Self::TaggingChanged => {
                (Deployment, "tagging changed", "Stacks with `defaultTags` may plan an update of the resource's tags.")
            }
            Self::NamingChanged => (Deployment, "generated name changed", "New resources may be named differently."),
            Self::ComparisonChanged => {
                (Deployment, "comparison changed", "Diffs and drift may appear or disappear under the same program.")
            }
            Self::ConstraintRelaxed => (Compatible, "constraint relaxed", "More values are valid now."),
            Self::OtherChange => (
                Compatible,
                "changed otherwise",
                "Its schema differs in a way that no other entry describes, as in a nested type or a timeout.",
            ),
        }
    }
}

/// Compares the resources that have a schema in both versions.
pub(super) fn changes(inventory: &Inventory, before: &Constraints, after: &Constraints) -> Vec<Entry> {
    let mut entries = Vec::new();
    for (token, new) in &after.resources {
        let (Some(old), Some(released)) = (before.resources.get(token), inventory.resources.get(token)) else {
            continue;
        };
        let is_same = stored(old).eq(stored(new));
        if is_same || [old, new].iter().any(|places| root_fact(places, "retired").is_some()) {
            continue;
        }

        let none = Place::default();
        for name in BTreeSet::from_iter(old.keys().chain(new.keys())) {
            let [old, new] = [old, new].map(|places| places.get(name).unwrap_or(&none));
            if old.text == new.text {
                continue;
            }

            let [was_shared, is_shared] = [old, new].map(|place| place.fact("shared").is_some());
            let path = match name.strip_prefix('/') {
                _ if name == ROOT => None,
                Some(path) if exists(inventory, released, path) => Some(path),
                // A type that resources share is not preserved, so its property can vanish.
                None if was_shared && new.path.is_empty() => {
                    let removed = Entry::new(Category::Deployment(DeploymentKind::RemovedByAws), token, Some(name));
                    entries.push(Entry { place: Some(name.clone()), ..removed });
                    continue;
                }
                // Sharing starts or ends with another resource, and changes which requirements are recorded.
                None if was_shared != is_shared => continue,
                None if was_shared || was_released(inventory, released, new) => Some(new.path.as_str()),
                _ => continue,
            };

            for ((kind, before, after), fact) in compare(&old.facts(), &new.facts()) {
                let entry = Entry::new(Category::Deployment(kind), token, path);
                entries.push(Entry { before, after, place: Some(name.clone()), fact, ..entry });
            }
        }
    }

    // Two arms of a union can have a property with the same path.
    let mut seen = BTreeSet::new();
    entries.retain(|it| seen.insert((it.subject(), it.kind, it.before.clone(), it.after.clone())));
    entries
}

fn stored(places: &Places) -> impl Iterator<Item = (&String, &String)> {
    places.iter().map(|(name, place)| (name, &place.text))
}

/// The resources whose schema or metadata differs in any way.
pub(super) fn changed<'c>(before: &Constraints, after: &'c Constraints) -> impl Iterator<Item = &'c String> {
    let differs = |token: &str, new| {
        before.resources.get(token).is_some_and(|old| root_fact(old, "digest") != root_fact(new, "digest"))
    };
    after.resources.iter().filter(move |(token, new)| differs(token, new)).map(|(token, _)| token)
}

fn root_fact<'p>(places: &'p Places, name: &str) -> Option<&'p str> {
    places.get(ROOT)?.fact(name)
}

/// The constraints of a new property affect no existing program.
fn was_released(inventory: &Inventory, resource: &ResourceFacts, place: &Place) -> bool {
    let name = place.path.rsplit('/').next().unwrap_or_default();
    match place.owner.as_ref().map(|owner| inventory.types.get(owner)) {
        None => resource.properties.contains_key(name),
        Some(Some(TypeFacts::Object(members))) => members.contains_key(name),
        Some(_) => false,
    }
}

type Finding = (DeploymentKind, Option<String>, Option<String>);

/// Returns each finding with the name and the new value of its fact.
fn compare(old: &Facts, new: &Facts) -> Vec<(Finding, Option<(String, String)>)> {
    use DeploymentKind as Kind;
    // A removal takes all other facts with it.
    match [old, new].map(|facts| facts.contains_key("removed")) {
        [false, true] => return vec![((Kind::RemovedByAws, None, None), None)],
        [true, false] => {
            return vec![((Kind::ConstraintRelaxed, None, Some("it is in the schema again".to_owned())), None)];
        }
        _ => {}
    }

    let mut found = Vec::new();
    for name in BTreeSet::from_iter(old.keys().chain(new.keys())) {
        let (old, new) = (old.get(name), new.get(name));
        if old == new {
            continue;
        }

        let both = |kind, label: &str| {
            let [old, new] = [old, new].map(|value| match value.map(String::as_str) {
                None => "none".to_owned(),
                Some(value) => format!("{label} {value}").trim().to_owned(),
            });
            (kind, Some(old), Some(new))
        };
        let subject = match name.trim_start_matches("*/") {
            "rules" => "types, combinations or other rules",
            "allowed" | "lost" => "allowed values",
            other => other,
        };
        let named = |kind| (kind, None, Some(subject.to_owned()));
        let lost = |values: String| (Kind::ValuesLost, None, Some(values));

        let finding = match (name.trim_start_matches("*/"), old, new) {
            ("digest" | "retired", ..) => continue,
            ("tags", _, None) => (Kind::TagStyleLost, old.cloned(), None),
            ("tags", ..) => both(Kind::TaggingChanged, ""),
            ("taggable", ..) => both(Kind::TaggingChanged, name),
            ("name", ..) => (Kind::NamingChanged, Some(naming(old)), Some(naming(new))),
            ("default" | "unordered" | "equality" | "transform", ..) => both(Kind::ComparisonChanged, name),
            (.., None) => named(Kind::ConstraintRelaxed),
            ("required", ..) => (Kind::RequiredByAws, None, None),
            ("lost", _, Some(new)) => missing(new, old).map_or_else(|| named(Kind::ConstraintRelaxed), lost),
            ("allowed", Some(old), _) => missing(old, new).map_or_else(|| named(Kind::ConstraintRelaxed), lost),
            ("allowed", None, _) => both(Kind::LimitTightened, "one of"),
            (keyword, _, Some(new)) if LIMITS.contains(&keyword) => {
                let limits = old.and_then(|old| old.parse().ok()).zip(new.parse().ok());
                let is_tighter = limits.is_none_or(|(old, new)| is_stricter(keyword, new, old));
                both(if is_tighter { Kind::LimitTightened } else { Kind::ConstraintRelaxed }, name)
            }
            ("pattern", Some(old), Some(new)) if constraints::is_digest_of(old, new) => continue,
            ("pattern", ..) => (Kind::ConstraintChanged, Some(pattern(name, old)), Some(pattern(name, new))),
            _ => named(Kind::ConstraintChanged),
        };
        found.push((finding, new.map(|value| (name.clone(), value.clone()))));
    }
    found
}

fn pattern(name: &str, fact: Option<&String>) -> String {
    match fact.map(|stored| constraints::pattern(stored)) {
        Some(Some(pattern)) => format!("{name} {}", crate::package::text::visible(&pattern)),
        Some(None) => format!("another {name}"),
        None => "none".to_owned(),
    }
}

/// Renders the fact about a generated name. It stores an unknown limit as zero, as in `name, length 0 to 64, format b89a`.
fn naming(fact: Option<&String>) -> String {
    let Some(fact) = fact else { return "none".to_owned() };
    let rendered = fact.split_once(", length ").and_then(|(property, rest)| {
        let (lengths, rest) = rest.split_once(", ")?;
        let (min, max) = lengths.split_once(" to ")?;
        let [min, max] = [min, max].map(|limit| if limit == "0" { "none" } else { limit });
        Some(format!("{property}, minLength {min}, maxLength {max}, {rest}"))
    });
    rendered.unwrap_or_else(|| fact.clone())
}

/// The values of one JSON list that another lacks, if any.
fn missing(list: &str, other: Option<&String>) -> Option<String> {
    let parse = |list: &str| serde_json::from_str::<Vec<Value>>(list).unwrap_or_default();
    let other = BTreeSet::from_iter(other.into_iter().flat_map(|list| parse(list)).map(|value| value.to_string()));
    let missing = Vec::from_iter(parse(list).iter().map(Value::to_string).filter(|value| !other.contains(value)));
    (!missing.is_empty()).then(|| missing.join(", "))
}
