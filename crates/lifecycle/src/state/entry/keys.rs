//! The hidden keys, which `docs/dev/stored-state.md` describes. Their spelling never changes.

pub(super) const INPUTS: &str = "__inputs";
pub(super) const IMPORTED: &str = "__imported";
/// Also a key of the engine's inputs.
pub(super) const UNCLAIMED: &str = "__unclaimed";
pub(super) const UNSENT: &str = "__unsent";
pub(super) const PROGRAM_VALUES: &str = "__originals";
pub(super) const GUARDED: &str = "__guarded";
pub(super) const DRIFT_NOTE: &str = "__drift";
pub(super) const LAST_WRITE: &str = "__lastWrite";
pub(super) const EXPECTED: &str = "__expected";
pub(super) const UNAPPLIED: &str = "__ignored";
pub(super) const WRITTEN: &str = "__written";
pub(super) const ORIGINS: &str = "__foreign";
pub(super) const PENDING: &str = "__pending";
pub(super) const CREATED: &str = "__created";
pub(super) const DEFAULT_TAGS: &str = "__defaultTags";
pub(super) const OWNERSHIP: &str = "__shared";

pub(super) const REGION: &str = "__region";
pub(super) const STACK: &str = "__stack";
pub(super) const ACCOUNT: &str = "__account";
pub(super) const PREDECESSORS: &str = "__previous";
pub(super) const SPENT: &str = "__spent";
pub(super) const SINCE: &str = "__since";
pub(super) const FORCE_DESTROY: &str = "__forceDestroy";
pub(super) const MARKED: &str = "__marked";
pub(super) const ASSUMED: &str = "__assumed";

/// A key of the engine's inputs, and after a failed write also of the outputs.
pub(super) const SCHEMA: &str = "__schema";
/// Starts a key of the engine's inputs.
pub(super) const LISTED: &str = "__listed";

/// The inputs of the physical resources that updates of a custom resource replaced, by physical id, until their deletion.
pub const REPLACED: &str = "__replaced";

/// The updates of a custom resource that failed or have no response, and the physical resources that they named.
pub const UNFINISHED: &str = "__unfinished";

/// Whether the value under this key is wrapped as a secret by convention, so that only the marks inside it count.
pub fn is_envelope(key: &str) -> bool {
    matches!(
        key,
        INPUTS | LAST_WRITE | EXPECTED | PROGRAM_VALUES | DRIFT_NOTE | ORIGINS | PREDECESSORS | REPLACED | UNFINISHED
    )
}
