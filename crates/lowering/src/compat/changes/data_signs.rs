//! Lists the types that no maintainer has reviewed, with the signs that they hold data.
//!
//! The signs only order the list. They select many functions and gateways and miss some stores, so the maintainer decides.

use std::collections::BTreeMap;

use metadata::model;
use serde::{Deserialize, Serialize};

use crate::source::yaml;

/// The lower-case endings of the type names of stores.
const NOUNS: &str = "account archive backup base bucket cache catalog cluster collection dataset disk domain filesystem \
    index instance key memory queue registry repository snapshot space store stream table tape vault volume";

/// Each sign, and the lower-case parts of the property names that show it.
const PROPERTIES: [(&str, &[&str]); 5] = [
    ("deletion settings", &["deletion", "deleteprotect", "terminationprotect", "ondelete", "forcedelete"]),
    ("backups", &["backup", "snapshot"]),
    ("retention", &["retention", "expir"]),
    ("storage", &["storage", "volume", "sizein"]),
    ("encryption", &["kms", "encrypt"]),
];

/// A type that is neither `stateful` nor `stateless`.
#[derive(Debug, Clone, Serialize)]
pub(super) struct Unreviewed {
    #[serde(rename = "type")]
    pub cfn_type: String,
    pub signs: Vec<String>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Existence {
    stateful: BTreeMap<String, String>,
    stateless: BTreeMap<String, Vec<String>>,
}

impl Existence {
    fn has(&self, cfn_type: &str) -> bool {
        let (service, name) = cfn_type.rsplit_once("::").unwrap_or_default();
        self.stateful.contains_key(cfn_type) || self.stateless.get(service).into_iter().flatten().any(|it| it == name)
    }
}

/// Returns the types that the file lacks, those with the most signs first. A malformed file lacks them all; the
/// provider's build reports it.
pub(super) fn find(file: &str, text: &str, resources: &[model::Resource]) -> Vec<Unreviewed> {
    let existence: Existence = yaml::read(file, text).unwrap_or_default();
    let unlisted = resources.iter().filter(|resource| !existence.has(&resource.cfn_type));
    let mut found = Vec::from_iter(unlisted.map(|it| Unreviewed { cfn_type: it.cfn_type.clone(), signs: signs(it) }));
    found.sort_by_key(|it| std::cmp::Reverse(it.signs.len()));
    found
}

fn signs(resource: &model::Resource) -> Vec<String> {
    let name = resource.cfn_type.rsplit("::").next().unwrap_or_default().to_lowercase();
    let is_store = |name: &str| NOUNS.split(' ').any(|noun| name.ends_with(noun));
    let mut signs = Vec::from_iter(is_store(&name).then(|| "its name".to_owned()));

    for (sign, parts) in PROPERTIES {
        let mut properties = resource.properties.iter().chain(resource.types.iter().flat_map(|ty| &ty.properties));
        let found = properties.find(|it| parts.iter().any(|part| it.name.to_lowercase().contains(part)));
        signs.extend(found.map(|property| format!("{sign} (`{}`)", property.name)));
    }

    let mut permissions = resource.handlers.delete.iter().flat_map(|handler| &handler.permissions);
    let cascade = permissions.find(|action| {
        action.to_lowercase().split_once(":delete").is_some_and(|(_, it)| is_store(it) && !it.ends_with(name.as_str()))
    });
    signs.extend(cascade.map(|action| format!("may delete a store (`{action}`)")));
    signs
}
