//! Checks how `.ci/turns` selects the slow checks.
// The script needs a newer bash than macOS has.
#![cfg(target_os = "linux")]

use std::fs;
use std::path::Path;
use std::process::Command;

use tempfile::TempDir;

use crate::harness::binaries::repository;

/// Each turn with its paths.
fn table() -> Vec<(String, String)> {
    let table = fs::read_to_string(repository().join(".ci/turns.tsv")).unwrap();
    let rows = table.lines().filter(|line| !line.starts_with('#')).map(|line| line.split_once('\t').unwrap());
    rows.map(|(turn, paths)| (turn.to_owned(), paths.to_owned())).collect()
}

fn git(folder: &Path, arguments: &[&str]) {
    let identity = ["-c", "user.name=test", "-c", "user.email=test@example.com", "-c", "commit.gpgsign=false"];
    let output = Command::new("git").current_dir(folder).args(identity).args(arguments).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
}

/// A repository with the script, whose last commit adds a file.
fn checkout(added: &str) -> TempDir {
    let folder = tempfile::tempdir().unwrap();
    git(folder.path(), &["init"]);
    for files in [&[".ci/turns", ".ci/turns.tsv"][..], &[added]] {
        for file in files {
            let path = folder.path().join(file);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::copy(repository().join(file), path).unwrap();
        }
        git(folder.path(), &["add", "."]);
        git(folder.path(), &["commit", "-m", "Add files"]);
    }
    folder
}

/// The turns, or the error.
fn turns(checkout: &TempDir, variables: &[(&str, &str)]) -> Result<String, String> {
    let output = Command::new("bash")
        .arg(checkout.path().join(".ci/turns"))
        .envs([("FULL", ""), ("TURN", ""), ("BASE", ""), ("RESUME", ""), ("CARGO_TARGET_DIR", "")])
        .envs(variables.iter().copied())
        .output()
        .unwrap();
    if !output.status.success() {
        return Err(String::from_utf8(output.stderr).unwrap());
    }
    Ok(String::from_utf8(output.stdout).unwrap().trim().replace('\n', " "))
}

#[test]
fn changed_paths_add_their_turns() {
    let selected = |added, turn| turns(&checkout(added), &[("BASE", "HEAD~"), ("TURN", turn)]).unwrap();
    assert_eq!(selected("crates/yaml/src/lib.rs", ""), "yaml");
    assert_eq!(selected("crates/yaml/src/lib.rs", "yaml"), "yaml");
    assert_eq!(selected("crates/converter/src/lib.rs", "go"), "go templates discovery");
    assert_eq!(selected("README.md", ""), "manual");
    assert_eq!(selected("CONTRIBUTING.md", ""), "");

    let checkout = checkout("CONTRIBUTING.md");
    fs::create_dir_all(checkout.path().join("crates/lowering")).unwrap();
    fs::write(checkout.path().join("crates/lowering/untracked.rs"), "").unwrap();
    assert_eq!(turns(&checkout, &[("BASE", "HEAD")]).unwrap(), "parity");
}

#[test]
fn turns_run_only_on_request() {
    let checkout = checkout("crates/yaml/src/lib.rs");
    let all = Vec::from_iter(table().into_iter().map(|(turn, _)| turn));
    assert_eq!(turns(&checkout, &[]).unwrap(), "");
    assert_eq!(turns(&checkout, &[("FULL", "1")]).unwrap(), all.join(" "));
    for list in ["parity,go", "go parity", "go, parity,go"] {
        assert_eq!(turns(&checkout, &[("TURN", list)]).unwrap(), "go parity");
    }
}

#[test]
fn resumed_run_omits_a_passed_turn_unless_its_paths_have_changed() {
    let checkout = checkout("crates/yaml/src/lib.rs");
    let records = checkout.path().join("target/turns");
    fs::create_dir_all(&records).unwrap();
    for (turn, revision) in [("go", "HEAD~"), ("yaml", "HEAD~"), ("sst", "a commit that is gone")] {
        fs::write(records.join(turn), revision).unwrap();
    }
    let selected = |resume| turns(&checkout, &[("TURN", "go,java,sst,yaml"), ("RESUME", resume)]).unwrap();
    assert_eq!(selected("1"), "java sst yaml");
    assert_eq!(selected("0"), "go java sst yaml");
}

#[test]
fn bad_settings_are_rejected() {
    let checkout = checkout("README.md");
    let error = |variable| turns(&checkout, &[variable]).unwrap_err();
    assert!(error(("TURN", "go,jawa")).contains("unknown TURN 'jawa'"));
    assert!(error(("TURN", " ")).contains("unknown TURN ''"));
    assert!(error(("FULL", "yes")).contains("expected 1 or 0"));
    assert!(error(("RESUME", "yes")).contains("RESUME is 'yes'"));
    assert!(error(("BASE", "nowhere")).contains("BASE 'nowhere'"));
}

#[test]
fn every_turn_has_checks_and_paths_that_exist() {
    let script = fs::read_to_string(repository().join(".ci/run")).unwrap();
    for (turn, paths) in table() {
        assert!(script.contains(&format!(" {turn})")), ".ci/run has no checks for {turn}");
        for path in paths.split(' ') {
            assert!(repository().join(path).exists(), "{path} of {turn} does not exist");
        }
    }
}
