//! Checks the SDK documentation of every resource.

use std::path::Path;

use generated::{PACKAGE_SCHEMA_ZST, resources};
use serde_json::{Map, Value};

fn package() -> Value {
    serde_json::from_slice(&zstd::stream::decode_all(PACKAGE_SCHEMA_ZST).unwrap()).unwrap()
}

fn description(value: &Value) -> &str {
    value["description"].as_str().unwrap_or_default()
}

fn object(value: &Value) -> impl Iterator<Item = (&String, &Value)> {
    value.as_object().into_iter().flat_map(Map::iter)
}

#[test]
fn docs_every_property_has_text_without_curly_quotes() {
    let package = package();
    let tokens: Vec<&str> = resources().map(|resource| resource.token()).collect();
    let mut descriptions: Vec<(String, &str)> = Vec::new();
    for token in &tokens {
        let resource = &package["resources"][token];
        descriptions.push(((*token).to_owned(), description(resource)));
        for section in ["inputProperties", "properties"] {
            let properties = object(&resource[section]);
            descriptions.extend(properties.map(|(name, property)| (format!("{token}.{name}"), description(property))));
        }
    }
    for (token, ty) in
        object(&package["types"]).filter(|(token, _)| !token.contains(":index:") && !token.contains(":config:"))
    {
        descriptions.extend(
            object(&ty["properties"]).map(|(name, property)| (format!("{token}.{name}"), description(property))),
        );
    }
    let bad = |text: &str| {
        text.is_empty()
            || text.contains(['\u{201c}', '\u{201d}', '\u{2018}', '\u{2019}', '\u{2028}', '\u{a0}'])
            || text.contains("*/")
            || text.contains("\"\"\"")
            || text.contains("<p>")
            || text.contains("\n\n\n")
            || text.lines().any(|line| line.ends_with(' '))
    };
    let bad: Vec<&String> = descriptions.iter().filter(|(_, text)| bad(text)).map(|(path, _)| path).collect();
    assert!(bad.is_empty(), "{} of {}: {:?}", bad.len(), descriptions.len(), &bad[..bad.len().min(20)]);
}

#[test]
fn docs_do_not_give_a_property_the_description_of_its_sibling() {
    let package = package();
    for (token, name, start) in [
        ("aws-native:certificatemanager:Certificate", "certificateArn", "The ARN of the certificate."),
        ("aws-native:quicksight:Folder", "parentFolderArn", "The ARN of the parent folder."),
        ("aws-native:connect:UserHierarchyGroup", "instanceArn", "The identifier of the Amazon Connect instance."),
        ("aws-native:frauddetector:Detector", "detectorVersionId", "The active version ID of the detector"),
    ] {
        let text = description(&package["resources"][token]["properties"][name]);
        assert!(text.starts_with(start), "{token}.{name}: {text}");
    }
    // These share their type with `awsAccountId`.
    let filters = &package["types"]["aws-native:inspectorv2:FilterCriteria"]["properties"];
    assert!(description(&filters["lambdaFunctionName"]).starts_with("The lambda function name."));
}

#[test]
fn docs_show_how_every_resource_is_imported() {
    let package = package();
    for (token, identifier) in [
        ("aws-native:quicksight:DataSet", "AwsAccountId|DataSetId"),
        ("aws-native:wafv2:WebAcl", "Name|Id|Scope"),
        ("aws-native:sagemaker:App", "AppName|AppType|DomainId|UserProfileName"),
        ("aws-native:ecs:Service", "ServiceArn|Cluster"),
    ] {
        let text = description(&package["resources"][token]);
        let command = format!("## Import\n\n```sh\n$ pulumi import {token} example \"{identifier}\"\n```\n");
        assert!(text.contains(&command), "{token}: {text}");
    }
    let without = resources()
        .filter(|resource| !resource.primary_identifier().is_empty())
        .filter(|resource| !description(&package["resources"][resource.token()]).contains("\n```sh\n$ pulumi import "));
    assert_eq!(without.map(|resource| resource.token()).collect::<Vec<_>>(), [""; 0]);
}

#[test]
fn docs_show_an_example_unless_the_report_has_a_reason() {
    let package = package();
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("report/examples.json");
    let report: Value = serde_json::from_slice(&std::fs::read(path).unwrap()).unwrap();
    for resource in resources() {
        let text = description(&package["resources"][resource.token()]);
        let has_example = text.contains("{{% examples %}}\n## Example Usage\n");
        assert_eq!(has_example, report["without"][resource.token()].is_null(), "{}", resource.token());
        if !has_example {
            continue;
        }
        assert!(text.contains(&format!("\n    type: {}\n", resource.token())), "{}", resource.token());
        for input in package["resources"][resource.token()]["requiredInputs"].as_array().into_iter().flatten() {
            let line = format!("\n      {}:", input.as_str().unwrap());
            assert!(text.contains(&line), "{}: {line} is missing", resource.token());
        }
    }
}

#[test]
fn docs_keep_the_case_of_policy_keys() {
    let package = package();
    let role = description(&package["resources"]["aws-native:iam:Role"]);
    assert!(role.contains("        Statement:\n          - Effect: Allow\n"), "{role}");
    assert!(role.contains("        Version: \"2012-10-17\"\n"), "{role}");
}

/// The threshold is lower if the pinned documentation was unavailable during generation.
#[test]
fn description_coverage_meets_threshold() {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("report/descriptions.json");
    let report: Value = serde_json::from_slice(&std::fs::read(path).unwrap()).unwrap();
    let min_percent = if report["source"].as_str().unwrap().starts_with('@') { 90 } else { 60 };
    for section in ["inputs", "nested"] {
        let total = report[section]["total"].as_u64().unwrap();
        let undescribed = report[section]["undescribed"].as_array().unwrap().len() as u64;
        assert!(
            (total - undescribed) * 100 >= total * min_percent,
            "{section}: {undescribed} of {total} have no description"
        );
    }
}
