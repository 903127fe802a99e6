//! Values that only one resource can hold although they are not its identifier, such as the name of a security group.

use std::collections::{BTreeMap, BTreeSet};

use serde::Deserialize;
use serde_json::Value;

use crate::entropy::{Digest, digest_values};
use crate::schema::ResourceType;

/// Name endings of create-only properties that select the parent or variant within which a name is unique.
const SCOPE_SUFFIXES: [&str; 9] = ["Id", "Identifier", "Arn", "ARN", "Name", "Type", "Scope", "Version", "Namespace"];

/// The content of `data/unique.yaml`: types for which the general rule is wrong or incomplete.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub(crate) struct UniqueKeys {
    /// By type: the unique property, then the properties within which it is unique.
    keys: BTreeMap<String, Vec<String>>,
    always: BTreeSet<String>,
    duplicates_allowed: BTreeSet<String>,
}

impl UniqueKeys {
    /// Whether the key of a type also holds in a profile without model facts.
    pub(crate) fn holds_always(&self, type_name: &str) -> bool {
        self.always.contains(type_name)
    }

    /// The unique property of a type, then the properties within which it is unique; empty if there is none.
    pub(crate) fn properties<'a>(&'a self, resource: &'a ResourceType) -> Vec<&'a str> {
        match self.keys.get(&resource.name) {
            Some(key) => key.iter().map(String::as_str).collect(),
            None if self.duplicates_allowed.contains(&resource.name) => Vec::new(),
            None => create_only_name(resource).unwrap_or_default(),
        }
    }

    /// A digest of the model's unique key; `None` if the type has none or the unique property is omitted.
    pub(crate) fn digest(&self, resource: &ResourceType, model: &Value) -> Option<Digest> {
        let properties = self.properties(resource);
        model.get(properties.first()?)?;
        let values: Vec<Value> = properties.iter().map(|name| model.get(name).cloned().unwrap_or_default()).collect();
        Some(digest_values(&values))
    }
}

/// The general rule: if AWS generates the identifier, a create-only name is unique within its parent.
fn create_only_name(resource: &ResourceType) -> Option<Vec<&str>> {
    let (_, kind) = resource.name.strip_prefix("AWS::")?.split_once("::")?;
    resource.primary_identifier.iter().find(|path| resource.is_read_only(path))?;
    let inputs = resource.create_only.iter().filter(|path| path.segments().len() == 1 && !resource.is_read_only(path));
    let inputs = inputs.map(|path| path.short_name());
    let name = inputs.clone().find(|name| name.strip_prefix(kind).unwrap_or(name) == "Name")?;
    // Names with `Role` or `Key` are taken for roles and encryption keys, which are references but not parents.
    let is_parent = |input: &&str| {
        *input != name
            && SCOPE_SUFFIXES.iter().any(|suffix| input.ends_with(suffix))
            && !["Role", "Key"].iter().any(|word| input.contains(word))
    };
    Some(std::iter::once(name).chain(inputs.filter(is_parent)).collect())
}
