//! Separates AWS's form of an input from a value that AWS did not apply.
//!
//! `60 minutes` may return as `1 hour`, but a retention of 365 that returns as 1 is another value. Recording it as AWS's
//! form would hide the difference from every refresh.

use metadata::view::Type;
use value::{Map, Value};

use crate::compare::pairing::{By, Pairs};
use crate::compare::satisfies;
use crate::model::place::{Place, Shape};
use crate::model::resource_type::ResourceType;
use crate::model::writes;
use crate::state::secrets::secret_if;

/// Returns `output` with the input restored wherever the output cannot be a respelling, an addition or a reordering.
///
/// Write-only values are exempt. So are immutable ones: as drift, they would replace the resource after every refresh.
pub(super) fn plausible(resource_type: ResourceType, input: &Value, output: &Value, place: Place) -> Value {
    if place.is_immutable() || place.is_write_only() {
        return output.clone();
    }
    let plain = input.unsecret();
    let form = match (plain, output.unsecret(), place.shape(plain)) {
        (Value::Object(inputs), Value::Object(outputs), shape) => {
            members(resource_type, inputs, outputs, shape, place.tags.is_some()).into()
        }
        (Value::Array(inputs), Value::Array(outputs), Shape::Items(element)) => {
            let mut items = outputs.to_vec();
            let pairs = Pairs::of(inputs, outputs, element, By::Alignment);
            for (index, input) in inputs.iter().enumerate() {
                match pairs.second_index(index) {
                    Some(at) => items[at] = plausible(resource_type, input, &outputs[at], element),
                    // A missing tag was not applied. In other lists, the service may have merged elements.
                    None if place.tags.is_some() => items.push(input.clone()),
                    None => {}
                }
            }
            items.into()
        }
        (plain, actual, _) if is_another_value(resource_type, plain, actual, place) => return input.clone(),
        _ => return output.clone(),
    };
    secret_if(output.is_secret(), form)
}

fn members(resource_type: ResourceType, inputs: &Map, outputs: &Map, shape: Shape, are_tags: bool) -> Map {
    let mut form = outputs.clone();
    for (name, input) in inputs {
        match (outputs.get(name), shape.part(name)) {
            (Some(output), Some(place)) => form.insert(name.clone(), plausible(resource_type, input, output, place)),
            (None, _) if are_tags => form.insert(name.clone(), input.clone()),
            _ => None,
        };
    }
    form
}

/// Whether two scalars are different numbers, booleans or members of an enum, unless AWS is known to adjust the value.
pub(in crate::state) fn is_another_value(
    resource_type: ResourceType,
    input: &Value,
    output: &Value,
    place: Place,
) -> bool {
    let has_one_spelling = match (input, output, place.ty) {
        (Value::Bool(_), Value::Bool(_), _) | (Value::Number(_), Value::Number(_), _) => true,
        (Value::String(one), Value::String(other), Type::Enum(members)) => {
            members.contains(one) && members.contains(other) && !one.eq_ignore_ascii_case(other)
        }
        _ => false,
    };
    let is_adjusted = |name: &str| {
        let cfn_type = resource_type.cfn_type();
        writes::is_adjusted(cfn_type, name)
            || (*output == Value::Number(-1.0) && writes::may_be_inapplicable(cfn_type, name))
    };
    has_one_spelling && !satisfies(input, output, place) && !place.name.is_some_and(is_adjusted)
}
