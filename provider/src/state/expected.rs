//! Finds the inputs that a read after a write should have returned but lacks.
//!
//! AWS never returns some values that it has applied, so a refresh reports an absent input only if the stored outputs had
//! it. But every write replaces those outputs. If someone removes `kmsKeyId` and an update of the retention follows, the
//! key would look as if it had never been returned. The state therefore keeps such values until the next refresh.

use metadata::view::Property;
use value::equality::equal_ignoring_secrets;
use value::{Map, Value};

use super::element_matching::align;
use super::is_empty;
use super::refresh::has_lost_key_alias;
use super::secrets::secret_if;
use super::write_only::is_all_write_only;
use crate::compare::is_default;
use crate::model::marks::Mark;
use crate::model::place::{Object, Place, Shape, present};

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
            Some(input.clone()).filter(|_| !may_be_omitted(plain) && !is_default(input, place, property))?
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
    let pairs = align(items, returned, element).into_iter().zip(align(items, live, element));
    items.iter().zip(pairs).any(|(item, (before, now))| {
        let (Some(before), Some(now)) = (before, now) else { return false };
        let versions = Versions { old_input: Some(item), returned: returned.get(before), live: live.get(now) };
        missing(item, versions, element, None).is_some()
    })
}

/// Whether services commonly omit the value from a read: it is empty, false or zero.
fn may_be_omitted(value: &Value) -> bool {
    is_empty(value) || value.is_null() || value.as_bool() == Some(false) || value.as_number() == Some(0.0)
}
