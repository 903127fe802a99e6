//! Runs every real type against an emulator that adds defaults and normalizes values. An unchanged program must never
//! have a diff.
//!
//! Each type is created from a maximal program, a minimal one and [`variants`], then refreshed, updated, imported and
//! deleted. `WORLD=AWS::EC2` selects types by prefix and prints the counters.
#![allow(clippy::unwrap_used, clippy::print_stderr, reason = "the test panics on failure and prints counters")]
#![allow(clippy::disallowed_methods, reason = "reads data files and the WORLD filter")]

mod engine;
mod environment;
mod expected_failures;
mod lifecycle;
mod program;
mod variants;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use environment::World;
use expected_failures::KNOWN;
use lifecycle::Counter;
use metadata::view::Resource;
use tokio::sync::Semaphore;
use tokio::task::JoinSet;

/// Types run concurrently, so that their waits overlap.
const CONCURRENCY: usize = 384;

#[test]
fn unchanged_programs_have_no_diff_for_every_type() {
    let wanted = std::env::var("WORLD").ok();
    let is_wanted = |resource: &Resource| wanted.as_ref().is_none_or(|wanted| resource.cfn_type().starts_with(wanted));
    let resources: Vec<Resource> = generated::resources().filter(is_wanted).collect();
    let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(2).enable_all().build().unwrap();
    let (found, problems) = runtime.block_on(run(resources));
    let (mut effective, mut unknown) = (BTreeSet::new(), Vec::new());
    for [kind, when, path] in problems {
        let row = KNOWN.iter().position(|[known, at, _]| *known == kind && (*at == "*" || when.starts_with(at)));
        match row {
            Some(row) => drop(effective.insert(row)),
            None => unknown.push(format!("{kind} {when} {path}")),
        }
    }
    assert!(unknown.is_empty(), "{} problems:\n{}", unknown.len(), unknown.join("\n"));
    if wanted.is_some() {
        eprintln!("{found:#?}");
        return;
    }
    let stale: Vec<_> = (0..KNOWN.len()).filter(|row| !effective.contains(row)).map(|row| KNOWN[row]).collect();
    assert!(stale.is_empty(), "stale expected failures: {stale:?}");
    // Guards against a silent loss of coverage.
    for (counter, min) in MIN_COUNTS {
        assert!(found[&counter] >= min, "{counter:?}: {found:#?}");
    }
}

const MIN_COUNTS: [(Counter, usize); 7] = [
    (Counter::Types, 1_750),
    (Counter::Created, 3_500),
    (Counter::Normalized, 200),
    (Counter::FilledIn, 10_000),
    (Counter::Refreshed, 6_000),
    (Counter::Updated, 2_900),
    (Counter::Imported, 3_300),
];

/// Tests all types and returns the counters and failures.
async fn run(resources: Vec<Resource>) -> (BTreeMap<Counter, usize>, Vec<[String; 3]>) {
    let world = Arc::new(World::start().await);
    let permits = Arc::new(Semaphore::new(CONCURRENCY));
    let mut runs = JoinSet::new();
    for resource in resources {
        let (world, permits) = (Arc::clone(&world), Arc::clone(&permits));
        runs.spawn(async move {
            let _permit = permits.acquire_owned().await;
            lifecycle::run(&world, resource).await
        });
    }
    let (mut found, mut problems) = (BTreeMap::new(), Vec::new());
    while let Some(report) = runs.join_next().await {
        let report = report.unwrap();
        report.counts.into_iter().for_each(|(counter, count)| *found.entry(counter).or_default() += count);
        problems.extend(report.problems);
    }
    problems.sort_unstable();
    (found, problems)
}
