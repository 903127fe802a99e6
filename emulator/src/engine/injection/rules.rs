//! Tracks the active fault rules and decides which of them fire on a call.
//!
//! A probabilistic decision depends only on the seed, the rule, the call's content and how often that content has
//! occurred. Per-rule counts, time windows and rates also depend on the order or timing of calls.

use std::collections::HashMap;

use serde::{Deserialize, Serialize};

use super::Subject;
use super::token_bucket::Buckets;
use crate::clock::unix_millis;
use crate::engine::store::Txn;
use crate::entropy::{Digest, Entropy, digest};
use crate::faults::action::{Action, Throttling};
use crate::faults::stage::Stage;
use crate::faults::{Per, Rule, RuleId};

/// The active rules, persisted with the state.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Rules {
    list: Vec<ActiveRule>,
    /// The number of calls to `add`, used for default ids.
    added: u64,
    /// Occurrences of each call content at each stage, and the firings of per-subject rules with `times`. Persisted as
    /// separate records.
    #[serde(skip)]
    pub(crate) seen: HashMap<Digest, u64>,
    /// Restored counters whose rules have not been loaded yet.
    #[serde(skip)]
    counts: HashMap<RuleId, Count>,
    /// Not persisted: buckets are full after a restart.
    #[serde(skip)]
    buckets: Buckets,
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct ActiveRule {
    pub(crate) id: RuleId,
    pub(crate) rule: Rule,
    /// Whether the rule comes from the profile or other start-up options rather than the admin API.
    pub(crate) is_of_profile: bool,
    /// The time at which the rule was added, in milliseconds.
    since: u64,
    /// Persisted as a separate record.
    #[serde(skip)]
    pub(crate) count: Count,
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Count {
    pub(crate) matched: u64,
    pub(crate) fired: u64,
}

/// A record of a rule firing, sufficient to replay it.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct Decision {
    pub(crate) rule: RuleId,
    /// The digest of the call's content.
    pub(crate) subject: Digest,
    /// The occurrence of that content, starting at 1.
    pub(crate) occurrence: u64,
    pub(crate) then: Action,
}

impl Rules {
    pub(crate) fn all(&self) -> &[ActiveRule] {
        &self.list
    }

    /// Appends a rule. Fails if its id is in use.
    pub(crate) fn add(&mut self, rule: Rule, now: u64) -> Result<RuleId, String> {
        self.added += 1;
        let id = RuleId::new(&rule.id.clone().unwrap_or_else(|| format!("rule-{}", self.added)));
        if self.list.iter().any(|active| active.id == id) {
            return Err(format!("rule {id} already exists"));
        }
        self.list.push(ActiveRule { id: id.clone(), rule, is_of_profile: false, since: now, count: Count::default() });
        Ok(id)
    }

    /// Removes one rule or all rules, and returns the number removed.
    pub(crate) fn remove(&mut self, id: Option<&RuleId>) -> usize {
        let before = self.list.len();
        self.list.retain(|active| id.is_some_and(|id| active.id != *id));
        before - self.list.len()
    }

    /// Replaces the rules from the profile and other start-up options, which precede all others. An unchanged rule
    /// keeps its counters, and any other rule with one of their ids is removed.
    pub(crate) fn set_profile_rules(&mut self, wanted: Vec<(RuleId, Rule)>, now: u64) {
        let mut known = std::mem::take(&mut self.list);
        for (id, rule) in wanted {
            let at = known.iter().position(|active| active.is_of_profile && active.id == id && active.rule == rule);
            let fresh = || ActiveRule {
                id: id.clone(),
                rule: rule.clone(),
                is_of_profile: true,
                since: now,
                count: Count::default(),
            };
            let active = at.map_or_else(fresh, |at| known.remove(at));
            self.list.push(active);
        }
        let is_taken = |id: &RuleId, list: &[ActiveRule]| list.iter().any(|active| active.id == *id);
        let others: Vec<ActiveRule> =
            known.into_iter().filter(|active| !active.is_of_profile && !is_taken(&active.id, &self.list)).collect();
        self.list.extend(others);
    }

    pub(crate) fn reset_counts(&mut self) {
        self.list.iter_mut().for_each(|active| active.count = Count::default());
        self.seen.clear();
        self.buckets = Buckets::default();
    }

    pub(crate) fn count(&self, id: &RuleId) -> Option<Count> {
        self.list.iter().find(|active| active.id == *id).map(|active| active.count)
    }

    /// Restores a rule's counters, which are loaded before the rules.
    pub(crate) fn restore_count(&mut self, id: &str, count: Count) {
        self.counts.insert(RuleId::new(id), count);
    }

    /// Restores the persisted rules and attaches their counters.
    pub(crate) fn restore(&mut self, stored: Rules) {
        self.list = stored.list;
        self.added = stored.added;
        for active in &mut self.list {
            active.count = self.counts.remove(&active.id).unwrap_or_default();
        }
    }
}

/// A rule that fires on the current call.
pub(super) struct Fired {
    pub(super) id: RuleId,
    pub(super) then: Action,
    /// Randomness for the action.
    pub(super) entropy: Entropy,
}

/// Returns the rules that fire on a call at a stage, in order.
pub(super) fn evaluate(txn: &mut Txn<'_>, stage: Stage, subject: &Subject<'_>) -> Vec<Fired> {
    if txn.rules().list.is_empty() {
        return Vec::new();
    }

    // Move the list out temporarily, so that the transaction can be borrowed mutably.
    let mut list = std::mem::take(&mut txn.rules().list);
    let key = subject.key(stage);
    let matching: Vec<&mut ActiveRule> =
        list.iter_mut().filter(|active| active.matches_call(stage, subject, key)).collect();

    let mut fired = Vec::new();
    if !matching.is_empty() {
        let occurrence = txn.count_subject(key);
        for active in matching {
            let decides_outcome = |fired: &Fired| fired.then.decides_outcome();
            if active.rule.then.decides_outcome() && fired.iter().any(decides_outcome) {
                continue;
            }
            let Some(one) = try_fire(txn, subject, active, (key, occurrence)) else { continue };
            let then = unconditional(&one.then);
            txn.record_decision(Decision { rule: one.id.clone(), subject: key, occurrence, then }, subject);
            fired.push(one);
            if !stage.allows_multiple() {
                break;
            }
        }
    }

    txn.rules().list = list;
    fired
}

impl ActiveRule {
    /// Checks the conditions that do not depend on counters, probability or time.
    fn matches_call(&self, stage: Stage, subject: &Subject<'_>, key: Digest) -> bool {
        let when = &self.rule.when;
        let matches =
            |glob: &Option<crate::faults::Glob>, text: &str| glob.as_ref().is_none_or(|glob| glob.matches(text));
        self.rule.then.applies_at(stage, subject.operation)
            && when.operation.contains(subject.operation)
            && matches(&when.type_name, subject.type_name)
            && matches(&when.identifier, subject.identifier.unwrap_or_default())
            && matches(&when.account, &subject.scope.account)
            && matches(&when.region, &subject.scope.region)
            && when.subject.as_ref().is_none_or(|text| Digest::parse(text) == Some(key))
    }
}

/// Within the rule's time window, counts a match and fires the rule if its remaining conditions hold.
fn try_fire(
    txn: &mut Txn<'_>,
    subject: &Subject<'_>,
    active: &mut ActiveRule,
    (key, occurrence): (Digest, u64),
) -> Option<Fired> {
    let when = &active.rule.when;
    let elapsed_ms = unix_millis(subject.now).saturating_sub(active.since);
    if when.from.is_some_and(|from| elapsed_ms < from.millis())
        || when.until.is_some_and(|until| elapsed_ms >= until.millis())
    {
        return None;
    }

    active.count.matched += 1;
    txn.persist_rule_counters(&active.id);
    let fires_of_subject = crate::entropy::digest(&["fired", active.id.as_str(), &key.to_string()]);
    let (matched, fired) = match when.per {
        Per::Rule => (active.count.matched, active.count.fired),
        Per::Subject => (occurrence, txn.subject_count(fires_of_subject)),
    };
    let is_turn = when.nth.is_none_or(|nth| matched == nth)
        && when.every.is_none_or(|every| every > 0 && matched.is_multiple_of(every))
        && matched > when.after
        && when.times.is_none_or(|times| fired < times);
    if !is_turn {
        return None;
    }

    let seed = txn.core().options.seed.to_string();
    let entropy = Entropy::new(&["fault", &seed, active.id.as_str(), &key.to_string(), &occurrence.to_string()]);
    if !entropy.within("chance").chance(when.probability) || take_token(txn, subject, active) {
        return None;
    }

    if when.per == Per::Subject && when.times.is_some() {
        txn.count_subject(fires_of_subject);
    }
    active.count.fired += 1;
    Some(Fired { id: active.id.clone(), then: active.rule.then.clone(), entropy })
}

/// Takes a token from the bucket of a throttling rule. Returns false if it is empty or the rule has no rate.
fn take_token(txn: &mut Txn<'_>, subject: &Subject<'_>, active: &ActiveRule) -> bool {
    let Action::Throttle(Throttling { rate: Some(rate), burst, .. }) = &active.rule.then else { return false };
    let slot = digest(&[active.id.as_str(), &subject.scope.account, &subject.scope.region, subject.operation]);
    let now = unix_millis(subject.now);
    txn.rules().buckets.take(slot, (*rate, burst.unwrap_or_else(|| Throttling::default_burst(*rate))), now)
}

/// Removes the rate limit from an action, so that a replay does not depend on timing.
fn unconditional(then: &Action) -> Action {
    match then {
        Action::Throttle(throttling) => {
            Action::Throttle(Throttling { message: throttling.message.clone(), ..Throttling::default() })
        }
        other => other.clone(),
    }
}

impl Subject<'_> {
    /// Returns the digest that identifies this call's content at a stage.
    fn key(&self, stage: Stage) -> Digest {
        let content = self.digest.to_string();
        let identifier = self.identifier.unwrap_or_default();
        let (account, region) = (&*self.scope.account, &*self.scope.region);
        digest(&[stage.name(), account, region, self.operation, self.type_name, identifier, &content])
    }
}
