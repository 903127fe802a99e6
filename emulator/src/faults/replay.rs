//! Converts a call log into rules that reproduce its faults.

use serde::Deserialize;
use serde_json::Value;

use super::action::Action;
use super::rule::{Operations, Per, Rule, Selector};
use crate::codec::typed;

/// A fault decision in a log entry.
#[derive(Deserialize)]
struct Logged {
    rule: String,
    subject: String,
    occurrence: u64,
    then: Action,
}

/// Builds rules that repeat the logged decisions on a fresh emulator that has the same seed and receives the same
/// calls, in any order.
pub(crate) fn rules_from_log(entries: &[Value]) -> Result<Vec<Rule>, String> {
    let mut rules: Vec<Rule> = Vec::new();
    for (index, entry) in entries.iter().enumerate() {
        let Some(decisions) = entry.get("decisions") else { continue };
        let decisions: Vec<Logged> =
            typed::deserialize(decisions).map_err(|error| format!("entry {index}: decisions: {error}"))?;
        let operation = entry.get("operation").and_then(Value::as_str).unwrap_or_default();
        let operation = Operations::of(&[operation]).map_err(|reason| format!("entry {index}: {reason}"))?;
        for Logged { rule, subject, occurrence, then } in decisions {
            let when = Selector {
                operation: operation.clone(),
                subject: Some(subject),
                nth: Some(occurrence),
                per: Per::Subject,
                ..Selector::default()
            };
            rules.push(Rule { id: Some(format!("{rule}/{}", rules.len() + 1)), when, then });
        }
    }
    Ok(rules)
}
