//! Drives one resource through its lifecycle against a well-behaved fake cloud.

use std::collections::BTreeSet;

use metadata::view::{Properties, Resource, Type};
use provider::lifecycle::{
    CheckRequest, CreateRequest, DiffRequest, DiffResult, Failure, ReadRequest, Settings, UpdateRequest,
};
use serde_json::Value as Json;
use value::{Map, Urn, Value};

use crate::support::fake_cloud::{FakeCloud, Script};
use crate::support::handler::without;
use crate::support::lifecycle::{check, create, diff, read, update};
use crate::support::rng::Random;

/// A resource type and the cloud that holds its one resource.
pub struct Driver {
    pub resource: Resource,
    pub cloud: FakeCloud,
}

impl Driver {
    pub fn of(resource: Resource) -> Self {
        let script = Script { resource: Some(resource), identifier: Some("n"), ..Script::default() };
        Self { resource, cloud: script.into() }
    }

    fn urn(&self) -> Urn {
        Urn::new("dev", "test", None, self.resource.token(), "thing").unwrap()
    }

    /// A valid import ID for this type.
    fn id(&self) -> String {
        vec!["n"; self.resource.primary_identifier().len().max(1)].join("|")
    }

    /// Runs Check and returns the inputs or the failures.
    pub fn checked(&self, news: Map) -> Result<Map, String> {
        let request = CheckRequest { urn: self.urn(), olds: Map::new(), news, random_seed: vec![1; 32], naming: None };
        let response = check(self.resource, request, &Settings::default()).unwrap();
        match response.failures.is_empty() {
            true => Ok(response.inputs),
            false => Err(response.failures.into_iter().map(|failure| failure.reason).collect::<Vec<_>>().join("; ")),
        }
    }

    pub fn created(&self, inputs: &Map) -> Map {
        let request = CreateRequest {
            urn: self.urn(),
            properties: inputs.clone(),
            timeout: None,
            reads_first: false,
            preview: false,
        };
        run(create(self.resource, request, &self.cloud)).unwrap_or_else(|failure| panic!("{failure:?}")).properties
    }

    /// Outputs and inputs of a refresh.
    pub fn refreshed(&self, state: &Map) -> (Map, Map) {
        let request = ReadRequest {
            id: self.id(),
            urn: self.urn(),
            properties: Some(state.clone()),
            inputs: None,
            timeout: None,
        };
        let found = run(read(self.resource, request, &self.cloud)).unwrap_or_else(|failure| panic!("{failure:?}"));
        let found = found.unwrap();
        (found.properties, found.inputs)
    }

    /// Imports the resource and returns its outputs.
    pub fn imported(&self) -> Map {
        let request = ReadRequest { id: self.id(), urn: self.urn(), properties: None, inputs: None, timeout: None };
        let found = run(read(self.resource, request, &self.cloud)).unwrap_or_else(|failure| panic!("{failure:?}"));
        found.unwrap().properties
    }

    pub fn diff(&self, state: &Map, news: &Map) -> DiffResult {
        let request = DiffRequest {
            id: self.id(),
            urn: self.urn(),
            olds: state.clone(),
            news: news.clone(),
            old_inputs: None,
            ignore_changes: Vec::new(),
        };
        diff(self.resource, &request)
    }

    /// Describes the diff, or returns `None` if there are no changes.
    pub fn changes(&self, state: &Map, news: &Map) -> Vec<String> {
        let response = self.diff(state, news);
        let mut changes: Vec<String> = response.detailed.into_keys().collect();
        changes.extend(response.record_only.then(|| "(recorded)".to_owned()));
        changes
    }

    pub fn updated(&self, state: &Map, news: &Map) -> Map {
        self.try_update(state, news, &[]).unwrap_or_else(|failure| panic!("{failure:?}"))
    }

    pub fn try_update(&self, state: &Map, news: &Map, ignore_changes: &[&str]) -> Result<Map, Failure> {
        let request = UpdateRequest {
            id: self.id(),
            urn: self.urn(),
            olds: state.clone(),
            news: news.clone(),
            old_inputs: None,
            ignore_changes: ignore_changes.iter().map(|path| (*path).to_owned()).collect(),
            timeout: None,
            reads_first: false,
            preview: false,
        };
        run(update(self.resource, request, &self.cloud))
    }

    /// Reverts the changes in `news` that would force a replacement.
    pub fn without_replacement(&self, state: &Map, olds: &Map, mut news: Map) -> Map {
        for name in self.diff(state, &news).replaces {
            match olds.get(&name) {
                Some(old) => news.insert(name, old.clone()),
                None => news.remove(&name),
            };
        }
        news
    }

    /// Normalizes a model for comparison: drops read-only, write-only, default and empty values, and sorts unordered
    /// lists.
    pub fn normalized(&self, model: &Json) -> Json {
        let visible = without(model, self.resource, self.resource.write_only());
        let mut model = without(&visible, self.resource, self.resource.read_only());
        let unordered: BTreeSet<String> = self.resource.unordered().iter().map(str::to_owned).collect();
        normalize_object(&mut model, self.resource.properties(), "", &unordered);
        model
    }

    /// Reverses every unordered list.
    pub fn permuted(&self, inputs: &Map) -> Map {
        let unordered: BTreeSet<String> = self.resource.unordered().iter().map(str::to_owned).collect();
        let mut inputs = Value::Object(inputs.clone());
        reverse_in_object(&mut inputs, self.resource.properties(), "", &unordered);
        match inputs {
            Value::Object(inputs) => inputs,
            _ => Map::new(),
        }
    }
}

pub fn run<T>(future: impl Future<Output = T>) -> T {
    tokio::runtime::Builder::new_current_thread().build().unwrap().block_on(future)
}

fn normalize_object(model: &mut Json, properties: Properties, path: &str, unordered: &BTreeSet<String>) {
    let Json::Object(props) = model else { return };
    for property in properties.iter() {
        let Some(field) = props.get_mut(property.cfn_name()) else { continue };
        let path = if path.is_empty() { property.name().to_owned() } else { format!("{path}/{}", property.name()) };
        normalize_value(field, property.ty(), &path, unordered);
        let default = property.default().and_then(|text| serde_json::from_str::<Json>(text).ok());
        let empty = match &*field {
            Json::Object(left) => left.is_empty(),
            Json::Array(left) => left.is_empty(),
            _ => false,
        };
        if !property.input() || empty || default.as_ref() == Some(field) {
            props.remove(property.cfn_name());
        }
    }
}

fn normalize_value(model: &mut Json, ty: Type, path: &str, unordered: &BTreeSet<String>) {
    let inner = format!("{path}/*");
    match (ty, model) {
        (Type::Array(element), Json::Array(items)) => {
            items.iter_mut().for_each(|item| normalize_value(item, element.get(), &inner, unordered));
            if unordered.contains(path) {
                items.sort_by_key(Json::to_string);
            }
        }
        (Type::Map(element), Json::Object(props)) => {
            props.values_mut().for_each(|field| normalize_value(field, element.get(), &inner, unordered));
            props.retain(|_, field| field.as_object().is_none_or(|left| !left.is_empty()));
        }
        (Type::Object(object), model) => normalize_object(model, object.properties(), path, unordered),
        (Type::Union(arms), model) => arms.iter().for_each(|arm| normalize_value(model, arm, path, unordered)),
        _ => {}
    }
}

fn reverse_in_object(value: &mut Value, properties: Properties, path: &str, unordered: &BTreeSet<String>) {
    let Value::Object(props) = value else { return };
    for property in properties.iter() {
        let Some(field) = props.get_mut(property.name()) else { continue };
        let path = if path.is_empty() { property.name().to_owned() } else { format!("{path}/{}", property.name()) };
        reverse_sets(field, property.ty(), &path, unordered);
    }
}

fn reverse_sets(value: &mut Value, ty: Type, path: &str, unordered: &BTreeSet<String>) {
    let inner = format!("{path}/*");
    match (ty, value) {
        (ty, Value::Secret(value)) => reverse_sets(value, ty, path, unordered),
        (Type::Array(element), Value::Array(items)) => {
            items.iter_mut().for_each(|item| reverse_sets(item, element.get(), &inner, unordered));
            if unordered.contains(path) {
                items.reverse();
            }
        }
        (Type::Map(element), Value::Object(props)) => {
            props.values_mut().for_each(|field| reverse_sets(field, element.get(), &inner, unordered));
        }
        (Type::Object(object), value) => reverse_in_object(value, object.properties(), path, unordered),
        (Type::Union(arms), value) => arms.iter().for_each(|arm| reverse_sets(value, arm, path, unordered)),
        _ => {}
    }
}

/// Marks some values as secret and appends a unique canary to their strings.
pub fn with_secrets(value: &mut Value, random: &mut Random, count: &mut usize) {
    match value {
        Value::Object(props) => props.values_mut().for_each(|field| with_secrets(field, random, count)),
        Value::Array(items) => items.iter_mut().for_each(|item| with_secrets(item, random, count)),
        _ => {}
    }
    if random.once_in(8) {
        *count += 1;
        if let Value::String(text) = value {
            text.push_str(&format!("-canary{count}"));
        }
        *value = Value::secret(std::mem::take(value));
    }
}

/// Collects secret canaries and plaintext strings.
fn collect_strings(value: &Value, secret: bool, hidden: &mut BTreeSet<String>, collect_plaintext: &mut String) {
    match value {
        Value::Secret(inner) => collect_strings(inner, true, hidden, collect_plaintext),
        Value::Object(props) => {
            props.values().for_each(|field| collect_strings(field, secret, hidden, collect_plaintext))
        }
        Value::Array(items) => items.iter().for_each(|item| collect_strings(item, secret, hidden, collect_plaintext)),
        Value::String(text) if secret && text.contains("-canary") => {
            hidden.insert(text.clone());
        }
        Value::String(text) if !secret => {
            collect_plaintext.push_str(text);
            collect_plaintext.push('\n');
        }
        _ => {}
    }
}

/// Checks that no secret of `inputs` appears in `state` as plaintext.
pub fn hidden(state: &Map, inputs: &Map) -> Result<(), String> {
    let (mut wanted, mut collect_plaintext) = (BTreeSet::new(), String::new());
    collect_strings(&Value::Object(inputs.clone()), false, &mut wanted, &mut String::new());
    collect_strings(&Value::Object(state.clone()), false, &mut BTreeSet::new(), &mut collect_plaintext);
    let leaked: Vec<_> = wanted.iter().filter(|text| collect_plaintext.contains(text.as_str())).collect();
    if leaked.is_empty() { Ok(()) } else { Err(format!("in plaintext: {leaked:?} in {state:?}")) }
}

/// Checks equality, truncating both values in the error.
pub fn same<T: PartialEq + std::fmt::Debug>(what: &str, is: T, wanted: T) -> Result<(), String> {
    let short = |value: &T| {
        let text = format!("{value:?}");
        text[..text.floor_char_boundary(600)].to_owned()
    };
    if is == wanted { Ok(()) } else { Err(format!("{what}: {} instead of {}", short(&is), short(&wanted))) }
}
