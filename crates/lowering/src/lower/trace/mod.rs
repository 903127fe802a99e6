//! Optional trace of lowering decisions, which the generator's `explain` command presents.
//!
//! A [`ResourceTrace`] has one [`Step`] per visit to a schema node.

mod node_index;
mod recorder;

pub(crate) use node_index::NodeIndex;
pub(crate) use recorder::Recorder;

use crate::lower::create_only::{self, Target};
use crate::lower::getter::NoGetter;
use crate::lower::model::Registered;
use crate::package::rules::Rule;
use crate::package::{Properties, Token, TypeSpec};
use cfn::{PropertyPath, ResourceSchema};
use std::collections::BTreeMap;

/// The trace of one resource.
#[derive(Debug, Clone)]
pub struct ResourceTrace {
    /// CloudFormation type name.
    pub cfn_type: String,
    /// Token of the resource.
    pub token: String,
    /// Token that the getter has, or would have.
    pub getter: String,
    /// The schema's file.
    pub file: String,
    /// The rules that give the resource its default token, which the name lock can override.
    pub names: Vec<Rule>,
    /// `required` of the schema's root.
    pub required: Vec<String>,
    /// SDK name of the auto-named property.
    pub generated_name: Option<String>,
    /// The reason that there is no getter.
    pub no_getter: Option<NoGetter>,
    /// The steps in visiting order.
    pub steps: Vec<Step>,
    /// Nested types and their steps, in registration order. Later entries overwrite earlier ones.
    pub registered: Vec<(Token, usize)>,
    /// The entries of the schema's path lists.
    pub paths: Vec<ListedPath>,
}

impl ResourceTrace {
    /// Returns the last step that registered a nested type.
    pub fn step_of_type(&self, token: &str) -> Option<usize> {
        self.registered.iter().rev().find(|(other, _)| &**other == token).map(|(_, step)| *step)
    }

    /// Returns the step of a property of the type registered by step `owner`, or of the resource if `None`.
    pub fn step_of_member(&self, owner: Option<usize>, sdk_name: &str) -> Option<usize> {
        let is_match = |step: &Step| {
            step.parent == owner && step.member.as_ref().is_some_and(|member| member.sdk_name == sdk_name)
        };
        self.steps.iter().position(is_match)
    }
}

/// A visited schema node.
#[derive(Debug, Clone)]
pub struct Step {
    /// The enclosing step.
    pub parent: Option<usize>,
    /// JSON pointer into the patched document. For a merged node, that of the enclosing definition or node.
    pub pointer: String,
    /// JSON pointer of the definition that the node refers to.
    pub target: Option<String>,
    /// The property that the node describes, when it describes one.
    pub member: Option<Member>,
    /// The rules applied, in order.
    pub rules: Vec<Rule>,
    /// The type.
    pub result: TypeSpec,
    /// The nested type registered by this step.
    pub registered: Option<Token>,
    /// For an enum, its values and the rules that named them.
    pub values: Vec<(String, Rule)>,
}

/// A property's two names.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Member {
    /// CloudFormation name.
    pub cfn_name: String,
    /// SDK name.
    pub sdk_name: String,
    /// The rule that gave it that name.
    pub rule: Rule,
    /// JSON pointer of its `required` entry. Always `None` for a top-level property.
    pub required_at: Option<String>,
}

/// A path list of a schema.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PathList {
    /// `createOnlyProperties`
    CreateOnly,
    /// `conditionalCreateOnlyProperties`
    ConditionalCreateOnly,
    /// `readOnlyProperties`
    ReadOnly,
    /// `writeOnlyProperties`
    WriteOnly,
    /// `deprecatedProperties`
    Deprecated,
    /// `primaryIdentifier`
    Identifier,
}

impl PathList {
    /// All lists.
    pub const ALL: [PathList; 6] = [
        PathList::CreateOnly,
        PathList::ConditionalCreateOnly,
        PathList::ReadOnly,
        PathList::WriteOnly,
        PathList::Deprecated,
        PathList::Identifier,
    ];

    /// The keyword of the schema.
    pub fn keyword(self) -> &'static str {
        match self {
            PathList::CreateOnly => "createOnlyProperties",
            PathList::ConditionalCreateOnly => "conditionalCreateOnlyProperties",
            PathList::ReadOnly => "readOnlyProperties",
            PathList::WriteOnly => "writeOnlyProperties",
            PathList::Deprecated => "deprecatedProperties",
            PathList::Identifier => "primaryIdentifier",
        }
    }

    fn of(self, schema: &ResourceSchema) -> &[PropertyPath] {
        match self {
            PathList::CreateOnly => &schema.create_only,
            PathList::ConditionalCreateOnly => &schema.conditional_create_only,
            PathList::ReadOnly => &schema.read_only,
            PathList::WriteOnly => &schema.write_only,
            PathList::Deprecated => &schema.deprecated,
            PathList::Identifier => &schema.primary_identifier,
        }
    }
}

/// An entry of a path list.
#[derive(Debug, Clone)]
pub struct ListedPath {
    /// The list.
    pub list: PathList,
    /// JSON pointer of the entry.
    pub pointer: String,
    /// The entry's text.
    pub text: String,
    /// The target property: its type's token (`None` for the resource) and its SDK name. `None` if the path leads
    /// to no property that can be marked.
    pub place: Option<(Option<Token>, String)>,
}

/// Resolves the entries of all path lists.
pub(crate) fn listed_paths(
    schema: &ResourceSchema,
    outputs: &Properties,
    types: &BTreeMap<Token, Registered>,
) -> Vec<ListedPath> {
    let mut listed = Vec::new();
    for list in PathList::ALL {
        for (index, path) in list.of(schema).iter().enumerate() {
            let published = create_only::find(&path.published_sdk_path(), outputs, types);
            // Fall back to the runtime's lenient interpretation of malformed pointers.
            let place = published.or_else(|| create_only::find(&path.to_sdk_path(), outputs, types));
            listed.push(ListedPath {
                list,
                pointer: format!("#/{}/{index}", list.keyword()),
                text: path.pointer().to_owned(),
                place: place.map(|Target { token, property }| (token, property)),
            });
        }
    }
    listed
}
