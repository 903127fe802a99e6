//! An unchanged program replaces nothing after a switch of providers, a schema refresh or a change of `defaultTags`.

use lifecycle::{CheckRequest, CheckResult, Settings};
use metadata::view::{Property, Resource};
use serde_json::{Value as Json, json};
use value::Map;

use super::{Served, json_of, resource};
use crate::support::calls::{check, diff, embedded_schema};
use crate::support::deployment::NOTHING;
use crate::support::samples::samples_of;
use crate::support::stored::{DiffRequest, checkpoint};
use crate::support::values::{self, deployed, props, state, urn};

const GROUP: &str = "personalize:DatasetGroup";

async fn with_defaults(tags: Json) -> Served {
    Served::with(GROUP, "id", json!({ "defaultTags": { "tags": tags } })).await
}

fn tag(key: &str, value: &str) -> Json {
    json!({ "key": key, "value": value })
}

fn group(tags: &[Json]) -> Json {
    if tags.is_empty() { json!({ "name": "g" }) } else { json!({ "name": "g", "tags": tags }) }
}

/// Runs Check with the default tag `team=core` and the type's schema.
fn checked(resource: Resource, olds: Map, news: Map) -> CheckResult {
    let settings = Settings { default_tags: [("team".to_owned(), "core".into())].into(), ..Settings::default() };
    let request =
        CheckRequest { urn: urn("thing"), olds: deployed(olds), news, random_seed: vec![1; 32], naming: None };
    check(resource, request, &settings).unwrap()
}

fn warns(result: &CheckResult) -> bool {
    result.warnings.iter().any(|warning| warning.starts_with("defaultTags are not applied"))
}

#[test]
fn every_taggable_type_gets_the_default_tags_or_a_warning() {
    let (mut tagged, mut warned) = (0, Vec::new());
    for resource in generated::resources() {
        let schema: Json = serde_json::from_str(&embedded_schema(resource.cfn_type()).unwrap()).unwrap();
        let is_taggable = schema["tagging"]["taggable"] == true
            || schema["taggable"] == true
            || resource.properties().get("tags").is_some_and(Property::input);
        let result = checked(resource, Map::new(), Map::new());
        let has_tags = json_of(result.inputs.clone()).to_string().contains(r#""core""#);
        assert_eq!(
            usize::from(has_tags) + usize::from(warns(&result)),
            usize::from(is_taggable),
            "{}",
            resource.token()
        );
        tagged += usize::from(has_tags);
        warned.extend(warns(&result).then(|| resource.cfn_type()));
    }
    assert!(tagged > 1_300 && warned.len() <= 8, "{tagged} {warned:?}");
}

#[test]
fn untyped_tags_keep_the_format_of_the_program() {
    let (own, team) = (json!({ "Key": "a", "Value": "1" }), json!({ "Key": "team", "Value": "core" }));
    for (given, expected) in [
        (Json::Null, json!({ "team": "core" })),
        (json!([]), json!({ "team": "core" })),
        (json!({ "team": "mine", "A": "1" }), json!({ "team": "mine", "A": "1" })),
        (json!({ "$secret": { "A": "1" } }), json!({ "$secret": { "A": "1", "team": "core" } })),
        (json!([own]), json!([own, team])),
        (json!("$unknown"), json!("$unknown")),
        (json!(r#"{"team": "mine"}"#), json!(r#"{"team": "mine"}"#)),
    ] {
        let result = checked(resource("glue:Job"), Map::new(), props(json!({ "tags": given })));
        assert!(!warns(&result), "{given}");
        assert_eq!(result.inputs["tags"], values::val(expected), "{given}");
    }
    for given in [json!(r#"{"a": "1"}"#), json!({ "Items": [own] }), json!(["a"]), json!(1)] {
        let result = checked(resource("glue:Job"), Map::new(), props(json!({ "tags": given })));
        assert!(warns(&result) && result.inputs["tags"] == values::val(given.clone()), "{given}");
    }
    // Following the warning's advice ends it.
    for (key, expected) in [("a", true), ("team", false)] {
        let program = props(json!({ "tags": { "items": [tag(key, "x")] } }));
        assert_eq!(warns(&checked(resource("cloudfront:AnycastIpList"), Map::new(), program)), expected);
    }
}

#[tokio::test]
async fn no_type_is_replaced_for_default_tags_that_its_state_lacks() {
    let mut served = with_defaults(json!({ "team": "core" })).await;
    let (mut updated, mut withheld) = (0, 0);
    for resource in generated::resources() {
        let Some(tags) = resource.tags().and_then(|tags| resource.properties().get(tags.property)) else { continue };
        let mut untagged = samples_of(resource, |property| property.input() && property.required()).next().unwrap();
        untagged.remove(tags.name());
        // A resource whose name cannot be generated exists only with the program's.
        let mut failures = checked(resource, Map::new(), Map::new()).failures.into_iter();
        if let Some(name) = failures.find(|failure| failure.reason.contains("no generated name matches")) {
            untagged.insert(name.property, "example.com".into());
        }

        let mut programs = Vec::from_iter((!tags.required()).then(|| untagged.clone()));
        // A tag of the program's own, in the type's format.
        if let Some(merged) = json_of(checked(resource, Map::new(), Map::new()).inputs).get(tags.name()) {
            let own = serde_json::from_str(&merged.to_string().replace("team", "app")).unwrap();
            untagged.insert(tags.name().to_owned(), values::val(own));
            programs.push(untagged);
        }

        for program in programs {
            let mut state = program.clone();
            checkpoint::put(&mut state, program.clone());
            served.load(resource.token().trim_start_matches("aws-native:"), &state, &program);
            let plan = served.plan(&json_of(program)).await;
            assert!(!plan.iter().any(|change| change.contains("Replace")), "{}: {plan:?}", resource.token());
            *(if plan.is_empty() { &mut withheld } else { &mut updated }) += 1;
        }
    }

    assert!(updated > 2_400 && (150..200).contains(&withheld), "{updated} {withheld}");
}

#[tokio::test]
async fn only_the_programs_tags_replace_a_resource() {
    let own = [tag("app", "shop"), tag("env", "prod")];
    let mut first = with_defaults(json!({ "team": "core", "env": "dev" })).await;
    first.create(&group(&own), &json!({ "Name": "g" })).await;
    assert_eq!(first.state()["__defaultTags"], values::val(json!(["team"])));

    for defaults in [
        json!({ "team": "other", "env": "dev" }),
        json!({ "team": "core", "env": "dev", "new": { "$secret": "1" } }),
        json!({ "env": "dev" }),
        json!({}),
    ] {
        let mut served = with_defaults(defaults.clone()).await;
        served.load(GROUP, &first.state(), &props(first.inputs()));
        for _ in ["before a refresh", "after it"] {
            assert_eq!(served.plan(&group(&own)).await, NOTHING, "{defaults}");
            for edited in [
                &[tag("app", "blog"), tag("env", "prod")][..],
                &[tag("app", "shop"), tag("env", "prod"), tag("more", "1")],
                &[tag("app", "shop"), tag("env", "prod"), tag("team", "mine")],
                &[tag("env", "prod")],
                // The default takes the place of the program's value.
                &[tag("app", "shop")],
            ] {
                let plan = served.plan(&group(edited)).await;
                assert!(plan.iter().any(|change| change.contains("Replace tags")), "{defaults} {edited:?}: {plan:?}");
            }
            served.read(&json!({ "Name": "g" })).await;
        }
    }
}

#[tokio::test]
async fn an_update_leaves_immutable_tags_and_their_record() {
    const SERVICE: &str = "mediapackage:Channel";
    let program = |description: &str| json!({ "awsId": "c", "description": description });
    let live = |description: &str| json!({ "Id": "c", "Description": description, "Tags": [{ "Key": "team", "Value": "core" }] });
    let settings = |tags: Json| json!({ "defaultTags": { "tags": tags } });
    let mut first = Served::with(SERVICE, "c", settings(json!({ "team": "core" }))).await;
    first.create(&program("old"), &live("old")).await;

    let mut served = Served::with(SERVICE, "c", settings(json!({ "owner": "me" }))).await;
    served.load(SERVICE, &first.state(), &props(first.inputs()));
    served.read(&live("old")).await;
    let patch = served.update(&program("new"), &live("new")).await;
    assert!(patch.as_array().unwrap().len() == 1 && patch[0]["path"] == "/Description", "{patch}");
    assert_eq!(checkpoint::inputs(&served.state()).unwrap()["tags"], values::val(json!([tag("team", "core")])));
    assert_eq!(served.plan(&program("new")).await, NOTHING);
}

#[tokio::test]
async fn without_a_record_only_a_removed_tag_replaces() {
    let old = group(&[tag("team", "core")]);
    for (defaults, expected) in
        [(json!({ "team": "other" }), &NOTHING[..]), (json!({ "owner": "me" }), &["DeleteReplace tags[0]"])]
    {
        let mut served = with_defaults(defaults).await;
        served.load(GROUP, &state(old.clone(), old.clone()), &props(old.clone()));
        assert_eq!(served.plan(&group(&[])).await, expected);
    }
}

/// An earlier schema or the Go provider found no difference, so only the engine has the program's value.
#[test]
fn an_immutable_input_that_the_last_run_accepted_replaces_nothing() {
    let function = |kind: &str| json!({ "functionName": "f", "packageType": kind });
    let key = |name: &str| json!({ "tableName": "t", "importSourceSpecification": { "inputFormat": name } });
    let nested = |role: &str| json!({ "computeResources": { "spotIamFleetRole": role, "maxvCpus": 1 } });
    for (token, recorded, program) in [
        ("lambda:Function", function("Zip"), function("Image")),
        ("lambda:Function", function("Image"), json!({ "functionName": "f" })),
        ("dynamodb:Table", key("CSV"), key("ION")),
        ("batch:ComputeEnvironment", nested("a"), nested("b")),
    ] {
        let replaces = |last_run: &Json, flag: Option<&str>| {
            let mut olds = state(recorded.clone(), recorded.clone());
            olds.extend(flag.map(|key| (key.to_owned(), true.into())));
            let (news, old_inputs) = (props(program.clone()), Some(props(last_run.clone())));
            let request =
                DiffRequest { id: "id".to_owned(), urn: urn("thing"), olds, news, old_inputs, ignore_changes: vec![] };
            !diff(resource(token), &request).replaces.is_empty()
        };
        assert!(!replaces(&program, None), "{token} {program}");
        assert!(replaces(&recorded, None), "an edit: {token} {program}");
        assert!(replaces(&program, Some("__unsent")), "after a failed write: {token} {program}");
    }
}

#[test]
fn a_generated_name_stays_if_its_property_is_no_longer_autonamed() {
    use crate::support::models::{paths, prop, resource};
    let thing = resource(|model| {
        let names = ["thingName", "roleName"];
        model.properties = names.map(|name| prop(name, metadata::model::Type::String)).into();
        model.create_only = paths(&names);
    });
    for (olds, expected) in [
        (json!({ "thingName": "web-0a1b2c3" }), json!({ "thingName": "web-0a1b2c3" })),
        // The program set these, and has removed them.
        (json!({ "thingName": "web-prod", "roleName": "web-0a1b2c3" }), json!({})),
    ] {
        let request = CheckRequest {
            urn: urn("web"),
            olds: deployed(props(olds)),
            news: Map::new(),
            random_seed: vec![1],
            naming: None,
        };
        assert_eq!(check(thing, request, &Settings::default()).unwrap().inputs, props(expected));
    }
}
