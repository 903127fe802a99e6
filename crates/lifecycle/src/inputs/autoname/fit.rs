//! Changes a generated name that the service would reject, as little as possible.
//!
//! If a pattern would reject the name, the first variant that matches is used: separators for offending characters,
//! lowercase, the prefix `r-`, the pattern's literal prefix or suffix, uppercase, then letters for digits.

use value::{Map, Unknown, Value};

use super::stems::variants;
use super::{Naming, NamingError, RANDOM_LENGTH, affixes};
use crate::model::names::{NameRule, value_at};
use crate::model::requests::AutoNamingSettings;

/// Starts of patterns that require a leading letter. JSON Schema patterns are unanchored, so the schema would allow
/// `1a`, but the service matches the whole name. `service-names.tsv` covers this only for the built-in types.
const LEADING_LETTER: [&str; 3] = ["[a-z][", "[a-zA-Z][", "[A-Za-z]["];

/// The name as it is, then last resorts for patterns without lowercase letters or without digits.
const RESPELLINGS: [fn(&str) -> String; 3] = [str::to_owned, str::to_uppercase, digits_to_letters];

/// Builds a name from a stem and a suffix.
type Build<'f> = dyn Fn(Naming<'_>, &str, &str) -> Result<String, NamingError> + 'f;

/// The constraints on the name of one resource.
#[derive(Clone, Copy)]
pub(super) struct Fit<'a> {
    pub(super) naming: Naming<'a>,
    pub(super) rule: Option<&'a NameRule>,
}

impl Fit<'_> {
    /// Builds a name from `stem` and `suffix`. If the service would reject it, returns the first variant that it
    /// accepts, if there is one.
    pub(super) fn first_valid(
        self,
        (stem, suffix): (&str, &str),
        build: &Build<'_>,
    ) -> Result<Option<String>, NamingError> {
        // A zonal name fails only with an invalid zone, which is another input's error.
        let is_zonal = self.rule.is_some_and(|rule| rule.zone_of.is_some());
        match build(self.naming, stem, suffix) {
            Ok(first) if self.accepts(&first) => Ok(Some(first)),
            Ok(first) => Ok(self.variant(stem, suffix, build).or(is_zonal.then_some(first))),
            // Do not suggest a shorter logical name if that would not help.
            Err(NamingError::NoRoom { .. })
                if self.naming.characters.is_some() && !is_zonal && self.variant(stem, suffix, build).is_none() =>
            {
                Ok(None)
            }
            Err(error) => Err(error),
        }
    }

    fn variant(self, stem: &str, suffix: &str, build: &Build<'_>) -> Option<String> {
        // Affixes can make the name too long, so the variants may trim the logical name.
        let configured = self.naming.settings.unwrap_or_default().random_suffix_min_length;
        let settings = AutoNamingSettings { auto_trim: true, random_suffix_min_length: configured.max(RANDOM_LENGTH) };
        let trimming = Naming { settings: Some(settings), ..self.naming };
        let stems = variants(self.naming.spec.form, stem);
        for respell in RESPELLINGS {
            for (prefix, suffix) in self.affixes(suffix) {
                let names = stems.iter().filter_map(|stem| build(trimming, &format!("{prefix}{stem}"), &suffix).ok());
                if let Some(name) = names.map(|name| respell(&name)).find(|name| self.accepts(name)) {
                    return Some(name);
                }
            }
        }
        None
    }

    /// Returns the suffix of a zonal name, such as `--usw2-az1--x-s3`, which is secret or unknown if its input is.
    pub(super) fn zonal_suffix(self, inputs: &Map) -> Option<Value> {
        let input = self.rule?.zone_of?;
        let value = value_at(inputs, input)?;
        if value.is_unknown() {
            return Some(Unknown::String.into());
        }
        // The input is the zone id, or another zonal name.
        let text = value.as_str()?;
        let zone = text.rsplit("--").nth(1).unwrap_or(text);
        let suffix = Value::from(format!("--{zone}{}", affixes::suffix(self.naming.characters?.text())));
        Some(if inputs.get(input)?.is_secret() { Value::secret(suffix) } else { suffix })
    }

    fn accepts(self, name: &str) -> bool {
        let starts_with_letter = name.starts_with(|first: char| first.is_ascii_alphabetic());
        self.rule.is_none_or(|rule| rule.accepts(name))
            && self.naming.characters.is_none_or(|pattern| {
                (starts_with_letter || !LEADING_LETTER.iter().any(|start| pattern.text().starts_with(start)))
                    && pattern.matches(name)
            })
    }

    /// Returns the prefixes and suffixes to try, starting with no more than the `required` suffix.
    fn affixes(self, required: &str) -> Vec<(String, String)> {
        let mut all = vec![(String::new(), required.to_owned())];
        let of_schema = self.naming.characters.map(|pattern| pattern.text());
        for pattern in of_schema.into_iter().chain(self.rule.into_iter().flat_map(NameRule::patterns)) {
            let prefix = affixes::prefix(pattern);
            let suffix = if required.is_empty() { affixes::suffix(pattern) } else { required.to_owned() };
            for pair in [(prefix.clone(), required.to_owned()), (String::new(), suffix.clone()), (prefix, suffix)] {
                if !all.contains(&pair) {
                    all.push(pair);
                }
            }
        }
        all
    }
}

/// Maps `0` to `9` to the letters that follow the hexadecimal ones.
fn digits_to_letters(name: &str) -> String {
    let letter = |character: char| char::from_digit(character.to_digit(10)? + 16, 36);
    name.chars().map(|character| letter(character).unwrap_or(character)).collect()
}
