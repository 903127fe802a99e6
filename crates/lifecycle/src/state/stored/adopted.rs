//! The state of a resource that CloudFormation created from known inputs, and that anyone may have changed since.

use value::{Map, Value};

use super::{Source, StoredState};
use crate::compare::pairing::{By, Pairs};
use crate::model::place::{Object, Place, Shape};
use crate::model::resource_type::ResourceType;
use crate::model::writes;
use crate::state::credentials;
use crate::state::last_write::LastWrite;
use crate::state::origins::Origins;

impl StoredState {
    /// `inputs` are those of the converted program, which has AWS's values, so any remaining difference is AWS's form.
    pub fn adopted(resource_type: ResourceType, inputs: Map, live: Map) -> Self {
        let state = Self::created(resource_type, &inputs, live);
        Self { source: Source::ClaimedImport, origins: Origins::Foreign, ..state }
    }

    /// What a refresh would store if nothing were known about AWS's form of `declared`.
    pub fn actual_inputs(resource_type: ResourceType, declared: &Map, live: &Map) -> Map {
        let mut live = live.clone();
        for (name, input) in declared.iter().filter(|(name, _)| writes::is_extended(resource_type.cfn_type(), name)) {
            if let Some(actual) = live.get_mut(name) {
                drop_additions(input.unsecret(), actual, Object::of(resource_type).member(name).1);
            }
        }
        let mut state = Self::resumed(resource_type, declared, live.clone());
        state.last_write = Some(LastWrite::default());
        keep_optional(&mut state.expected, &state.outputs, Object::of(resource_type));
        let mut actual = state.drifted(&live);
        unmark_edited(declared, &mut actual);
        credentials::mark(resource_type.cfn_type(), &mut actual);
        actual
    }
}

/// Unmarks the strings that replace a clear one of `declared`. The converter knows more about those than a refresh does.
fn unmark_edited(declared: &Map, actual: &mut Map) {
    for (name, value) in actual {
        match (declared.get(name), value) {
            (Some(Value::Object(declared)), Value::Object(actual)) => unmark_edited(declared, actual),
            (Some(Value::String(_)), value) => *value = value.unsecret().clone(),
            _ => {}
        }
    }
}

/// Removes the entries of lists and maps that `input` has no counterpart for.
fn drop_additions(input: &Value, live: &mut Value, place: Place) {
    match (input, live, place.shape(input)) {
        (Value::Object(inputs), Value::Object(members), shape) => members.retain(|name, member| {
            if let Some((input, place)) = inputs.get(name).zip(shape.part(name)) {
                drop_additions(input.unsecret(), member, place);
            }
            inputs.contains_key(name) || matches!(shape, Shape::Declared(_))
        }),
        (Value::Array(inputs), Value::Array(items), Shape::Items(element)) => {
            let pairs = Pairs::of(inputs, items, element, By::Name);
            let paired = pairs.iter().filter_map(|(input, item)| Some((input, item?.clone())));
            *items = paired
                .map(|(input, mut item)| {
                    drop_additions(input.unsecret(), &mut item, element);
                    item
                })
                .collect();
        }
        _ => {}
    }
}

/// A required input cannot have been removed, so a read that lacks it shows nothing.
fn keep_optional(expected: &mut Map, live: &Map, object: Object) {
    expected.retain(|name, value| {
        let (property, place) = object.member(name);
        match (place.shape(value), value.as_object_mut(), live.get(name).and_then(|live| live.unsecret().as_object())) {
            (Shape::Declared(inner), Some(members), Some(live)) => {
                keep_optional(members, live, inner);
                true
            }
            _ => !property.is_some_and(|property| property.required()),
        }
    });
}
