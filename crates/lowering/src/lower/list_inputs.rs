//! Lowers the inputs of a type's list handler.

use crate::package::text;
use crate::package::{FunctionObject, PropertySpec, TypeSpec};
use cfn::naming::{to_cfn, to_sdk};
use std::collections::BTreeMap;

pub(crate) use cfn::list_inputs::ListHandlerSchema;

pub(crate) fn lower(handler: Option<&ListHandlerSchema>) -> FunctionObject {
    let mut inputs = FunctionObject { typed: true, ..FunctionObject::default() };
    let Some(handler) = handler else { return inputs };
    for (cfn_name, property) in &handler.properties {
        let mut spec = PropertySpec::new(match property.ty.as_deref() {
            Some("string") => TypeSpec::String,
            Some("integer") => TypeSpec::Integer,
            Some("number") => TypeSpec::Number,
            Some("boolean") => TypeSpec::Boolean,
            Some("array") => TypeSpec::array(TypeSpec::Any),
            Some(_) | None => TypeSpec::Any,
        });
        spec.description = text::description(property.description.as_deref());
        inputs.properties.insert(to_sdk(cfn_name), spec);
    }
    inputs.required = handler.required.iter().map(|name| to_sdk(name)).collect();
    inputs.required.sort_unstable();
    inputs
}

/// Maps SDK names to the CloudFormation names that cannot be derived from them.
pub(crate) fn irreversible(handler: &ListHandlerSchema) -> BTreeMap<String, String> {
    let names = handler.properties.keys().map(|cfn_name| (to_sdk(cfn_name), cfn_name));
    names.filter(|(sdk, cfn_name)| to_cfn(sdk) != **cfn_name).map(|(sdk, cfn_name)| (sdk, cfn_name.clone())).collect()
}
