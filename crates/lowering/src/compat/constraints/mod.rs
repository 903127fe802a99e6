//! The part of the accepted state that SDKs do not show: what AWS demands of each input, and how the provider compares it.
//!
//! The file has a line with each resource's token, followed by one indented line per place that has facts:
//!
//! | place | facts |
//! |---|---|
//! | `.`, the resource | `tags`, `taggable`, `name`, `retired`, `rules`, and a `digest` of all that the provider knows about it |
//! | `name` or `Type.name`, a property | `required` by AWS alone, `removed`, `lost` and `allowed` values, limits, `default`, `pattern`, `rules`, `shared` |
//! | `/path` | `unordered`, `transform`, `equality` |
//!
//! The inventory has one version of a type that several resources share, so each resource records its own properties here.
//! A fact about the elements of a list or map starts with `*/`. A pattern is a JSON string, and other rules are digests.
//! Format 1 has digests of patterns too.

mod collect;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use metadata::model;

use super::inventory::Inventory;

const HEADER: &str = "# Format 2. Written by `make accept`; see docs/dev/refreshing-schemas.md.";
/// The place of the facts about a whole resource.
pub(super) const ROOT: &str = ".";

/// Keywords that limit a value. Those with `min` in their name are lower bounds.
pub(crate) const LIMITS: [&str; 10] = [
    "minLength",
    "maxLength",
    "minimum",
    "maximum",
    "exclusiveMinimum",
    "exclusiveMaximum",
    "minItems",
    "maxItems",
    "minProperties",
    "maxProperties",
];

/// Whether the first value of a limit allows less than the second.
pub(crate) fn is_stricter(keyword: &str, one: f64, other: f64) -> bool {
    if keyword.to_lowercase().contains("min") { one > other } else { one < other }
}

/// Returns the text of a stored pattern, unless it is a digest.
pub(crate) fn pattern(stored: &str) -> Option<String> {
    serde_json::from_str(stored).ok()
}

/// Whether `old` is the digest that format 1 has for the pattern `new`.
pub(crate) fn is_digest_of(old: &str, new: &str) -> bool {
    pattern(new).is_some_and(|pattern| collect::digest(&pattern, 3) == old)
}

/// The constraints of all resources in one version of the package.
#[derive(Debug, Clone, Default)]
pub struct Constraints {
    /// By token.
    pub(super) resources: BTreeMap<String, Places>,
}

pub(super) type Places = BTreeMap<String, Place>;
pub(super) type Facts = BTreeMap<String, String>;

#[derive(Debug, Clone, Default)]
pub(super) struct Place {
    /// The facts as in the file, each after a tab. Most are only compared, so they are not parsed into a map.
    pub(crate) text: String,
    /// The shortest SDK path to a property. It is not stored, because new properties can change it.
    pub(crate) path: String,
    /// The token of a nested property's object type. It is not stored either.
    pub(crate) owner: Option<String>,
}

impl Place {
    fn new(facts: &Facts) -> Self {
        let fields =
            facts.iter().flat_map(|(name, value)| ["\t", name, if value.is_empty() { "" } else { "=" }, value]);
        Self { text: fields.collect(), ..Self::default() }
    }

    pub(super) fn fact(&self, wanted: &str) -> Option<&str> {
        self.fields().find(|(name, _)| *name == wanted).map(|(_, value)| value)
    }

    pub(super) fn facts(&self) -> Facts {
        self.fields().map(|(name, value)| (name.to_owned(), value.to_owned())).collect()
    }

    fn fields(&self) -> impl Iterator<Item = (&str, &str)> {
        self.text.split('\t').skip(1).map(|fact| fact.split_once('=').unwrap_or((fact, "")))
    }
}

impl Constraints {
    /// Collects the constraints of `resources`. `document` returns the schema of a CloudFormation type as JSON.
    pub fn of<'d>(resources: &[model::Resource], document: impl Fn(&str) -> Option<&'d str>) -> Self {
        let mut owners = BTreeMap::<&str, BTreeSet<&str>>::new();
        for resource in resources {
            resource.types.iter().for_each(|ty| _ = owners.entry(&ty.token).or_default().insert(&resource.token));
        }
        let is_shared = |token: &str| owners.get(token).is_some_and(|owners| owners.len() > 1);
        let documents = Vec::from_iter(resources.iter().filter_map(|it| Some((it, document(&it.cfn_type)?))));
        let places = |(resource, document): &(&model::Resource, &str)| {
            Some((resource.token.clone(), collect::places(resource, document.parse().ok()?, &is_shared)))
        };
        // Large schemas cluster by service, so the threads take every other one.
        let half = |first| BTreeMap::from_iter(documents.iter().skip(first).step_by(2).filter_map(places));
        std::thread::scope(|scope| {
            let other = scope.spawn(|| half(1));
            let mut resources = half(0);
            resources.extend(other.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)));
            Self { resources }
        })
    }

    /// Parses the text form.
    ///
    /// # Errors
    ///
    /// The number of the first malformed line, and its problem.
    pub fn parse(text: &str) -> Result<Self, String> {
        let mut lines = text.lines().map(str::trim_end).zip(1..);
        if lines.next().is_none_or(|(line, _)| line != HEADER && line != HEADER.replace('2', "1")) {
            return Err("1: expected the header of format 1 or 2".to_owned());
        }
        let (mut resources, mut current) = (BTreeMap::<String, Places>::new(), "");
        for (line, number) in lines.filter(|(line, _)| !line.is_empty()) {
            match (line.strip_prefix('\t'), resources.get_mut(current)) {
                (None, _) if line.contains(':') && !line.contains([' ', '\t']) => {
                    if resources.insert(line.to_owned(), Places::new()).is_some() {
                        return Err(format!("{number}: {line} is listed twice"));
                    }
                    current = line;
                }
                (Some(line), Some(places)) => {
                    let (place, text) = line.split_at(line.find('\t').unwrap_or(line.len()));
                    if places.insert(place.to_owned(), Place { text: text.to_owned(), ..Place::default() }).is_some() {
                        return Err(format!("{number}: this place is listed twice"));
                    }
                }
                _ => return Err(format!("{number}: expected a token, or a tab and a place below one")),
            }
        }
        Ok(Self { resources })
    }

    /// Returns a generated resource of `inventory` that has no constraints here, as in a truncated file.
    pub fn missing<'i>(&self, inventory: &'i Inventory) -> Option<&'i String> {
        let mut generated = inventory.resources.iter().filter(|(_, facts)| facts.cfn_type.is_some());
        generated.find(|(token, _)| !self.resources.contains_key(*token)).map(|(token, _)| token)
    }
}

impl fmt::Display for Constraints {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{HEADER}")?;
        for (token, places) in &self.resources {
            writeln!(f, "{token}")?;
            for (name, Place { text, .. }) in places.iter().filter(|(_, place)| !place.text.is_empty()) {
                writeln!(f, "\t{name}{text}")?;
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]
    use super::*;

    #[test]
    fn format_2_round_trips_and_damage_is_an_error() {
        let text = format!(
            "{HEADER}\naws-native:zoo:Cage\n\t.\tdigest=0a\n\tCageLock.id\tdefault=\"a=b\"\tpattern=\"^a\\t \"\trequired\n"
        );
        let saved = text.replace('\n', "\r\n");
        assert_eq!(Constraints::parse(&saved).unwrap().to_string(), text);
        assert!(Constraints::parse(&text.replace("Format 2", "Format 3")).unwrap_err().starts_with("1: "));
        assert!(Constraints::parse(&format!("{text}<<<<<<< HEAD\n")).unwrap_err().starts_with("5: "));
        assert!(Constraints::parse(&format!("{text}\t.\tdigest=0b\n")).unwrap_err().ends_with("listed twice"));
    }
}
