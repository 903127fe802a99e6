//! Describes the result of the engine's plugin lookup, for `doctor`, `install` and `uninstall`.

use std::path::Path;

use anyhow::{Result, ensure};
use lifecycle::diagnostics::own_command;
use semver::Version;

use super::plugin_cache::{is_running_build, is_this_provider};
use super::plugin_lookup::{Lookup, OTHER_VERSION, Origin, Plugin, is_enabled, is_executable};
use super::project::Project;
use super::sst::Sst;
use super::{PROGRAM, VERSION, home, project_install};

/// The placeholder for a version that is not known, which `switch` finds by itself.
const ANY_VERSION: &str = "VERSION";

/// One line for each request that the engine treats differently. A plugin that cannot start is an error.
pub(super) fn requests(lookup: &Lookup, project: Option<&Project>) -> Vec<Result<String>> {
    let (unversioned, fallback) = (lookup.resolve(None), lookup.resolve(Some(&OTHER_VERSION)));
    let mut rows = Vec::new();
    for version in lookup.versions() {
        let plugin = lookup.resolve(Some(version));
        if plugin != fallback {
            let is_range = lookup.is_legacy && plugin.is_some_and(|plugin| plugin.origin == Origin::Cache);
            rows.push((if is_range { format!("{version} or older") } else { version.to_string() }, plugin));
        }
    }
    if unversioned != fallback {
        rows.push(("no version".to_owned(), unversioned));
    }
    rows.push((if rows.is_empty() { "any version" } else { "any other version" }.to_owned(), fallback));
    let lines = rows.into_iter().map(|(request, plugin)| {
        let result = plugin.map_or_else(|| Ok(missing()), |plugin| describe(plugin, project));
        let context = format!("for programs that request {request}");
        result.map(|found| format!("{context}: {found}")).map_err(|error| error.context(context))
    });
    lines.collect()
}

fn missing() -> String {
    let effect = match is_enabled("PULUMI_DISABLE_AUTOMATIC_PLUGIN_ACQUISITION") {
        true => "the engine fails, because downloads are disabled",
        false => "without a pluginDownloadURL, the engine downloads the Go provider",
    };
    format!("none; {effect}; to use this provider, {}", switch_advice(ANY_VERSION))
}

/// Names the project's switch first, because only that outlasts an SDK upgrade and sets the lock.
pub(super) fn switch_advice(version: &str) -> String {
    let flag = if version == ANY_VERSION { String::new() } else { format!(" --as {version}") };
    format!("run `{PROGRAM} switch{flag}` in the project, or `install --as {version}` without one")
}

fn describe(Plugin { origin, binary, version }: &Plugin, project: Option<&Project>) -> Result<String> {
    let from = origin.name();
    if let Origin::Attached { port } = origin {
        return Ok(format!("the provider that listens on port {port}, from {from}"));
    }
    let source = binary.with_file_name("PulumiPlugin.yaml");
    if !binary.is_file() && source.is_file() {
        return Ok(format!("another provider, from {from} ({})", source.display()));
    }
    ensure!(
        is_executable(binary),
        "{}, from {from}, is missing or not executable; {}",
        binary.display(),
        match origin {
            Origin::Cache => switch_advice(ANY_VERSION),
            Origin::ProjectPlugins => format!("run `{PROGRAM} install --project`, or correct the path"),
            _ => "correct the path or the file's mode".to_owned(),
        }
    );
    if !is_this_provider(binary)? {
        return Ok(format!("another provider, from {from} ({})", binary.display()));
    }

    // `install --project` does not write to a folder of the user's own.
    let copy = project.and_then(Project::declared_version).map(|version| project_install::folder(&version));
    let is_copy = binary.parent().zip(copy).is_some_and(|(folder, copy)| folder.ends_with(copy));
    let step = match (origin, version) {
        (Origin::Cache, Some(version)) => format!("run `{}`", own_command(&format!("install --as {version}"))),
        _ if is_copy => format!("run `{}`", own_command("install --project")),
        _ => "copy this binary over that file".to_owned(),
    };
    Ok(format!("this provider, from {from} ({}){}", binary.display(), other_build(binary, &step)))
}

/// A further line if a binary of this provider is not the running one. It is not a failure, because a team may pin a build.
pub(super) fn other_build(binary: &Path, step: &str) -> String {
    match is_running_build(binary) {
        Ok(false) => format!("\nThat is another build than the one that prints this report. To replace it, {step}"),
        Ok(true) | Err(_) => String::new(),
    }
}

/// Warnings after `changed` was installed or removed, such as about plugins that take precedence over the cache.
pub(super) fn warnings(changed: &[Version], is_installed: bool) -> Vec<String> {
    let lookup = match Project::find().and_then(|project| Lookup::new(project.as_ref())) {
        Ok(lookup) => lookup,
        Err(error) => return vec![format!("cannot determine which plugin the engine loads here: {error:#}")],
    };

    let mismatch = home::mismatch();
    let is_in_engine_cache = is_installed && mismatch.is_none();
    let mut warnings = Vec::from_iter(mismatch);
    for version in changed.iter().chain([&OTHER_VERSION]) {
        let warning = match lookup.resolve(Some(version)) {
            // Removing it would undo the project's switch.
            Some(Plugin { origin: Origin::ProjectPlugins | Origin::ProjectPackages, binary, .. })
                if is_this_provider(binary).unwrap_or(false) =>
            {
                continue;
            }
            Some(plugin) if plugin.origin != Origin::Cache => shadowed(plugin),
            _ if !is_in_engine_cache || *version == OTHER_VERSION => continue,
            Some(plugin) if plugin.version.as_ref() == Some(version) => continue,
            Some(Plugin { binary, .. }) => format!(
                "the engine loads {} for {version}; unset PULUMI_ENABLE_LEGACY_PLUGIN_SEARCH or remove that plugin",
                binary.display()
            ),
            None => format!("the engine ignores the directory of {version}, because it is a link; remove it and retry"),
        };
        if !warnings.contains(&warning) {
            warnings.push(warning);
        }
    }
    if !is_installed {
        return warnings;
    }

    if let Some(Plugin { origin: Origin::Cache, binary, version: Some(newest) }) = lookup.resolve(None)
        && is_in_engine_cache
        && !is_this_provider(binary).unwrap_or(false)
    {
        let step = match Sst::current() {
            Some(sst) => format!("run `{}`", sst.install_command(&newest.to_string())),
            None => switch_advice(&newest.to_string()),
        };
        warnings.push(format!(
            "programs that request no version get {newest}, which is another provider; to switch them too, {step}"
        ));
    }
    warnings.extend(changed.iter().filter_map(newer_than_binary));
    warnings
}

/// The engine compares the requested version with the one that the plugin reports.
pub(super) fn newer_than_binary(version: &Version) -> Option<String> {
    Version::parse(VERSION).is_ok_and(|own| version.cmp_precedence(&own).is_gt()).then(|| {
        format!(
            "{version} is newer than this provider's {VERSION}, so the engine warns that the plugin \"is expected to \
             have version >={version}\"; deployments work, and read from AWS the schemas that this provider lacks"
        )
    })
}

fn shadowed(Plugin { origin, binary, version }: &Plugin) -> String {
    let versions = version.as_ref().map_or_else(|| "every version".to_owned(), Version::to_string);
    let loads = format!("the engine loads {} for {versions}", binary.display());
    match origin {
        Origin::Attached { port } => format!(
            "the engine attaches to port {port} for every version; to use the plugin cache, unset {}",
            origin.name()
        ),
        Origin::Path => format!(
            "{loads}, because it is on PATH; to use the plugin cache, remove it or set \
             PULUMI_IGNORE_AMBIENT_PLUGINS=true"
        ),
        _ => format!("in this project, {loads}; to use the plugin cache, remove it from {}", origin.name()),
    }
}
