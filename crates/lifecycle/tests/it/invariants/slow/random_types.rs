//! Invariants over seeded random types and values. `RANDOM_TYPES=N` sets the number of types (default 400). Failures
//! report the seed and sample number.

use std::cell::Cell;
use std::collections::BTreeMap;

use serde_json::Value as Json;
use value::{Map, Value};

use crate::invariants::driver::{Driver, same, with_secrets};
use crate::invariants::holds;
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

#[test]
fn check_is_idempotent() {
    for_random_types(|case, number| {
        holds::check_is_idempotent(&Driver::of(case.resource), secret_inputs(case, number))
    });
}

#[test]
fn unchanged_resource_has_no_diff() {
    for_random_types(|case, number| {
        holds::unchanged_resource_has_no_diff(&Driver::of(case.resource), &secret_inputs(case, number))
    });
}

#[test]
fn refresh_is_idempotent_after_drift() {
    for_random_types(|case, number| {
        let drifted = props(&case.inputs(number + VALUES));
        holds::refresh_is_idempotent_after_drift(&Driver::of(case.resource), &secret_inputs(case, number), &drifted)
    });
}

#[test]
fn conversion_round_trips() {
    for_random_types(|case, number| holds::conversion_round_trips(case.resource, props(&case.inputs(number))));
}

#[test]
fn secrets_never_appear_in_plaintext() {
    for_random_types(|case, number| {
        let news = Some(secret_inputs(case, number + VALUES));
        holds::secrets_never_appear_in_plaintext(&Driver::of(case.resource), &secret_inputs(case, number), news)
    });
}

#[test]
fn patch_produces_the_desired_model() {
    for_random_types(|case, number| {
        let driver = Driver::of(case.resource);
        let old = props(&case.inputs(number));
        let (state, new) =
            holds::patch_produces_the_desired_model(&driver, &old, props(&case.inputs(number + VALUES)))?;
        // A second update sends nothing.
        let before = driver.cloud.patches().len();
        driver.updated(&state, &new);
        same("further patches", driver.cloud.patches().len(), before)
    });
}

#[test]
fn order_of_sets_never_matters() {
    for_random_types(|case, number| {
        let driver = Driver::of(case.resource);
        let inputs = secret_inputs(case, number);
        holds::order_of_sets_never_matters(&driver, &inputs, &driver.permuted(&inputs)).map(drop)
    });
}

#[test]
fn suppressed_edit_replaces_nothing() {
    let replacements = Cell::new(0);
    for_random_types(|case, number| {
        let [old, new] = [number, number + VALUES].map(|number| props(&case.inputs(number)));
        let replaces = holds::suppressed_edit_replaces_nothing(&Driver::of(case.resource), &old, &new)?;
        replacements.set(replacements.get() + usize::from(replaces));
        Ok(())
    });
    assert!(replacements.get() > 0, "no edit changes a create-only value");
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
