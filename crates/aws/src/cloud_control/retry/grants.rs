//! Denials that a new grant can explain, even if this process has not written it.
//!
//! Most programs make their roles and policies with the `aws` provider, so [`super::new_roles`] never sees them. Two
//! denials are retried anyway: that of a role which the resource itself uses, and that of a type whose access a policy
//! outside IAM decides. Any other denial of the caller is final.

use std::collections::HashMap;
use std::sync::{Mutex, MutexGuard, PoisonError};

use lifecycle::cloud::{Ending, denied_principal, is_denial_reported};
use lifecycle::model::writes;
use value::{Map, Value};

use super::neighbors::FailedRequest;
use crate::cloud_control::api::{Api, Mutation};
use crate::cloud_control::client::Client;
use crate::cloud_control::model;
use crate::cloud_control::retry::{self, Retry, RoleMention};

#[derive(Debug, Default)]
pub(crate) struct Grants {
    /// The provider's `roleArn`, as which the handlers run.
    handler_role: Option<Role>,
    /// The roles in the inputs of each update, by URN. Its patch omits those that have not changed.
    updated: Mutex<HashMap<String, Vec<Role>>>,
}

impl Grants {
    fn updated(&self) -> MutexGuard<'_, HashMap<String, Vec<Role>>> {
        self.updated.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[derive(Debug, Clone)]
struct Role {
    /// `None` for a role that is given by name.
    account: Option<String>,
    name: String,
}

impl Role {
    /// Parses the ARN of a role, `…:role/PATH/NAME`, or of one of its sessions, `…:assumed-role/NAME/SESSION`.
    fn of_arn(arn: &str) -> Option<Self> {
        let mut fields = arn.strip_prefix("arn:")?.splitn(5, ':').skip(1);
        let (service, account, resource) = (fields.next()?, fields.nth(1)?, fields.next()?);
        let name = match (service, resource.split_once('/')?) {
            ("iam", ("role", path)) => path.rsplit('/').next()?,
            ("sts", ("assumed-role", session)) => session.split('/').next()?,
            _ => return None,
        };
        Some(Self { account: Some(account.to_owned()), name: name.to_owned() })
    }

    fn is(&self, other: &Self) -> bool {
        let accounts = self.account.as_ref().zip(other.account.as_ref());
        self.name.eq_ignore_ascii_case(&other.name) && accounts.is_none_or(|(one, other)| one == other)
    }
}

/// Adds the role ARNs at any depth of the property `name`, and the names in properties such as `role` or `RoleName`.
fn collect_roles(name: &str, value: &Value, roles: &mut Vec<Role>) {
    let ends_with = |end: &str| {
        let start = name.len().checked_sub(end.len());
        start.and_then(|start| name.get(start..)).is_some_and(|rest| rest.eq_ignore_ascii_case(end))
    };
    match value.unsecret() {
        Value::String(text) if text.starts_with("arn:") => roles.extend(Role::of_arn(text)),
        Value::String(text) if ends_with("role") || ends_with("rolename") => {
            roles.push(Role { account: None, name: text.clone() });
        }
        Value::Array(items) => items.iter().for_each(|item| collect_roles(name, item, roles)),
        Value::Object(members) => members.iter().for_each(|(name, member)| collect_roles(name, member, roles)),
        _ => {}
    }
}

impl<A: Api> Client<A> {
    /// Sets the provider's `roleArn`.
    pub fn with_handler_role(mut self, arn: Option<&str>) -> Self {
        self.grants.handler_role = arn.and_then(Role::of_arn);
        self
    }

    /// Records the roles in the inputs of the update that follows.
    pub fn note_roles(&self, urn: &str, inputs: &Map) {
        let mut roles = Vec::new();
        inputs.iter().for_each(|(name, input)| collect_roles(name, input, &mut roles));
        match roles.is_empty() {
            true => self.grants.updated().remove(urn),
            false => self.grants.updated().insert(urn.to_owned(), roles),
        };
    }

    /// Returns the policy for a denial that may end when a grant has spread.
    pub(in crate::cloud_control) async fn grant_verdict(&self, failed: FailedRequest<'_>, ending: Ending) -> Retry {
        let FailedRequest { operation, mutation, code, message, .. } = failed;
        // Cloud Control denies its own API by IAM alone, before a handler runs.
        let is_data_access = matches!(ending, Ending::Failed(_))
            && writes::has_data_access_policy(operation.type_name)
            && is_denial_reported(message);
        let retry = retry::involves_new_role(mutation, code, message, RoleMention::Error);
        if retry != Retry::No && (is_data_access || self.denies_own_role(failed).await) { retry } else { Retry::No }
    }

    /// Whether the denied identity is a role in the resource's inputs, and not one as which the request itself runs.
    async fn denies_own_role(&self, failed: FailedRequest<'_>) -> bool {
        let Some(denied) = denied_principal(failed.message).and_then(Role::of_arn) else { return false };
        let is_denied = |role: &Role| role.is(&denied);
        if !self.roles_of(failed).iter().any(is_denied) || self.grants.handler_role.as_ref().is_some_and(is_denied) {
            return false;
        }

        // Explicit providers skip the call to STS by default. If it fails, the worst outcome of a retry is a later error.
        let caller = match &self.location.caller {
            Some(caller) => Some(caller.as_str()),
            None => self.cancellation.run_until_cancelled(self.names.caller()).await.flatten(),
        };
        !caller.and_then(Role::of_arn).as_ref().is_some_and(is_denied)
    }

    fn roles_of(&self, failed: FailedRequest<'_>) -> Vec<Role> {
        match failed.mutation {
            Mutation::Create { desired } => {
                let mut roles = Vec::new();
                collect_roles("", &value::json::from_json(&model::parse(desired).unwrap_or_default()), &mut roles);
                roles
            }
            Mutation::Update { .. } => self.grants.updated().get(failed.operation.urn).cloned().unwrap_or_default(),
            Mutation::Delete { .. } => Vec::new(),
        }
    }
}
