//! Saved and random histories; `make histories` runs more.
#![cfg(target_os = "linux")]
#![allow(clippy::unwrap_used, reason = "tests panic on failure")]

use std::path::PathBuf;

use tests::harness::binaries::{built, repository};
use tests::scenarios::histories::{History, Providers, Report, Runner, generate, load};
use tests::scenarios::stacks;

fn run(stacks: &[Vec<History>]) -> Report {
    let providers = Providers { tested: built("pulumi-resource-aws-native").unwrap(), peer: None };
    Runner { providers, jobs: 2, progress: &|_| {} }.run(stacks).unwrap()
}

fn stack_runner() -> stacks::Runner<'static> {
    stacks::Runner { provider: built("pulumi-resource-aws-native").unwrap(), peer: None, jobs: 3, progress: &|| {} }
}

fn files_in(folder: &str) -> Vec<PathBuf> {
    let entries = std::fs::read_dir(repository().join(folder)).unwrap();
    let paths = Vec::from_iter(entries.map(|entry| entry.unwrap().path()).filter(|path| path.is_file()));
    assert!(!paths.is_empty(), "{folder}");
    paths
}

mod slow {
    use super::*;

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
        assert!(matches!(report.answers(), (1.., 1..)), "{report}");
    }

    #[test]
    fn consent_for_one_store_does_not_excuse_the_loss_of_its_replacement() {
        let allowed = "resource store\npulumi up\nset key 2\npulumi up\nunprotected\n";
        let verdict = |text: &str| run(&[vec![text.parse().unwrap()]]).verdict(0);

        assert_eq!(verdict(allowed), "kept every invariant");
        let verdict = verdict(&format!("{allowed}set key 3\npulumi up"));
        assert!(verdict.contains("no `up` deleted a store without a consent for that record"), "{verdict}");
    }

    #[test]
    fn consent_for_one_table_does_not_excuse_the_loss_of_a_later_one_with_its_name() {
        let rename = |name: u8| format!("{{\"name\":[0,{name}]}}\n{{\"up\":\"plain\"}}\n");
        let allowed = format!("{{\"add\":[0,\"table\",1,null]}}\n{}{}{}", rename(1), rename(2), rename(1));
        let unprotected = format!("{allowed}\"unprotected\"\n{}", rename(3));

        let outcomes = stack_runner().run(&[allowed.parse().unwrap(), unprotected.parse().unwrap()]).unwrap();

        let results = Vec::from_iter(outcomes.iter().map(|outcome| (outcome.consents, outcome.violation.as_deref())));
        assert_eq!(results, [(2, None), (2, Some("an `up` deletes a store without a consent for that record"))]);
    }

    #[test]
    fn saved_stack_histories_need_exactly_the_exceptions_that_they_list() {
        let paths = files_in("tests/stacks");
        let histories =
            Vec::from_iter(paths.iter().map(|path| std::fs::read_to_string(path).unwrap().parse().unwrap()));
        let outcomes = stack_runner().run(&histories).unwrap();
        let failures =
            Vec::from_iter(paths.iter().zip(&histories).zip(&outcomes).filter_map(|((path, history), outcome)| {
                Some(format!("{}: {}\n{}", path.display(), outcome.mismatch(history)?, outcome.transcript.join("\n")))
            }));
        assert!(failures.is_empty(), "{}", failures.join("\n\n"));
    }

    #[test]
    fn known_failures_still_break_the_invariant_in_their_first_line() {
        let paths = files_in("tests/stacks/known-failures");
        let sources = Vec::from_iter(paths.iter().map(|path| std::fs::read_to_string(path).unwrap()));
        let histories = Vec::from_iter(sources.iter().map(|text| text.parse().unwrap()));

        for ((path, text), outcome) in paths.iter().zip(&sources).zip(stack_runner().run(&histories).unwrap()) {
            let expected = text.lines().next().unwrap().trim_start_matches("# ");
            let transcript = outcome.transcript.join("\n");
            assert_eq!(outcome.violation.as_deref(), Some(expected), "{}\n{transcript}", path.display());
        }
    }

    #[test]
    fn random_stack_histories_keep_the_invariants() {
        let (_, outcomes) = stack_runner().search(1, 20, 0).unwrap();
        let failed = outcomes.iter().find(|outcome| outcome.violation.is_some());
        let summary = stacks::Summary(&outcomes);
        assert!(
            summary.has_passed(),
            "{summary}{}",
            failed.map(|failed| failed.transcript.join("\n")).unwrap_or_default()
        );
    }
}
