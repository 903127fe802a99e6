//! Converts a live model back to the program's form: a three-way merge whose base is the read after the last write.
//!
//! For example, the program wrote the list `[a]` and read back `[a, x]`. If the live list is now `[a, x, y]`, the
//! result is `[a, y]`: `x` is the service's, and only `y` is drift.

use std::borrow::Cow;

use value::{Map, Value};

use super::{Forms, LastWrite, is_reordered};
use crate::compare::input_context::InputPath;
use crate::compare::pairing::{Guess, align, inverse, owned, partners, unmatched};
use crate::compare::{is_equivalent, satisfies};
use crate::model::place::{Object, Place, Shape};
use crate::model::resource_type::ResourceType;
use crate::state::secrets::secret_if;

impl LastWrite {
    /// Returns `live` with the program's value at every path that still has its confirmed form.
    pub(crate) fn translate<'a>(&self, resource_type: ResourceType, live: &'a Map) -> Cow<'a, Map> {
        let object = Object::of(resource_type);
        let mut translated = Cow::Borrowed(live);
        for (name, current) in live {
            if let Some(forms) = self.confirmed_forms(name) {
                translated.to_mut().insert(name.clone(), value(forms, current, object.member(name).1));
            }
        }
        translated
    }
}

fn value(forms: Forms<'_>, live: &Value, place: Place) -> Value {
    // A write-only path that did not return the written value has placeholders, which may differ between reads.
    if is_equivalent(forms.output, live, place)
        || (place.is_write_only() && !satisfies(forms.input, forms.output, place))
    {
        return forms.input.clone();
    }
    if satisfies(forms.input, live, place) {
        return live.clone();
    }
    let input = forms.input.unsecret();
    let merged = match (input, forms.output.unsecret(), live.unsecret(), place.shape(input)) {
        (Value::Object(inputs), Value::Object(outputs), Value::Object(live), shape) => {
            members(inputs, outputs, live, shape).into()
        }
        (Value::Array(inputs), Value::Array(outputs), Value::Array(live), Shape::Items(element)) => {
            list(inputs, &owned(outputs, place), &owned(live, place), element).into()
        }
        _ => return live.clone(),
    };
    secret_if(forms.input.is_secret() || live.is_secret(), merged)
}

fn members(inputs: &Map, outputs: &Map, live: &Map, shape: Shape) -> Map {
    let never_returned = inputs.iter().filter(|(name, _)| !outputs.contains_key(*name));
    let mut merged: Map = never_returned.map(|(name, input)| (name.clone(), input.clone())).collect();
    for (name, current) in live {
        let Some(place) = shape.part(name) else { continue };
        let member = match (inputs.get(name), outputs.get(name)) {
            (Some(input), Some(output)) => value(Forms { input, output }, current, place),
            (None, Some(added)) if matches!(shape, Shape::Entries(_)) && is_equivalent(added, current, place) => {
                continue;
            }
            _ => current.clone(),
        };
        merged.insert(name.clone(), member);
    }
    merged
}

fn list(inputs: &[Value], outputs: &[Value], live: &[Value], element: Place) -> Vec<Value> {
    let output_of_input = align(inputs, outputs, element);
    let live_of_output = align(outputs, live, element);
    let input_of_output = inverse(&output_of_input, outputs.len());
    let is_unchanged = |at: usize| live_of_output[at].is_some_and(|now| satisfies(&outputs[at], &live[now], element));

    // Inputs that AWS dropped or rewrote beyond recognition stand for the unmatched outputs as a group.
    let live_of_input = partners(inputs, live, element, Guess::ByName, InputPath::NOWHERE);
    let lost: Vec<_> = (0..inputs.len()).filter(|at| output_of_input[*at].or(live_of_input[*at]).is_none()).collect();
    let is_group_unchanged =
        lost.is_empty() || unmatched(&output_of_input, outputs.len()).into_iter().all(is_unchanged);

    let mut merged: Vec<(Option<usize>, Value)> = Vec::new();
    for (current, output) in live.iter().zip(inverse(&live_of_output, live.len())) {
        match output.map(|output| (output, input_of_output[output])) {
            Some((output, Some(input))) => {
                let forms = Forms { input: &inputs[input], output: &outputs[output] };
                merged.push((Some(input), value(forms, current, element)));
            }
            Some((added, None)) if is_group_unchanged && is_unchanged(added) => {}
            _ => merged.push((None, current.clone())),
        }
    }
    if is_group_unchanged {
        for at in lost {
            merged.insert(at.min(merged.len()), (Some(at), inputs[at].clone()));
        }
    }
    // A service that did not preserve the order of the write attaches no meaning to it.
    if is_reordered(&output_of_input) {
        merged.sort_by_key(|(input, _)| input.unwrap_or(usize::MAX));
    }
    merged.into_iter().map(|(_, item)| item).collect()
}
