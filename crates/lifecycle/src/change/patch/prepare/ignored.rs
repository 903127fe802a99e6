//! Keeps the live values of ignored paths in the lists that the program changes.
//!
//! Outside lists, a patch does not touch an ignored value, because its input is unchanged. A list is sent with all of its
//! inputs, which the engine has copied from the old ones by position. The patch is therefore built from inputs in which
//! each element has the ignored values of its live partner. For example, auto scaling has raised an index's ignored
//! capacity from 5 to 400. An update that adds another index sends 400.
//! An ignored value that was removed in AWS stays removed.
//!
//! An element without a live partner, such as a renamed index, gets the value that the plan shows. If the ignored value
//! has changed in AWS since the last refresh, the update stops.
//!
//! One case is not covered: an ignored map key in an element, such as one label of a container, can return after it was
//! deleted in AWS. That happens if another property is updated before the list is edited, and a refresh before that
//! update avoids it.

use value::equality::equal_ignoring_secrets;
use value::{Map, PropertyPath, Segment, Value};

use super::untouched::Kept;
use crate::compare::input_context::{At, InputPath};
use crate::compare::pairing::three_way::{ListVersions, Pairing};
use crate::compare::pairing::{By, Fallback, Pairs};
use crate::compare::transforms::EditTransforms;
use crate::compare::{choices, hints, is_equal, is_equivalent};
use crate::model::ignore_changes::IgnoreChanges;
use crate::model::marks::Mark;
use crate::model::place::{Object, Place, Shape, items, member, present, unsecret_mut};
use crate::model::resource_type::ResourceType;
use crate::state::import::project_value;
use crate::state::secrets::secret_if;
use crate::state::stored::{StoredState, Write};
use crate::state::{masks, refresh};

/// The inputs of an update, with live values at the ignored paths and in the `kept` items.
#[derive(Default)]
pub(crate) struct Preserved {
    pub(crate) old: Map,
    pub(crate) new: Map,
    /// The paths at which `new` differs from the engine's inputs, as far as they are not secret.
    pub(crate) paths: Vec<PreservedPath>,
    /// The lists in which a live element has no partner, and an ignored value that has changed since the last refresh.
    pub(crate) blocking: Vec<String>,
    /// Those in which the stored read already differs from the inputs, which may only be AWS's form of them.
    doubtful: Vec<PropertyPath>,
    pub(crate) kept: Kept,
}

pub(crate) struct PreservedPath {
    pub(crate) path: PropertyPath,
    /// Whether the engine had changed the element's value there, by copying that of another element.
    pub(crate) is_copied: bool,
}

/// The rest of an ignored path.
type Pattern<'p> = &'p [Segment];

/// The other versions of the new input at one path.
#[derive(Clone, Default)]
struct Site<'a> {
    old: Option<&'a Value>,
    /// The old input at the same indexes, which the engine copies.
    copied: Option<&'a Value>,
    stored: Option<&'a Value>,
    /// The value that any read since the last refresh has returned.
    returned: Option<&'a Value>,
    live: Option<&'a Value>,
    path: PropertyPath,
    is_secret: bool,
    /// Whether the program changes a list on the path.
    is_in_changed_list: bool,
    /// Whether the patch would not keep a live value here that the inputs lack.
    is_replaced: bool,
}

impl Preserved {
    /// Returns `None` if the engine's inputs need no change.
    pub(crate) fn of(
        resource_type: ResourceType,
        ignore_changes: &IgnoreChanges,
        state: &StoredState,
        write: Write<'_>,
    ) -> Option<Self> {
        let listed = |read: &Map| Value::from(state.listed(write.old, read).into_owned());
        let old = Value::from(write.old.clone());
        let stored = listed(state.outputs());
        let returned = listed(&state.known_to_be_returned());
        let live = listed(&state.marked(write.live.clone()));
        let site = Site {
            old: Some(&old),
            copied: Some(&old),
            stored: Some(&stored),
            returned: Some(&returned),
            live: Some(&live),
            ..Site::default()
        };

        let patterns: Vec<_> = ignore_changes.paths().iter().map(PropertyPath::segments).collect();
        let mut found = Self::default();
        let mut new = write.new.clone();
        let transforms = EditTransforms::of(resource_type, write.old, write.new);
        found.members(&mut new, Shape::Declared(Object::of(resource_type)), &patterns, &site, transforms.root());
        if !found.doubtful.is_empty() {
            // The step of a stop is a refresh, which only helps with drift.
            let drifted = state.with_certain_drift(write.old, write.live);
            let has_drifted = |path: &&PropertyPath| matches!(path.segments(), [Segment::Key(name), ..] if !is_equal(write.old.get(name), drifted.get(name)));
            found.blocking.extend(found.doubtful.iter().filter(has_drifted).map(PropertyPath::to_string));
            found.blocking.dedup();
        }
        if found.paths.is_empty() && found.blocking.is_empty() {
            return None;
        }

        // A property that the program leaves unchanged must not become a change.
        let mut old = write.old.clone();
        for (name, value) in new.iter().filter(|(name, _)| write.old.get(*name) == write.new.get(*name)) {
            old.insert(name.clone(), value.clone());
        }
        Some(Self { old, new, ..found })
    }

    /// Adds the `kept` items to the result of [`Self::of`] for the engine's `old` and `new` inputs.
    pub(crate) fn with_items(found: Option<Self>, kept: Kept, [old, new]: [&Map; 2]) -> Option<Self> {
        if kept.is_empty() {
            return found;
        }
        let sides = found.as_ref().map_or([old, new], |found| [&found.old, &found.new]);
        let [old, new] = sides.map(|inputs| kept.restate(inputs).into_owned());
        Some(Self { old, new, kept, ..found.unwrap_or_default() })
    }

    fn members(
        &mut self,
        members: &mut Map,
        shape: Shape,
        patterns: &[Pattern<'_>],
        site: &Site<'_>,
        position: At<'_>,
    ) {
        let live = site.live.and_then(|live| live.unsecret().as_object());
        // Someone has selected another alternative in place of an ignored one, such as `count` for `block`.
        if let (Shape::Declared(object), Some(live), true) = (shape, live, site.is_in_changed_list)
            && let Some(own) = choices::displaced(members, live, object)
            && member(site.old, own).is_some_and(|old| old.unsecret().as_object().is_some())
            && rests(patterns, &own.into()).iter().any(|rest| rest.is_empty())
        {
            let selected =
                live.iter().filter_map(|(name, it)| Some((name.clone(), project_value(it, object.member(name).1)?)));
            *members = selected.collect();
            self.paths.push(PreservedPath { path: site.path.clone(), is_copied: false });
            return;
        }

        let live = live.into_iter().flat_map(Map::keys);
        let names: Vec<_> = members.keys().chain(live.filter(|name| !members.contains_key(*name))).cloned().collect();
        for name in names {
            let step = Segment::from(name.as_str());
            let Some(place) = shape.part(&name) else { continue };
            let mut below = site.below(step.clone(), |side| member(side, &name));
            below.is_replaced |= matches!(shape, Shape::Entries(_));
            let mut member = members.remove(&name);
            self.value(&mut member, place, &rests(patterns, &step), below, position.key(&name));
            members.extend(member.map(|member| (name, member)));
        }
    }

    fn value(
        &mut self,
        input: &mut Option<Value>,
        place: Place,
        patterns: &[Pattern<'_>],
        mut site: Site<'_>,
        position: At<'_>,
    ) {
        if patterns.is_empty() || place.is_write_only() || place.is_immutable() || place.marks.covered(Mark::ReadOnly) {
            return;
        }

        // A pattern ends here, so this is an ignored value.
        if patterns.iter().any(|pattern| pattern.is_empty()) {
            let value = ignored_value(present(input.as_ref()), place, &site);
            if !is_equal(value.as_ref(), present(input.as_ref())) {
                let is_secret = input.as_ref().is_some_and(Value::contains_secret);
                let is_copied = !is_equal(site.old, present(input.as_ref()));
                self.paths.push(PreservedPath { path: site.path, is_copied });
                *input = value.map(|value| secret_if(is_secret && !value.contains_secret(), value));
            }
            return;
        }

        let Some(input) = input.as_mut() else { return };
        if site.live.is_none() {
            return;
        }
        site.is_secret |= input.is_secret() || site.old.into_iter().chain(site.live).any(Value::is_secret);

        // A policy counts as a list, because the read after the update is compared with all of it.
        if input.unsecret().as_array().is_some() || place.may_hold_policy() {
            let is_same = |old| is_equivalent(old, input, place);
            if !site.is_in_changed_list && site.old.is_some_and(is_same) {
                return;
            }
            site.is_in_changed_list = true;
        }

        match (place.shape(input.unsecret()), unsecret_mut(input)) {
            (shape, Value::Object(members)) => self.members(members, shape, patterns, &site, position),
            (Shape::Items(element), Value::Array(items)) => {
                self.items(items, place, element, patterns, &site, position)
            }
            _ => {}
        }
    }

    /// Gives each element of a list the ignored values of its live partner. `position` is that of the old and the new
    /// list, whose property transforms may rewrite the keys.
    fn items(
        &mut self,
        new: &mut [Value],
        place: Place,
        element: Place,
        patterns: &[Pattern<'_>],
        site: &Site<'_>,
        position: At<'_>,
    ) {
        let [old, copied, stored, returned, live] =
            [site.old, site.copied, site.stored, site.returned, site.live].map(items);

        // Elements are paired without their ignored values, which may have drifted or been copied from another element.
        let [news, olds, reads, returns, lives] =
            [&*new, old, stored, returned, live].map(|list| Split::of(list, element, patterns));
        let new_to_old = news.pair(&olds, element, InputPath::NOWHERE);
        let old_to_live = olds.pair(&lives, element, position.first);
        let live_to_stored = lives.pair(&reads, element, InputPath::NOWHERE);
        let live_to_returned = lives.pair(&returns, element, InputPath::NOWHERE);

        // An edited element may no longer resemble the live one, and one that repeats a change in AWS has no old version.
        let direct = news.pair(&lives, element, position.second);
        let new_to_live = Pairs::none(&news.rest, &lives.rest)
            .fill(|index| old_to_live.second_index(new_to_old.second_index(index)?))
            .fill(|index| direct.second_index(index));

        // The patch pairs the elements again, and keeps unwritten live values only from the partner that it finds.
        let versions = ListVersions { place, element, old, new: &*new, live };
        let merged = Pairing::of(versions, position.second).partners;

        let mut has_unpaired = false;
        for (index, item) in new.iter_mut().enumerate() {
            let patterns = rests(patterns, &index.into());
            let Some(at) = new_to_live.second_index(index) else {
                has_unpaired |= !patterns.is_empty();
                continue;
            };
            let below = Site {
                old: new_to_old.second_index(index).map(|at| &old[at]),
                copied: copied.get(index),
                stored: live_to_stored.second_index(at).map(|at| &stored[at]),
                returned: live_to_returned.second_index(at).map(|at| &returned[at]),
                live: Some(&live[at]),
                is_replaced: site.is_replaced || merged[index].is_none_or(|partner| partner.live != at),
                ..site.below(index.into(), |_| None)
            };
            let mut value = Some(item.clone());
            self.value(
                &mut value,
                element,
                &patterns,
                below,
                position.elements(new_to_old.second_index(index), Some(index)),
            );
            *item = value.unwrap_or_else(|| item.clone());
        }

        // A live element without a partner may be one that the program has renamed. A tag with another key never is.
        if has_unpaired && !place.holds_tags() {
            let has_ignored = |at: &usize| lives.ignored[*at].as_array().is_some_and(|values| !values.is_empty());
            for at in new_to_live.unpaired_seconds().into_iter().filter(has_ignored) {
                let is_as_in =
                    |other: &Split, index: usize| equal_ignoring_secrets(&other.ignored[index], &lives.ignored[at]);
                let is_version = |read: usize| {
                    live_to_stored.second_index(at) == Some(read)
                        || equal_ignoring_secrets(&reads.rest[read], &lives.rest[at])
                };

                let is_as_stored = (0..stored.len()).any(|read| is_version(read) && is_as_in(&reads, read));
                if !is_as_stored {
                    self.blocking.push(site.path.to_string());
                } else if old_to_live.first_index(at).is_some_and(|index| !is_as_in(&olds, index)) {
                    self.doubtful.push(site.path.clone());
                }
            }
            self.blocking.dedup();
        }
    }
}

/// The value to send at an ignored path.
fn ignored_value(input: Option<&Value>, place: Place, site: &Site<'_>) -> Option<Value> {
    // The engine passes the program's value if the old inputs lack its parent, and the plan shows it.
    let is_new = site.old.is_none() && input.is_some() && !is_equal(input, site.copied);
    if is_new || !site.is_in_changed_list || site.live.is_some_and(masks::is_mask) {
        return input.cloned();
    }

    match site.old {
        Some(old) => refresh::part(old, site.live, site.returned.or(site.stored), place, InputPath::NOWHERE),
        None if site.is_replaced => project_value(site.live?, place),
        None => None,
    }
}

impl<'a> Site<'a> {
    fn below(&self, step: Segment, part: impl Fn(Option<&'a Value>) -> Option<&'a Value>) -> Self {
        let [old, copied, stored, returned, live] =
            [self.old, self.copied, self.stored, self.returned, self.live].map(part);
        let path = if self.is_secret { self.path.clone() } else { self.path.join(step) };
        Self { old, copied, stored, returned, live, path, ..*self }
    }
}

/// The readable values of each element of a list, divided into the ignored ones and the rest.
struct Split {
    rest: Vec<Value>,
    /// One array for each element.
    ignored: Vec<Value>,
}

impl Split {
    fn of(items: &[Value], element: Place, patterns: &[Pattern<'_>]) -> Self {
        let split = |item: &Value| {
            let mut rest = project_value(item, element).unwrap_or_default();
            let mut ignored = Vec::new();
            for pattern in patterns {
                match pattern.get(1..).unwrap_or_default() {
                    // An element that is ignored as a whole still needs its values to be recognized.
                    [] => ignored.push(rest.clone()),
                    inside => take(&mut rest, inside, &mut ignored),
                }
            }
            (rest, Value::Array(ignored))
        };
        let (rest, ignored) = items.iter().map(split).unzip();
        Self { rest, ignored }
    }

    /// Pairs by content. An element that only wraps objects and lists has no identity, so its position counts too, if it
    /// is the only one left on both sides.
    fn pair<'a>(&'a self, other: &'a Self, element: Place, at: InputPath<'_>) -> Pairs<'a> {
        let is_wrapper = |item: &Value| {
            item.unsecret().as_object().is_some_and(|members| members.values().all(|it| hints::as_text(it).is_none()))
        };
        let (first, second) = (&self.rest, &other.rest);
        let pairs = Pairs::of(first, second, (element, at), By::UniqueString(Fallback::Similarity));
        let is_one_left = first.len() == second.len() && pairs.unpaired_seconds().len() == 1;
        pairs.fill(|at| (is_one_left && is_wrapper(&first[at]) && is_wrapper(&second[at])).then_some(at))
    }
}

/// Moves the parts of `value` at a path to `taken`.
fn take(value: &mut Value, pattern: Pattern<'_>, taken: &mut Vec<Value>) {
    let Some((first, rest)) = pattern.split_first() else { return taken.push(std::mem::take(value)) };
    match unsecret_mut(value) {
        Value::Object(members) => members.retain(|name, member| {
            let is_selected = selects(first, &name.as_str().into());
            if is_selected {
                take(member, rest, taken);
            }
            !(is_selected && rest.is_empty())
        }),
        Value::Array(items) => {
            for (_, item) in items.iter_mut().enumerate().filter(|(index, _)| selects(first, &(*index).into())) {
                take(item, rest, taken);
            }
        }
        _ => {}
    }
}

/// The patterns that lead through `step`, without it.
fn rests<'p>(patterns: &[Pattern<'p>], step: &Segment) -> Vec<Pattern<'p>> {
    let split = patterns.iter().filter_map(|pattern| pattern.split_first());
    split.filter(|(first, _)| selects(first, step)).map(|(_, rest)| rest).collect()
}

fn selects(segment: &Segment, step: &Segment) -> bool {
    segment == step || matches!(segment, Segment::Key(key) if key == "*")
}
