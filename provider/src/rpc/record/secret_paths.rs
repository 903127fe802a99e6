//! Finds the values that AWS returns where the request has a secret.
//!
//! Such a value need not equal any known secret: a password may have been rotated in AWS. The log has no schema, so
//! names match regardless of case and punctuation, and a secret in one list element covers that path in all elements.

use lifecycle::model::is_extension;
use lifecycle::state::{credential_paths, is_envelope, logged_inputs, logged_predecessors, logged_sent};
use serde_json::{Value as Json, json};

use super::redact::{Redactor, secret_content, unwrapped};

/// The properties of `ExtensionResource` that hold its inputs and its outputs.
const MODELS: [&str; 2] = ["properties", "outputs"];
/// The methods that read only the resources that their requests describe.
const READERS: [&str; 4] = ["Read", "Update", "Delete", "Invoke"];
/// Where a logged call has the model that it read.
const MODEL: &str = "/answer/ResourceDescription/Properties";

/// Registers the credentials that AWS generates: in the models that a line's calls read, and in its request, whose state an
/// earlier release or the Go provider may have stored without marks.
pub(super) fn learn_generated_credentials(line: &Json, redactor: &mut Redactor) {
    let mut learn_in = |type_name: &str, properties: &Json| {
        credential_paths(type_name).for_each(|path| learn_at(properties, path, redactor));
    };
    for call in line["aws"].as_array().into_iter().flatten() {
        if let Some((type_name, model)) = call["TypeName"].as_str().zip(call.pointer(MODEL)) {
            learn_in(type_name, model);
        }
    }
    let Some(urn) = line["req"]["urn"].as_str().and_then(|urn| value::Urn::parse(urn).ok()) else { return };
    for field in line["req"].as_object().into_iter().flat_map(|request| request.values()) {
        let predecessors = unwrapped(logged_predecessors(field)).as_array().into_iter().flatten();
        for state in predecessors.map(|predecessor| &predecessor["state"]).chain([field]) {
            let inputs = unwrapped(logged_inputs(state));
            learn_in(urn.type_token(), state);
            learn_in(urn.type_token(), inputs);
            if let Some(type_name) = inputs["type"].as_str().filter(|_| is_extension(urn.type_token())) {
                learn_in(type_name, &state["outputs"]);
            }
        }
    }
}

fn learn_at(json: &Json, path: &str, redactor: &mut Redactor) {
    let (name, rest) = path.split_once('/').unwrap_or((path, ""));
    match json {
        Json::String(text) if path.is_empty() => redactor.learn_text(text),
        Json::Array(items) => items.iter().for_each(|item| learn_at(item, rest, redactor)),
        Json::Object(fields) => {
            let found = fields.iter().filter(|(key, _)| key.eq_ignore_ascii_case(name));
            found.for_each(|(_, field)| learn_at(field, rest, redactor));
        }
        _ => {}
    }
}

/// Registers the secrets in every model that a line's calls read.
pub(super) fn learn_live_values(line: &mut Json, redactor: &mut Redactor) {
    let Some(mut calls) = line.get_mut("aws").map(Json::take) else { return };
    let sent: Vec<_> =
        line["req"].as_object().into_iter().flat_map(|request| request.values()).map(sent_secrets).collect();
    let mut known = Vec::new();
    for field in line["req"].as_object().into_iter().flat_map(|request| request.values()) {
        known.extend([field, unwrapped(logged_inputs(field))]);
    }
    if line["req"]["urn"].as_str().is_some_and(|urn| urn.contains(":ExtensionResource::")) {
        known = known.into_iter().flat_map(|field| MODELS.map(|name| &field[name])).collect();
    }
    known.extend(&sent);
    for call in calls.as_array_mut().into_iter().flatten() {
        if let Some(live) = call.pointer_mut(MODEL) {
            learn(&known, live, redactor);
        }
    }
    if !READERS.iter().any(|method| line["rpc"] == *method) {
        omit_other_models(&line["res"], &mut calls);
    }
    line["aws"] = calls;
}

/// Keeps only the models of a resource that the call made. Its request does not say what is secret in any other, such as
/// the resource that a Create replaces or collides with, which may have the same identifier, or those that Cancel reads.
fn omit_other_models(result: &Json, calls: &mut Json) {
    let partial = &result["error"]["detail"][0]["pulumirpc.ErrorResourceInitFailed"];
    let id = result["ok"]["id"].as_str().or(partial["id"].as_str());
    let mut is_requested = false;
    for call in calls.as_array_mut().into_iter().flatten() {
        // A resumed create may only poll.
        is_requested |= call["op"] == "CreateResource" || call["answer"]["ProgressEvent"]["Operation"] == "CREATE";
        let is_created = is_requested && id.is_some_and(|id| call["Identifier"] == id);
        if let Some(model) = call.pointer_mut(MODEL).filter(|_| !is_created) {
            *model = json!({});
        }
    }
}

/// The secrets that a failed or unfinished update sent. The state has only their paths, so empty secrets stand in.
fn sent_secrets(state: &Json) -> Json {
    fn stand_in(paths: &Json) -> Json {
        match paths {
            Json::Object(entries) => entries.iter().map(|(name, node)| (name.clone(), stand_in(node))).collect(),
            Json::Bool(true) => json!({ value::json::SIGNATURE_KEY: protocol::codec::SECRET_SIGNATURE, "value": "" }),
            _ => Json::Null,
        }
    }
    stand_in(logged_sent(state))
}

/// Walks a live value together with the request's values at the same path.
fn learn(known: &[&Json], live: &mut Json, redactor: &mut Redactor) {
    let secret: Vec<_> = known.iter().filter(|value| has_secret(value)).collect();
    if secret.is_empty() {
        return;
    }
    match live {
        Json::Object(entries) if secret.iter().all(|value| value.is_object() && secret_content(value).is_none()) => {
            let fields: Vec<_> = known.iter().filter_map(|value| value.as_object()).flatten().collect();
            for (name, child) in entries {
                let same = fields.iter().filter(|(key, _)| is_same_name(key, name));
                learn(&same.map(|(_, value)| *value).collect::<Vec<_>>(), child, redactor);
            }
        }
        Json::Array(items) if secret.iter().all(|value| value.is_array()) => {
            let elements: Vec<_> = known.iter().filter_map(|value| value.as_array()).flatten().collect();
            items.iter_mut().for_each(|item| learn(&elements, item, redactor));
        }
        // The request has the same value in plaintext, such as in another list element.
        _ if known.iter().any(|value| *value == live) => {}
        _ => redactor.learn_bare(live),
    }
}

fn has_secret(json: &Json) -> bool {
    match json {
        Json::Array(items) => items.iter().any(has_secret),
        Json::Object(entries) => {
            secret_content(json).is_some()
                || entries.iter().any(|(name, child)| !is_envelope(name) && has_secret(child))
        }
        _ => false,
    }
}

fn is_same_name(pulumi_name: &str, cfn_name: &str) -> bool {
    let pulumi_name = if pulumi_name == "awsId" { "id" } else { pulumi_name };
    !is_envelope(pulumi_name) && letters(pulumi_name).eq(letters(cfn_name))
}

fn letters(name: &str) -> impl Iterator<Item = char> {
    name.chars().filter(|character| character.is_alphanumeric()).map(|character| character.to_ascii_lowercase())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn secret(inner: impl Into<Json>) -> Json {
        json!({ value::json::SIGNATURE_KEY: protocol::codec::SECRET_SIGNATURE, "value": inner.into() })
    }

    /// Returns the logged calls: a read of `live`, and a patch that sends it back.
    fn logged(request: &Json, live: &Json) -> String {
        let read = json!({"answer": {"ResourceDescription": {"Properties": live}}});
        let mut line =
            json!({"rpc": "Update", "req": request, "aws": [read, {"PatchDocument": [{"value": live.to_string()}]}]});
        let mut redactor = Redactor::default();
        redactor.learn(&line);
        learn_live_values(&mut line, &mut redactor);
        redactor.hide(&mut line);
        line["aws"].to_string()
    }

    #[test]
    fn models_that_the_request_does_not_describe_are_omitted() {
        let read = |id: &str, value: &str| json!({"Identifier": id, "answer": {"ResourceDescription": {"Properties": {"Value": value}}}});
        let calls = json!([read("a", "canary"), {"op": "CreateResource"}, read("b", "canary"), read("a", "own")]);
        for (method, result, is_created) in [
            ("Create", json!({"ok": {"id": "a"}}), true),
            ("Create", json!({"error": {"detail": [{"pulumirpc.ErrorResourceInitFailed": {"id": "a"}}]}}), true),
            ("Create", json!({"error": {"text": "already exists"}}), false),
            ("Create", json!({"dropped": true}), false),
            ("Cancel", json!({"ok": {}}), false),
        ] {
            let mut line = json!({"rpc": method, "req": {}, "res": result, "aws": calls});
            learn_live_values(&mut line, &mut Redactor::default());
            let logged = line["aws"].to_string();
            assert_eq!((logged.contains("canary"), logged.contains("own")), (false, is_created), "{line}");
        }
    }

    #[test]
    fn live_values_at_secret_paths_are_redacted() {
        let tags = json!([{"key": "a", "value": secret("old")}, {"key": "b", "value": "shown"}]);
        for (inputs, live) in [
            (json!({"value": secret("old"), "name": "x"}), json!({"Value": "canary", "Name": "shown"})),
            (json!({"awsId": secret("old")}), json!({"Id": "canary", "Name": "shown"})),
            (json!({"db": {"kmsKey": secret("old")}}), json!({"DB": {"KMS_Key": "canary", "Size": "shown"}})),
            (json!({"map": secret(json!({"a": "old"}))}), json!({"Map": {"b": ["canary"]}, "Name": "shown"})),
            (json!({"tags": tags}), json!({"Tags": [{"Key": "b", "Value": "shown"}, {"Key": "a", "Value": "canary"}]})),
            (json!({"policy": {"Key": secret("old")}}), json!({"Policy": r#"{"Key":"canary"}"#, "Name": "shown"})),
            (json!({"policy": secret("{}")}), json!({"Policy": {"Key": "canary"}, "Name": "shown"})),
        ] {
            let extension = "urn:pulumi:dev::p::aws-native:index:ExtensionResource::x";
            for request in [
                json!({"news": inputs}),
                json!({"olds": {"__inputs": secret(inputs.clone())}}),
                json!({"urn": extension, "news": {"properties": inputs}}),
            ] {
                let calls = logged(&request, &live);
                assert!(!calls.contains("canary") && calls.contains("shown"), "{request}: {calls}");
            }
        }
        let calls = logged(&json!({"news": {"pin": secret(7)}}), &json!({"Pin": 42, "Port": 443}));
        assert!(!calls.contains(r#""Pin":42"#) && calls.contains(r#""Port":443"#), "{calls}");
    }
}
