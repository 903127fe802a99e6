//! Finds the inputs that a read after a write should have returned but lacks.
//!
//! AWS never returns some values that it has applied, so a refresh reports an absent input only if the stored outputs had
//! it. But every write replaces those outputs. If someone removes `kmsKeyId` and an update of the retention follows, the
//! key would look as if it had never been returned. The state therefore keeps such values until the next refresh.

use metadata::view::Property;
use value::equality::equal_ignoring_secrets;
use value::{Map, Value};

use super::is_empty;
use super::refresh::has_lost_key_alias;
use super::secrets::secret_if;
use super::write_only::is_all_write_only;
use crate::compare::is_default;
use crate::compare::pairing::{By, Fallback, Pairs};
use crate::model::marks::Mark;
use crate::model::place::{Object, Place, Shape, present, unsecret_mut};

/// One path before and after a write.
#[derive(Clone, Copy)]
struct Versions<'a> {
    old_input: Option<&'a Value>,
    returned: Option<&'a Value>,
    live: Option<&'a Value>,
}

/// The updatable inputs that `live` lacks, except those that a read may omit.
pub(super) fn after_create(inputs: &Map, live: &Map, object: Object) -> Map {
    after_write(&Map::new(), inputs, &Map::new(), live, object)
}

/// The inputs that `live` lacks although the write added them, or left them unchanged after AWS had `returned` them.
pub(super) fn after_write(olds: &Map, news: &Map, returned: &Map, live: &Map, object: Object) -> Map {
    let mut expected = Map::new();
    for (name, input) in news {
        let (property, place) = object.member(name);
        let [old_input, returned, live] = [olds, returned, live].map(|members| present(members.get(name)));
        let found = missing(input, Versions { old_input, returned, live }, place, property);
        expected.extend(found.map(|value| (name.clone(), value)));
    }
    expected
}

/// The properties of `returned` from which an update has dropped an ignored input, with that input put back.
///
/// `inputs` are the engine's, and `sent` lacks their ignored values and tags that were removed in AWS. Without this record, the next
/// update would take such a value for one that AWS never returns, and send it.
pub(super) fn with_dropped(inputs: &Map, sent: &Map, mut returned: Map, object: Object) -> Map {
    let original = returned.clone();
    restore_members(inputs, sent, &mut returned, Shape::Declared(object));
    returned.retain(|name, value| original.get(name) != Some(value));
    returned
}

fn restore_members(inputs: &Map, sent: &Map, returned: &mut Map, shape: Shape) {
    for (name, input) in inputs.iter().filter(|(_, input)| !input.is_null()) {
        let Some(place) = shape.part(name) else { continue };
        match (sent.get(name), returned.get_mut(name)) {
            (None, None | Some(Value::Null)) => _ = returned.insert(name.clone(), input.clone()),
            (Some(sent), None | Some(Value::Null)) if is_empty(sent.unsecret()) && !is_empty(input.unsecret()) => {
                returned.insert(name.clone(), input.clone());
            }
            (Some(sent), Some(returned)) if sent != input => restore(input, sent, returned, place),
            _ => {}
        }
    }
}

fn restore(input: &Value, sent: &Value, returned: &mut Value, place: Place) {
    match (input.unsecret(), sent.unsecret(), unsecret_mut(returned), place.shape(input.unsecret())) {
        (Value::Object(inputs), Value::Object(sent), Value::Object(returned), shape) => {
            restore_members(inputs, sent, returned, shape);
        }
        (Value::Array(inputs), Value::Array(sent), Value::Array(returned), Shape::Items(element)) => {
            let by = By::UniqueString(Fallback::Position);
            let sent_to_input = Pairs::of(sent, inputs, element, by);
            let in_returned = Pairs::of(sent, returned, element, by).into_second_indexes();
            for ((sent, input), at) in sent_to_input.iter().zip(in_returned) {
                if let (Some(input), Some(at)) = (input, at) {
                    restore(input, sent, &mut returned[at], element);
                }
            }
        }
        _ => {}
    }
}

/// Whether a read that lacks `input` is worth reporting.
pub(super) fn is_expected(input: &Value, place: Place, property: Option<Property>) -> bool {
    missing(input, Versions { old_input: None, returned: None, live: None }, place, property).is_some()
}

fn missing(input: &Value, versions: Versions<'_>, place: Place, property: Option<Property>) -> Option<Value> {
    if is_all_write_only(input, place) || place.marks.covered(Mark::ReadOnly) {
        return None;
    }

    let plain = input.unsecret();
    let is_unchanged = versions.old_input.is_some_and(|old| equal_ignoring_secrets(old, input));
    let found = match (plain, versions.live.map(Value::unsecret), place.shape(plain)) {
        (_, None, _) if is_unchanged => versions.returned?.clone(),
        (Value::Object(members), None | Some(Value::Object(_)), Shape::Declared(object)) => {
            let none = Map::new();
            let [olds, returned, live] = [versions.old_input, versions.returned, versions.live]
                .map(|value| value.and_then(|value| value.unsecret().as_object()).unwrap_or(&none));
            Some(after_write(olds, members, returned, live, object)).filter(|found| !found.is_empty())?.into()
        }
        (Value::Array(items), Some(Value::Array(live)), Shape::Items(element)) if is_unchanged => {
            let returned = versions.returned?;
            lost_a_property(items, returned.unsecret().as_array()?, live, element).then(|| returned.clone())?
        }
        (Value::String(_), Some(live), _)
            if is_unchanged && has_lost_key_alias(input, versions.returned?, live, place) =>
        {
            input.clone()
        }
        // A changed value may vanish because the service omits its new value, and one that cannot be updated would
        // replace the resource after every refresh.
        (_, None, _) if versions.old_input.is_none() && !place.is_immutable() => {
            (!may_be_omitted(plain) && !is_default(input, place, property)).then(|| input.clone())?
        }
        _ => return None,
    };
    Some(secret_if(input.is_secret() && !found.is_secret(), found))
}

/// Whether an element of an unchanged list lacks a property that it had.
fn lost_a_property(items: &[Value], returned: &[Value], live: &[Value], element: Place) -> bool {
    if returned == live {
        return false;
    }

    // An element that has lost a property no longer matches, and an alignment guesses only while the list keeps its length.
    let [input_to_returned, input_to_live] = [returned, live].map(|read| {
        let by = if read.len() == items.len() { By::Alignment } else { By::UniqueString(Fallback::Similarity) };
        Pairs::of(items, read, element, by)
    });
    let returned_to_live = Pairs::of(returned, live, element, By::Alignment);
    items.iter().enumerate().any(|(index, item)| {
        let Some(at) = input_to_returned.second_index(index) else { return false };
        // If it has lost all that the program wrote, only the earlier read still resembles it.
        let Some(live) = input_to_live.second_of(index).or(returned_to_live.second_of(at)) else { return false };
        let versions = Versions { old_input: Some(item), returned: returned.get(at), live: Some(live) };
        missing(item, versions, element, None).is_some()
    })
}

/// Whether services commonly omit the value from a read: it is empty, false or zero.
fn may_be_omitted(value: &Value) -> bool {
    is_empty(value) || value.is_null() || value.as_bool() == Some(false) || value.as_number() == Some(0.0)
}
