//! Reads a stack's settings from its project's files, because the engine passes a provider only its own namespace.
//!
//! A file that is missing or cannot be read has no settings.

use std::path::{Path, PathBuf};

use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::Value as Json;
use value::Urn;

use super::{Settings, is_empty};
use crate::pulumi_files::{self, EXTENSIONS};

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct ProjectFile {
    name: Option<String>,
    stack_config_dir: Option<String>,
    /// The settings of all stacks. A string is the older form of `stackConfigDir`.
    config: Json,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct StackFile {
    config: Json,
    environment: Json,
}

/// Reads the settings of the stack in `urn`, from the first project of its name in or above one of the `folders`.
pub(crate) fn read(folders: &[PathBuf], urn: &Urn) -> Settings {
    let mut settings = Settings::default();
    let Some((folder, extension, project)) = find_project(folders, urn.project()) else { return settings };
    let subfolder = project.stack_config_dir.as_deref().or(project.config.as_str()).unwrap_or_default();
    // The engine appends even an absolute path.
    let folder = folder.join(subfolder.trim_start_matches('/'));
    let path = folder.join(format!("Pulumi.{}.{extension}", urn.stack()));

    // It may override any setting of the project.
    let stack = if path.exists() { parse::<StackFile>(&path) } else { Some(StackFile::default()) };
    let Some(stack) = stack else { return settings };
    // So may an ESC environment.
    if is_empty(&stack.environment) {
        for (key, declaration) in project.config.as_object().into_iter().flatten() {
            let value = if declaration.is_object() { &declaration["value"] } else { declaration };
            add(&mut settings, key, value);
        }
    }
    for (key, value) in stack.config.as_object().into_iter().flatten() {
        add(&mut settings, key, value);
    }
    settings
}

fn find_project<'a>(folders: &'a [PathBuf], name: &str) -> Option<(&'a Path, &'static str, ProjectFile)> {
    folders.iter().flat_map(|folder| folder.ancestors()).find_map(|folder| {
        let path = |extension: &str| folder.join(format!("Pulumi.{extension}"));
        let extension = EXTENSIONS.into_iter().find(|extension| path(extension).is_file())?;
        // The engine's parser accepts more than ours, and a YAML program has its whole text in this file.
        let project = parse::<ProjectFile>(&path(extension)).unwrap_or_default();
        project.name.as_ref().is_none_or(|own| own == name).then_some((folder, extension, project))
    })
}

fn parse<T: DeserializeOwned + Default>(path: &Path) -> Option<T> {
    path.is_file().then(|| pulumi_files::read(path).ok())?
}

fn add(settings: &mut Settings, key: &str, value: &Json) {
    let Some((namespace, key)) = key.split_once(':') else { return };
    let key = key.strip_prefix("config:").unwrap_or(key);
    match namespace {
        "aws" => settings.set_classic(key, value.clone(), is_encrypted(value)),
        // Under `--config-file`, the provider does not get this setting, and a printed command must still end the stop.
        "aws-native" if !is_empty(value) => _ = settings.own.insert(key.to_owned()),
        _ => {}
    }
}

/// Whether the value or a part of it is a secret.
fn is_encrypted(value: &Json) -> bool {
    match value {
        Json::Array(items) => items.iter().any(is_encrypted),
        Json::Object(fields) => fields.contains_key("secure") || fields.values().any(is_encrypted),
        Json::Null | Json::Bool(_) | Json::Number(_) | Json::String(_) => false,
    }
}
