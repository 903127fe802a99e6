//! Carries the stored inputs that the type does not declare through a refresh.
//!
//! A provider with newer schemas has stored them. This one cannot compare them with AWS, so the rules see only the
//! [canonical](super::canonical::inputs) inputs, and a refresh then puts the others back unchanged. Without one that
//! is write-only and create-only, the newer provider would plan a replacement.
//!
//! Like a write-only value, such an input goes with an object or a list element that was removed in AWS.

use std::collections::BTreeSet;

use metadata::view::Type;
use value::{Map, Value};

use super::StateEntry;
use super::canonical::{canonical_input, declared_name};
use crate::compare::pairing::{By, Fallback, Pairs, has_another_key};
use crate::model::place::{Object, Place, Shape, unsecret_mut};
use crate::model::union;
use crate::state::secrets;

/// A state that has undeclared inputs, as it was before a refresh.
pub(crate) struct Undeclared {
    object: Object,
    /// The names of those inputs, at any depth.
    names: BTreeSet<String>,
    checkpoint: Map,
    engine_inputs: Map,
    outputs: Map,
}

/// An object whose members are looked up.
#[derive(Clone, Copy)]
struct Parent {
    shape: Shape,
    /// Its declared type, which may be a union.
    ty: Type,
}

enum Member<'n> {
    /// With its current spelling.
    Known(&'n str, Place),
    Undeclared,
    /// A null, a reserved key such as `__defaults`, or a property of another arm of a union.
    Other,
}

/// The part of the state that gets its undeclared values back.
#[derive(Clone, Copy)]
enum Section<'a> {
    Inputs,
    /// Only the values with these names that the read lacks, which may be write-only.
    Outputs(&'a BTreeSet<String>),
}

impl Undeclared {
    /// Returns `None` if the type declares every stored input.
    pub(crate) fn find(object: Object, entry: &StateEntry, engine_inputs: Option<&Map>) -> Option<Self> {
        let (checkpoint, engine_inputs) = (entry.inputs.as_ref(), engine_inputs.filter(|it| !it.is_empty()));
        let (checkpoint, engine_inputs) = checkpoint.or(engine_inputs).zip(engine_inputs.or(checkpoint))?;
        let mut names = BTreeSet::new();
        for inputs in [checkpoint, engine_inputs] {
            any_name(inputs, Parent::root(object), &mut |name| {
                names.insert(name.to_owned());
                false
            });
        }
        (!names.is_empty()).then(|| Self {
            object,
            names,
            checkpoint: checkpoint.clone(),
            engine_inputs: engine_inputs.clone(),
            outputs: entry.outputs.clone(),
        })
    }

    /// Puts them back into the result of a refresh. Each copy of the inputs gets those that it had.
    pub(crate) fn restore(&self, entry: &mut StateEntry, engine_inputs: &mut Map) {
        let root = Parent::root(self.object);
        let (inputs, outputs) = (entry.inputs.get_or_insert_default(), &mut entry.outputs);
        Section::Inputs.carry_members(&self.checkpoint, inputs, root);
        Section::Inputs.carry_members(&self.engine_inputs, engine_inputs, root);
        Section::Outputs(&self.names).carry_members(&self.outputs, outputs, root);

        secrets::mark(engine_inputs, inputs, self.object);
        secrets::mark(inputs, outputs, self.object);
    }
}

/// Returns the old and new inputs of a Diff without the undeclared ones, if `news` has any and none is new or edited.
///
/// Check rejects such an input, but the Diff of a refresh has the inputs from before it as `news`.
pub(crate) fn without_unchanged(old_inputs: &Map, news: &Map, object: Object) -> Option<[Map; 2]> {
    let root = Parent::root(object);
    let mut carried = any_name(news, root, &mut |_| true).then(|| old_inputs.clone())?;
    Section::Inputs.carry_members(news, &mut carried, root);
    (carried == *old_inputs).then(|| {
        [carried, news.clone()].map(|mut inputs| {
            remove_members(&mut inputs, root);
            inputs
        })
    })
}

impl Parent {
    fn root(object: Object) -> Self {
        Self { shape: Shape::Declared(object), ty: Type::Any }
    }

    fn of(value: &Value, place: Place) -> Self {
        Self { shape: place.shape(value.unsecret()), ty: place.ty }
    }

    fn member<'n>(self, name: &'n str, value: &Value) -> Member<'n> {
        let Shape::Declared(object) = self.shape else {
            return self.shape.part(name).map_or(Member::Other, |place| Member::Known(name, place));
        };
        if let (Some(_), place) = object.member(name) {
            return Member::Known(name, place);
        }
        match declared_name(name, object) {
            Some(name) => Member::Known(name, object.member(name).1),
            None if value.is_null() || name.starts_with("__") || is_in_an_arm(name, self.ty) => Member::Other,
            None => Member::Undeclared,
        }
    }
}

impl Section<'_> {
    fn selects(self, name: &str) -> bool {
        match self {
            Self::Inputs => true,
            Self::Outputs(names) => names.contains(name),
        }
    }

    fn carry_members(self, stored: &Map, refreshed: &mut Map, parent: Parent) {
        for (name, value) in stored {
            match parent.member(name, value) {
                // An obsolete spelling beside the current one.
                Member::Known(current, _) if current != name && stored.contains_key(current) => {}
                Member::Known(name, place) => match refreshed.get_mut(name) {
                    Some(refreshed) => self.carry(value, refreshed, place),
                    // AWS may omit an object that has only write-only values. A missing map entry is drift.
                    None if matches!(parent.shape, Shape::Declared(_)) && self.is_all_undeclared(value, place) => {
                        refreshed.insert(name.to_owned(), value.clone());
                    }
                    None => {}
                },
                Member::Undeclared => {
                    if self.selects(name) && (matches!(self, Self::Inputs) || !refreshed.contains_key(name)) {
                        refreshed.insert(name.clone(), value.clone());
                    }
                }
                Member::Other => {}
            }
        }
    }

    fn carry(self, stored: &Value, refreshed: &mut Value, place: Place) {
        let is_switched =
            || matches!(place.ty, Type::Union(arms) if union::exclude_each_other(arms, stored, refreshed));
        if !any_name_below(stored, place, &mut |_| true) || is_switched() {
            return;
        }
        if stored.is_secret() && !refreshed.is_secret() {
            secrets::wrap(refreshed);
        }

        let parent = Parent::of(stored, place);
        match (stored.unsecret(), unsecret_mut(refreshed), parent.shape) {
            (Value::Object(stored), Value::Object(refreshed), _) => self.carry_members(stored, refreshed, parent),
            (Value::Array(stored), Value::Array(refreshed), Shape::Items(element)) => {
                self.carry_items(stored, refreshed, element);
            }
            _ => {}
        }
    }

    /// Pairs the elements by their declared values, as the refresh has done.
    fn carry_items(self, stored: &[Value], refreshed: &mut [Value], element: Place) {
        let stored = Vec::from_iter(stored.iter().filter(|item| !item.is_null()));
        let before = Vec::from_iter(stored.iter().map(|item| canonical_input(item, element)));
        let after = Vec::from_iter(refreshed.iter().map(|item| canonical_input(item, element)));
        let drifted = Pairs::of(&before, &after, element, By::UniqueString(Fallback::Position));
        let pairs = Pairs::of(&before, &after, element, By::Equality).fill(|index| drifted.second_index(index));
        for (item, partner) in stored.into_iter().zip(pairs.into_second_indexes()) {
            if let Some(partner) = partner.and_then(|at| refreshed.get_mut(at))
                && !has_another_key(item, partner)
            {
                self.carry(item, partner, element);
            }
        }
    }

    fn is_all_undeclared(self, value: &Value, place: Place) -> bool {
        let parent = Parent::of(value, place);
        let is_undeclared = |(name, member): (&String, &Value)| match parent.member(name, member) {
            Member::Known(_, place) => self.is_all_undeclared(member, place),
            Member::Undeclared => self.selects(name),
            Member::Other => false,
        };
        match (value.unsecret(), parent.shape) {
            (Value::Object(members), _) => !members.is_empty() && members.iter().all(is_undeclared),
            (Value::Array(items), Shape::Items(element)) => {
                !items.is_empty() && items.iter().all(|item| self.is_all_undeclared(item, element))
            }
            _ => false,
        }
    }
}

fn is_in_an_arm(name: &str, ty: Type) -> bool {
    let Type::Union(arms) = ty else { return false };
    arms.iter().any(|arm| match arm {
        Type::Object(object) => object.properties().get(name).is_some(),
        other => is_in_an_arm(name, other),
    })
}

/// Whether `accept` takes the name of an undeclared member at any depth.
fn any_name(members: &Map, parent: Parent, accept: &mut dyn FnMut(&str) -> bool) -> bool {
    members.iter().any(|(name, value)| match parent.member(name, value) {
        Member::Known(_, place) => any_name_below(value, place, accept),
        Member::Undeclared => accept(name),
        Member::Other => false,
    })
}

fn any_name_below(value: &Value, place: Place, accept: &mut dyn FnMut(&str) -> bool) -> bool {
    match value.unsecret() {
        _ if matches!(place.ty, Type::Any) => false,
        Value::Object(members) => any_name(members, Parent::of(value, place), accept),
        Value::Array(_) => place.parts(value).any(|(item, element)| any_name_below(item, element, accept)),
        _ => false,
    }
}

/// Those in the arm of a union stay, as they do in the canonical inputs.
fn remove_members(members: &mut Map, parent: Parent) {
    fn remove(value: &mut Value, place: Place) {
        let parent = Parent::of(value, place);
        match (unsecret_mut(value), parent.shape) {
            (Value::Object(members), _) => remove_members(members, parent),
            (Value::Array(items), Shape::Items(element)) => items.iter_mut().for_each(|item| remove(item, element)),
            _ => {}
        }
    }
    members.retain(|name, value| match parent.member(name, value) {
        Member::Known(_, place) => {
            remove(value, place);
            true
        }
        Member::Undeclared => matches!(parent.ty, Type::Union(_)),
        Member::Other => true,
    });
}
