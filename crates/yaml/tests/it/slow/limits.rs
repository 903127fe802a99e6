//! Programs at and beyond the limits on size and depth, and other encodings.

use crate::host::{Host, assert_contains};

async fn check(program: impl AsRef<[u8]>, expected: &[&str]) {
    assert_contains(&Host::with_program(program).await.run().await, expected);
}

/// Declares `v0` to `v{count}`. `PREVIOUS` in `expression` refers to the variable before.
fn chain(count: usize, expression: &str) -> String {
    let line =
        |index: usize| format!("  v{}: {}\n", index + 1, expression.replace("PREVIOUS", &format!("'${{v{index}}}'")));
    format!("variables:\n  v0: x\n{}", (0..count).rev().map(line).collect::<String>())
}

#[tokio::test]
async fn nesting_is_accepted_up_to_the_limit() {
    let nested = |depth| format!("variables:\n  v: {}x{}", "{fn::secret: ".repeat(depth), "}".repeat(depth));
    check(nested(398), &["succeeded"]).await;
    check(nested(399), &["nested more than 400 levels", "Pulumi.yaml:2:", "failed"]).await;
    check(format!("v: {}", "[".repeat(10_000)), &["nested more than 400 levels", "failed"]).await;
}

#[tokio::test]
async fn aliases_and_variables_count_toward_nesting() {
    let wrap = |inner| format!("{}{inner}{}", "[".repeat(300), "]".repeat(300));
    check(format!("a: &a {}\nb: {}", wrap("1"), wrap("*a")), &["nested more than 400 levels", "failed"]).await;
    check(chain(2, &wrap("PREVIOUS")), &["exceeds 512 levels", "failed"]).await;
}

#[tokio::test]
async fn variables_cannot_grow_exponentially() {
    check(chain(60, "[PREVIOUS, PREVIOUS]"), &["exceeds 1000000 elements", "failed"]).await;
    check(chain(9, &format!("{{fn::join: [PREVIOUS, [{}]]}}", "a,".repeat(1000))), &["exceeds 400 MiB", "failed"])
        .await;
}

#[tokio::test]
async fn long_chain_of_references_is_evaluated() {
    check(chain(5000, "PREVIOUS") + "outputs:\n  last: ${v5000}", &["last = \"x\"", "succeeded"]).await;
}

#[tokio::test]
async fn lenient_syntax_has_no_limit_of_its_own() {
    let (tabs, comments) = ("\t\"x\",\n".repeat(10_000), "    - \"x\"# note\n".repeat(10_000));
    let outputs = "outputs:\n  tabs: ${tabs[9999]}\n  comments: ${comments[9999]}\n";
    let program = format!("variables:\n  tabs: [\n{tabs}  ]\n  comments:\n{comments}{outputs}");
    check(program, &["tabs = \"x\"", "comments = \"x\"", "succeeded"]).await;
}

#[tokio::test]
async fn oversized_file_is_rejected() {
    check(vec![b' '; (32 << 20) + 1], &["Pulumi.yaml: the file is larger than the limit of 32 MiB", "failed"]).await;
}

#[tokio::test]
async fn number_of_reported_errors_is_limited() {
    let transcript = Host::with_program(chain(200, "${missing}")).await.run().await;
    assert_eq!(transcript.matches("is named `missing`").count(), 50);
    assert_contains(&transcript, &["only the first 50"]);
}

#[tokio::test]
async fn utf16_is_decoded_and_invalid_bytes_are_located() {
    let utf16: Vec<_> = "\u{feff}outputs: {a: é}".encode_utf16().flat_map(u16::to_le_bytes).collect();
    check(utf16, &["a = \"é\"", "succeeded"]).await;
    check(b"outputs:\n  a: \xe9", &["invalid UTF-8", "Pulumi.yaml:2:6", "failed"]).await;
    check("name: a\n\0resources: {}", &["NUL character", "Pulumi.yaml:2:1", "failed"]).await;
}

#[tokio::test]
async fn last_line_without_newline_is_shown_and_gains_none() {
    check("outputs:\n  a: ${b}", &["2 |   a: ${b}"]).await;
    check("outputs:\n  a: |\n    text", &["a = \"text\"\n"]).await;
}

#[tokio::test]
async fn loops_are_limited_in_size_and_iterations() {
    let nested = |outer, inner, filter| {
        let inner = format!("{{fn::pulumi:for: {{in: {inner}, as: j, if: {filter}, value: '${{row}}'}}}}");
        format!(
            "variables:\n  row: {{fn::pulumi:range: 999}}\n  v: {{fn::pulumi:for: {{in: {outer}, as: i, value: {inner}}}}}"
        )
    };
    check(nested(2, 400, true), &["succeeded"]).await;
    check(nested(3, 400, true), &["exceeds 1000000 elements", "Pulumi.yaml:3:", "failed"]).await;
    check(nested(2, 999_999, false), &["exceed 1000000 iterations", "Pulumi.yaml:3:", "failed"]).await;
}

#[tokio::test]
async fn long_chain_of_conditionals_is_checked_and_evaluated() {
    let program = chain(2000, "{fn::pulumi:if: [true, PREVIOUS, PREVIOUS]}") + "outputs:\n  last: ${v2000}";
    check(program, &["last = \"x\"", "succeeded"]).await;
}

/// A copy of the map takes over 2 MiB, so 100 uses of any one kind would exceed the bound.
#[cfg(target_os = "linux")]
#[tokio::test]
async fn uses_of_a_large_value_share_its_memory() {
    let map: String = (0..20_000).map(|index| format!("    key{index}: a string of about thirty bytes\n")).collect();
    let mut program =
        format!("resources:\n  box: {{type: store:Box, properties: {{data: '${{big}}'}}}}\nvariables:\n  big:\n{map}");
    let uses = [
        "${big}",
        "[{nested: '${big}'}]",
        "${box.data}",
        "{fn::secret: '${big}'}",
        "{fn::select: [0, ['${big}']]}",
        "{fn::pulumi:if: [true, '${big}', null]}",
        "{fn::pulumi:for: {in: 2, as: i, value: '${big}'}}",
    ];
    for (index, expression) in uses.iter().cycle().take(100 * uses.len()).enumerate() {
        program += &format!("  v{index}: {expression}\n");
    }
    let host = Host::with_program(program).await;
    assert!(host.run().await.ends_with("succeeded\n"));
    assert!(host.peak_mebibytes() < 120, "{} MiB", host.peak_mebibytes());
}

#[tokio::test]
async fn work_and_memory_are_limited_over_the_whole_run() {
    let work =
        "variables:\n  v: {fn::pulumi:for: {in: 100000, as: i, value: {fn::length: {fn::pulumi:range: 900000}}}}";
    check(work, &["exceeds 200 million steps", "Pulumi.yaml:2:", "failed"]).await;
    let kilobyte = "x".repeat(1000);
    let mut memory = format!("variables:\n  row: {{fn::join: ['{kilobyte}', [{}]]}}\n", "a,".repeat(1000));
    for index in 0..12 {
        memory += &format!("  v{index}: {{fn::pulumi:for: {{in: 100, as: i, value: '${{i}}${{row}}'}}}}\n");
    }
    let transcript = Host::with_program(memory).await.run().await;
    assert_eq!(transcript.matches("exceeds 1024 MiB of values").count(), 1, "{transcript}");
    assert!(transcript.ends_with("failed\n"));
}
