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
