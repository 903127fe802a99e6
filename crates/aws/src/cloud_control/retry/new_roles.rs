//! IAM roles and other principals that this process created or changed so recently that services may not see them yet.

use std::collections::HashMap;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use lifecycle::model::row_paths::POLICY_ROLES;
use serde_json::Value as Json;
use tokio::time::Instant;

/// How long before an operation a change counts as recent. It then stays so, or it would end a retry window early.
const MAX_AGE: Duration = Duration::from_secs(120);

#[derive(Debug, Default)]
pub(crate) struct NewRoles(Mutex<Changes>);

#[derive(Debug, Default)]
struct Changes {
    /// The time of the last change, by the principal's name.
    names: HashMap<String, Instant>,
    /// The time of the last change of a policy or a group, which can grant permissions to any principal.
    policy: Option<Instant>,
}

impl NewRoles {
    /// Records a write of any IAM resource. Each part of its identifier and each of its `Roles` counts as a principal.
    pub(crate) fn record(&self, type_name: &str, identifier: &str, desired: &Json) {
        let Some(kind) = type_name.strip_prefix("AWS::IAM::") else {
            return;
        };
        let attached =
            desired.get(POLICY_ROLES.path).and_then(Json::as_array).into_iter().flatten().filter_map(Json::as_str);
        let names = identifier.split('|').chain(attached).filter_map(|name| name.rsplit('/').next());
        let now = Instant::now();
        let mut changes = self.changes();
        changes.names.extend(names.filter(|name| !name.is_empty()).map(|name| (name.to_owned(), now)));
        if kind.contains("Policy") || kind.contains("Group") {
            changes.policy = Some(now);
        }
    }

    /// Whether any principal is new to an operation that began at `started`.
    pub(crate) fn any(&self, started: Instant) -> bool {
        self.changes().names.values().any(|changed| is_recent(*changed, started))
    }

    /// Whether a policy or a group is new to such an operation.
    pub(crate) fn has_policy(&self, started: Instant) -> bool {
        self.changes().policy.is_some_and(|changed| is_recent(changed, started))
    }

    /// Whether a message or JSON document refers to a new principal, by name or by ARN.
    pub(crate) fn named_in(&self, text: &str, started: Instant) -> bool {
        let changes = self.changes();
        let is_new = |name: &str| changes.names.get(name).is_some_and(|changed| is_recent(*changed, started));
        let words = text.split(|c: char| !c.is_ascii_alphanumeric() && !"_+=,.@-:/".contains(c));
        words.map(|word| word.trim_end_matches(['.', ',', ':'])).any(|word| {
            let is_principal_arn = word.contains(":iam::") || word.contains(":sts::");
            if is_principal_arn { word.split(['/', ',']).any(is_new) } else { is_new(word) }
        })
    }

    fn changes(&self) -> MutexGuard<'_, Changes> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn is_recent(changed: Instant, started: Instant) -> bool {
    changed + MAX_AGE > started
}
