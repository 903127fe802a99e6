//! Decides which parts of the read after an update are AWS's form of the new inputs.
//!
//! A path qualifies if the update wrote it and it reads differently afterward. A path that was not written may contain
//! drift. A changed input that reads as before is usually a stale read or a change that the service ignored.
//!
//! For example, an update changes the map `{a: "1"}` to `{a: "1", b: "ON"}`, and the read changes from `{a: "2"}` to
//! `{a: "2", b: "on"}`. The record gets `on` as AWS's form of `b`. For `a` it keeps `1`, so the next refresh still
//! reports that drift.

use value::{Map, Value};

use super::{FormTable, Forms, LastWrite, is_read_as};
use crate::compare::is_equivalent;
use crate::compare::pairing::{By, Pairs};
use crate::model::marks::Mark;
use crate::model::place::{Object, Place, Shape, items};
use crate::model::resource_type::ResourceType;
use crate::model::writes;
use crate::state::secrets::secret_if;

/// A path before the update.
#[derive(Clone, Copy)]
struct Before<'a> {
    input: Option<&'a Value>,
    live: Option<&'a Value>,
    recorded: Option<Forms<'a>>,
    /// The path is inside a list that was sent whole, so it was written even if its input is unchanged.
    resent: bool,
    /// The path is a list of attributes in the Go provider's state, which has no record of AWS's entries. An edit can be
    /// applied there without a change in the read, because that has every attribute already.
    has_unrecorded_attributes: bool,
}

impl<'a> Before<'a> {
    fn member(self, name: &str) -> Self {
        let member = |value: Option<&'a Value>| value?.unsecret().get(name);
        let recorded = self.recorded.and_then(|forms| forms.member(name));
        Self { input: member(self.input), live: member(self.live), recorded, has_unrecorded_attributes: false, ..self }
    }
}

impl LastWrite {
    /// The record after a successful update from `olds` to `news`, given the reads before and after it. `is_switch` is set
    /// for the first update of the Go provider's state.
    pub(crate) fn updated(
        &self,
        resource_type: ResourceType,
        olds: &Map,
        news: &Map,
        live: &Map,
        after: &Map,
        is_switch: bool,
    ) -> Self {
        let object = Object::of(resource_type);
        let attribute_lists = writes::attribute_lists(resource_type.cfn_type());
        let confirmed = news.iter().filter_map(|(name, input)| {
            let before = Before {
                input: olds.get(name),
                live: live.get(name),
                recorded: self.confirmed_forms(name),
                resent: false,
                has_unrecorded_attributes: is_switch && attribute_lists.contains(&name.as_str()),
            };
            Some((
                name.clone(),
                confirmed_value(Forms { input, output: after.get(name)? }, before, object.member(name).1),
            ))
        });
        let mut record = Self::capture(resource_type, news, &confirmed.collect());
        for (name, forms) in self.still_tentative(object, news, after).iter() {
            let table = if olds.get(name) == news.get(name) { &mut record.tentative } else { &mut record.confirmed };
            table.insert(name, forms);
        }
        record
    }

    /// The properties whose tentative form an update from `olds` to `news` confirms.
    pub(crate) fn confirmed_by(&self, object: Object, olds: &Map, news: &Map, after: &Map) -> Vec<String> {
        let names = self.still_tentative(object, news, after).inputs.into_keys();
        names.filter(|name| olds.get(name) != news.get(name)).collect()
    }

    /// The tentative forms whose input is the program's and which `after` still shows, with the current secret marks.
    fn still_tentative(&self, object: Object, news: &Map, after: &Map) -> FormTable {
        let mut table = FormTable::default();
        for (name, forms) in self.tentative.iter() {
            if let (Some(input), Some(output)) = (news.get(name), after.get(name))
                && is_read_as(forms.input, news, name, object)
                && is_read_as(forms.output, after, name, object)
            {
                table.insert(name, Forms { input, output });
            }
        }
        table
    }
}

/// The value that a read is expected to return for `now.input`.
fn confirmed_value(now: Forms<'_>, before: Before<'_>, place: Place) -> Value {
    let same_input = before.input.is_some_and(|old| is_equivalent(old, now.input, place));
    // A read at a write-only path may be any placeholder, so it cannot show that a write was ignored.
    if (same_input && before.resent) || (!same_input && place.is_write_only()) {
        return now.output.clone();
    }
    let is_unchanged = || before.live.is_some_and(|old| is_equivalent(old, now.output, place));
    if same_input || (!before.has_unrecorded_attributes && is_unchanged() && !changes_write_only(now, before, place)) {
        return predicted(now.input, before.recorded, place);
    }
    let input = now.input.unsecret();
    let confirmed = match (input, now.output.unsecret(), place.shape(input)) {
        (Value::Object(inputs), Value::Object(outputs), shape) => {
            confirmed_members(inputs, outputs, before, shape).into()
        }
        (Value::Array(inputs), Value::Array(outputs), Shape::Items(element)) => {
            confirmed_list(inputs, outputs, before, element).into()
        }
        _ => return now.output.clone(),
    };
    secret_if(now.output.is_secret(), confirmed)
}

/// Whether the update changed a write-only value at a path for which the read has a value.
fn changes_write_only(now: Forms<'_>, before: Before<'_>, place: Place) -> bool {
    let old = before.input.unwrap_or(&Value::Null);
    place.touches(now.output, Mark::WriteOnly) && write_only_parts(now.input, place) != write_only_parts(old, place)
}

fn write_only_parts(value: &Value, place: Place) -> Vec<&Value> {
    match place.is_write_only() {
        true => vec![value.unsecret()],
        false => place.parts(value).flat_map(|(part, place)| write_only_parts(part, place)).collect(),
    }
}

fn confirmed_members(inputs: &Map, outputs: &Map, before: Before<'_>, shape: Shape) -> Map {
    let mut confirmed = predicted_members(inputs, before.recorded, shape);
    // Entries that a map had before the program first set it are not drift, like those that a create returns.
    let is_first_write = before.input.is_none();
    for (name, output) in outputs {
        let (Some(place), before) = (shape.part(name), before.member(name)) else { continue };
        let is_new = || before.live.is_none_or(|old| !is_equivalent(old, output, place));
        let member = match inputs.get(name) {
            Some(input) => confirmed_value(Forms { input, output }, before, place),
            None if is_first_write || is_new() || (before.resent && before.input.is_none()) => output.clone(),
            None => continue,
        };
        confirmed.insert(name.clone(), member);
    }
    // An entry that vanished because of its new value has been set to a default that the service omits.
    confirmed.retain(|name, _| {
        let before = before.member(name);
        outputs.contains_key(name) || before.live.is_none() || before.input == inputs.get(name)
    });
    confirmed
}

/// The elements of the read after the update, except that a removal or addition without effect still differs.
///
/// For example, the input `[a, b, c]` was read as `[x, a, b, c]` and changes to `[a, d]`. If the read becomes
/// `[x, a, b]`, the result is `[x, d, a]`: `x` is the service's, `b` should have gone, and the missing `d` is inserted
/// at its index in the input.
fn confirmed_list(inputs: &[Value], outputs: &[Value], before: Before<'_>, element: Place) -> Vec<Value> {
    let (old_inputs, old_live) = (items(before.input), items(before.live));
    // There are four lists: the inputs and the read, each before and after the update.
    let align = |first, second| Pairs::of(first, second, element, By::Alignment);
    let (input_to_output, input_to_old) = (align(inputs, outputs), align(inputs, old_inputs));
    let (output_to_live, old_to_live) = (align(outputs, old_live), align(old_inputs, old_live));

    let mut confirmed = Vec::new();
    let mut new_extras = 0;
    for (index, output) in outputs.iter().enumerate() {
        if let Some(at) = input_to_output.first_index(index) {
            let (input, live) = (input_to_old.second_of(at), output_to_live.second_of(index));
            let before = Before { input, live, recorded: None, resent: true, has_unrecorded_attributes: false };
            confirmed.push(confirmed_value(Forms { input: &inputs[at], output }, before, element));
            continue;
        }

        // No input accounts for this element. If an input that the update removed did, the removal had no effect, and
        // omitting the element here makes the next refresh report it.
        let survivor = output_to_live.second_index(index).filter(|at| is_equivalent(&old_live[*at], output, element));
        let was_removed = survivor.and_then(|at| old_to_live.first_index(at)).is_some_and(|owner| {
            input_to_old.first_of(owner).is_none_or(|next| !is_equivalent(&old_inputs[owner], next, element))
        });
        new_extras += usize::from(survivor.is_none());
        if !was_removed {
            confirmed.push(output.clone());
        }
    }

    // An added input that no new element accounts for has not been applied.
    let is_added =
        |at: &usize| input_to_old.second_of(*at).is_none_or(|old| !is_equivalent(old, &inputs[*at], element));
    let missing: Vec<_> =
        (0..inputs.len()).filter(|at| input_to_output.second_of(*at).is_none()).filter(is_added).collect();
    if missing.len() > new_extras {
        for at in missing {
            confirmed.insert(at.min(confirmed.len()), inputs[at].clone());
        }
    }
    confirmed
}

/// AWS's form of `input` as far as the previous record shows it; otherwise `input` itself.
fn predicted(input: &Value, recorded: Option<Forms<'_>>, place: Place) -> Value {
    let Some(forms) = recorded else { return input.clone() };
    if is_equivalent(forms.input, input, place) {
        return forms.output.clone();
    }
    let plain = input.unsecret();
    let form = match (plain, place.shape(plain)) {
        (Value::Object(inputs), shape) => predicted_members(inputs, recorded, shape).into(),
        (Value::Array(inputs), Shape::Items(element)) => predicted_list(inputs, forms, element).into(),
        _ => return input.clone(),
    };
    secret_if(input.is_secret(), form)
}

fn predicted_members(inputs: &Map, recorded: Option<Forms<'_>>, shape: Shape) -> Map {
    let objects =
        recorded.and_then(|forms| forms.input.unsecret().as_object().zip(forms.output.unsecret().as_object()));
    let Some((old_inputs, old_outputs)) = objects else { return inputs.clone() };
    let mut members = old_outputs.clone();
    members.retain(|name, _| !old_inputs.contains_key(name));
    for (name, input) in inputs {
        let never_returned = old_inputs.get(name) == Some(input) && !old_outputs.contains_key(name);
        if let Some(place) = shape.part(name).filter(|_| !never_returned) {
            members.insert(name.clone(), predicted(input, recorded.and_then(|forms| forms.member(name)), place));
        }
    }
    members
}

fn predicted_list(inputs: &[Value], recorded: Forms<'_>, element: Place) -> Vec<Value> {
    let (old_inputs, old_outputs) = (items(Some(recorded.input)), items(Some(recorded.output)));
    let align = |first, second| Pairs::of(first, second, element, By::Alignment);
    let (input_to_old, old_to_output) = (align(inputs, old_inputs), align(old_inputs, old_outputs));
    let mut list = Vec::new();
    for (index, input) in inputs.iter().enumerate() {
        let old = input_to_old.second_index(index);
        let output = old.and_then(|old| old_to_output.second_index(old));
        let forms =
            old.zip(output).map(|(old, output)| Forms { input: &old_inputs[old], output: &old_outputs[output] });
        list.push((output, predicted(input, forms, element)));
    }
    if old_to_output.is_reordered() {
        list.sort_by_key(|(output, _)| *output);
    }
    let input_to_output = align(inputs, old_outputs);
    let extras = old_to_output.unpaired_seconds().into_iter().filter(|at| input_to_output.first_of(*at).is_none());
    list.into_iter().map(|(_, item)| item).chain(extras.map(|at| old_outputs[at].clone())).collect()
}
