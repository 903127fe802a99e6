//! The targets of `make bench`. A miss fails the command.
//!
//! They apply to the build of `make dist`, and those for large resources also to that of `make provider`, which misses the
//! one for the size, and at times the one for Check. An empty call already takes half of Check's time, and link-time
//! optimization, which closes the gap, would double the time of that build to save 0.03 s in 1,000 Checks.
//!
//! Each round measures both sides in turn, and a ratio averages the rounds without the lowest and the highest. The chains
//! and the rate limit run once, and so do the 10,000 lifecycles, at the same time as ten successive runs of 1,000.
//! RPCs, creates and lifecycles are measured over gRPC, without an engine. A lifecycle is Check, Create, Read, Diff and
//! Delete. Both generators read the Go provider's schemas, without documentation or examples.

use anyhow::{Context as _, Result};
use tests::scenarios::bench::table::Row;

use crate::Part;

/// The part that measures a metric, its name, and its largest acceptable ratio to the reference in its row.
///
/// The reference is the Go implementation unless the name has another one after a slash.
/// Some limits are only the measured level plus noise.
const TARGETS: &[(Part, &str, f64)] = &[
    (Part::Start, "start to first response (ms)", 1.0 / 50.0),
    (Part::Start, "idle memory (MiB)", 1.0 / 8.0),
    (Part::Start, "provider binary (MiB)", 1.0 / 3.0),
    (Part::Start, "GetSchema (ms per MB)", 1.0 / 2.0),
    (Part::Start, "Parameterize, 50 schemas / Go's start (ms)", 1.0),
    (Part::Calls, "Check, CPU per call (µs)", 1.0 / 3.0),
    (Part::Calls, "Diff, CPU per call (µs)", 1.0 / 3.0),
    (Part::Throughput, "1,000 creates, CPU (s)", 0.65),
    (Part::Throughput, "1,000 lifecycles, peak memory (MiB)", 1.0 / 4.0),
    (Part::Throughput, "10,000 lifecycles / 1,000, CPU (s)", 11.0),
    (Part::Generator, "generator (s)", 1.0 / 3.0),
    (Part::Generator, "generator without typed modules (s)", 1.0 / 3.0),
    (Part::Generator, "generator, peak memory (MiB)", 0.55),
    // The time is spread over HTTP, gRPC, the AWS SDK and the kernel, with a seventh in our code. A third of Go's would
    // need a replacement for the SDK, and would save 2 ms per resource.
    (Part::Stacks, "up, update, refresh and destroy, CPU (s)", 0.5),
    (Part::Stacks, "up / floor (s)", 1.8),
    (Part::Stacks, "update / floor (s)", 2.1),
    (Part::Stacks, "destroy / floor (s)", 1.8),
    (Part::Chain, "chain / floor (s)", 1.15),
    (Part::Chain, "chain without RetryAfter / floor (s)", 1.15),
    (Part::RateLimit, "refresh under a rate limit / floor (s)", 1.15),
    (Part::Mistakes, "cause shown, worst of the mistakes (s)", 1.5),
    (Part::Mistakes, "run failed, slowest mistake / limit (s)", 1.0),
    (Part::Large, "large resources / those completed", 1.0),
    (Part::Large, "large resources / those compared", 1.0),
    (Part::Large, "worst growth, CPU at 10 N / at N (ms)", MAX_LARGE_GROWTH),
    (Part::Large, "worst large resource, CPU (ms)", MAX_LARGE_RATIO),
    (Part::Large, "worst of the costly kinds, CPU (ms)", MAX_COSTLY_RATIO),
];

/// The limit for a run with a mistake. The Go provider does not retry these, so its time is not the reference.
pub(crate) const MAX_FAILURE_SECONDS: f64 = 100.0;

/// The limit for a large resource's CPU time, as a multiple of that for a tenth of its size.
pub(crate) const MAX_LARGE_GROWTH: f64 = 18.0;
/// The limit for a large resource's CPU time, as a multiple of the Go provider's.
pub(crate) const MAX_LARGE_RATIO: f64 = 1.5;
/// The same for [`COSTLY_KINDS`].
pub(crate) const MAX_COSTLY_RATIO: f64 = 3.0;

/// The kinds of large resources that no plain change brings under [`MAX_LARGE_RATIO`].
pub(crate) const COSTLY_KINDS: [&str; 2] = [
    // Check's validation of an edited definition alone costs 70% of the Go provider's whole deployment, and lets the
    // preview find mistakes.
    "state-machine",
    // Each pass parses every address, and docs/decisions/0027-no-aligned-tree.md rejects sharing pairings between passes.
    "ipv6-set",
];

/// Sets the targets of a part's rows. A target without a row is an error, so that renaming a metric cannot drop it.
pub(crate) fn apply(part: Part, rows: &mut [Row]) -> Result<()> {
    for (_, metric, limit) in TARGETS.iter().filter(|(owner, ..)| *owner == part) {
        let row = rows.iter_mut().find(|row| row.what == *metric);
        row.with_context(|| format!("the target `{metric}` has no measurement"))?.target = Some(*limit);
    }
    Ok(())
}
