//! The first comparison of an imported resource with a program.
//!
//! An import records the inputs that AWS returned, defaults included. No program wrote those values, so omitting a
//! property must not remove it. Narrowing the imported inputs to what the program mentions lets the usual rules apply.
//!
//! For example, an import records `{queueName: q, delaySeconds: 0, visibilityTimeout: 30}`, and the program declares
//! `{queueName: q, visibilityTimeout: 60}`. The narrowed inputs lack `delaySeconds`, so the plan changes the timeout
//! and removes nothing. The omission is a [`Gap::Properties`], which makes Diff request an update even if nothing else
//! differs, because only an update can store the narrowed inputs.

use std::collections::BTreeSet;

use metadata::model::EqualityHint;
use metadata::view::Type;
use value::{Map, Value};

use super::import::with_alternatives;
use super::secrets::secret_if;
use crate::compare::input_context::{At, InputPath};
use crate::compare::pairing::{By, Pairs};
use crate::compare::transforms::{Constants, Transforms};
use crate::compare::{Comparison, Hidden};
use crate::model::place::{Object, Place, Shape, present};
use crate::model::resource_type::ResourceType;
use crate::model::union;

/// The difference between a program and the imported inputs that narrowing removes.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Gap {
    #[default]
    None,
    /// The program omits only entries of updatable lists and maps. Callers may treat those as removed by the user.
    Entries,
    /// The program omits properties or entries of an immutable value, or spells such a value differently.
    Properties,
}

/// The part of the imported inputs that a program takes over.
#[derive(Default)]
pub struct Adoption {
    pub inputs: Map,
    pub gap: Gap,
    /// The top-level properties that contain a gap.
    pub unmanaged: BTreeSet<String>,
}

impl Adoption {
    /// `live` is the latest read. It also has the alternatives that the import omitted and the program may use.
    pub(crate) fn of_import(resource_type: ResourceType, imported: &Map, live: &Map, program: &Map) -> Self {
        let mut adoption = Self::new(resource_type, imported, program);
        let complete = with_alternatives(imported, live, Object::of(resource_type));
        if complete != *imported {
            adoption.inputs = Self::new(resource_type, &complete, program).inputs;
        }
        adoption
    }

    pub fn new(resource_type: ResourceType, imported: &Map, program: &Map) -> Self {
        let object = Object::of(resource_type);
        let transforms = Transforms::of(resource_type, program, Constants::Refused);
        let root = InputPath::root(&transforms);
        let mut adoption = Self::default();
        for (name, value) in imported {
            let mut gap = Gap::None;
            match present(program.get(name)) {
                Some(desired) => {
                    let narrowed = narrow(value, desired, object.member(name).1, root.key(name), &mut gap);
                    adoption.inputs.insert(name.clone(), narrowed);
                }
                None => gap = Gap::Properties,
            }
            if gap != Gap::None {
                adoption.unmanaged.insert(name.clone());
            }
            adoption.gap = adoption.gap.max(gap);
        }
        adoption
    }
}

/// Returns the part of `imported` that `desired` takes over, and raises `gap` for the rest. A JSON document or another
/// alternative is taken over whole, and an equivalent value gets the spelling of `desired`.
fn narrow(imported: &Value, desired: &Value, place: Place, path: InputPath<'_>, gap: &mut Gap) -> Value {
    let (actual, plain) = (imported.unsecret(), desired.unsecret());
    let is_document = place.may_hold_policy() || place.marks.hint() == Some(EqualityHint::JsonDocument);
    if is_document || is_another_choice(actual, plain, place) {
        return imported.clone();
    }

    let narrowed = match (actual, plain, place.shape(plain)) {
        (Value::Object(actual), Value::Object(desired), shape) => {
            let mut members = Map::new();
            for (name, value) in actual {
                match desired.get(name).filter(|desired| !desired.is_null() || value.is_null()).zip(shape.part(name)) {
                    Some((desired, place)) => {
                        _ = members.insert(name.clone(), narrow(value, desired, place, path.key(name), gap))
                    }
                    None if matches!(shape, Shape::Entries(_)) => raise_gap_for_entries(place, gap),
                    None => *gap = Gap::Properties,
                }
            }
            members.into()
        }
        (Value::Array(actual), Value::Array(desired), Shape::Items(element)) => {
            list(actual, desired, place, element, path, gap).into()
        }
        _ if Comparison::live(Hidden::Missing).matches_at(plain, actual, place, At::live(path)) => plain.clone(),
        // Letter case and surrounding white space are no reason to replace the resource that the user asked to import.
        (Value::String(actual), Value::String(desired), _)
            if place.is_immutable() && actual.trim().eq_ignore_ascii_case(desired.trim()) =>
        {
            *gap = Gap::Properties;
            plain.clone()
        }
        _ => actual.clone(),
    };
    secret_if(imported.is_secret(), narrowed)
}

/// Whether the program selects another alternative, as in `{allow: {}}` and `{block: {}}`. The imported one must then
/// be removed.
fn is_another_choice(actual: &Value, desired: &Value, place: Place) -> bool {
    match (place.ty, actual, desired) {
        (Type::Union(arms), ..) => union::exclude_each_other(arms, actual, desired),
        (Type::Object(_), Value::Object(one), Value::Object(other)) => {
            one.len() == 1
                && other.len() == 1
                && one.keys().ne(other.keys())
                && place
                    .parts(desired)
                    .all(|(part, place)| !place.is_write_only() && part.unsecret().as_object().is_some())
        }
        _ => false,
    }
}

fn list(
    actual: &[Value],
    desired: &[Value],
    place: Place,
    element: Place,
    path: InputPath<'_>,
    gap: &mut Gap,
) -> Vec<Value> {
    let pairs = match place.tags {
        Some(_) => Pairs::of(desired, actual, element, By::Name),
        None => Pairs::of(desired, actual, (element, path), By::Alignment),
    };
    let narrowed: Vec<Value> = (actual.iter().enumerate())
        .map(|(index, item)| match pairs.first_index(index) {
            Some(at) => narrow(item, &desired[at], element, path.index(at), gap),
            None => item.clone(),
        })
        .collect();
    let comparison = Comparison::live(Hidden::Assumed);
    let is_satisfied = (desired.iter().enumerate()).all(|(index, item)| {
        pairs.second_index(index).is_some_and(|at| comparison.matches(item, &narrowed[at], element))
    });
    let has_extras = !pairs.unpaired_seconds().is_empty();
    let changes_fixed_order = place.is_immutable() && !place.is_set() && pairs.is_reordered();
    // A list that changes is sent whole, so the plan must show the elements that it loses. Tags are preserved in a patch.
    if (is_satisfied || place.tags.is_some()) && (has_extras || changes_fixed_order) {
        raise_gap_for_entries(place, gap);
        return pairs.into_second_indexes().into_iter().flatten().map(|at| narrowed[at].clone()).collect();
    }
    narrowed
}

fn raise_gap_for_entries(place: Place, gap: &mut Gap) {
    *gap = (*gap).max(if place.is_immutable() { Gap::Properties } else { Gap::Entries });
}
