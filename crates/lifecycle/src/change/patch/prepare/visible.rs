//! Restates the changes that a handler could not see as changes that it can.
//!
//! The handler compares the patched model with a read, not with the previous program.
//!
//! | change | example | the patch also has |
//! |---|---|---|
//! | of substitutions | `definitionSubstitutions` | the template |
//! | of a value that reads in another format | the `content` of a YAML document | the format |
//! | of a number or its unit | `ttlDuration.value` | the other one, if AWS has another value there |
//! | removal of a write-only value | `rotationPeriodInDays` | the value that resets it, if one is known |
//! | removal of a part of one | `code.s3ObjectVersion` | the other parts |
//! | any other such removal | a connection's `invocationHttpParameters` | unchanged values, so that the handler runs |

use std::borrow::Cow;

use metadata::view::Resource;
use value::{Map, Segment};

use super::units;
use crate::change::patch::Update;
use crate::change::patch::resend::omit::changes;
use crate::change::removals::{self, Remedy};
use crate::model::ignore_changes::IgnoreChanges;
use crate::model::place::{Object, unsecret_mut};
use crate::model::substitutions;
use crate::model::updates::{self, FORMATS};

/// The inputs to build a patch from. A value is sent again by omitting it from the old ones.
pub(super) struct Inputs<'a> {
    old: Option<Cow<'a, Map>>,
    new: Cow<'a, Map>,
    /// Whether the program removes a write-only value that had an effect.
    pub(super) has_removal: bool,
}

impl<'a> Inputs<'a> {
    pub(super) fn of(resource: Resource, update: Update<'a>, ignore_changes: &IgnoreChanges) -> Self {
        let mut new = Cow::Borrowed(update.new);
        let Some(applied) = update.old else { return Self { old: None, new, has_removal: false } };

        let is_sent = |name: &str| !ignore_changes.overlaps_property(name);
        let mut old = substitutions::invalidated(resource, applied, update.new, is_sent)
            .map_or(Cow::Borrowed(applied), Cow::Owned);

        // Content and format are sent together, because the read may return the content in another format.
        for (row, format) in updates::targets(&FORMATS, resource) {
            let Some(content) = row.of.and_then(|of| updates::resolve(resource, of)) else { continue };
            let mut related = row.unless_changed.iter().filter_map(|path| updates::resolve(resource, path));
            if changes(&content, update) {
                old.to_mut().remove(&format.path);
            } else if is_sent(&content.path) && (changes(&format, update) || related.any(|it| changes(&it, update))) {
                old.to_mut().retain(|name, _| *name != format.path && *name != content.path);
            }
        }

        for partner in units::partners(Object::of(resource), applied, update.new, update.model) {
            if let Some((Segment::Key(name), parents)) = partner.segments().split_last()
                && !ignore_changes.overlaps(&partner)
                && let Some(parent) = object_at(old.to_mut(), parents)
            {
                parent.remove(name);
            }
        }

        let removals = removals::find(resource, applied, update.new);
        let has_removal = !removals.is_empty();
        for removal in removals {
            let Some((Segment::Key(name), parents)) = removal.path.segments().split_last() else { continue };
            if !removal.siblings.is_empty()
                && let Some(parent) = object_at(old.to_mut(), parents)
            {
                parent.retain(|name, _| !removal.siblings.contains(&name.as_str()));
            }
            if let Remedy::Reset(reset) = removal.remedy
                && let Some(parent) = object_at(new.to_mut(), parents)
            {
                parent.insert(name.clone(), reset);
            }
        }

        Self { old: Some(old), new, has_removal }
    }

    pub(super) fn update(&'a self, update: Update<'a>) -> Update<'a> {
        Update { old: self.old.as_deref(), new: &self.new, ..update }
    }
}

fn object_at<'m>(members: &'m mut Map, path: &[Segment]) -> Option<&'m mut Map> {
    path.iter().try_fold(members, |members, segment| {
        let Segment::Key(key) = segment else { return None };
        unsecret_mut(members.get_mut(key)?).as_object_mut()
    })
}
