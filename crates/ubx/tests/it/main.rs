//! The commands of `ubx-pulumi` that need neither the engine nor a provider.
#![cfg(test)]

use std::path::Path;
use std::process::Command;

/// Returns stdout, or stderr if the command fails.
fn run(folder: &Path, arguments: &[&str]) -> Result<String, String> {
    let mut command = Command::new(env!("CARGO_BIN_EXE_ubx-pulumi"));
    let output = command.args(arguments).current_dir(folder).env_remove("UBX_SERVER").output().unwrap();
    let text = |bytes| String::from_utf8(bytes).unwrap();
    if output.status.success() { Ok(text(output.stdout)) } else { Err(text(output.stderr)) }
}

#[test]
fn published_schema_is_current() {
    let (published, current) = (include_str!("../../../../docs/schemas/ubx-ir.json"), run(Path::new("."), &["schema"]));
    assert!(published.lines().eq(current.unwrap().lines()), "run `ubx-pulumi schema > docs/schemas/ubx-ir.json`");
}

#[test]
fn compile_runs_its_own_server_and_writes_nothing_on_error() {
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(folder.path().join("ir.json"), r#"{"resources": []}"#).unwrap();
    let compile = |stack| run(folder.path(), &["compile", "ir.json", "--store=store", "--stack", stack]);
    assert!(compile("../dev").unwrap_err().starts_with("error: meta.name: "));
    assert_eq!(folder.path().read_dir().unwrap().count(), 1);
    assert!(compile("dev").unwrap().contains("/store/artifacts/"));
}
