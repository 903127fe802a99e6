//! Accounts for each selected type as searched, partly searched or not searched.

use std::collections::HashSet;

use serde::Serialize;

use super::Discovery;
use super::cause::Cause;
use super::found;
use super::problem::Subject;

const BLIND_SPOTS: &str = include_str!("../../data/blind-spots.tsv");
/// The longest chain of parents that is followed.
const MAX_DEPTH: usize = 6;

#[derive(Debug, Clone, Copy, PartialEq, Serialize)]
pub(super) enum Status {
    #[serde(rename = "searched")]
    Full,
    #[serde(rename = "partly searched")]
    Partly,
    #[serde(rename = "not searched")]
    Skipped,
}

#[derive(Serialize)]
pub(super) struct Coverage {
    pub r#type: &'static str,
    pub status: Status,
    pub reason: Option<String>,
    /// The gap is permanent, and no other line of the table accounts for it.
    #[serde(skip)]
    pub needs_a_line: bool,
}

impl Discovery {
    pub(super) fn coverage(&self) -> Vec<Coverage> {
        let seen: HashSet<_> = self.records.iter().map(|it| it.found.type_name()).collect();
        self.selection.types.union(&self.selection.unsupported).map(|name| self.coverage_of(name, &seen, 0)).collect()
    }

    fn coverage_of(&self, name: &'static str, seen: &HashSet<&str>, depth: usize) -> Coverage {
        let gap = |status, reason: &str, needs_a_line| Coverage {
            r#type: name,
            status,
            reason: Some(reason.to_owned()),
            needs_a_line,
        };
        let Some(sources) = self.plan.sources.get(name) else {
            let reason = match () {
                () if self.selection.unsupported.contains(name) => "Cloud Control does not manage it",
                () if self.plan.on_request.contains(&name) => "it is searched only if `--type` names it",
                () if self.plan.unlisted.contains(&name) => "it cannot be listed",
                () => "the region does not offer it",
            };
            return gap(Status::Skipped, reason, self.selection.named_types.contains(name));
        };

        let status = if seen.contains(name) { Status::Partly } else { Status::Skipped };
        let problems = self.problems.iter().filter(|it| it.subject == Subject::Type(name));
        if let Some(problem) = problems.max_by_key(|it| it.cause.is_permanent()) {
            let needs_a_line = problem.cause.is_permanent() && problem.cause != Cause::Unavailable;
            return gap(status, &problem.reason(), needs_a_line);
        }
        if let Some(cause) = &self.stopped {
            return gap(status, &format!("the search stopped early: {cause}"), false);
        }

        let has_type = |types: &str| types.split(' ').any(|it| name.strip_prefix("AWS::") == Some(it));
        let mut blind_spots = found::rows(BLIND_SPOTS);
        if let Some([_, reason, _]) = blind_spots.find(|[types, _, except]| has_type(types) && *except != self.region) {
            return gap(Status::Partly, reason, true);
        }

        let parents = sources.iter().filter_map(|it| it.parent);
        let mut parents = parents.filter(|it| *it != name && depth < MAX_DEPTH && self.plan.sources.contains_key(it));
        match parents.find(|it| self.coverage_of(it, seen, depth + 1).status != Status::Full) {
            Some(parent) => gap(status, &format!("it is listed for each {parent}, and some may be missing"), false),
            None => Coverage { r#type: name, status: Status::Full, reason: None, needs_a_line: false },
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_row_names_known_types() {
        for name in found::rows::<3>(BLIND_SPOTS).flat_map(|[types, ..]| types.split(' ')) {
            assert!(generated::resource_by_cfn(&format!("AWS::{name}")).is_some(), "{name}");
        }
    }
}
