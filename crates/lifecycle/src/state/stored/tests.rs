#![allow(clippy::unwrap_used, clippy::panic, reason = "a failure here is the test's failure")]

use metadata::model::{Handler, Handlers, Property, Resource, Type};
use serde_json::{Value as Json, json};

use super::*;
use crate::state::entry::Placement;
use crate::state::outline::Outline;

/// `size` and `key` are ordinary properties, `env` is a map, and `password` is write-only.
pub(crate) fn thing() -> ResourceType {
    let property = |name: &str, ty| Property {
        name: name.to_owned(),
        cfn_name: name.to_owned(),
        ty,
        input: true,
        required: false,
        default: None,
    };
    let model = Resource {
        cfn_type: "AWS::Test::Thing".to_owned(),
        properties: vec![
            property("env", Type::Map(Box::new(Type::String))),
            property("key", Type::String),
            property("password", Type::String),
            property("size", Type::Integer),
        ],
        write_only: vec!["password".to_owned()],
        handlers: Handlers {
            update: Some(Handler { timeout_minutes: None, permissions: Vec::new() }),
            ..Handlers::default()
        },
        ..Resource::default()
    };
    metadata::view::Resource::from(metadata::encode(&model).unwrap().leak()).into()
}

/// Reads `size=1 key=k env.A=*secret`.
pub(crate) fn map(text: &str) -> Map {
    let mut members = Map::new();
    for (path, text) in text.split_whitespace().map(|pair| pair.split_once('=').unwrap()) {
        let value = match text.strip_prefix('*') {
            Some(secret) => Value::secret(secret),
            None => text.parse().map_or_else(|_| text.into(), Value::Number),
        };
        match path.split_once('.') {
            Some((name, key)) => {
                let entries = members.entry(name.to_owned()).or_insert_with(|| Map::new().into());
                entries.as_object_mut().unwrap().insert(key.to_owned(), value)
            }
            None => members.insert(path.to_owned(), value),
        };
    }
    members
}

/// Applies `NAME INPUTS -> READ`. As between two runs, the state is serialized and parsed first.
fn step(stored: &Map, text: &str) -> Map {
    let (name, rest) = text.split_once(' ').unwrap_or((text, ""));
    let (inputs, live) = rest.split_once("->").unwrap_or((rest, ""));
    let (news, live) = (map(inputs), map(live));

    let state = parse(stored);
    let (state, _) = if name.contains("update") { state.claimed_by(&news) } else { (state, None) };
    let mut before = state.outputs().clone();
    before.remove("password");
    let applied =
        if state.is_unsettled() { state.applied(&before) } else { state.inputs().cloned().unwrap_or_default() };
    let write = Write { old: &applied, new: &news, live: &before };

    let token = || Some("token".to_owned());
    let next = match name {
        "create" => StoredState::created(thing(), &news, live),
        "resume" => StoredState::resumed(thing(), &news, live),
        "fail-create" => StoredState::create_failed(thing(), &news, Some(live), Creation::Failed, None),
        "open-create" => StoredState::create_failed(thing(), &news, None, Creation::Open, token()),
        "other-inputs" => {
            let sent = Outline::of(&map("size=1 key=k env.A=a env.B=*b"), Object::of(thing()));
            StoredState::created_from(thing(), &sent, &news, live)
        }
        "import" => state.imported(live, None),
        "succeeds" => state.request_ended(true),
        "fails" => state.request_ended(false),
        "refresh" => state.refreshed(live).0,
        "update" => state.updated(write, live),
        "fail-update" => state.update_failed(write, live, None),
        "open-update" => state.update_failed(write, live, token()),
        other => panic!("no transition {other}"),
    };
    serialize(next)
}

fn decode(stored: Map) -> StateEntry {
    StateEntry::decode(stored, std::time::Duration::ZERO).0
}

fn parse(stored: &Map) -> StoredState {
    StoredState::of(thing(), decode(stored.clone()), None)
}

fn serialize(state: StoredState) -> Map {
    state.into_entry().encode(Placement::default())
}

pub(crate) fn run(history: &str) -> StateEntry {
    decode(stored_after(history))
}

fn stored_after(history: &str) -> Map {
    history.split("; ").fold(Map::new(), |stored, text| step(&stored, text))
}

#[test]
fn transitions() {
    const BOTH: &str = "create size=1 key=k -> size=1 key=k";
    const SIZE: &str = "create size=1 -> size=1";
    // The first step, the others, the stored inputs, and the other reserved keys.
    for (first, rest, inputs, keys) in [
        (BOTH, "refresh -> size=2", "size=2", ""),
        // AWS never returns the key.
        ("create size=1 key=k -> size=1", "refresh -> size=1", "size=1 key=k", ""),
        // Another spelling is AWS's form, but another number is not.
        ("create key=k -> key=K", "refresh -> key=K", "key=k", "lastWrite"),
        ("create size=365 -> size=1", "refresh -> size=1", "size=1", ""),
        // A resumed create trusts no difference, until an update cannot change it.
        ("resume size=1 key=k -> size=1", "refresh -> size=1", "size=1", ""),
        ("resume key=k -> key=K", "refresh -> key=K", "key=K", "lastWrite"),
        ("resume key=k -> key=K", "refresh -> key=K; update key=k -> key=K; refresh -> key=K", "key=k", "lastWrite"),
        // A value that was returned once stays expected through any number of writes.
        (BOTH, "update size=2 key=k -> size=2", "size=2 key=k", "expected"),
        (BOTH, "update size=2 key=k -> size=2; update size=3 key=k -> size=3; refresh -> size=3", "size=3", ""),
        (BOTH, "fail-update size=1 -> size=1; refresh -> size=1", "size=1", ""),
        // An ignored value stays a difference, and a stale read does not.
        (SIZE, "update size=1 key=k -> size=1; refresh -> size=1", "size=1", ""),
        (SIZE, "update size=1 key=k -> size=1; refresh -> size=1 key=k", "size=1 key=k", ""),
        // Only an update completes a failed create.
        ("fail-create size=1 key=k -> size=1", "refresh -> size=1", "size=1", "pending"),
        ("fail-create size=1 key=k -> size=1", "update size=1 key=k -> size=1 key=k", "size=1 key=k", ""),
        ("fail-create size=1 -> size=1", "fail-update size=2 -> size=1; refresh -> size=1", "size=1", "pending"),
        ("open-create size=1 key=k", "succeeds; refresh -> size=1 key=k", "size=1 key=k", ""),
        ("open-create size=1 key=k", "succeeds; refresh -> size=1", "size=1", ""),
        ("open-create size=1 key=k", "fails; refresh -> size=1 key=k", "size=1 key=k", "pending"),
        // What an earlier run sent is the stack's, with its secret marks.
        ("other-inputs size=1 env.A=a -> size=1 key=k env.A=a env.B=b", "", "size=1 key=k env.A=a env.B=*b", "pending"),
        // An unfinished update claims what it added only once AWS shows it.
        (SIZE, "open-update size=1 key=k -> size=1", "size=1", "pending"),
        (SIZE, "open-update size=1 key=k -> size=1; fails; refresh -> size=1", "size=1", ""),
        (SIZE, "open-update size=1 key=*k -> size=1; succeeds; refresh -> size=1 key=k", "size=1 key=*k", ""),
        (
            "create env.A=a -> env.A=a",
            "open-update env.A=a env.B=*b -> env.A=a; refresh -> env.A=a env.B=b",
            "env.A=a env.B=*b",
            "",
        ),
        // A default that was there before is not an effect of the update.
        (
            "create size=1 -> size=1 key=default",
            "fail-update size=1 key=k -> size=1 key=default; refresh -> size=1 key=default",
            "size=1",
            "",
        ),
        // No read shows a write-only value.
        ("create password=*a ->", "fail-update password=*b ->; refresh ->", "password=*a", "unsent"),
        ("create password=*a ->", "fail-update password=*b ->; refresh ->; update password=*a ->", "password=*a", ""),
        ("import -> size=1 key=k", "refresh -> size=1 key=k", "size=1 key=k", "imported unclaimed"),
        ("import -> size=1 key=k", "fail-update size=2 -> size=1 key=k", "size=1", "imported pending"),
        ("import -> size=1 key=k", "update size=1 -> size=1 key=k", "size=1", ""),
    ] {
        let history = if rest.is_empty() { first.to_owned() } else { format!("{first}; {rest}") };
        let stored = stored_after(&history);
        assert_eq!(run(&history).inputs, Some(map(inputs)), "{history}");

        let reserved = stored
            .keys()
            .filter(|key| !["__inputs", "__foreign"].contains(&key.as_str()))
            .filter_map(|key| key.strip_prefix("__"));
        assert_eq!(reserved.collect::<Vec<_>>().join(" "), keys, "{history}");
        assert_eq!(serialize(parse(&stored)), stored, "{history}");
    }
}

#[test]
fn only_a_successful_write_fills_in_a_value() {
    for (history, is_filled) in [
        ("create size=1 -> size=1 key=k", true),
        ("create size=1 -> size=1 key=k; refresh -> size=2 key=k", true),
        ("create size=1 -> size=1 key=k; refresh -> size=1 key=x; refresh -> size=1 key=k", false),
        ("create size=1 -> size=1; refresh -> size=1 key=k", false),
        ("create size=1 -> size=1; fail-update size=2 -> size=2 key=k", false),
        ("import -> size=1 key=k; update size=1 -> size=1 key=k", false),
    ] {
        assert_eq!(
            stored_after(history).get("__foreign"),
            is_filled.then(|| Value::from(Map::new())).as_ref(),
            "{history}"
        );
    }
}

#[test]
fn an_open_update_is_stored_without_its_values() {
    let stored = stored_after("create size=1 -> size=1; open-update size=2 env.A=a env.B=*canary -> size=1");
    let pending: Json = json!({"request": "token", "sent": {"env": {"A": false, "B": true}, "size": false}});
    assert_eq!(stored["__pending"], value::json::from_json(&pending));
}

#[test]
fn malformed_keys_hide_nothing() {
    for damage in [json!(1), json!("text"), json!([]), json!({"create": 1, "sent": 2, "inputs": 3, "tentative": 4})] {
        for key in [
            "__imported",
            "__unclaimed",
            "__unsent",
            "__lastWrite",
            "__expected",
            "__pending",
            "__created",
            "__foreign",
        ] {
            let mut stored = stored_after("create size=1 key=k -> size=1 key=k");
            stored.insert(key.to_owned(), value::json::from_json(&damage));
            let state = parse(&stored);
            assert_eq!(state.is_unsettled(), key == "__pending", "{key}: {damage}");
            assert_eq!(state.applied(&map("size=2")), map("size=2"), "{key}: {damage}");
        }
    }
}

#[test]
fn only_a_well_formed_pending_create_is_unfinished() {
    let is_unfinished = |pending: Json| {
        decode(Map::from([("__pending".to_owned(), value::json::from_json(&pending))])).has_unfinished_create()
    };
    for create in ["open", "unread", "failed", "irreparable"] {
        assert!(is_unfinished(json!({"create": create})), "{create}");
    }
    for pending in [json!({"sent": {}}), json!({"create": "x"}), json!({"create": true}), json!("failed"), Json::Null] {
        assert!(!is_unfinished(pending.clone()), "{pending}");
    }
    assert!(!decode(Map::new()).has_unfinished_create());
}

#[test]
fn generated_identifier_of_a_resumed_create_stays_ours_and_keeps_its_creation_time() {
    for (creation, is_generated, is_chosen) in
        [(Creation::Open, true, false), (Creation::Open, false, true), (Creation::Failed, true, true)]
    {
        let state = StoredState::create_failed(thing(), &map("size=1"), None, creation, Some("t".to_owned()));
        let stored = serialize(state.with_creation_time(Some(5.0)).with_generated_identifier(is_generated));
        assert_eq!(parse(&stored).created_at, Some(5.0));
        assert_eq!(parse(&stored).is_identifier_chosen(), is_chosen, "{creation:?}");
    }
}

#[test]
fn checkpoint_hides_a_value_that_only_the_outputs_have() {
    assert_eq!(StateEntry::new(map("key=k"), None).inputs_or_outputs(), &map("key=k"));
    assert_eq!(StateEntry::new(map("key=k"), Some(map("size=1"))).inputs_or_outputs(), &map("size=1"));
}

#[test]
fn every_checkpoint_format_is_read() {
    let plain = Value::object([("n", "a".into())]);
    for (form, is_found) in [
        (plain.clone(), true),
        (Value::secret(plain.clone()), true),
        (Value::Secret(Box::new(Value::secret(plain))), true),
        (Value::Null, false),
        (Value::secret(Value::Null), false),
        ("text".into(), false),
    ] {
        assert_eq!(decode(Map::from([("__inputs".to_owned(), form)])).inputs.is_some(), is_found);
    }
}

#[test]
fn checkpoint_wrapper_does_not_make_values_secret() {
    use crate::diagnostics::redact::Secrets;
    let stored = stored_after("create key=visible password=*canary ->");
    for secrets in
        [Secrets::of(decode(stored.clone()).maps()), Secrets::of([&crate::state::entry::without_envelopes(stored)])]
    {
        assert_eq!(secrets.hide("visible canary".to_owned()), "visible [secret]");
    }
}
