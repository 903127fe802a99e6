//! Handles Check.

use std::fs::File;
use std::io::{self, Read as _};
use std::sync::atomic::Ordering;

use aws::clock;
use aws::config::IgnoredRules;
use lifecycle::change::KEPT_VALUE_RULE;
use lifecycle::diagnostics::{newer_input_advice, unsupported_type_warning};
use lifecycle::inputs::{Layout, Origin, Subject, find_undeclared, inline_assets};
use lifecycle::state::{ImportMark, InputMarks};
use lifecycle::{
    Absence, CheckFailure, CheckRequest, CheckResult, EngineNaming, EngineNamingMode, FailureKind, Settings,
};
use metadata::view::Resource;
use protocol::codec::{DecodeOptions, EncodeOptions, encode};
use protocol::pulumirpc::check_request::AutonamingOptions;
use protocol::pulumirpc::check_request::autonaming_options::Mode;
use tonic::Status;
use value::{Map, Urn, Value};

use super::configuration::check_failure;
use super::resolved::Stored;
use super::{Provider, decode, pb, status};
use crate::resources::{Kind, custom, extension, object};
use crate::stack::{ForceDestroy, composite_ids};

impl Provider {
    pub(super) async fn check_resource(&self, mut request: pb::CheckRequest) -> Result<pb::CheckResponse, Status> {
        let urn = decode::urn(&request.urn)?;
        let stored = Stored::take(&mut request.news, &mut None, &mut request.olds);
        let mut resolved = self.resolve(&urn, "resource", stored).await?;
        let kind = resolved.kind;
        let run = self.run();
        run.packages.note_use(urn.type_token());

        let mut check = CheckRequest {
            urn,
            olds: match (kind, decode::field(&request.olds, decode::RECORDED, "malformed old inputs")) {
                // Malformed old inputs fail a standard type only if they may hold a generated name.
                (Kind::Standard(resource_type), olds) if resource_type.auto_name().is_none() => {
                    olds.unwrap_or_default()
                }
                (_, olds) => olds?,
            },
            news: decode::field(&request.news, DecodeOptions::KEEP, "malformed resource inputs")?,
            random_seed: request.random_seed.to_vec(),
            naming: request.autonaming.map(naming).transpose()?,
        };

        // `pulumi import` checks the inputs that Read has returned.
        let import = InputMarks::take(&mut check.news).import;
        let is_import = import.is_some();
        run.memory.questions.note_activity();
        run.secret_results.mark(&mut check.news);
        // The Delete of `lumirpc` carries no state, so there the input stays unknown.
        let force_destroy = (!self.is_lumi).then(|| ForceDestroy::take(kind, &mut check.news));
        ForceDestroy::take(kind, &mut check.olds);

        resolved.prefer_built_in(&check.news, &check.olds);
        let registry_failure = resolved.cover(&check.urn, &check.news, &check.olds).await;
        let kind = resolved.kind;

        let has_assets =
            check.news.values().any(|input| input.any(&|value| matches!(value, Value::Asset(_) | Value::Archive(_))));
        let failures = if has_assets && !matches!(kind, Kind::Object) {
            inline_assets(&mut check.news, read_asset)
        } else {
            Vec::new()
        };

        let (connection, defaults) = (self.connection().ok(), Settings::default());
        let (configured, stack) = connection.as_ref().map(|it| (&*it.configured, it.stack())).unzip();
        let settings = configured.map_or(&defaults, |configured| &configured.configuration.settings);
        let implementation = resolved.implementation(&run, connection.as_ref());

        let failed = |failure| status::failure(failure, &[&request.news, &request.olds]);
        let replaced = match stack {
            Some(stack) => stack.before_check(kind, &check).await.map_err(failed)?,
            None => None,
        };
        let urn = check.urn.clone();

        let lenient = (settings.strict && stack.is_some_and(|stack| stack.has_judged(&check)))
            .then(|| Settings { strict: false, ..settings.clone() });
        let settings = lenient.as_ref().unwrap_or(settings);

        let is_new = check.olds.is_empty();
        let checked = match kind {
            _ if !failures.is_empty() => Ok(CheckResult { inputs: check.news, failures, ..CheckResult::default() }),
            Kind::Standard(resource_type) => {
                let region = configured.map(|configured| configured.session.region.as_str());
                let offered_in = self.catalog.alternative_regions(*resource_type, region);
                let absent =
                    region.zip(offered_in.as_deref()).map(|(region, offered_in)| Absence { region, offered_in });
                self.warn(&request.urn, unsupported_type_warning(*resource_type).as_slice()).await;
                let lifecycle = implementation.lifecycle(resource_type);
                if let Some((stack, plan)) = stack.zip(replaced) {
                    let checked = lifecycle.check(&mut check.clone(), settings, absent).map_err(failed)?;
                    let decision = Box::pin(stack.check_replacement(resource_type, &check.urn, plan, &checked));
                    check.olds = decision.await.map_err(failed)?.unwrap_or_default();
                }
                lifecycle.check(&mut check, settings, absent)
            }
            Kind::Extension(extension) => {
                let sources = (!is_import).then_some(implementation.sources);
                Box::pin(extension.check(&mut check, settings, implementation.records, sources)).await
            }
            // The converter's import lacks the bucket, which the first program supplies.
            Kind::Custom if is_import => Ok(CheckResult { inputs: check.news, failures, ..CheckResult::default() }),
            Kind::Custom => Ok(custom::check(&mut check)),
            Kind::Object => Box::pin(self.cancelable(object::check(&mut check))).await,
        };
        let mut checked = checked.map_err(failed)?;
        // The converter has checked the whole inputs, and the first program supplies their secrets again.
        if import == Some(ImportMark::WithoutSecrets) {
            checked = CheckResult { inputs: checked.inputs, ..CheckResult::default() };
        }

        // New content replaces an object, which the engine then checks twice.
        if matches!(kind, Kind::Object) {
            checked.warnings.retain(|warning| run.once.is_new(warning));
        }

        // A new resource may have gained old inputs above, but only for its name.
        let olds = if is_new { Map::new() } else { check.olds };
        let ignored = configured.map(|configured| &configured.configuration.stack.ignored_rules);
        // AWS has returned the inputs of an import, so it accepts them.
        if !is_import {
            self.check_rules(kind, &urn, &olds, settings, ignored, &mut checked);
            if let Kind::Standard(resource_type) = kind
                && !ignored.is_some_and(|ignored| ignored.ignores(aws::config::COMPOSITE_ID_RULE, &urn))
            {
                checked.warnings.extend(composite_ids::warnings(
                    *resource_type,
                    &checked.inputs,
                    &run.memory.known_ids,
                ));
            }
        }
        force_destroy.into_iter().for_each(|force_destroy| force_destroy.check(kind, &mut checked));
        if let (Kind::Standard(resource_type), Some(cause)) = (kind, &registry_failure) {
            match checked.failures.iter_mut().find(|it| matches!(it.kind, FailureKind::Unknown { .. })) {
                Some(failure) => failure.reason += &newer_input_advice(cause),
                // Under any other SDK, such a stored input has an outdated name.
                None if run.has_newer_sdk.load(Ordering::Relaxed)
                    && !ignored.is_some_and(|ignored| ignored.ignores(KEPT_VALUE_RULE, &urn)) =>
                {
                    checked.failures.extend(unknown_removal(*resource_type, &urn, &olds, &checked.inputs, cause));
                }
                None => {}
            }
        }

        if let Some(stack) = stack {
            stack.after_check(&urn, olds, checked.findings);
            if !is_new && !is_import {
                stack.program_marks(kind, &checked.inputs).put(&mut checked.inputs);
            }
        }

        self.warn(&request.urn, &checked.warnings).await;
        let failures: Vec<_> = checked.failures.into_iter().map(check_failure).collect();
        let inputs = failures.is_empty().then(|| resolved.attach(encode(&checked.inputs, EncodeOptions::KEEP)));
        Ok(pb::CheckResponse { inputs, failures })
    }

    /// Applies cfn-lint's rules to the completed inputs, which have the generated name.
    fn check_rules(
        &self,
        kind: Kind,
        urn: &Urn,
        olds: &Map,
        settings: &Settings,
        ignored: Option<&IgnoredRules>,
        checked: &mut CheckResult,
    ) {
        let named_type;
        let (cfn_type, layout) = match kind {
            Kind::Standard(resource_type) => (resource_type.cfn_type(), Layout::Sdk(resource_type.properties())),
            Kind::Extension(_) => {
                let Some(name) = checked.inputs.get(extension::TYPE).and_then(|name| name.unsecret().as_str()) else {
                    return;
                };
                named_type = name.to_owned();
                (named_type.as_str(), Layout::Nested(extension::PROPERTIES))
            }
            Kind::Custom | Kind::Object => return,
        };
        let is_ignored = &|rule: &str| ignored.is_some_and(|ignored| ignored.ignores(rule, urn));
        let subject = Subject { cfn_type, layout, olds, strict: settings.strict, is_ignored, now: clock::now() };
        self.rules.check(subject, checked);
    }
}

/// Stops a program that drops a stored input which the type lacks: no plan would show that, and AWS would keep the value.
fn unknown_removal(resource: Resource, urn: &Urn, olds: &Map, news: &Map, cause: &str) -> Option<CheckFailure> {
    // A known input that goes as a whole takes its unknown parts along.
    let is_removed_whole = |name: &str| resource.properties().get(name).is_some() && !news.contains_key(name);
    let stored = find_undeclared(resource.properties(), olds, Origin::State);
    let name = stored.into_iter().find(|name| !is_removed_whole(name))?;
    let reason = format!(
        "the program no longer sets a value in {name} that is newer than this provider. Its removal needs the type's \
         schema from AWS, but {cause}.\n  \
         next step: allow cloudformation:DescribeType, or leave the value in AWS by adding `{KEPT_VALUE_RULE}:{}` to \
         `ignoreRules`",
        urn.name()
    );
    Some(CheckFailure::invalid(name, reason))
}

/// The engine's naming options.
fn naming(options: AutonamingOptions) -> Result<EngineNaming, Status> {
    let mode = match Mode::try_from(options.mode) {
        Ok(Mode::Propose) => EngineNamingMode::Propose,
        Ok(Mode::Enforce) => EngineNamingMode::Enforce,
        Ok(Mode::Disable) => EngineNamingMode::Disable,
        Err(_) => return Err(Status::invalid_argument(format!("unknown autonaming mode {}", options.mode))),
    };
    Ok(EngineNaming { proposed: options.proposed_name, mode })
}

fn read_asset(path: &str, max_bytes: u64) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    File::open(path)?.take(max_bytes).read_to_end(&mut bytes)?;
    Ok(bytes)
}
