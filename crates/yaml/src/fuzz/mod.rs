//! Seeded fuzzing with mutated test programs and generated ones. `FUZZ_SECONDS` and `FUZZ_SEED` extend the search.

mod operators;
mod pcl;

use std::path::Path;
use std::time::{Duration, Instant};

use bytes::Bytes;
use rand_chacha::ChaCha8Rng;
use rand_chacha::rand_core::{Rng as _, SeedableRng as _};

use crate::ast::{Accessor, ExprKind};
use crate::check::{check, portable};
use crate::config::Inputs;
use crate::diagnostic::{Diagnostics, Result};
use crate::graph::Graph;
use crate::packages::descriptor::Descriptor;
use crate::packages::{Packages, SchemaSource};
use crate::parse::{parse, template};
use crate::project::files::list_directory;
use crate::settings::Settings;
use crate::syntax::{reader, writer};

const MIN_INPUTS: usize = 300;

#[rustfmt::skip]
const FRAGMENTS: &[&str] = &[
    "${", "}", "$", "$$", "[", "]", "[\"", "\"]", "\\", "\"", "'", ".", "{", ",", ": ", "- ", "? ", "\n", "\r\n", "\r", "\t",
    "  ", "#", "&a ", "*a", "<<: ", "!!int ", "!x ", "|\n", ">-\n", "---\n", "%", "fn::", "fn::join: ", "0x", "-1", "1e999",
    "99999999999999999999", "é", "🦀", "\u{301}", "\u{85}", "\u{feff}", "\0", "\\x24", "null", "${pulumi}",
    "\"#", "]#", "-]", "\\'", "\n\t", "fn::pulumi:", "as: ", "if: ", "key: ", "in: ", "1e15", "0.5",
];

struct Store;

impl SchemaSource for Store {
    fn schema(&self, _: &Descriptor) -> Result<Bytes, String> {
        Ok(include_str!("../../tests/store.json").into())
    }
}

#[test]
fn mutated_programs_are_read_checked_and_reported_without_panic() {
    fuzz(&golden_programs(), |text| {
        let diagnostics = Diagnostics::default();
        if let Some(program) = diagnostics.recover(parse(&diagnostics.add_source("f", text), &diagnostics)) {
            let inputs = Inputs::default();
            let graph = Graph::build(&program.body, &inputs, &diagnostics);
            assert_eq!(graph.order.len(), program.body.declarations.len());
            check(&graph, &Packages::new(&Store, &[]), Settings::default(), &diagnostics);
            portable::record_extensions(&graph, &diagnostics);
        }
        for diagnostic in diagnostics.take_unshown() {
            assert_eq!(diagnostics.render_for_engine(&diagnostic).contains("--> f:"), diagnostic.span.is_some());
        }
    });
}

#[test]
fn mutated_expressions_parse_without_panic_and_escaping_round_trips() {
    let lines: Vec<_> =
        golden_programs().concat().lines().filter(|line| line.contains('$')).map(str::to_owned).collect();
    fuzz(&lines, |text| {
        drop(parse_string(text));
        assert!(
            matches!(parse_string(&text.replace('$', "$$")), Some(ExprKind::Literal(value)) if value == text.into())
        );
        let key = text.trim_end_matches('\\');
        let Some(ExprKind::Reference(access)) = parse_string(&format!("${{a[\"{}\"]}}", key.replace('"', "\\\"")))
        else {
            panic!("a quoted key was rejected");
        };
        assert_eq!(access.steps[0].accessor, Accessor::Key(key.to_owned()));
    });
}

/// Writes `text` as a YAML scalar, reads it back and parses it as an expression.
fn parse_string(text: &str) -> Option<ExprKind> {
    let diagnostics = Diagnostics::default();
    let source = diagnostics.add_source("f", &writer::quote(text));
    let node = reader::read(&source, &diagnostics).unwrap();
    assert_eq!(node.string(), Ok(text));
    let parsed = diagnostics.recover(template::parse(text, node.span, &source));
    assert_eq!(diagnostics.render_errors().is_empty(), parsed.is_some());
    parsed
}

fn golden_programs() -> Vec<String> {
    first_files("tests/golden")
}

/// Returns the first file of each case in `directory`.
fn first_files(directory: &str) -> Vec<String> {
    let paths = list_directory(&Path::new(env!("CARGO_MANIFEST_DIR")).join(directory)).unwrap();
    let cases = paths.iter().map(|path| std::fs::read_to_string(path).unwrap());
    cases.map(|case| case.split("\n=== ").next().unwrap().to_owned()).collect()
}

fn fuzz(corpus: &[String], target: fn(&str)) {
    search(|below| mutate(corpus, below), target);
}

/// Runs `target` on the inputs that `generate` builds from random numbers below a bound.
#[allow(clippy::disallowed_methods, reason = "the environment configures the test")]
fn search(generate: impl Fn(&mut dyn FnMut(usize) -> usize) -> String, target: fn(&str)) {
    let setting = |name| std::env::var(name).map_or(0, |value| value.parse().unwrap());
    let deadline = Instant::now() + Duration::from_secs(setting("FUZZ_SECONDS"));
    let mut rng = ChaCha8Rng::seed_from_u64(setting("FUZZ_SEED"));
    let mut inputs = 0;
    while inputs < MIN_INPUTS || Instant::now() < deadline {
        let text = generate(&mut |bound| rng.next_u32() as usize % bound);
        assert!(std::panic::catch_unwind(|| target(&text)).is_ok(), "failing input: {text:?}");
        inputs += 1;
    }
    println!("{inputs} inputs");
}

fn mutate(corpus: &[String], mut below: impl FnMut(usize) -> usize) -> String {
    let mut text = corpus[below(corpus.len())].clone();
    for _ in 0..=below(4) {
        let start = text.floor_char_boundary(below(text.len() + 1));
        let end = text.floor_char_boundary(start + below(2) * below(12));
        let words: Vec<_> = corpus[below(corpus.len())].split(' ').collect();
        let fragment = if below(3) == 0 { words[below(words.len())] } else { FRAGMENTS[below(FRAGMENTS.len())] };
        text.replace_range(start..end, &fragment.repeat(if below(20) == 0 { below(150) } else { 1 }));
    }
    text
}
