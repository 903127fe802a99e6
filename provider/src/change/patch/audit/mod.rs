//! Checks what a finished patch does to the changes that others have made in lists.
//!
//! A changed list is sent whole, although the plan shows only the edit. For example, someone raises one lifecycle rule
//! from 30 to 3650 days, and the program appends another rule. The first returns to 30, and the run must say so.
//!
//! | a live value in a list | result |
//! |---|---|
//! | has drifted or changed since the stored read, and the patch resets or drops it without an edit of it | a warning |
//! | is dropped from an unchanged list, because a write-only value excludes it | a stop |
//! | is someone else's, and is dropped because the edit leaves its entry unclear | a stop |
//! | may be someone else's, and is dropped because the pairing was cut short | a stop |
//! | has changed, and `ignoreChanges` keeps it beside a write-only secret | a stop |
//! | is omitted because no read tells its entry from another | a warning, or a stop under `ignoreChanges` |
//! | is dropped, but only repeats or encodes a value beside it that stays | nothing |
//!
//! This looks only at the patched model, so it covers every pass of the merge.
//!
//! Three losses get no warning. A dropped value that the program omits has none unless it has changed since the stored
//! read. After an import or a switch, an unrelated update can store a change to one of the program's values, which a
//! later edit of the list then resets. And after a failed update, a change in the properties that it sent may as well
//! be that update taking effect late.

mod copies;
mod entries;
mod report;
mod values;

use std::collections::BTreeSet;

use metadata::view::Resource;
use value::equality::equal_ignoring_secrets;
use value::{Map, PropertyPath, Value};

use super::conflict::{Conflict, ConflictKind, has_write_only_secret};
use super::edit::lookalikes::Lookalikes;
use crate::compare::input_context::{At, InputPath};
use crate::compare::pairing::three_way::{ListVersions, Pairing};
use crate::compare::transforms::EditTransforms;
use crate::compare::{Comparison, Hidden, is_default, is_equivalent, satisfies};
use crate::model::ignore_changes::IgnoreChanges;
use crate::model::marks::Mark;
use crate::model::place::{Object, Place, Shape, items, member, present};
use crate::model::resource_type::ResourceType;
use crate::model::tags;
use crate::state::import::project_value;
use crate::state::origins::Origins;
use crate::state::stored::StoredState;

pub(super) use report::Reporter;
pub(crate) use report::{Overwritten, OverwrittenValue};

/// The resource, or one value of it, in each of its versions.
#[derive(Clone, Copy)]
pub(super) struct Versions<T> {
    pub(super) old: T,
    pub(super) new: T,
    /// The stored read, from which the plan was made.
    pub(super) stored: T,
    pub(super) live: T,
    /// The live model with the patch applied.
    pub(super) patched: T,
    /// The old inputs with their known drift. An unrelated update stores a read that has it, and no plan shows it.
    pub(super) drifted: T,
}

impl<T> Versions<T> {
    fn map<U>(self, part: impl FnMut(T) -> U) -> Versions<U> {
        let [old, new, stored, live, patched, drifted] =
            [self.old, self.new, self.stored, self.live, self.patched, self.drifted].map(part);
        Versions { old, new, stored, live, patched, drifted }
    }
}

/// A change in AWS that the patch undoes.
pub(super) struct Loss<'a> {
    path: PropertyPath,
    place: Place,
    /// `None` if someone had removed the value.
    live: Option<&'a Value>,
    /// The innermost list entry on the path.
    entry: Option<Entry<'a>>,
}

#[derive(Clone)]
struct Entry<'a> {
    path: PropertyPath,
    place: Place,
    value: &'a Value,
}

pub(super) struct Audit<'a> {
    resource: Resource,
    /// Whether the state knows which values AWS has filled in. That of an import or of the Go provider does not.
    has_origins: bool,
    ignore_changes: &'a IgnoreChanges,
    pub(super) losses: Vec<Loss<'a>>,
    /// The live values of lookalikes, which the patch omits whether or not someone has set them.
    pub(super) omissions: Vec<Loss<'a>>,
    pub(super) conflicts: Vec<Conflict>,
}

#[derive(Clone)]
struct Site<'a> {
    versions: Versions<Option<&'a Value>>,
    origins: &'a Origins,
    /// With the indexes of the live model.
    path: PropertyPath,
    entry: Option<Entry<'a>>,
    /// Whether the program changes the outermost list on the path. `None` outside lists.
    is_list_changed: Option<bool>,
    /// Whether the plan may show this entry as removed or as an edit of another one, and so not its values.
    is_plan_unclear: bool,
    /// Whether an entry on the path is one of the [`Lookalikes`] of its list.
    is_in_lookalike: bool,
    /// Set inside an entry whose unwritten values the merge gave to no entry for lack of a clear one: what its
    /// neighbors have at this path.
    disputed: Option<Vec<Option<&'a Value>>>,
}

impl<'a> Audit<'a> {
    /// `origins` are those of the live model.
    pub(super) fn of(
        resource_type: ResourceType,
        state: &StoredState,
        versions: Versions<&'a Map>,
        origins: &'a Origins,
        ignore_changes: &'a IgnoreChanges,
    ) -> Self {
        let mut audit = Self {
            resource: resource_type.resource,
            has_origins: *origins != Origins::Foreign,
            ignore_changes,
            losses: Vec::new(),
            omissions: Vec::new(),
            conflicts: Vec::new(),
        };
        let transforms = EditTransforms::of(resource_type, versions.old, versions.new);
        let root = transforms.root();
        for name in versions.new.keys() {
            let mut versions = versions.map(|members| present(members.get(name)));
            // A change since the stored read may be the late effect of our own failed write.
            if state.may_still_change(name) {
                versions.stored = versions.live;
            }

            let path = PropertyPath::new().join(name.as_str());
            let origins = origins.part(name);
            let site = Site {
                versions,
                origins,
                path,
                entry: None,
                is_list_changed: None,
                is_plan_unclear: false,
                is_in_lookalike: false,
                disputed: None,
            };
            audit.value(Object::of(resource_type).member(name).1, &site, root.key(name));
        }
        audit
    }

    /// `position` is that of the old and the new input, whose property transforms may rewrite the keys of a list.
    fn value(&mut self, place: Place, site: &Site<'a>, position: At<'_>) {
        let Versions { old, new, stored, live, patched, drifted } = site.versions.map(|side| side.map(Value::unsecret));
        let is_kept = live.zip(patched).is_some_and(|(live, patched)| equal_ignoring_secrets(live, patched));
        let is_removed_by_plan = old.is_some() && new.is_none() && !site.is_plan_unclear;
        let is_exempt = place.is_write_only() || place.is_immutable() || place.marks.covered(Mark::ReadOnly);
        if is_kept || is_removed_by_plan || is_exempt || (place.holds_tags() && stored == live && old == drifted) {
            return;
        }

        // A value that goes or returns as a whole is one finding.
        let Some(value) = live.or(stored).or(old) else { return };
        let has_parts = site.entry.is_none() || (live.is_some() && (patched.is_some() || old.is_some()));
        let is_uniform = [stored, patched].into_iter().flatten().all(|other| other.type_name() == value.type_name());
        match place.shape(value) {
            Shape::Items(element) if has_parts && is_uniform => self.items(place, element, site, position),
            shape @ (Shape::Declared(_) | Shape::Entries(_)) if has_parts && is_uniform => {
                self.members(shape, site, position)
            }
            _ if site.is_transform_of_sent(place, position.second) => {}
            _ if site.entry.is_some() && site.is_overwritten(place) => self.losses.push(site.loss(place)),
            _ => {}
        }
    }

    fn members(&mut self, shape: Shape, site: &Site<'a>, position: At<'_>) {
        let none = Map::new();
        let objects = site.versions.map(|side| side.and_then(|it| it.unsecret().as_object()).unwrap_or(&none));
        let names: BTreeSet<_> = [objects.live, objects.stored, objects.old].into_iter().flat_map(Map::keys).collect();
        let has_secret = site.entry.is_some() && has_write_only_secret(objects.new, shape);

        for name in names {
            let Some(place) = shape.part(name) else { continue };
            let below = site.member(name);
            let Versions { old, new, live, patched, .. } = below.versions;
            let dropped = live.filter(|_| site.entry.is_some() && old.or(new).or(patched).is_none());

            let conflict = match (dropped, shape) {
                (Some(live), Shape::Declared(object)) => {
                    let is_unset = values::is_blank(live) || is_default(live, place, object.member(name).0);
                    if (is_unset && below.versions.stored.is_none())
                        || values::repeats_write_only(live, objects.old, object)
                        || copies::is_copy_of_kept(self.resource.cfn_type(), name, objects.live, objects.patched)
                    {
                        continue;
                    }
                    if site.is_in_lookalike && !is_unset && project_value(live, place).is_some() {
                        self.omissions.push(below.loss(place));
                        continue;
                    }
                    self.conflict_of_dropped(name, object, objects.old, &below).filter(|_| !is_unset)
                }
                _ if has_secret && below.is_kept_against_program(place) => Some(ConflictKind::ChangedBesideSecret),
                _ => None,
            };
            match conflict {
                Some(kind) => self.conflicts.push(Conflict { kind, path: below.path }),
                None => self.value(place, &below, position.key(name)),
            }
        }
    }

    /// Judges the removal of the property `name`, which the old `inputs` of its object lack.
    fn conflict_of_dropped(&self, name: &str, object: Object, inputs: &Map, site: &Site<'_>) -> Option<ConflictKind> {
        let (property, place) = object.member(name);
        let (property, live) = property.filter(|property| property.input()).zip(site.versions.live)?;
        if place.holds_fixed_value(live) || place.is_write_only() {
            return None;
        }

        if site.is_list_changed == Some(false) {
            let mut write_only = values::write_only_members(inputs, object);
            let is_excluded = write_only.any(|(other, _)| {
                site.has_changed(place) || values::is_excluded_by_row(self.resource, property, other)
            });
            return is_excluded.then_some(ConflictKind::ExcludedValue);
        }

        // Where origins are unknown, a value that a neighbor also has or that repeats an input counts as AWS's default.
        let neighbors = site.disputed.as_ref()?;
        let stands_out = (self.has_origins || !neighbors.is_empty())
            && !neighbors.iter().flatten().any(|other| equal_ignoring_secrets(other, live))
            && !values::repeats(live, inputs.values());
        if site.has_changed(place) {
            return Some(ConflictKind::AmbiguousEdit);
        }
        let kind =
            if self.has_origins { ConflictKind::AmbiguousEdit } else { ConflictKind::AmbiguousEditOfPossibleDefault };
        (*site.origins != Origins::Filled && stands_out).then_some(kind)
    }

    fn items(&mut self, place: Place, element: Place, site: &Site<'a>, position: At<'_>) {
        let lists = site.versions.map(items);
        let Versions { old, new, live, .. } = lists;
        let is_list_changed = Some(site.is_list_changed.unwrap_or_else(|| site.is_edited(place)));
        let list = ListVersions { place, element, old, new, live };
        let pairing = Pairing::of(list, position.second);
        let may_have_foreign_value = |at: &usize| *site.origins.part(&at.to_string()) != Origins::Filled;
        if is_list_changed == Some(true) && pairing.unsearched.iter().any(may_have_foreign_value) {
            self.conflicts.push(Conflict { kind: ConflictKind::TooManyEdits, path: site.path.clone() });
        }

        let lookalikes = Lookalikes::of(list, &pairing.partners);
        let earlier_omissions = self.omissions.len();
        let unclear = entries::unclear_edits(old, new, element);
        let transformed = self.resource.property_transforms().next().map(|_| position.first);

        for (index, at) in entries::entry_versions(lists, element, &pairing, transformed) {
            let is_disputed = at.live.is_some_and(|at| pairing.disputed.contains(&at));
            let is_plan_unclear = site.is_plan_unclear || is_disputed || at.old.is_some_and(|at| unclear[at]);
            let mut versions = entries::select(lists, at);

            // An entry that seems removed may live on in a new one, with only the program's values.
            if is_plan_unclear && at.new.is_none() && at.live.is_some() {
                (versions.new, versions.patched) = (versions.old, versions.old);
            }

            let Some(value) = versions.live.or(versions.stored).or(versions.old) else { continue };
            let path = site.path.join(index);
            let below = Site {
                versions,
                origins: site.origins.part(&index.to_string()),
                entry: Some(Entry { path: path.clone(), place: element, value }),
                path,
                is_list_changed,
                is_plan_unclear,
                is_in_lookalike: site.is_in_lookalike || lookalikes.has(at.old, at.new),
                disputed: if is_disputed { Some(values::neighbors(live, index)) } else { site.disputed_entry(index) },
            };
            let position = position.elements(at.old, at.new);
            match (versions.live, at.old.or(at.new)) {
                // Only AWS can add a key to a list of attributes, and it adds the key again.
                (Some(live), None) if tags::key(live).is_some() && at.stored.is_none() => {}
                (Some(live), None) if tags::key(live).is_some() => {
                    self.members(element.shape(live.unsecret()), &below, position)
                }
                _ => self.value(element, &below, position),
            }
        }

        let (ignored, depth) = (self.ignore_changes.paths(), site.path.segments().len());
        let is_ignored = |loss: &&Loss<'_>| ignored.iter().any(|path| lookalikes.may_select(path, &loss.path, depth));
        if let Some(loss) = self.omissions[earlier_omissions..].iter().find(is_ignored) {
            self.conflicts.push(Conflict { kind: ConflictKind::IgnoredInLookalike, path: loss.path.clone() });
        }
    }
}

impl<'a> Site<'a> {
    fn member(&self, name: &str) -> Self {
        let member = |side: Option<&'a Value>| member(side, name);
        Self {
            versions: self.versions.map(member),
            origins: self.origins.part(name),
            path: self.path.join(name),
            entry: self.entry.clone(),
            is_list_changed: self.is_list_changed,
            is_plan_unclear: self.is_plan_unclear,
            is_in_lookalike: self.is_in_lookalike,
            disputed: self.disputed.as_ref().map(|neighbors| neighbors.iter().copied().map(member).collect()),
        }
    }

    fn loss(&self, place: Place) -> Loss<'a> {
        Loss { path: self.path.clone(), place, live: self.versions.live, entry: self.entry.clone() }
    }

    fn disputed_entry(&self, index: usize) -> Option<Vec<Option<&'a Value>>> {
        Some(self.disputed.as_ref()?.iter().map(|list| items(*list).get(index)).collect())
    }

    /// Whether the program changes the value, which the plan then shows.
    fn is_edited(&self, place: Place) -> bool {
        match (self.versions.old, self.versions.new) {
            (Some(old), Some(new)) => !is_equivalent(old, new, place),
            (old, new) => old.or(new).is_some(),
        }
    }

    /// Whether the value has changed since the stored read, other than by catching up with our last write.
    fn has_changed(&self, place: Place) -> bool {
        let Versions { old, stored, live, .. } = self.versions;
        let is_as_written = old.zip(live).is_some_and(|(old, live)| satisfies(old, live, place));
        !is_as_written && !values::are_same(stored, live, place)
    }

    fn is_overwritten(&self, place: Place) -> bool {
        let Versions { old, live, patched, drifted, .. } = self.versions;
        let has_drifted = old.is_some_and(|old| drifted.is_none_or(|drifted| !equal_ignoring_secrets(old, drifted)));
        (has_drifted || self.has_changed(place))
            && (self.is_plan_unclear || !self.is_edited(place))
            && !values::are_same(patched, live, place)
    }

    /// Whether the patch sends the new input, which a property transform turns into the live value again.
    fn is_transform_of_sent(&self, place: Place, at: InputPath<'_>) -> bool {
        let Versions { new: Some(new), live: Some(live), patched: Some(patched), .. } = self.versions else {
            return false;
        };
        place.marks.rewrite().is_some()
            && equal_ignoring_secrets(new, patched)
            && Comparison::live(Hidden::Assumed).matches_at(new, live, place, At::live(at))
    }

    /// Whether the patch has the changed live value in place of the program's, as it does under `ignoreChanges`.
    fn is_kept_against_program(&self, place: Place) -> bool {
        let Versions { new, live, patched, .. } = self.versions;
        let differs = new.is_some_and(|new| !live.is_some_and(|live| satisfies(new, live, place)));
        differs && !place.is_write_only() && self.has_changed(place) && values::are_same(patched, live, place)
    }
}
