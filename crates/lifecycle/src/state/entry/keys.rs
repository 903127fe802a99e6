//! Reserved keys in a resource's stored outputs. `docs/dev/stored-state.md` describes those of Cloud Control
//! resources. Custom resources define further keys in `resources::custom::state`.
//!
//! Only `state::stored`, `resources::custom::state` and `resources::object::state` may read or write them.

/// The key of the input checkpoint. The engine hides keys that start with two underscores from users.
pub const INPUTS: &str = "__inputs";

/// Marks an import whose write-only values are unknown rather than absent, until its first successful update.
pub const IMPORTED: &str = "__imported";

/// Marks a checkpoint that an import read from AWS, until an update replaces it with a program's inputs.
pub(crate) const UNCLAIMED: &str = "__unclaimed";

/// The inputs whose write-only values may differ from the checkpoint, until an update has sent them.
pub(crate) const UNSENT: &str = "__unsent";

/// The program's version of the inputs in which a refresh has stored a change beside a write-only secret.
pub(crate) const ORIGINALS: &str = "__originals";

/// The inputs in which the last program had a secret, although a refresh has removed it from the checkpoint.
pub(crate) const GUARDED: &str = "__guarded";

/// The note of a refresh about the changes that only a plain refresh accepts.
pub(crate) const DRIFT: &str = "__drift";

/// Starts a key in the engine's inputs, which ends in the number of items that a program has in its shared lists.
pub(crate) const LISTED: &str = "__listed";

/// The key of the record of [`crate::state::last_write`].
pub(crate) const LAST_WRITE: &str = "__lastWrite";

/// The key of the values that a read should return although the outputs lack them.
pub(crate) const EXPECTED: &str = "__expected";

/// The key of the paths whose values AWS ignored in one of our writes.
pub(crate) const IGNORED: &str = "__ignored";

/// Marks a checkpoint whose immutable values a program wrote. A refresh by an earlier provider overwrote them.
pub(crate) const WRITTEN: &str = "__written";

/// The key of the record of [`crate::state::origins`].
pub(crate) const FOREIGN: &str = "__foreign";

/// The key of a write that failed or whose outcome is unknown.
pub(crate) const PENDING: &str = "__pending";

/// The key of the time of a create or import whose identifier another state may have.
pub(crate) const CREATED: &str = "__created";

/// The keys of the default tags that a resource with immutable tags was created with.
pub(crate) const DEFAULT_TAGS: &str = "__defaultTags";

/// The key of the record of [`crate::state::shared_lists`].
pub(crate) const SHARED: &str = "__shared";

/// The region in which a regional resource exists.
pub(crate) const REGION: &str = "__region";

/// A digest of the project's and the stack's name when the resource was first seen in its provider's region.
pub(crate) const STACK: &str = "__stack";

/// The account whose credentials manage the resource.
pub(crate) const ACCOUNT: &str = "__account";

/// The states that this one replaced, while a revert may need them.
pub(crate) const PREVIOUS: &str = "__previous";

/// The consents that were meant for an earlier record with the same inputs.
pub(crate) const SPENT: &str = "__spent";

/// When the stack created a resource that has a class but no [`CREATED`], for the error that asks for consent.
pub(crate) const SINCE: &str = "__since";

/// The `forceDestroy` of a bucket, if a successful write has recorded it as true.
pub(crate) const FORCE_DESTROY: &str = "__forceDestroy";

/// Marks an import whose inputs in the engine had [`UNCLAIMED`], which only a program's inputs can have replaced.
pub(crate) const MARKED: &str = "__marked";

/// The paths of an adopted resource's inputs whose values the first program supplies.
pub(crate) const ASSUMED: &str = "__assumed";

/// The inputs of the physical resources that updates of a custom resource replaced, by physical id, until their deletion.
pub const REPLACED: &str = "__replaced";

/// The updates of a custom resource that failed or have no response, and the physical resources that they named.
pub const UNFINISHED: &str = "__unfinished";

/// The uploads of a `BucketObject`, by which it recognizes its own object.
pub const OBJECT: &str = "__object";

/// Whether an output belongs to the provider rather than to the resource.
pub fn is_reserved(key: &str) -> bool {
    key.starts_with("__")
}

/// Whether the value under this key is wrapped as a secret by convention, so that only the marks inside it count.
pub fn is_envelope(key: &str) -> bool {
    matches!(key, INPUTS | LAST_WRITE | EXPECTED | ORIGINALS | DRIFT | FOREIGN | PREVIOUS | REPLACED | UNFINISHED)
}
