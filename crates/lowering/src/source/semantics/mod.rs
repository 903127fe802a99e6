//! Service behavior that the schemas omit, from the [`FILES`] in `cf-schemas/semantics/`.
//!
//! It affects only the runtime metadata. An entry that matches no property is reported as [`Unused`].

pub mod equality;
pub mod name_limits;
pub(crate) mod service_names;
pub mod sets;

use std::collections::BTreeSet;

use equality::EqualityRule;
use name_limits::NameLimit;
use semantics::names::Reference;
use sets::SetRules;

use crate::source::yaml::{self, Located, Place, YamlError};

/// Names of the three files within their folder.
pub const FILES: [&str; 3] = ["name-limits.yaml", "sets.yaml", "equality.yaml"];

/// The parsed semantics files.
#[derive(Debug, Clone, Default)]
pub struct Semantics {
    pub(crate) name_limits: Entries<NameLimit>,
    pub(crate) sets: SetRules,
    pub(crate) sets_file: String,
    pub(crate) equality: Entries<EqualityRule>,
}

/// The entries of a file.
#[derive(Debug, Clone)]
pub(crate) struct Entries<T> {
    pub file: String,
    pub entries: Vec<Located<T>>,
}

impl<T> Default for Entries<T> {
    fn default() -> Self {
        Self { file: String::new(), entries: Vec::new() }
    }
}

/// An entry, or part of one, that had no effect.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, thiserror::Error)]
#[error("{place}: {what}; fix or remove the entry")]
pub struct Unused {
    /// The entry.
    pub(crate) place: Place,
    /// The reason.
    pub what: String,
}

/// Indices of the entries that applied, for [`Semantics::unused`].
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Effects {
    pub name_limits: BTreeSet<usize>,
    /// Rule index and name index.
    pub sets: BTreeSet<(usize, usize)>,
    pub set_exceptions: BTreeSet<usize>,
    /// Rule index, and index into the rule's names followed by its paths.
    pub equality: BTreeSet<(usize, usize)>,
}

impl Effects {
    pub fn extend(&mut self, other: Self) {
        self.name_limits.extend(other.name_limits);
        self.sets.extend(other.sets);
        self.set_exceptions.extend(other.set_exceptions);
        self.equality.extend(other.equality);
    }
}

impl Semantics {
    /// Parses file names and contents, given in the order of [`FILES`].
    ///
    /// # Errors
    ///
    /// [`YamlError`] locates the first problem.
    pub fn parse(files: [(&str, &str); 3]) -> Result<Self, YamlError> {
        let [(limits_file, limits), (sets_file, sets), (equality_file, equality)] = files;
        let semantics = Self {
            name_limits: Entries { file: limits_file.to_owned(), entries: yaml::read(limits_file, limits)? },
            sets: yaml::read(sets_file, sets)?,
            sets_file: sets_file.to_owned(),
            equality: Entries { file: equality_file.to_owned(), entries: yaml::read(equality_file, equality)? },
        };
        semantics.check()?;
        Ok(semantics)
    }

    /// Rejects duplicate name limits and empty reasons or links.
    fn check(&self) -> Result<(), YamlError> {
        let mut types = BTreeSet::new();
        for entry in &self.name_limits.entries {
            let place = || entry.place(&self.name_limits.file);
            if !types.insert(&entry.value.cfn_type) {
                let message = format!("{} already has an entry", entry.value.cfn_type);
                return Err(YamlError { place: place(), message });
            }
            require_non_empty(&entry.value.link, place)?;
        }
        for rule in &self.sets.rules {
            require_non_empty(&rule.value.reason, || rule.place(&self.sets_file))?;
            require_non_empty(&rule.value.link, || rule.place(&self.sets_file))?;
        }
        for exception in &self.sets.exceptions {
            require_non_empty(&exception.value.reason, || exception.place(&self.sets_file))?;
            require_non_empty(&exception.value.link, || exception.place(&self.sets_file))?;
        }
        for rule in &self.equality.entries {
            require_non_empty(&rule.value.reason, || rule.place(&self.equality.file))?;
            require_non_empty(&rule.value.link, || rule.place(&self.equality.file))?;
        }
        Ok(())
    }

    /// Returns the entries without effect, sorted by location.
    pub(crate) fn unused(&self, effects: &Effects) -> Vec<Unused> {
        let mut unused = BTreeSet::new();
        for (index, entry) in self.name_limits.entries.iter().enumerate() {
            if !effects.name_limits.contains(&index) {
                let what =
                    format!("no schema generates names for {} of {}", entry.value.property, entry.value.cfn_type);
                unused.insert(Unused { place: entry.place(&self.name_limits.file), what });
            }
        }

        for (index, rule) in self.sets.rules.iter().enumerate() {
            for (position, name) in rule.value.names.iter().enumerate() {
                if !effects.sets.contains(&(index, position)) {
                    let what = format!("no schema has an ordered list named {}", name.value);
                    unused.insert(Unused { place: name.place(&self.sets_file), what });
                }
            }
        }

        for (index, exception) in self.sets.exceptions.iter().enumerate() {
            if !effects.set_exceptions.contains(&index) {
                let what = format!("{} of {} is not an unordered list", exception.value.path, exception.value.cfn_type);
                unused.insert(Unused { place: exception.place(&self.sets_file), what });
            }
        }

        for (index, rule) in self.equality.entries.iter().enumerate() {
            let names = rule.value.names.iter().map(|name| (name.place(&self.equality.file), name.value.clone()));
            let paths = rule.value.paths.iter().map(|path| {
                (path.place(&self.equality.file), format!("{} of {}", path.value.path, path.value.cfn_type))
            });
            for (position, (place, subject)) in names.chain(paths).enumerate() {
                if !effects.equality.contains(&(index, position)) {
                    let what = format!("no schema has an input {subject} of a type that the hint applies to");
                    unused.insert(Unused { place, what });
                }
            }
        }

        unused.into_iter().collect()
    }
}

/// Returns the properties of single types that one of the [`FILES`] names. Another or a malformed file names none.
pub(crate) fn references(file: &str, text: &str) -> Vec<Reference> {
    let Some(file) = FILES.into_iter().find(|name| *name == file) else { return Vec::new() };
    let mut found = Vec::new();
    let mut add = |place: Place, cfn_type: &str, path: &str| {
        found.push(Reference { file, line: place.line, cfn_type: Some(cfn_type.to_owned()), path: path.to_owned() });
    };
    match file {
        "name-limits.yaml" => {
            for limit in yaml::read::<Vec<Located<NameLimit>>>(file, text).unwrap_or_default() {
                let NameLimit { cfn_type, property, suffix, .. } = &limit.value;
                let paths = suffix.iter().map(|suffix| &suffix.when).chain([property]);
                paths.for_each(|path| add(limit.place(file), cfn_type, path));
            }
        }
        "sets.yaml" => {
            let SetRules { rules, exceptions } = yaml::read(file, text).unwrap_or_default();
            for name in rules.iter().flat_map(|rule| &rule.value.names) {
                if let Some((cfn_type, list)) = name.value.split_once('/') {
                    add(name.place(file), cfn_type, &format!("**/{list}"));
                }
            }
            exceptions.iter().for_each(|row| add(row.place(file), &row.value.cfn_type, &row.value.path));
        }
        _ => {
            let rules: Vec<Located<EqualityRule>> = yaml::read(file, text).unwrap_or_default();
            let rows = rules.iter().flat_map(|rule| &rule.value.paths);
            rows.for_each(|row| add(row.place(file), &row.value.cfn_type, &row.value.path));
        }
    }
    found
}

fn require_non_empty(text: &str, place: impl Fn() -> Place) -> Result<(), YamlError> {
    match text.trim().is_empty() {
        true => Err(YamlError { place: place(), message: "the reason or the link is empty".to_owned() }),
        false => Ok(()),
    }
}
