//! Notes on inputs, and the rules by which they apply to the values inside an input.

/// A statement about an input. Descriptions list them in this order.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Note {
    ReadOnly,
    Replaces,
    Unchangeable,
    Conditional,
    /// [`Self::Conditional`] in a stateful type, where the revert of a forced replacement can delete the old resource.
    ConditionalWithData,
    WriteOnly,
    Other(String),
}

impl Note {
    pub(super) fn text(&self) -> &str {
        match self {
            Self::ReadOnly => "Read-only: AWS sets it.",
            Self::Replaces => "Changes force replacement.",
            Self::Unchangeable => "AWS rejects changes after creation.",
            Self::Conditional => "Changes may need a replacement: if AWS rejects the update, use `replaceOnChanges`.",
            Self::ConditionalWithData => {
                "Changes may need a replacement: if AWS rejects the update, declare a second resource and move to it."
            }
            Self::WriteOnly => "Write-only: cannot be read back.",
            Self::Other(text) => text,
        }
    }

    pub(super) fn can_replace(&self) -> bool {
        matches!(self, Self::Replaces | Self::Conditional | Self::ConditionalWithData)
    }

    /// Whether the note also applies to everything inside the input.
    pub(super) fn is_inherited(&self) -> bool {
        !matches!(self, Self::Other(_))
    }

    /// Whether the note makes `other` redundant or wrong.
    pub(super) fn supersedes(&self, other: &Self) -> bool {
        self == other
            || matches!(
                (self, other),
                (Self::Replaces | Self::Unchangeable, Self::Conditional | Self::ConditionalWithData)
            )
    }
}

/// The notes at and below one value, sorted by relative path. The empty path is the value itself.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(super) struct Scope<'f>(Vec<(&'f str, &'f Note)>);

impl<'f> FromIterator<(&'f str, &'f Note)> for Scope<'f> {
    fn from_iter<I: IntoIterator<Item = (&'f str, &'f Note)>>(notes: I) -> Self {
        let mut notes = Vec::from_iter(notes);
        notes.sort_unstable();
        notes.dedup();
        Self(notes)
    }
}

impl<'f> Scope<'f> {
    /// Returns the scope of a property, or of the elements for `*`.
    pub(super) fn enter(&self, segment: &str) -> Self {
        let inherited = self.here().filter(|note| note.is_inherited()).map(|note| ("", note));
        let (_, candidates) = self.0.split_at(self.0.partition_point(|(path, _)| *path < segment));
        let rests = candidates.iter().map_while(|(path, note)| Some((path.strip_prefix(segment)?, *note)));
        let inner = rests.filter(|(rest, _)| rest.is_empty() || rest.starts_with('/'));
        inherited.chain(inner.map(|(rest, note)| (rest.trim_start_matches('/'), note))).collect()
    }

    /// Returns the notes on the value itself that no other supersedes.
    pub(super) fn notes(&self) -> Vec<&'f Note> {
        self.here().filter(|note| !self.here().any(|other| other != *note && other.supersedes(note))).collect()
    }

    pub(super) fn below(&self) -> impl Iterator<Item = (&'f str, &'f Note)> {
        self.0.iter().copied().filter(|(path, _)| !path.is_empty())
    }

    fn here(&self) -> impl Iterator<Item = &'f Note> {
        self.0.iter().take_while(|(path, _)| path.is_empty()).map(|(_, note)| *note)
    }
}
