//! Finds the live tags and list entries that neither the old nor the new program has.
//!
//! A patch sends a list whole, which would remove them without a line in the plan. For example, someone adds a replica to a
//! global table, and the program changes its own. What becomes of such an entry depends on its list and its history:
//!
//! | the entry | [`Fate`] |
//! |---|---|
//! | is a tag | carried |
//! | was filled in by AWS | removed, so that the handler chooses again |
//! | is in the last read, and no refresh would have put it into the inputs | named in the preview, and removed |
//! | otherwise | stops the update |
//!
//! Documents are replaced whole, and shared lists have [their own rules](super::shared_lists).

mod label;
mod locate;
mod search;

use value::{Map, Segment};

pub(crate) use label::{HIDDEN, Labels};
pub(crate) use search::find;
pub(crate) use search::{Versions, may_have_any};

use crate::model::place::Object;

/// A live list, or a map of tags, with unlisted entries.
pub(crate) struct Unlisted {
    /// The position in the read, under SDK and CloudFormation names.
    steps: Vec<Segment>,
    pub(crate) cfn_steps: Vec<String>,
    /// The position for messages, as far as it is not secret.
    pub(crate) path: String,
    pub(crate) are_tags: bool,
    /// Whether the program changes the outermost list on the path, which a patch then sends whole. Tags are not such a list.
    pub(crate) is_outer_list_changed: bool,
    pub(crate) entries: Vec<Entry>,
}

impl Unlisted {
    /// The entries that an update must not remove.
    pub(crate) fn staying(&self) -> impl Iterator<Item = &Entry> {
        self.entries.iter().filter(|entry| entry.fate != Fate::Named)
    }
}

pub(crate) struct Entry {
    /// Its index or key in the read.
    pub(crate) at: Segment,
    /// Its key, or else its values, without secrets.
    pub(crate) label: String,
    pub(crate) fate: Fate,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Fate {
    /// A tag that is part of AWS's form of the inputs.
    Kept,
    /// A tag that stays, and that the next refresh reports as drift.
    Carried,
    /// The preview names it, and the update removes it.
    Named,
    /// It stops an update that would remove it.
    Blocks,
}

/// Removes the entries that the next refresh must report from `other`, which is another version of `live`.
pub(crate) fn remove(found: &[Unlisted], live: &Map, other: &mut Map, object: Object) {
    // Start with the inner lists, because a removal from an outer one shifts their positions.
    for list in found.iter().rev() {
        list.remove_from(live, other, object);
    }
}
