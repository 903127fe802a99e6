//! Tags that match `ignoreTags` are not compared, survive patches and stay out of refreshed inputs.

use std::sync::LazyLock;

use lifecycle::model::{Object, ResourceType, TagRules};
use lifecycle::{CheckRequest, Settings, state};
use metadata::model::Type::String as Text;
use metadata::view::Resource;
use serde_json::{Value as Json, json};

use crate::operations::models::*;
use crate::operations::values::{props, state, urn};
use crate::support::calls::{check, diff, patch};
use crate::support::stored::DiffRequest;

static SETTINGS: LazyLock<Settings> = LazyLock::new(|| Settings {
    ignore_tags: TagRules::new(paths(&["owner"]), paths(&["cost:"])),
    ..Settings::default()
});

fn ignoring(resource: Resource) -> ResourceType {
    ResourceType { resource, settings: &SETTINGS }
}

fn lists() -> ResourceType {
    ignoring(resource(|model| {
        model.properties = vec![prop("name", Text)];
        tag_list(model);
    }))
}

fn maps() -> ResourceType {
    ignoring(resource(|model| {
        model.properties = vec![prop("name", Text)];
        tag_map(model);
    }))
}

fn tag(key: &str, value: &str) -> Json {
    json!({ "key": key, "value": value })
}

fn cfn_tag(key: &str, value: &str) -> Json {
    json!({ "Key": key, "Value": value })
}

fn inputs(tags: Option<Json>) -> Json {
    tags.map_or(json!({}), |tags| json!({ "tags": tags }))
}

#[track_caller]
fn patches(subject: ResourceType, old: Option<Json>, new: Option<Json>, live: Option<Json>, expected: Json) {
    let model = live.map_or(json!({}), |live| json!({ "Tags": live }));
    let (old, new) = (props(inputs(old)), props(inputs(new)));
    let made = Json::Array(patch(subject, &old, &new, &model));
    assert_eq!(made, expected);
}

#[track_caller]
fn differs(subject: ResourceType, old: Option<Json>, new: Option<Json>, expected: &[&str]) {
    let request = DiffRequest {
        id: "id".to_owned(),
        urn: urn("thing"),
        olds: state(inputs(old.clone()), inputs(old)),
        news: props(inputs(new)),
        old_inputs: None,
        ignore_changes: Vec::new(),
    };
    let found = diff(subject, &request);
    assert_eq!(found.detailed.keys().collect::<Vec<_>>(), expected);
}

#[test]
fn ignored_tags_have_no_diff() {
    let (own, owner, cost) = (tag("a", "1"), tag("owner", "x"), tag("cost:center", "7"));
    for (old, new) in [
        (Some(json!([own])), Some(json!([own, owner]))),
        (Some(json!([owner, own, cost])), Some(json!([own]))),
        (Some(json!([owner])), Some(json!([tag("owner", "y")]))),
        (None, Some(json!([owner]))),
        (Some(json!([owner, cost])), None),
        (Some(json!([])), Some(json!([owner]))),
    ] {
        differs(lists(), old, new, &[]);
    }
    for (old, new) in [
        (Some(json!({ "a": "1" })), Some(json!({ "a": "1", "owner": "x" }))),
        (Some(json!({ "a": "1", "cost:x": "y" })), Some(json!({ "a": "1", "cost:x": "z" }))),
        (None, Some(json!({ "owner": "x" }))),
        (Some(json!({ "owner": "x" })), None),
    ] {
        differs(maps(), old, new, &[]);
    }
    differs(lists(), Some(json!([owner])), Some(json!([own])), &["tags[0]"]);
    differs(maps(), Some(json!({ "a": "1", "owner": "x" })), Some(json!({ "a": "2" })), &["tags.a"]);
}

#[test]
fn ignored_tags_survive_list_replacement() {
    let (a, owner, cost) = (cfn_tag("a", "1"), cfn_tag("owner", "team"), cfn_tag("cost:center", "7"));
    let live = || Some(json!([owner, a, cost]));

    // The list is replaced whole, using the live values.
    patches(
        lists(),
        Some(json!([tag("a", "1"), tag("owner", "mine")])),
        Some(json!([tag("a", "2"), tag("owner", "mine")])),
        live(),
        json!([{ "op": "replace", "path": "/Tags", "value": [cfn_tag("a", "2"), owner, cost] }]),
    );
    patches(
        lists(),
        Some(json!([tag("a", "1")])),
        None,
        live(),
        json!([{ "op": "replace", "path": "/Tags", "value": [owner, cost] }]),
    );
    patches(
        lists(),
        Some(json!([tag("a", "1"), tag("owner", "team")])),
        Some(json!([tag("owner", "team")])),
        live(),
        json!([{ "op": "replace", "path": "/Tags", "value": [owner, cost] }]),
    );

    // A change to ignored tags alone sends nothing.
    patches(lists(), Some(json!([tag("a", "1"), tag("owner", "x")])), Some(json!([tag("a", "1")])), live(), json!([]));
    let (old, new) = (props(json!({ "tags": [tag("owner", "x")] })), props(json!({ "name": "n" })));
    let sent = patch(lists(), &old, &new, &json!({ "Tags": live() }));
    assert_eq!(sent, [json!({ "op": "add", "path": "/Name", "value": "n" })]);
    patches(lists(), None, Some(json!([tag("owner", "x")])), None, json!([]));

    // An update does not add an ignored tag to an untagged resource.
    patches(
        lists(),
        None,
        Some(json!([tag("a", "1"), tag("owner", "x")])),
        None,
        json!([{ "op": "add", "path": "/Tags", "value": [a] }]),
    );
}

#[test]
fn ignored_tags_in_maps_are_not_touched() {
    let live = || Some(json!({ "a": "1", "owner": "team", "cost:x": "7" }));
    let own = |value: &str| Some(json!({ "a": value, "owner": "mine" }));
    patches(maps(), own("1"), own("2"), live(), json!([{ "op": "replace", "path": "/Tags/a", "value": "2" }]));
    patches(maps(), own("1"), None, live(), json!([{ "op": "remove", "path": "/Tags/a" }]));
    patches(
        maps(),
        own("1"),
        None,
        Some(json!({ "a": "1", "owner": "mine" })),
        json!([{ "op": "remove", "path": "/Tags/a" }]),
    );
    patches(maps(), Some(json!({ "a": "1", "cost:x": "7" })), Some(json!({ "a": "1" })), live(), json!([]));
    patches(maps(), None, own("1"), None, json!([{ "op": "add", "path": "/Tags", "value": { "a": "1" } }]));
}

#[test]
fn reads_and_imports_do_not_show_ignored_tags() {
    let project = |subject: ResourceType, live: Json| state::project_import(&props(live), Object::of(subject));
    let live = json!({ "name": "n", "tags": [tag("owner", "x"), tag("a", "1"), tag("cost:y", "2")] });
    assert_eq!(project(lists(), live.clone()), props(json!({ "name": "n", "tags": [tag("a", "1")] })));
    let mapped = json!({ "tags": { "owner": "x", "a": "1" } });
    assert_eq!(project(maps(), mapped), props(json!({ "tags": { "a": "1" } })));
    assert_eq!(project(maps(), json!({ "tags": { "owner": "x" } })), props(json!({})));

    // Refresh preserves the program's ignored tags and reports drift in the others.
    let refresh =
        |inputs: Json, live: Json| state::refresh(lists(), &props(inputs), &props(live.clone()), &props(live)).inputs;
    let own = json!({ "tags": [tag("a", "1"), tag("owner", "mine")] });
    assert_eq!(refresh(own.clone(), live), props(own));
    let drifted = json!({ "tags": [tag("owner", "x"), tag("a", "2")] });
    let refreshed = refresh(json!({ "tags": [tag("a", "1")] }), drifted);
    assert_eq!(refreshed, props(json!({ "tags": [tag("a", "2")] })));
}

#[test]
fn setting_an_ignored_tag_warns() {
    let warnings = |subject: ResourceType, tags: Json| {
        let request = CheckRequest {
            urn: urn("thing"),
            olds: None,
            news: props(json!({ "tags": tags })),
            random_seed: Vec::new(),
            naming: None,
        };
        check(subject, request, &Settings::default()).unwrap().warnings
    };
    let mentions = |path: &str, tag: &str| {
        vec![format!("{path}: {tag} matches ignoreTags, so it is not compared or updated after creation")]
    };
    assert_eq!(warnings(lists(), json!([tag("a", "1"), tag("owner", "x")])), mentions("tags[1]", "the tag owner"));
    let secret = json!([{ "key": { "$secret": "owner" }, "value": "x" }]);
    assert_eq!(warnings(lists(), secret), mentions("tags[0]", "the tag"));
    assert_eq!(warnings(maps(), json!({ "cost:x": "1" })), mentions("tags[\"cost:x\"]", "the tag cost:x"));
    assert!(warnings(lists(), json!([tag("a", "1"), tag("aws:x", "1")])).is_empty());
}
