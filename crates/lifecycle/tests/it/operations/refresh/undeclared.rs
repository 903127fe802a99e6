//! A refresh keeps the stored inputs that only a provider with newer schemas declares.

use metadata::model::Type::{self, Integer, String as Text};
use metadata::view::Resource;
use serde_json::{Value as Json, json};

use crate::operations::fake_cloud::FakeCloud;
use crate::operations::models::*;
use crate::operations::values::{props, state, urn, val};
use crate::support::record::Record;
use crate::support::stored::checkpoint;

/// The newer type also has `glow`, at every depth, and `seed`, which is write-only and create-only.
fn lantern(is_newer: bool) -> Resource {
    resource(|model| {
        let with_newer = |mut properties: Vec<_>| {
            properties.extend(["glow", "seed"].map(|name| prop(name, Text)).into_iter().filter(|_| is_newer));
            properties
        };
        let wick = object(model, with_newer(vec![prop("name", Text), prop("length", Integer)]));
        let arms = ["oil", "gas"].map(|name| object(model, with_newer(vec![required(name, Text)])));
        let frame = object(model, [prop("wick", wick.clone())]);
        model.properties = with_newer(vec![
            prop("size", Integer),
            prop("wick", wick.clone()),
            prop("frame", frame),
            prop("spares", list(wick.clone())),
            prop("rooms", map(wick)),
            prop("fuel", Type::Union(arms.into())),
        ]);
        if is_newer {
            model.write_only = paths(&["frame/wick/seed", "seed", "spares/*/seed", "wick/seed"]);
            model.create_only = model.write_only.clone();
        }
    })
}

/// The Go provider's outputs repeat the inputs, also the write-only ones.
fn deployed(inputs: &Json) -> Record {
    Record::new(lantern(false), urn("thing"), "id-1", state(inputs.clone(), inputs.clone()))
}

/// The inputs as AWS returns them.
fn model(inputs: &Json) -> Json {
    match inputs {
        Json::Object(members) if members.contains_key("$secret") => model(&members["$secret"]),
        Json::Object(members) => {
            let readable = members.iter().filter(|(name, _)| *name != "seed");
            let readable = readable.map(|(name, member)| (prop(name, Text).cfn_name, model(member)));
            readable.filter(|(_, member)| *member != json!({})).collect()
        }
        Json::Array(items) => items.iter().map(model).collect(),
        scalar => scalar.clone(),
    }
}

/// Refreshes twice. Returns the record, and the changes that the engine shows for the first refresh.
async fn refreshed(inputs: &Json, live: Json, expected: &Json) -> (Record, Vec<String>) {
    let (mut record, cloud) = (deployed(inputs), FakeCloud::holding(live));
    record.refresh(&cloud).await;
    assert_eq!(record.engine_inputs, Some(props(expected.clone())));
    assert_eq!(record.inputs(), props(expected.clone()));

    let mut again = record.clone();
    again.refresh(&cloud).await;
    // That record may now say that a kept value differs from its output.
    again.state.retain(|key, _| key != "__lastWrite" || record.state.contains_key(key));
    assert_eq!((&again.state, &again.engine_inputs), (&record.state, &record.engine_inputs), "{inputs}");
    let changes = record.plan(&props(inputs.clone()));
    (record, changes)
}

#[tokio::test]
async fn undeclared_inputs_stay_at_any_depth_and_the_newer_provider_plans_nothing() {
    for inputs in [
        json!({"size": 1, "glow": "warm", "seed": {"$secret": "s"}}),
        json!({"seed": "s"}),
        json!({"wick": {"length": 1, "glow": {"$secret": "warm"}, "seed": "s"}}),
        json!({"wick": {"$secret": {"length": 1, "seed": "s"}}}),
        json!({"size": 1, "frame": {"wick": {"seed": "s"}}}),
        json!({"spares": [{"length": 1, "glow": "a"}, {"length": 1, "glow": "b"}, {"glow": "c"}, {"name": "d", "seed": "s"}]}),
        json!({"rooms": {"Hall": {"length": 1, "glow": "a"}, "Attic": {"glow": "b"}}}),
        json!({"fuel": {"oil": "olive", "glow": "a"}}),
    ] {
        let (mut record, changes) = refreshed(&inputs, model(&inputs), &inputs).await;
        assert_eq!(changes, [""; 0], "{inputs}");
        let mut outputs = record.state.clone();
        outputs.retain(|name, _| !name.starts_with("__"));
        assert_eq!(outputs, props(inputs.clone()));

        record.resource_type = lantern(true).into();
        let diff = record.diff(&props(inputs.clone()));
        assert!(diff.detailed.is_empty() && diff.replaces.is_empty(), "{inputs}: {diff:?}");
    }
}

#[tokio::test]
async fn only_the_drift_of_declared_inputs_is_reported() {
    let inputs =
        json!({"size": 1, "glow": "warm", "wick": {"length": 1, "seed": "s"}, "fuel": {"oil": "a", "glow": "a"}});
    let live = json!({"Size": 2, "Glow": "cold", "Wick": {"Length": 2}, "Fuel": {"Oil": "a", "Glow": "b"}});
    let expected = json!({"size": 2, "glow": "warm", "wick": {"length": 2, "seed": "s"}, "fuel": inputs["fuel"]});
    let (record, changes) = refreshed(&inputs, live, &expected).await;
    assert_eq!(changes, ["Update size", "Update wick.length"]);
    assert_eq!(record.state["glow"], val(json!("cold")));
}

#[test]
fn edit_of_an_undeclared_input_is_still_a_difference() {
    let record = deployed(&json!({"size": 1, "glow": "warm"}));
    assert_eq!(record.plan(&props(json!({"size": 2, "glow": "warm"}))), ["Update size"]);
    assert_eq!(record.plan(&props(json!({"size": 1, "glow": "cold"}))), ["Add glow"]);
}

#[tokio::test]
async fn property_that_only_aws_has_stays_out_of_the_inputs() {
    let inputs = json!({"seed": "s", "wick": {"length": 1}, "spares": [{"name": "a"}]});
    let spares = json!([{"Name": "a", "Glow": "a"}, {"Name": "b", "Glow": "b"}]);
    let live = json!({"Glow": "warm", "Wick": {"Length": 1, "Glow": "warm"}, "Spares": spares});
    let expected = json!({"seed": "s", "wick": {"length": 1}, "spares": [{"name": "a"}, {"name": "b"}]});
    let (mut record, _) = refreshed(&inputs, live, &expected).await;

    // It leaves the outputs when AWS drops it.
    record.refresh(&FakeCloud::holding(model(&inputs))).await;
    assert_eq!((record.state.get("glow"), &record.state["wick"]), (None, &val(json!({"length": 1}))));
}

#[tokio::test]
async fn value_stays_with_its_element_and_goes_with_what_aws_has_removed() {
    let [a, b] = ["a", "b"].map(|name| json!({"name": name, "length": 1, "seed": name}));
    let inputs = json!({"spares": [a, b], "wick": a, "fuel": {"oil": "olive", "glow": "a"}, "rooms": {"Hall": a}});
    let live = json!({
        "Spares": [{"Name": "c", "Length": 1}, {"Name": "d"}, {"Name": "b", "Length": 2}],
        "Fuel": {"Gas": "butane"},
        "Rooms": {"Attic": {"Name": "a"}},
    });
    let expected = json!({
        "spares": [{"name": "c", "length": 1}, {"name": "d"}, {"name": "b", "length": 2, "seed": "b"}],
        "fuel": {"gas": "butane"},
        "rooms": {"Attic": {"name": "a"}},
    });
    refreshed(&inputs, live, &expected).await;
}

#[tokio::test]
async fn output_gets_the_mark_of_its_input() {
    let inputs = json!({"size": 1, "glow": {"$secret": "warm"}, "wick": {"glow": {"$secret": "dim"}}});
    let mut record = Record::new(lantern(false), urn("thing"), "id-1", state(json!({"size": 1}), inputs.clone()));
    record.refresh(&FakeCloud::holding(model(&inputs))).await;
    assert_eq!(
        [&record.state["glow"], &record.state["wick"]],
        [&val(inputs["glow"].clone()), &val(inputs["wick"].clone())]
    );
}

#[tokio::test]
async fn input_that_the_program_has_dropped_plans_nothing_and_stays_only_in_the_checkpoint() {
    let (inputs, program) = (json!({"size": 1, "glow": "warm"}), props(json!({"size": 1})));
    let mut record = deployed(&inputs);
    assert_eq!(record.plan(&program), [""; 0]);
    record.skip_update(&program);
    record.refresh(&FakeCloud::holding(model(&inputs))).await;
    assert_eq!(record.engine_inputs, Some(program));
    assert_eq!(checkpoint::inputs(&record.state), Some(&props(inputs)));
}

#[tokio::test]
async fn state_without_a_checkpoint_keeps_the_engines_inputs() {
    let inputs = json!({"size": 1, "seed": "s"});
    let mut record = Record::new(lantern(false), urn("thing"), "id-1", props(json!({"size": 1})));
    record.engine_inputs = Some(props(inputs.clone()));
    record.refresh(&FakeCloud::holding(model(&inputs))).await;
    assert_eq!(record.inputs(), props(inputs));
    assert_eq!(record.engine_inputs, Some(record.inputs()));
    // The newer provider would take an output that AWS never returns for a removed value.
    assert_eq!(record.state.get("seed"), None);
}
