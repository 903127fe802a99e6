//! Runs create, poll, read, list, update and delete on a minimal state of every embedded type.
//!
//! With `EMULATOR_FIGURES` set (`make emulator-types`), also prints the slowest types.

#![allow(clippy::unwrap_used, clippy::print_stderr, reason = "tests may panic and print")]

use crate::support;

use emulator::{Admin, Emulator, ResourceFilter, Size};
use serde_json::{Map, Value, json};
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};
use support::Client;

fn millis(time: Duration) -> f64 {
    time.as_secs_f64() * 1_000.0
}

/// Types whose list input is the workspace's ARN but has the name of the resource's own ARN property.
const LISTED_BY_PARENT_ARN: [&str; 2] = ["AWS::APS::AnomalyDetector", "AWS::APS::RuleGroupsNamespace"];

#[derive(Default)]
struct Seen {
    created: AtomicUsize,
    listed: AtomicUsize,
    updated: AtomicUsize,
    times: Mutex<Vec<(Duration, String)>>,
}

fn run_lifecycle(client: &Client, admin: &Admin, type_name: &str, seen: &Seen) -> Result<(), String> {
    let handlers = admin.handlers(type_name);
    let has = |handler: &str| handlers.contains(&handler);
    if !["CREATE", "READ", "DELETE"].into_iter().all(has) {
        return Ok(());
    }
    let count = |counter: &AtomicUsize| {
        counter.fetch_add(1, Ordering::Relaxed);
    };
    let desired = admin.generate(type_name, Size::Minimal).map_err(|error| error.to_string())?;
    let first = client.call("CreateResource", &json!({"TypeName": type_name, "DesiredState": desired.to_string()}));
    if first.status != 200 {
        return Err(first.text);
    }
    let event = client.finish(&first);
    let identifier = event["Identifier"].as_str().ok_or_else(|| format!("create: {event}"))?;
    expect(&event["OperationStatus"], "SUCCESS", &event)?;
    count(&seen.created);
    let read = properties(client, type_name, identifier)?;
    check_subset(&desired, &read, &[], identifier)
        .map_err(|location| format!("{location} was not preserved: {desired} became {read}"))?;
    if has("LIST") {
        list(client, admin, type_name, identifier)?;
        count(&seen.listed);
    }
    if has("UPDATE") && update(client, admin, type_name, identifier)? {
        count(&seen.updated);
    }
    delete(client, type_name, identifier)?;
    let rejection = client.rejected("GetResource", &json!({"TypeName": type_name, "Identifier": identifier}));
    if !rejection.starts_with("ResourceNotFoundException") {
        return Err(rejection);
    }
    Ok(())
}

fn properties(client: &Client, type_name: &str, identifier: &str) -> Result<Value, String> {
    let response = client.call("GetResource", &json!({"TypeName": type_name, "Identifier": identifier})).json();
    expect(&response["ResourceDescription"]["Identifier"], identifier, &response)?;
    let text = response["ResourceDescription"]["Properties"].as_str().unwrap_or_default();
    serde_json::from_str(text).map_err(|error| format!("{error}: {text}"))
}

/// Checks that every sent value is returned unchanged or omitted. Identifier parts may be lowercased or expanded to an
/// ARN.
fn check_subset(desired: &Value, read: &Value, location: &[&str], identifier: &str) -> Result<(), String> {
    let there = || location.join("/");
    match (desired, read) {
        (Value::Object(desired), Value::Object(read)) => {
            for (name, value) in desired {
                if let Some(other) = read.get(name) {
                    check_subset(value, other, &[location, &[name]].concat(), identifier)?;
                }
            }
            Ok(())
        }
        (Value::Array(desired), Value::Array(read)) if desired.len() == read.len() => {
            let mut pairs = desired.iter().zip(read);
            pairs.try_for_each(|(value, other)| check_subset(value, other, &[location, &["*"]].concat(), identifier))
        }
        (Value::String(desired), Value::String(read)) if is_kept_form(desired, read, identifier) => Ok(()),
        _ if desired == read => Ok(()),
        // Some services lowercase names.
        (Value::String(desired), Value::String(read)) if desired.eq_ignore_ascii_case(read) => Ok(()),
        _ => Err(there()),
    }
}

fn is_kept_form(desired: &str, read: &str, identifier: &str) -> bool {
    let is_part = identifier.split('|').any(|part| part == read);
    is_part && (read == desired.to_lowercase() || (read.starts_with("arn:") && read.ends_with(&format!("/{desired}"))))
}

/// Checks that the resource is listed, taking required list inputs from its model. A resource without such an input,
/// for example one with a default parent, cannot be listed.
fn list(client: &Client, admin: &Admin, type_name: &str, identifier: &str) -> Result<(), String> {
    let plain = client.call("ListResources", &json!({"TypeName": type_name}));
    let mut is_known = true;
    let response = if plain.status == 200 {
        plain
    } else {
        let stored = admin.resources(&ResourceFilter::one(type_name, identifier));
        let model = stored.first().map(|resource| resource.model.clone()).unwrap_or_default();
        let mut inputs = Map::new();
        let mut response = plain;
        // Each error names one more required input.
        for _ in 0..8 {
            let Some((_, rest)) = response.text.split_once("required key [") else { break };
            let Some((name, _)) = rest.split_once(']') else { break };
            is_known &= model.get(name).is_some();
            inputs.insert(name.to_owned(), model.get(name).cloned().unwrap_or_else(|| Value::from("any")));
            let body = json!({"TypeName": type_name, "ResourceModel": Value::Object(inputs.clone()).to_string()});
            response = client.call("ListResources", &body);
            if response.status == 200 {
                break;
            }
        }
        response
    };
    if !is_known || LISTED_BY_PARENT_ARN.contains(&type_name) {
        let is_served = response.status == 200 || response.text.contains("#InvalidRequestException");
        return if is_served { Ok(()) } else { Err(format!("list: {}", response.text)) };
    }
    if response.status != 200 {
        return Err(format!("list: {}", response.text));
    }
    let listed = response.json();
    let is_present = listed["ResourceDescriptions"]
        .as_array()
        .is_some_and(|all| all.iter().any(|resource| resource["Identifier"] == identifier));
    if is_present { Ok(()) } else { Err(format!("list: {identifier} is not in {listed}")) }
}

/// Updates one mutable property and returns whether there was one. Otherwise checks an empty patch.
fn update(client: &Client, admin: &Admin, type_name: &str, identifier: &str) -> Result<bool, String> {
    let before = properties(client, type_name, identifier)?;
    let large = admin.generate(type_name, Size::Maximal).map_err(|error| error.to_string())?;
    let mut changes: Vec<(String, Value)> = Vec::new();
    for (name, value) in large.as_object().into_iter().flatten() {
        if before.get(name) != Some(value) {
            changes.push((name.clone(), value.clone()));
        }
    }
    for (name, value) in before.as_object().into_iter().flatten() {
        match value {
            Value::Bool(flag) => changes.push((name.clone(), Value::Bool(!flag))),
            Value::Number(number) => {
                changes.extend(number.as_i64().map(|number| (name.clone(), Value::from(number + 1))));
            }
            Value::String(text) => changes.push((name.clone(), Value::from(format!("{text}x")))),
            Value::Null | Value::Array(_) | Value::Object(_) => {}
        }
    }
    let mut last = String::new();
    for (name, value) in changes {
        let path = format!("/{}", name.replace('~', "~0").replace('/', "~1"));
        let response = client.update(type_name, identifier, &json!([{"op": "add", "path": path, "value": value}]));
        if response.status != 200 {
            last = response.text;
            continue;
        }
        let event = client.finish(&response);
        expect(&event["OperationStatus"], "SUCCESS", &event)?;
        let after = properties(client, type_name, identifier)?;
        if let Some(shown) = after.get(&name) {
            check_subset(&value, shown, &[&name], identifier)
                .map_err(|location| format!("{location} was not changed: {after}"))?;
            return Ok(true);
        }
        // A write-only change is not observable, so try another property.
    }
    // A patch fails unless it resends required write-only values.
    let explained = ["required key", "subschema", "minimum", "cannot be updated", "failed validation", "extraneous"];
    let is_explained = last.is_empty() || explained.iter().any(|text| last.contains(text));
    if is_explained { Ok(false) } else { Err(format!("update: {last}")) }
}

fn delete(client: &Client, type_name: &str, identifier: &str) -> Result<(), String> {
    let mut event = client.delete(type_name, identifier);
    let reason = event["StatusMessage"].as_str().unwrap_or_default().to_owned();
    if let Some((_, rest)) = reason.split_once("cannot be deleted while ")
        && let Some((name, _)) = rest.split_once(" is ")
    {
        let path = format!("/{name}");
        let off = [json!(false), json!("DISABLED"), json!("INACTIVE"), json!("none"), json!({"Mode": "DISABLED"})];
        let mut ways: Vec<Value> =
            off.iter().map(|value| json!([{"op": "add", "path": path, "value": value}])).collect();
        ways.push(json!([{"op": "remove", "path": path}]));
        let nested = ["0/DeletionProtectionEnabled", "TerminationProtected"];
        ways.extend(nested.map(|flag| json!([{"op": "replace", "path": format!("{path}/{flag}"), "value": false}])));
        let response = ways
            .iter()
            .map(|prefix| client.update(type_name, identifier, prefix))
            .find(|response| response.status == 200);
        client.finish(&response.ok_or_else(|| format!("nothing ends the protection: {reason}"))?);
        event = client.delete(type_name, identifier);
    }
    expect(&event["OperationStatus"], "SUCCESS", &event)
}

fn expect(value: &Value, expected: &str, whole: &Value) -> Result<(), String> {
    if value == expected { Ok(()) } else { Err(format!("expected {expected}: {whole}")) }
}

mod slow {
    use super::*;

    #[test]
    #[allow(clippy::disallowed_methods, reason = "the environment configures this test")]
    fn every_type_completes_its_lifecycle() {
        // Disable normalization. The workspace's end-to-end tests cover it for every type.
        let emulator = Emulator::builder().options(support::bare()).start_blocking();
        let emulator = emulator.expect("run `make generate` first");
        let client = Client { emulator, account: "123456789012", region: "eu-west-1" };
        let admin = client.emulator.admin();
        let types = client.send("GET", "/_emu/schemas", "", "").json()["types"].clone();
        let types: Vec<&str> = types.as_array().unwrap().iter().filter_map(Value::as_str).collect();
        let (problems, seen) = (Mutex::new(Vec::new()), Seen::default());
        let next = AtomicUsize::new(0);
        std::thread::scope(|scope| {
            for _ in 0..2 {
                scope.spawn(|| {
                    while let Some(type_name) = types.get(next.fetch_add(1, Ordering::Relaxed)) {
                        let start = Instant::now();
                        if let Err(problem) = run_lifecycle(&client, &admin, type_name, &seen) {
                            problems.lock().unwrap().push(format!("{type_name}: {problem}"));
                        }
                        seen.times.lock().unwrap().push((start.elapsed(), (*type_name).to_owned()));
                    }
                });
            }
        });
        let problems = problems.into_inner().unwrap();
        assert!(problems.is_empty(), "{} of {}:\n{}", problems.len(), types.len(), problems.join("\n"));
        let count = |counter: &AtomicUsize| counter.load(Ordering::Relaxed);
        let (created, listed, updated) = (count(&seen.created), count(&seen.listed), count(&seen.updated));
        eprintln!("{} types: {created} created, {listed} listed, {updated} changed", types.len());
        if std::env::var_os("EMULATOR_FIGURES").is_some() {
            let mut times = seen.times.into_inner().unwrap();
            times.sort_by(|left, right| right.cmp(left));
            let all: Duration = times.iter().map(|(time, _)| *time).sum();
            eprintln!(
                "total lifecycle time: {:.1} s; median {:.1} ms",
                all.as_secs_f64(),
                millis(times[times.len() / 2].0)
            );
            times.iter().take(10).for_each(|(time, type_name)| eprintln!("{:8.1} ms  {type_name}", millis(*time)));
        }
        assert!(updated * 10 > types.len() * 8, "only {updated} types were updated");
    }
}
