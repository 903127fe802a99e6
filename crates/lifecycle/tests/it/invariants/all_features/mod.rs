//! The invariants on one type that uses every feature, with inputs that proptest shrinks.

use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use value::Value;

use super::driver::Driver;
use super::holds;
use crate::support::values::props;
use values::{inputs, normalize, permuted, secret_inputs, text, thing};

mod values;

fn driver() -> Driver {
    Driver::of(thing())
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: 300,
        failure_persistence: None,
        rng_seed: RngSeed::Fixed(1),
        ..ProptestConfig::default()
    })]

    #[test]
    fn check_is_idempotent(inputs in secret_inputs()) {
        holds::check_is_idempotent(&driver(), inputs).unwrap();
    }

    #[test]
    fn unchanged_resource_has_no_diff(inputs in secret_inputs()) {
        holds::unchanged_resource_has_no_diff(&driver(), &inputs).unwrap();
    }

    #[test]
    fn refresh_is_idempotent_after_drift(inputs in secret_inputs(), other in inputs()) {
        holds::refresh_is_idempotent_after_drift(&driver(), &inputs, &props(other)).unwrap();
    }

    #[test]
    fn conversion_round_trips(inputs in inputs()) {
        holds::conversion_round_trips(thing(), props(inputs)).unwrap();
    }

    #[test]
    fn secrets_never_appear_in_plaintext(inputs in secret_inputs(), news in secret_inputs()) {
        holds::secrets_never_appear_in_plaintext(&driver(), &inputs, Some(news)).unwrap();
    }

    #[test]
    fn patch_produces_the_desired_model(old in inputs(), new in inputs()) {
        let driver = driver();
        let new = props(new);
        holds::patch_produces_the_desired_model(&driver, &props(old), new.clone()).unwrap();
        let mut model = driver.cloud.model();
        let mut wanted = holds::model_of(thing(), &new).unwrap();
        // Removing only a write-only value sends no patch, so the value remains.
        for pointer in ["/Password", "/Nested/Hidden"] {
            if model.pointer(pointer).is_some() && wanted.pointer(pointer).is_none() {
                prop_assert!(driver.cloud.patches().is_empty(), "a removed write-only value remains: {}", model);
            }
        }
        // Unlike the driver, this also compares nested empty values.
        normalize(&mut model);
        normalize(&mut wanted);
        prop_assert_eq!(model, wanted);
    }

    #[test]
    fn update_needs_no_engine_inputs(old in inputs(), new in inputs()) {
        holds::update_needs_no_engine_inputs(thing(), &props(old), props(new)).unwrap();
    }

    #[test]
    fn order_of_sets_never_matters(inputs in secret_inputs(), text in text()) {
        let driver = driver();
        let mut news = permuted(&inputs);
        let state = holds::order_of_sets_never_matters(&driver, &inputs, &news).unwrap();
        news.insert("text".to_owned(), Value::String(format!("{}!", text.as_str().unwrap())));
        driver.updated(&state, &news);
        let patch = driver.cloud.patches().pop().unwrap();
        let resends = ["/Text", "/Password", "/Nested", "/Nested/Hidden"];
        let mut paths = patch.as_array().unwrap().iter().map(|operation| operation["path"].as_str().unwrap());
        prop_assert!(paths.all(|path| resends.contains(&path)), "{patch}");
    }
}
