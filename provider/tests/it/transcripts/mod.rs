//! Replays the transcripts in `tests/transcripts/`.
//!
//! A transcript is an RPC log (`PULUMI_AWS_NATIVE_RPC_LOG`) with placeholders; see `docs/dev/transcripts.md`. Each line
//! is compared with the HTTP requests that the AWS stub received and with the provider's own log.
#![allow(clippy::unwrap_used, clippy::panic, clippy::disallowed_methods, reason = "tests panic on failure")]

use std::path::{Path, PathBuf};

mod matching;
mod player;
use crate::support::server;

/// Defines one test per transcript, and `TRANSCRIPTS`.
macro_rules! transcripts {
    ($($name:ident)*) => {
        const TRANSCRIPTS: &[&str] = &[$(stringify!($name)),*];
        $(
            #[tokio::test]
            async fn $name() {
                player::play(&lines(stringify!($name))).await;
            }
        )*
    };
}

transcripts! {
    adopted
    already_exists
    cancel
    create
    create_only_and_write_only
    cut_off
    default_tags
    delete_twice
    eventual_consistency
    go_state
    hook_rejection
    identity
    not_stabilized
    policy_refresh
    refresh_after_deletion
    released_log
    throttled_create
    transform_refresh
    unordered
    write_only
}

fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/transcripts")
}

/// Parses a transcript, skipping `#` comments.
fn lines(name: &str) -> Vec<serde_json::Value> {
    let text = std::fs::read_to_string(folder().join(format!("{}.jsonl", name.replace('_', "-")))).unwrap();
    let lines = text.lines().filter(|line| !line.starts_with('#') && !line.is_empty());
    lines.map(|line| serde_json::from_str(line).unwrap_or_else(|error| panic!("{name}: {error}: {line}"))).collect()
}

#[test]
fn every_transcript_has_its_test() {
    let names = std::fs::read_dir(folder()).unwrap();
    let mut found: Vec<String> = names
        .filter_map(|entry| Some(entry.unwrap().file_name().to_str()?.strip_suffix(".jsonl")?.replace('-', "_")))
        .collect();
    found.sort();
    assert_eq!(found, TRANSCRIPTS);
}
