//! The reasons why a list cannot be sent without a guess about someone else's change.

use value::PropertyPath;

#[derive(Clone, PartialEq, Eq)]
pub(crate) struct Conflict {
    pub(crate) kind: ConflictKind,
    /// It may have the keys of a secret map.
    pub(crate) path: PropertyPath,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum ConflictKind {
    /// The program's entry at the path has a write-only or masked value, and no live entry is clearly the same.
    UnmatchedEntry,
    /// The program's value at the path stands beside a write-only secret, and has changed in AWS.
    ChangedBesideSecret,
    /// A write-only value of the program would remove the live value at the path.
    ExcludedValue,
    /// Someone has set the live value at the path, and the edit does not show which entry is to keep it.
    AmbiguousEdit,
    /// The same for a value of which the state does not show whether someone has set it or AWS has filled it in.
    AmbiguousEditOfPossibleDefault,
    /// `ignoreChanges` keeps the live value at the path, but its entry cannot be distinguished from another one.
    IgnoredInLookalike,
    /// A budget has ended the pairing of the list at the path, and an entry without a partner may have someone's value.
    TooManyEdits,
}
