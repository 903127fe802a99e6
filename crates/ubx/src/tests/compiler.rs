use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use serde_json::{Value as Json, json};

use super::{IR, assert_error, build, ir_with};
use crate::ir::{Ir, MAX_BYTES, MAX_DEPTH};

fn yaml_program(ir: &str) -> Json {
    serde_saphyr::from_str(&build(ir).unwrap().files["Main.yaml"]).unwrap()
}

#[test]
fn version_1_compiles() {
    let program = yaml_program(IR);
    let expected = json!({
        "type": "aws-native:test:WorkQueue",
        "name": "second",
        "properties": {
            "queueName": {"fn::join": ["", ["q-", {"fn::toJSON": "${age_0}"}]]},
            "policy": {"kind": {"fn::secret": "${secrets.s0}"}},
        },
        "options": {"provider": "${aws_native_east_4}", "dependsOn": ["${first_6}"]},
    });
    assert_eq!(program["resources"]["second_5"], expected);
    assert_eq!(program["variables"]["age_0"], 7);
    assert_eq!(program["outputs"]["age"], "${first_6.rules[0].maxAge}");
    assert_eq!(yaml_program(&format!("\u{feff}{}", IR.replace('\n', "\r\n"))), program);
}

#[test]
fn artifacts_contain_no_secret() {
    for runtime in ["yaml", "python"] {
        let files = build(&ir_with("/runtime", json!(runtime))).unwrap().files;
        assert!(files.values().all(|content| !content.contains("hunter")), "{files:?}");
    }
}

#[test]
fn unreadable_documents_are_rejected() {
    assert_error(Ir::parse(IR.as_bytes(), "2"), r#"unknown version "2"; the known versions are ["1", "1.0"]"#);
    assert_error(build("{\n  oops"), "line 2 column 3; send UTF-8 JSON");
    assert_error(build("{}"), "missing field `resources`");
    assert_error(build(&" ".repeat(MAX_BYTES + 1)), "larger than 16 MiB");
    assert_error(build(&IR.replace("\"hunter-local\"", &"[".repeat(100_000))), "at most 30 levels");
}

#[test]
fn errors_name_the_location_and_the_fix() {
    let reference = |binding, attr| json!({"kind": "resource_ref", "binding": binding, "attr": attr});
    let (rule, output) = ("/resources/1/props/0/value/0", "/outputs/0/value");
    for (pointer, value, expected) in [
        ("/stack_name", json!("../x"), "stack_name: expected 1 to 100 letters"),
        ("/engine", json!("other"), "expected `pulumi`"),
        ("/inputs/1/secret", json!("hunter"), "invalid type: string, expected a boolean at line 1"),
        ("/inputs/1/default", json!(null), r#"inputs["password"]: no value; set `default`"#),
        ("/inputs/0/value", json!("7"), r#"inputs["age"]: expected a number, found a string"#),
        ("/inputs/1/name", json!("age"), r#"inputs["age"]: duplicate name"#),
        ("/providers/1/alias", json!(null), r#"providers["aws-native"]: duplicate name"#),
        ("/resources/0/name", json!("first"), r#"resources["first"]: duplicate name; rename"#),
        ("/resources/0/name", json!("a*"), "without `::`, `*`"),
        ("/resources/0/provider", json!("west"), ".provider: unknown provider"),
        ("/resources/0/type_path", json!(["aws"]), ".type_path: expected package, module and type"),
        ("/resources/0/type_path/0", json!("../x"), "unknown package"),
        ("/resources/0/type_path/2", json!("WorkQeue"), r#"did you mean "aws-native:test:WorkQueue"?"#),
        ("/resources/0/props/0/key", json!("policy"), ".props.policy: duplicate name"),
        ("/resources/0/depends_on/0", json!("second"), "dependency cycle second -> second"),
        ("/locals/0/bindings/0/value", reference("first", "id"), "common.key -> first -> aws-native -> common.key"),
        (rule, json!({"maxAg": 1}), r#".props.rules[0]: unknown property "maxAg"; did you mean "maxAge"?"#),
        (rule, json!({"maxAge": 1, "max_age": 2}), "rules[0].max_age: duplicate name"),
        (rule, json!({"maxAge": null}), r#"missing required property "maxAge""#),
        (output, reference("frist", "id"), r#"outputs.age: unknown resource "frist"; did you mean "first"?"#),
        (output, reference("first", "arn"), r#"unknown property "arn""#),
        (output, reference("first", "rules.x"), "has no such element"),
        (output, json!({"kind": "local_ref", "name": "common", "key": "x"}), r#"unknown local "common.x""#),
        (output, json!({"kind": "call"}), "outputs.age: unknown variant `call`, expected one of `literal`"),
        (output, json!({"kind": "concat", "parts": [[]]}), "outputs.age[0]: expected a string, found a list"),
        (output, json!(u64::MAX), "write it as a string"),
        (output, json!({value::json::SIGNATURE_KEY: 1}), "Pulumi reserves this key"),
        (output, (0..MAX_DEPTH).fold(json!(1), |inner, _| json!([inner])), "more than 30 levels"),
    ] {
        assert_error(build(&ir_with(pointer, value)), expected);
    }
}

/// Returns an IR whose resource takes its tags from the input `0`.
fn ir_with_tags(inputs: Json, wrap: fn(Json) -> Json) -> String {
    let props = json!([{"key": "tags", "value": wrap(json!({"kind": "input_ref", "name": "0"}))}]);
    let resources = json!([{"name": "q", "type_path": ["aws", "test", "WorkQueue"], "props": props}]);
    json!({"stack_name": "s", "inputs": inputs, "resources": resources}).to_string()
}

#[test]
fn variables_are_checked_where_they_are_used() {
    for (tags, expected) in [
        (json!([{"kye": "a"}]), r#".props.tags -> inputs["0"][0]: unknown property "kye""#),
        (json!({"key": "a", "value": "b"}), "expected a list, found a map"),
        (json!({"a": []}), "[0].value: expected a string, found a list"),
    ] {
        assert_error(build(&ir_with_tags(json!([{"name": "0", "value": tags}]), |tags| tags)), expected);
    }
}

#[test]
fn converted_variable_leaves_no_secret_in_the_original() {
    let ir =
        ir_with_tags(json!([{"name": "0", "value": {"a": "hunter"}}]), |tags| json!({"kind": "secret", "value": tags}));
    let program = &build(&ir).unwrap().files["Main.yaml"];
    assert!(program.contains(r#"[{"key": "#) && !program.contains("hunter"), "{program}");
}

#[test]
fn long_chain_of_secret_variables_compiles() {
    let link = |n: u32| json!({"name": n.to_string(), "secret": true, "value": {"kind": "input_ref", "name": (n + 1).to_string()}});
    let inputs = (0..5_000).map(link).chain([json!({"name": "5000", "value": []})]).collect();
    assert!(build(&ir_with_tags(inputs, |tags| tags)).is_ok());
}

#[test]
fn long_reference_chain_compiles() {
    let link = |n: u32| json!({"name": n.to_string(), "value": {"kind": "input_ref", "name": (n + 1).to_string()}});
    let inputs: Json = (0..20_000).map(link).chain([json!({"name": "20000", "value": 1})]).collect();
    let artifact = build(&json!({"stack_name": "s", "inputs": inputs, "resources": []}).to_string()).unwrap();
    assert!(artifact.files["Main.yaml"].lines().count() > 20_000);
}

/// Returns every value in `json` with its JSON pointer.
fn subtrees(json: Json, pointer: String) -> Vec<(String, Json)> {
    let entries = json.as_object().into_iter().flatten().map(|(key, value)| (key.clone(), value));
    let items = json.as_array().into_iter().flatten().enumerate().map(|(index, item)| (index.to_string(), item));
    let nested = entries.chain(items).flat_map(|(key, value)| subtrees(value.clone(), format!("{pointer}/{key}")));
    nested.chain([(pointer.clone(), json.clone())]).collect()
}

fn subtree() -> impl Strategy<Value = (String, Json)> {
    prop::sample::select(subtrees(serde_json::from_str(IR).unwrap(), String::new()))
}

fn text() -> impl Strategy<Value = String> {
    let syntax = prop::sample::select(&["${x}", "$", "\"", "'", "\\", "\n", "- ", ": ", " #", "[", "\u{85}", "."][..]);
    let part = prop_oneof![syntax.prop_map(String::from), any::<char>().prop_map(String::from)];
    prop::collection::vec(part, 0..8).prop_map(|parts| parts.concat())
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 500, rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn mutated_ir_yields_valid_yaml_or_an_error(
        (pointer, _) in subtree(),
        value in prop_oneof![subtree().prop_map(|(_, value)| value), text().prop_map(Json::from)],
    ) {
        match build(&ir_with(&pointer, value)) {
            Ok(artifact) => prop_assert!(serde_saphyr::from_str::<Json>(&artifact.files["Main.yaml"]).is_ok()),
            Err(error) => prop_assert!(matches!(error, crate::error::Error::Invalid { .. }), "{error}"),
        }
    }

    #[test]
    fn string_literals_survive(text in text()) {
        let program = yaml_program(&ir_with("/outputs/0/value", json!(text)));
        let pieces: Vec<_> = program["outputs"]["age"].as_str().unwrap().split("$$").collect();
        prop_assert!(pieces.iter().all(|piece| !piece.contains('$')));
        prop_assert_eq!(pieces.join("$"), text);
    }
}
