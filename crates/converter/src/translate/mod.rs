//! Translates a template and its nested stacks to a Pulumi project in PCL.
//!
//! Resources and outputs are translated first, so that the config, conditions and helper variables that they do not
//! need can be omitted.

mod catalog;
mod checks;
mod components;
mod conditions;
mod config;
mod eventual;
mod functions;
pub(crate) mod guard;
mod keys;
mod lists;
mod names;
mod numbers;
mod program;
mod references;
mod resources;
mod retention;
mod settings;
mod shadowing;
mod shape;
#[cfg(test)]
mod tests;
mod values;
mod wrappers;

use std::collections::{BTreeMap, HashMap};

pub(crate) use components::component_tokens;
pub(crate) use keys::{Keys, Naming};
pub(crate) use names::without_hash;
pub(crate) use resources::CUSTOM_RESOURCE;
use serde_json::Value as Json;
pub(crate) use settings::secret_name;
pub(crate) use shape::find_property;

use self::eventual::Arguments;
use crate::diagnostic::Diagnostics;
use crate::pcl::comment_text;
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
    pub notification_arns: Vec<String>,
    /// By the purpose of the config.
    pub secrets: HashMap<String, Naming>,
    /// The keys that a stack may have set, which no other config may get.
    pub recorded_keys: Vec<String>,
}

/// The text of each file by its relative path, such as `Pulumi.yaml`, `main.pp` or a component's `DIRECTORY/main.pp`.
pub(crate) type Project = BTreeMap<String, String>;

/// Translates a stack. The result is incomplete if `diagnostics` has errors afterwards.
pub(crate) fn translate(stack: &Stack, options: &Options, diagnostics: &mut Diagnostics) -> Project {
    with_keys(stack, options, diagnostics).0
}

/// Also returns the keys of the program's config.
pub(crate) fn with_keys(stack: &Stack, options: &Options, diagnostics: &mut Diagnostics) -> (Project, Keys) {
    let mut project = Project::new();
    let mut interfaces = BTreeMap::new();
    let directories = components::directories(stack);
    let mut arguments = eventual::arguments(std::iter::once(stack).chain(directories.iter().rev().map(|(it, _)| *it)));
    for (nested, directory) in directories {
        let arguments = arguments.remove(nested.template.file.as_str()).unwrap_or_default();
        let (text, interface) =
            program::translate(nested, Some(&directory), &arguments, options, &interfaces, diagnostics);
        project.insert(format!("{directory}/main.pp"), text);
        interfaces.insert(nested.template.file.as_str(), interface);
    }
    let (text, interface) = program::translate(stack, None, &Arguments::default(), options, &interfaces, diagnostics);
    project.insert("main.pp".to_owned(), text);
    project.insert("Pulumi.yaml".to_owned(), project_file(stack, options, &interface.project_defaults));
    (project, interface.keys)
}

/// Writes `Pulumi.yaml`. Values are in JSON syntax, which YAML reads as written.
fn project_file(stack: &Stack, options: &Options, defaults: &[(String, String)]) -> String {
    let mut text = format!("name: {}\nruntime: pcl\n", Json::from(options.project.as_str()));
    if let Some(summary) = comment_text(stack.template.description.as_deref().unwrap_or_default()).lines().next() {
        text += &format!("description: {}\n", Json::from(summary));
    }
    // A logical id can be longer than the name that is generated from it may be.
    text += "config:\n  aws-native:autoNaming:\n    value:\n      autoTrim: true\n";
    for (key, value) in defaults {
        text += &format!("  {}:\n    value: {}\n", Json::from(key.as_str()), Json::from(value.as_str()));
    }
    if let Some(running) = &options.running {
        text += &format!("  aws-native:region:\n    value: {}\n", Json::from(running.region.as_str()));
        if !running.tags.is_empty() {
            text += "  aws-native:defaultTags:\n    value:\n      tags:\n";
        }
        for (key, value) in &running.tags {
            text += &format!("        {}: {}\n", Json::from(key.as_str()), Json::from(value.as_str()));
        }
    }
    text
}
