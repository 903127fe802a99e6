//! A soak test: retrying clients create, update and delete resources under fault injection. At the end, the emulator
//! must contain exactly the resources that the clients expect.

mod calls;
mod client;
mod kind;

use std::collections::BTreeMap;
use std::fmt;
use std::time::{Duration, Instant};

use anyhow::{Result, bail, ensure};
use serde_json::Value as Json;

use self::client::Client;
use self::kind::KINDS;
use crate::harness::cloud::Cloud;

/// The result of a soak test.
#[derive(Debug, Default)]
pub struct Outcome {
    /// Successful operations.
    pub operations: usize,
    /// Retried calls and operations.
    pub repeated: usize,
    /// Resources that failed creates left behind; their clients removed them.
    pub remnants: usize,
    /// Resources at the end.
    pub held: usize,
    /// How often each rule fired.
    pub fired: BTreeMap<String, u64>,
}

impl fmt::Display for Outcome {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{} operations, {} retries, {} partial creates removed, {} resources at the end;",
            self.operations, self.repeated, self.remnants, self.held
        )?;
        self.fired.iter().try_for_each(|(rule, count)| write!(f, " {rule} {count}"))
    }
}

/// Runs `clients` for `duration`. Fails on a non-retryable error or an unexpected final state.
pub fn soak(profile: &str, seed: u64, clients: u64, duration: Duration) -> Result<Outcome> {
    let cloud = Cloud::start_with(profile, seed)?;
    let until = Instant::now() + duration;
    let client = |index: u64| Client::new(cloud.url(), seed, index).work(until);
    let ended: Vec<Result<Client>> = std::thread::scope(|scope| {
        let running: Vec<_> = (0..clients).map(|index| scope.spawn(move || client(index))).collect();
        let join = |handle: std::thread::ScopedJoinHandle<'_, Result<Client>>| {
            handle.join().unwrap_or_else(|_| bail!("a client panicked"))
        };
        running.into_iter().map(join).collect()
    });
    let mut outcome = Outcome::default();
    let mut expected = BTreeMap::new();
    for client in ended {
        let client = client?;
        outcome.operations += client.operations;
        outcome.repeated += client.repeated;
        outcome.remnants += client.remnants;
        expected.extend(
            client
                .held
                .into_iter()
                .map(|(identifier, (kind, value))| ((KINDS[kind].type_name.to_owned(), identifier), value)),
        );
    }
    let mut actual = BTreeMap::new();
    for kind in &KINDS {
        for (identifier, model) in cloud.resources(kind.type_name)? {
            actual.insert((kind.type_name.to_owned(), identifier), model[kind.property].clone());
        }
    }
    outcome.held = actual.len();
    for (resource, value) in &expected {
        ensure!(
            actual.get(resource) == Some(value),
            "{resource:?}: expected {value}, found {:?}",
            actual.get(resource)
        );
    }
    let unknown: Vec<_> = actual.keys().filter(|resource| !expected.contains_key(*resource)).collect();
    ensure!(unknown.is_empty(), "unexpected resources: {unknown:?}");
    let rules: Json = ureq::get(format!("{}/_emu/rules", cloud.url())).call()?.body_mut().read_json()?;
    let fired = |rule: &Json| Some((rule["id"].as_str()?.to_owned(), rule["fired"].as_u64()?));
    outcome.fired = rules.as_array().into_iter().flatten().filter_map(fired).collect();
    Ok(outcome)
}
