//! Adds released properties back to a schema that dropped them. `types::restore` supplies their types.

use crate::compat::baseline::Baseline;
use crate::compat::inventory::Members;
use crate::package::deprecation::{RETIRED_PROPERTY, RETIRED_RESOURCE};
use cfn::path::top_level_sdk_name;
use cfn::schema::NodeMap;
use cfn::{Node, PropertyPath, ResourceSchema};
use std::collections::BTreeSet;

/// Whether the schema comes from [`Baseline::retired_schemas`].
pub(crate) fn is_retired_resource(schema: &ResourceSchema) -> bool {
    schema.description.as_deref() == Some(RETIRED_RESOURCE)
}

/// Returns a node that lowers to the released type of its position.
pub(super) fn placeholder() -> Node {
    Node { description: Some(RETIRED_PROPERTY.to_owned()), ..Node::default() }
}

pub(super) fn is_placeholder(node: &Node) -> bool {
    node.description.as_deref() == Some(RETIRED_PROPERTY)
}

/// Returns the CloudFormation names of the `released` properties whose SDK name no `current` property has.
pub(super) fn missing_properties(
    released: Option<&Members>,
    current: &NodeMap,
    sdk_name: fn(&str) -> String,
) -> Vec<String> {
    let missing = released.into_iter().flatten().filter(|(name, facts)| {
        !current.contains(&facts.cfn_name) && !current.iter().any(|(cfn_name, _)| sdk_name(cfn_name) == **name)
    });
    missing.map(|(_, facts)| facts.cfn_name.clone()).collect()
}

/// Adds placeholders for retired top-level properties, and the path list entries of retired properties at any depth.
/// Returns whether it added anything.
pub(crate) fn add_properties(schema: &mut ResourceSchema, token: &str, baseline: &Baseline) -> bool {
    let Some(released) = baseline.resource(token) else { return false };
    let retired_paths = |paths: &BTreeSet<String>, current: &[PropertyPath]| -> Vec<PropertyPath> {
        let current: BTreeSet<String> = current.iter().map(PropertyPath::to_sdk_path).collect();
        let dropped = paths.difference(&current).filter_map(|path| baseline.pointer(released, path));
        dropped.map(|pointer| schema.understand(&pointer)).filter(|path| schema.nodes_at(path).is_empty()).collect()
    };
    let create_only = retired_paths(&released.create_only, &schema.create_only);
    let read_only = retired_paths(&released.read_only, &schema.read_only);
    let write_only = retired_paths(&released.write_only, &schema.write_only);
    let missing = missing_properties(Some(&released.properties), &schema.properties, top_level_sdk_name);
    let added = missing.len() + create_only.len() + read_only.len() + write_only.len();
    schema.create_only.extend(create_only);
    schema.read_only.extend(read_only);
    schema.write_only.extend(write_only);
    for cfn_name in missing {
        schema.properties.insert(cfn_name, placeholder());
    }
    added > 0
}
