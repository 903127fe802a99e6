//! `pulumi-language-yaml check`.

use std::process::Command;

use crate::host::{BINARY, assert_contains, write};

/// Returns whether the check passed, and its output.
fn check(files: &[(&str, &str)], flags: &[&str]) -> (bool, String) {
    let directory = tempfile::tempdir().unwrap();
    files.iter().for_each(|(name, content)| write(&directory.path().join(name), content));
    let output = Command::new(BINARY)
        .args(["check", "--schema", concat!(env!("CARGO_MANIFEST_DIR"), "/tests/store.json")])
        .args(flags)
        .current_dir(&directory)
        .env("PULUMI_HOME", directory.path())
        .output()
        .unwrap();
    (output.status.success(), String::from_utf8(output.stderr).unwrap())
}

#[test]
fn valid_program_passes_without_config_values() {
    let program = "config: {a: {type: string}}\nresources: {box: {type: 'store:Box', properties: {label: '${a}${b}${c}${aws:d}'}}}";
    let manifest = "name: shop\nmain: src\nconfig: {b: 1}";
    let files = [("Pulumi.yaml", manifest), ("Pulumi.dev.yaml", "config: {'shop:c': 1}"), ("src/Main.yaml", program)];
    assert_eq!(check(&files, &[]), (true, String::new()));
}

#[test]
fn short_format_has_one_line_per_error() {
    let (passed, output) =
        check(&[("Pulumi.yaml", "resources:\n  a: {type: 'store:Bax'}\n  b: {type: 'absent:B'}")], &["--short"]);
    assert_eq!((passed, output.lines().count()), (false, 2), "{output}");
    assert_contains(&output, &["Pulumi.yaml:2:13: error: unknown resource type", "its plugin is not installed"]);
}

#[test]
fn warnings_fail_only_in_strict_mode() {
    let files = [("Pulumi.yaml", "outputs: {a: 012}")];
    assert!(check(&files, &[]).0 && !check(&files, &["--strict"]).0);
}

#[test]
fn components_of_a_plugin_are_checked() {
    let (_, output) = check(&[("PulumiPlugin.yaml", "name: p\ncomponents: {A: {outputs: {a: '${b}'}}}")], &[]);
    assert_contains(&output, &["PulumiPlugin.yaml:2:", "is named `b`"]);
}

#[test]
fn missing_program_and_compiler_are_errors() {
    assert_contains(&check(&[], &["absent"]).1, &["no program in absent"]);
    assert_contains(
        &check(&[("Pulumi.yaml", "runtime: {options: {compiler: cue}}")], &[]).1,
        &["does not run compilers"],
    );
}

#[test]
fn cloudformation_tags_cause_a_warning() {
    let (passed, output) = check(&[("Pulumi.yaml", "outputs: {a: !Ref b, c: !!str 1}")], &["--strict", "--short"]);
    assert_eq!((passed, output.lines().count()), (false, 1), "{output}");
    assert_contains(&output, &["tag before this value is ignored"]);
}
