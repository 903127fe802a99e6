use std::cell::Cell;

use granit_parser::{Options, Parser};
use rand_chacha::ChaCha8Rng;
use rand_chacha::rand_core::{Rng as _, SeedableRng as _};

use super::Repaired;
use crate::diagnostic::Diagnostics;
use crate::syntax::{Node, NodeKind, reader};

thread_local! {
    /// The bytes that repairs have looked at, with those of their parses.
    static SCANNED_BYTES: Cell<usize> = const { Cell::new(0) };
}

/// Each text with its repair.
const REPAIRS: &[(&str, &str)] = &[
    ("a: \"é\"# b\nc: '🦀'# d\n", "a: \"é\" # b\nc: '🦀' # d\n"),
    ("a: [# b\n  1,# c\n  {}# d\n]# e\n", "a: [ # b\n  1, # c\n  {} # d\n] # e\n"),
    ("a: |-# b\n  c\nd: >2# e\n  f\n", "a: |- # b\n  c\nd: >2 # e\n  f\n"),
    ("a: [tar, -, {é: -}, -x, b -]\n", "a: [tar, \"-\", {é: \"-\"}, -x, b -]\n"),
    ("a: \"é\\'s \\\\' \\\\\\' \\\"\\'\"\n", "a: \"é's \\\\' \\\\' \\\"'\"\n"),
    ("a: [\n\t{\n\t\t\"é\":\t1\n\t},\n \tb\n\tc\n]\n", "a: [\n {\n  \"é\":\t1\n },\n  b\n c\n]\n"),
    ("a: {\"b\":\"c\"# d\n}\n", "a: {\"b\":\"c\" # d\n}\n"),
    ("a: &b !!str \"c\"# d\ne: [*b, -]\n", "a: &b !!str \"c\" # d\ne: [*b, \"-\"]\n"),
    ("a: !<b:c,[d> \"e\"# f\n", "a: !<b:c,[d> \"e\" # f\n"),
    ("- a: |\n    b\n  c: \"d\"# e\n- - f\n  - \"g\"# h\n", "- a: |\n    b\n  c: \"d\" # e\n- - f\n  - \"g\" # h\n"),
    ("a: |\nb: \"c\"# d\n", "a: |\nb: \"c\" # d\n"),
    ("? a\n: \"b\"# c\n", "? a\n: \"b\" # c\n"),
    ("a: it's 5\" [\nb: \"c\"# it's\nd: [-]\n", "a: it's 5\" [\nb: \"c\" # it's\nd: [\"-\"]\n"),
    ("%YAML 1.2# a\n---\nb: \"c\"# d\n", "%YAML 1.2 # a\n---\nb: \"c\" # d\n"),
];

/// Valid YAML whose scalars and comments look like text to repair.
const NEAR_MISSES: &[&str] = &[
    "a: |\n  \"é\"# b\n\n  [\n  \t-, \"\\'\"\n  ]\n",
    "a: >-\n\n   \"é\"# b\n   [-]\n",
    "a: &b !!str |2\n    c\n  \"d\"# e\n",
    "a:\n- |\n \"b\"# c\n- é: |\n   [-]\n",
    "a:\n    |\n  \"b\"# c\n",
    "\"a\": |\n \"b\"# c\n",
    "a: '\"é\"# b [-] '' \"\\'\n",
    "a: \"'é'# b \\\"# c [-] \\\\'\"\n",
    "a: [\"b\n\t[-]\", 'c\n\t\"d\"# e']\n",
    "# \"é\"# a [-] \"\\'\" [\na: 1 # b: \"c\"# d\n",
    "a: [1, # \"b\"# c [-]\n  2]\n",
    "a: b\"é\"#c [-] \"\\'\"\n",
    "a: b\n  \"é\"#c\n\n  [-] \"\\'\"\n",
    "a: [b\"c\"#d, e\n  \"f\"#g, :\"h\"#i]\n",
    "a\"b\"#c: &d\"e\"#f g\n",
];

pub(super) fn count_bytes(bytes: usize) {
    SCANNED_BYTES.set(SCANNED_BYTES.get() + bytes);
}

fn repaired(text: &str) -> String {
    Repaired::new(text, &Options::default()).map_or_else(|| text.to_owned(), |repaired| repaired.text)
}

/// The events as text, because they cannot be compared otherwise.
fn events(text: &str) -> Option<Vec<String>> {
    Parser::new_from_str(text).map(|next| next.ok().map(|(event, _)| format!("{event:?}"))).collect()
}

/// Returns the root, or the line and byte column of the error.
fn read(text: &str) -> Result<Node, (usize, usize)> {
    let diagnostics = Diagnostics::default();
    let source = diagnostics.add_source("Pulumi.yaml", text);
    reader::read(&source, &diagnostics).map_err(|error| source.position(error.span.unwrap().start))
}

/// The text as it is, with CRLF, and after a byte order mark.
fn variants(text: &str) -> [String; 3] {
    [text.to_owned(), text.replace('\n', "\r\n"), format!("\u{feff}{text}")]
}

#[track_caller]
fn check(text: &str, expected: &str) {
    for (text, expected) in variants(text).iter().zip(variants(expected)) {
        assert_eq!(repaired(text), expected);
        assert!(events(&expected).is_some(), "{expected:?}");
    }
}

#[test]
fn lenient_syntax_is_repaired() {
    for (text, expected) in REPAIRS {
        check(text, expected);
    }
}

#[test]
fn scalars_and_comments_are_never_changed() {
    for text in NEAR_MISSES {
        check(&format!("y: [\n\t-]\n{text}z: \"z\"# z\n"), &format!("y: [\n \"-\"]\n{text}z: \"z\" # z\n"));
    }
}

/// The parser is the oracle for the lexer's idea of where tokens end.
#[test]
fn valid_yaml_keeps_its_values() {
    #[rustfmt::skip]
    const PIECES: &[&str] = &[
        "a: ", "b:\n  ", "- ", "? ", ": ", ":", "\n", "\r\n", "\n ", "\n  ", "\n   ", "\n\té", " ", "é", "|\n ",
        ">\n   ", "\"", "'", "\"x\"#c", "\\'", "\"\\'\"", "[-]", "[", "]", "{", "}", ",", " #", "&n ", "!t ", "\n--- ",
    ];
    let mut rng = ChaCha8Rng::seed_from_u64(0);
    let mut below = |bound: usize| rng.next_u32() as usize % bound;

    let mut valid = 0;
    for _ in 0..20_000 {
        let text: String = (0..=below(8)).map(|_| PIECES[below(PIECES.len())]).collect();
        let repaired = repaired(&text);
        if let Some(expected) = events(&text) {
            assert_eq!(events(&repaired), Some(expected), "{text:?}");
            valid += 1;
        }
    }
    assert!(valid > 1000, "{valid}");
}

#[test]
fn errors_point_into_the_original() {
    for (text, position) in [
        ("a: [-, \"é\\'\", -, @]\n", (1, 19)),
        ("a: \"b\"# c\nd: [\n\t1,\n\t@\n]\n", (4, 2)),
        ("a: \"b\"# c\nd: \"\\'\\q\"\n", (2, 4)),
        ("a: [-]\nb: \"c\\'\\", (2, 4)),
        ("a: [\n\t1,\n\t2\n", (1, 4)),
        ("a: [-]\nb:\n\t[1]\n", (3, 2)),
        ("a: \"b\"# c\nd: e\n\tf: g\n", (2, 4)),
        ("a: [\n\t1\n]\nb:\n\tc: 1\n", (2, 2)),
    ] {
        for text in variants(text) {
            assert_eq!(read(&text).err(), Some(position), "{text:?}");
        }
    }
}

#[test]
fn work_is_linear_in_the_number_of_repairs() {
    for (start, item, end, expected) in [
        ("a: [\n", "\t\"x\",\n", "]\n", "x"),
        ("a: [\r\n", "\t\t\"é\",\t# note\r\n", "]\r\n", "é"),
        ("a: [\n", "\tx\n\ty,\n", "]\n", "x y"),
        ("a:\n", "  - \"x\"# note\n", "", "x"),
        ("a:\n", "  - |-# note\n    x\n", "", "x"),
        ("a:\n", "  - \"it\\'s\"\n", "", "it's"),
        ("a: [", "-, ", "]\n", "-"),
    ] {
        let scanned_bytes = |count: usize| {
            SCANNED_BYTES.set(0);
            let root = read(&format!("{start}{}{end}", item.repeat(count))).unwrap();
            let NodeKind::List(items) = &root.get("a").unwrap().kind else { panic!("{item:?} gives no list") };
            assert_eq!(items.len(), count, "{item:?}");
            assert!(items.iter().all(|node| node.string() == Ok(expected)), "{item:?}");
            SCANNED_BYTES.get()
        };
        let (small, large) = (scanned_bytes(1_000), scanned_bytes(10_000));
        assert!(small > 0 && large <= 11 * small, "{item:?}: {small} and {large} bytes");
    }
}
