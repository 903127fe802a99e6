//! Crash tests: kills the provider or the engine at a random call, then reruns the command. Every live resource must
//! end up in the state or be reported with its request token.
//!
//! A proxy counts calls and triggers the kill (`trap`), `lifetime` drives the engine, and `oracle` checks the result.
//! Additional runs interrupt a create whose names are taken by `foreign` resources. Requires Linux.

mod foreign;
mod lifetime;
pub(super) mod oracle;
pub mod point;
pub mod tally;
mod trap;

use std::io::Write as _;
use std::sync::Arc;

use anyhow::{Context, Result, ensure};

use crate::harness::cloud::Cloud;
use crate::harness::proxy::Proxy;
use crate::harness::random::Random;
use lifetime::Lifetime;
use point::{Point, Step};
use tally::Tally;
use trap::Trap;

/// Operations finish on their third poll, so a kill can land while they run.
const PROFILE: &str = "extends: test\nlooks: 3\n";

/// One run with foreign resources is added for this many kills.
const KILLS_PER_COLLISION: usize = 4;

/// Runs at least `count` kills.
///
/// # Errors
///
/// Fails if the harness fails, a foreign resource is touched, or a stack cannot recover. Untracked resources are
/// counted in the tally instead. They and wrong state entries excuse a rerun that keeps failing.
pub fn run(count: usize, seed: u64, listener: &mut dyn FnMut(&str)) -> Result<Tally> {
    ensure!(cfg!(target_os = "linux"), "the kill tests require Linux, because they find processes through /proc");
    let mut profile = tempfile::Builder::new().suffix(".yaml").tempfile()?;
    profile.write_all(PROFILE.as_bytes())?;
    let profile = profile.path().to_str().context("the temporary path is not valid UTF-8")?.to_owned();
    let cloud = Cloud::start_with(&profile, seed)?;
    let trap = Arc::new(Trap::default());
    let proxy = Proxy::start(cloud.url(), Trap::listener(&trap))?;
    let calls = Lifetime::new(&cloud, &proxy, &trap)?.count_calls()?;
    ensure!(Step::ALL.iter().all(|step| calls[*step as usize] > 0), "a step without calls: {calls:?}");
    let mut random = Random::new(seed);
    let mut tally = Tally::default();
    let mut number = 0;
    while tally.points() < count {
        // A lifetime has three points, and nearly all of them are reached.
        ensure!(number <= count, "{number} lifetimes reached {} of {count} points", tally.points());
        cloud.reset()?;
        let points = Step::ALL.map(|step| Point::draw(&mut random, step, calls[step as usize], number));
        number += 1;
        let mut lifetime = Lifetime::new(&cloud, &proxy, &trap)?;
        lifetime.run(&points, &mut tally, listener).with_context(|| format!("lifetime {number}: {points:?}"))?;
    }
    for number in 0..count.div_ceil(KILLS_PER_COLLISION) {
        cloud.reset()?;
        // A run that collides ends early. A stride of 5 varies both the victim and the moment every second run.
        let point = Point::draw(&mut random, Step::Create, calls[Step::Create as usize].div_ceil(2), number / 2 * 5);
        let (graceful, edited) = (number % 2 == 0, number % 3 == 1);
        let case = format!("foreign names, {point:?}, graceful: {graceful}, edited: {edited}");
        let reached = Lifetime::new(&cloud, &proxy, &trap)?.collide(&point, graceful, edited).context(case.clone())?;
        listener(&format!("{case}: {}", if reached { "untouched" } else { "not reached" }));
        tally.collisions += usize::from(reached);
    }
    Ok(tally)
}
