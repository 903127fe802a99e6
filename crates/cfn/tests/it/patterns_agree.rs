//! Compares our matcher with an independent engine on every pattern in the pinned schemas.

#![allow(clippy::unwrap_used, clippy::print_stderr, reason = "the test panics on failure and prints counts")]
#![allow(clippy::disallowed_methods, reason = "the test reads the downloaded schemas")]

use cfn::java_pattern;
use serde_json::Value;
use std::collections::BTreeSet;
use std::path::Path;

/// One pattern uses backreferences and does not compile.
const SKIPPED: usize = 1;

#[test]
fn matches_agree_with_an_independent_engine() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../cf-schemas/download/resources");
    let files = std::fs::read_dir(&folder).expect("run `make generate` first");
    let mut patterns = BTreeSet::new();
    for file in files {
        let schema: Value = serde_json::from_slice(&std::fs::read(file.unwrap().path()).unwrap()).unwrap();
        collect(&schema, &mut patterns);
    }
    let skipped: Vec<&String> = patterns.iter().filter(|pattern| java_pattern::compile(pattern).is_none()).collect();
    assert!(skipped.len() <= SKIPPED, "{skipped:#?}");
    let mut compared = 0;
    let mut differences = Vec::new();
    for pattern in &patterns {
        // Unit tests cover syntax that ECMAScript lacks or interprets differently.
        if [
            "\\p", "\\P", "(?i)", "(?s)", "(?i:", "\\A", "\\Z", "\\z", "\\h", "++", "*+", "?+", "}+", "&&", "\\uD",
            "\\ud",
        ]
        .iter()
        .any(|word| pattern.contains(word))
        {
            continue;
        }
        let (Some(ours), Ok(theirs)) = (java_pattern::compile(pattern), regress::Regex::new(pattern)) else { continue };
        for text in samples(pattern) {
            compared += 1;
            if ours.is_found(&text) != Some(theirs.find(&text).is_some()) {
                differences.push(format!("{pattern}  {text:?}: {:?}", ours.is_found(&text)));
            }
        }
    }
    eprintln!("{} patterns, {} not checked, {compared} strings compared", patterns.len(), skipped.len());
    assert!(differences.is_empty(), "{} of {compared}:\n{}", differences.len(), differences.join("\n"));
    assert!(compared > 10_000, "only {compared} strings were compared");
}

/// Generated matches and near misses.
fn samples(pattern: &str) -> Vec<String> {
    let mut all = vec![String::new(), "a".to_owned(), "A-b_1".to_owned(), "arn:aws:s3:::x".to_owned(), "é".to_owned()];
    let generated = cfn::pattern::samples(pattern, 3, |attempt| {
        let mut turn = attempt;
        move |limit: usize| {
            turn += 7;
            turn.checked_rem(limit).unwrap_or_default()
        }
    });
    // The reference engine backtracks exponentially on long inputs with nested repetitions.
    let max_length = if [")+", ")*", "){"].iter().any(|end| pattern.contains(end)) { 14 } else { 40 };
    for text in generated.into_iter().filter(|text| text.chars().count() <= max_length) {
        let mut shorter = text.clone();
        shorter.pop();
        all.extend([format!("{text}!"), format!(" {text}"), text.to_uppercase(), shorter, text]);
    }
    all
}

fn collect(value: &Value, patterns: &mut BTreeSet<String>) {
    match value {
        Value::Object(members) => {
            patterns.extend(members.get("pattern").and_then(Value::as_str).map(str::to_owned));
            let keys = members.get("patternProperties").and_then(Value::as_object);
            patterns.extend(keys.into_iter().flat_map(|keys| keys.keys().cloned()));
            members.values().for_each(|member| collect(member, patterns));
        }
        Value::Array(items) => items.iter().for_each(|item| collect(item, patterns)),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
    }
}
