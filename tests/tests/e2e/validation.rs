//! Checks input validation against independent test vectors.

use cfn::bundle::Bundle;
use lifecycle::inputs::Schema;
use lifecycle::{CheckRequest, Lifecycle, Settings};
use serde_json::Value as Json;
use value::{Map, Urn};

/// Returns Check's failures and warnings.
fn diagnostics(token: &str, news: Map) -> Vec<String> {
    let resource = generated::resource(token).unwrap();
    let schemas = Bundle::open(generated::RESOURCE_SCHEMAS_ZST).unwrap();
    let schema = Schema::parse(&schemas.read(resource.cfn_type()).unwrap().unwrap()).unwrap();
    let mut request = CheckRequest {
        urn: Urn::new("dev", "test", None, token, "thing").unwrap(),
        olds: None,
        news,
        random_seed: vec![1; 32],
        naming: None,
    };
    let schema = Some(std::sync::Arc::new(schema));
    let response = Lifecycle::new(resource, &schema, None).check(&mut request, &Settings::default(), None).unwrap();
    response.failures.into_iter().map(|failure| failure.reason).chain(response.warnings).collect()
}

/// `tests/vectors/verdicts.jsonl` has another validator's verdicts, ignoring patterns and cfn-lint keywords.
#[test]
fn agrees_with_an_independent_validator() {
    /// Models that violate only cfn-lint keywords.
    const LINTED: [&str; 1] = ["AWS::ServiceDiscovery::Service"];
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/vectors/verdicts.jsonl");
    let text = std::fs::read_to_string(path).unwrap();
    let mut wrong = Vec::new();
    let mut agreed = (0, 0);
    for line in text.lines() {
        let row: Json = serde_json::from_str(line).unwrap();
        let Some(resource) = generated::resource_by_cfn(row["type"].as_str().unwrap_or_default()) else { continue };
        let Some(model) = row["model"].as_object() else { continue };
        // Read-only properties are not inputs, and nulls are dropped before validation.
        let properties = resource.properties();
        let is_output = |name: &str| properties.get_cfn(name).is_some_and(|property| !property.input());
        // A name that is generated is never missing.
        let is_unnamed = resource.auto_name().is_some_and(|auto_name| {
            properties.get(auto_name.property).is_none_or(|property| !model.contains_key(property.cfn_name()))
        });
        let is_linted = LINTED.contains(&resource.cfn_type());
        if model.keys().any(|name| is_output(name)) || line.contains(":null") || is_linted || is_unnamed {
            continue;
        }
        let mut diagnostics = match lifecycle::model::convert::from_cfn(&row["model"], properties) {
            Ok(inputs) => diagnostics(resource.token(), inputs),
            Err(error) => vec![error.to_string()],
        };
        diagnostics.retain(|text| !text.contains(" does not match the pattern ") || text.contains(": the key "));
        match (diagnostics.is_empty(), row["valid"] == Json::Bool(true)) {
            (true, true) => agreed.0 += 1,
            (false, false) => agreed.1 += 1,
            _ => wrong.push(format!("{} {}: {diagnostics:?}\n   {}", row["valid"], resource.cfn_type(), row["model"])),
        }
    }
    assert!(wrong.is_empty(), "{agreed:?}, {} differ:\n{}", wrong.len(), wrong.join("\n"));
    assert!(agreed.0 >= 70 && agreed.1 > 200, "{agreed:?}");
}

/// A row of `tests/vectors/everit.yaml`. A valid instance has no messages.
#[derive(serde::Deserialize)]
struct Row {
    about: String,
    schema: Json,
    instance: String,
    #[serde(default)]
    texts: Vec<String>,
}

#[test]
fn agrees_with_json_schema_vectors() {
    /// Pulumi does not distinguish `1.0` from `1`, and inputs are always an object.
    const NOT_APPLICABLE: [&str; 2] = ["a written fraction makes no integer", "a root that is no object"];
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/vectors/everit.yaml");
    let rows: Vec<Row> = codegen::source::yaml::read("everit.yaml", &std::fs::read_to_string(path).unwrap()).unwrap();
    let resource = generated::resource("aws-native:iam:Role").unwrap();
    let mut wrong = Vec::new();
    let mut count = 0;
    for row in rows {
        // Nulls are dropped before validation, and formats are not validated.
        if NOT_APPLICABLE.contains(&row.about.as_str())
            || row.instance.contains("null")
            || row.schema.to_string().contains("\"format\"")
        {
            continue;
        }
        // Wrap the schema as the only alternative of a free-form property, so that every keyword is evaluated.
        let mut schema = serde_json::json!({ "properties": { "AssumeRolePolicyDocument": { "anyOf": [row.schema] } } });
        if let Some(definitions) = row.schema.get("definitions") {
            schema["definitions"] = definitions.clone();
        }
        let schema = Schema::parse(&schema.to_string()).unwrap();
        let instance: Json = serde_json::from_str(&row.instance).unwrap();
        let news = Map::from([
            ("assumeRolePolicyDocument".to_owned(), value::json::from_json(&instance)),
            ("roleName".to_owned(), "r".into()),
        ]);
        let mut request = CheckRequest {
            urn: Urn::new("dev", "test", None, resource.token(), "thing").unwrap(),
            olds: None,
            news,
            random_seed: vec![1; 32],
            naming: None,
        };
        let schema = Some(std::sync::Arc::new(schema));
        let response = Lifecycle::new(resource, &schema, None).check(&mut request, &Settings::default(), None).unwrap();
        count += 1;
        if response.warnings.is_empty() != row.texts.is_empty() {
            wrong.push(format!("{}: {:?}, not {:?}", row.about, response.warnings, row.texts));
        }
    }
    assert!(wrong.is_empty(), "{} of {count} differ:\n{}", wrong.len(), wrong.join("\n"));
    assert!(count > 50);
}
