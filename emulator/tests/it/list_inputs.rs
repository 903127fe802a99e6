//! List handlers with required inputs: error messages and filtering.

#![allow(clippy::unwrap_used, clippy::print_stderr, reason = "tests may panic and print")]

use crate::support;
use crate::support::stale::assert_few_stale;

use emulator::{Options, ResourceFilter, Size};
use serde_json::{Map, Value, json};
use support::{Client, published};

const EITHER: &str = "Test::List::Either";

/// Builds the error for missing list inputs.
fn rejection(type_name: &str, problems: &str) -> String {
    format!(
        "InvalidRequestException: Missing or invalid ResourceModel property in {type_name} list handler request \
         input.Required property: ({problems})"
    )
}

/// Returns similar values that probably satisfy the same constraints.
fn others(value: &Value) -> Vec<Value> {
    match value {
        Value::String(text) => {
            let swap = |character: char| match character {
                'a'..='z' => Some(if character == 'b' { 'c' } else { 'b' }),
                'A'..='Z' => Some(if character == 'B' { 'C' } else { 'B' }),
                '0'..='9' => Some(if character == '1' { '2' } else { '1' }),
                _ => None,
            };
            let at = |index: usize| -> Option<Value> {
                let mut characters: Vec<char> = text.chars().collect();
                characters[index] = swap(characters[index])?;
                Some(Value::String(characters.into_iter().collect()))
            };
            (0..text.chars().count()).rev().filter_map(at).collect()
        }
        Value::Number(number) => number.as_i64().into_iter().flat_map(|n| [json!(n + 1), json!(n - 1)]).collect(),
        _ => Vec::new(),
    }
}

/// Returns the other enum values of a property.
fn listed_values(schema: &Value, name: &str, value: &Value) -> Vec<Value> {
    let mut node = &schema["properties"][name];
    if let Some(definition) = node["$ref"].as_str().and_then(|to| schema.pointer(to.trim_start_matches('#'))) {
        node = definition;
    }
    node["enum"].as_array().into_iter().flatten().filter(|other| *other != value).cloned().collect()
}

#[test]
fn lists_can_require_one_of_several_inputs() {
    let client = Client::start(
        &[json!({
            "typeName": EITHER,
            "properties": {"Name": {"type": "string"}, "Zone": {"type": "string"}, "ZoneName": {"type": "string"}},
            "primaryIdentifier": ["/properties/Name"],
            "handlers": {"create": {}, "read": {}, "delete": {}, "list": {"handlerSchema": {
                "properties": {
                    "Zone": {"$ref": "resource-schema.json#/properties/Zone"},
                    "ZoneName": {"$ref": "resource-schema.json#/properties/ZoneName"},
                },
                "oneOf": [{"required": ["Zone"]}, {"required": ["ZoneName"]}],
            }}},
        })],
        Options::default(),
    );
    client.create(EITHER, &json!({"Name": "a", "Zone": "z1", "ZoneName": "one"}));
    client.create(EITHER, &json!({"Name": "b", "Zone": "z2", "ZoneName": "two"}));
    let list = |inputs: Value| json!({"TypeName": EITHER, "ResourceModel": inputs.to_string()});
    let neither = client.rejected("ListResources", &list(json!({})));
    let lines = "#: 0 subschemas matched instead of one\n#: required key [Zone] not found\n#: required key [ZoneName] not found";
    assert_eq!(neither, rejection(EITHER, lines));
    let both = client.rejected("ListResources", &list(json!({"Zone": "z1", "ZoneName": "one"})));
    assert_eq!(both, rejection(EITHER, "#: 2 subschemas matched instead of one"));
    for (inputs, expected) in [(json!({"Zone": "z1"}), "a"), (json!({"ZoneName": "two"}), "b")] {
        let found = client.call("ListResources", &list(inputs)).json();
        assert_eq!(found["ResourceDescriptions"].as_array().unwrap().len(), 1);
        assert_eq!(found["ResourceDescriptions"][0]["Identifier"], expected);
    }
    let invalid = client.rejected("ListResources", &list(json!({"Zone": 1})));
    assert_eq!(invalid, rejection(EITHER, "#/Zone: expected type: String, found: Integer"));
}

#[test]
fn published_lists_accept_alternative_and_mapped_inputs() {
    let (client, schemas) = published();
    let admin = client.emulator.admin();
    let mut either = Vec::new();
    let (mut mapped, mut unmapped) = (Vec::new(), Vec::new());
    for schema in &schemas {
        let type_name = schema["typeName"].as_str().unwrap();
        let inputs = &schema["handlers"]["list"]["handlerSchema"];
        let choices: Vec<&Value> = ["oneOf", "anyOf"].iter().filter_map(|word| inputs.get(word)).collect();
        let non_properties: Vec<&String> = inputs["properties"]
            .as_object()
            .into_iter()
            .flatten()
            .map(|(name, _)| name)
            .filter(|name| schema["properties"].get(name.as_str()).is_none())
            .collect();
        if choices.is_empty() && non_properties.is_empty() {
            continue;
        }
        let event = client.create(type_name, &admin.generate(type_name, Size::Maximal).unwrap());
        let identifier = event["Identifier"].as_str().unwrap_or_else(|| panic!("{type_name}: {event}"));
        let model = admin.resources(&ResourceFilter::one(type_name, identifier))[0].model.clone();
        let is_listed = |inputs: &Value| {
            let response =
                client.call("ListResources", &json!({"TypeName": type_name, "ResourceModel": inputs.to_string()}));
            assert_eq!(response.status, 200, "{type_name} {inputs}: {}", response.text);
            response.json()["ResourceDescriptions"]
                .as_array()
                .unwrap()
                .iter()
                .any(|one| one["Identifier"] == identifier)
        };
        for choice in choices.iter().flat_map(|choices| choices.as_array().unwrap()) {
            let names: Vec<&str> = choice["required"].as_array().unwrap().iter().filter_map(Value::as_str).collect();
            if let Some(own) = names
                .iter()
                .map(|name| Some(((*name).to_owned(), model.get(*name)?.clone())))
                .collect::<Option<Map<_, _>>>()
            {
                assert!(is_listed(&Value::Object(own.clone())), "{type_name}: {own:?}");
                either.push(format!("{type_name} {}", names.join("+")));
            }
        }
        let required = inputs["required"].as_array().into_iter().flatten().filter_map(Value::as_str);
        let required: Map<String, Value> =
            required.filter_map(|name| Some((name.to_owned(), model.get(name)?.clone()))).collect();
        for name in non_properties {
            let own = MAPPED.iter().find(|(mapped, input, _)| *mapped == type_name && input == name);
            let Some((_, _, property)) = own else {
                unmapped.push(format!("add {type_name} {name} to MAPPED"));
                continue;
            };
            let own = model[property].clone();
            let other = if own.is_string() { json!(format!("{}x", own.as_str().unwrap())) } else { json!(987_654) };
            let is_array = inputs["properties"][name]["type"] == "array";
            for (value, expected) in [(own, true), (other, false)] {
                let mut inputs = required.clone();
                inputs.insert(name.clone(), if is_array { json!([value]) } else { value });
                // The ARN pattern may reject the other value.
                let body = json!({"TypeName": type_name, "ResourceModel": Value::Object(inputs.clone()).to_string()});
                if client.call("ListResources", &body).status == 200 {
                    assert_eq!(is_listed(&Value::Object(inputs.clone())), expected, "{type_name}: {inputs:?}");
                    mapped.push((type_name, expected));
                }
            }
        }
    }
    assert!(either.len() * 10_000 >= schemas.len() * 45, "too few alternatives were tested: {either:?}");
    assert!(mapped.len() > MAPPED.len(), "{mapped:?}");
    assert_few_stale(&unmapped, schemas.len());
}

/// Inputs that are not properties, and the properties that they filter.
const MAPPED: [(&str, &str, &str); 7] = [
    ("AWS::ElasticLoadBalancingV2::Listener", "ListenerArns", "ListenerArn"),
    ("AWS::ElasticLoadBalancingV2::ListenerRule", "RuleArns", "RuleArn"),
    ("AWS::ElasticLoadBalancingV2::TrustStore", "Names", "Name"),
    ("AWS::ElasticLoadBalancingV2::TrustStore", "TrustStoreArns", "TrustStoreArn"),
    ("AWS::ElasticLoadBalancingV2::TrustStoreRevocation", "RevocationIds", "RevocationId"),
    ("AWS::MediaLive::Multiplexprogram", "Arn", "MultiplexId"),
    (
        "AWS::Notifications::ManagedNotificationAdditionalChannelAssociation",
        "NotificationConfigurationArn",
        "ManagedNotificationConfigurationArn",
    ),
];

mod slow {
    use super::*;

    #[test]
    fn lists_report_missing_inputs_and_filter_by_given_ones() {
        let (client, schemas) = published();
        let admin = client.emulator.admin();
        let (mut requested, mut filtered) = (0, 0);
        // Types whose filtering cannot be tested, by reason.
        let (mut no_property, mut only_value, mut stricter) = (Vec::new(), Vec::new(), Vec::new());
        for schema in &schemas {
            let type_name = schema["typeName"].as_str().unwrap();
            let Some(required) = schema["handlers"]["list"]["handlerSchema"]["required"].as_array() else { continue };
            let names: Vec<&str> = required.iter().filter_map(Value::as_str).collect();
            if names.is_empty() {
                continue;
            }
            requested += 1;
            let lines: Vec<String> = names.iter().map(|name| format!("#: required key [{name}] not found")).collect();
            let expected = rejection(type_name, &lines.join("\n"));
            for body in [json!({"TypeName": type_name}), json!({"TypeName": type_name, "ResourceModel": "{}"})] {
                assert_eq!(client.rejected("ListResources", &body), expected);
            }

            let sample = admin.generate(type_name, Size::Maximal).unwrap();
            let event = client.create(type_name, &sample);
            assert_eq!(event["OperationStatus"], "SUCCESS", "{type_name}: {event}");
            let identifier = event["Identifier"].as_str().unwrap();
            let model = admin.resources(&ResourceFilter::one(type_name, identifier))[0].model.clone();
            let is_listed = |desired: &Map<String, Value>| {
                let body = json!({"TypeName": type_name, "ResourceModel": Value::Object(desired.clone()).to_string()});
                let response = client.call("ListResources", &body);
                let found = |all: Value| {
                    all["ResourceDescriptions"].as_array().unwrap().iter().any(|one| one["Identifier"] == identifier)
                };
                (response.status == 200).then(|| found(response.json()))
            };
            let own: Option<Map<String, Value>> =
                names.iter().map(|name| Some(((*name).to_owned(), model.get(*name)?.clone()))).collect();
            let Some(own) = own else {
                no_property.push(type_name);
                continue;
            };
            let Some(is_found) = is_listed(&own) else {
                stricter.push(type_name);
                continue;
            };
            assert!(is_found, "{type_name}: {own:?}");
            let mut is_narrowed = true;
            for (name, value) in &own {
                // Find a different valid input.
                let seen = others(value).into_iter().chain(listed_values(schema, name, value)).find_map(|other| {
                    let mut changed = own.clone();
                    changed.insert(name.clone(), other);
                    is_listed(&changed)
                });
                match seen {
                    Some(is_listed) => assert!(!is_listed, "{type_name}: another {name} than {value} finds the same"),
                    None => is_narrowed = false,
                }
            }
            if is_narrowed { filtered += 1 } else { only_value.push(type_name) }
        }
        eprintln!("{filtered} of {requested} lists narrowed by each of their inputs");
        eprintln!("inputs that the resource does not have: {no_property:?}");
        eprintln!("inputs of a stricter form than the property: {stricter:?}");
        eprintln!("no other value has the form of the input: {only_value:?}");
        assert!(filtered * 100 > requested * 95, "only {filtered} lists were narrowed: {no_property:?} {only_value:?}");
    }
}
