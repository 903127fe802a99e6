//! Validates a minimal state of every type with a create handler. With `EMULATOR_FIGURES` set (`make emulator-types`),
//! also prints time and memory use.

#![allow(
    clippy::unwrap_used,
    clippy::print_stderr,
    clippy::disallowed_methods,
    reason = "tests may panic, print and read the environment"
)]

use std::time::{Duration, Instant, SystemTime};

use serde_json::Value;

use super::Validator;
use crate::api::scope::Scope;
use crate::config::service_data::ServiceData;
use crate::model::synthesize::context::Context;
use crate::model::synthesize::sample::{Size, sample};
use crate::schema::library::SchemaSource;
use crate::schema::patterns::Patterns;
use crate::schema::{Handler, Library};

/// Validations per measurement.
const REPEATS: u32 = 5;

#[test]
fn minimal_states_of_all_types_are_valid() {
    let start = Instant::now();
    let library = Library::load(&SchemaSource::Embedded).expect("run `make generate` first");
    let load_time = start.elapsed();
    let (service_data, scope, patterns) =
        (ServiceData::load().unwrap(), Scope::new("123456789012", "us-east-1"), Patterns::default());
    let generate = |type_name: &str| {
        let resource = library.get(type_name).unwrap();
        let context = Context::new(&service_data, &scope, type_name, (0, &Value::Null, 0), SystemTime::UNIX_EPOCH);
        let state = resource.has(Handler::Create).then(|| sample(&resource, &patterns, &context, Size::Minimal));
        (resource.clone(), state)
    };
    let first_use = Instant::now();
    generate("AWS::QuickSight::Dashboard");
    let first_use_time = first_use.elapsed();
    let mut times = Vec::new();
    for type_name in library.type_names() {
        let (resource, Some(state)) = generate(type_name) else { continue };
        let state = state.unwrap_or_else(|| panic!("{type_name}: no state was found that the schema accepts"));
        let validator = Validator::of_requests(&resource, &patterns);
        assert_eq!(validator.model(&state), Ok(()), "{type_name}");
        let start = Instant::now();
        for _ in 0..REPEATS {
            assert!(validator.model(&state).is_ok());
        }
        times.push(start.elapsed() / REPEATS);
    }
    times.sort();
    if std::env::var_os("EMULATOR_FIGURES").is_some() {
        let millis = |time: Duration| time.as_secs_f64() * 1_000.0;
        eprintln!("loading the bundle: {:.1} ms", millis(load_time));
        eprintln!(
            "first use of AWS::QuickSight::Dashboard, including state generation: {:.1} ms",
            millis(first_use_time)
        );
        let at = |share: f64| millis(times[((times.len() - 1) as f64 * share) as usize]);
        eprintln!(
            "validating the smallest state of {} types: median {:.4} ms, p99 {:.4} ms, longest {:.3} ms",
            times.len(),
            at(0.5),
            at(0.99),
            at(1.0)
        );
        let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
        status.lines().filter(|line| line.starts_with("VmRSS")).for_each(|line| {
            eprintln!(
                "memory with every schema read and every pattern compiled: {}",
                line.trim_start_matches("VmRSS:").trim()
            );
        });
    }
}
