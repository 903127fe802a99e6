//! What a schema refresh means for Check, Diff and requests, and that its report says so.

use std::collections::BTreeSet;

use lifecycle::inputs::Schema;
use lifecycle::model::Object;
use lifecycle::model::convert::to_cfn;
use lifecycle::{CheckRequest, CheckResult, Lifecycle, Settings};
use lowering::compat::baseline::Baseline;
use lowering::compat::behavior::Behavior;
use lowering::compat::changes::{Base, Changes, Impact, Review};
use lowering::compat::constraints::Constraints;
use lowering::compat::inventory::Inventory;
use lowering::compat::names::NameLock;
use lowering::{Input, Output, Source};
use metadata::view::Resource;
use serde_json::{Value as Json, json};

use crate::support::calls::diff;
use crate::support::rng::Random;
use crate::support::stored::DiffRequest;
use crate::support::values::{props, state, urn};

const CAGE: &str = "aws-native:zoo:Cage";

/// One generated version of the package.
struct Version {
    document: String,
    output: Output,
    resource: Resource,
}

impl Version {
    fn release(document: &Json) -> Self {
        Self::generate(document, NameLock::default(), &Baseline::default())
    }

    /// Accepts this version and generates the next. Without a document, the type has left the schemas.
    fn refresh(&self, document: Option<&Json>) -> Self {
        let inventory = Inventory::of(&self.output);
        let names = self.output.names.clone().unwrap().after(&self.output.claims, &inventory);
        let baseline = Baseline::new(inventory, Some(self.behavior()), &names);
        Self::generate(document.unwrap_or(&baseline.retired_schemas(|_| false)[0].1), names, &baseline)
    }

    fn generate(document: &Json, names: NameLock, baseline: &Baseline) -> Self {
        let sources = vec![Source::from_document("cage.json", document.clone())];
        let output = lowering::generate(Input { baseline: Some(baseline), names: Some(names), ..Input::new(sources) });
        let resource = crate::support::models::resource(|model| model.clone_from(&output.resources[0]));
        Self { document: document.to_string(), output, resource }
    }

    fn behavior(&self) -> Behavior {
        Behavior::new(String::new(), &self.output.resources, &BTreeSet::new())
    }

    fn review(&self, new: &Self) -> Review {
        let [before, after] = [self, new].map(|version| Inventory::of(&version.output));
        let [old_constraints, constraints] =
            [self, new].map(|it| Constraints::of(&it.output.resources, |_| Some(&it.document)));
        let mut review = Review::new(Changes::between(Base::Inventory, &before, &after), &new.output.claims);
        review.add_behavior((&before, &self.behavior()), (&after, &new.behavior()));
        review.add_constraints((&before, &Constraints::parse(&old_constraints.to_string()).unwrap()), &constraints);
        review
    }

    fn check(&self, inputs: &Json, settings: &Settings) -> CheckResult {
        let news = props(inputs.clone());
        let mut request = CheckRequest { urn: urn("cage"), olds: None, news, random_seed: vec![0; 32], naming: None };
        let schema = Schema::parse(&self.document).map(std::sync::Arc::new);
        Lifecycle::new(self.resource, &schema, None).check(&mut request, settings, None).unwrap()
    }

    /// What users can observe for each input, and for each change from one to another.
    fn observe(&self, inputs: &[Json]) -> Vec<Observation> {
        let settings = Settings { default_tags: [("team".to_owned(), "a".into())].into(), ..Settings::default() };
        let mut observed = Vec::new();
        for old in inputs {
            let checked = self.check(old, &settings);
            let request = to_cfn(&checked.inputs, Object::of(self.resource)).ok();
            let is_clean = checked.failures.is_empty() && checked.warnings.is_empty();
            observed.push(Observation { text: format!("{checked:?} {request:?}"), is_harmless: is_clean });
            for new in inputs {
                let (olds, news) = (state(old.clone(), old.clone()), props(new.clone()));
                let request = DiffRequest {
                    id: "a".to_owned(),
                    urn: urn("cage"),
                    olds,
                    news,
                    old_inputs: None,
                    ignore_changes: Vec::new(),
                };
                let plan = diff(self.resource, &request);
                observed.push(Observation { text: format!("{plan:?}"), is_harmless: plan.replaces.is_empty() });
            }
        }
        observed
    }
}

#[derive(Debug, PartialEq)]
struct Observation {
    text: String,
    /// Check has nothing to say, or Diff plans no replacement.
    is_harmless: bool,
}

fn cage() -> Json {
    let text = json!({"type": "string"});
    json!({
        "typeName": "AWS::Zoo::Cage",
        "definitions": {
            "Lock": {"type": "object", "additionalProperties": false, "required": ["Code"], "properties": {
                "Code": text, "Depth": {"type": "number"}, "Mode": {"type": "string", "enum": ["OPEN", "SHUT"]},
            }},
            "Tag": {"type": "object", "properties": {"Key": text, "Value": text}},
        },
        "properties": {
            "Name": text, "Size": {"type": "integer", "maximum": 9}, "Note": text, "Arn": text, "Policy": {"type": "object"},
            "Lock": {"$ref": "#/definitions/Lock"}, "Spares": {"type": "array", "items": {"$ref": "#/definitions/Lock"}},
            "Animals": {"type": "array", "items": {"type": "string"}}, "Tags": {"type": "array", "items": {"$ref": "#/definitions/Tag"}},
        },
        "additionalProperties": false,
        "required": ["Size"],
        "readOnlyProperties": ["/properties/Arn"],
        "primaryIdentifier": ["/properties/Arn"],
        "handlers": {"create": {}, "read": {}, "update": {}, "delete": {}},
    })
}

fn remove(document: &mut Json, pointer: &str, name: &str) {
    document.pointer_mut(pointer).and_then(Json::as_object_mut).map(|members| members.remove(name));
}

#[test]
fn preserved_inputs_that_aws_rejects_are_reported_and_checked() {
    let mut new = cage();
    new["required"] = json!(["Note"]);
    new["readOnlyProperties"] = json!(["/properties/Arn", "/properties/Animals"]);
    new["definitions"]["Lock"]["required"] = json!(["Code", "Mode"]);
    new["definitions"]["Lock"]["properties"]["Mode"]["enum"] = json!(["SHUT"]);
    remove(&mut new, "/properties", "Size");
    remove(&mut new, "/definitions/Lock/properties", "Depth");
    let old = Version::release(&cage());
    let new = old.refresh(Some(&new));
    let review = old.review(&new);
    let expected = [
        "lock/mode: now required by AWS",
        "note: now required by AWS",
        "lock/depth: removed by AWS",
        "size: removed by AWS",
        "lock/mode: values no longer allowed",
    ];
    assert_eq!(review.deployment_lines(), expected.map(|line| format!("{CAGE}.{line}")));
    assert_eq!(review.lines(Impact::Compatible), [""; 0], "a removed input is not merely optional");

    let inputs = json!({"size": 1, "lock": {"code": "a", "depth": 1}, "animals": ["owl"]});
    assert_eq!(old.check(&inputs, &Settings::default()).warnings, [""; 0]);
    let lenient = new.check(&inputs, &Settings::default());
    let expected = [
        "note: the current schema requires this property, although the SDK does not",
        "animals: this property is read-only in the current schema; remove it",
        "size: this property is no longer in the schema, so AWS may reject it; remove it",
        "lock.mode: the current schema requires this property, although the SDK does not",
        "lock.depth: this property is no longer in the schema, so AWS may reject it; remove it",
    ];
    assert_eq!((lenient.failures.len(), lenient.warnings), (0, expected.map(str::to_owned).to_vec()));
    let strict = new.check(&inputs, &Settings { strict: true, ..Settings::default() });
    let failed = Vec::from_iter(strict.failures.iter().map(|failure| failure.property.as_str()));
    assert_eq!(failed, ["animals", "lock.depth", "lock.mode", "note", "size"]);
    let valid = new.check(&json!({"note": "a", "lock": {"code": "a", "mode": "SHUT"}}), &Settings::default());
    assert_eq!((valid.failures.len(), valid.warnings.len()), (0, 0));
}

#[test]
fn retired_type_warns_but_never_fails() {
    let retired = Version::release(&cage()).refresh(None);
    let checked = retired.check(&json!({"size": 1}), &Settings { strict: true, ..Settings::default() });
    assert!(
        checked.failures.is_empty() && checked.warnings.concat().contains("has left Cloud Control's schemas"),
        "{checked:?}"
    );
}

#[test]
fn marks_and_limits_follow_aws_where_cfn_lint_differs() {
    let resource = |token: &str| generated::resource(&format!("aws-native:{token}")).unwrap();
    let tables = |name: &str| json!({"schema": {"referencedTables": [name]}});
    let fips = |is_on: bool| json!({"managedInstancesProvider": {"instanceLaunchTemplate": {"fipsEnabled": is_on}}});
    for (token, old, new) in
        [("cleanrooms:AnalysisTemplate", tables("a"), tables("b")), ("ecs:CapacityProvider", fips(true), fips(false))]
    {
        let replaces = |recorded: &Json, news: &Json| {
            let (olds, news) = (state(old.clone(), recorded.clone()), props(news.clone()));
            let request = DiffRequest {
                id: "a".to_owned(),
                urn: urn("a"),
                olds,
                news,
                old_inputs: None,
                ignore_changes: Vec::new(),
            };
            !diff(resource(token), &request).replaces.is_empty()
        };

        // An unchanged program keeps its resource, whether it sets the value or AWS has filled it in.
        assert_eq!(
            [replaces(&old, &new), replaces(&old, &old), replaces(&json!({}), &json!({}))],
            [true, false, false],
            "{token}"
        );
    }

    let news = props(json!({"name": "app", "engineType": "microfocus", "definition": {"content": "a".repeat(7000)}}));
    let mut request = CheckRequest { urn: urn("a"), olds: None, news, random_seed: vec![0; 32], naming: None };
    let schema = crate::support::calls::embedded_schema("AWS::M2::Application").and_then(|text| Schema::parse(&text));
    let schema = schema.map(std::sync::Arc::new);
    let checked = Lifecycle::new(resource("m2:Application"), &schema, None)
        .check(&mut request, &Settings::default(), None)
        .unwrap();
    assert!(schema.is_some() && checked.warnings.is_empty() && checked.failures.is_empty(), "{:?}", checked.warnings);
}

/// Makes one random edit of the kinds that real refreshes have.
fn mutate(document: &mut Json, rng: &mut Random) {
    let (parent, path, name) = *rng.pick(&[
        ("", "", "Name"),
        ("", "", "Size"),
        ("", "", "Note"),
        ("", "", "Policy"),
        ("", "", "Lock"),
        ("", "", "Animals"),
        ("", "", "Tags"),
        ("/definitions/Lock", "Lock/", "Code"),
        ("/definitions/Lock", "Spares/*/", "Depth"),
        ("/definitions/Lock", "Lock/", "Mode"),
        ("/definitions/Tag", "Tags/*/", "Value"),
    ]);
    let pointer = format!("/properties/{path}{name}");

    let toggle = |list: &mut Json, entry: &str| {
        let mut entries = list.as_array().cloned().unwrap_or_default();
        if entries.extract_if(.., |it| it == entry).count() == 0 {
            entries.push(entry.into());
        }
        *list = entries.into();
    };
    let keywords = json!([
        {"maxLength": 2}, {"maxLength": 40}, {"minLength": 3}, {"maximum": 2}, {"maximum": 99}, {"minimum": 2}, {"maxItems": 1},
        {"pattern": "^a"}, {"enum": ["OPEN"]}, {"enum": ["OPEN", "SHUT", "AJAR"]}, {"insertionOrder": false}, {"uniqueItems": true},
        {"default": "a"}, {"type": "integer"}, {"type": "string"}, {"const": "a"}, {"multipleOf": 2}, {"minProperties": 2},
        {"items": {"type": "string", "maxLength": 3}}, {"not": {"enum": ["a"]}},
    ]);

    match rng.below(16) {
        0 => remove(document, &format!("{parent}/properties"), name),
        1 | 2 => toggle(&mut document.pointer_mut(parent).unwrap()["required"], name),
        3 | 4 => {
            let lists = [
                "createOnlyProperties",
                "conditionalCreateOnlyProperties",
                "readOnlyProperties",
                "writeOnlyProperties",
            ];
            toggle(&mut document[*rng.pick(&lists)], &pointer);
        }
        5 => remove(document, "/handlers", if rng.once_in(2) { "update" } else { "list" }),
        6 => document["tagging"] = json!({"tagProperty": pointer, "tagUpdatable": rng.once_in(2)}),
        7 => document["propertyTransform"] = json!({pointer: format!("$lowercase({name})")}),
        8 => document.pointer_mut(parent).unwrap()["dependencies"] = json!({name: ["Note", "Depth"]}),
        9 => document.pointer_mut(parent).unwrap()["properties"]["Extra"] = json!({"type": "string"}),
        10 => document["replacementStrategy"] = json!(rng.pick(&["create_then_delete", "delete_then_create"])),
        _ => {
            let keyword = rng.pick(keywords.as_array().unwrap()).as_object().unwrap().clone();
            let node = document.pointer_mut(&format!("{parent}/properties/{name}")).and_then(Json::as_object_mut);
            node.into_iter().for_each(|node| node.extend(keyword.clone()));
        }
    }
}

mod slow {
    use super::*;

    #[test]
    fn report_names_every_resource_that_behaves_differently() {
        let lock = |code: &str, depth: f64, mode: &str| json!({"code": code, "depth": depth, "mode": mode});
        let inputs = [
            json!({"size": 1}),
            json!({"name": "a", "size": 3, "note": "a", "lock": {"code": "a"}, "animals": ["owl", "wolf"], "policy": {"A": 1}}),
            json!({"name": "Den", "size": 4, "note": "A", "lock": lock("bcd", 1.5, "SHUT"), "animals": ["wolf", "owl", "owl"]}),
            json!({"size": 20, "spares": [lock("a", 3.0, "AJAR")], "tags": [{"key": "a"}], "extra": "a"}),
            json!({"size": 2, "spares": [lock("a", 1.0, "OPEN")], "tags": [{"key": "a", "value": "bcd"}]}),
        ];

        let (mut different, mut harmful) = (0, 0);
        for seed in 0..300 {
            let (rng, mut document) = (&mut Random::new(seed), cage());
            // The second refresh starts from a state that already preserves something.
            let mut old = Version::release(&document);
            for _ in 0..2 {
                (0..=rng.below(2)).for_each(|_| mutate(&mut document, rng));
                let new = old.refresh(Some(&document));
                let (review, before, after) = (old.review(&new), old.observe(&inputs), new.observe(&inputs));
                let risks = [review.lines(Impact::Breaking), review.deployment_lines()].concat();
                let context = || format!("seed {seed}:\n{}\n{document}\n{}", old.document, review.markdown());

                if before != after {
                    let names_cage =
                        |line: &String| line.strip_prefix(CAGE).is_some_and(|rest| rest.starts_with(['.', ':']));
                    assert!(risks.iter().chain(&review.lines(Impact::Compatible)).any(names_cage), "{}", context());
                    different += 1;
                }
                if let Some(pair) = before.iter().zip(&after).find(|(old, new)| old.is_harmless && !new.is_harmless) {
                    assert!(!risks.is_empty(), "{pair:?} is listed as compatible; {}", context());
                    harmful += 1;
                }
                old = new;
            }
        }

        assert!(different > 300 && harmful > 150, "{different} refreshes changed something, {harmful} for the worse");
    }
}
