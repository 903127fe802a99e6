//! The traversal that finds unlisted entries and decides their fate.

use std::collections::BTreeMap;

use metadata::model::EqualityHint;
use metadata::view::Type;
use value::equality::equal_ignoring_secrets;
use value::{Map, PropertyPath, Segment, Value};

use super::locate::cfn_step;
use super::{Entry, Fate, Unlisted};
use crate::compare::input_context::InputPath;
use crate::compare::{Comparison, Secrecy, hints};
use crate::model::marks::Mark;
use crate::model::place::{Object, Place, Shape, present};
use crate::model::resource_type::ResourceType;
use crate::model::{shared_lists, tags, writes};
use crate::state::element_matching::{Guess, align, identifier_of, inverse, partners};
use crate::state::import::is_placeholder;
use crate::state::origins::Origins;

/// What is known beside the live value at one path.
pub(crate) struct Versions<'a, T> {
    pub(crate) old: Option<&'a T>,
    pub(crate) new: Option<&'a T>,
    /// The last read, from which the plan was made.
    pub(crate) known: Option<&'a T>,
    /// AWS's confirmed form of `old`.
    pub(crate) form: Option<&'a T>,
    /// A form that may contain drift.
    pub(crate) tentative: Option<&'a T>,
    /// The origins of the values in `known`.
    pub(crate) origins: &'a Origins,
}

struct Site<'a> {
    versions: Versions<'a, Value>,
    steps: Vec<Segment>,
    cfn_steps: Vec<String>,
    base_steps: Vec<Segment>,
    path: PropertyPath,
    is_secret: bool,
    /// `None` outside lists.
    is_edited: Option<bool>,
    /// AWS adds entries of its own below this top-level property.
    is_extended: bool,
}

/// A quick test of a live value against the old and the new input. Most are scalars, or read as they were written.
pub(crate) fn may_have_any(inputs: [Option<&Value>; 2], live: &Value) -> bool {
    matches!(live.unsecret(), Value::Array(_) | Value::Object(_))
        && inputs != [None, None]
        && !inputs.contains(&Some(live))
}

/// Returns the lists of `live` that have unlisted entries, outer ones first.
pub(crate) fn find(resource_type: ResourceType, versions: Versions<'_, Map>, live: &Map) -> Vec<Unlisted> {
    let object = Object::of(resource_type);
    let shared = shared_lists::of(resource_type.cfn_type()).map(shared_lists::SharedList::name).collect();
    let mut search = Search { shared, found: Vec::new() };
    for (name, live) in live {
        let (Some(property), place) = object.member(name) else { continue };
        let versions = versions.map(versions.origins.part(name), |members| present(members.get(name)));
        if !may_have_any([versions.old, versions.new], live) {
            continue;
        }
        let site = Site {
            versions,
            steps: vec![name.as_str().into()],
            cfn_steps: vec![property.cfn_name().to_owned()],
            base_steps: vec![name.as_str().into()],
            path: PropertyPath::new().join(name.as_str()),
            is_secret: false,
            is_edited: None,
            is_extended: writes::is_extended(resource_type.cfn_type(), name),
        };
        search.value(place, live, site);
    }
    search.found
}

impl<'a, T> Versions<'a, T> {
    fn map(&self, origins: &'a Origins, part: impl Fn(&'a T) -> Option<&'a Value>) -> Versions<'a, Value> {
        let Self { old, new, known, form, tentative, .. } = *self;
        let [old, new, known, form, tentative] = [old, new, known, form, tentative].map(|side| part(side?));
        Versions { old, new, known, form, tentative, origins }
    }
}

struct Search {
    shared: Vec<String>,
    found: Vec<Unlisted>,
}

impl Search {
    fn value(&mut self, place: Place, live: &Value, mut site: Site<'_>) {
        let Versions { old, new, known, .. } = site.versions;
        let sides = || old.into_iter().chain(new);
        site.is_secret |= sides().chain(known).any(Value::is_secret);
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
                    let versions = site.versions.map(origins, |value| present(value.unsecret().get(name)));
                    self.value(
                        place,
                        member,
                        site.below(shape, [name.as_str().into(), name.as_str().into()], versions),
                    );
                }
            }
            (Value::Array(items), Shape::Items(element))
                if sides().all(|side| side.unsecret().as_array().is_some())
                    && !self.shared.contains(&site.path.to_string()) =>
            {
                self.list((place, element), items, site);
            }
            _ => {}
        }
    }

    fn tags<'v>(&mut self, place: Place, live: impl Iterator<Item = (Segment, &'v str)>, site: Site<'_>) {
        let Versions { old, new, known, form, origins, .. } = site.versions;
        let filled = known.filter(|_| old.is_none() && *origins == Origins::Filled);
        let [old, new, form, filled] = [old, new, form, filled].map(tags::keys);
        let unlisted = live.filter(|(_, key)| place.shows(key) && !old.contains(key) && !new.contains(key));
        let entries = unlisted.map(|(at, key)| {
            let fate = if form.contains(key) || filled.contains(key) { Fate::Kept } else { Fate::Carried };
            Entry { at, label: String::new(), fate }
        });
        self.push(&site, (true, true), entries.collect());
    }

    fn list(&mut self, (place, element): (Place, Place), live: &[Value], mut site: Site<'_>) {
        let Versions { old, new, known, form, tentative, origins } = site.versions;
        let (is_first_set, is_removed) = (old.is_none(), new.is_none());
        let is_same =
            old.zip(new).is_some_and(|(old, new)| Comparison::desired(Secrecy::Ignored).matches(old, new, place));
        site.is_edited.get_or_insert(!is_same);
        let is_secret = site.is_secret || [old, new, known].into_iter().flatten().any(has_secret_item);
        let [old, new, known, form, tentative] = [old, new, known, form, tentative].map(items);
        let owners = |side| inverse(&partners(side, live, element, Guess::ByName, InputPath::NOWHERE), live.len());
        let [of_old, of_new, of_known, of_form, of_tentative] = [old, new, known, form, tentative].map(owners);
        // The last read ties a live entry to an input that AWS has respelled.
        let old_of_known = inverse(&align(old, known, element), known.len());
        let is_own = |at: usize| of_old[at].or(of_new[at]).or_else(|| old_of_known[of_known[at]?]).is_some();
        let unlisted: Vec<_> =
            (0..live.len()).filter(|at| !is_own(*at) && !is_placeholder(&live[*at], element)).collect();

        let appeared = unlisted.iter().filter(|at| of_known[**at].is_none()).count();
        let vanished = known.len() - of_known.iter().flatten().count();
        // A refresh would not put these into the inputs, or the list may never have been the program's alone.
        let is_named =
            |at: usize| is_first_set || of_tentative[at].is_some() || element.touches(&live[at], Mark::CreateOnly);
        let fate = |at: usize| {
            let is_scalar = hints::as_text(live[at].unsecret()).is_some();
            let has_identity = identifier_of(&live[at], element).is_some() || is_scalar;
            let was_filled = site.is_extended || (is_first_set && *origins == Origins::Filled);
            match of_known[at] {
                _ if of_form[at].is_some() => None,
                Some(_) if was_filled => None,
                Some(_) if is_named(at) => Some(Fate::Named),
                // Someone has edited an entry, which the program overwrites.
                None if !has_identity && appeared <= vanished => None,
                None if !has_identity && vanished > 0 => Some(Fate::Blocks),
                // No refresh would report an entry of a list that the program no longer sets.
                _ if place.is_set() && !is_removed => Some(Fate::Carried),
                _ => Some(Fate::Blocks),
            }
        };
        let label = |at: usize| {
            let key = identifier_of(&live[at], element).unwrap_or(&live[at]);
            let text = hints::as_text(key).filter(|_| !is_secret && !key.is_secret());
            text.map_or_else(|| format!("AWS's entry {at}"), |text| format!("{text:?}"))
        };
        let entry = |at: &usize| Some(Entry { at: (*at).into(), label: label(*at), fate: fate(*at)? });
        let entries: Vec<_> = unlisted.iter().filter_map(entry).collect();
        let fates: BTreeMap<_, _> = entries.iter().map(|entry| (entry.at.clone(), entry.fate)).collect();
        self.push(&site, (false, !is_same), entries);

        if live.iter().all(|item| hints::as_text(item.unsecret()).is_some()) {
            return;
        }
        // The program's elements, with their positions in the read and once the entries that stay are set aside.
        let fate_of = |at: &usize| fates.get(&Segment::Index(*at)).copied();
        let remaining = (0..live.len()).filter(|at| fate_of(at).is_none_or(|fate| fate == Fate::Named));
        let positions: Vec<_> =
            remaining.zip(0..).filter(|(at, _)| fate_of(at).is_none()).map(<[usize; 2]>::from).collect();
        let base: Vec<_> = positions.iter().map(|[at, _]| live[*at].clone()).collect();
        let [of_old, of_new, of_known, of_form, of_tentative] =
            [old, new, known, form, tentative].map(|side| inverse(&align(side, &base, element), base.len()));
        // An element that the program removes goes with all that it holds.
        for (at, item) in base.iter().enumerate().filter(|(at, _)| of_new[*at].is_some()) {
            let versions = Versions {
                old: of_old[at].map(|at| &old[at]),
                new: of_new[at].map(|at| &new[at]),
                known: of_known[at].map(|at| &known[at]),
                form: of_form[at].map(|at| &form[at]),
                tentative: of_tentative[at].map(|at| &tentative[at]),
                origins: of_known[at].map_or(&Origins::Foreign, |at| origins.part(&at.to_string())),
            };
            self.value(element, item, site.below(Shape::Items(element), positions[at].map(Segment::Index), versions));
        }
    }

    fn push(&mut self, site: &Site<'_>, (are_tags, is_changed): (bool, bool), entries: Vec<Entry>) {
        if !entries.is_empty() {
            let is_edited = site.is_edited == Some(true);
            self.found.push(Unlisted {
                steps: site.steps.clone(),
                cfn_steps: site.cfn_steps.clone(),
                base_steps: site.base_steps.clone(),
                is_changed,
                path: site.path.to_string(),
                are_tags,
                is_edited,
                entries,
            });
        }
    }
}

impl Site<'_> {
    fn below<'a>(&self, shape: Shape, [step, base_step]: [Segment; 2], versions: Versions<'a, Value>) -> Site<'a> {
        let Self { is_secret, is_edited, is_extended, .. } = *self;
        let path = if is_secret { self.path.clone() } else { self.path.join(step.clone()) };
        let cfn_steps = self.cfn_steps.iter().cloned().chain([cfn_step(shape, &step)]).collect();
        let steps = self.steps.iter().cloned().chain([step]).collect();
        let base_steps = self.base_steps.iter().cloned().chain([base_step]).collect();
        Site { versions, steps, cfn_steps, base_steps, path, is_secret, is_edited, is_extended }
    }
}

fn items(list: Option<&Value>) -> &[Value] {
    list.and_then(|list| list.unsecret().as_array()).unwrap_or_default()
}

fn has_secret_item(list: &Value) -> bool {
    items(Some(list)).iter().any(Value::contains_secret)
}
