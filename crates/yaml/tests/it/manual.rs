//! Runs the examples of the manual's section on extensions, and those of `tests/operators.md`.

use crate::host::{Host, assert_contains};

const PAGE: &str = include_str!("../../README.md");
const OPERATORS: &str = include_str!("../operators.md");

/// An example is a `yaml` block that is followed by a `text` block with its outputs.
#[tokio::test]
async fn examples_of_extensions_produce_the_documented_outputs() {
    let page = PAGE.replace("\r\n", "\n");
    let section = page.split("\n## ").find(|section| section.starts_with("Extensions")).unwrap();
    let examples = [section, OPERATORS].concat().replace("\r\n", "\n");
    let blocks: Vec<_> = examples.split("```").skip(1).step_by(2).collect();
    let mut programs = String::new();
    for pair in blocks.windows(2) {
        let (Some(program), Some(outputs)) = (pair[0].strip_prefix("yaml\n"), pair[1].strip_prefix("text\n")) else {
            continue;
        };
        let mut transcript = Host::with_program(program).await.run().await;
        for end in [",", "]", "}", ")", "\n"] {
            transcript = transcript.replace(&format!(".0{end}"), end);
        }
        let outputs: String = outputs.lines().map(|line| format!("  {line}\n")).collect();
        assert_contains(&transcript, &[&format!("outputs\n{outputs}succeeded\n")]);
        assert!(!transcript.contains("Warning"), "{transcript}");
        programs += program;
    }
    let tables = section.split("\n\n").filter(|table| table.starts_with("| `fn::pulumi:` |"));
    let listed = tables.flat_map(|table| table.lines().skip(2)).filter_map(|row| row.split('|').nth(1));
    for name in listed.flat_map(|cell| cell.split('`').skip(1).step_by(2)) {
        assert!(programs.contains(&format!("fn::pulumi:{name}:")), "`{name}` has no example");
    }
}
