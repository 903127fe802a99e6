//! The state is that of a failed run which renamed the table `orders` and the function `worker`.

use super::*;

const DAY: u64 = 24 * 60 * 60;
const REFRESH: &str = "to return to orders, revert the program and run `pulumi up --refresh --stack dev`";
const IMPORT: &str = "to return to orders, revert the program and set the resource option `import: orders`";

/// `State::set` edits the current record, which comes first.
fn renamed() -> State {
    State::read("../release-1.85.1009/renamed/state")
}

fn old_table(state: &mut State) -> &mut Json {
    state.resources().iter_mut().find(|it| it["id"] == "orders" && it["delete"] == true).unwrap()
}

/// The sorted steps for the old tables, this many days after the run.
fn steps(state: &State, days: u64) -> Vec<String> {
    let records = Records::parse(state.0.to_string().as_bytes()).unwrap();
    let now = records.current().filter_map(Record::created).max().unwrap() + Duration::from_secs(days * DAY);
    let found = state.findings(Context { pulumi: Pulumi::for_stack(Some("dev")), now, ..DEPLOYED });
    let tables = found.iter().filter(|it| it.kind == Kind::OldResource && it.line.starts_with("\"table\""));
    let mut steps = Vec::from_iter(tables.map(|it| it.line.split_once("): ").unwrap().1.to_owned()));
    steps.sort();
    steps
}

#[track_caller]
fn check(state: &State, days: u64, expected: &[&str]) {
    let steps = steps(state, days);
    let is_expected = steps.len() == expected.len() && steps.iter().zip(expected).all(|(a, b)| a.starts_with(b));
    assert!(is_expected, "{steps:#?}");
}

#[test]
fn revert_is_the_step_while_the_current_record_remembers_the_old_one() {
    assert_eq!(renamed().names(Kind::OldResource), ["function", "table"]);
    check(&renamed(), 29, &[REFRESH]);
    check(&renamed(), 31, &[IMPORT]);

    let mut state = renamed();
    state.resource("table")["outputs"].as_object_mut().unwrap().remove("__previous");
    check(&state, 0, &[IMPORT]);
    state.resources().retain(|it| it["id"] != "orders-v2");
    check(&state, 0, &[IMPORT]);
}

#[test]
fn forced_replacement_is_not_remembered_although_an_earlier_one_is() {
    let mut state = renamed().set("table", "/inputs/tableName", json!("table-0a1b2c3"));
    check(&state, 0, &[REFRESH]);

    let mut forced = state.resource("table").clone();
    (forced["id"], forced["delete"]) = (json!("table-4d5e6f7"), json!(true));
    forced["inputs"]["tableName"] = forced["id"].clone();
    state.resources().push(forced);
    check(&state, 0, &[REFRESH, "to return to table-4d5e6f7, revert the program and set the resource option"]);
}

#[test]
fn record_with_the_current_id_needs_a_step_only_in_another_region() {
    let state = renamed().set("table", "/id", json!("orders"));
    check(&state, 0, &["the old record is of the current resource, so it needs no step"]);
    let moved = state.set("table", "/outputs/__region", json!("eu-west-2"));
    check(&moved, 0, &["to return to orders, set the provider's region to eu-west-1, revert the program and set the"]);
    assert!(steps(&moved, 0)[0].contains("TableName"));
}

#[test]
fn secret_name_is_not_printed() {
    let mut state = renamed();
    old_table(&mut state)["inputs"]["tableName"] = secret();
    for days in [0, 31] {
        check(&state, days, &["to return to the old resource, revert"]);
        assert!(!steps(&state, days)[0].contains("orders"));
    }
}

#[test]
fn resource_of_another_provider_is_listed_only_if_this_plugin_serves_its_package() {
    let mut state = State(renamed().0.to_string().replace("aws-native:dynamodb", "acme:dynamodb").parse().unwrap());
    check(&state, 0, &[]);
    let provider = state.resources().iter_mut().find(|it| it["type"] == "pulumi:providers:aws-native").unwrap();
    provider["inputs"]["__internal"] = json!({"name": "aws-native"});
    check(&state, 0, &[IMPORT]);
}

#[test]
fn every_old_record_is_listed() {
    let mut state = renamed();
    let old = old_table(&mut state).clone();
    state.resources().extend((0..2000).map(|index| {
        let mut record = old.clone();
        record["id"] = format!("orders-{index:04}").into();
        record
    }));
    assert_eq!(steps(&state, 0).iter().filter(|step| step.contains("`import: orders")).count(), 2001);
}

#[test]
fn consent_is_reported_while_its_record_is_in_the_state() {
    use aws::config::consent::{self, Consents};

    let mut state = renamed();
    let old = old_table(&mut state).clone();
    let urn = value::Urn::parse(old["urn"].as_str().unwrap()).unwrap();
    let digest = consent::of_record(&urn, "orders", old["outputs"]["__created"].as_f64());
    let consents = Consents::from_iter([(consent::key(&urn), consent::format("orders", &[&digest]))]);
    let context = Context { consents: Some(&consents), ..DEPLOYED };
    assert_eq!(state.names_in(context, Kind::UnusedConsent), ["table"]);

    state.resources().retain(|it| *it != old);
    assert_eq!(state.names_in(context, Kind::UnusedConsent), NONE);
}
