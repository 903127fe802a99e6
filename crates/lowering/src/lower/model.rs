//! Intermediate data shared by the lowering passes.

use crate::package::{PropertySpec, TypeDefinition};
use cfn::{Node, PropertyPath, ResourceSchema};
use metadata::model;
use std::collections::{BTreeSet, HashSet};

/// A lowered top-level property.
pub(crate) struct TopLevel<'a> {
    pub cfn_name: &'a str,
    pub node: &'a Node,
    /// SDK name; `awsId` for `Id`.
    pub sdk_name: String,
    pub spec: PropertySpec,
    pub view: model::Type,
    pub default: Option<String>,
    pub input: bool,
    pub required_input: bool,
    /// Whether the property was released as optional and stays so, although the schema now requires it.
    pub newly_required: bool,
    /// Whether SDKs declare the output as always present.
    pub required_output: bool,
}

/// A schema's path lists, as SDK paths in the Go provider's format.
pub(crate) struct Paths {
    pub create_only: BTreeSet<String>,
    pub read_only: BTreeSet<String>,
    pub write_only: BTreeSet<String>,
}

impl Paths {
    pub(crate) fn new(schema: &ResourceSchema) -> Paths {
        let published = |paths: &[PropertyPath]| paths.iter().map(PropertyPath::published_sdk_path).collect();
        Paths {
            create_only: published(&schema.create_only),
            read_only: published(&schema.read_only),
            write_only: published(&schema.write_only),
        }
    }
}

/// A schema's property lists, as CloudFormation paths without the `/properties/` prefix.
pub(crate) struct Listed<'s> {
    pub required: HashSet<&'s str>,
    pub read_only: HashSet<&'s str>,
    pub write_only: HashSet<&'s str>,
    pub create_only: HashSet<&'s str>,
}

impl<'s> Listed<'s> {
    pub(crate) fn new(schema: &'s ResourceSchema) -> Listed<'s> {
        let names = |paths: &'s [PropertyPath]| paths.iter().map(PropertyPath::stripped).collect();
        Listed {
            required: schema.required.iter().map(String::as_str).collect(),
            read_only: names(&schema.read_only),
            write_only: names(&schema.write_only),
            create_only: names(&schema.create_only),
        }
    }
}

/// Finds a property in a slice sorted by CloudFormation name.
pub(crate) fn find<'p, 'a>(properties: &'p [TopLevel<'a>], cfn_name: &str) -> Option<&'p TopLevel<'a>> {
    let index = properties.binary_search_by(|property| property.cfn_name.cmp(cfn_name)).ok()?;
    properties.get(index)
}

/// The tags property of a resource.
pub(crate) struct TagsProperty {
    /// CloudFormation name from the schema. It may be a path, or refer to a missing property.
    pub cfn_name: String,
    pub style: model::TagsStyle,
}

/// A type that this resource registered.
#[derive(Debug, Clone)]
pub(crate) struct Registered {
    pub definition: TypeDefinition,
    /// Whether it comes from an inline object, not from a definition.
    pub inline: bool,
}
