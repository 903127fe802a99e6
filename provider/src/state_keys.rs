//! Reserved keys in a resource's stored outputs.

/// The key of the input checkpoint. The engine hides keys that start with two underscores from users.
pub const INPUTS: &str = "__inputs";

/// Marks an imported resource until its first update. Its write-only values are unknown rather than absent.
pub const IMPORTED: &str = "__imported";

/// Marks a checkpoint that an import read from AWS, until an update replaces it with a program's inputs.
pub(crate) const UNCLAIMED: &str = "__unclaimed";

/// Marks a resource whose create failed, until an update has sent its write-only values.
pub(crate) const UNSENT: &str = "__unsent";

/// The key of the record of [`crate::state::last_write`].
pub(crate) const LAST_WRITE: &str = "__lastWrite";

/// The inputs of the physical resources that updates of a custom resource replaced, by physical id, until their deletion.
pub(crate) const REPLACED: &str = "__replaced";

/// The updates of a custom resource that failed or have no response, and the physical resources that they named.
pub(crate) const UNFINISHED: &str = "__unfinished";

/// Whether the value under this key is wrapped as a secret by convention, so that only the marks inside it count.
pub(crate) fn is_envelope(key: &str) -> bool {
    [INPUTS, LAST_WRITE, REPLACED, UNFINISHED].contains(&key)
}
