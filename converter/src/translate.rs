//! Translates a template and its nested stacks to a Pulumi project in PCL.

use std::collections::BTreeMap;

use crate::diagnostic::Diagnostics;
use crate::template::Stack;

#[derive(Debug, Clone, Default)]
pub(crate) struct Options {
    /// The name of the Pulumi project.
    pub project: String,
    /// The facts of a running stack, which become defaults in the program.
    pub running: Option<RunningStack>,
}

#[derive(Debug, Clone, Default)]
pub(crate) struct RunningStack {
    pub region: String,
    /// The stack's tags, which become `defaultTags`.
    pub tags: BTreeMap<String, String>,
}

/// The text of each file by its relative path: `Pulumi.yaml`, `main.pp`, and a directory for each component.
pub(crate) type Project = BTreeMap<String, String>;

/// Translates a stack. The result is incomplete if `diagnostics` has errors afterwards.
pub(crate) fn translate(_stack: &Stack, _options: &Options, _diagnostics: &mut Diagnostics) -> Project {
    Project::new()
}

/// Returns the type token of the component that each nested template becomes, by [`crate::template::Template::file`].
pub(crate) fn component_tokens(_stack: &Stack) -> BTreeMap<String, String> {
    BTreeMap::new()
}
