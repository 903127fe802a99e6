//! The traversal that finds unlisted entries and decides their fate.

use std::cell::LazyCell;

use metadata::model::EqualityHint;
use metadata::view::Type;
use value::equality::equal_ignoring_secrets;
use value::{Map, PropertyPath, Segment, Value};

use super::label::Labels;
use super::locate::cfn_step;
use super::{Entry, Fate, Unlisted};
use crate::compare::pairing::{By, Fallback, Pairs, identifier_of};
use crate::compare::{hints, is_equivalent};
use crate::diagnostics::redact::Secrets;
use crate::model::marks::Mark;
use crate::model::place::{self, Object, Place, Shape, items, present};
use crate::model::resource_type::ResourceType;
use crate::model::{shared_lists, tags, writes};
use crate::state::import::is_placeholder;
use crate::state::origins::Origins;

/// The other versions of the live value at one path.
pub(crate) struct Versions<'a, T> {
    pub(crate) old: Option<&'a T>,
    pub(crate) new: Option<&'a T>,
    /// The last read, from which the plan was made.
    pub(crate) stored: Option<&'a T>,
    /// AWS's confirmed form of `old`.
    pub(crate) form: Option<&'a T>,
    /// A form that may contain drift.
    pub(crate) tentative: Option<&'a T>,
    /// The origins of the values in `stored`.
    pub(crate) origins: &'a Origins,
}

/// Computes the input that a refresh would store at one path.
type Drifted<'a> = &'a dyn Fn() -> Option<&'a Value>;

struct Site<'a> {
    versions: Versions<'a, Value>,
    drifted: Drifted<'a>,
    steps: Vec<Segment>,
    cfn_steps: Vec<String>,
    path: PropertyPath,
    is_secret: bool,
    /// `None` until the traversal has entered a list.
    is_outer_list_changed: Option<bool>,
    /// AWS adds entries of its own below this top-level property.
    is_extended: bool,
}

/// A quick test of a live value against the old and the new input. Most are scalars, or read as they were written.
pub(crate) fn may_have_any(inputs: [Option<&Value>; 2], live: &Value) -> bool {
    is_container(live) && inputs != [None, None] && !inputs.contains(&Some(live))
}

/// Returns the lists of `live` that have unlisted entries, outer ones first.
///
/// `drifted` costs a whole refresh, and matters only if an entry has no partner in the inputs.
pub(crate) fn find(
    resource_type: ResourceType,
    versions: &Versions<'_, Map>,
    live: &Map,
    drifted: impl FnOnce() -> Map,
) -> Vec<Unlisted> {
    let drifted = LazyCell::new(drifted);
    let object = Object::of(resource_type);
    let shared = shared_lists::of(resource_type.cfn_type()).map(shared_lists::SharedList::name).collect();
    let mut search = Search { cfn_type: resource_type.cfn_type(), shared, found: Vec::new() };
    for (name, live) in live {
        let (Some(property), place) = object.member(name) else { continue };
        let versions = versions.map(versions.origins.part(name), |members| present(members.get(name)));
        if !may_have_any([versions.old, versions.new], live) {
            continue;
        }
        let site = Site {
            versions,
            drifted: &|| present(drifted.get(name)),
            steps: vec![name.as_str().into()],
            cfn_steps: vec![property.cfn_name().to_owned()],
            path: PropertyPath::new().join(name.as_str()),
            is_secret: false,
            is_outer_list_changed: None,
            is_extended: writes::is_extended(resource_type.cfn_type(), name),
        };
        search.value(place, live, site);
    }

    // An entry may repeat a secret of another property.
    if search.found.iter().any(|list| !list.are_tags) {
        let secrets = Secrets::of([versions.old, versions.new, versions.stored].into_iter().flatten());
        for entry in search.found.iter_mut().flat_map(|list| &mut list.entries) {
            entry.label = secrets.hide(std::mem::take(&mut entry.label));
        }
    }
    search.found
}

impl<'a, T> Versions<'a, T> {
    fn map(&self, origins: &'a Origins, part: impl Fn(&'a T) -> Option<&'a Value>) -> Versions<'a, Value> {
        Versions::of(self.sides().map(|side| part(side?)), origins)
    }

    fn sides(&self) -> [Option<&'a T>; 5] {
        [self.old, self.new, self.stored, self.form, self.tentative]
    }

    fn of([old, new, stored, form, tentative]: [Option<&'a T>; 5], origins: &'a Origins) -> Self {
        Self { old, new, stored, form, tentative, origins }
    }
}

struct Search {
    cfn_type: &'static str,
    shared: Vec<String>,
    found: Vec<Unlisted>,
}

impl Search {
    fn value(&mut self, place: Place, live: &Value, mut site: Site<'_>) {
        let Versions { old, new, stored, .. } = site.versions;
        let sides = || old.into_iter().chain(new);
        site.is_secret |= sides().chain(stored).any(Value::is_secret);

        let live = live.unsecret();
        let is_document = place.may_hold_policy()
            || place.marks.hint() == Some(EqualityHint::JsonDocument)
            || matches!(place.ty, Type::Any);
        if sides().next().is_none()
            || sides().any(|side| equal_ignoring_secrets(side, live) || side.is_unknown())
            || (is_document && !place.holds_tags())
            || place.is_immutable()
            || place.is_write_only()
            || place.marks.covered(Mark::ReadOnly)
        {
            return;
        }

        match (live, place.shape(live)) {
            (Value::Object(entries), Shape::Entries(_)) if place.holds_tags() => {
                self.tags(place, entries.keys().map(|key| (key.as_str().into(), key.as_str())), site);
            }
            (Value::Array(items), _) if place.holds_tags() && items.iter().any(|tag| tags::key(tag).is_some()) => {
                let keys = items.iter().enumerate().filter_map(|(at, tag)| Some((at.into(), tags::key(tag)?)));
                self.tags(place, keys, site);
            }
            (Value::Object(members), shape) => {
                for (name, member) in members {
                    let Some(place) = shape.part(name) else { continue };
                    let origins = site.versions.origins.part(name);
                    let versions = site.versions.map(origins, |value| place::member(Some(value), name));
                    let drifted: Drifted<'_> = &|| place::member((site.drifted)(), name);
                    self.value(place, member, site.below(shape, name.as_str().into(), versions, drifted));
                }
            }
            (Value::Array(items), Shape::Items(element))
                if sides().all(|side| side.unsecret().as_array().is_some())
                    && !self.shared.contains(&site.path.to_string()) =>
            {
                self.list(place, element, items, site);
            }
            _ => {}
        }
    }

    fn tags<'v>(&mut self, place: Place, live: impl Iterator<Item = (Segment, &'v str)>, site: Site<'_>) {
        let Versions { old, new, stored, form, origins, .. } = site.versions;
        let filled = if old.is_none() && *origins == Origins::Filled { stored } else { None };
        let [old, new, form, filled] = [old, new, form, filled].map(tags::keys);
        let unlisted = live.filter(|(_, key)| place.shows(key) && !old.contains(key) && !new.contains(key));
        let entries = unlisted.map(|(at, key)| {
            let fate = if form.contains(key) || filled.contains(key) { Fate::Kept } else { Fate::Carried };
            Entry { at, label: String::new(), fate }
        });
        let entries = Vec::from_iter(entries);
        if !entries.is_empty() {
            self.found.push(Unlisted { are_tags: true, ..site.unlisted(entries) });
        }
    }

    fn list(&mut self, place: Place, element: Place, live: &[Value], mut site: Site<'_>) {
        let Versions { old, new, .. } = site.versions;
        let is_same = |(old, new)| is_equivalent(old, new, place);
        site.is_outer_list_changed.get_or_insert_with(|| !old.zip(new).is_some_and(is_same));

        let fates = site.fates(element, live);
        let known = [old, new, site.versions.stored].into_iter().flat_map(items).collect();
        let labels = Labels { cfn_type: self.cfn_type, element, known, is_secret: site.is_secret };
        let name = labels.namer();
        let entry = |at: usize| fates[at].map(|fate| Entry { at: at.into(), label: name(&live[at], at), fate });
        let entries: Vec<_> = (0..live.len()).filter_map(entry).collect();
        if !entries.is_empty() {
            self.found.push(site.unlisted(entries));
        }

        if live.iter().any(may_contain_entries) {
            let positions: Vec<_> = (0..live.len()).filter(|at| fates[*at].is_none()).collect();
            self.elements(element, live, &positions, &site);
        }
    }

    /// Searches inside the program's elements of a list, which are at `positions`.
    fn elements(&mut self, element: Place, live: &[Value], positions: &[usize], site: &Site<'_>) {
        let own: Vec<_> = positions.iter().map(|at| live[*at].clone()).collect();
        let pair = |side| Pairs::of(items(side), &own, element, By::Alignment);
        let sides = site.versions.sides().map(pair);
        let drifted_to_own = LazyCell::new(|| pair((site.drifted)()));
        let [_, new_to_own, stored_to_own, ..] = &sides;
        // Skip an element that the program removes, because its inner lists are removed with it.
        for (at, item) in own.iter().enumerate().filter(|(at, _)| new_to_own.first_of(*at).is_some()) {
            let origins = site.versions.origins;
            let origins = stored_to_own.first_index(at).map_or(&Origins::Foreign, |at| origins.part(&at.to_string()));
            let versions = Versions::of(sides.each_ref().map(|side| side.first_of(at)), origins);
            let drifted: Drifted<'_> = &|| drifted_to_own.first_of(at);
            self.value(element, item, site.below(Shape::Items(element), positions[at].into(), versions, drifted));
        }
    }
}

/// Whether an element is a list, or may contain a list or tags. Most have only scalars.
fn may_contain_entries(item: &Value) -> bool {
    match item.unsecret() {
        Value::Array(_) => true,
        Value::Object(members) => members.values().any(is_container),
        _ => false,
    }
}

fn is_container(value: &Value) -> bool {
    matches!(value.unsecret(), Value::Array(_) | Value::Object(_))
}

impl Site<'_> {
    /// Whether each live entry of this list has a partner in the old or the new inputs. An entry that someone has
    /// edited is still the same entry, unless its identifier has changed.
    fn is_listed(&self, element: Place, live: &[Value]) -> Vec<bool> {
        let owners = |side, by| Pairs::of(items(side), live, element, by).into_first_indexes();
        let of_old = owners(self.versions.old, By::UniqueString(Fallback::None));
        let of_new = if of_old.contains(&None) { owners(self.versions.new, By::Name) } else { vec![None; live.len()] };
        of_old.iter().zip(&of_new).map(|(old, new)| old.or(*new).is_some()).collect()
    }

    /// The fate of each live entry of this list that is unlisted.
    fn fates(&self, element: Place, live: &[Value]) -> Vec<Option<Fate>> {
        let is_listed = self.is_listed(element, live);
        if !is_listed.contains(&false) {
            return vec![None; live.len()];
        }
        let (origins, is_first_set) = (self.versions.origins, self.versions.old.is_none());
        let [old, _, stored, form, tentative] = self.versions.sides().map(items);
        let drifted = items((self.drifted)());

        // For each live entry, the index of its partner in each version.
        let owners = |side, by| Pairs::of(side, live, element, by).into_first_indexes();
        let [of_form, of_tentative, of_drifted] = [form, tentative, drifted].map(|side| owners(side, By::Name));
        let of_stored = owners(stored, By::UniqueString(Fallback::Similarity));
        // If AWS has reformatted an input, only the last read connects it to its live entry. That read may also have a
        // swapped entry in the input's position, which a refresh would report.
        let old_to_stored = Pairs::of(old, stored, element, By::Alignment);
        let key = |at: usize| identifier_of(&live[at], element).unwrap_or(&live[at]);
        let is_swapped = |at: usize, input: &Value| {
            let keys = hints::as_text(key(at)).zip(hints::as_text(identifier_of(input, element).unwrap_or(input)));
            of_drifted[at].is_some()
                && of_tentative[at].is_none()
                && keys.is_some_and(|(live, input)| !live.eq_ignore_ascii_case(&input))
        };
        let is_own = |at: usize| {
            let input = of_stored[at].and_then(|read| old_to_stored.first_of(read));
            is_listed[at] || input.is_some_and(|input| !is_swapped(at, input))
        };

        // A refresh would not add these entries to the inputs, or the program sets this list for the first time.
        let is_named =
            |at: usize| is_first_set || of_tentative[at].is_some() || element.touches(&live[at], Mark::CreateOnly);
        let was_filled = self.is_extended || (is_first_set && *origins == Origins::Filled);
        let fate = |at: usize| match of_stored[at] {
            _ if is_own(at) || is_placeholder(&live[at], element) || of_form[at].is_some() => None,
            Some(_) if was_filled => None,
            // Only AWS can add a key to a list of attributes. A new entry of another list may be someone's volume.
            None if self.is_extended && tags::key(&live[at]).is_some() => None,
            Some(_) if is_named(at) => Some(Fate::Named),
            _ => Some(Fate::Blocks),
        };
        (0..live.len()).map(fate).collect()
    }

    fn unlisted(&self, entries: Vec<Entry>) -> Unlisted {
        Unlisted {
            steps: self.steps.clone(),
            cfn_steps: self.cfn_steps.clone(),
            path: self.path.to_string(),
            are_tags: false,
            is_outer_list_changed: self.is_outer_list_changed == Some(true),
            entries,
        }
    }

    fn below<'a>(&self, shape: Shape, step: Segment, versions: Versions<'a, Value>, drifted: Drifted<'a>) -> Site<'a> {
        let Self { is_secret, is_outer_list_changed, is_extended, .. } = *self;
        let path = if is_secret { self.path.clone() } else { self.path.join(step.clone()) };
        let cfn_steps = self.cfn_steps.iter().cloned().chain([cfn_step(shape, &step)]).collect();
        let steps = self.steps.iter().cloned().chain([step]).collect();
        Site { versions, drifted, steps, cfn_steps, path, is_secret, is_outer_list_changed, is_extended }
    }
}

#[cfg(test)]
mod tests {
    use value::{Map, Value};

    use super::may_contain_entries;

    #[test]
    fn secret_marks_hide_no_inner_list() {
        let object = |member| Value::Object(Map::from([("a".to_owned(), member)]));
        let list = || Value::Array(Vec::new());
        for item in [Value::secret(list()), Value::secret(object(list())), object(Value::secret(list()))] {
            assert!(may_contain_entries(&item), "{item:?}");
        }
        assert!(!may_contain_entries(&object(Value::secret(Value::Null))));
    }
}
