use lifecycle::diagnostics::Secrets;
use serde_json::{Value as Json, json};

use super::*;
use crate::resources::custom::messages::Response;

const LOG_STREAM: &str = "2024/04/30/[$LATEST]0a1b";

fn map(json: Json) -> Map {
    value::json::from_json(&json).as_object().cloned().unwrap()
}

fn inputs(name: &str) -> Map {
    let mut inputs = map(json!({"bucketName": "b", "serviceToken": "arn:aws:lambda:r:1:function:f"}));
    let properties = [("Name", name.into()), ("Password", Value::secret(format!("password-{name}")))];
    inputs.insert("customResourceProperties".to_owned(), Map::from(properties.map(|(k, v)| (k.to_owned(), v))).into());
    inputs
}

fn name(inputs: &Map) -> &str {
    inputs["customResourceProperties"].as_object().unwrap()["Name"].as_str().unwrap()
}

fn request(name: &str, number: usize) -> Request {
    let response = ObjectLocation { bucket: "b".to_owned(), key: format!("/r{number}.json") };
    Request { id: format!("r{number}"), inputs: inputs(name), response, sent: 100 }
}

fn response(status: &str, id: &str) -> Response {
    Response::parse(json!({"Status": status, "PhysicalResourceId": id}).to_string().as_bytes())
}

/// Runs steps that are separated by commas, storing and parsing the state after each.
///
/// `A SUCCESS x` is an event with the inputs A and its response, and `A` is one without a response. The first is Create.
/// `late SUCCESS x B` answers the oldest open request while the program has the inputs B.
fn run(history: &str) -> State {
    let mut state: Option<State> = None;
    for (number, step) in history.split(", ").enumerate() {
        let words: Vec<_> = step.split(' ').collect();
        let response = words.get(1).map(|status| response(status, words[2].trim_matches('-')));
        let next = match (state, words[0]) {
            (None, name) => State::created(request(name, number), response.as_ref()),
            (Some(mut state), "late") => {
                state.answered_late(state.open_requests().remove(0), &response.unwrap(), Some(&inputs(words[3])));
                state
            }
            (Some(mut state), name) => {
                state.updated(request(name, number), response.as_ref());
                state
            }
        };
        assert_eq!(State::parse("first", &next.to_entry(), None).unwrap(), next, "{history}");
        state = Some(next);
    }
    state.unwrap()
}

/// Lists the current resource and the leftovers as `id:inputs`, with `?` if unconfirmed, and then the open requests.
fn summary(state: &State) -> String {
    let mut parts = Vec::new();
    for Physical { id, inputs, is_confirmed } in [state.current()].into_iter().chain(state.leftovers()) {
        parts.push(format!("{id}:{}{}", name(&inputs), if is_confirmed { "" } else { "?" }));
    }
    parts.extend(state.failed_update.iter().map(|request| format!("failed:{}", name(&request.inputs))));
    parts.extend(state.open_requests().iter().map(|request| format!("open:{}", request.id)));
    parts.join(" ")
}

#[test]
fn responses_lead_to_these_states() {
    for (history, expected, is_unfinished) in [
        ("A SUCCESS x", "x:A", false),
        ("A SUCCESS -", "r0:A", false),
        ("A FAILED x", "x:A?", true),
        ("A", "r0:A? open:r0", true),
        ("A, late SUCCESS x A", "x:A", false),
        ("A, late FAILED x A", "x:A?", true),
        ("A, late FAILURE x A", "x:A?", true),
        ("A, late FAILED - A", "r0:A?", true),
        ("A SUCCESS x, B SUCCESS x", "x:B", false),
        ("A SUCCESS x, B SUCCESS -", "x:B", false),
        ("A SUCCESS x, B SUCCESS y", "y:B x:A", true),
        ("A SUCCESS x, B SUCCESS y, C SUCCESS z", "z:C x:A y:B", true),
        ("A SUCCESS x, B SUCCESS y, C SUCCESS x", "x:C y:B", true),
        ("A SUCCESS x, B SUCCESS y, C FAILED x", "y:B x:A failed:C", true),
        ("A SUCCESS x, B FAILED x", "x:A failed:B", true),
        ("A SUCCESS x, B FAILED y", "x:A y:B? failed:B", true),
        (&format!("A SUCCESS x, B FAILED {LOG_STREAM}"), "x:A failed:B", true),
        (&format!("A SUCCESS x, B SUCCESS {LOG_STREAM}"), &format!("{LOG_STREAM}:B x:A"), true),
        ("A SUCCESS x, B FAILED y, B SUCCESS y", "y:B x:A", true),
        ("A SUCCESS x, B FAILED x, A SUCCESS x", "x:A", false),
        ("A SUCCESS x, B FAILED x, A FAILED x", "x:A failed:B", true),
        ("A SUCCESS x, B FAILED x, A", "x:A failed:B open:r2", true),
        ("A SUCCESS x, B FAILED x, C FAILED x", "x:A failed:C", true),
        ("A SUCCESS x, A FAILED x", "x:A failed:A", true),
        ("A SUCCESS x, B", "x:A failed:B open:r1", true),
        ("A SUCCESS x, B, late SUCCESS x B", "x:B", false),
        ("A SUCCESS x, B, late SUCCESS y B", "y:B x:A", true),
        ("A SUCCESS x, B, late SUCCESS x A", "x:A failed:B", true),
        ("A SUCCESS x, B, late SUCCESS y A", "x:A y:B failed:B", true),
        ("A SUCCESS x, B, late FAILED y B", "x:A y:B? failed:B", true),
        ("A SUCCESS x, B, late FAILURE y B", "x:A y:B? failed:B", true),
        ("A SUCCESS x, B, B, late SUCCESS y B", "x:A y:B failed:B open:r2", true),
        ("A SUCCESS x, B, B SUCCESS x", "x:B open:r1", false),
        ("A SUCCESS x, B, B SUCCESS y, late SUCCESS y B", "y:B x:A", true),
        ("A SUCCESS x, B, B SUCCESS x, late SUCCESS y B", "x:B y:B", true),
        ("A SUCCESS x, B, A SUCCESS x, late SUCCESS x A", "x:A failed:B", true),
    ] {
        let state = run(history);
        assert_eq!((summary(&state).as_str(), state.is_unfinished()), (expected, is_unfinished), "{history}");
        assert_eq!(state.create_request(), Some("r0"));
    }
}

#[test]
fn states_need_these_updates() {
    for (history, wanted, roll_back, update) in [
        ("A SUCCESS x", "A", None, false),
        ("A SUCCESS x", "B", None, true),
        ("A SUCCESS x, B SUCCESS y", "B", None, false),
        ("A SUCCESS x, B FAILED x", "A", Some("B"), false),
        ("A SUCCESS x, B FAILED x", "B", None, true),
        ("A SUCCESS x, B FAILED x", "C", Some("B"), true),
        ("A SUCCESS x, B", "A", Some("B"), false),
        ("A SUCCESS x, A FAILED x", "A", None, true),
    ] {
        let plan = run(history).plan(&inputs(wanted));
        assert_eq!((plan.roll_back.as_ref().map(name), plan.update), (roll_back, update), "{history} to {wanted}");
    }
}

#[test]
fn open_request_is_kept_while_its_url_is_valid() {
    let mut state = run("A SUCCESS x, B");
    for (now, open) in [(0, 1), (100 + 7 * 86_400, 1), (101 + 7 * 86_400, 0)] {
        state.expire(now);
        assert_eq!(state.open_requests().len(), open, "{now}");
    }
}

#[test]
fn state_of_earlier_releases_and_the_go_provider_opens() {
    let replaced = Value::secret(Map::from([("w".to_owned(), inputs("Z").into()), ("v".to_owned(), Value::Null)]));
    for (extra, expected) in [
        (vec![], "first:A"),
        (vec![(PHYSICAL_ID, "".into())], "first:A"),
        (vec![(PHYSICAL_ID, Value::secret("x"))], "x:A"),
        (vec![(PHYSICAL_ID, "r9".into()), ("__unconfirmed", true.into())], "r9:A? open:r9"),
        (vec![(PHYSICAL_ID, "x".into()), ("__replaced", replaced.clone())], "x:A v:A w:Z"),
        (vec![(PHYSICAL_ID, "w".into()), ("__replaced", replaced)], "w:A v:A"),
        (vec![("__replaced", 1.0.into()), ("__unfinished", map(json!({"unanswered": [{}]})).into())], "first:A"),
    ] {
        let mut stored = StateEntry::new(extra.into_iter().map(|(key, value)| (key.to_owned(), value)).collect(), None);
        assert!(State::parse("first", &stored, None).is_err());
        assert_eq!(summary(&State::parse("first", &stored, Some(&inputs("A"))).unwrap()), expected);
        stored.inputs = Some(inputs("A"));
        assert_eq!(summary(&State::parse("first", &stored, Some(&inputs("B"))).unwrap()), expected);
    }
}

#[test]
fn stored_inputs_and_ids_stay_secret() {
    let stored = run("A SUCCESS id-password-A, B SUCCESS id-password-B, C FAILED id-password-C, D").to_entry();
    for (key, value) in &stored.clone().encode(Placement::default()) {
        assert!(
            value.is_secret() || !value.any(&|part| part.as_str().is_some_and(|s| s.contains("password"))),
            "{key}"
        );
    }
    let message = "r3 of A: password-A password-B password-C password-D".to_owned();
    assert_eq!(Secrets::of([&values(&stored)]).hide(message), "r3 of A: [secret] [secret] [secret] [secret]");
}
