//! Reads recorded RPCs of the Go provider, which are not in this repository.

use std::io::{BufRead as _, BufReader};
use std::path::PathBuf;

use serde_json::Value as Json;

/// Returns the records in `$FACTS/reference/recorded.jsonl.gz` that contain `part`.
///
/// A test that calls this is marked `#[ignore]`, so that Cargo reports it as not run. `make test FACTS=DIR` includes it.
#[allow(clippy::disallowed_methods, reason = "the recording is located through the environment")]
pub fn records(part: &'static str) -> impl Iterator<Item = Json> {
    let folder = std::env::var("FACTS").expect("set FACTS=DIR; see docs/dev/testing.md");
    let path = PathBuf::from(folder).join("reference/recorded.jsonl.gz");
    let file = std::fs::File::open(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
    let lines = BufReader::new(flate2::read::MultiGzDecoder::new(file)).lines().map(Result::unwrap);
    lines.skip(1).filter(move |line| line.contains(part)).map(|line| serde_json::from_str(&line).unwrap())
}
