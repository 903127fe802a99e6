//! Predicts outputs for a preview.
//!
//! Read-only outputs are unknown unless the program sets them or they are [`stable`] in an update. Optional values that
//! AWS may fill in are omitted, because SDKs treat an absent output as unknown. Create-only values that AWS chose are
//! preserved, and so is AWS's form of an unchanged identifier, such as `orders` for a database named `Orders`.

pub(crate) mod stable;

use value::equality::equal_ignoring_secrets;
use value::{Map, Unknown, Value};

use crate::model::marks::Mark;
use crate::model::place::{Object, Place, Shape, present};
use crate::model::resource_type::ResourceType;
use crate::state::secrets::secret_if;
use crate::state::{credentials, echoes};

/// The outputs that creating a resource with these inputs would have.
pub fn create(resource_type: impl Into<ResourceType>, inputs: &Map) -> Map {
    let resource_type = resource_type.into();
    let mut outputs = members(inputs, Object::of(resource_type), None);
    echoes::mark(resource_type.cfn_type(), inputs, &mut outputs);
    credentials::mark(resource_type.cfn_type(), &mut outputs);
    outputs
}

/// The outputs that updating to `news` would have; `olds` are the stored outputs, and `inputs` the applied inputs.
pub fn update(resource_type: impl Into<ResourceType>, olds: &Map, inputs: Option<&Map>, news: &Map) -> Map {
    let resource_type = resource_type.into();
    let stable = stable::Stable::of(resource_type.resource, inputs, news);
    let previous = Previous { stable: &stable, outputs: olds, inputs, path: String::new() };
    let mut outputs = members(news, Object::of(resource_type), Some(previous));

    for name in stable.identifiers() {
        let Some(old) = present(olds.get(name)).filter(|old| !old.contains_unknown()) else { continue };
        let output = outputs.entry(name.to_owned()).or_insert_with(|| old.clone());
        if let Some(new) = present(news.get(name))
            && inputs.and_then(|inputs| inputs.get(name)).is_some_and(|input| equal_ignoring_secrets(input, new))
        {
            *output = secret_if(new.contains_secret(), old.unsecret().clone());
        }
    }

    echoes::mark(resource_type.cfn_type(), news, &mut outputs);
    credentials::mark(resource_type.cfn_type(), &mut outputs);
    outputs
}

/// The stored state of an object that is being updated.
struct Previous<'a> {
    stable: &'a stable::Stable,
    outputs: &'a Map,
    inputs: Option<&'a Map>,
    /// The object's path, with a trailing `/`.
    path: String,
}

impl<'a> Previous<'a> {
    /// Descends to a nested object.
    fn member(&self, name: &str) -> Option<Self> {
        Some(Self {
            stable: self.stable,
            outputs: self.outputs.get(name)?.unsecret().as_object()?,
            inputs: self.inputs.and_then(|inputs| inputs.get(name)?.unsecret().as_object()),
            path: format!("{}{name}/", self.path),
        })
    }

    /// Returns the stored output of a property that the program omits, if an update cannot change it.
    fn preserved_output(&self, name: &str, place: Place) -> Option<&'a Value> {
        let old = present(self.outputs.get(name)).filter(|old| !old.contains_unknown())?;
        let is_preserved = match place.marks.covered(Mark::ReadOnly) {
            true => self.stable.contains(&self.path, name),
            // The service chose it at creation.
            false => {
                let was_absent = |inputs: &Map| present(inputs.get(name)).is_none();
                place.marks.covered(Mark::CreateOnly) && self.inputs.is_some_and(was_absent)
            }
        };
        is_preserved.then_some(old)
    }
}

fn members(inputs: &Map, object: Object, previous: Option<Previous<'_>>) -> Map {
    let mut outputs = Map::new();
    for property in object.properties.iter() {
        let name = property.name();
        let place = object.place(property);
        let value = match present(inputs.get(name)) {
            Some(input) => from_input(input, place, previous.as_ref().and_then(|previous| previous.member(name))),
            None => match previous.as_ref().and_then(|previous| previous.preserved_output(name, place)) {
                Some(old) => old.clone(),
                None if place.marks.covered(Mark::ReadOnly) => Unknown::default().into(),
                None => continue,
            },
        };
        outputs.insert(name.to_owned(), value);
    }
    outputs
}

/// Predicts the output for an input.
fn from_input(input: &Value, place: Place, previous: Option<Previous<'_>>) -> Value {
    if let Value::Secret(inner) = input {
        return Value::secret(from_input(inner, place, previous));
    }
    let may_keep_create_only = previous.is_some() && place.marks.below(Mark::CreateOnly);
    if !place.marks.below(Mark::ReadOnly) && !may_keep_create_only {
        return input.clone();
    }
    match (input, place.shape(input)) {
        (Value::Object(inner), Shape::Declared(object)) => Value::Object(members(inner, object, previous)),
        (Value::Object(inner), Shape::Entries(entries)) => {
            inner.iter().map(|(key, value)| (key.clone(), from_input(value, entries.entry(key), None))).collect()
        }
        (Value::Array(items), Shape::Items(element)) => {
            items.iter().map(|item| from_input(item, element, None)).collect()
        }
        _ => input.clone(),
    }
}
