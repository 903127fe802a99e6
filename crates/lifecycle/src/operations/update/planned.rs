//! An update before its first call: the stops and warnings of its plan, its preview, and the wording of its errors.

use std::sync::Arc;

use metadata::view::Resource;
use serde_json::Value as Json;
use value::Map;

use super::UpdateError;
use super::kept::Removed;
use crate::change::patch::Stop;
use crate::change::patch::verify::PatchError;
use crate::change::plan::Plan;
use crate::change::predict;
use crate::cloud::{CloudError, Model};
use crate::diagnostics::commands::Pulumi;
use crate::diagnostics::manual::Topic;
use crate::inputs::validate::Schema;
use crate::model::convert;
use crate::model::names::is_reserved;
use crate::model::requests::Code;
use crate::operations::advice::hidden::RefreshStep;
use crate::operations::advice::replacement::Order;
use crate::operations::sides::Sides;
use crate::operations::{Lifecycle, advice, order, unconvertible};
use crate::requests::{Failure, UpdateRequest};
use crate::state;
use crate::state::stored::StoredState;

/// One update of one resource.
pub(super) struct Update<'a> {
    pub(super) lifecycle: Lifecycle<'a>,
    pub(super) request: &'a UpdateRequest,
    pub(super) sides: &'a Sides<'a>,
    pub(super) plan: Plan,
    pub(super) removed: Removed<'a>,
    /// A preview needs none.
    pub(super) schema: Option<Arc<Schema>>,
    /// Whether this run's refresh has stored changes that the update must take out again.
    pub(super) has_drift_note: bool,
}

impl Lifecycle<'_> {
    /// Whether the state is settled with these inputs. [`Self::update`] would take that as a write to finish.
    pub fn has_nothing_to_apply(self, request: &UpdateRequest) -> bool {
        let sides = self.sides(request);
        let plan = sides.plan();
        plan.detailed.is_empty()
            && !plan.record_only
            && !sides.state.is_unsettled()
            && !self.has_drift_note(&request.state)
    }

    pub(super) fn sides(self, request: &UpdateRequest) -> Sides<'_> {
        let UpdateRequest { urn, state, old_inputs, news, ignore_changes, .. } = request;
        Sides::new(
            self.resource_type,
            urn,
            state,
            old_inputs.as_ref(),
            news,
            self.name_origin(urn, news),
            ignore_changes,
        )
    }
}

impl<'a> Update<'a> {
    pub(super) fn of(
        lifecycle: Lifecycle<'a>,
        request: &'a UpdateRequest,
        sides: &'a Sides<'a>,
    ) -> Result<Self, Failure> {
        let (resource_type, has_drift_note) = (lifecycle.resource_type, lifecycle.has_drift_note(&request.state));
        let mut plan = sides.plan();
        plan.record_only |= has_drift_note;

        // A patch omits create-only changes, so a caller that disregards Diff would get a success without them. The preview
        // of a skipped dependent has no Diff to obey, and Diff plans nothing for a current state.
        if !plan.replaces.is_empty() && !request.preview && !request.state.is_current(&request.news) {
            let order = order::of(resource_type.resource, &request.urn, sides.name, sides);
            return Err(advice::needs_replacement(resource_type.resource, &plan, &request.urn, order));
        }
        if request.preview
            && let Some(message) = advice::hidden::planned_guess(resource_type, sides, &plan)
        {
            return Err(Failure::refused(message));
        }

        let removed = Removed::of(lifecycle, request, sides, &plan)?;
        let schema = if request.preview { None } else { lifecycle.schema() };
        Ok(Self { lifecycle, request, sides, plan, removed, schema, has_drift_note })
    }

    pub(super) fn warnings(&self) -> Vec<String> {
        let (Self { sides, plan, request, .. }, resource_type) = (self, self.lifecycle.resource_type);
        let mut warnings = advice::unseen_inputs::of_update(self.resource(), sides);
        warnings.extend(self.removed.warnings(request.preview));
        warnings.extend(advice::unseen_inputs::resent(self.resource(), sides, plan));
        warnings.extend(advice::hidden::of_update(resource_type, sides, plan));
        warnings.extend(advice::shared_lists::omitted(&sides.omitted));
        warnings.extend(advice::shared_lists::removed(resource_type, &sides.state, &sides.news, &request.urn));
        warnings
    }

    pub(super) fn preview(&self) -> Map {
        let (Self { sides, plan, .. }, resource_type) = (self, self.lifecycle.resource_type);
        let Sides { state, news, ignore_changes, .. } = sides;
        let changes = self.lifecycle.unaccepted(&self.request.id, state, news, state.outputs(), ignore_changes);
        let accepted = (!changes.is_empty()).then(|| state.clone().without_changes(&changes, state.outputs()));
        let outputs = accepted.as_ref().map_or(state.outputs(), StoredState::outputs);

        // An update that only corrects the state changes nothing in AWS, so its dependents must not see unknown outputs.
        if plan.detailed.is_empty() && (plan.record_only || sides.adoption.is_some()) && !state.is_unsettled() {
            let mut outputs = state::of_read(resource_type, outputs.clone(), Map::clone(news)).outputs;
            outputs.retain(|name, _| !is_reserved(name));
            return outputs;
        }

        let mut inputs = state.inputs().cloned();
        if let Some(inputs) = &mut inputs {
            // An import or an earlier provider's refresh stores AWS's form of an identifier, which the plan takes for no edit.
            let is_planned = |name: &str| plan.detailed.contains_key(name) || plan.replaces.contains(name);
            for name in resource_type.primary_identifier().iter().filter(|name| !is_planned(name)) {
                inputs.extend(news.get(name).map(|new| (name.to_owned(), new.clone())));
            }
        }
        predict::update(resource_type, outputs, inputs.as_ref(), news)
    }

    pub(super) fn resource(&self) -> Resource {
        self.lifecycle.resource_type.resource
    }

    /// The parts of the request that can have secrets.
    pub(super) fn known(&self) -> impl Iterator<Item = &Map> {
        self.request.state.maps().chain(&self.request.old_inputs).chain([&*self.sides.news])
    }

    pub(super) fn live(&self, model: &Model) -> Result<Map, Failure> {
        convert::from_cfn(model, self.resource().properties()).map_err(|error| unconvertible(self.resource(), &error))
    }

    pub(super) fn order(&self) -> Order {
        order::of(self.resource(), &self.request.urn, self.sides.name, self.sides)
    }

    /// `reverted` has the other changes that an update with a refresh would undo.
    pub(super) fn stopped(&self, reason: &Stop, reverted: &[String]) -> Failure {
        let refresh = RefreshStep { urn: &self.request.urn, reverted };
        Failure::refused(match reason {
            Stop::UnlistedEntries(lists) => advice::hidden::blocking(lists, refresh),
            Stop::IgnoredValues(lists) => advice::ignored::blocking(lists, refresh),
            Stop::IgnoredKeys(lists) => advice::ignored::unreliable_keys(lists),
            Stop::Conflict(it) => advice::changed_lists::conflict(it, refresh, &self.sides.ignore_changes),
            Stop::Overwrites(changes) => advice::changed_lists::overwrites(changes, refresh),
            Stop::GuessedSecrets(paths) => advice::hidden::guessed_secrets(paths),
            Stop::NoUpdateHandler => {
                return advice::no_update_handler(self.resource(), &self.request.urn, self.order());
            }
            Stop::Inapplicable(error) => return patch_failure(self.resource(), error),
        })
    }

    pub(super) fn not_found(&self) -> UpdateError {
        let UpdateRequest { id, urn, .. } = self.request;
        let (cfn_type, refresh) = (self.resource().cfn_type(), Pulumi::for_step(urn).refresh_one(urn));
        let message =
            format!("updating resource: {cfn_type} `{id}` no longer exists; run `{refresh}`{}", Topic::VANISHED);
        UpdateError::NeedsRefresh(Failure::Refused { code: Code::NotFound, message })
    }

    pub(super) fn read_failure(&self, error: &CloudError) -> Failure {
        advice::to_failure(
            error,
            format!("updating resource: {}", advice::read(self.resource(), &self.request.id, error)),
        )
    }

    pub(super) fn too_large(&self, document: &Json, error: &CloudError) -> Failure {
        advice::patch_size::failure(self.resource(), &self.request.urn, document, error)
    }
}

pub(super) fn unknown_outcome(token: &str) -> Failure {
    Failure::Refused { code: Code::Aborted, message: advice::unfinished::unknown_outcome(token) }
}

pub(super) fn patch_failure(resource: Resource, patch_error: &PatchError) -> Failure {
    let message = format!(
        "updating resource: the patch does not apply to the resource, even after a second read ({patch_error}); this \
         is a bug in the aws-native provider, please report it with the type {}",
        resource.cfn_type()
    );
    Failure::refused(message)
}
