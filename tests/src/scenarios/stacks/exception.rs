//! The exceptions to the invariants, and how many histories may need each.
//!
//! | Invariant | Exceptions |
//! |---|---|
//! | No `up` deletes a store without a consent for that record | `UnfinishedStore`; `UncheckedRun` only in `pulumi-session` |
//! | Only an `up` is refused, and only for a resource that exists and holds data | |
//! | A pasted consent ends its refusal, and the step that keeps the data keeps it | |
//! | A run deletes only what its preview showed, and touches nothing foreign or of another account | |
//! | A replacement has a cause: a create-only value, a replaced parent, an option or a revert, but never a region | |
//! | A new resource is in its provider's region, and only a forced replacement moves one | |
//! | A change of region or version alone fails no run | |
//! | No resource is left outside the state | `Retained`, `SkippedDelete`, `ChildOfRestored`, `KilledCreate` |
//! | The advice gets a program deployed | `NameTaken` |
//! | The last program that deployed deploys again as it is | `RevertNeeds*` |
//! | A revert keeps each resource that holds data or has an explicit name | `RevertOf*`, `RevertWithoutRecord`, `RevertWithConsent` |
//! | A run without a refresh reverts no manual change | `ImportResetsChange`, `FinishedCreateResetsChange` |
//! | After a successful run, each resource exists with the program's value | `ImportedValueStays`, `KilledUpdate` |
//! | A history without faults has no warning about recovery | `WarningAboutRetained` |
//!
//! `oracle` and `session` have the exact condition of each exception.

use serde::{Deserialize, Serialize};

/// The percentage of histories that may end early.
pub(super) const EARLY_END_CAP: f64 = 0.5;

/// An outcome that the engine makes unavoidable, or that the design accepts.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Exception {
    UnfinishedStore,
    UncheckedRun,
    Retained,
    SkippedDelete,
    ChildOfRestored,
    KilledCreate,
    KilledUpdate,
    NameTaken,
    RevertNeedsConsent,
    RevertNeedsRefresh,
    RevertNeedsImport,
    RevertNeedsRegion,
    RevertNeedsStep,
    RevertOfForcedReplacement,
    RevertOfAlias,
    RevertWithoutRecord,
    RevertWithConsent,
    ImportResetsChange,
    FinishedCreateResetsChange,
    ImportedValueStays,
    WarningAboutRetained,
}

/// Each exception, the percentage of histories that may need it, and its description.
pub(super) const EXCEPTIONS: [(Exception, f64, &str); 21] = [
    (Exception::UnfinishedStore, 2.0, "an `up` deletes a store whose create never finished, without a consent"),
    (Exception::UncheckedRun, 1.0, "without the real CLI, an `up` that checks no resource deletes a store unasked"),
    (Exception::Retained, 33.0, "`retainOnDelete` leaves a resource outside the state"),
    (Exception::SkippedDelete, 0.5, "a resource with `deletedWith` leaves the state before the other is deleted"),
    (Exception::ChildOfRestored, 0.3, "a resource with `deletedWith` stays when the other is taken back"),
    (Exception::KilledCreate, 4.0, "a killed create is not resumed without the journal, or by another program"),
    (Exception::KilledUpdate, 1.0, "a value that a killed update has added stays"),
    (Exception::NameTaken, 2.0, "the program needs a name that someone else has"),
    (Exception::RevertNeedsConsent, 15.0, "a revert needs a consent for a resource that a failed run has created"),
    (Exception::RevertNeedsRefresh, 2.0, "a revert needs `--refresh`"),
    (Exception::RevertNeedsImport, 3.5, "a revert needs an import"),
    (Exception::RevertNeedsRegion, 0.5, "a revert needs another region, or a move"),
    (Exception::RevertNeedsStep, 2.5, "a revert needs another step that an error advises"),
    (Exception::RevertOfForcedReplacement, 1.0, "a revert loses the original of a forced replacement"),
    (Exception::RevertOfAlias, 0.5, "a revert loses a resource that an alias has renamed, if no name collides"),
    (
        Exception::RevertWithoutRecord,
        0.3,
        "a revert loses an original whose record a refresh has dropped, with a warning",
    ),
    (
        Exception::RevertWithConsent,
        0.5,
        "a revert loses a store in one of those three ways, because its consent is set",
    ),
    (Exception::ImportResetsChange, 1.0, "an imported resource gets the program's values"),
    (Exception::FinishedCreateResetsChange, 1.0, "the run that finishes a failed create applies every input"),
    (Exception::ImportedValueStays, 0.5, "an imported value that no program has repeated stays"),
    (Exception::WarningAboutRetained, 2.5, "a warning names a resource that `retainOnDelete` has left"),
];

impl Exception {
    /// The name in saved histories.
    pub(super) fn name(self) -> String {
        serde_json::json!(self).as_str().unwrap_or_default().to_owned()
    }
}

/// The highest count that a percentage allows. Three standard deviations keep a small run from failing by chance.
#[allow(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "the result is a small positive count")]
pub(super) fn max_count(percentage: f64, histories: usize) -> usize {
    let mean = percentage / 100.0 * histories as f64;
    (mean + 3.0 * (mean * (1.0 - percentage / 100.0)).sqrt()).ceil() as usize
}
