//! Gives each value that a program reads from secret config a key that stays with that value.
//!
//! The import never overwrites a key. If a later conversion gave `webMaxHeap` to another variable, the next `pulumi up`
//! would write the old value there. So a project records its keys, and a recorded key is never used for anything else.

#[cfg(test)]
mod tests;
mod variable;

use std::collections::{BTreeMap, HashSet};

pub(crate) use variable::{Variable, variables};

use crate::diagnostic::Diagnostics;
use crate::template::Stack;
use crate::translate::{self, Keys, Naming, Options, Project};

/// The key of each variable by its id, also of those that are gone.
pub(crate) type Record = BTreeMap<String, String>;

/// The text of each config key.
pub(crate) type Values = BTreeMap<String, String>;

/// One secret config of a program. It has no `Debug`, because it contains the secret.
pub(crate) struct Withheld {
    /// The description of the config, after the name of its component, if any.
    pub purpose: String,
    /// The input that it is. Other config, such as the attribute of an omitted resource, is named by the translator.
    pub variable: Option<Variable>,
    /// `None` if AWS does not return it.
    pub value: Option<String>,
}

/// The keys of the program that a project has.
pub(crate) enum Earlier {
    Recorded(Record),
    /// The manifest records no keys, so they are numbered in their order. They can be computed again for these
    /// resources, whose inputs have not changed since.
    Numbered(HashSet<String>),
}

impl Default for Earlier {
    fn default() -> Self {
        Self::Recorded(Record::new())
    }
}

impl Earlier {
    pub fn resolve(self, stack: &Stack, options: &Options, all: &[Withheld]) -> Record {
        let mut record = match self {
            Self::Recorded(record) => record,
            Self::Numbered(unchanged) => {
                let (_, keys) = translate::with_keys(stack, options, &mut Diagnostics::default());
                let is_unchanged =
                    |it: &&Withheld| it.variable.as_ref().is_some_and(|it| unchanged.contains(&it.resource));
                record_of(all.iter().filter(is_unchanged), &keys).collect()
            }
        };
        record.retain(|_, key| is_key(key));
        record
    }
}

/// A key from an edited file must not become an option of the Pulumi CLI, or break the program.
fn is_key(text: &str) -> bool {
    text.starts_with(|it: char| it.is_ascii_alphabetic()) && text.bytes().all(|it| it.is_ascii_alphanumeric())
}

fn record_of<'a>(all: impl Iterator<Item = &'a Withheld>, keys: &Keys) -> impl Iterator<Item = (String, String)> {
    all.filter_map(|it| Some((it.variable.as_ref()?.id.clone(), keys.secrets.get(&it.purpose)?.clone())))
}

/// Translates a stack with the keys in `record`, and adds the new ones to it.
pub(crate) fn translate(
    stack: &Stack,
    mut options: Options,
    all: &[Withheld],
    record: &mut Record,
    diagnostics: &mut Diagnostics,
) -> (Project, Keys) {
    let running = options.running.get_or_insert_default();
    running.recorded_keys = record.values().cloned().collect();
    for Withheld { purpose, variable, value } in all {
        let naming = Naming {
            recorded_key: variable.as_ref().and_then(|it| record.get(&it.id)).cloned(),
            words: variable.as_ref().map(|it| it.words.clone()),
            label: variable.as_ref().and_then(|it| it.label.clone()),
            is_stored: value.is_some(),
        };
        running.secrets.insert(purpose.clone(), naming);
    }
    let (project, keys) = translate::with_keys(stack, &options, diagnostics);
    record.extend(record_of(all.iter(), &keys));
    (project, keys)
}

/// Returns the values of the variables that `record` has a key for.
pub(crate) fn values(all: &[Withheld], record: &Record) -> Values {
    let key = |it: &Withheld| record.get(&it.variable.as_ref()?.id).filter(|key| is_key(key)).cloned();
    all.iter().filter_map(|it| key(it).zip(it.value.clone())).collect()
}
