//! Object types without properties, whose keys are data.

use serde_json::{Value as Json, json};

use super::{assert_error, build};

/// Its keys would be renamed, merged or converted in a declared object.
fn document() -> Json {
    let state = json!({"max_age": 1, "maxAge": 2, "tags": {"team": "shop"}, "Next": [{"a_b": true}]});
    json!({"StartAt": "A", "States": {"A": state}})
}

/// Returns an IR with the input `document`, a machine with one property, and an output that refers to `attr`.
fn ir(key: &str, value: Json, attr: &str) -> Json {
    json!({
        "stack_name": "s",
        "inputs": [{"name": "document", "value": document()}],
        "resources": [{"name": "m", "type_path": ["aws", "test", "Machine"], "props": [{"key": key, "value": value}]}],
        "outputs": [{"name": "out", "value": {"kind": "resource_ref", "binding": "m", "attr": attr}}],
    })
}

fn yaml_program(ir: &Json) -> Json {
    serde_saphyr::from_str(&build(&ir.to_string()).unwrap().files["Main.yaml"]).unwrap()
}

fn properties(key: &str, value: Json) -> Json {
    yaml_program(&ir(key, value, "id"))["resources"]["m_1"]["properties"].clone()
}

#[test]
fn keys_stay_as_written_at_any_depth() {
    let expected = document();
    let spellings =
        [document(), json!({"kind": "literal", "value": expected}), json!({"kind": "object", "entries": expected})];
    for value in spellings {
        assert_eq!(properties("definition", value.clone()), json!({"definition": expected}));
        assert_eq!(properties("drafts", json!([value])), json!({"drafts": [expected]}));
        assert_eq!(properties("versions", json!({"v_1": value})), json!({"versions": {"v_1": expected}}));
        assert_eq!(
            properties("model_settings", json!({"request_fields": value})),
            json!({"modelSettings": {"requestFields": expected}})
        );
    }
}

#[test]
fn variables_and_secrets_keep_their_keys() {
    let program = yaml_program(&ir("definition", json!({"kind": "input_ref", "name": "document"}), "id"));
    assert_eq!(program["resources"]["m_1"]["properties"], json!({"definition": "${document_0}"}));
    assert_eq!(program["variables"]["document_0"], document());

    assert_eq!(
        properties("definition", json!({"kind": "secret", "value": {"Api_Key": "hunter"}})),
        json!({"definition": {"fn::secret": {"Api_Key": "${secrets.s0}"}}})
    );
}

#[test]
fn output_paths_keep_their_keys_in_both_runtimes() {
    let mut ir = ir("definition", json!({"Start_At": "A"}), "model_settings.request_fields.Stop_Words[0].top_k");
    assert_eq!(yaml_program(&ir)["outputs"]["out"], "${m_1.modelSettings.requestFields.Stop_Words[0].top_k}");

    ir["runtime"] = json!("python");
    let source = &build(&ir.to_string()).unwrap().files["__main__.py"];
    assert!(source.contains(r#"{"definition": {"Start_At": "A"}}"#), "{source}");
    assert!(source.contains(r#"(m_1, "modelSettings", "requestFields", "Stop_Words", 0, "top_k")"#), "{source}");
}

#[test]
fn everything_around_a_free_form_object_is_still_checked() {
    let reference = json!({"Next": {"kind": "resource_ref", "binding": "other", "attr": "id"}});
    for (key, value, attr, expected) in [
        ("definiton", json!({}), "id", r#"unknown property "definiton"; did you mean "definition"?"#),
        ("modelSettings", json!({"requestFelds": {}}), "id", r#".modelSettings: unknown property "requestFelds""#),
        ("definition", json!([]), "id", "expected a map, found a list"),
        ("definition", reference, "id", r#"unknown resource "other""#),
        ("definition", json!({"A": {"kind": "concat", "parts": [[]]}}), "id", "expected a string, found a list"),
        ("definition", json!({}), "modelSettings.requestFelds.a", r#"unknown property "requestFelds""#),
        ("definition", json!({}), "modelSettings.requestFields[0]", "has no such element"),
    ] {
        assert_error(build(&ir(key, value, attr).to_string()), expected);
    }
}

#[test]
fn resource_without_inputs_is_not_free_form() {
    let mut ir = ir("anything", json!(1), "id");
    ir["resources"][0]["type_path"][2] = json!("Marker");
    assert_error(build(&ir.to_string()), r#"unknown property "anything""#);
}

#[test]
fn null_that_the_runtime_would_omit_compiles_but_cannot_be_deployed() {
    let states = json!({"States": {"A": {"ResultPath": null}}});
    let by_input = json!({"kind": "input_ref", "name": "document"});
    for (key, value) in [
        ("definition", json!({"kind": "literal", "value": states})),
        ("definition", json!({"kind": "secret", "value": states})),
        ("drafts", json!([states])),
        ("definition", json!({"Inner": by_input})),
    ] {
        let mut ir = ir(key, value, "id");
        ir["inputs"][0]["value"] = states.clone();
        let sendable = |ir: &Json| build(&ir.to_string()).unwrap().manifest.require_sendable();
        assert_error(sendable(&ir), &format!(".props.{key}"));
        assert_error(sendable(&ir), r#": "ResultPath": the YAML runtime would omit this null"#);
        ir["runtime"] = json!("python");
        sendable(&ir).unwrap();
    }
}

#[test]
fn null_still_omits_a_declared_property_and_stays_in_a_list() {
    for (key, value) in [
        ("definition", json!(null)),
        ("modelSettings", json!({"requestFields": null})),
        ("definition", json!({"A": [null]})),
    ] {
        build(&ir(key, value, "id").to_string()).unwrap().manifest.require_sendable().unwrap();
    }
}
