//! Element matching in patches of lists and sets.

use metadata::model::Type::{Integer, String as Text};
use serde_json::json;

use super::check;
use crate::operations::equivalence::patched;
use crate::operations::models::*;
use crate::operations::types;

#[test]
fn replaced_lists_preserve_service_added_fields() {
    let rules = resource(|model| {
        let rule = object(model, [prop("id", Text), prop("days", Integer), prop("made", Text), prop("fixed", Text)]);
        model.properties = vec![prop("rules", list(rule))];
        model.create_only = paths(&["rules/*/fixed"]);
        model.read_only = paths(&["rules/*/made"]);
    });
    let (first, held) = (json!({ "id": "a", "fixed": "f" }), json!({ "Id": "a", "Fixed": "f" }));
    check(
        rules,
        json!({ "rules": [first, { "id": "b", "days": 1 }, { "id": "c", "days": 2 }] }),
        json!({ "rules": [first, { "id": "c", "days": 2 }, { "id": "b", "days": 3 }] }),
        json!({ "Rules": [held, { "Id": "b", "Days": 1, "Made": "m", "Extra": 1 }, { "Id": "c", "Days": 2 }] }),
        json!([
            { "op": "replace", "path": "/Rules", "value": [
                held,
                { "Id": "c", "Days": 2 },
                { "Id": "b", "Days": 3, "Made": "m", "Extra": 1 },
            ] },
        ]),
    );
}

/// The codes and the paths suggest different partners. An ordinary live value would stop this update.
#[test]
fn read_only_and_write_only_values_do_not_stop_an_unclear_edit() {
    let pages = resource(|model| {
        let page =
            object(model, [required("code", Integer), prop("path", Text), prop("made", Text), prop("hidden", Text)]);
        model.properties = vec![prop("pages", list(page))];
        model.read_only = paths(&["pages/*/made"]);
        model.write_only = paths(&["pages/*/hidden"]);
    });
    let old = json!({ "pages": [{ "code": 403, "path": "/a" }, { "code": 404, "path": "/b" }] });
    let new = json!({ "pages": [{ "code": 404, "path": "/a" }, { "code": 403, "path": "/b" }] });
    let sent = json!([{ "Code": 404, "Path": "/a" }, { "Code": 403, "Path": "/b" }]);

    for name in ["Made", "Hidden"] {
        let live = json!({ "Pages": [{ "Code": 403, "Path": "/a" }, { "Code": 404, "Path": "/b", name: "x" }] });
        let expected = json!([{ "op": "replace", "path": "/Pages", "value": sent }]);
        assert_eq!(patched(pages, &old, &new, &live), expected, "{name}");
    }
}

/// Modeled on `AWS::MSK::Replicator`, whose elements have no name but a create-only source.
#[test]
fn set_elements_are_matched_by_create_only_fields() {
    let replicator = resource(|model| {
        let topics = object(model, [prop("exclude", list(Text)), prop("start", Text)]);
        let info = object(model, [prop("source", Text), prop("target", Text), prop("topics", topics)]);
        model.properties = vec![prop("infos", list(info))];
        model.create_only = paths(&["infos/*/source", "infos/*/target", "infos/*/topics/start"]);
        model.unordered = paths(&["infos"]);
    });
    let info = |source: &str, exclude: &str| json!({ "source": source, "target": "t", "topics": { "exclude": [exclude], "start": "s" } });
    let held = |source: &str, exclude: &str| json!({ "Source": source, "Target": "t", "Topics": { "Exclude": [exclude], "Start": "s" } });

    check(
        replicator,
        json!({ "infos": [info("a", "x"), info("b", "x")] }),
        json!({ "infos": [info("a", "y"), info("b", "z")] }),
        json!({ "Infos": [held("b", "x"), held("a", "x")] }),
        json!([
            { "op": "replace", "path": "/Infos", "value": [held("a", "y"), held("b", "z")] },
        ]),
    );
}

#[test]
fn a_reordered_set_is_not_sent() {
    let (old, new) =
        (json!({ "managedPolicyArns": ["z", "a"] }), json!({ "managedPolicyArns": ["a", "z"], "description": "d" }));
    check(
        types::role(),
        old,
        new,
        json!({ "ManagedPolicyArns": ["a", "z"] }),
        json!([
            { "op": "add", "path": "/Description", "value": "d" },
        ]),
    );
}
