//! The part of the accepted state that the inventory lacks: handlers, replacement behavior and getter outputs.

use std::collections::{BTreeMap, BTreeSet};

use metadata::model::{self, ReplacementStrategy};
use serde::de::Error as _;
use serde::{Deserialize, Serialize};

use crate::package::Package;

const FORMAT: u32 = 1;

/// The runtime behavior of all resources in one version of the package.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Behavior {
    format: u32,
    /// The version of the schema package.
    schemas: String,
    /// By token. Resources with the default behavior are omitted.
    resources: BTreeMap<String, ResourceBehavior>,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(crate) struct ResourceBehavior {
    /// The type has left the schemas or lost required handlers. Its handlers and replacement behavior are not recorded.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub retired: bool,
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub missing_handlers: BTreeSet<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub replacement_strategy: Option<ReplacementStrategy>,
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub conditional_create_only: BTreeSet<String>,
    /// Properties that the getter still returns although they became create-only or write-only.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub retained_getter_outputs: BTreeSet<String>,
}

impl Behavior {
    /// Collects the behavior of `resources`. `retired` holds the CloudFormation types that have left the schemas or
    /// lost required handlers.
    pub fn new(schemas: String, resources: &[model::Resource], retired: &BTreeSet<String>) -> Self {
        let resources = resources.iter().filter_map(|resource| {
            let behavior = match retired.contains(&resource.cfn_type) {
                true => ResourceBehavior { retired: true, ..ResourceBehavior::default() },
                false => ResourceBehavior::of(resource),
            };
            (behavior != ResourceBehavior::default()).then(|| (resource.token.clone(), behavior))
        });
        Self { format: FORMAT, schemas, resources: resources.collect() }
    }

    /// Records the getter outputs that exist only for compatibility.
    pub fn with_getter_outputs(mut self, resources: &[model::Resource], package: &Package) -> Self {
        for resource in resources {
            let Some(getter) = resource.getter.as_ref().and_then(|getter| package.functions.get(&getter.token)) else {
                continue;
            };
            for name in resource.create_only.iter().chain(&resource.write_only) {
                if getter.outputs.properties.contains_key(if name == "awsId" { "id" } else { name }) {
                    self.resources
                        .entry(resource.token.clone())
                        .or_default()
                        .retained_getter_outputs
                        .insert(name.clone());
                }
            }
        }
        self
    }

    /// Parses the JSON serialization.
    ///
    /// # Errors
    ///
    /// Fails on malformed JSON or an unknown format version.
    pub fn parse(text: &str) -> serde_json::Result<Self> {
        let behavior: Self = serde_json::from_str(text)?;
        match behavior.format {
            FORMAT => Ok(behavior),
            other => Err(serde_json::Error::custom(format!("expected format {FORMAT}, found {other}"))),
        }
    }

    /// Returns the version of the schema package.
    pub fn schemas(&self) -> &str {
        &self.schemas
    }

    pub(crate) fn resource(&self, token: &str) -> ResourceBehavior {
        self.resources.get(token).cloned().unwrap_or_default()
    }
}

impl ResourceBehavior {
    fn of(resource: &model::Resource) -> Self {
        let model::Handlers { create, read, update, delete, list } = &resource.handlers;
        let handlers = [("create", create), ("read", read), ("update", update), ("delete", delete), ("list", list)];
        let missing = handlers.into_iter().filter(|(_, handler)| handler.is_none());
        Self {
            retired: false,
            missing_handlers: missing.map(|(name, _)| name.to_owned()).collect(),
            replacement_strategy: resource.replacement_strategy,
            conditional_create_only: resource.conditional_create_only.iter().cloned().collect(),
            retained_getter_outputs: BTreeSet::new(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const FORMAT_1: &str = r#"{"format": 1, "schemas": "1.0", "resources": {
        "aws-native:zoo:Cage": {"missingHandlers": ["list"], "replacementStrategy": "delete_then_create",
                                "conditionalCreateOnly": ["size"], "retainedGetterOutputs": ["name"]},
        "aws-native:zoo:Pen": {"retired": true}}}"#;

    #[test]
    fn format_1_round_trips() {
        let behavior = Behavior::parse(&FORMAT_1.replace('\n', "\r\n")).unwrap();
        assert_eq!(serde_json::to_value(behavior).unwrap(), FORMAT_1.parse::<serde_json::Value>().unwrap());
    }

    #[test]
    fn newer_format_is_rejected() {
        let error = Behavior::parse(&FORMAT_1.replacen('1', "2", 1)).unwrap_err();
        assert_eq!(error.to_string(), "expected format 1, found 2");
    }
}
