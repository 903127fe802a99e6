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
fn turns(checkout: &TempDir, seed: usize, variables: &[(&str, &str)]) -> Result<String, String> {
    let output = Command::new("bash")
        .arg(checkout.path().join(".ci/turns"))
        .arg(seed.to_string())
        .envs([("FULL", ""), ("TURN", ""), ("BASE", "")])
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
    let selected = |added, turn| turns(&checkout(added), 0, &[("BASE", "HEAD~"), ("TURN", turn)]).unwrap();
    assert_eq!(selected("yaml/src/lib.rs", ""), "python yaml");
    assert_eq!(selected("yaml/src/lib.rs", "yaml"), "yaml");
    assert_eq!(selected("converter/src/lib.rs", "go"), "go templates discovery");
    assert_eq!(selected("README.md", ""), "python manual");
    assert_eq!(selected("CONTRIBUTING.md", ""), "python");

    let checkout = checkout("CONTRIBUTING.md");
    fs::create_dir(checkout.path().join("lowering")).unwrap();
    fs::write(checkout.path().join("lowering/untracked.rs"), "").unwrap();
    assert_eq!(turns(&checkout, 0, &[("BASE", "HEAD")]).unwrap(), "python parity");
}

#[test]
fn seed_selects_one_turn_unless_turns_are_listed() {
    let checkout = checkout("yaml/src/lib.rs");
    let all = Vec::from_iter(table().into_iter().map(|(turn, _)| turn));
    assert_eq!(Vec::from_iter((0..all.len()).map(|seed| turns(&checkout, seed, &[]).unwrap())), all);
    assert_eq!(turns(&checkout, 0, &[("FULL", "1")]).unwrap(), all.join(" "));
    for list in ["parity,go", "go parity", "go, parity,go"] {
        assert_eq!(turns(&checkout, 0, &[("TURN", list)]).unwrap(), "go parity");
    }
}

#[test]
fn bad_settings_are_rejected() {
    let checkout = checkout("README.md");
    let error = |variable| turns(&checkout, 0, &[variable]).unwrap_err();
    assert!(error(("TURN", "go,jawa")).contains("unknown TURN 'jawa'"));
    assert!(error(("TURN", " ")).contains("unknown TURN ''"));
    assert!(error(("FULL", "yes")).contains("expected 1 or 0"));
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
