//! The examples in descriptions, and annotations of nested properties.

use crate::common;

use codegen::Input;
use common::{run, sources};
use serde_json::{Value, json};

/// The reason that the type has no example.
fn omission(document: &Value) -> Option<String> {
    let mut output = codegen::generate(Input { examples: true, ..Input::new(sources([document.clone()])) });
    let token = &output.resources[0].token;
    let reason = output.report.examples.without.remove(token);
    let description = output.package.resources[token].description.as_deref().unwrap_or_default();
    assert_eq!(description.contains("```yaml"), reason.is_none(), "{description}");
    reason
}

#[test]
fn properties_of_alternatives_are_annotated() {
    let document = json!({
        "typeName": "AWS::Zoo::Cage",
        "properties": {"Lock": {"$ref": "#/definitions/Lock"}},
        "definitions": {"Lock": {
            "type": "object",
            "properties": {"Own": {"type": "string"}},
            "oneOf": [{"properties": {"Key": {"type": "string"}}}]
        }},
        "writeOnlyProperties": ["/properties/Lock/Key", "/properties/Lock/Own"]
    });
    let output = run([document]);
    let codegen::package::TypeDefinition::Object(lock) = &output.package.types["aws-native:zoo:CageLock"] else {
        unreachable!("a definition with properties is an object")
    };
    for name in ["own", "key"] {
        let text = lock.properties.get(name).unwrap().description.as_deref().unwrap_or_default();
        assert!(text.ends_with("Write-only: cannot be read back."), "{name}: {text}");
    }
}

#[test]
fn a_type_without_a_program_has_no_example() {
    let document =
        json!({"typeName": "AWS::Zoo::Cage", "required": ["Door"], "properties": {"Door": {"type": "string"}}});
    assert_eq!(omission(&document).as_deref(), Some("no program lists this type"));
}

#[test]
fn a_written_example_that_no_longer_fits_is_omitted() {
    let group = |name: &str, ty: &str| json!({"typeName": "AWS::Logs::LogGroup", "properties": {name: {"type": ty}}});
    assert_eq!(omission(&group("RetentionInDays", "integer")), None);
    let other = |name: &str| json!({"typeName": name, "properties": {"Name": {"type": "string"}}});
    for (document, cause) in [
        (group("Retention", "integer"), "retentionInDays: there is no such property"),
        (group("RetentionInDays", "boolean"), "30 is not a valid boolean"),
        (other("AWS::SQS::Queue"), "aws-native:sqs:Queue has no output arn"),
        (other("AWS::IAM::Role"), "there is no resource aws-native:sqs:Queue"),
    ] {
        let reason = omission(&document).unwrap();
        assert!(reason.starts_with("cf-schemas/examples/") && reason.contains(cause), "{reason}");
    }
}
