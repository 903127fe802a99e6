//! Computes what the provider's Check makes of a program's inputs, and keeps its default tags out of the program.

use std::sync::LazyLock;

use cfn::bundle::Bundle;
use lifecycle::inputs::Schemas;
use lifecycle::{CheckRequest, CheckResult, Lifecycle, Settings};
use metadata::view::Resource;
use value::equality::equal_ignoring_secrets;
use value::{Map, Urn, Value};

static SCHEMAS: LazyLock<Schemas> =
    LazyLock::new(|| Schemas::new(|name| Bundle::open(generated::RESOURCE_SCHEMAS_ZST).ok()?.read(name).ok()?));

/// Returns the inputs that the engine would store. The name that CloudFormation generated takes the place of Pulumi's.
pub(super) fn inputs(resource: Resource, program: &Map, live: &Map, settings: &Settings) -> Map {
    // The first preview reports what Check rejects.
    check(resource, program, live, settings).map_or_else(|| program.clone(), |checked| checked.inputs)
}

pub(crate) fn schemas() -> &'static Schemas {
    &SCHEMAS
}

pub(crate) fn check(resource: Resource, program: &Map, live: &Map, settings: &Settings) -> Option<CheckResult> {
    // Check generates no name if there are old inputs.
    let mut olds = Map::from([(String::new(), Value::Null)]);
    let name = resource.auto_name().map(|name| name.property).filter(|name| !program.contains_key(*name));
    olds.extend(name.and_then(|name| live.get_key_value(name)).map(|(name, value)| (name.clone(), value.clone())));
    Urn::new("stack", "project", None, resource.token(), "resource").ok().and_then(|urn| {
        let mut request =
            CheckRequest { urn, olds: Some(olds), news: program.clone(), random_seed: vec![0], naming: None };
        Lifecycle::new(resource, &*SCHEMAS, None).check(&mut request, settings, None).ok()
    })
}

/// Returns the inputs that a program needs for AWS's values, and the keys of the default tags that the resource lacks.
pub(super) fn actual(resource: Resource, declared: &Map, live: &Map, settings: &Settings) -> (Map, Vec<String>) {
    let name = resource.tags().map(|tags| tags.property).filter(|_| !settings.default_tags.is_empty());
    let merged = name.and_then(|name| inputs(resource, declared, live, settings).remove_entry(name));
    let Some((name, merged)) = merged else {
        return (provider::adopted::actual_inputs(resource, declared, live), Vec::new());
    };
    let own = declared.get(&name).map(tags).unwrap_or_default();
    let mut defaults = tags(&merged);
    defaults.retain(|(key, _)| own.iter().all(|(other, _)| other != key));

    let mut tagged = declared.clone();
    tagged.insert(name.clone(), merged.clone());
    let mut actual = provider::adopted::actual_inputs(resource, &tagged, live);
    let present = actual.get(&name).map(tags).unwrap_or_default();
    let missing = defaults.iter().filter(|(key, _)| present.iter().all(|(other, _)| other != key));
    let missing = missing.map(|(key, _)| key.clone()).collect();
    let is_default =
        |key: &str, tag: &Value| defaults.iter().any(|(it, value)| it == key && equal_ignoring_secrets(value, tag));
    match actual.get_mut(&name) {
        Some(Value::Object(entries)) => entries.retain(|key, tag| !is_default(key, tag)),
        Some(Value::Array(items)) => items.retain(|tag| !key(tag).is_some_and(|key| is_default(&key, tag))),
        _ => {}
    }
    if !declared.contains_key(&name) && actual.get(&name).is_some_and(|remaining| tags(remaining).is_empty()) {
        actual.remove(&name);
    }
    (actual, missing)
}

/// Returns each key with its value in a map, or with its element in a list.
fn tags(value: &Value) -> Vec<(String, &Value)> {
    let entries = value.unsecret().as_object().into_iter().flatten().map(|(key, tag)| (key.clone(), tag));
    let items = value.unsecret().as_array().into_iter().flatten();
    entries.chain(items.filter_map(|tag| Some((key(tag)?, tag)))).collect()
}

fn key(tag: &Value) -> Option<String> {
    ["key", "Key", "tagKey"].iter().find_map(|name| super::evaluate::scalar(tag.unsecret().get(name)?))
}
