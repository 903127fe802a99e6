//! Round-trips a maximal desired state of every published type, including recursive ones. Only write-only values may be
//! missing from the read.

#![allow(clippy::unwrap_used, clippy::print_stderr, reason = "tests may panic and print")]

use crate::support;
use crate::support::is_recursive;

use emulator::{Admin, Size};
use serde_json::{Value, json};
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};
use support::{Client, published};

/// Returns the number of values that round-tripped.
fn run_lifecycle(client: &Client, admin: &Admin, schema: &Value) -> Result<usize, String> {
    let type_name = schema["typeName"].as_str().unwrap();
    let desired = admin.generate(type_name, Size::Maximal).map_err(|error| error.to_string())?;
    let body = json!({"TypeName": type_name, "DesiredState": desired.to_string()});
    let response = client.call("CreateResource", &body);
    if response.status != 200 {
        return Err(format!("{} {desired}", response.text));
    }
    let event = client.finish(&response);
    if event["OperationStatus"] != "SUCCESS" {
        return Err(event.to_string());
    }
    let mut expected = desired;
    for pointer in schema["writeOnlyProperties"].as_array().into_iter().flatten().filter_map(Value::as_str) {
        let steps: Vec<&str> = pointer.split(['/', '.']).filter(|step| !step.is_empty()).collect();
        hide(&mut expected, steps.strip_prefix(&["properties"]).unwrap_or(&steps));
    }
    let read = client.read(type_name, event["Identifier"].as_str().unwrap());
    // Some services lowercase identifiers.
    for pointer in schema["primaryIdentifier"].as_array().into_iter().flatten().filter_map(Value::as_str) {
        let location = pointer.trim_start_matches("/properties");
        if let (Some(Value::String(sent)), Some(Value::String(stored))) =
            (expected.pointer_mut(location), read.pointer(location))
            && sent.to_lowercase() == *stored
        {
            sent.clone_from(stored);
        }
    }
    check_subset(&expected, &read, "").map_err(|location| format!("{location}: {expected} became {read}"))
}

/// Removes the values at a path and any emptied parents. Returns whether anything was removed.
fn hide(value: &mut Value, steps: &[&str]) -> bool {
    let Some((step, rest)) = steps.split_first() else { return false };
    let emptied = |value: &Value| {
        value.as_object().is_some_and(serde_json::Map::is_empty) || value.as_array().is_some_and(Vec::is_empty)
    };
    match value {
        Value::Array(items) => {
            let rest = if *step == "*" { rest } else { steps };
            if rest.is_empty() {
                items.clear();
                return true;
            }
            items.iter_mut().map(|item| hide(item, rest)).fold(false, |any, hidden| any | hidden)
        }
        Value::Object(fields) if *step == "*" => {
            let names: Vec<String> = fields.keys().cloned().collect();
            names.iter().map(|name| hide_member(fields, name, rest, emptied)).fold(false, |any, hidden| any | hidden)
        }
        Value::Object(fields) if fields.contains_key(*step) => hide_member(fields, step, rest, emptied),
        // Skip a stray schema keyword.
        Value::Object(_) if ["properties", "items"].contains(step) => hide(value, rest),
        _ => false,
    }
}

fn hide_member(
    fields: &mut serde_json::Map<String, Value>,
    name: &str,
    rest: &[&str],
    emptied: impl Fn(&Value) -> bool,
) -> bool {
    if rest.is_empty() {
        return fields.remove(name).is_some();
    }
    let Some(field) = fields.get_mut(name) else { return false };
    let hidden = hide(field, rest);
    if hidden && emptied(field) {
        fields.remove(name);
    }
    hidden
}

/// Counts the matching values, or returns the path of the first mismatch.
fn check_subset(desired: &Value, read: &Value, location: &str) -> Result<usize, String> {
    match (desired, read) {
        (Value::Object(desired), Value::Object(read)) => desired.iter().try_fold(0, |count, (name, value)| {
            let location = format!("{location}/{name}");
            let other = read.get(name).ok_or_else(|| format!("{location} is gone"))?;
            Ok(count + check_subset(value, other, &location)?)
        }),
        (Value::Array(desired), Value::Array(read)) if desired.len() == read.len() => {
            let pairs = desired.iter().zip(read).enumerate();
            pairs.into_iter().try_fold(0, |count, (index, (value, other))| {
                Ok(count + check_subset(value, other, &format!("{location}/{index}"))?)
            })
        }
        _ if desired == read => Ok(1),
        _ => Err(format!("{location} differs")),
    }
}

mod slow {
    use super::*;

    #[test]
    fn maximal_states_round_trip() {
        let (client, schemas) = published();
        let admin = client.emulator.admin();
        let recursive = schemas.iter().filter(|schema| is_recursive(schema)).count();
        let schemas: Vec<&Value> = schemas.iter().filter(|schema| support::is_provisionable(schema)).collect();
        let (next, values) = (AtomicUsize::new(0), AtomicUsize::new(0));
        let problems = Mutex::new(Vec::new());
        std::thread::scope(|scope| {
            for _ in 0..2 {
                scope.spawn(|| {
                    while let Some(schema) = schemas.get(next.fetch_add(1, Ordering::Relaxed)) {
                        match run_lifecycle(&client, &admin, schema) {
                            Ok(count) => {
                                values.fetch_add(count, Ordering::Relaxed);
                            }
                            Err(problem) => problems.lock().unwrap().push(format!("{}: {problem}", schema["typeName"])),
                        }
                    }
                });
            }
        });
        let problems = problems.into_inner().unwrap();
        assert!(problems.is_empty(), "{} of {}:\n{}", problems.len(), schemas.len(), problems.join("\n"));
        let values = values.into_inner();
        eprintln!("{} types, {values} values sent, {recursive} recursive types", schemas.len());
        assert!(values > schemas.len() * 11, "the states are too small: {values} values");
        assert!(recursive * 1000 >= schemas.len() * 12, "only {recursive} recursive types were tested");
    }
}
