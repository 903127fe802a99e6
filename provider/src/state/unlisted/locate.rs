//! Follows a list of one read into another version of the resource, whose lists may be in another order.

use std::collections::{BTreeSet, HashMap};

use value::{Map, Segment, Value};

use super::{Entry, Unlisted};
use crate::compare::input_context::InputPath;
use crate::model::place::{Object, Place, Shape, present, unsecret_mut};
use crate::model::tags;
use crate::state::element_matching::{Guess, across_edit, align, partners};

/// A list in a read and in the other version.
pub(crate) struct Located<'a> {
    pub(crate) live: &'a Value,
    /// `None` if the other version lacks the list.
    pub(crate) other: Option<&'a Value>,
    /// The steps of its JSON pointer in the read.
    pub(crate) live_steps: Vec<String>,
    /// The same in the other version. `None` if that lacks the list's parent too.
    pub(crate) other_steps: Option<Vec<String>>,
    /// The position under SDK names in the other version.
    position: Vec<Segment>,
    place: Place,
}

impl Unlisted {
    /// `live` is the read in which the list was found.
    pub(crate) fn locate<'a>(&self, live: &'a Map, other: &'a Map, object: Object) -> Option<Located<'a>> {
        let (Segment::Key(name), rest) = self.steps.split_first()? else { return None };
        let (property, place) = object.member(name);
        let steps = vec![property?.cfn_name().to_owned()];
        let top = Located {
            live: live.get(name)?.unsecret(),
            other: present(other.get(name)).map(Value::unsecret),
            live_steps: steps.clone(),
            other_steps: Some(steps),
            position: vec![name.as_str().into()],
            place,
        };
        rest.iter().try_fold(top, Located::step)
    }

    pub(super) fn remove_from(&self, live: &Map, other: &mut Map, object: Object, chooses: impl Fn(&Entry) -> bool) {
        let Some(located) = self.locate(live, other, object) else { return };
        let chosen = self.entries.iter().filter(|entry| chooses(entry));
        let gone: BTreeSet<Segment> = located.partners(chosen, self.are_tags).into_iter().flatten().collect();
        let position = located.position;
        let mut index = 0..;
        match at_mut(other, &position) {
            Some(Value::Array(items)) => {
                items.retain(|_| index.next().is_none_or(|at: usize| !gone.contains(&at.into())))
            }
            Some(Value::Object(members)) => members.retain(|key, _| !gone.contains(&key.as_str().into())),
            _ => {}
        }
    }
}

impl Located<'_> {
    fn step(mut self, step: &Segment) -> Option<Self> {
        let shape = self.place.shape(self.live);
        let (live, name, partner) = match (step, shape) {
            (Segment::Index(index), Shape::Items(element)) => {
                let (items, others) = (self.live.as_array()?, self.other.and_then(Value::as_array).unwrap_or_default());
                let partner = across_edit(items, others, (self.place, element)).get(*index).copied().flatten();
                let partner = partner.or_else(|| *align(items, others, element).get(*index)?);
                self.place = element;
                (items.get(*index)?, index.to_string(), partner.map(|at| (at.into(), at.to_string(), others.get(at))))
            }
            (Segment::Key(key), _) => {
                let property = if let Shape::Declared(object) = shape { object.member(key).0 } else { None };
                let name = property.map_or(key.as_str(), |property| property.cfn_name()).to_owned();
                let members = self.other.and_then(Value::as_object);
                self.place = shape.part(key)?;
                (self.live.get(key)?, name.clone(), members.map(|members| (step.clone(), name, members.get(key))))
            }
            (Segment::Index(_), _) => return None,
        };
        (self.live, self.other) = (live.unsecret(), None);
        self.live_steps.push(name);
        match (partner, &mut self.other_steps) {
            (Some((segment, name, other)), Some(steps)) => {
                steps.push(name);
                self.position.push(segment);
                self.other = present(other).map(Value::unsecret);
            }
            _ => self.other_steps = None,
        }
        Some(self)
    }

    /// The position of each entry in the other version, if it has that entry.
    pub(crate) fn partners<'e>(
        &self,
        entries: impl Iterator<Item = &'e Entry>,
        are_tags: bool,
    ) -> Vec<Option<Segment>> {
        let live = self.live.as_array().unwrap_or_default();
        let others = self.other.and_then(Value::as_array).unwrap_or_default();
        let pairs = match self.place.shape(self.live) {
            Shape::Items(element) if !are_tags => partners(live, others, element, Guess::ByName, InputPath::NOWHERE),
            _ => Vec::new(),
        };
        let by_key: HashMap<_, _> = others.iter().map(tags::key).zip(0..).collect();
        let partner = |entry: &Entry| match &entry.at {
            Segment::Key(key) => self.other?.get(key).map(|_| entry.at.clone()),
            Segment::Index(at) if are_tags => by_key.get(&tags::key(live.get(*at)?)).copied().map(Segment::Index),
            Segment::Index(at) => (*pairs.get(*at)?).map(Segment::Index),
        };
        entries.map(partner).collect()
    }
}

fn at_mut<'m>(members: &'m mut Map, position: &[Segment]) -> Option<&'m mut Value> {
    let (Segment::Key(name), rest) = position.split_first()? else { return None };
    rest.iter().try_fold(unsecret_mut(members.get_mut(name)?), |value, step| match (value, step) {
        (Value::Object(members), Segment::Key(key)) => members.get_mut(key).map(unsecret_mut),
        (Value::Array(items), Segment::Index(index)) => items.get_mut(*index).map(unsecret_mut),
        _ => None,
    })
}
