//! Applies the schema of an `ExtensionResource`'s type: the embedded one, or the registry's where that falls short.
//!
//! A program may use this resource because AWS is ahead of the embedded schema, so only the registry can reject a
//! property. Every other finding is a warning, which stops a replacement that deletes first.

use std::sync::Arc;

use aws::services::Services;
use lifecycle::inputs::{RawReport, Schemas, validate_raw};
use lifecycle::{CheckFailure, CheckResult, FailureKind};
use metadata::view::{Properties, Resource, Type};
use tokio_util::sync::CancellationToken;
use value::{Map, Value};

use super::{Extension, PROPERTIES, TYPE};
use crate::registry::{LookupError, Registry, RuntimeType};
use crate::resources::inputs::{changes, field};

/// Where the schemas of types come from.
#[derive(Clone, Copy)]
pub(crate) struct Sources<'a> {
    pub embedded: &'a Schemas,
    pub registry: &'a Registry,
    /// `None` until the provider is configured.
    pub services: Option<&'a Services>,
    pub cancellation: &'a CancellationToken,
}

impl Sources<'_> {
    pub(super) async fn describe(self, type_name: &str) -> Option<Result<Arc<RuntimeType>, LookupError>> {
        self.cancellation.run_until_cancelled(self.registry.describe(type_name, self.services?)).await
    }

    /// [`LookupError::NotFound`] also stands for a type without a read handler, which this resource can manage.
    async fn lacks(self, type_name: &str) -> bool {
        let (Some(services), Some(Err(LookupError::NotFound))) = (self.services, self.describe(type_name).await) else {
            return false;
        };
        let answer = self.cancellation.run_until_cancelled(Box::pin(services.describe_type(type_name))).await;
        matches!(answer, Some(Err(error)) if error.code() == Some("TypeNotFoundException"))
    }
}

/// The resource that Check validates.
pub(super) struct Subject<'a> {
    pub type_name: &'a str,
    pub olds: Option<&'a Map>,
    /// The property whose value the provider has generated.
    pub generated: Option<&'a str>,
    pub is_strict: bool,
}

impl Extension {
    /// Adds the findings in the checked inputs that the old ones lack.
    pub(super) async fn validate(self, subject: Subject<'_>, sources: Sources<'_>, checked: &mut CheckResult) {
        let Subject { type_name, olds, generated, is_strict } = subject;
        let Some(news) = field(&checked.inputs, PROPERTIES) else { return };
        let has_new_type = olds.is_some_and(|olds| !changes(&[TYPE], olds, &checked.inputs).is_empty());
        let deployed = olds.filter(|_| !has_new_type).and_then(|olds| field(olds, PROPERTIES));
        // An unknown type has no name.
        if type_name.is_empty() || deployed == Some(news) {
            return;
        }
        let generated = generated.map(|name| format!("{PROPERTIES}.{name}"));
        let validate = |schema: Arc<_>| {
            let mut report = validate_raw(&schema, PROPERTIES, deployed, news);
            report.findings.retain(|it| is_unknown_name(it) || Some(&it.property) != generated.as_ref());
            report
        };

        let built_in = (self.built_in)(type_name).and_then(|resource| sources.embedded.get(resource.cfn_type()));
        let embedded = built_in.map(&validate);
        if embedded.as_ref().is_some_and(|report| report.findings.is_empty() && report.unknown.is_empty()) {
            return;
        }
        if embedded.is_none() && has_new_type && sources.lacks(type_name).await {
            return warn(checked, CheckFailure::invalid(TYPE, "type: the registry of this region has no such type"));
        }
        let described = sources.describe(type_name).await.and_then(Result::ok);
        let current = described.and_then(|described| described.validator()).map(validate);

        let is_confirmed = current.is_some();
        for mut finding in combine(embedded, current) {
            if is_confirmed && (is_strict || is_unknown_name(&finding)) {
                checked.failures.push(finding);
                continue;
            }
            if is_unknown_name(&finding) {
                finding.reason += " (it may be newer than this provider; cloudformation:DescribeType would tell)";
            }
            warn(checked, finding);
        }
    }

    /// The type whose omitted properties a drift job reports.
    pub(super) async fn watched(self, type_name: &str, properties: &Map, sources: Sources<'_>) -> Option<Resource> {
        let built_in = (self.built_in)(type_name);
        if built_in.is_some_and(|resource| declares_all(resource.properties(), properties)) {
            return built_in;
        }
        sources.describe(type_name).await.and_then(Result::ok).map(|described| described.over(built_in)).or(built_in)
    }
}

/// The embedded schema has corrections and rules that the registry's lacks, and the registry's is newer.
fn combine(embedded: Option<RawReport>, current: Option<RawReport>) -> Vec<CheckFailure> {
    match (embedded, current) {
        // A new property can also change what its neighbors need.
        (Some(embedded), Some(mut current)) if !embedded.unknown.is_empty() => {
            let doubted = || embedded.findings.iter().map(|finding| &finding.property).chain(&embedded.unknown);
            current.findings.retain(|finding| doubted().any(|outer| finding.is_within(outer)));
            current.findings
        }
        (Some(mut embedded), Some(current)) => {
            let is_repeated = |path: &str| current.findings.iter().any(|finding| finding.is_within(path));
            embedded.findings.retain(|it| is_repeated(&it.property) || !current.listed.contains(&it.property));
            embedded.findings
        }
        (embedded, current) => embedded.or(current).unwrap_or_default().findings,
    }
}

fn is_unknown_name(finding: &CheckFailure) -> bool {
    matches!(finding.kind, FailureKind::Unknown { .. })
}

fn warn(checked: &mut CheckResult, finding: CheckFailure) {
    checked.warnings.push(finding.reason.clone());
    checked.findings.push(finding);
}

/// Nothing inside a list or a map is watched.
fn declares_all(properties: Properties, members: &Map) -> bool {
    members.iter().all(|(name, value)| match (properties.get_cfn(name).map(|it| it.ty()), value.unsecret()) {
        (None, _) => false,
        (Some(Type::Object(object)), Value::Object(members)) if !object.properties().is_empty() => {
            declares_all(object.properties(), members)
        }
        _ => true,
    })
}
