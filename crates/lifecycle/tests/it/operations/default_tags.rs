//! Check merges default tags with the program's tags.

use std::collections::BTreeMap;

use lifecycle::model::default_tags_warning;
use lifecycle::{CheckRequest, CheckResult, Code, Settings};
use metadata::model::Type::{self, Any, Boolean, String as Text};
use metadata::model::{self, Tags, TagsStyle};
use metadata::view::Resource;
use serde_json::{Value as Json, json};

use crate::operations::models::*;
use crate::operations::values::{props, urn};
use crate::support::calls::check;
use crate::support::stored::Failure;
use crate::support::values::deployed;

/// Runs Check with default tags `{b: 2, a: 1}`, which are merged in key order.
fn run(resource: Resource, news: Json) -> Result<CheckResult, Failure> {
    let defaults = [("b", "2"), ("a", "1")].map(|(key, value)| (key.to_owned(), value.into()));
    let settings = Settings { default_tags: BTreeMap::from(defaults), ..Settings::default() };
    let request = CheckRequest {
        urn: urn("thing"),
        olds: deployed(props(json!({}))),
        news: props(news),
        random_seed: vec![0; 32],
        naming: None,
    };
    check(resource, request, &settings)
}

/// A type whose tags have this style, under this name.
fn tagged(style: TagsStyle, property: &str) -> Resource {
    resource(|model| {
        let pair = object(model, [prop("key", Text), prop("value", Text)]);
        let ty = match style {
            TagsStyle::StringMap => map(Text),
            TagsStyle::KeyValueArray | TagsStyle::KeyValueArrayCreateOnly => list(pair),
            TagsStyle::KeyValueArrayWithAlternateType => {
                let other = object(model, [prop("tagKey", Text), prop("tagValue", Text)]);
                list(Type::Union(vec![pair, other]))
            }
            TagsStyle::KeyValueArrayWithExtraProperties => list(object(
                model,
                [required("key", Text), required("value", Text), required("propagateAtLaunch", Boolean)],
            )),
            TagsStyle::NestedKeyValueArrayWithResourceType => {
                let nested = list(pair);
                list(object(model, [prop("resourceType", Text), prop("tags", nested)]))
            }
            TagsStyle::Untyped | TagsStyle::Unknown => Any,
        };
        model.properties = vec![prop("name", Text), prop(property, ty)];
        model.tags = Some(Tags { property: property.to_owned(), style, updatable: true });
    })
}

const LISTS: [TagsStyle; 3] =
    [TagsStyle::KeyValueArray, TagsStyle::KeyValueArrayCreateOnly, TagsStyle::KeyValueArrayWithAlternateType];

#[track_caller]
fn assert_merged(style: TagsStyle, given: Option<Json>, expected: Option<Json>) {
    let inputs = |tags: Option<Json>| tags.map_or(json!({}), |tags| json!({ "tags": tags }));
    let found = run(tagged(style, "tags"), inputs(given.clone())).unwrap().inputs;
    assert_eq!(found, props(inputs(expected)), "{style:?}: {given:?}");
}

#[track_caller]
fn assert_rejected(style: TagsStyle, given: Json, expected: &str) {
    match run(tagged(style, "tags"), json!({ "tags": given })) {
        Err(Failure::Refused { code: Code::InvalidArgument, message }) => {
            assert_eq!(message, format!("expected tags to be {expected}"), "{style:?}: {given}");
        }
        other => panic!("{style:?}: {given}: {other:?}"),
    }
}

#[test]
fn default_tags_fit_every_shape() {
    let (a, b) = (json!({ "key": "a", "value": "1" }), json!({ "key": "b", "value": "2" }));
    for style in LISTS {
        for absent in [None, Some(Json::Null), Some(json!([])), Some(json!([null]))] {
            assert_merged(style, absent, Some(json!([a, b])));
        }
        // The program's tags win and keep their position.
        assert_merged(
            style,
            Some(json!([{ "key": "z", "value": "0" }, { "key": "a", "value": "9" }])),
            Some(json!([{ "key": "z", "value": "0" }, { "key": "a", "value": "9" }, b])),
        );
        // A tag without a value still overrides the default.
        assert_merged(style, Some(json!([{ "key": "a" }])), Some(json!([{ "key": "a" }, b])));
        assert_merged(style, Some(json!([{ "key": "a", "value": null }])), Some(json!([{ "key": "a" }, b])));
    }

    assert_merged(TagsStyle::StringMap, None, Some(json!({ "a": "1", "b": "2" })));
    assert_merged(TagsStyle::StringMap, Some(Json::Null), Some(json!({ "a": "1", "b": "2" })));
    assert_merged(
        TagsStyle::StringMap,
        Some(json!({ "a": "9", "z": "0" })),
        Some(json!({ "a": "9", "b": "2", "z": "0" })),
    );

    // The service requires `propagateAtLaunch`.
    let group = TagsStyle::KeyValueArrayWithExtraProperties;
    let own = json!({ "key": "a", "value": "9", "propagateAtLaunch": false });
    assert_merged(
        group,
        Some(json!([own])),
        Some(json!([own, { "key": "b", "value": "2", "propagateAtLaunch": true }])),
    );

    // This arm has a different name for the key.
    let other = json!({ "tagKey": "a", "tagValue": "9" });
    assert_merged(TagsStyle::KeyValueArrayWithAlternateType, Some(json!([other])), Some(json!([other, b])));
}

#[test]
fn the_tags_property_may_have_another_name() {
    for property in ["resourceTags", "userPoolTags"] {
        let found = run(tagged(TagsStyle::StringMap, property), json!({ "name": "n" })).unwrap().inputs;
        assert_eq!(found, props(json!({ "name": "n", property: { "a": "1", "b": "2" } })));
    }
}

#[test]
fn shapes_that_cannot_be_merged_stay_untouched() {
    use TagsStyle::{NestedKeyValueArrayWithResourceType, Unknown, Untyped};
    for style in [Untyped, Unknown, NestedKeyValueArrayWithResourceType] {
        for given in [None, Some(json!([])), Some(json!([{ "resourceType": "x", "tags": [] }]))] {
            assert_merged(style, given.clone(), given);
        }
        // No null is written either.
        assert_merged(style, Some(Json::Null), None);
    }
    let untagged = resource(|model| model.properties = vec![prop("name", Text)]);
    assert_eq!(run(untagged, json!({})).unwrap().inputs, props(json!({})));
    let read_only = resource(|model| {
        model.properties = vec![output("tags", map(Text))];
        model.tags = Some(Tags { property: "tags".to_owned(), style: TagsStyle::StringMap, updatable: false });
    });
    assert_eq!(run(read_only, json!({})).unwrap().inputs, props(json!({})));
}

#[test]
fn secret_and_unknown_tags_are_accepted() {
    let (a, b) = (json!({ "key": "a", "value": "1" }), json!({ "key": "b", "value": "2" }));
    let all = [TagsStyle::StringMap, TagsStyle::KeyValueArrayWithExtraProperties].into_iter().chain(LISTS);
    for style in all {
        for unknown in [json!("$unknown"), json!({ "$secret": "$unknown" })] {
            assert_merged(style, Some(unknown.clone()), Some(unknown));
        }
    }

    let secret = |value: Json| json!({ "$secret": value });
    for style in LISTS {
        for unknown in [json!("$unknown"), secret(json!("$unknown"))] {
            let given = json!([{ "key": "z", "value": "0" }, unknown]);
            assert_merged(style, Some(given.clone()), Some(given));
            // An unknown key excludes nothing.
            let given = json!({ "key": unknown, "value": "0" });
            assert_merged(style, Some(json!([given])), Some(json!([given, a, b])));
        }

        // Secret lists, elements, keys and values stay secret.
        assert_merged(style, Some(secret(json!([b]))), Some(secret(json!([b, a]))));
        assert_merged(style, Some(secret(json!(null))), Some(json!([a, b])));
        assert_merged(style, Some(json!([secret(b.clone())])), Some(json!([secret(b.clone()), a])));
        let own = json!({ "key": secret(json!("b")), "value": secret(json!("9")) });
        assert_merged(style, Some(json!([own])), Some(json!([own, a])));
    }

    assert_merged(
        TagsStyle::StringMap,
        Some(secret(json!({ "a": "$unknown", "z": secret(json!("0")) }))),
        Some(secret(json!({ "a": "$unknown", "b": "2", "z": secret(json!("0")) }))),
    );
}

#[test]
fn invalid_tags_are_rejected_with_compatible_messages() {
    let secret = |value: Json| json!({ "$secret": value });
    for (given, found) in [
        (json!([]), "[]"),
        (json!("x"), "string"),
        (json!(1), "number"),
        (json!(true), "bool"),
        (secret(json!([])), "secret<[]>"),
    ] {
        assert_rejected(TagsStyle::StringMap, given, &format!("an object but found {found}"));
    }
    for style in LISTS {
        for (given, found) in [
            (json!({}), "an array but found object"),
            (json!("x"), "an array but found string"),
            (secret(json!({})), "an array but found secret<object>"),
            (json!(["x"]), "an array of objects but found string"),
            (json!([secret(json!(1))]), "an array of objects but found secret<number>"),
            (json!([{ "Key": "a" }]), "an array of objects with 'key' and 'value' properties but found object"),
            (json!([{ "key": null }]), "an array of objects with 'key' and 'value' properties but found object"),
        ] {
            assert_rejected(style, given, found);
        }
    }
}

#[test]
fn null_tags_merge_with_default_tags() {
    let style = TagsStyle::StringMap;
    assert_merged(style, Some(json!({ "env": null })), Some(json!({ "a": "1", "b": "2" })));
    assert_merged(style, Some(json!({ "a": null })), Some(json!({ "a": "1", "b": "2" })));
    assert_merged(style, Some(Json::Null), Some(json!({ "a": "1", "b": "2" })));
    let found = run(tagged(style, "tags"), json!({ "name": null, "tags": null })).unwrap().inputs;
    assert_eq!(found, props(json!({ "tags": { "a": "1", "b": "2" } })));
}

#[test]
fn merging_is_idempotent() {
    let given = json!([{ "key": "z", "value": { "$secret": "0" } }, { "key": "b" }]);
    let all = LISTS.into_iter().chain([TagsStyle::KeyValueArrayWithExtraProperties]);
    for style in all {
        let resource = tagged(style, "tags");
        let once = run(resource, json!({ "tags": given })).unwrap();
        let request = CheckRequest {
            urn: urn("thing"),
            // The engine records only inputs that passed Check.
            olds: deployed(if once.failures.is_empty() { once.inputs.clone() } else { BTreeMap::new() }),
            news: once.inputs.clone(),
            random_seed: vec![0; 32],
            naming: None,
        };
        let defaults = [("b", "2"), ("a", "1")].map(|(key, value)| (key.to_owned(), value.into()));
        let settings = Settings { default_tags: BTreeMap::from(defaults), ..Settings::default() };
        assert_eq!(check(resource, request, &settings).unwrap(), once, "{style:?}");
    }
}

#[test]
fn replacement_caused_only_by_tags_warns() {
    let mut model = model::Resource::default();
    tag_list(&mut model);
    let fixed = resource(|found| {
        found.types = model.types.clone();
        found.properties = model.properties.clone();
        found.properties.push(prop("name", Text));
        found.tags = model.tags.clone();
        found.create_only = paths(&["name", "tags"]);
    });
    let warning = |replaces: &[&str]| default_tags_warning(fixed, &paths(replaces));
    assert_eq!(
        warning(&["tags"]).unwrap(),
        "changing tags replaces the resource: AWS::Test::Thing accepts tags only at creation"
    );
    for other in [&["name"][..], &["name", "tags"], &[]] {
        assert_eq!(warning(other), None, "{other:?}");
    }
}

#[test]
fn secret_default_tags_stay_secret() {
    let defaults = BTreeMap::from([("a".to_owned(), "1".into()), ("b".to_owned(), value::Value::secret("canary"))]);
    let settings = Settings { default_tags: defaults, ..Settings::default() };
    for style in [TagsStyle::StringMap, TagsStyle::KeyValueArray, TagsStyle::KeyValueArrayWithExtraProperties] {
        for given in [json!({}), json!({ "tags": null })] {
            let request = CheckRequest {
                urn: urn("thing"),
                olds: deployed(props(json!({}))),
                news: props(given),
                random_seed: vec![0; 32],
                naming: None,
            };
            let found = check(tagged(style, "tags"), request, &settings).unwrap().inputs;
            let tags = value::Value::Object(found);
            assert!(tags.contains_secret(), "{style:?}: {tags:?}");
            assert!(!format!("{tags:?}").contains("canary"), "{style:?}: {tags:?}");
        }
    }
}
