//! Adopts a running stack.

use crate::diagnostic::Diagnostics;
use crate::translate::Project;

/// The running stack to read. The provider's resolution supplies a region or profile that is not given.
#[derive(Debug, Clone, Default)]
pub(crate) struct Request {
    /// The name or ARN of a root stack.
    pub stack: String,
    pub region: Option<String>,
    pub profile: Option<String>,
}

/// A resource or component for `pulumi import`.
#[derive(Debug, Clone)]
pub(crate) struct Import {
    pub token: String,
    /// The logical name. It is unique among the imports.
    pub name: String,
    /// The Cloud Control identifier, or `None` for a component.
    pub id: Option<String>,
    /// The `name` of an earlier component.
    pub parent: Option<String>,
    /// Write-only inputs, which a read does not return.
    pub inputs: value::Map,
    /// The complete state, which takes the place of the provider's read unless it is empty.
    pub outputs: value::Map,
}

/// Converts a running stack to a project that includes the files for its release from CloudFormation.
pub(crate) async fn convert(_request: &Request, _project: &str, _diagnostics: &mut Diagnostics) -> Option<Project> {
    None
}

/// Returns the resources of a running stack, with parents before their children.
pub(crate) async fn imports(_request: &Request, _diagnostics: &mut Diagnostics) -> Vec<Import> {
    Vec::new()
}
