//! The names of variables. The tests with the Pulumi CLI cover the keys of a project.

use serde_json::{Value as Json, json};
use value::{PropertyPath, Value};

use super::*;

/// Returns `ID = WORDS` for each path. The value at `secret` is marked.
fn named(inputs: &Json, secret: &str, paths: &[&str]) -> Vec<String> {
    let mut inputs = value::json::from_json(inputs);
    let secret = PropertyPath::parse(secret).unwrap();
    let marked = Value::secret(secret.get(&inputs).unwrap().clone());
    secret.set(&mut inputs, marked).unwrap();
    let paths: Vec<_> = paths.iter().map(|path| PropertyPath::parse(path).unwrap()).collect();
    let all = variables("web", "web", inputs.as_object().unwrap(), &Vec::from_iter(&paths));
    all.iter().map(|it| format!("{} = {}", it.id, Vec::from_iter(it.words.split_whitespace()).join(" "))).collect()
}

#[test]
fn variable_is_named_by_its_pair_its_option_or_its_key() {
    let inputs = json!({
        "env": [{"name": "A", "value": "1"}, {"name": "MAX_HEAP", "value": "512m"}],
        "command": ["serve", "--requirepass", "x", "y"],
        "header": {"httpHeaderName": "X-Verify", "values": ["x"]},
        "labels": {"a.b": "x"},
    });
    let paths = ["env[1].value", "command[2]", "command[3]", "header.values[0]", r#"labels["a.b"]"#];
    let expected = [
        r#"web.env["MAX_HEAP"].value = web MAX_HEAP"#,
        r#"web.command["--requirepass"] = web --requirepass"#,
        "web.command[3] = web command 4",
        r#"web.header["X-Verify"].values[0] = web X-Verify"#,
        r#"web.labels["a.b"] = web a.b"#,
    ];
    assert_eq!(named(&inputs, "command[2]", &paths), expected);
}

#[test]
fn namesakes_get_the_name_or_number_of_their_item() {
    let pair = json!({"name": "KEY", "value": "x"});
    let inputs = json!({"all": [{"name": "app", "env": [pair]}, {"name": "proxy", "env": [pair, pair]}]});
    let paths = ["all[0].env[0].value", "all[1].env[0].value", "all[1].env[1].value"];
    let expected = [
        r#"web.all["app"].env["KEY"].value = web app KEY"#,
        r#"web.all["proxy"].env[0]["KEY"].value = web proxy 1 KEY"#,
        r#"web.all["proxy"].env[1]["KEY"].value = web proxy 2 KEY"#,
    ];
    assert_eq!(named(&inputs, paths[0], &paths), expected);
}

#[test]
fn secret_is_never_a_name() {
    let inputs = json!({"env": [{"name": "summer", "value": "x"}]});
    for secret in ["env[0].name", "env[0]"] {
        assert_eq!(named(&inputs, secret, &["env[0].value"]), ["web.env[0].value = web value"]);
    }
}

#[test]
fn edited_key_that_is_not_a_name_is_ignored() {
    let paths = ["a", "b"].map(|name| PropertyPath::new().join(name));
    let all = variables("web", "web", &value::Map::new(), &Vec::from_iter(&paths)).into_iter();
    let all = all.map(|it| Withheld { purpose: String::new(), variable: Some(it), value: Some("x".to_owned()) });
    let record = [("web.a", "webA"), ("web.b", "--config-file=x")].map(|(id, key)| (id.to_owned(), key.to_owned()));
    assert_eq!(Vec::from_iter(values(&Vec::from_iter(all), &record.into()).into_keys()), ["webA"]);
}
