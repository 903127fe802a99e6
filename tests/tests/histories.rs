//! Saved and random histories; `make histories` runs more.
#![cfg(target_os = "linux")]
#![allow(clippy::unwrap_used, reason = "tests panic on failure")]

use tests::harness::binaries::{built, repository};
use tests::scenarios::histories::{History, Providers, Report, Runner, generate, load};
use tests::scenarios::stacks;

fn run(stacks: &[Vec<History>]) -> Report {
    let providers = Providers { tested: built("pulumi-resource-aws-native").unwrap(), peer: None };
    Runner { providers, jobs: 2, progress: &|_| {} }.run(stacks).unwrap()
}

#[test]
fn saved_histories_keep_the_invariants() {
    let (names, histories): (Vec<String>, Vec<History>) =
        load(&repository().join("tests/histories")).unwrap().into_iter().unzip();
    assert!(!names.is_empty());
    let report = run(&[histories]);
    let describe = |at: usize| format!("{} {}\n{}", names[at], report.verdict(at), report.transcript(at));
    let failures = Vec::from_iter(report.failed().into_iter().map(describe));
    assert!(failures.is_empty(), "{}", failures.join("\n\n"));
}

#[test]
fn random_histories_keep_the_invariants() {
    let report = run(&generate(200, 1, false));
    assert!(report.failed().is_empty(), "{report}\n{}", report.transcript(report.failed()[0]));
    assert!(report.kinds_of_faults() >= 12, "{report}");
}

#[test]
fn saved_and_random_stack_histories_keep_the_invariants() {
    let files = std::fs::read_dir(repository().join("tests/stacks")).unwrap();
    let saved = files.map(|file| std::fs::read_to_string(file.unwrap().path()).unwrap().parse().unwrap());
    let histories = Vec::from_iter(saved.chain(stacks::generate(20, 1, true)));
    let provider = built("pulumi-resource-aws-native").unwrap();
    let outcomes = stacks::Runner { provider, peer: None, jobs: 3, progress: &|| {} }.run(&histories).unwrap();
    for outcome in outcomes {
        assert_eq!(outcome.violation, None, "{}", outcome.transcript.join("\n"));
    }
}
