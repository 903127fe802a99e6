//! Finds the numbers and units that an update must send together.
//!
//! Suppose that a program changes 30 days to 60, and someone has meanwhile set 1,000 hours. A patch of the number alone
//! would give 60 hours, which neither has chosen. Lists need no such rule, because they are sent whole.
//!
//! | unit | its numbers |
//! |---|---|
//! | `Unit` or `Units` | the siblings in [`QUANTITIES`] |
//! | `DurationUnit` | the siblings whose names start with `Duration` |
//! | `AccessToken` in an object such as `TokenValidityUnits` | that object's siblings whose names start with `AccessToken` |

use metadata::view::{Property, Type};
use serde_json::Value as Json;
use value::{Map, PropertyPath, Value};

use crate::model::place::{Object, Shape, member, present};

/// The names of the numbers that a bare `Unit` describes. Others, such as an alarm's `Period`, have a fixed unit.
const QUANTITIES: [&str; 5] = ["Amount", "Maximum", "Minimum", "Threshold", "Value"];

/// A number or a unit.
struct Half {
    path: PropertyPath,
    is_set: bool,
    is_edited: bool,
}

/// The paths of the unchanged inputs whose number or unit the program edits.
pub(super) fn partners(object: Object, old: &Map, new: &Map, model: &Json) -> Vec<PropertyPath> {
    let mut found = Vec::new();
    collect(object, (old, new), model, &PropertyPath::new(), &mut found);
    found
}

fn collect(object: Object, (old, new): (&Map, &Map), model: &Json, path: &PropertyPath, found: &mut Vec<PropertyPath>) {
    for property in object.properties.iter() {
        let (name, cfn_name) = (property.name(), property.cfn_name());
        let (before, after) = (present(old.get(name)), present(new.get(name)));
        let Some(value) = after.or(before).map(Value::unsecret) else { continue };
        let stem = cfn_name.strip_suffix("Unit").or_else(|| cfn_name.strip_suffix("Units"));

        let numbers = |stem: &str| {
            let numbers = object.properties.iter().filter(|it| is_number_of(*it, stem)).map(Property::name);
            Vec::from_iter(numbers.map(|name| Half::of(path.join(name), old.get(name), new.get(name))))
        };
        match (object.place(property).shape(value), stem) {
            (Shape::Leaf, Some(stem)) if value.as_str().is_some() => {
                let mut group = numbers(stem);
                group.push(Half::of(path.join(name), before, after));
                found.extend(unchanged(group));
            }
            (Shape::Declared(units), Some(_)) => {
                let groups = units.properties.iter().map(|unit| {
                    let [before, after] = [before, after].map(|side| member(side, unit.name()));
                    let mut group = numbers(unit.cfn_name());
                    group.push(Half::of(path.join(name).join(unit.name()), before, after));
                    group
                });
                if model.get(cfn_name).is_some_and(Json::is_object) {
                    found.extend(groups.flat_map(unchanged));
                } else {
                    // The patch can only add all of the units.
                    found.extend(unchanged(groups.flatten().collect()));
                }
            }
            (Shape::Declared(below), None) if before != after => {
                if let [Some(old), Some(new)] = [before, after].map(|side| side?.unsecret().as_object()) {
                    collect(below, (old, new), &model[cfn_name], &path.join(name), found);
                }
            }
            _ => {}
        }
    }
}

impl Half {
    fn of(path: PropertyPath, old: Option<&Value>, new: Option<&Value>) -> Self {
        let [old, new] = [old, new].map(|side| present(side).map(Value::unsecret));
        Self { path, is_set: new.is_some(), is_edited: old != new }
    }
}

/// The inputs of a group that stay the same while another one changes.
fn unchanged(group: Vec<Half>) -> impl Iterator<Item = PropertyPath> {
    let has_edit = group.iter().any(|half| half.is_edited);
    group.into_iter().filter(move |half| has_edit && half.is_set && !half.is_edited).map(|half| half.path)
}

fn is_number_of(property: Property, stem: &str) -> bool {
    let name = property.cfn_name();
    let is_named = if stem.is_empty() { QUANTITIES.contains(&name) } else { name.starts_with(stem) };
    is_named && matches!(property.ty(), Type::Integer | Type::Number)
}
