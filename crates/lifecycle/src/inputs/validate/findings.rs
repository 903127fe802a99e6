//! Findings of schemas and rules, and the test for those that the old inputs also have.
//!
//! A finding predicts that a request fails. If the deployed inputs have it, the prediction is wrong, and following its
//! advice could replace the resource. Check therefore omits each finding that the inputs of a deployed or imported
//! resource already had, even if its element has moved in a list.
//!
//! | Step | Reported | With `strictValidation` |
//! |---|---|---|
//! | Create, `--replace`, `replaceWith` | Every finding | Errors |
//! | Update, or the edit that causes a replacement | Findings that the old inputs lack | Errors |
//! | The create of that replacement, or of a dependent | Every finding, because the values are sent again | Warnings |
//! | Any | A runtime date that has passed | Warnings |
//!
//! The warnings about a type that the region lacks and about the size of the inputs follow the same policy.

use std::collections::HashMap;

use crate::model::requests::CheckFailure;

/// A violated constraint. Only the message may be printed; the rest can contain secrets.
pub(super) struct Finding {
    pub(crate) message: CheckFailure,
    /// The problem and the path without indexes, which moving an element does not change.
    pub(crate) identity: String,
    /// The offending value, unless a part of it is unknown. It is empty if the value does not matter.
    pub(crate) value: Option<String>,
    /// Whether it is about a date that has passed. Such a finding always warns and never fails.
    pub(crate) is_dated: bool,
}

/// The findings in the old inputs: the offending values of each [`Finding::identity`].
pub(super) struct Existing(HashMap<String, HashMap<Option<String>, usize>>);

/// Those with and without the secret marks. A secret leaves some keywords undecided, and the program may have removed the mark.
pub(super) struct Deployed(pub(super) [Existing; 2]);

impl Deployed {
    pub(super) fn omit_from(&mut self, findings: &mut Vec<Finding>) {
        findings.retain(|finding| !self.0.each_mut().map(|existing| existing.take(finding)).contains(&true));
    }
}

impl Existing {
    pub(super) fn of(findings: impl IntoIterator<Item = Finding>) -> Self {
        let mut counts = HashMap::<_, HashMap<_, usize>>::new();
        for finding in findings {
            *counts.entry(finding.identity).or_default().entry(finding.value).or_default() += 1;
        }
        Self(counts)
    }

    /// Whether the old inputs have this finding. Each old finding matches only once, so a copy counts as new.
    pub(super) fn take(&mut self, finding: &Finding) -> bool {
        let Some(values) = self.0.get_mut(&finding.identity) else { return false };
        let count = match finding.value {
            Some(_) => values.get_mut(&finding.value),
            // A value that is partly unknown may turn out to be unchanged.
            None => values.values_mut().find(|count| **count > 0),
        };
        let Some(count) = count.filter(|count| **count > 0) else { return false };
        *count -= 1;
        true
    }
}
