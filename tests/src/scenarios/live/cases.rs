//! Reads `resources.yaml`, which explains each field.

use std::collections::BTreeMap;

use anyhow::{Context, Result, ensure};
use metadata::view::Resource;
use serde::Deserialize;
use serde_json::Value as Json;

/// Top-level properties with CloudFormation names.
pub type Model = serde_json::Map<String, Json>;

/// The values of placeholders, such as `prefix` and `vpc.VpcId`.
pub type Variables = BTreeMap<String, String>;

/// One resource to test.
#[derive(Clone, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Case {
    pub name: String,
    #[serde(rename = "type")]
    pub type_name: String,
    pub inputs: Model,
    #[serde(default)]
    pub update: Model,
    #[serde(default)]
    pub replace: Model,
    #[serde(default)]
    pub triggers: BTreeMap<String, Model>,
    #[serde(default)]
    pub conditions: Model,
    #[serde(default)]
    pub unsupported: BTreeMap<String, Model>,
}

/// The groups that have a type with one of the comma-separated `prefixes`, each up to its last such type.
pub fn select(prefixes: &str) -> Result<Vec<Vec<Case>>> {
    let all: BTreeMap<String, Vec<Case>> = serde_saphyr::from_str(include_str!("resources.yaml"))?;
    let prefixes: Vec<_> = prefixes.split(',').map(str::trim).collect();
    for prefix in prefixes.iter().filter(|prefix| **prefix != super::features::SELECTOR) {
        ensure!(
            all.values().flatten().any(|case| case.type_name.starts_with(prefix)),
            "TYPES: no tested type starts with {prefix:?}; choose `features`, or from tests/src/scenarios/live/resources.yaml"
        );
    }
    let mut groups = Vec::new();
    for mut group in all.into_values() {
        let last = group.iter().rposition(|case| prefixes.iter().any(|prefix| case.type_name.starts_with(prefix)));
        if let Some(last) = last {
            group.truncate(last + 1);
            groups.push(group);
        }
    }
    Ok(groups)
}

impl Case {
    pub fn resource(&self) -> Result<Resource> {
        generated::resource_by_cfn(&self.type_name).with_context(|| format!("the package lacks {}", self.type_name))
    }

    /// Substitutes all placeholders. Fails if a parent does not exist.
    pub fn resolved(&self, variables: &Variables) -> Result<Self> {
        let mut case = self.clone();
        for model in [&mut case.inputs, &mut case.update, &mut case.replace, &mut case.conditions]
            .into_iter()
            .chain(case.triggers.values_mut())
            .chain(case.unsupported.values_mut())
        {
            model.values_mut().try_for_each(|value| substitute(value, variables))?;
        }
        Ok(case)
    }
}

fn substitute(value: &mut Json, variables: &Variables) -> Result<()> {
    match value {
        Json::Array(items) => items.iter_mut().try_for_each(|item| substitute(item, variables)),
        Json::Object(fields) => fields.values_mut().try_for_each(|field| substitute(field, variables)),
        Json::String(template) => {
            let (mut resolved, mut rest) = (String::new(), template.as_str());
            while let Some((before, after)) = rest.split_once("${") {
                let (name, after) = after.split_once('}').context("a placeholder is not closed")?;
                resolved += before;
                resolved += variables.get(name).with_context(|| format!("needs {name}, which is not available"))?;
                rest = after;
            }
            *template = resolved + rest;
            Ok(())
        }
        Json::Null | Json::Bool(_) | Json::Number(_) => Ok(()),
    }
}

/// `base` with the top-level properties of `changes`.
pub fn overlaid(base: &Model, changes: &Model) -> Model {
    base.clone().into_iter().chain(changes.clone()).collect()
}
