//! Merges the schemas of several regions and records their differences.
//!
//! Regions receive types and properties at different times. The first source that has a type provides its schema.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;

/// Tracks the types of each source.
#[derive(Debug, Clone, Default)]
pub struct Merge {
    sources: Vec<String>,
    types: BTreeMap<String, Occurrence>,
}

/// The sources of a type, by index.
#[derive(Debug, Clone)]
struct Occurrence {
    /// Fingerprint of the first source's schema.
    fingerprint: String,
    sources: BTreeSet<usize>,
    differing: BTreeSet<usize>,
}

/// The contents of `report/regions.json`.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize)]
pub struct MergeReport {
    /// The sources in order of precedence.
    pub sources: Vec<String>,
    /// Total number of types.
    pub types: usize,
    /// Types whose schemas differ.
    pub differing: Vec<Differing>,
    /// Types that some sources do not have.
    pub partial: Vec<Partial>,
}

/// A type whose schemas differ.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Differing {
    /// CloudFormation type name.
    #[serde(rename = "type")]
    pub type_name: String,
    /// The source whose schema is used.
    pub used: String,
    /// The sources with a different schema.
    pub otherwise: Vec<String>,
}

/// A type that some sources do not have.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Partial {
    /// CloudFormation type name.
    #[serde(rename = "type")]
    pub type_name: String,
    /// The sources that have it.
    #[serde(rename = "in")]
    pub sources: Vec<String>,
}

impl Merge {
    /// Starts a merge of the named sources.
    #[must_use]
    pub fn new(sources: Vec<String>) -> Self {
        Self { sources, types: BTreeMap::new() }
    }

    /// Whether there is more than one source.
    #[must_use]
    pub fn is_of_several(&self) -> bool {
        self.sources.len() > 1
    }

    /// Records a type and its schema's fingerprint. Sources must be added in order. Returns whether this schema wins.
    pub fn add(&mut self, source: usize, type_name: &str, fingerprint: impl Into<String>) -> bool {
        let fingerprint = fingerprint.into();
        let occurrence = self.types.entry(type_name.to_owned()).or_insert_with(|| Occurrence {
            fingerprint: fingerprint.clone(),
            sources: BTreeSet::new(),
            differing: BTreeSet::new(),
        });
        occurrence.sources.insert(source);
        let is_used = occurrence.sources.first() == Some(&source);
        if !is_used && occurrence.fingerprint != fingerprint {
            occurrence.differing.insert(source);
        }
        is_used
    }

    /// Returns each source's type names.
    #[must_use]
    pub fn types_by_source(&self) -> Vec<BTreeSet<String>> {
        let mut types = vec![BTreeSet::new(); self.sources.len()];
        for (type_name, occurrence) in &self.types {
            for source in &occurrence.sources {
                if let Some(types) = types.get_mut(*source) {
                    types.insert(type_name.clone());
                }
            }
        }
        types
    }

    /// Reports the differences between the sources.
    #[must_use]
    pub fn report(&self) -> MergeReport {
        let name = |source: &usize| self.sources.get(*source).cloned().unwrap_or_default();
        let names = |sources: &BTreeSet<usize>| sources.iter().map(name).collect::<Vec<_>>();
        let mut report =
            MergeReport { sources: self.sources.clone(), types: self.types.len(), ..MergeReport::default() };
        for (type_name, occurrence) in &self.types {
            let type_name = || type_name.clone();
            if !occurrence.differing.is_empty() {
                let used = occurrence.sources.first().map(name).unwrap_or_default();
                let otherwise = names(&occurrence.differing);
                report.differing.push(Differing { type_name: type_name(), used, otherwise });
            }
            if occurrence.sources.len() < self.sources.len() {
                report.partial.push(Partial { type_name: type_name(), sources: names(&occurrence.sources) });
            }
        }
        report
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn first_source_wins_and_differences_are_reported() {
        let mut merge = Merge::new(["b", "a", "c"].map(str::to_owned).to_vec());
        assert!(merge.add(0, "Same", "1"));
        assert!(merge.add(0, "Differs", "1"));
        // The generator reports duplicates within a source.
        assert!(merge.add(0, "Differs", "2"));
        assert!(!merge.add(1, "Same", "1"));
        assert!(!merge.add(1, "Differs", "2"));
        assert!(merge.add(1, "Late", "1"));
        assert!(!merge.add(2, "Same", "1"));
        assert!(!merge.add(2, "Differs", "1"));
        assert!(!merge.add(2, "Late", "2"));

        let owned = |names: &[&str]| names.iter().map(|name| (*name).to_owned()).collect::<Vec<_>>();
        let differing = |type_name: &str, used: &str, otherwise: &[&str]| Differing {
            type_name: type_name.to_owned(),
            used: used.to_owned(),
            otherwise: owned(otherwise),
        };
        let expected = MergeReport {
            sources: owned(&["b", "a", "c"]),
            types: 3,
            differing: vec![differing("Differs", "b", &["a"]), differing("Late", "a", &["c"])],
            partial: vec![Partial { type_name: "Late".to_owned(), sources: owned(&["a", "c"]) }],
        };
        assert_eq!(merge.report(), expected);
        assert_eq!(merge.types_by_source()[0], BTreeSet::from(["Differs".to_owned(), "Same".to_owned()]));
    }

    #[test]
    fn single_source_has_no_differences() {
        let mut merge = Merge::new(vec!["a".to_owned()]);
        merge.add(0, "T", "1");
        let report = merge.report();
        assert!(report.differing.is_empty() && report.partial.is_empty());
    }
}
