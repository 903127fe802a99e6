//! The sections of `cf-schemas/semantics/` that descriptions mention.
//!
//! The provider links this module, so it does not use [`semantics::Tables`], which has a parser for every section.
//! The provider's build script compiles the same files, and reports an invalid one with its location.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use semantics::formats::{Class, NameRule, SharedList};
use semantics::names::{CfnType, Name, Path};
use semantics::updates::{Accepted, Conditional, Granting, Removed, Unchangeable};
use semantics::writes::{Capture, Delete, DeleteOnly, Pitfall, TypeRow, Unreadable};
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
    pub names: BTreeMap<CfnType, NameRule>,
    pub shared_lists: Vec<SharedList>,
    pub updates: Updates,
    pub writes: Writes,
}

#[derive(Deserialize)]
pub(super) struct Existence {
    pub stateful: BTreeMap<CfnType, Class>,
}

#[derive(Deserialize)]
pub(super) struct Updates {
    pub removed: Vec<Removed>,
    pub granting: Vec<Granting>,
    pub unchangeable: Vec<Unchangeable>,
    pub conditional: Vec<Conditional>,
    pub accepted: Vec<Accepted>,
}

#[derive(Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) struct Writes {
    pub overwriting: Vec<TypeRow>,
    pub adjusted: BTreeMap<CfnType, Vec<Name>>,
    pub extended: BTreeMap<CfnType, Vec<Path>>,
    pub delete_only: Vec<DeleteOnly>,
    pub unreadable: Vec<Unreadable>,
    pub pitfalls: Vec<Pitfall>,
    pub captures: Vec<Capture>,
    pub deletes: Vec<Delete>,
}

#[cfg(test)]
mod tests {
    #[test]
    fn tables_parse() {
        assert_eq!(super::TABLES.as_ref().err(), None);
    }
}
