//! Invariants over every real type, using a full sample, one with every leaf changed, and one with reversed lists.

use lifecycle::model::{Mark, Object};
use metadata::view::{Operation, Properties, Property, Resource, Type};
use value::{Map, Value};

use crate::invariants::driver::{Driver, same, with_secrets};
use crate::invariants::holds;
use crate::invariants::samples::samples_of;
use crate::support::rng::Random;

/// A sample of all input properties, using the first arm of each union.
fn sample(resource: Resource) -> Map {
    let mut sample = samples_of(resource, Property::input).next().unwrap();
    // Check rejects tags without a key, and state repair removes them.
    if let Some(Value::Array(tags)) = resource.tags().and_then(|tags| sample.get_mut(tags.property)) {
        tags.retain(|tag| *tag != Value::Object(Map::new()));
    }
    sample
}

/// The sample with every leaf changed, in lists, maps and free-form documents too.
fn changed(props: &Map, properties: Properties) -> Map {
    let change = |(name, value): (&String, &Value)| {
        let value = properties.get(name).map_or_else(|| value.clone(), |property| other(value, property.ty()));
        (name.clone(), value)
    };
    props.iter().map(change).collect()
}

fn other(value: &Value, ty: Type) -> Value {
    match (ty, value) {
        (Type::Array(element), Value::Array(items)) => items.iter().map(|item| other(item, element.get())).collect(),
        (Type::Map(element), Value::Object(props)) => {
            props.iter().map(|(key, field)| (key.clone(), other(field, element.get()))).collect()
        }
        (Type::Object(object), Value::Object(props)) if !object.properties().is_empty() => {
            Value::Object(changed(props, object.properties()))
        }
        (Type::Union(arms), value) => arms.iter().next().map_or_else(|| value.clone(), |arm| other(value, arm)),
        (Type::Enum(values), Value::String(text)) => {
            Value::from(values.iter().find(|other| other != text).unwrap_or("another"))
        }
        (_, Value::String(text)) => Value::from(format!("{text}-2")),
        (_, Value::Bool(flag)) => Value::Bool(!flag),
        (_, Value::Number(number)) => Value::Number(number - 1.0),
        (_, Value::Object(props)) => props.iter().map(|(key, field)| (key.clone(), other(field, Type::Any))).collect(),
        (_, other) => other.clone(),
    }
}

/// The sample without every second optional property.
fn thinned(props: &Map, properties: Properties, number: &mut usize) -> Map {
    let keep = |(name, value): (&String, &Value)| {
        let property = properties.get(name)?;
        *number += 1;
        let kept = property.required() || !number.is_multiple_of(2);
        kept.then(|| (name.clone(), thin(value, property.ty(), number)))
    };
    props.iter().filter_map(keep).collect()
}

fn thin(value: &Value, ty: Type, number: &mut usize) -> Value {
    match (ty, value) {
        (Type::Array(element), Value::Array(items)) => {
            items.iter().map(|item| thin(item, element.get(), number)).collect()
        }
        (Type::Object(object), Value::Object(props)) if !object.properties().is_empty() => {
            Value::Object(thinned(props, object.properties(), number))
        }
        _ => value.clone(),
    }
}

/// The sample with some values secret.
fn secret_sample(resource: Resource, sample: &Map) -> Map {
    let names: Vec<&str> = resource.primary_identifier().iter().collect();
    let (mut random, mut count) = (Random::new(3), 0);
    let mut inputs = sample.clone();
    for (name, value) in &mut inputs {
        if !names.contains(&name.as_str()) {
            with_secrets(value, &mut random, &mut count);
        }
    }
    inputs
}

/// Checks a property for every type and reports all failures.
#[track_caller]
fn for_every_type(verify: impl Fn(Resource) -> Result<(), String>) {
    let resources = generated::resources();
    assert!(resources.len() > 1_700, "{}", resources.len());
    let problems: Vec<String> = resources
        .filter_map(|resource| verify(resource).err().map(|problem| format!("{}: {problem}", resource.token())))
        .collect();
    assert!(problems.is_empty(), "{} types:\n{}", problems.len(), problems.join("\n"));
}

#[test]
fn check_is_idempotent() {
    for_every_type(|resource| {
        holds::check_is_idempotent(&Driver::of(resource), secret_sample(resource, &sample(resource)))
    });
}

#[test]
fn unchanged_resource_has_no_diff() {
    for_every_type(|resource| {
        holds::unchanged_resource_has_no_diff(&Driver::of(resource), &sample(resource))?;
        holds::unchanged_resource_has_no_diff(&Driver::of(resource), &secret_sample(resource, &sample(resource)))
    });
}

#[test]
fn no_import_plans_a_replacement_of_any_type() {
    for_every_type(|resource| {
        // Give every list two different elements.
        let one = sample(resource);
        let inputs = joined(&one, &changed(&one, resource.properties()));
        let driver = Driver::of(resource);
        driver.cloud.set(holds::model_of(resource, &inputs)?);
        let state = driver.imported();
        for program in [inputs.clone(), driver.permuted(&inputs)] {
            let response = state.diff(&program);
            same("replaces", response.replaces, Vec::new())?;
            // Only write-only values may show up as additions.
            let object = Object::of(resource);
            let is_hidden = |path: &&String| {
                let name = path.split(['.', '[']).next().unwrap_or(path);
                let place = object.member(name).1;
                place.is_write_only() || place.marks.below(Mark::WriteOnly)
            };
            same("changes", response.detailed.keys().filter(|path| !is_hidden(path)).collect(), Vec::<&String>::new())?;
            if response.detailed.is_empty() && response.record_only {
                let state = driver.updated(&state, &program);
                same("requests", driver.cloud.patches(), Vec::new())?;
                same("after it is recorded", driver.changes(&state, &program), Vec::new())?;
            }
        }
        Ok(())
    });
}

#[test]
fn conversion_round_trips() {
    for_every_type(|resource| {
        samples_of(resource, Property::input).try_for_each(|inputs| holds::conversion_round_trips(resource, inputs))
    });
}

#[test]
fn secrets_never_appear_in_plaintext() {
    for_every_type(|resource| {
        holds::secrets_never_appear_in_plaintext(
            &Driver::of(resource),
            &secret_sample(resource, &sample(resource)),
            None,
        )
    });
}

#[test]
fn patch_produces_the_desired_model() {
    for_every_type(|resource| {
        if resource.handler(Operation::Update).is_none() {
            return Ok(());
        }
        let full = sample(resource);
        let thin = thinned(&full, resource.properties(), &mut 0);
        for (old, new) in [(&full, changed(&full, resource.properties())), (&full, thin.clone()), (&thin, full.clone())]
        {
            holds::patch_produces_the_desired_model(&Driver::of(resource), old, new)?;
        }
        Ok(())
    });
}

#[test]
fn order_of_sets_never_matters() {
    for_every_type(|resource| {
        let driver = Driver::of(resource);
        // Give every list two different elements.
        let one = sample(resource);
        let inputs = joined(&one, &changed(&one, resource.properties()));
        holds::order_of_sets_never_matters(&driver, &inputs, &driver.permuted(&inputs)).map(drop)
    });
}

/// `one` with the elements of `two` appended to every list.
fn joined(one: &Map, two: &Map) -> Map {
    let join = |(name, value): (&String, &Value)| {
        (name.clone(), two.get(name).map_or_else(|| value.clone(), |two| joined_value(value, two)))
    };
    one.iter().map(join).collect()
}

fn joined_value(one: &Value, two: &Value) -> Value {
    match (one, two) {
        (Value::Array(one), Value::Array(two)) => one.iter().chain(two).cloned().collect(),
        (Value::Object(one), Value::Object(two)) => Value::Object(joined(one, two)),
        _ => one.clone(),
    }
}
