//! Schema validation and auto-naming of real types. The cases are in `vectors/rules.tsv`.

use std::sync::Arc;

use cfn::bundle::Bundle;
use lifecycle::inputs::Schema;
use lifecycle::{CheckRequest, CheckResult, EngineNaming, EngineNamingMode, Settings};
use value::{Map, Urn};

use crate::support::calls::{check, check_against};
use crate::support::values;
use crate::support::values::deployed;

fn checked(token: &str, news: Map, settings: &Settings) -> CheckResult {
    let resource = generated::resource(token).unwrap_or_else(|| panic!("{token}"));
    let urn = Urn::new("dev", "test", None, token, "thing").unwrap();
    let request = CheckRequest { urn, olds: None, news, random_seed: vec![1; 32], naming: None };
    check(resource, request, settings).unwrap()
}

#[test]
fn schema_violations_match_the_vectors() {
    let rows = include_str!("../fixtures/vectors/rules.tsv").lines().filter(|line| !line.starts_with('#')).skip(1);
    let mut wrong = Vec::new();
    let mut count = 0;
    for row in rows {
        let [token, inputs, expected, _] = row.split('\t').collect::<Vec<_>>()[..] else { panic!("{row}") };
        let news = values::props(serde_json::from_str(inputs).unwrap());
        let response = checked(token, news.clone(), &Settings::default());
        assert!(response.failures.is_empty(), "{row}: {:?}", response.failures);
        if response.warnings.join(" | ") != expected {
            wrong.push(format!("{token} {inputs}: {:?}", response.warnings));
        }
        // Strict mode reports the same messages as failures.
        let strict = checked(token, news, &Settings { strict: true, ..Settings::default() });
        let reasons: Vec<_> = strict.failures.into_iter().map(|failure| failure.reason).collect();
        assert_eq!(reasons, response.warnings, "{row}");
        assert!(strict.warnings.is_empty());
        count += 1;
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert!(count > 40);
}

#[test]
fn condition_on_an_absent_property_offers_to_set_it() {
    let log = serde_json::json!({"resourceId": "vpc-1", "resourceType": "VPC", "trafficType": "ALL", "logDestination": "arn:aws:s3:::logs"});
    let mut explicit = log.clone();
    explicit["logDestinationType"] = "cloud-watch-logs".into();
    let group = serde_json::json!({"protocol": "TCP", "port": 80, "vpcId": "vpc-1", "healthCheckPath": "/"});
    for (token, inputs, expected) in [
        ("ec2:FlowLog", log, "deliverLogsPermissionArn must be set; alternatively, set logDestinationType"),
        ("ec2:FlowLog", explicit, "deliverLogsPermissionArn must be set"),
        (
            "elasticloadbalancingv2:TargetGroup",
            group,
            "healthCheckPath must not be set here; alternatively, set healthCheckProtocol",
        ),
    ] {
        let warnings = checked(&format!("aws-native:{token}"), values::props(inputs), &Settings::default()).warnings;
        assert_eq!(warnings.first().map(String::as_str), Some(expected), "{warnings:?}");
    }
}

#[test]
fn generated_names_produce_no_warnings() {
    // The logical name has an uppercase letter. Check lowercases it if the schema requires that, and never warns.
    for token in ["aws-native:s3:Bucket", "aws-native:kinesis:Stream", "aws-native:sns:Topic"] {
        assert_eq!(checked(token, Map::new(), &Settings::default()).warnings, Vec::<String>::new(), "{token}");
    }
}

#[test]
fn name_that_the_engine_dictates_is_validated_like_an_explicit_one() {
    let long = "s".repeat(129);
    for (token, name) in [("aws-native:s3:Bucket", "Reports"), ("aws-native:kinesis:Stream", long.as_str())] {
        let resource = generated::resource(token).unwrap();
        let named = Map::from([(resource.auto_name().unwrap().property.to_owned(), name.into())]);
        let dictated = |olds: Map| {
            let naming = Some(EngineNaming { proposed: name.to_owned(), mode: EngineNamingMode::Enforce });
            let request = CheckRequest {
                urn: values::urn(name),
                olds: deployed(olds),
                news: Map::new(),
                random_seed: vec![1],
                naming,
            };
            let checked = check(resource, request, &Settings::default()).unwrap();
            assert_eq!(checked.inputs, named);
            checked.warnings
        };
        let explicit = checked(token, named.clone(), &Settings::default()).warnings;
        assert_eq!(explicit.len(), 1, "{explicit:?}");
        assert_eq!(dictated(Map::new()), explicit);
        assert_eq!(dictated(named.clone()), [""; 0]);
    }
}

/// Returns the generated name and whether the schema accepts it.
fn named(
    resource: metadata::view::Resource,
    schema: &Arc<Schema>,
    logical_name: &str,
) -> Option<(String, String, bool)> {
    let spec = resource.auto_name()?;
    let property = resource.properties().get(spec.property)?;
    let urn = Urn::new("dev", "test", None, resource.token(), logical_name).unwrap();
    let settings = Settings {
        auto_naming: Some(lifecycle::AutoNamingSettings { auto_trim: true, random_suffix_min_length: 4 }),
        ..Settings::default()
    };
    let made = |schema| {
        let request =
            CheckRequest { urn: urn.clone(), olds: None, news: Map::new(), random_seed: vec![1; 32], naming: None };
        let response = check_against(resource, request, &settings, schema, None);
        Some(response.inputs.get(spec.property)?.as_str().unwrap().to_owned())
    };
    let (name, published) = (made(Some(schema.clone()))?, made(None)?);
    let is_accepted = schema.name_pattern(property.cfn_name()).is_none_or(|pattern| pattern.matches(&name));
    Some((name, published, is_accepted))
}

#[test]
fn generated_names_use_allowed_characters_for_every_type() {
    let schemas = Bundle::open(generated::RESOURCE_SCHEMAS_ZST).unwrap();
    let (mut changed, mut rejected, mut decided) = (0, Vec::new(), Vec::new());
    for resource in generated::resources() {
        let schema = Arc::new(Schema::parse(&schemas.read(resource.cfn_type()).unwrap().unwrap()).unwrap());
        // A simple name must keep the Go provider's format.
        let Some((name, published, is_accepted)) = named(resource, &schema, "MyName") else { continue };
        if name != published {
            decided.push(format!("{} {name}", resource.cfn_type()));
        }

        // If the simple name is rejected, the others will be too.
        for logical_name in ["my_name", "my.name", "my name", "My:Na/me", "mein_näme"] {
            let (name, published, fits) = named(resource, &schema, logical_name).unwrap();
            changed += usize::from(name != published);
            if is_accepted && !fits {
                rejected.push(format!("{} {name}", resource.cfn_type()));
            }
        }
    }

    // These patterns require a prefix or suffix, or reject characters in a way that the metadata does not capture.
    let expected = [
        "AWS::CloudWatch::View view.myname-5a8a508",
        "AWS::IoTManagedIntegrations::ManagedThing MyNamelaoalgo",
        "AWS::KMS::Alias alias/MyName-5a8a508",
        "AWS::PaymentCryptography::Alias alias/MyName-5a8a508",
        "AWS::RedshiftServerless::Snapshot myname-5a8a508",
        "AWS::RedshiftServerless::Workgroup myname-5a8a508",
        "AWS::Route53::TrafficPolicyInstance myname-5a8a508.",
    ];
    assert_eq!(decided, expected);
    assert!(rejected.is_empty(), "{}", rejected.join("\n"));
    assert!(changed > 1000, "{changed}");
}
