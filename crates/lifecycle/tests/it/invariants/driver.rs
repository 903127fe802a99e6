//! A well-behaved fake cloud for one resource, and the comparisons of the invariants.

use std::collections::BTreeSet;

use metadata::view::{Properties, Resource, Type};
use serde_json::Value as Json;
use value::{Map, Urn, Value};

use crate::support::fake_cloud::{FakeCloud, Script};
use crate::support::handler::without;
use crate::support::record::Record;
use crate::support::rng::Random;
use crate::support::stored::Failure;

/// A resource type and the cloud that holds its one resource. Each step returns a new record, so a test can branch.
pub struct Driver {
    pub resource: Resource,
    pub cloud: FakeCloud,
}

impl Driver {
    pub fn of(resource: Resource) -> Self {
        let script = Script { resource: Some(resource), identifier: Some("n"), ..Script::default() };
        Self { resource, cloud: script.into() }
    }

    /// A record without state, whose ID is valid for an import.
    fn new_record(&self) -> Record {
        let urn = Urn::new("dev", "test", None, self.resource.token(), "thing").unwrap();
        let id = vec!["n"; self.resource.primary_identifier().len().max(1)].join("|");
        Record::new(self.resource, urn, &id, Map::new())
    }

    /// Runs Check and returns the inputs or the failures.
    pub fn checked(&self, news: Map) -> Result<Map, String> {
        let response = self.new_record().check(news);
        match response.failures.is_empty() {
            true => Ok(response.inputs),
            false => Err(response.failures.into_iter().map(|failure| failure.reason).collect::<Vec<_>>().join("; ")),
        }
    }

    pub fn created(&self, inputs: &Map) -> Record {
        let mut record = self.new_record();
        run(record.create(inputs, &self.cloud)).unwrap();
        record
    }

    /// The record after a refresh, and the inputs that the read returned.
    pub fn refreshed(&self, record: &Record) -> (Record, Map) {
        let mut record = record.clone();
        run(record.read(&self.cloud)).unwrap();
        let inputs = record.engine_inputs.clone().unwrap();
        (record, inputs)
    }

    pub fn imported(&self) -> Record {
        self.refreshed(&self.new_record()).0
    }

    /// The paths of the diff.
    pub fn changes(&self, record: &Record, news: &Map) -> Vec<String> {
        let response = record.diff(news);
        let mut changes: Vec<String> = response.detailed.into_keys().collect();
        changes.extend(response.record_only.then(|| "(recorded)".to_owned()));
        changes
    }

    pub fn updated(&self, record: &Record, news: &Map) -> Record {
        self.try_update(record, news, &[]).unwrap()
    }

    pub fn try_update(&self, record: &Record, news: &Map, ignore_changes: &[&str]) -> Result<Record, Failure> {
        let mut record = record.clone();
        record.ignore_changes = ignore_changes.iter().map(|path| (*path).to_owned()).collect();
        run(record.update_past_kept_values(news, &self.cloud))?;
        Ok(record)
    }

    /// Reverts the changes in `news` that would force a replacement.
    pub fn without_replacement(&self, record: &Record, olds: &Map, mut news: Map) -> Map {
        for name in record.diff(&news).replaces {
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
        // Updates omit unchanged headers, which AWS keeps and the fake cloud does not.
        if let Some(members) = model.as_object_mut().filter(|_| self.resource.cfn_type() == "AWS::Amplify::App") {
            members.remove("CustomHeaders");
        }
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

fn run<T>(future: impl Future<Output = T>) -> T {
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
