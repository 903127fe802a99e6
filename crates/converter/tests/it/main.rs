//! The executable. Cargo builds it only for a package with integration tests, and the end-to-end tests need it too.

use std::process::Command;

#[test]
fn version_and_help_identify_the_executable() {
    for (flag, expected) in [("--version", env!("CARGO_PKG_VERSION")), ("--help", "--from cloudformation")] {
        let output = Command::new(env!("CARGO_BIN_EXE_pulumi-converter-cloudformation")).arg(flag).output().unwrap();
        assert!(output.status.success() && String::from_utf8_lossy(&output.stdout).contains(expected), "{output:?}");
    }
}
