//! Checks violation messages against `tests/vectors/everit.yaml`.

#![allow(clippy::unwrap_used, reason = "tests may panic")]

use serde::Deserialize;
use serde_json::Value;

use super::Validator;
use crate::codec::json;
use crate::schema::ResourceType;
use crate::schema::patterns::Patterns;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Case {
    about: String,
    schema: Value,
    /// The instance as JSON, which preserves the difference between `5` and `5.0`.
    instance: String,
    #[serde(default)]
    #[serde(rename = "texts")]
    messages: Vec<String>,
}

#[test]
fn violations_match_everit() {
    let cases: Vec<Case> =
        crate::codec::yaml::read("everit.yaml", include_str!("../../../../tests/vectors/everit.yaml"))
            .unwrap_or_else(|error| panic!("{error}"));
    assert!(cases.len() >= 60, "{} cases", cases.len());
    let patterns = Patterns::default();
    let mut wrong = Vec::new();
    for case in &cases {
        let resource = ResourceType::new("Test::Vector::Thing".to_owned(), case.schema.clone());
        let instance = json::parse(&case.instance).unwrap();
        let expected = match case.messages.as_slice() {
            [] => Ok(()),
            messages => Err(format!("Model validation failed ({})", messages.join("\n"))),
        };
        let found = Validator::new(&resource, &patterns).model(&instance);
        if found != expected {
            wrong.push(format!("{}: {found:?} is not {expected:?}", case.about));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn circular_dependency_schema_ends() {
    let schema = serde_json::json!({"dependencies": {"A": {"$ref": "#"}}});
    let resource = ResourceType::new("Test::Vector::Thing".to_owned(), schema);
    let found = Validator::new(&resource, &Patterns::default()).model(&serde_json::json!({"A": 1}));
    assert!(found.is_ok());
}
