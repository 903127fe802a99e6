//! Checks what a finished patch does to the changes that others have made in lists.
//!
//! A changed list or document is sent whole, although the plan shows only the edit. For example, someone raises one
//! lifecycle rule from 30 to 3650 days, and the program appends another rule. That must not return the first to 30.
//!
//! | a live value in a list or a document | result |
//! |---|---|
//! | has drifted or changed since the stored read, and the patch resets or drops it without an edit of it | a stop |
//! | was set by someone before the stored read, and the patch drops it | a line in the plan |
//! | is another alternative than the program's, even outside a list, and the patch drops it | the same two results |
//! | is dropped from an unchanged list, because a write-only value excludes it | a stop |
//! | is someone else's, and is dropped because the edit leaves its entry unclear | a stop |
//! | may be someone else's, and is dropped because the pairing was cut short | a stop |
//! | has changed, and `ignoreChanges` keeps it beside a write-only secret | a stop |
//! | is omitted because no read tells its entry from another | a warning, or a stop if it has changed or is ignored |
//! | is dropped, but only repeats or encodes a value beside it that stays | nothing |
//! | is the id that AWS shows for a deleted principal | nothing |
//!
//! This looks only at the patched model, so it covers every pass of the merge.
//!
//! A value of unknown origin stops nothing, because most are AWS's defaults. Nor does a change in an input that a request
//! has sent whose end the state does not have, because it may be that request taking effect.

mod copies;
mod documents;
mod entries;
mod principals;
mod report;
mod values;

use std::collections::BTreeSet;

use metadata::view::Resource;
use value::equality::equal_ignoring_secrets;
use value::{Map, PropertyPath, Segment, Value};

use super::conflict::{Conflict, ConflictKind};
use super::edit::lookalikes::Lookalikes;
use super::prune::rejected_items;
use crate::compare::input_context::{At, InputPath};
use crate::compare::pairing::three_way::{ListVersions, Pairing};
use crate::compare::transforms::EditTransforms;
use crate::compare::{Comparison, Hidden, is_default, is_equivalent, satisfies};
use crate::model::ignore_changes::IgnoreChanges;
use crate::model::marks::Mark;
use crate::model::place::{Object, Place, Shape, items, lookup, member, present};
use crate::model::resource_type::ResourceType;
use crate::model::updates::{self, EXCLUDED, Target};
use crate::model::{rejected_entries, tags};
use crate::state::import::project_value;
use crate::state::origins::Origins;
use crate::state::write_only::has_write_only_secret;

pub(crate) use report::LiveChange;
pub(super) use report::Reporter;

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
    fn as_ref(&self) -> Versions<&T> {
        let Self { old, new, stored, live, patched, drifted } = self;
        Versions { old, new, stored, live, patched, drifted }
    }

    fn map<U>(self, part: impl FnMut(T) -> U) -> Versions<U> {
        let [old, new, stored, live, patched, drifted] =
            [self.old, self.new, self.stored, self.live, self.patched, self.drifted].map(part);
        Versions { old, new, stored, live, patched, drifted }
    }
}

/// A change in AWS that the patch undoes.
pub(super) struct Loss {
    path: PropertyPath,
    place: Place,
    /// `None` if someone had removed the value.
    live: Option<Value>,
    /// The path, place and value of the innermost list entry on the path.
    entry: Option<(PropertyPath, Place, Value)>,
    is_in_document: bool,
}

impl Loss {
    /// Such an entry has nothing to lose, and no refresh would show it.
    fn is_empty_entry(&self) -> bool {
        matches!(self.path.segments(), [.., Segment::Index(_)])
            && self.live.as_ref().and_then(Value::as_object).is_some_and(Map::is_empty)
    }

    /// Whether this is an entry that AWS adds and then rejects, so that every update removes it.
    fn is_rejected_entry(&self, resource: Resource, versions: Versions<&Map>) -> bool {
        let [Segment::Key(name), at, ..] = self.path.segments() else { return false };
        let positions = |live| rejected_entries::positions(resource, name, live, versions.new);
        versions.live.get(name).is_some_and(|live| positions(live).contains(at))
            || self.live.as_ref().and_then(Value::as_str).is_some_and(|item| rejected_items::has(resource, item))
    }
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
    pub(super) losses: Vec<Loss>,
    /// The live values of lookalikes, which the patch omits whether or not someone has set them.
    pub(super) omissions: Vec<Loss>,
    pub(super) conflicts: Vec<Conflict>,
    /// The dropped values that someone had set before the stored read.
    pub(super) foreign: Vec<PropertyPath>,
}

#[derive(Clone)]
struct Site<'a> {
    versions: Versions<Option<&'a Value>>,
    origins: &'a Origins,
    /// With the indexes of the live model.
    path: PropertyPath,
    entry: Option<Entry<'a>>,
    is_in_document: bool,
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
    /// `origins` are those of the live model. `may_be_ours` tells the top-level inputs that our own write may have changed
    /// since the stored read.
    pub(super) fn of(
        resource_type: ResourceType,
        may_be_ours: impl Fn(&str) -> bool,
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
            foreign: Vec::new(),
        };
        let transforms = EditTransforms::of(resource_type, versions.old, versions.new);
        let root = transforms.root();
        for name in versions.new.keys() {
            let mut versions = versions.map(|members| present(members.get(name)));
            if may_be_ours(name) {
                versions.stored = versions.live;
            }

            let path = PropertyPath::new().join(name.as_str());
            let origins = origins.part(name);
            let site = Site {
                versions,
                origins,
                path,
                entry: None,
                is_in_document: false,
                is_list_changed: None,
                is_plan_unclear: false,
                is_in_lookalike: false,
                disputed: None,
            };
            audit.value(Object::of(resource_type).member(name).1, &site, root.key(name));
        }
        audit.alternatives(versions, origins);
        audit.losses.retain(|loss| !loss.is_empty_entry() && !loss.is_rejected_entry(resource_type.resource, versions));
        audit
    }

    /// Finds the alternatives outside lists that someone has selected, and that an edit of the program's one removes.
    fn alternatives(&mut self, versions: Versions<&Map>, origins: &Origins) {
        let targets = updates::targets(&EXCLUDED, self.resource);
        for (_, Target { path, place, .. }) in targets.filter(|(row, it)| row.on_change && !it.path.contains('*')) {
            let Versions { old, new, stored, live, patched, .. } = versions.map(|side| lookup(side, &path));
            if old.or(new).or(patched).is_some() || live.is_none_or(values::is_blank) {
                continue;
            }
            let is_foreign = *path.split('/').fold(origins, Origins::part) == Origins::Foreign;
            let path = path.split('/').map(Segment::from).collect();
            // A scalar that only the new read has is more likely a default than a choice.
            let is_scalar = live.is_some_and(|live| matches!(place.shape(live.unsecret()), Shape::Leaf));
            if !values::are_same(stored, live, place) && (stored.is_some() || !is_scalar) {
                self.losses.push(Loss { path, place, live: live.cloned(), entry: None, is_in_document: false });
            } else if is_foreign && self.has_origins {
                self.foreign.push(path);
            }
        }
    }

    /// `position` is that of the old and the new input, whose property transforms may rewrite the keys of a list.
    fn value(&mut self, place: Place, site: &Site<'_>, position: At<'_>) {
        let Versions { old, new, stored, live, patched, drifted } = site.versions.map(|side| side.map(Value::unsecret));
        let is_kept = live.zip(patched).is_some_and(|(live, patched)| equal_ignoring_secrets(live, patched));
        let is_removed_by_plan = old.is_some() && new.is_none() && !site.is_plan_unclear;
        let is_exempt = place.is_write_only() || place.is_immutable() || place.marks.covered(Mark::ReadOnly);
        if is_kept || is_removed_by_plan || is_exempt || (place.holds_tags() && stored == live && old == drifted) {
            return;
        }

        if !site.is_in_document && live.is_some_and(|live| documents::is_document(place, live)) {
            if stored == live && old == drifted {
                return;
            }
            if let Some(opened) = documents::open(site.versions, place) {
                let versions = opened.as_ref().map(Option::as_ref);
                let site = Site { versions, is_in_document: true, disputed: None, ..site.clone() };
                return self.value(documents::free_form(place), &site, At::live(InputPath::NOWHERE));
            }
        }

        // A value that goes or returns as a whole is one finding.
        let is_sent_whole = site.entry.is_some() || site.is_in_document;
        let Some(value) = live.or(stored).or(old) else { return };
        let has_parts = !is_sent_whole || (live.is_some() && (patched.is_some() || old.is_some()));
        let is_uniform = [stored, patched].into_iter().flatten().all(|other| other.type_name() == value.type_name());
        match place.shape(value) {
            Shape::Items(element) if has_parts && is_uniform => self.items(place, element, site, position),
            shape @ (Shape::Declared(_) | Shape::Entries(_)) if has_parts && is_uniform => {
                self.members(shape, site, position)
            }
            _ if site.is_transform_of_sent(place, position.second) => {}
            _ if is_sent_whole && site.is_overwritten(place) => self.losses.push(site.loss(place)),
            _ => {}
        }
    }

    fn members(&mut self, shape: Shape, site: &Site<'_>, position: At<'_>) {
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
                    if !is_unset && self.has_origins && *below.origins == Origins::Foreign && !objects.new.is_empty() {
                        self.foreign.push(below.path.clone());
                    }
                    if site.is_in_lookalike && !is_unset && project_value(live, place).is_some() {
                        let is_changed = site.versions.stored.is_some() && below.has_changed(place);
                        self.losses.extend(is_changed.then(|| below.loss(place)));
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

    fn items(&mut self, place: Place, element: Place, site: &Site<'_>, position: At<'_>) {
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
                is_in_document: site.is_in_document,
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
        let is_ignored = |loss: &&Loss| ignored.iter().any(|path| lookalikes.may_select(path, &loss.path, depth));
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
            is_in_document: self.is_in_document,
            is_list_changed: self.is_list_changed,
            is_plan_unclear: self.is_plan_unclear,
            is_in_lookalike: self.is_in_lookalike,
            disputed: self.disputed.as_ref().map(|neighbors| neighbors.iter().copied().map(member).collect()),
        }
    }

    fn loss(&self, place: Place) -> Loss {
        let entry = self.entry.as_ref().map(|entry| (entry.path.clone(), entry.place, entry.value.clone()));
        let (live, is_in_document) = (self.versions.live.cloned(), self.is_in_document);
        Loss { path: self.path.clone(), place, live, entry, is_in_document }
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
