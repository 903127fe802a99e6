//! Tests of indexing, token resolution and definitions.
#![allow(clippy::expect_used, reason = "a test stops at its first failure")]

use package_schema::{ExternalPackage, NamedType, Package, Returns, Type, TypeRef};
use serde_json::json;

fn package() -> Package {
    let schema = json!({
        "name": "aws",
        "meta": {"moduleFormat": "(.*)(?:/[^/]*)"},
        "resources": {
            "aws:s3/bucket:Bucket": {
                "inputProperties": {
                    "acl": {"$ref": "#/types/aws:s3%2FAcl:Acl", "default": "private"},
                    "pet": {"$ref": "/random/v4.1.0/schema.json#/resources/random:index:Pet"},
                    "tags": {"type": "object", "secret": true},
                },
                "requiredInputs": ["tags"],
                "aliases": [{"type": "aws:s3:Old"}, "aws:s3:Older"],
            },
            "aws:guardduty/iPSet:IPSet": {},
            "aws:index/account:Account": {},
            "aws:sqs/v1:Queue": {},
            "aws:sqs/v2:Queue": {"inputProperties": 7},
        },
        "functions": {
            "aws:index:count": {"outputs": {"type": "integer"}},
            "aws:index:lookup": {"outputs": {"properties": {"arn": {"type": "string"}}}},
        },
        "types": {"aws:s3/Acl:Acl": {"type": "string", "enum": [{"value": "private"}]}},
    });
    Package::parse(schema.to_string()).expect("the schema is valid")
}

#[test]
fn short_spellings_resolve_to_canonical_tokens() {
    let package = package();
    for (written, expected) in [
        ("aws:s3/bucket:Bucket", Some("aws:s3/bucket:Bucket")),
        ("aws:s3:Bucket", Some("aws:s3/bucket:Bucket")),
        ("aws:guardduty:ipset", Some("aws:guardduty/iPSet:IPSet")),
        ("aws:Account", Some("aws:index/account:Account")),
        ("aws::Account", Some("aws:index/account:Account")),
        ("aws:sqs:Queue", None),
        ("Bucket", None),
    ] {
        assert_eq!(package.resources.resolve(written), expected, "{written}");
    }
}

#[test]
fn suggestions_cover_misspellings_and_wrong_modules() {
    let resources = package().resources;
    assert_eq!(resources.suggest("aws:s3:Bukcet"), Some("aws:s3:Bucket"));
    assert_eq!(resources.suggest("aws:storage:Bucket"), Some("aws:s3/bucket:Bucket"));
    assert_eq!(resources.suggest("aws:s3:Database"), None);
}

#[test]
fn suggestion_ignores_underscores_and_prefers_an_omitted_word() {
    let closest = |name| package_schema::closest(name, ["expirationDate", "expirationInDays", "id"]);
    for name in ["expirationDays", "expiration_days"] {
        assert_eq!(closest(name), Some("expirationInDays"));
    }
    assert_eq!(closest("expiration_data"), Some("expirationDate"));
    assert_eq!(closest("__id"), Some("id"));
}

#[test]
fn resources_have_typed_properties_and_aliases() {
    let bucket = package().resources.get("aws:s3/bucket:Bucket").unwrap().unwrap();
    let inputs = &bucket.inputs.properties;
    let random = ExternalPackage { name: "random".into(), version: "4.1.0".into() };
    assert_eq!(inputs["acl"].ty, Type::Named(TypeRef { package: None, token: "aws:s3/Acl:Acl".into() }));
    assert_eq!(inputs["pet"].ty, Type::Resource(TypeRef { package: Some(random), token: "random:index:Pet".into() }));
    assert_eq!(inputs["tags"].ty, Type::Map(Box::new(Type::String)));
    assert!(inputs["tags"].required && inputs["tags"].secret && !inputs["acl"].required);
    assert_eq!(bucket.aliases, ["aws:s3:Old", "aws:s3:Older"]);
}

#[test]
fn enums_and_function_results_are_parsed() {
    let package = package();
    let acl = package.types.get("aws:s3/Acl:Acl").unwrap().unwrap();
    assert_eq!(*acl, NamedType::Enum { base: Type::String, values: vec![json!("private")] });
    let returns = |token| package.functions.get(token).unwrap().unwrap().returns.clone();
    assert_eq!(returns("aws:index:count"), Some(Returns::Type(Type::Integer)));
    assert!(matches!(returns("aws:index:lookup"), Some(Returns::Object(object)) if object.names().eq(["arn"])));
}

#[test]
fn malformed_definition_fails_only_when_used() {
    let error = package().resources.get("aws:sqs/v2:Queue").unwrap_err();
    assert!(error.to_string().starts_with("invalid definition of `aws:sqs/v2:Queue`"), "{error}");
}

#[test]
fn malformed_documents_are_errors() {
    let deep = format!(r#"{{"name":"a","provider":{{"properties":{{"p":{}"#, r#"{"items":"#.repeat(10_000));
    for json in ["", "{}", r#"{"name":"a","meta":{"moduleFormat":"("}}"#, &deep] {
        assert!(Package::parse(json.to_owned()).is_err());
    }
}
