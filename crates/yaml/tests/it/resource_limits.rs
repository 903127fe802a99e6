//! Includes and local components at their limits.

use crate::host::{Host, assert_contains};

/// Declares components `C0` to `C{last}`, each with `copies` instances of the one before, and one instance of the last.
fn nested_components(last: usize, copies: usize) -> String {
    let mut program = format!("resources: {{top: {{type: 'components:C{last}'}}}}\ncomponents:\n  C0: {{}}\n");
    for level in 0..last {
        let children: Vec<_> = (0..copies).map(|copy| format!("r{copy}: {{type: 'components:C{level}'}}")).collect();
        program += &format!("  C{}: {{resources: {{{}}}}}\n", level + 1, children.join(", "));
    }
    program
}

#[tokio::test]
async fn components_nest_up_to_the_limit() {
    assert_contains(&Host::with_program(nested_components(31, 1)).await.run().await, &["succeeded"]);
    let transcript = Host::with_program(nested_components(32, 2)).await.run().await;
    assert_contains(&transcript, &["nested more than 32 levels", "Pulumi.yaml:35:", "failed"]);
}

#[tokio::test]
async fn instances_are_counted_over_all_loops() {
    let repeat = |count| format!("{{fn::pulumi:for: {{in: {count}, as: i, resource: {{type: 'store:Box'}}}}}}");
    let host = Host::with_program(format!("resources:\n  a: {}\n  b: {}", repeat(1), repeat(100_000))).await;
    assert_contains(&host.run().await, &["create more than 100000 resources", "Pulumi.yaml:3:", "failed"]);
}

#[tokio::test]
async fn unknown_instances_are_explained_even_after_too_many_warnings() {
    let host = Host::start(true, &[]).await;
    let noise: String = (0..60).map(|index| format!("  v{index}: {{Fn::Nope: 1}}\n")).collect();
    let resources = "resources:
  box: {type: 'store:Box'}
  rest: {fn::pulumi:for: {in: '${box.size}', as: i, resource: {type: 'store:Box'}}}";
    host.write("Pulumi.yaml", format!("variables:\n{noise}{resources}"));
    assert_contains(&host.run().await, &["only the first 50", "shows existing ones as deleted", "succeeded"]);
}

#[tokio::test]
async fn chain_of_includes_is_limited() {
    let include = |index: usize| format!("resources: {{fn::pulumi:include: f{index}.yaml}}");
    let host = Host::with_program(include(0)).await;
    (0..100).for_each(|index| host.write(&format!("f{index}.yaml"), include(index + 1)));
    assert_contains(&host.run().await, &["nested more than 64 levels", "f63.yaml:1:", "failed"]);
}

#[cfg(unix)]
#[tokio::test]
async fn included_links_must_stay_in_the_project() {
    let host = Host::with_program("resources: {fn::pulumi:include: [file.yaml, up/outside.yaml, self.yaml]}").await;
    host.write("../outside.yaml", "resources: {box: {type: 'store:Box'}}");
    for (link, target) in [("file.yaml", "../outside.yaml"), ("up", ".."), ("self.yaml", "Pulumi.yaml")] {
        std::os::unix::fs::symlink(target, host.directory.join(link)).unwrap();
    }
    let transcript = host.run().await;
    assert_contains(
        &transcript,
        &["`file.yaml` is outside", "`up/outside.yaml` is outside", "`self.yaml` includes itself"],
    );
    assert!(!transcript.contains("register"), "{transcript}");
}
