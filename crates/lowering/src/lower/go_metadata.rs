//! Resource metadata in the Go provider's `metadata.json` format, for external tools and parity checks.
//!
//! The provider itself uses the `metadata` crate.

use crate::lower::list_inputs::{ListHandlerSchema, irreversible};
use crate::lower::model::{Paths, TagsProperty};
use cfn::naming::to_sdk;
use cfn::path::published_sdk_path;
use cfn::{PropertyPath, ResourceSchema};
use metadata::model;
use serde::Serialize;
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};

/// A resource's entry in `metadata.json`, without its properties.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct RuntimeResource {
    /// Auto-naming constraints.
    #[serde(rename = "autoNamingSpec", skip_serializing_if = "Option::is_none", serialize_with = "auto_naming")]
    pub(crate) auto_name: Option<model::AutoName>,
    /// CloudFormation type name.
    #[serde(rename = "cf")]
    pub(crate) cfn_type: String,
    /// Create-only SDK paths.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub(crate) create_only: BTreeSet<String>,
    /// Whether resources can be listed.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(crate) has_list_handler: bool,
    /// Top-level CloudFormation names that have an acronym or cannot be derived from their SDK names.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) irreversible_names: BTreeMap<String, String>,
    /// CloudFormation names of list inputs that cannot be derived from their SDK names.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) list_irreversible_names: BTreeMap<String, String>,
    /// List inputs by CloudFormation name.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) list_handler_schema: Option<ListHandlerSchema>,
    /// The identifier's parts in SDK case. `Id` is `id` here, not `awsId`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) primary_identifier: Vec<String>,
    /// JSONata expressions by SDK path.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) property_transforms: BTreeMap<String, String>,
    /// Read-only SDK paths.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub(crate) read_only: BTreeSet<String>,
    /// Required inputs.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) required: Vec<String>,
    /// SDK name of the tags property.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) tags_property: Option<String>,
    /// Shape of the tags property.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) tags_style: Option<model::TagsStyle>,
    /// SDK paths of unordered arrays.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub(crate) unordered_collections: BTreeSet<String>,
    /// Write-only SDK paths.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub(crate) write_only: BTreeSet<String>,
    /// SDK names of the getter's inputs, when there is a getter.
    #[serde(skip)]
    pub(crate) getter_ids: Option<Vec<String>>,
}

/// Intermediate results of lowering.
pub(crate) struct Parts<'p> {
    pub paths: &'p Paths,
    pub required: &'p [String],
    pub irreversible: BTreeMap<String, String>,
    pub unordered: &'p [PropertyPath],
    pub tags: Option<&'p TagsProperty>,
    pub auto_name: Option<model::AutoName>,
    pub list_schema: Option<ListHandlerSchema>,
    pub getter_ids: Option<Vec<String>>,
}

pub(crate) fn resource(schema: &ResourceSchema, parts: Parts<'_>) -> RuntimeResource {
    let transforms = schema.property_transforms.iter().filter_map(|(pointer, expression)| {
        let stripped = pointer.strip_prefix("/properties/")?;
        Some((published_sdk_path(stripped), expression.clone()))
    });
    RuntimeResource {
        auto_name: parts.auto_name,
        cfn_type: schema.type_name.to_string(),
        create_only: parts.paths.create_only.clone(),
        has_list_handler: schema.handlers.list.is_some(),
        irreversible_names: parts.irreversible,
        list_irreversible_names: parts.list_schema.as_ref().map(irreversible).unwrap_or_default(),
        list_handler_schema: parts.list_schema,
        primary_identifier: schema.primary_identifier.iter().map(|path| to_sdk(path.stripped())).collect(),
        property_transforms: transforms.collect(),
        read_only: parts.paths.read_only.clone(),
        required: parts.required.to_vec(),
        tags_property: parts.tags.map(|tags| to_sdk(&tags.cfn_name)),
        tags_style: parts.tags.map(|tags| tags.style).filter(|style| *style != model::TagsStyle::Unknown),
        unordered_collections: parts.unordered.iter().map(PropertyPath::published_sdk_path).collect(),
        write_only: parts.paths.write_only.clone(),
        getter_ids: parts.getter_ids,
    }
}

fn auto_naming<S: serde::Serializer>(rule: &Option<model::AutoName>, serializer: S) -> Result<S::Ok, S::Error> {
    let Some(rule) = rule else { return serializer.serialize_none() };
    let mut spec = serde_json::Map::new();
    if rule.max_length > 0 {
        spec.insert("maxLength".to_owned(), json!(rule.max_length));
    }
    if rule.min_length > 0 {
        spec.insert("minLength".to_owned(), json!(rule.min_length));
    }
    if let Some(suffix) = &rule.suffix_rule {
        // The value is a Pulumi property value in its serialized form.
        let condition = json!({"predicate": "equal", "value": {"V": suffix.equals}});
        let trivia = json!({
            "rule": {"condition": condition, "field": suffix.field},
            "trivia": {"suffix": suffix.suffix}
        });
        spec.insert("namingTriviaSpec".to_owned(), trivia);
    }
    spec.insert("sdkName".to_owned(), json!(rule.property));
    spec.serialize(serializer)
}
