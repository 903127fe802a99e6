//! Parses the table that `scripts/emulator-facts.py` derives from recordings of real AWS.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use serde::Deserialize;
use serde_json::{Value, json};

use crate::config::service_data::file::{Conversion, Normalize, When};
use crate::schema::InstancePath;

/// The table that is built in.
pub(crate) const EMBEDDED: &str = include_str!("../../data/recorded-facts.tsv");

/// The type name of fallback defaults, for AWS types whose own recordings do not cover the property.
pub(crate) const ANY_TYPE: &str = "*";

/// Recorded behavior by type name.
#[derive(Default, PartialEq)]
pub(crate) struct ModelFacts(BTreeMap<String, Behavior>);

/// The recorded behavior of one type.
#[derive(Debug, Default, PartialEq)]
pub(crate) struct Behavior {
    /// In table order. For each path, the first value and the first `Entries` whose conditions hold apply.
    pub(crate) additions: Vec<ConditionalAddition>,
    /// Top-level properties that the recordings cover, to which no general rule applies.
    pub(crate) covered: BTreeSet<String>,
    pub(crate) rewrites: Vec<Normalize>,
    /// Lists that the service reorders although the schema does not mark them as unordered.
    pub(crate) unordered: Vec<InstancePath>,
}

#[derive(Debug, PartialEq)]
pub(crate) struct ConditionalAddition {
    pub(crate) path: InstancePath,
    pub(crate) addition: Addition,
    pub(crate) when: Option<When>,
}

/// Something that the service adds to a model.
#[derive(Debug, Clone, PartialEq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Addition {
    /// The value of an omitted property. Strings may contain placeholders.
    Default(Value),
    /// A generated name for an omitted property.
    Name,
    /// Nothing: an exception to a later line.
    Absent,
    Entries(Entries),
}

/// Entries that the service adds to a declared list.
#[derive(Debug, Clone, PartialEq, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub(crate) struct Entries {
    pub(crate) add: Vec<Value>,
    /// Fields that identify an entry. An entry is added unless the list has one with the same key.
    #[serde(default)]
    pub(crate) key: Vec<String>,
    /// For lists without a key: entries are added while the list is shorter than this.
    #[serde(default)]
    pub(crate) min_length: usize,
}

impl ModelFacts {
    /// Parses a table. Errors start with the line number.
    pub(crate) fn parse(table: &str) -> Result<ModelFacts, String> {
        let mut facts = ModelFacts::default();
        for (index, line) in table.lines().enumerate().filter(|(_, line)| !line.is_empty() && !line.starts_with('#')) {
            facts.add_line(line).map_err(|reason| format!("{}: {reason}", index + 1))?;
        }
        Ok(facts)
    }

    pub(crate) fn for_type(&self, type_name: &str) -> Option<&Behavior> {
        self.0.get(type_name)
    }

    fn add_line(&mut self, line: &str) -> Result<(), Box<dyn std::error::Error>> {
        let cells: Vec<&str> = line.split('\t').collect();
        let [type_name, path, kind, rest @ ..] = cells.as_slice() else {
            return Err("expected tab-separated columns: type, path, kind, value, condition".into());
        };

        let cell = |index: usize| rest.get(index).copied().filter(|cell| !cell.is_empty()).unwrap_or("null");
        let behavior = self.0.entry((*type_name).to_owned()).or_default();
        let pointer = format!("/properties{path}");
        let parse_path = || {
            InstancePath::parse(&pointer).filter(|_| path.starts_with('/')).ok_or("expected a path like /Rules/*/Name")
        };

        match *kind {
            "omits" => behavior.covered.extend(serde_json::from_str::<Vec<String>>(cell(0))?),
            "unordered" => behavior.unordered.push(parse_path()?),
            "rewrite" => {
                let to: Conversion = serde_json::from_str(cell(0))?;
                behavior.rewrites.push(Normalize { path: parse_path()?.pointer().to_owned(), to });
            }
            _ => {
                let (path, value): (_, Value) = (parse_path()?, serde_json::from_str(cell(0))?);
                if path.segments().len() == 1 {
                    behavior.covered.insert(path.short_name().to_owned());
                }
                let addition = serde_json::from_value(json!({*kind: value}))?;
                behavior.additions.push(ConditionalAddition { path, addition, when: serde_json::from_str(cell(1))? });
            }
        }
        Ok(())
    }
}

impl fmt::Debug for ModelFacts {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "facts of {} types", self.0.len())
    }
}
