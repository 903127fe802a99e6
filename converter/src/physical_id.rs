//! The relation between a resource's physical id, which `Ref` returns, and its Cloud Control identifier.

use metadata::view::Resource;

/// A piece of a physical id.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Part {
    Text(&'static str),
    /// The whole identifier, which is Pulumi's `id`.
    Identifier,
    /// A property by its CloudFormation name, with dots for a nested one.
    Property(&'static str),
}

/// Returns the pieces of the physical id, or `None` if it is not known. `is_set` tells which properties a template sets.
pub(crate) fn parts(resource: Resource, _is_set: &dyn Fn(&str) -> bool) -> Option<Vec<Part>> {
    (resource.primary_identifier().len() == 1).then(|| vec![Part::Identifier])
}

/// The account and region of a stack.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Account {
    pub(crate) partition: String,
    pub(crate) region: String,
    pub(crate) id: String,
}

/// Returns candidate Cloud Control identifiers, best first. The caller confirms each with `GetResource`.
///
/// `property` returns the evaluated value of a template property, by its CloudFormation name.
pub(crate) fn identifiers(
    resource: Resource,
    physical_id: &str,
    _property: &dyn Fn(&str) -> Option<String>,
    _account: &Account,
) -> Vec<String> {
    let is_complete = physical_id.split('|').count() == resource.primary_identifier().len();
    if is_complete { vec![physical_id.to_owned()] } else { Vec::new() }
}

/// Whether a listed resource is certainly the one with this physical id.
pub(crate) fn matches(_resource: Resource, physical_id: &str, identifier: &str, _model: &serde_json::Value) -> bool {
    physical_id == identifier
}
