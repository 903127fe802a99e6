//! Composite identifiers of all published types: joined, as JSON, with the wrong number of parts and in the wrong
//! order.

use crate::support;

use emulator::{ResourceFilter, Size};
use serde_json::{Map, Value, json};
use support::{Client, published};

#[test]
fn composite_identifiers_are_accepted_in_every_format() {
    let (client, schemas) = published();
    let parts = |schema: &Value| schema["primaryIdentifier"].as_array().map_or(0, Vec::len);
    let composites: Vec<&Value> =
        schemas.iter().filter(|schema| support::is_provisionable(schema) && parts(schema) > 1).collect();
    assert!(composites.len() * 100 >= schemas.len() * 16, "only {} composite identifiers", composites.len());
    let problems: Vec<String> =
        composites.iter().filter_map(|schema| check_identifier(&client, schema).err()).collect();
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

fn check_identifier(client: &Client, schema: &Value) -> Result<(), String> {
    let type_name = schema["typeName"].as_str().unwrap();
    let admin = client.emulator.admin();
    let desired = admin.generate(type_name, Size::Minimal).map_err(|error| format!("{type_name}: {error}"))?;
    let event = client.create(type_name, &desired);
    let identifier = event["Identifier"].as_str().ok_or_else(|| format!("{type_name}: {event}"))?.to_owned();
    let model = admin.resources(&ResourceFilter::one(type_name, &identifier))[0].model.clone();
    let pointers: Vec<&str> =
        schema["primaryIdentifier"].as_array().unwrap().iter().filter_map(Value::as_str).collect();
    let empty = json!("");
    let value = |at: &&str| match (type_name, *at) {
        ("AWS::Route53::RecordSet", "/properties/SetIdentifier") => &empty,
        _ => model.pointer(at.trim_start_matches("/properties")).unwrap(),
    };
    let values: Vec<&Value> = pointers.iter().map(value).collect();
    let text = |value: &Value| value.as_str().map_or_else(|| value.to_string(), str::to_owned);
    let strings: Vec<String> = values.iter().map(|value| text(value)).collect();
    let same = |what: &str, found: &str, expected: &str| {
        if found == expected { Ok(()) } else { Err(format!("{type_name} {what}: {found:?} is not {expected:?}")) }
    };
    same("text", &identifier, &strings.join("|"))?;

    let operation = "GetResource";
    let requested = |identifier: &str| json!({"TypeName": type_name, "Identifier": identifier});
    let few = strings.first().cloned().unwrap_or_default();
    let many = format!("{identifier}|surplus");
    for invalid in [few.as_str(), many.as_str()] {
        // A part that contains separators can make the count valid by accident.
        if invalid.split('|').count() == pointers.len() {
            continue;
        }
        let list = pointers.join(", ");
        let expected = format!("ValidationException: Identifier {invalid} is not valid for identifier [{list}]");
        same("arity", &client.rejected(operation, &requested(invalid)), &expected)?;
    }
    let turned: Vec<&str> = strings.iter().rev().map(String::as_str).collect();
    let turned = turned.join("|");
    if turned != identifier {
        let rejection = client.rejected(operation, &requested(&turned));
        let expected = format!("Resource of type '{type_name}' with identifier '{turned}' was not found.");
        if !rejection.starts_with("ResourceNotFoundException") || !rejection.contains(&expected) {
            return Err(format!("{type_name} order: {rejection}"));
        }
    }
    let short = |pointer: &str| pointer.rsplit('/').next().unwrap_or_default().to_owned();
    let names: [Vec<String>; 2] =
        [pointers.iter().map(|at| short(at)).collect(), pointers.iter().map(|at| (*at).to_owned()).collect()];
    for names in names {
        let fields: Map<String, Value> = names.into_iter().zip(values.iter().map(|value| (*value).clone())).collect();
        let response = client.call(operation, &requested(&Value::Object(fields).to_string())).json();
        same("JSON", response["ResourceDescription"]["Identifier"].as_str().unwrap_or_default(), &identifier)?;
    }
    Ok(())
}
