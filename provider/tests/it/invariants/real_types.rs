//! Invariants over every real type, using a full sample, one with every leaf changed, and one with reversed lists.

use metadata::view::{Operation, Properties, Property, Resource, Type};
use provider::model::convert::{from_cfn, to_cfn};
use provider::model::marks::Mark;
use provider::model::place::Object;
use value::{Map, Value};

use crate::invariants::driver::{Driver, hidden, same, with_secrets};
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
fn invariant_1_check_is_idempotent_for_every_type() {
    for_every_type(|resource| {
        let driver = Driver::of(resource);
        let once = driver.checked(secret_sample(resource, &sample(resource)))?;
        same("checked again", driver.checked(once.clone())?, once)
    });
}

#[test]
fn invariants_2_3_4_unchanged_resource_has_no_diff_for_every_type() {
    for_every_type(|resource| {
        for inputs in [sample(resource), secret_sample(resource, &sample(resource))] {
            let driver = Driver::of(resource);
            let state = driver.created(&inputs);
            same("after create", driver.changes(&state, &inputs), Vec::new())?;
            let (first, read) = driver.refreshed(&state);
            same("inputs read", &read, &inputs)?;
            same("after refresh", driver.changes(&first, &inputs), Vec::new())?;
            same("refreshed again", &driver.refreshed(&first).0, &first)?;
        }
        Ok(())
    });
}

#[test]
fn no_import_plans_a_replacement_of_any_type() {
    for_every_type(|resource| {
        // Give every list two different elements.
        let one = sample(resource);
        let inputs = joined(&one, &changed(&one, resource.properties()));
        let driver = Driver::of(resource);
        driver.cloud.set(to_cfn(&inputs, Object::of(resource)).map_err(|error| error.to_string())?);
        let state = driver.imported();
        for program in [inputs.clone(), driver.permuted(&inputs)] {
            let response = driver.diff(&state, &program);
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
fn invariant_5_changed_samples_round_trip_for_every_type() {
    for_every_type(|resource| {
        for inputs in samples_of(resource, Property::input) {
            let model = to_cfn(&inputs, Object::of(resource)).map_err(|error| error.to_string())?;
            same(
                "there and back",
                from_cfn(&model, resource.properties()).map_err(|error| error.to_string())?,
                inputs,
            )?;
        }
        Ok(())
    });
}

#[test]
fn invariant_6_secrets_never_appear_in_plaintext_for_every_type() {
    for_every_type(|resource| {
        let driver = Driver::of(resource);
        let inputs = secret_sample(resource, &sample(resource));
        let state = driver.created(&inputs);
        hidden(&state, &inputs)?;
        let (state, read) = driver.refreshed(&state);
        hidden(&state, &inputs)?;
        hidden(&read, &inputs)
    });
}

#[test]
fn invariant_7_patch_produces_the_desired_model_for_every_type() {
    for_every_type(|resource| {
        if resource.handler(Operation::Update).is_none() {
            return Ok(());
        }
        let (full, mut number) = (sample(resource), 0);
        let thin = thinned(&full, resource.properties(), &mut number);
        for (old, new) in [(&full, changed(&full, resource.properties())), (&full, thin.clone()), (&thin, full.clone())]
        {
            let driver = Driver::of(resource);
            let state = driver.created(old);
            let new = driver.without_replacement(&state, old, new);
            let state = driver.updated(&state, &new);
            same("after the update", driver.changes(&state, &new), Vec::new())?;
            let mut wanted = to_cfn(&new, Object::of(resource)).map_err(|error| error.to_string())?;
            // AWS reads every document as JSON, so the read's format is not the program's to remove.
            if resource.cfn_type() == "AWS::SSM::Document"
                && wanted.get("DocumentFormat").is_none()
                && let Some(format) = driver.cloud.model().get("DocumentFormat")
            {
                wanted["DocumentFormat"] = format.clone();
            }
            same("the model", driver.normalized(&driver.cloud.model()), driver.normalized(&wanted))?;
        }
        Ok(())
    });
}

#[test]
fn invariant_8_order_of_sets_never_matters_for_every_type() {
    for_every_type(|resource| {
        let driver = Driver::of(resource);
        // Give every list two different elements.
        let (one, two) = (sample(resource), changed(&sample(resource), resource.properties()));
        let inputs = joined(&one, &two);
        let state = driver.created(&inputs);
        let reversed = driver.permuted(&inputs);
        same("another order", driver.changes(&state, &reversed), Vec::new())?;
        driver.cloud.set(to_cfn(&reversed, Object::of(resource)).map_err(|error| error.to_string())?);
        let (state, read) = driver.refreshed(&state);
        same("inputs read", &read, &inputs)?;
        if resource.handler(Operation::Update).is_some() {
            driver.updated(&state, &reversed);
            same("patches", driver.cloud.patches(), Vec::new())?;
        }
        Ok(())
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
