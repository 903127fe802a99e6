//! Checks error classification and property transforms against the independent vectors in `tests/vectors/`.

use aws::cloud_control::api::{Mutation, RequestError};
use aws::cloud_control::failure::{Context, Location};
use aws::cloud_control::retry::{Retry, verdict};
use lifecycle::Code;
use lifecycle::cloud::{CloudError, CloudErrorKind, Event, Status};
use lifecycle::compare::{evaluate_transform, transform_alternatives};
use proptest::prelude::*;
use proptest::strategy::ValueTree as _;
use proptest::test_runner::TestRunner;
use serde_json::Value as Json;

const TYPE: &str = "AWS::S3::Bucket";

/// Reads a TSV table, skipping the header.
#[allow(clippy::disallowed_methods, reason = "a test reads its table")]
fn rows(name: &str) -> Vec<Vec<String>> {
    let path = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/vectors").join(name);
    let text = std::fs::read_to_string(path).unwrap();
    let lines = text.lines().filter(|line| !line.starts_with('#') && !line.is_empty()).skip(1);
    lines.map(|line| line.split('\t').map(str::to_owned).collect()).collect()
}

/// Fills in a handler's default message template for a bucket.
fn filled(text: &str) -> String {
    let text = text.replace("{type}", TYPE).replace("{identifier}", "b-1").replace("{action}", "DELETE");
    text.replace("{detail}", "the bucket is not empty")
}

fn rejection(code: &str, message: &str) -> RequestError {
    RequestError {
        kind: CloudErrorKind::Service { code: code.to_owned() },
        call: "GetResource",
        message: message.to_owned(),
        request_id: None,
        transient: false,
        request_token: None,
    }
}

#[test]
fn handler_codes_are_retried_or_reported_by_class() {
    let rows = rows("handler-codes.tsv");
    assert_eq!(rows.len(), 16);
    let location = Location::default();
    let context = Context {
        type_name: TYPE,
        operation: "DELETE",
        identifier: Some("b-1"),
        request_token: Some("t-1"),
        location: &location,
    };
    for row in &rows {
        let [code, class, _, text] = row.as_slice() else { panic!("{row:?}") };
        let text = filled(text);
        let expected = match (class.as_str(), code.as_str()) {
            // Handlers also use it for conflicts that never end, such as a bucket that is not empty.
            ("retriable", "ResourceConflict") => Retry::Within(std::time::Duration::from_secs(30)),
            ("retriable", _) => Retry::Attempts,
            _ => Retry::No,
        };
        let delete = Mutation::Delete { identifier: "b-1" };
        assert_eq!(verdict(delete, code, &text, true), expected, "{code}");

        let event = Event {
            request_token: Some("t-1".to_owned()),
            identifier: Some("b-1".to_owned()),
            code: Some(code.clone()),
            message: Some(text.clone()),
            ..Event::new(Status::Failed)
        };
        let error = context.event(&event);
        assert_eq!(
            error.message,
            format!(
                "operation DELETE failed with {code:?}: {text}\n  type: {TYPE}, identifier: b-1, request token: t-1"
            )
        );
        assert_eq!(error.kind, CloudErrorKind::Service { code: code.clone() });
        // The service accepted the delete, so the resource may have changed.
        assert_eq!(lifecycle::cloud::status_code(&CloudError { accepted: true, ..error }), Code::Unknown, "{code}");
    }
}

#[test]
fn only_service_errors_count_as_not_found() {
    for row in rows("handler-codes.tsv") {
        let [code, _, exception, text] = row.as_slice() else { panic!("{row:?}") };
        let wrapped = format!(
            "{TYPE} Handler returned status FAILED: {} (HandlerErrorCode: {code}, RequestToken: \
             00000000-0000-4000-8000-000000000000)",
            filled(text)
        );
        assert_eq!(rejection(exception, &wrapped).is_gone(), code == "NotFound", "{code}");
        // Some types wrap it in another exception.
        assert_eq!(rejection("HandlerFailureException", &wrapped).is_gone(), code == "NotFound", "{code}");
    }
    for row in rows("errors.tsv") {
        let code = &row[0];
        assert_eq!(rejection(code, "").is_gone(), code == "ResourceNotFoundException", "{code}");
    }
}

#[derive(serde::Deserialize)]
struct Transform {
    expression: String,
    cases: Vec<Case>,
}

#[derive(serde::Deserialize)]
struct Case {
    on: Json,
    value: Option<Json>,
    #[serde(default)]
    nothing: bool,
    pattern: Option<String>,
    finds: Option<String>,
    misses: Option<String>,
    /// Whether part of the result string is missing.
    #[serde(default)]
    partial: bool,
}

#[allow(clippy::disallowed_methods, reason = "a test reads its table")]
fn transforms() -> Vec<Transform> {
    let path = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/vectors/transforms.yaml");
    serde_saphyr::from_str(&std::fs::read_to_string(path).unwrap()).unwrap()
}

#[test]
fn transforms_match_the_vectors() {
    let mut seen = 0;
    for Transform { expression, cases } in transforms() {
        let alternatives = transform_alternatives(&expression);
        let [alternative] = alternatives.as_slice() else { panic!("{expression}") };
        for case in cases.into_iter().filter(|case| !case.partial) {
            seen += 1;
            let props = case.on.as_object().unwrap();
            let found =
                evaluate_transform(&alternative.text, props).unwrap_or_else(|_| panic!("cannot read {expression}"));
            let expected = case.value.clone().or(case.pattern.clone().map(Json::String));
            let is_same = same(found.as_ref(), expected.as_ref());
            assert!(is_same, "{expression} on {} evaluates to {found:?}", case.on);
            assert!(!case.nothing || found.is_none(), "{expression}");
            if let Some(pattern) = case.pattern {
                let pattern = cfn::java_pattern::compile(&format!("^(?:{pattern})$")).unwrap();
                assert_eq!(pattern.is_found(&case.finds.unwrap()), Some(true), "{expression}");
                assert_eq!(pattern.is_found(&case.misses.unwrap()), Some(false), "{expression}");
            }
        }
    }
    assert!(seen > 320, "{seen}");

    /// Treats `1` and `1.0` as equal.
    fn same(one: Option<&Json>, other: Option<&Json>) -> bool {
        match (one, other) {
            (Some(one), Some(other)) => value::json::from_json(one) == value::json::from_json(other),
            (one, other) => one == other,
        }
    }
}

/// Arbitrary operands.
fn odd_value() -> impl Strategy<Value = Json> {
    let leaf = prop_oneof![
        Just(Json::Null),
        any::<bool>().prop_map(Json::from),
        any::<f64>().prop_map(Json::from),
        any::<i64>().prop_map(Json::from),
        "\\PC{0,12}".prop_map(Json::from),
        "[0-9a-fx:./ -]{0,24}".prop_map(Json::from),
        "[ \t\n]{0,200}".prop_map(Json::from),
    ];
    leaf.prop_recursive(6, 24, 4, |inner| {
        let name = prop_oneof!["[A-Z][a-z]{0,4}", Just("Source".to_owned()), Just("SourceDetails".to_owned())];
        prop_oneof![
            proptest::collection::vec(inner.clone(), 0..4).prop_map(Json::from),
            proptest::collection::btree_map(name, inner, 0..4)
                .prop_map(|props| Json::Object(props.into_iter().collect())),
        ]
    })
}

#[test]
fn transforms_terminate_on_arbitrary_input() {
    let transforms = transforms();
    let mut runner = TestRunner::deterministic();
    for Transform { expression, cases } in &transforms {
        let alternatives = transform_alternatives(expression);
        let names = cases.iter().filter_map(|case| case.on.as_object()).flat_map(|props| props.keys());
        let names: std::collections::BTreeSet<&String> = names.collect();
        for _ in 0..16 {
            let mut odd = || odd_value().new_tree(&mut runner).unwrap().current();
            let props = names.iter().map(|name| ((*name).clone(), odd())).collect();
            assert!(evaluate_transform(&alternatives[0].text, &props).is_ok(), "{expression} on {props:?}");
        }
    }
}

#[test]
fn every_schema_transform_has_a_vector_or_parses() {
    /// Expressions in AWS's schemas that are not JSONata.
    const MALFORMED: &[&str] = &["$uppercase(.)"];
    let known: std::collections::BTreeSet<String> = transforms().into_iter().map(|row| row.expression).collect();
    let mut count = 0;
    for resource in generated::resources() {
        for (path, expression) in resource.property_transforms() {
            for alternative in transform_alternatives(expression) {
                count += 1;
                let plain = |text: &str| text.replace("\\/", "/");
                let found = known.iter().any(|known| plain(known) == plain(&alternative.text));
                let parses = || evaluate_transform(&alternative.text, &serde_json::Map::new()).is_ok();
                let is_handled = found || parses() || MALFORMED.iter().any(|text| *text == plain(&alternative.text));
                assert!(is_handled, "{} {path}: {}", resource.cfn_type(), alternative.text);
            }
        }
    }
    assert!(count > 250, "{count}");
}
