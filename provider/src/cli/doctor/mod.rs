//! The `doctor` command, which changes nothing.
//!
//! A check whose input is missing says so under its own label, and only the cause fails.

mod account;
mod report;
#[cfg(test)]
mod tests;

use std::io::Write;

use anyhow::{Result, ensure};

use self::report::Report;
use super::plugin_cache::{PluginCache, binary_in, is_this_provider};
use super::plugin_lookup::Lookup;
use super::project::Project;
use super::sst::Sst;
use super::stack::{Lock, Stack};
use super::state::{Newer, State};
use super::{PROGRAM, findings, home, plugin_report, variable};
use crate::catalog::Catalog;
use crate::process::engine::{self, OLDEST_VERSION};
use aws::clock;
use aws::config::lock::{self, Setting};
use aws::config::redaction;

const GO_PROVIDER: &str = "the Go provider would run";
const ATTACHED: &str = "the attached provider cannot be identified";
const UNREAD_SETTINGS: &str = "the stack's settings were not read";
const INVALID_SETTINGS: &str = "a setting is missing or invalid";

pub(super) async fn run(name: Option<&str>, is_strict: bool, catalog: Catalog, out: &mut impl Write) -> Result<()> {
    let mut report = Report::new(out);
    let project = Project::find();
    match Sst::find(project.as_ref().ok().and_then(Option::as_ref))? {
        Some(sst) => check_sst(&sst, &mut report),
        None => {
            let has_project = project.as_ref().is_ok_and(Option::is_some);
            let stack = match has_project || (name.is_some() && project.is_ok()) {
                true => Some(Stack::read(name, has_project).await),
                false => None,
            };
            check(project, stack.as_slice(), catalog, &mut report).await;
        }
    }

    ensure!(!report.has_errors, "some checks failed");
    ensure!(!is_strict || report.doubts.is_empty(), "failed under --strict: {}", report.doubts.join("; "));
    Ok(())
}

/// What a report leaves for the user to do.
pub(super) struct Outcome {
    pub(super) has_errors: bool,
    pub(super) has_steps: bool,
    pub(super) has_gaps: bool,
}

/// Prints the report for stacks of the current project.
pub(super) async fn report(stacks: &[Stack], catalog: Catalog, out: &mut impl Write) -> Outcome {
    let mut report = Report::new(out);
    check(Project::find(), stacks, catalog, &mut report).await;
    Outcome { has_errors: report.has_errors, has_steps: report.has_steps, has_gaps: report.has_gaps }
}

async fn check(project: Result<Option<Project>>, stacks: &[Stack], catalog: Catalog, report: &mut Report<impl Write>) {
    report.line("version", &super::version());
    check_engine(report);
    if let Some(warning) = home::mismatch() {
        report.line("warning", &warning);
    }

    let Some(project) = report.require("project", project) else {
        let labels = [&["plugin", "stack", "resources"][..], &account::LABELS].concat();
        return report.omit(&labels, "the project file was not read");
    };
    if let Some(version) = project.as_ref().and_then(Project::unused_copy) {
        let warning = format!(
            "the project is not switched, because `plugins.providers` has no aws-native entry for its copy of this \
             provider; run `{PROGRAM} switch --as {version}`"
        );
        report.line("warning", &warning);
    }
    let lookup = report.require("plugin", Lookup::new(project.as_ref()));
    for line in lookup.iter().flat_map(|lookup| plugin_report::requests(lookup, project.as_ref())) {
        report.check("plugin", line);
    }

    for stack in stacks {
        check_stack(stack, lookup.as_ref(), catalog, report).await;
    }
    if stacks.is_empty() {
        report.skip("stack", "none is named or selected");
        report.line("settings", "environment only");
        report.omit(&["resources"], "no stack was read");
        account::check(None, report).await;
    }
}

async fn check_stack(stack: &Stack, lookup: Option<&Lookup>, catalog: Catalog, report: &mut Report<impl Write>) {
    report.secrets = stack.settings().map(|settings| redaction::secrets(&settings.own)).unwrap_or_default();
    // Without a name, the failure of the settings has this label.
    if stack.name.is_some() || stack.settings().is_some() {
        report.line("stack", stack.name.as_deref().unwrap_or("unknown"));
    }
    if let Some(Err(error)) = &stack.settings {
        report.fail("stack", error);
    }

    check_state(stack, lookup, report);
    let has_unknown_types = check_types(stack, catalog, report);
    check_settings(stack, report);
    check_resources(stack, catalog, has_unknown_types, report);
    account::check(Some(stack), report).await;
}

/// Fails no check, because the provider also serves engines that it does not support.
fn check_engine(report: &mut Report<impl Write>) {
    let version = super::engine::version();
    match &version {
        Ok(version) => report.line("engine", &format!("Pulumi {version}")),
        Err(error) => {
            report.doubt("the version of Pulumi is unknown");
            report.line("engine", &format!("unknown ({error:#}); it must be {OLDEST_VERSION} or later"));
        }
    }
    for warning in engine::warnings(version.is_ok_and(|version| version < OLDEST_VERSION), &variable) {
        report.line("warning", &warning);
    }
}

/// Only warns about the state's contents, because the user may not have switched this stack yet.
fn check_state(stack: &Stack, lookup: Option<&Lookup>, report: &mut Report<impl Write>) {
    let has_project = stack.settings.is_some();
    match (&stack.state, lookup) {
        (Err(error), _) if has_project => report.skip("state", &format!("{error:#}")),
        // Outside a project, no other check would notice a mistyped stack.
        (Err(error), _) => report.fail("state", error),
        (Ok(_), None) => report.omit(&["state"], "the plugin that Pulumi would load is unknown"),
        (Ok(_), Some(lookup)) if lookup.is_attached() => report.omit(&["state"], ATTACHED),
        (Ok(state), Some(lookup)) => match &state.warnings(lookup, stack.configured_lock())[..] {
            [] => report.line("state", "has no version that another provider would serve"),
            warnings => {
                report.doubt(GO_PROVIDER);
                warnings.iter().for_each(|warning| report.line("warning", warning));
            }
        },
    }

    // Only a run shows which version a program requests, and an SDK upgrade changes it before the state.
    let Some(lookup) = lookup else { return };
    let may_have_own_sdk = stack.state.as_ref().ok().is_none_or(State::has_only_own_versions);
    if lookup.is_attached() {
        report.doubt(ATTACHED);
    } else if has_project && !may_have_own_sdk && !lookup.always_finds_this_provider() {
        report.doubt("the Go provider would run for some SDK versions, because the project is not switched");
    }
}

/// Returns whether the state has a type that this provider lacks, and that it has not deployed yet.
fn check_types(stack: &Stack, catalog: Catalog, report: &mut Report<impl Write>) -> bool {
    let Ok(state) = &stack.state else { return false };
    let Newer { types, inputs } = state.newer(catalog.resource);
    let names = Vec::from_iter(types.iter().copied().chain(inputs.iter().map(String::as_str)));
    if !names.is_empty() {
        let actions = if types.is_empty() { "" } else { ", and may need cloudformation:ListTypes" };
        report.line(
            "schemas",
            &format!(
                "this provider lacks these types or inputs of the state: {}.\n\
                 Its first run reads them from AWS, which needs cloudformation:DescribeType{actions}",
                names.join(", ")
            ),
        );
    }
    !types.is_empty()
}

/// Never affects the exit status: a step for the user must not fail a pipeline.
fn check_resources(stack: &Stack, catalog: Catalog, has_unknown_types: bool, report: &mut Report<impl Write>) {
    let settings = stack.guard_settings();
    let found = stack.state.as_ref().ok().ok_or("the state was not read").and_then(|state| {
        let context = findings::Context {
            resource_by_token: catalog.resource,
            has_own_providers: state.has_own_providers(),
            is_protected: stack.protection() == Some((Some(true), false)),
            consents: settings.as_ref().map(|settings| &settings.consents),
            has_unknown_types,
            pulumi: stack.commands(),
            now: clock::now(),
        };
        Ok(findings::find(state.records.as_ref().ok_or("a record of the state has an unexpected format")?, context))
    });
    report.has_gaps |= !found.as_ref().is_ok_and(findings::Findings::is_complete);
    let found = match found {
        Ok(found) => found,
        Err(reason) => return report.omit(&["resources"], &format!("{reason}; some may need a step")),
    };

    if let Some(summary) = findings::summary(&found) {
        report.line("resources", &summary);
    }
    let messages = findings::messages(&found, stack.commands());
    messages.iter().for_each(|message| report.line("step", message));
    report.has_steps |= !messages.is_empty();
}

fn check_settings(stack: &Stack, report: &mut Report<impl Write>) {
    if stack.has_unreadable_settings() {
        return report.omit(&["protectData", "lock"], UNREAD_SETTINGS);
    }
    let source = if stack.settings().is_some() { "stack configuration and environment" } else { "environment only" };
    report.line("settings", source);

    match (stack.protection(), stack.settings()) {
        (Some((flag, has_exceptions)), _) => report.line("protectData", explain_protection(flag, has_exceptions)),
        (None, Some(_)) => report.omit(&["protectData"], INVALID_SETTINGS),
        (None, None) => report.omit(&["protectData"], "only a project has the stack's settings"),
    }

    let Some(lock) = stack.lock() else { return report.skip("lock", "the state was not read") };
    if lock == Lock::Pending {
        report.doubt("the lock is pending");
    }
    report.line("lock", &format!("{}{}", lock.name(), explain_lock(stack, lock)));
}

fn explain_protection(flag: Option<bool>, has_exceptions: bool) -> &'static str {
    match (flag, has_exceptions) {
        (None, false) => "default: `pulumi up` needs consent to delete data, and `pulumi destroy` does not",
        (None, true) => {
            "default: `pulumi up` needs consent to delete data, except for the resources in `allowDataLoss`, and \
             `pulumi destroy` does not"
        }
        (Some(true), false) => "on",
        (Some(true), true) => "on, except for the resources in `allowDataLoss`",
        (Some(false), _) => "off: every run deletes data without consent",
    }
}

fn explain_lock(stack: &Stack, lock: Lock) -> String {
    let providers = |setting| stack.state.as_ref().map(|it| it.providers_with(setting).join(", ")).unwrap_or_default();
    let (numbered, key) = (providers(Setting::Other), lock::KEY);
    match (lock, stack.configured_lock()) {
        (Lock::Locked, _) => String::new(),
        (Lock::Pending, _) if numbered.is_empty() => {
            "; the Go provider can still destroy the stack, until `pulumi up` has stored the lock".to_owned()
        }
        (Lock::Pending, _) => format!(
            "; the state has another value of `{key}` for these providers: {numbered}. Remove any such argument from \
             the program, and run `pulumi up`"
        ),
        (Lock::Unlocked, Some(Setting::Other)) => format!("; the stack has its own value of `{key}`"),
        (Lock::Unlocked, Some(_)) if !providers(Setting::Lock).is_empty() => {
            "; the state keeps the lock until you run `pulumi up`".to_owned()
        }
        (Lock::Unlocked, _) => {
            "; wherever Pulumi uses the Go provider, it runs without notice. `switch` sets the lock".to_owned()
        }
    }
}

/// SST brings its own CLI, and keeps the settings and the state where that alone can read them.
fn check_sst(sst: &Sst, report: &mut Report<impl Write>) {
    report.line("version", &super::version());
    report.line("project", &format!("SST ({})", sst.file.display()));

    let cache = PluginCache::of_home(sst.home.clone()).directories();
    let (requested, mut is_switched) = (sst.version(), false);
    let cache = report.require("plugin", cache);
    let is_known = cache.is_some();
    for (version, directory) in cache.unwrap_or_default() {
        let binary = binary_in(&directory);
        let is_ours = is_this_provider(&binary).unwrap_or(false);
        is_switched |= is_ours && requested.as_ref() == Some(&version);
        let provider = if is_ours { "this provider" } else { "another provider" };
        let found = format!("for programs that request {version}: {provider}, from SST's cache ({})", binary.display());
        let step = format!("run `{}`", sst.install_command(&version.to_string()));
        let note = if is_ours { plugin_report::other_build(&binary, &step) } else { String::new() };
        report.line("plugin", &(found + &note));
    }

    if is_known && !is_switched {
        report.doubt(GO_PROVIDER);
        let finding = match &requested {
            Some(version) => format!("the project requests {version}, for which SST would run the Go provider"),
            None => "the SDK's version is unknown, and SST runs the Go provider for any that is not listed".to_owned(),
        };
        report.line("warning", &format!("{finding}.\n{}", sst.recipe(requested.as_ref(), true)));
    }
    report.skip("stack", "only SST can read its settings and its state");
    report.omit(&[&["resources"][..], &account::LABELS].concat(), "the stack was not read");
}
