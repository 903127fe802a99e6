//! Replays the fuzz corpora. `FUZZ_SECONDS=N` also fuzzes each target for N seconds (`make fuzz`).
#![allow(clippy::unwrap_used, clippy::panic, clippy::disallowed_methods, reason = "tests panic on failure")]
#![allow(clippy::print_stdout, reason = "prints fuzzing statistics")]

use std::path::PathBuf;
use std::time::Duration;

use tests::harness::binaries::repository;
use tests::scenarios::fuzz::{TARGETS, driver};

fn folder(target: &str) -> PathBuf {
    repository().join("tests/corpus").join(target)
}

/// A target's corpus, by file name.
fn corpus(target: &str) -> Vec<(String, Vec<u8>)> {
    let mut inputs: Vec<_> = std::fs::read_dir(folder(target))
        .unwrap()
        .map(|entry| entry.unwrap().path())
        .map(|path| (path.file_name().unwrap().to_string_lossy().into_owned(), std::fs::read(&path).unwrap()))
        .collect();
    inputs.sort();
    inputs
}

#[test]
fn corpora_replay() {
    for (name, target) in TARGETS {
        let inputs = corpus(name);
        assert!(inputs.len() >= 5, "{name} has {} inputs", inputs.len());
        let features: std::collections::BTreeSet<u64> = inputs.iter().map(|(_, input)| target(input)).collect();
        assert!(features.len() > inputs.len() / 2, "{name}: the corpus covers only {} behaviors", features.len());
    }
}

/// Crashes are always added to the corpus. `FUZZ_KEEP=1` also adds inputs with new behavior.
#[test]
fn fuzzing_finds_no_crash() {
    let seconds = std::env::var("FUZZ_SECONDS").ok().map(|text| text.parse().unwrap());
    let seed = std::env::var("FUZZ_SEED").ok().map_or(1, |text| text.parse().unwrap());
    for (name, target) in TARGETS {
        let known: Vec<Vec<u8>> = corpus(name).into_iter().map(|(_, input)| input).collect();
        let patience = seconds.map_or(Duration::from_millis(200), Duration::from_secs);
        let search = driver::search(target, &known, seed, patience);
        println!("{name}: {} inputs tried, {} with new behavior", search.runs, search.found.len());
        if let Some(crash) = search.crash {
            let file = folder(name).join(format!("crash-{}", search.runs));
            std::fs::write(&file, crash).unwrap();
            panic!("{name} panicked after {} inputs; the input is {}", search.runs, file.display());
        }
        if std::env::var_os("FUZZ_KEEP").is_some() {
            for (number, input) in search.found.iter().enumerate() {
                std::fs::write(folder(name).join(format!("found-{number:03}")), input).unwrap();
            }
        }
    }
}
