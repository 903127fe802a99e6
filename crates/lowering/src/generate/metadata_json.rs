//! Exports a package's metadata as the Go provider's `metadata.json`.

use crate::generate::Output;
use crate::lower::go_metadata::RuntimeResource;
use crate::package::tags::{CREATE_ONLY_TAG, TAG};
use crate::package::{AsMap, FunctionObject, Properties, TypeDefinition, as_map};
use serde::Serialize;
use serde_json::Value;
use std::collections::BTreeMap;

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct ResourceEntry<'o> {
    #[serde(flatten)]
    facts: &'o RuntimeResource,
    #[serde(skip_serializing_if = "Option::is_none")]
    cf_ref: Option<&'o Value>,
    #[serde(serialize_with = "as_map")]
    inputs: &'o Properties,
    #[serde(skip_serializing_if = "Option::is_none")]
    list_inputs: Option<&'o FunctionObject>,
    #[serde(serialize_with = "as_map")]
    outputs: &'o Properties,
}

/// Serializes through a JSON value so that flattened fields are sorted with the others.
struct Sorted<T>(T);

impl<T: Serialize> Serialize for Sorted<T> {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serde_json::to_value(&self.0).map_err(serde::ser::Error::custom)?.serialize(serializer)
    }
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct TypeEntry<'o> {
    #[serde(skip_serializing_if = "Option::is_none")]
    irreversible_names: Option<&'o BTreeMap<String, String>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    properties: Option<AsMap<'o>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    required: Option<&'o Vec<String>>,
    #[serde(rename = "type")]
    kind: &'static str,
}

#[derive(Serialize)]
struct FunctionEntry<'o> {
    cf: &'o str,
    ids: &'o [String],
}

#[derive(Serialize)]
struct Document<'o> {
    functions: BTreeMap<&'o str, FunctionEntry<'o>>,
    resources: BTreeMap<&'o str, Sorted<ResourceEntry<'o>>>,
    types: BTreeMap<&'o str, TypeEntry<'o>>,
}

/// Serializes the metadata in the Go provider's format, as compact JSON with sorted keys.
///
/// # Errors
///
/// Fails if serialization fails.
pub fn metadata_json(output: &Output) -> serde_json::Result<Vec<u8>> {
    let references = crate::package::data::references();
    let mut document = Document { functions: BTreeMap::new(), resources: BTreeMap::new(), types: BTreeMap::new() };

    for (token, facts) in &output.runtime {
        let Some(spec) = output.package.resources.get(token) else { continue };
        document.resources.insert(
            token,
            Sorted(ResourceEntry {
                facts,
                cf_ref: references.get(&facts.cfn_type),
                inputs: &spec.inputs,
                list_inputs: spec.list_inputs.as_ref(),
                outputs: &spec.properties,
            }),
        );
    }

    for resource in &output.resources {
        if let Some(getter) = &resource.getter {
            document.functions.insert(&getter.token, FunctionEntry { cf: &resource.cfn_type, ids: &getter.ids });
        }
    }

    for (token, definition) in &output.package.types {
        // Tags are the only hand-written types needed to convert values.
        let is_tag = &**token == TAG || &**token == CREATE_ONLY_TAG;
        if !is_tag && (token.starts_with("aws-native:index:") || token.starts_with("aws-native:config:")) {
            continue;
        }

        let entry = match definition {
            TypeDefinition::Object(object) => TypeEntry {
                irreversible_names: Some(&object.irreversible).filter(|names| !names.is_empty()),
                properties: Some(&object.properties).filter(|properties| !properties.is_empty()).map(AsMap),
                required: Some(&object.required).filter(|required| !required.is_empty() && !is_tag),
                kind: "object",
            },
            TypeDefinition::Enum(_) => {
                TypeEntry { irreversible_names: None, properties: None, required: None, kind: "string" }
            }
        };
        document.types.insert(token, entry);
    }

    serde_json::to_vec(&document)
}
