//! What Check reports if an input may be newer than the provider, and the registry has not answered.

use lifecycle::change::KEPT_VALUE_RULE;
use lifecycle::diagnostics::newer_input_advice;
use lifecycle::inputs::{Origin, find_undeclared};
use lifecycle::{CheckFailure, CheckResult, FailureKind};
use metadata::view::Resource;
use value::{Map, Urn};

pub(crate) struct Unanswered {
    pub(crate) cause: String,
    /// Under any other SDK, a stored input that the type lacks has an outdated name.
    pub(crate) has_newer_sdk: bool,
}

impl Unanswered {
    /// Adds the cause to the failure of an unknown input. Without one, it stops a program that drops such an input of
    /// `olds`: no plan would show that, and AWS would keep the value.
    pub(crate) fn explain(self, resource: Resource, urn: &Urn, olds: Option<&Map>, checked: &mut CheckResult) {
        let Self { cause, has_newer_sdk } = self;
        if let Some(failure) = checked.failures.iter_mut().find(|it| matches!(it.kind, FailureKind::Unknown { .. })) {
            return failure.reason.push_str(&newer_input_advice(&cause));
        }
        let Some(olds) = olds.filter(|_| has_newer_sdk) else { return };
        // A known input that goes as a whole takes its unknown parts along.
        let is_removed_whole =
            |name: &str| resource.properties().get(name).is_some() && !checked.inputs.contains_key(name);
        let stored = find_undeclared(resource.properties(), olds, Origin::State);
        let Some(name) = stored.into_iter().find(|name| !is_removed_whole(name)) else { return };
        let reason = format!(
            "the program no longer sets a value in {name} that is newer than this provider. Its removal needs the type's \
             schema from AWS, but {cause}.\n  \
             next step: allow cloudformation:DescribeType, or leave the value in AWS by adding `{KEPT_VALUE_RULE}:{}` to \
             `ignoreRules`",
            urn.name()
        );
        checked.failures.push(CheckFailure::invalid(name, reason));
    }
}
