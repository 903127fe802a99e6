//! A program with resolved references, independent of the runtime.

use std::collections::BTreeMap;

use serde_json::Value as Json;
use value::Segment;

/// The type token of a provider resource is this prefix and the package name.
pub(crate) const PROVIDER_PREFIX: &str = "pulumi:providers:";

/// An index into [`Program::nodes`].
pub(crate) type NodeId = usize;

#[derive(Default)]
pub(crate) struct Program {
    pub nodes: Vec<Node>,
    /// All nodes, dependencies first.
    pub order: Vec<NodeId>,
    pub outputs: BTreeMap<String, Expr>,
    /// The values of [`Expr::Encrypted`], by key.
    pub secrets: BTreeMap<String, Json>,
    pub warnings: Vec<String>,
    /// The property and key of the first null member of free-form JSON, which a YAML host would omit.
    pub null_in_document: Option<String>,
}

pub(crate) struct Node {
    pub name: String,
    /// The value of an input or local, or the object of a resource's properties.
    pub value: Expr,
    /// Set for resources and providers.
    pub resource: Option<Resource>,
}

#[derive(Default)]
pub(crate) struct Resource {
    pub token: String,
    pub provider: Option<NodeId>,
    pub depends_on: Vec<NodeId>,
    pub secret_outputs: Vec<String>,
}

#[derive(Clone, PartialEq)]
pub(crate) enum Expr {
    /// Null, a boolean, a number or a string.
    Scalar(Json),
    List(Vec<Expr>),
    Object(BTreeMap<String, Expr>),
    Variable(NodeId),
    /// An output of a resource. The path starts with a property name.
    Attribute(NodeId, Vec<Segment>),
    Concat(Vec<Expr>),
    /// A number or boolean, formatted as in JSON.
    Format(Box<Expr>),
    Secret(Box<Expr>),
    /// A scalar that was moved to [`Program::secrets`].
    Encrypted(String),
}

impl Expr {
    /// Calls `visit` on this expression and all nested ones.
    pub(crate) fn walk<'a>(&'a self, visit: &mut impl FnMut(&'a Self)) {
        visit(self);
        match self {
            Self::List(items) | Self::Concat(items) => items.iter().for_each(|item| item.walk(visit)),
            Self::Object(entries) => entries.values().for_each(|value| value.walk(visit)),
            Self::Format(inner) | Self::Secret(inner) => inner.walk(visit),
            Self::Scalar(_) | Self::Variable(_) | Self::Attribute(..) | Self::Encrypted(_) => {}
        }
    }

    /// Replaces this expression with `wrapper(self)`.
    pub(crate) fn wrap(&mut self, wrapper: fn(Box<Self>) -> Self) {
        *self = wrapper(Box::new(self.take()));
    }

    /// Returns this expression and leaves null in its place.
    pub(crate) fn take(&mut self) -> Self {
        std::mem::replace(self, Self::Scalar(Json::Null))
    }
}

impl Program {
    pub(crate) fn ordered(&self) -> impl Iterator<Item = (NodeId, &Node)> {
        self.order.iter().map(|&id| (id, &self.nodes[id]))
    }

    /// Returns a unique identifier for a node that is valid in every runtime.
    pub(crate) fn identifier(&self, id: NodeId) -> String {
        let name = self.nodes[id].name.chars().take(40).map(|c| if c.is_ascii_alphabetic() { c } else { '_' });
        format!("{}_{id}", name.collect::<String>())
    }
}
