//! Manages fault rules at run time and controls requests manually.

use serde::Serialize;
use serde_json::Value;

use super::{Admin, AdminError, RequestView};
use crate::api::handler_error::HandlerErrorCode;
use crate::engine::lifecycle;
use crate::engine::store::Status;
use crate::faults::{Rule, RuleId, replay, unreachable_rules};

/// An active fault rule with its counters.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct RuleView {
    /// The rule's name in logs.
    pub id: RuleId,
    /// The rule.
    #[serde(flatten)]
    pub rule: Rule,
    /// Whether the rule was configured at start-up rather than added through the admin API.
    #[serde(rename = "ofProfile")]
    pub is_of_profile: bool,
    /// The number of matching calls that reached the rule, before probability and count conditions.
    pub matched: u64,
    /// The number of times the rule fired.
    pub fired: u64,
}

/// A manual action on an unfinished request.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RequestAction {
    /// Finishes the request now, overriding a planned failure. It can still fail, for example on a duplicate name,
    /// and one that is being cancelled ends as cancelled.
    Complete,
    /// Fails the request with this code and message. Without a message, the code's default is used.
    Fail(HandlerErrorCode, Option<String>),
    /// Lets a stuck request continue as planned.
    Release,
}

impl Admin {
    /// Appends a fault rule.
    ///
    /// # Errors
    ///
    /// [`AdminError::Taken`] if its id is in use; [`AdminError::Invalid`] if it is invalid.
    pub fn add_rule(&self, rule: Rule) -> Result<RuleId, AdminError> {
        self.add_rules(vec![rule]).map(|ids| ids.into_iter().next().unwrap_or_else(|| RuleId::new("")))
    }

    /// Appends fault rules atomically.
    ///
    /// # Errors
    ///
    /// See [`Admin::add_rule`].
    pub fn add_rules(&self, rules: Vec<Rule>) -> Result<Vec<RuleId>, AdminError> {
        for (index, rule) in rules.iter().enumerate() {
            let name = || rule.id.clone().unwrap_or_else(|| format!("number {}", index + 1));
            rule.check().map_err(|reason| AdminError::Invalid { reason: format!("rule {}: {reason}", name()) })?;
        }
        let mut txn = self.core.txn();
        let now = txn.now_ms();
        let mut added = Vec::new();
        for rule in rules {
            match txn.rules().add(rule, now) {
                Ok(id) => added.push(id),
                Err(reason) => {
                    added.iter().for_each(|id| {
                        txn.rules().remove(Some(id));
                    });
                    return Err(AdminError::Taken { reason });
                }
            }
        }
        txn.persist_rules();
        // Overwrite the persisted counters of any earlier rule with the same id.
        added.iter().for_each(|id| txn.persist_rule_counters(id));
        Ok(added)
    }

    /// Returns a warning for each rule that can never fire, because no type matches or its action does not apply to its
    /// operations. A rule without an id is identified by its 1-based position.
    pub fn unreachable_rules(&self, rules: &[Rule]) -> Vec<String> {
        let names: Vec<String> =
            (1..).zip(rules).map(|(position, rule)| rule.id.clone().unwrap_or_else(|| format!("{position}"))).collect();
        let named = names.iter().map(String::as_str).zip(rules);
        unreachable_rules::warnings(&self.core.library(), named)
    }

    /// Returns the active rules in evaluation order.
    pub fn rules(&self) -> Vec<RuleView> {
        let mut txn = self.core.txn();
        let all = txn.rules().all().iter().map(|active| RuleView {
            id: active.id.clone(),
            rule: active.rule.clone(),
            is_of_profile: active.is_of_profile,
            matched: active.count.matched,
            fired: active.count.fired,
        });
        all.collect()
    }

    /// Removes one rule, or all rules if `id` is `None`. Returns the number removed.
    pub fn remove_rules(&self, id: Option<&RuleId>) -> usize {
        let mut txn = self.core.txn();
        let before: Vec<RuleId> = txn.rules().all().iter().map(|active| active.id.clone()).collect();
        let removed = txn.rules().remove(id);
        if removed > 0 {
            txn.persist_rules();
            before.iter().for_each(|id| txn.persist_rule_counters(id));
        }
        removed
    }

    /// Adds rules that reproduce the faults recorded in call log entries.
    ///
    /// # Errors
    ///
    /// [`AdminError::Invalid`] for a malformed entry; otherwise see [`Admin::add_rules`].
    pub fn replay(&self, entries: &[Value]) -> Result<Vec<RuleId>, AdminError> {
        let rules = replay::rules_from_log(entries).map_err(|reason| AdminError::Invalid { reason })?;
        self.add_rules(rules)
    }

    /// Completes, fails or releases an unfinished request.
    ///
    /// # Errors
    ///
    /// [`AdminError::NotFound`] for an unknown token; [`AdminError::Impossible`] if the request has finished, or on an
    /// attempt to fail one that is being cancelled.
    pub fn drive(&self, token: &str, action: &RequestAction) -> Result<RequestView, AdminError> {
        let mut txn = self.core.txn();
        let missing = || AdminError::NotFound { what: format!("request {token}") };
        let request = txn.request(token).ok_or_else(missing)?;
        if request.status.is_final() {
            let reason = format!("request {token} has ended with {}", request.status.name());
            return Err(AdminError::Impossible { reason });
        }
        if let (Status::CancelInProgress, RequestAction::Fail(..)) = (request.status, action) {
            let reason = format!("request {token} is being cancelled; it can be completed but not failed");
            return Err(AdminError::Impossible { reason });
        }
        let parsed_token = request.token;
        match action {
            RequestAction::Release => lifecycle::release(&mut txn, parsed_token),
            RequestAction::Complete => lifecycle::complete(&mut txn, parsed_token, None),
            RequestAction::Fail(code, message) => {
                lifecycle::complete(&mut txn, parsed_token, Some((*code, message.clone())))
            }
        }
        let request = txn.request_at(parsed_token).ok_or_else(missing)?;
        Ok(self.request_view(request, txn.now()))
    }
}
