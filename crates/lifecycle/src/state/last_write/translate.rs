//! Converts a live model back to the program's form: a three-way merge whose base is the read after the last write.
//!
//! For example, the program wrote the list `[a]` and read back `[a, x]`. If the live list is now `[a, x, y]`, the
//! result is `[a, y]`: `x` is the service's, and only `y` is drift.

use std::borrow::Cow;

use value::{Map, Value};

use super::{Forms, LastWrite};
use crate::compare::pairing::{By, Pairs};
use crate::compare::{is_equivalent, satisfies};
use crate::model::place::{Object, Place, Shape};
use crate::model::resource_type::ResourceType;
use crate::state::owned;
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
    let input_to_output = Pairs::of(inputs, outputs, element, By::Alignment);
    let output_to_live = Pairs::of(outputs, live, element, By::Alignment);
    let is_unchanged =
        |at: usize| output_to_live.second_of(at).is_some_and(|now| satisfies(&outputs[at], now, element));

    // Inputs that AWS dropped or rewrote beyond recognition stand for the unmatched outputs as a group.
    let input_to_live = Pairs::of(inputs, live, element, By::Name);
    let is_lost = |at: &usize| input_to_output.second_of(*at).or(input_to_live.second_of(*at)).is_none();
    let lost: Vec<_> = (0..inputs.len()).filter(is_lost).collect();
    let is_group_unchanged = lost.is_empty() || input_to_output.unpaired_seconds().into_iter().all(is_unchanged);

    let mut merged: Vec<(Option<usize>, Value)> = Vec::new();
    for (index, current) in live.iter().enumerate() {
        match output_to_live.first_index(index).map(|output| (output, input_to_output.first_index(output))) {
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
    if input_to_output.is_reordered() {
        merged.sort_by_key(|(input, _)| input.unwrap_or(usize::MAX));
    }
    merged.into_iter().map(|(_, item)| item).collect()
}
