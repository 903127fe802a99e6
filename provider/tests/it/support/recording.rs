//! Reads recorded RPCs of the Go provider, which are not in this repository.

use std::io::{BufRead as _, BufReader};
use std::path::PathBuf;

use serde_json::Value as Json;

/// Returns the records in `$FACTS/reference/recorded.jsonl.gz` that contain `part`. Prints a notice and returns `None`
/// if there is no recording.
#[allow(clippy::disallowed_methods, clippy::print_stdout, reason = "the recording is located through the environment")]
pub fn records(part: &'static str) -> Option<impl Iterator<Item = Json>> {
    let Ok(folder) = std::env::var("FACTS") else {
        println!("skipped: FACTS=FOLDER names no recording");
        return None;
    };
    let file = std::fs::File::open(PathBuf::from(folder).join("reference/recorded.jsonl.gz")).unwrap();
    let lines = BufReader::new(flate2::read::MultiGzDecoder::new(file)).lines().map(Result::unwrap);
    Some(lines.skip(1).filter(move |line| line.contains(part)).map(|line| serde_json::from_str(&line).unwrap()))
}
