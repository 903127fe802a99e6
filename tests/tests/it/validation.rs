//! Checks input validation against the generated examples and independent test vectors.

use std::collections::BTreeMap;

use cfn::bundle::Bundle;
use provider::inputs::validate::Schema;
use provider::lifecycle::{CheckRequest, Lifecycle, Settings};
use serde_json::Value as Json;
use value::{Map, Urn, Value};

/// Types whose example violates the schema, as listed in `report/examples.json`.
const BROKEN: [&str; 5] = [
    "aws-native:billingconductor:BillingGroup",
    "aws-native:codepipeline:Pipeline",
    "aws-native:evidently:Experiment",
    "aws-native:lambda:ResourcePolicy",
    "aws-native:msk:Replicator",
];

/// Types whose example omits a name that cannot be generated.
const UNNAMED: [&str; 3] =
    ["aws-native:amplify:Domain", "aws-native:cognito:Terms", "aws-native:servicediscovery:PublicDnsNamespace"];

/// Types that have left the schemas, which Check warns about whatever the inputs are.
const RETIRED: [&str; 11] = [
    "aws-native:datasync:StorageSystem",
    "aws-native:dynamodb:Backup",
    "aws-native:iotevents:AlarmModel",
    "aws-native:iotevents:DetectorModel",
    "aws-native:iotevents:Input",
    "aws-native:iotfleethub:Application",
    "aws-native:lookoutvision:Project",
    "aws-native:nimblestudio:LaunchProfile",
    "aws-native:nimblestudio:StreamingImage",
    "aws-native:nimblestudio:StudioComponent",
    "aws-native:opsworkscm:Server",
];

/// Types whose example violates a cfn-lint rule that the example generator ignores: `enumCaseInsensitive` or a
/// condition.
const LINTED: [&str; 16] = [
    "aws-native:amazonmq:Configuration",
    "aws-native:batch:ComputeEnvironment",
    "aws-native:batch:JobDefinition",
    "aws-native:batch:QuotaShare",
    "aws-native:batch:ServiceEnvironment",
    "aws-native:cognito:UserPoolDomain",
    "aws-native:ec2:ClientVpnEndpoint",
    "aws-native:ec2:FlowLog",
    "aws-native:ec2:IpamPool",
    "aws-native:ec2:NatGateway",
    "aws-native:ec2:TrafficMirrorFilterRule",
    "aws-native:elasticloadbalancing:LoadBalancer",
    "aws-native:elasticloadbalancingv2:Listener",
    "aws-native:elasticloadbalancingv2:ListenerRule",
    "aws-native:route53resolver:ResolverEndpoint",
    "aws-native:route53resolver:ResolverRule",
];

/// The inputs of the published example of every resource type, by token.
fn examples() -> BTreeMap<String, Map> {
    let package = zstd::decode_all(generated::PACKAGE_SCHEMA_ZST).unwrap();
    let package: Json = serde_json::from_slice(&package).unwrap();
    let mut examples = BTreeMap::new();
    for (token, resource) in package["resources"].as_object().unwrap() {
        let description = resource["description"].as_str().unwrap_or_default();
        let Some((_, rest)) = description.split_once("```yaml\n") else { continue };
        let (text, _) = rest.split_once("```").unwrap();
        let program: Json = codegen::yaml::read(token, text).unwrap();
        let inputs = &program["resources"]["example"]["properties"];
        let inputs = match value::json::from_json(inputs) {
            Value::Object(inputs) => inputs,
            _ => Map::new(),
        };
        examples.insert(token.clone(), inputs);
    }
    examples
}

/// Returns Check's failures and warnings.
fn diagnostics(token: &str, news: Map) -> Vec<String> {
    let resource = generated::resource(token).unwrap();
    let schemas = Bundle::open(generated::RESOURCE_SCHEMAS_ZST).unwrap();
    let schema = Schema::parse(&schemas.read(resource.cfn_type()).unwrap().unwrap()).unwrap();
    let request = CheckRequest {
        urn: Urn::new("dev", "test", None, token, "thing").unwrap(),
        olds: Map::new(),
        news,
        random_seed: vec![1; 32],
        naming: None,
    };
    let schema = Some(std::sync::Arc::new(schema));
    let response = Lifecycle::new(resource, &schema, None).check(request, &Settings::default(), None).unwrap();
    response.failures.into_iter().map(|failure| failure.reason).chain(response.warnings).collect()
}

#[test]
fn generated_examples_validate_without_warnings() {
    let examples = examples();
    let mut silent = 0;
    let mut wrong = Vec::new();
    for (token, inputs) in examples {
        if generated::resource(&token).is_none() {
            continue;
        }
        let mut diagnostics = diagnostics(&token, inputs);
        if RETIRED.contains(&token.as_str()) {
            assert!(diagnostics.pop().is_some_and(|last| last.contains("has left Cloud Control's schemas")), "{token}");
        }
        let is_listed = [&BROKEN[..], &UNNAMED, &LINTED].iter().any(|list| list.contains(&token.as_str()));
        match (diagnostics.is_empty(), is_listed) {
            (true, false) => silent += 1,
            (false, true) => {}
            (true, true) => wrong.push(format!("{token}: is now valid; remove it from the list")),
            (false, false) => wrong.push(format!("{token}: {diagnostics:?}")),
        }
    }
    assert!(wrong.is_empty(), "{} examples:\n{}", wrong.len(), wrong.join("\n"));
    assert_eq!(silent + BROKEN.len() + UNNAMED.len() + LINTED.len(), generated::resources().len());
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
        let mut diagnostics = match provider::model::convert::from_cfn(&row["model"], properties) {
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
    assert!(agreed.0 > 70 && agreed.1 > 200, "{agreed:?}");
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
    let rows: Vec<Row> = codegen::yaml::read("everit.yaml", &std::fs::read_to_string(path).unwrap()).unwrap();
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
        let request = CheckRequest {
            urn: Urn::new("dev", "test", None, resource.token(), "thing").unwrap(),
            olds: Map::new(),
            news,
            random_seed: vec![1; 32],
            naming: None,
        };
        let schema = Some(std::sync::Arc::new(schema));
        let response = Lifecycle::new(resource, &schema, None).check(request, &Settings::default(), None).unwrap();
        count += 1;
        if response.warnings.is_empty() != row.texts.is_empty() {
            wrong.push(format!("{}: {:?}, not {:?}", row.about, response.warnings, row.texts));
        }
    }
    assert!(wrong.is_empty(), "{} of {count} differ:\n{}", wrong.len(), wrong.join("\n"));
    assert!(count > 50);
}
