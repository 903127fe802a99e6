//! Builds a resource's getter function.

use crate::docs::lookup;
use crate::lower::create_only::unmark_inline;
use crate::lower::model::{Listed, Registered, TopLevel, find};
use crate::package::{FunctionObject, FunctionSpec, PropertySpec, ResourceSpec, Token, deprecation};
use cfn::ResourceSchema;
use cfn::naming::to_sdk;
use std::collections::BTreeMap;

/// Resources that deliberately have no getter, with the reason.
const NO_GETTER: &[(&str, &str)] =
    &[("AWS::MediaConnect::FlowOutput", "its result type would collide with a published type")];

/// The reason a resource has no getter.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum NoGetter {
    /// The resource is listed in `NO_GETTER`.
    #[error("excluded by the table NO_GETTER: {0}")]
    ByDecision(&'static str),
    /// Part of the identifier is not a top-level property.
    #[error("primaryIdentifier: {0} names no top-level property")]
    IdentifierElsewhere(String),
    /// Every property is write-only or create-only.
    #[error("every property is write-only or create-only, so nothing would be returned")]
    NothingToReturn,
}

/// Names of the getter's inputs, in identifier order. `Id` is `id` here, not `awsId`.
pub(crate) fn identifier_names(schema: &ResourceSchema) -> Vec<String> {
    schema.primary_identifier.iter().map(|path| to_sdk(path.stripped())).collect()
}

/// Builds the getter and applies [`unmark_inline`] to the types that it uses.
pub(crate) fn assemble(
    schema: &ResourceSchema,
    listed: &Listed<'_>,
    resource: &ResourceSpec,
    properties: &[TopLevel<'_>],
    types: &mut BTreeMap<Token, Registered>,
    is_released_output: impl Fn(&str) -> bool,
) -> Result<FunctionSpec, NoGetter> {
    if let Some((_, reason)) = NO_GETTER.iter().find(|(name, _)| *name == schema.type_name.as_str()) {
        return Err(NoGetter::ByDecision(reason));
    }

    let resource_name = schema.type_name.resource();
    let mut inputs = FunctionObject::default();
    for path in &schema.primary_identifier {
        let property = find(properties, path.stripped());
        let property = property.ok_or_else(|| NoGetter::IdentifierElsewhere(path.pointer().to_owned()))?;
        unmark_inline(&property.spec.ty, types);
        let name = to_sdk(property.cfn_name);
        inputs.required.push(name.clone());
        let description = property.spec.description.as_deref().map(|text| lookup::argument(text, resource_name).into());
        inputs.properties.insert(name, PropertySpec { description, ..property.spec.clone() });
    }

    let mut outputs = FunctionObject::default();
    for property in properties {
        let is_omitted =
            listed.write_only.contains(property.cfn_name) || listed.create_only.contains(property.cfn_name);
        if is_omitted && !is_released_output(&property.sdk_name) {
            continue;
        }
        unmark_inline(&property.spec.ty, types);
        let mut spec = property.spec.clone();
        if let Some(text) = spec.description.as_deref().and_then(|text| lookup::output(text, resource_name)) {
            spec.description = Some(text.into());
        }
        outputs.properties.insert(to_sdk(property.cfn_name), spec);
    }
    if outputs.properties.is_empty() {
        return Err(NoGetter::NothingToReturn);
    }

    let summary = format!("Returns the properties of an existing `{}`.", schema.type_name);
    let notice = resource.description.as_deref().and_then(deprecation::notice);
    let description = Vec::from_iter(notice.into_iter().chain([summary.as_str()])).join("\n\n");
    Ok(FunctionSpec { description: Some(description.into()), inputs: Some(inputs), outputs })
}
