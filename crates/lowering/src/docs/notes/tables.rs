//! The parts of `cf-schemas/semantics/` that descriptions mention. Each file explains its fields.
//!
//! The provider's build script compiles the same files, and reports an invalid one with its location.

use std::collections::BTreeMap;
use std::sync::LazyLock;

pub(super) use cfn::shared_list::SharedList;
use serde::Deserialize;

use crate::source::yaml::{self, YamlError};

/// Lines of a type, a path and a source, between tabs.
pub(super) const CREDENTIALS: &str = include_str!("../../../../../cf-schemas/semantics/credentials.tsv");

pub(super) static TABLES: LazyLock<Result<Tables, YamlError>> = LazyLock::new(|| {
    macro_rules! read {
        ($file:literal) => {
            yaml::read($file, include_str!(concat!("../../../../../cf-schemas/semantics/", $file)))?
        };
    }
    Ok(Tables {
        existence: read!("existence.yaml"),
        names: read!("names.yaml"),
        shared_lists: read!("shared-lists.yaml"),
        updates: read!("updates.yaml"),
        writes: read!("writes.yaml"),
    })
});

pub(super) struct Tables {
    pub existence: Existence,
    pub names: BTreeMap<String, NameRule>,
    pub shared_lists: Vec<SharedList>,
    pub updates: Updates,
    pub writes: Writes,
}

#[derive(Deserialize)]
pub(super) struct Existence {
    pub stateful: BTreeMap<String, Class>,
}

#[derive(Clone, Copy, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Class {
    Store,
    Identity,
    Machine,
}

#[derive(Deserialize)]
pub(super) struct NameRule {
    pub nested: Option<String>,
}

#[derive(Deserialize)]
pub(super) struct Updates {
    pub removed: Vec<Row>,
    pub unchangeable: Vec<Row>,
    pub conditional: Vec<Row>,
    pub accepted: Vec<Row>,
}

#[derive(Deserialize)]
pub(super) struct Row {
    pub r#type: String,
    #[serde(default)]
    pub paths: Vec<String>,
    #[serde(default)]
    pub only: Vec<String>,
    #[serde(default)]
    pub is: Vec<String>,
    pub advice: Option<String>,
    pub of: Option<String>,
    pub effect: Option<String>,
}

#[derive(Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) struct Writes {
    pub overwriting: Vec<Row>,
    pub adjusted: BTreeMap<String, Vec<String>>,
    pub extended: BTreeMap<String, Vec<String>>,
    pub delete_only: Vec<UnseenInput>,
    pub unreadable: Vec<UnseenInput>,
    pub pitfalls: Vec<Pitfall>,
    pub captures: Vec<Row>,
    pub deletes: Vec<Row>,
}

#[derive(Deserialize)]
pub(super) struct UnseenInput {
    pub r#type: String,
    pub property: String,
    pub assumed: Option<String>,
    pub advice: String,
}

#[derive(Deserialize)]
pub(super) struct Pitfall {
    pub r#type: String,
    pub property: String,
    pub note: String,
}

#[cfg(test)]
mod tests {
    #[test]
    fn tables_parse() {
        assert_eq!(super::TABLES.as_ref().err(), None);
    }
}
