//! A handler's treatment of a model according to the metadata: it fills in read-only values and hides write-only ones.

use metadata::view::{Properties, Resource, StrList, Type};
use serde_json::{Value as Json, json};

/// Fills in read-only values.
pub fn complete_object(model: &mut Json, properties: Properties) {
    let Json::Object(props) = model else { return };
    for property in properties.iter() {
        match props.get_mut(property.cfn_name()) {
            Some(field) => complete(field, property.ty()),
            None if !property.input() && matches!(property.ty(), Type::String) => {
                props.insert(property.cfn_name().to_owned(), json!(format!("made-{}", property.name())));
            }
            None => {}
        }
    }
}

fn complete(model: &mut Json, ty: Type) {
    match (ty, model) {
        (Type::Array(element), Json::Array(items)) => items.iter_mut().for_each(|item| complete(item, element.get())),
        (Type::Map(element), Json::Object(props)) => {
            props.values_mut().for_each(|field| complete(field, element.get()));
        }
        (Type::Object(object), model) => complete_object(model, object.properties()),
        _ => {}
    }
}

/// Removes these paths from a model.
pub fn without(model: &Json, resource: Resource, paths: StrList) -> Json {
    let mut model = model.clone();
    for path in paths.iter() {
        let steps: Vec<&str> = path.split('/').collect();
        hide_in(&mut model, resource.properties(), &steps);
    }
    model
}

fn hide_in(model: &mut Json, properties: Properties, steps: &[&str]) {
    let (Some((name, rest)), Json::Object(props)) = (steps.split_first(), model) else { return };
    let Some(property) = properties.get(name) else { return };
    match props.get_mut(property.cfn_name()) {
        Some(_) if rest.is_empty() => {
            props.remove(property.cfn_name());
        }
        Some(field) => {
            let had = has_properties(field);
            hide(field, property.ty(), rest);
            // An object with only write-only properties is omitted too.
            if had && !has_properties(field) {
                props.remove(property.cfn_name());
            }
        }
        None => {}
    }
}

fn has_properties(json: &Json) -> bool {
    json.as_object().is_none_or(|props| !props.is_empty())
}

fn hide(model: &mut Json, ty: Type, steps: &[&str]) {
    match (ty, model) {
        (Type::Array(element), Json::Array(items)) if steps[0] == "*" => {
            items.iter_mut().for_each(|item| hide(item, element.get(), &steps[1..]));
        }
        (Type::Map(element), Json::Object(props)) if steps[0] == "*" => {
            props.values_mut().for_each(|field| hide(field, element.get(), &steps[1..]));
        }
        (Type::Object(object), model) => hide_in(model, object.properties(), steps),
        (Type::Union(arms), model) => arms.iter().for_each(|arm| hide(model, arm, steps)),
        _ => {}
    }
}
