//! Follows a list of one read into another version of the resource, whose lists may be in another order.

use std::collections::BTreeSet;

use value::{Map, Segment, Value};

use super::{Fate, Unlisted};
use crate::compare::pairing::{By, Pairs};
use crate::model::place::{Object, Place, Shape, present, unsecret_mut};
use crate::model::tags;

/// A value in a read and in the other version.
struct Located<'a> {
    live: &'a Value,
    /// `None` if the other version has only the parent.
    other: Option<&'a Value>,
    /// The position in the other version, under SDK and CloudFormation names.
    steps: Vec<Segment>,
    cfn_steps: Vec<String>,
    place: Place,
}

impl Unlisted {
    /// The steps of the list's JSON pointer in `other`, unless that lacks its parent. `base` is the read without its
    /// unlisted tags.
    pub(crate) fn follow(&self, base: &Map, other: &Map, object: Object) -> Option<Vec<String>> {
        Some(locate(&self.steps, base, other, object)?.cfn_steps)
    }

    /// Removes the entries that the next refresh must report from `other`. `live` is the read that has them.
    pub(super) fn remove_from(&self, live: &Map, other: &mut Map, object: Object) {
        let Some(located) = locate(&self.steps, live, other, object) else { return };
        let chosen: BTreeSet<_> =
            self.staying().filter(|entry| entry.fate != Fate::Kept).map(|entry| &entry.at).collect();
        let is_chosen = |at: usize| chosen.contains(&Segment::Index(at));
        let [items, others] =
            [Some(located.live), located.other].map(|list| list.and_then(Value::as_array).unwrap_or_default());
        let gone: BTreeSet<usize> = match located.place.shape(located.live) {
            Shape::Items(element) if !self.are_tags => {
                let pairs = Pairs::of(items, others, element, By::Name);
                (0..items.len()).filter(|at| is_chosen(*at)).filter_map(|at| pairs.second_index(at)).collect()
            }
            _ => {
                let keys: BTreeSet<_> =
                    (0..items.len()).filter(|at| is_chosen(*at)).map(|at| tags::key(&items[at])).collect();
                (0..others.len()).filter(|at| keys.contains(&tags::key(&others[*at]))).collect()
            }
        };
        let (steps, mut index) = (located.steps, 0..);
        match at_mut(other, &steps) {
            Some(Value::Array(items)) => items.retain(|_| index.next().is_none_or(|at| !gone.contains(&at))),
            Some(Value::Object(members)) => members.retain(|key, _| !chosen.contains(&Segment::Key(key.clone()))),
            _ => {}
        }
    }
}

fn locate<'a>(steps: &[Segment], live: &'a Map, other: &'a Map, object: Object) -> Option<Located<'a>> {
    let (Segment::Key(name), rest) = steps.split_first()? else { return None };
    let (property, place) = object.member(name);
    let top = Located {
        live: live.get(name)?.unsecret(),
        other: present(other.get(name)).map(Value::unsecret),
        steps: vec![name.as_str().into()],
        cfn_steps: vec![property?.cfn_name().to_owned()],
        place,
    };
    rest.iter().try_fold(top, Located::step)
}

impl Located<'_> {
    fn step(mut self, step: &Segment) -> Option<Self> {
        let shape = self.place.shape(self.live);
        let (live, other, step) = match (step, shape) {
            (Segment::Index(index), Shape::Items(element)) => {
                let (items, others) = (self.live.as_array()?, self.other?.as_array()?);
                let partner = |by| Pairs::of(items, others, element, by).second_index(*index);
                let partner = partner(By::Edit(self.place)).or_else(|| partner(By::Alignment))?;
                self.place = element;
                (items.get(*index)?, others.get(partner), partner.into())
            }
            (Segment::Key(key), _) => {
                self.place = shape.part(key)?;
                (self.live.get(key)?, self.other?.as_object()?.get(key), step.clone())
            }
            (Segment::Index(_), _) => return None,
        };
        (self.live, self.other) = (live.unsecret(), present(other).map(Value::unsecret));
        self.cfn_steps.push(cfn_step(shape, &step));
        self.steps.push(step);
        Some(self)
    }
}

/// The step of a JSON pointer for a part of a value with this shape.
pub(super) fn cfn_step(shape: Shape, step: &Segment) -> String {
    match (step, shape) {
        (Segment::Key(key), Shape::Declared(object)) => {
            object.member(key).0.map_or(key.as_str(), |it| it.cfn_name()).to_owned()
        }
        (Segment::Key(key), _) => key.clone(),
        (Segment::Index(index), _) => index.to_string(),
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
