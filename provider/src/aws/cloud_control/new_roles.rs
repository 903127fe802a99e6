//! IAM roles and other principals that this process created or changed so recently that services may not see them yet.

use std::collections::HashMap;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use serde_json::Value as Json;
use tokio::time::Instant;

/// How long a principal counts as new.
const MAX_AGE: Duration = Duration::from_secs(120);

/// The time of the last change, by the principal's name.
#[derive(Debug, Default)]
pub(super) struct NewRoles(Mutex<HashMap<String, Instant>>);

impl NewRoles {
    /// Records a write of any IAM resource. Each part of its identifier and each of its `Roles` counts as a principal.
    pub(super) fn record(&self, type_name: &str, identifier: &str, desired: &Json) {
        if !type_name.starts_with("AWS::IAM::") {
            return;
        }
        let attached = desired.get("Roles").and_then(Json::as_array).into_iter().flatten().filter_map(Json::as_str);
        let names = identifier.split('|').chain(attached).filter_map(|name| name.rsplit('/').next());
        self.names().extend(names.filter(|name| !name.is_empty()).map(|name| (name.to_owned(), Instant::now())));
    }

    /// Whether any principal is new.
    pub(super) fn any(&self) -> bool {
        self.names().values().any(|changed| changed.elapsed() < MAX_AGE)
    }

    /// Whether a message or JSON document refers to a new principal, by name or by ARN.
    pub(super) fn named_in(&self, text: &str) -> bool {
        let names = self.names();
        let is_new = |name: &str| names.get(name).is_some_and(|changed| changed.elapsed() < MAX_AGE);
        let words = text.split(|c: char| !c.is_ascii_alphanumeric() && !"_+=,.@-:/".contains(c));
        words.map(|word| word.trim_end_matches(['.', ',', ':'])).any(|word| {
            let is_principal_arn = word.contains(":iam::") || word.contains(":sts::");
            if is_principal_arn { word.split(['/', ',']).any(is_new) } else { is_new(word) }
        })
    }

    fn names(&self) -> MutexGuard<'_, HashMap<String, Instant>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
