//! Combines the rules for one failure with this process's recent changes, and keeps a create from being duplicated.

use lifecycle::cloud::message_patterns::{ASSUME_ROLE_DENIED, ROLE_NOT_PROPAGATED, contains_any};
use lifecycle::cloud::{Operation, denied_principal};
use serde_json::Value as Json;

use super::clock::Policy;
use super::neighbors::FailedRequest;
use super::siblings::Sibling;
use crate::cloud_control::api::{Api, Mutation};
use crate::cloud_control::client::Client;
use crate::cloud_control::create::ownership::{Provenance, ReportedResource, is_explicit};
use crate::cloud_control::model;
use crate::cloud_control::outcome::OperationFailure;
use crate::cloud_control::retry::{self, PROPAGATION_WINDOW, Retry, RoleMention};

/// What a read must show before a new request.
pub(crate) enum Precondition {
    None,
    /// The resource with this identifier is not found, or the read fails.
    NotFoundOrUnknown(String),
    /// The resource with this identifier is not found.
    NotFound(String),
}

/// The part of a recent write to IAM in a failure.
struct ByRole {
    retry: Retry,
    /// A service could not use a new role, which it finds out before it creates anything.
    is_unusable: bool,
}

impl<A: Api> Client<A> {
    /// Decides whether a failure calls for a new request. For a create, that depends on what the failed one may have
    /// created. `by_grant` is the [`Self::grant_verdict`], and `sibling` is `None` for other operations.
    pub(in crate::cloud_control) fn resubmission(
        &self,
        failed: FailedRequest<'_>,
        failure: &OperationFailure,
        by_grant: Retry,
        free_identifier: Option<&str>,
        sibling: Option<&mut Sibling<'_>>,
    ) -> Option<(Policy, Precondition)> {
        let FailedRequest { operation, mutation, code, message, .. } = failed;
        // A handler can be denied a late call, so a grant of unknown age does not show that nothing was created.
        let mut by_role = self.role_verdict(failed);
        by_role.retry = by_role.retry.or_longer(by_grant);
        if self.neighbors.explains_crash(failed) {
            by_role = ByRole { retry: Retry::Within(PROPAGATION_WINDOW), is_unusable: true };
        }
        let by_neighbor = self.neighbors.verdict(failed);
        let by_message = retry::passing_condition(code, message);
        let mut retry = match retry::verdict(mutation, code, message, false) {
            Retry::No => by_role.retry,
            retry => retry,
        };
        retry = retry.or_longer(by_neighbor).or_longer(by_message);
        if retry == Retry::No
            && self.neighbors.blames_a_new_resource(failed)
            && sibling.is_some_and(Sibling::wait_for_others)
        {
            retry = Retry::Within(PROPAGATION_WINDOW);
        }

        let policy = Policy::of(retry, code, message)?;
        if policy != Policy::Wait && by_role.retry == Retry::No && self.denies_caller(message) {
            return None;
        }

        // A collision has created nothing, and a read may still find the resource that this run deleted.
        if failure.is_collision() && by_neighbor != Retry::No {
            return Some((policy, Precondition::None));
        }

        let (Mutation::Create { desired }, Some(reported)) = (mutation, failure.resource(free_identifier)) else {
            return Some((policy, Precondition::None));
        };
        let desired = model::parse(desired).ok()?;
        // The first verdict assumed that nothing was created. This one allows for a resource that may exist.
        if retry::verdict(mutation, code, message, true) != Retry::No {
            return Some((policy, self.unless_created(operation, reported, &desired, free_identifier)));
        }

        // An unusable role or a busy parent fails before anything is created, and an explicit name cannot be duplicated.
        // In other cases, including a mere mention of permissions, a resource that a read does not find may only be not
        // visible yet.
        let is_safe = by_role.is_unusable
            || by_message != Retry::No
            || contains_any(message, ROLE_NOT_PROPAGATED)
            || is_explicit(&reported.identifier, &desired);
        if is_safe { Some((policy, Precondition::NotFound(reported.identifier))) } else { None }
    }

    /// Reads the resource of a precondition, and returns whether that is met.
    pub(in crate::cloud_control) async fn is_met(
        &self,
        operation: &Operation<'_>,
        precondition: &Precondition,
    ) -> bool {
        match precondition {
            Precondition::None => true,
            Precondition::NotFoundOrUnknown(id) => !matches!(self.read_once(operation, id).await, Ok(Some(_))),
            Precondition::NotFound(id) => self.read_once(operation, id).await == Ok(None),
        }
    }

    /// A handler can be throttled after it has created the resource.
    fn unless_created(
        &self,
        operation: &Operation<'_>,
        reported: ReportedResource,
        desired: &Json,
        free_identifier: Option<&str>,
    ) -> Precondition {
        if self.claim(operation, &reported, desired, free_identifier) == Provenance::Ours {
            Precondition::NotFoundOrUnknown(reported.identifier)
        } else {
            Precondition::None
        }
    }

    fn denies_caller(&self, message: &str) -> bool {
        denied_principal(message).is_some_and(|principal| self.location.caller.as_deref() == Some(principal))
    }

    /// Decides whether a recent write of this process to IAM can explain the failure.
    fn role_verdict(&self, failed: FailedRequest<'_>) -> ByRole {
        let FailedRequest { mutation, code, message, started, .. } = failed;
        let unrelated = ByRole { retry: Retry::No, is_unusable: false };
        let (Mutation::Create { desired: document } | Mutation::Update { patch: document, .. }) = mutation else {
            return unrelated;
        };
        if !self.new_roles.any(started) {
            return unrelated;
        }

        // The caller is often unknown, or handlers run as `roleArn`. In either case, only a change of the denied principal
        // or of a policy can help. The exception is the assumption of a role, which its own trust policy decides.
        if let Some(principal) = denied_principal(message)
            && !contains_any(message, ASSUME_ROLE_DENIED)
        {
            let is_new = self.new_roles.named_in(principal, started);
            if !is_new && !self.new_roles.has_policy(started) {
                return unrelated;
            }
            let retry = retry::involves_new_role(mutation, code, message, RoleMention::Error);
            // The caller can be denied a handler's later call, after the resource was created.
            return ByRole { retry, is_unusable: retry != Retry::No && is_new && !self.denies_caller(message) };
        }

        let mention = [(message, RoleMention::Error), (document, RoleMention::Request)]
            .into_iter()
            .find_map(|(text, mention)| self.new_roles.named_in(text, started).then_some(mention));
        let retry = match (retry::blames_a_new_role(mutation, code, message), mention) {
            (Retry::No, Some(mention)) => retry::involves_new_role(mutation, code, message, mention),
            (retry, _) => retry,
        };
        ByRole { retry, is_unusable: retry != Retry::No && mention.is_some() }
    }
}
