//! Invariants over seeded random types and values. `RANDOM_TYPES=N` sets the number of types (default 400). Failures
//! report the seed and sample number.

use std::collections::BTreeMap;

use provider::model::convert::{from_cfn, to_cfn};
use provider::model::place::Object;
use serde_json::Value as Json;
use value::{Map, Value};

use crate::invariants::driver::{Driver, hidden, same, with_secrets};
use crate::invariants::random::{Case, NAME};
use crate::support::rng::Random;

/// Samples per type.
const VALUES: u64 = 8;

fn props(json: &Json) -> Map {
    match value::json::from_json(json) {
        Value::Object(props) => props,
        other => panic!("expected an object, found {}", other.type_name()),
    }
}

/// Inputs with some values secret.
fn secret_inputs(case: &Case, number: u64) -> Map {
    let mut random = Random::new(number);
    let (mut inputs, mut count) = (props(&case.inputs(number)), number as usize * 1000);
    for (name, value) in &mut inputs {
        if name != NAME {
            with_secrets(value, &mut random, &mut count);
        }
    }
    inputs
}

/// Checks a property for every type and sample.
#[track_caller]
fn for_random_types(verify: impl Fn(&Case, u64) -> Result<(), String>) {
    #[allow(clippy::disallowed_methods, reason = "the environment sets the number of cases")]
    let types = std::env::var("RANDOM_TYPES").ok().map_or(400, |text| text.parse().unwrap());
    let mut problems = Vec::new();
    for seed in 0..types {
        let case = Case::new(seed);
        for number in 0..VALUES {
            problems
                .extend(verify(&case, number).err().map(|problem| format!("seed {seed}, value {number}: {problem}")));
        }
    }
    assert!(problems.is_empty(), "{} times:\n{}", problems.len(), problems[..problems.len().min(5)].join("\n"));
}

fn desired(case: &Case, inputs: &Map) -> Json {
    to_cfn(inputs, Object::of(case.resource)).unwrap()
}

#[test]
fn invariant_1_check_is_idempotent() {
    for_random_types(|case, number| {
        let driver = Driver::of(case.resource);
        let once = driver.checked(secret_inputs(case, number))?;
        same("checked again", driver.checked(once.clone())?, once)
    });
}

#[test]
fn invariants_2_3_4_unchanged_resource_has_no_diff() {
    for_random_types(|case, number| {
        let driver = Driver::of(case.resource);
        let inputs = secret_inputs(case, number);
        let state = driver.created(&inputs);
        same("after create", driver.changes(&state, &inputs), Vec::new())?;
        let (first, read) = driver.refreshed(&state);
        same("inputs read", &read, &inputs)?;
        same("after refresh", driver.changes(&first, &inputs), Vec::new())?;
        same("refreshed again", &driver.refreshed(&first).0, &first)
    });
}

#[test]
fn invariant_4_refresh_is_idempotent_after_drift() {
    for_random_types(|case, number| {
        let driver = Driver::of(case.resource);
        let state = driver.created(&secret_inputs(case, number));
        driver.cloud.set(desired(case, &props(&case.inputs(number + VALUES))));
        let (first, _) = driver.refreshed(&state);
        let (mut last, _) = driver.refreshed(&first);
        same("the second refresh", &last, &first)?;
        for _ in 2..10 {
            last = driver.refreshed(&last).0;
        }
        same("the tenth refresh", &last, &first)
    });
}

#[test]
fn invariant_5_conversion_round_trips() {
    for_random_types(|case, number| {
        let inputs = props(&case.inputs(number));
        let model = desired(case, &inputs);
        same("there and back", from_cfn(&model, case.resource.properties()).unwrap(), inputs)
    });
}

#[test]
fn invariant_6_secrets_never_appear_in_plaintext() {
    for_random_types(|case, number| {
        let driver = Driver::of(case.resource);
        let (inputs, news) = (secret_inputs(case, number), secret_inputs(case, number + VALUES));
        let state = driver.created(&inputs);
        hidden(&state, &inputs)?;
        let (state, read) = driver.refreshed(&state);
        hidden(&state, &inputs)?;
        hidden(&read, &inputs)?;
        let news = driver.without_replacement(&state, &inputs, news);
        let state = driver.updated(&state, &news);
        hidden(&state, &news)?;
        let (state, read) = driver.refreshed(&state);
        hidden(&state, &news)?;
        hidden(&read, &news)
    });
}

#[test]
fn invariant_7_patch_produces_the_desired_model() {
    for_random_types(|case, number| {
        let driver = Driver::of(case.resource);
        let (old, new) = (props(&case.inputs(number)), props(&case.inputs(number + VALUES)));
        let state = driver.created(&old);
        let new = driver.without_replacement(&state, &old, new);
        let state = driver.updated(&state, &new);
        same("after the update", driver.changes(&state, &new), Vec::new())?;
        same("the model", driver.normalized(&driver.cloud.model()), driver.normalized(&desired(case, &new)))?;
        // A second update sends nothing.
        let before = driver.cloud.patches().len();
        driver.updated(&state, &new);
        same("further patches", driver.cloud.patches().len(), before)
    });
}

#[test]
fn invariant_8_order_of_sets_never_matters() {
    for_random_types(|case, number| {
        let driver = Driver::of(case.resource);
        let inputs = secret_inputs(case, number);
        let state = driver.created(&inputs);
        let reversed = driver.permuted(&inputs);
        same("another order", driver.changes(&state, &reversed), Vec::new())?;
        driver.cloud.set(desired(case, &reversed));
        let (state, read) = driver.refreshed(&state);
        same("inputs read", &read, &inputs)?;
        driver.updated(&state, &reversed);
        same("patches", driver.cloud.patches(), Vec::new())
    });
}

/// Guards against a generator that produces only trivial types.
#[test]
fn random_types_cover_all_features() {
    let mut met: BTreeMap<&str, usize> = BTreeMap::new();
    let mut meet = |what, there: bool| *met.entry(what).or_default() += usize::from(there);
    for seed in 0..100 {
        let case = Case::new(seed);
        let below = |paths: &[String]| paths.iter().any(|path| path.contains('/'));
        meet("write-only", below(&case.model.write_only));
        meet("create-only", below(&case.model.create_only));
        meet("read-only", below(&case.model.read_only));
        meet("unordered", below(&case.model.unordered));
        meet("tags", case.model.tags.is_some());
        let inputs = secret_inputs(&case, seed);
        meet("secrets", Value::Object(inputs.clone()).contains_secret());
        let driver = Driver::of(case.resource);
        meet("sets that can be turned", driver.permuted(&inputs) != inputs);
        let state = driver.created(&inputs);
        let news = driver.without_replacement(&state, &inputs, secret_inputs(&case, seed + 1));
        driver.updated(&state, &news);
        meet("patches", !driver.cloud.patches().is_empty());
    }
    assert!(met.values().all(|count| *count >= 12), "{met:?}");
}
