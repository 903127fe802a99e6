//! Checks every generated resource type, using samples that set all of its properties.

use std::collections::HashSet;

use cfn::bundle::Bundle;
use lifecycle::model::Object;
use lifecycle::model::convert::{from_cfn, to_cfn};
use lifecycle::{CheckRequest, Settings};
use metadata::model::TagsStyle;
use metadata::view::{Property, Resource};
use samples::samples_of;
use value::{Map, Urn, Value};

use crate::support::calls::{check, diff};
use crate::support::samples;
use crate::support::stored::DiffRequest;

#[test]
fn conversion_round_trips_for_every_type() {
    let mut samples = 0;
    for resource in generated::resources() {
        for sample in samples_of(resource, |_| true) {
            let model =
                to_cfn(&sample, Object::of(resource)).unwrap_or_else(|error| panic!("{}: {error}", resource.token()));
            let back = from_cfn(&model, resource.properties()).unwrap();
            assert_same(resource, &sample, &back);
            samples += 1;
        }
    }
    assert!(samples > generated::resources().len(), "unions give more than one sample");
}

#[test]
fn converted_properties_use_schema_names() {
    let package = zstd::decode_all(generated::PACKAGE_SCHEMA_ZST).unwrap();
    let package: serde_json::Value = serde_json::from_slice(&package).unwrap();
    let schemas = Bundle::open(generated::RESOURCE_SCHEMAS_ZST).unwrap();
    for resource in generated::resources() {
        let schema: serde_json::Value =
            serde_json::from_str(&schemas.read(resource.cfn_type()).unwrap().unwrap()).unwrap();
        let names: HashSet<&str> = names(&schema).collect();
        let nested =
            resource.object_types().iter().map(|object| (&package["types"][object.token()], object.properties()));
        for (spec, properties) in nested.chain([(&package["resources"][resource.token()], resource.properties())]) {
            for property in properties.iter() {
                let name = property.cfn_name();
                let is_retired = spec["properties"][property.name()]["deprecationMessage"].is_string();
                assert!(names.contains(name) || is_retired, "{}: the schema has no property {name}", resource.token());
            }
        }
    }
}

#[test]
fn default_tags_fit_every_type() {
    let defaults = [("team", "a"), ("env", "b")].map(|(key, value)| (key.to_owned(), value.into()));
    let settings = Settings { default_tags: defaults.into(), ..Settings::default() };
    let mut tagged = 0;
    for resource in generated::resources() {
        let urn = Urn::new("dev", "test", None, resource.token(), "thing").unwrap();
        let request =
            |news: Map| CheckRequest { urn: urn.clone(), olds: None, news, random_seed: vec![1; 32], naming: None };
        let Some(tags) = resource.tags() else { continue };
        let response = check(resource, request(Map::new()), &settings).unwrap();
        let about_tags = response.failures.iter().filter(|failure| failure.property.starts_with(tags.property));
        assert_eq!(about_tags.count(), 0, "{}: {:?}", resource.token(), response.failures);
        let count = match response.inputs.get(tags.property) {
            Some(Value::Array(tags)) => tags.len(),
            Some(Value::Object(tags)) => tags.len(),
            _ => continue,
        };
        assert_eq!(count, 2, "{}", resource.token());
        tagged += 1;
        // Check is idempotent.
        assert_eq!(check(resource, request(response.inputs.clone()), &settings).unwrap().inputs, response.inputs);
    }
    assert!(tagged > 1_200, "{tagged}");
}

/// Regardless of the schema's `insertionOrder`.
#[test]
fn tags_are_a_set_in_every_type() {
    let mut tagged = 0;
    for resource in generated::resources() {
        let Some(tags) = resource.tags().filter(|tags| tags.style != TagsStyle::StringMap) else { continue };
        let Some(sample) = samples_of(resource, Property::input).next() else { continue };
        let Some(Value::Array(one)) = sample.get(tags.property) else { continue };

        let tag = |key: &str| {
            let mut tag = one.first()?.clone();
            let name = ["key", "tagKey"].into_iter().find(|name| tag.get(name).is_some())?;
            tag.as_object_mut()?.insert(name.to_owned(), key.into());
            Some(tag)
        };
        let (Some(a), Some(z)) = (tag("A"), tag("Z")) else { continue };

        let inputs = |order: [&Value; 2]| {
            let mut inputs = sample.clone();
            inputs.insert(tags.property.to_owned(), order.into_iter().cloned().collect());
            inputs
        };
        let (old, news) = (inputs([&z, &a]), inputs([&a, &z]));
        let request = DiffRequest {
            id: "id".to_owned(),
            urn: Urn::new("dev", "test", None, resource.token(), "thing").unwrap(),
            olds: [("__inputs".to_owned(), Value::secret(Value::Object(old)))].into(),
            news,
            old_inputs: None,
            ignore_changes: Vec::new(),
        };

        let response = diff(resource, &request);
        assert!(response.detailed.is_empty() && response.replaces.is_empty(), "{}: {response:?}", resource.token());
        tagged += 1;
    }

    assert!(tagged > 800, "{tagged}");
}

#[test]
fn check_accepts_whatever_the_schema_allows() {
    for resource in generated::resources() {
        let urn = Urn::new("dev", "test", None, resource.token(), "thing").unwrap();
        for news in samples_of(resource, Property::input) {
            let request = CheckRequest { urn: urn.clone(), olds: None, news, random_seed: vec![1; 32], naming: None };
            let response = check(resource, request, &Settings::default()).unwrap();
            let failures: Vec<_> = response.failures.iter().map(|failure| &failure.reason).collect();
            assert!(failures.is_empty(), "{}: {failures:?}", resource.token());
        }
    }
}

/// All property names in the schema, at any depth.
fn names(schema: &serde_json::Value) -> Box<dyn Iterator<Item = &str> + '_> {
    use serde_json::Value::{Array, Object};
    match schema {
        Object(props) => {
            let declared = props.get("properties").and_then(serde_json::Value::as_object);
            let declared = declared.into_iter().flat_map(|declared| declared.keys().map(String::as_str));
            Box::new(declared.chain(props.values().flat_map(names)))
        }
        Array(items) => Box::new(items.iter().flat_map(names)),
        _ => Box::new(std::iter::empty()),
    }
}

#[track_caller]
fn assert_same(resource: Resource, sample: &Map, back: &Map) {
    if sample == back {
        return;
    }
    let names = sample.keys().chain(back.keys());
    let name = names.into_iter().find(|name| sample.get(*name) != back.get(*name)).unwrap();
    panic!("{} {name}:\n{:?}\ncame back as\n{:?}", resource.token(), sample.get(name), back.get(name));
}
