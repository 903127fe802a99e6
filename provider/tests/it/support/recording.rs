//! Reads recorded RPCs of the Go provider, which are not in this repository.

use std::collections::BTreeSet;
use std::io::{BufRead as _, BufReader};
use std::path::PathBuf;
use std::sync::LazyLock;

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

/// Whether the record `GROUP/TOKEN/CASE` is about a type whose schema has changed since the recording.
pub fn schema_changed(id: &str) -> bool {
    static CHANGED: LazyLock<BTreeSet<&str>> = LazyLock::new(|| {
        let schemas = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../cf-schemas/download/resources");
        let rows = include_str!("../../../compat/recorded-schemas.tsv").lines().filter_map(|row| row.split_once('\t'));
        let (unchanged, changed): (Vec<_>, Vec<_>) = rows.partition(|(_, file)| schemas.join(file).exists());
        assert!(!unchanged.is_empty(), "no schema matches the recording; run `make generate`, or record again");
        changed.into_iter().map(|(token, _)| token).collect()
    });
    id.split('/').nth(1).is_some_and(|token| CHANGED.contains(token))
}
