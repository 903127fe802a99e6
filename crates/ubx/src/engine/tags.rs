//! Updates the stack tags that name a stack's owner and locations.

use super::Engine;
use crate::error::Result;
use crate::location;
use crate::owner::{FOLDER_TAG, REPOSITORY_TAG_PREFIX, Tags};

/// Returns the arguments of the `stack tag` commands that give a stack these tags. `owner` is `None` to keep its tags.
///
/// The folder changes in one step, after the tags that describe it are set and before those of the old one are removed.
pub(super) fn changes(current: &Tags, owner: Option<Tags>, locations: Tags) -> Vec<Vec<String>> {
    let has_owner = owner.is_some();
    let wanted = Tags::from_iter(owner.into_iter().flatten().chain(locations));
    let mut set = Vec::from_iter(wanted.iter().filter(|(tag, value)| current.get(*tag) != Some(value)));
    set.sort_by_key(|(tag, _)| *tag == FOLDER_TAG);
    let is_managed =
        |tag: &&String| tag.starts_with(location::TAG_PREFIX) || has_owner && tag.starts_with(REPOSITORY_TAG_PREFIX);
    let removed = current.keys().filter(is_managed).filter(|tag| !wanted.contains_key(*tag));
    let set = set.into_iter().map(|(tag, value)| vec!["set".to_owned(), tag.clone(), value.clone()]);
    set.chain(removed.map(|tag| vec!["rm".to_owned(), tag.clone()])).collect()
}

impl Engine<'_> {
    /// Runs before the deployment, so that a killed one has its tags too.
    pub(super) async fn write_tags(&self, changes: &[Vec<String>]) -> Result<()> {
        for change in changes {
            let arguments = Vec::from_iter(["stack", "tag"].into_iter().chain(change.iter().map(String::as_str)));
            self.output(&arguments, &[]).await?;
        }
        Ok(())
    }
}
