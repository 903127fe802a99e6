//! Runs the Pulumi CLI on `PATH`.

use std::process::Command;

use anyhow::{Context, Result};
use semver::Version;

/// The CLI, without the requests to Pulumi's servers that a command does not need.
pub(super) fn command() -> Command {
    let mut command = Command::new("pulumi");
    command.env("PULUMI_SKIP_UPDATE_CHECK", "true").env("PULUMI_HIDE_NOTIFICATIONS", "true");
    // Without a login, the CLI could otherwise create a Pulumi Cloud account.
    command.env("PULUMI_ENABLE_AUTOMATIC_AGENT_SIGNUP", "false");
    command
}

pub(super) fn version() -> Result<Version> {
    let output = command().arg("version").output().context("failed to run `pulumi`")?;
    let printed = String::from_utf8_lossy(&output.stdout);
    Version::parse(printed.trim().trim_start_matches('v')).ok().context("`pulumi version` printed no version")
}

/// The error of a failed command on one line, with the causes that the CLI lists below it.
///
/// Other lines are omitted, because they can quote a file with secrets.
pub(super) fn failure(stderr: &[u8]) -> String {
    let stderr = String::from_utf8_lossy(stderr);
    let mut lines = stderr.lines();
    let Some(error) = lines.find_map(|line| line.strip_prefix("error: ")) else {
        return "run it for details".to_owned();
    };

    // Pulumi 3.274 prints bullets. In 3.281, a cause starts with its path in the project file.
    let causes = lines.map_while(|line| line.strip_prefix("\t* ").or_else(|| line.starts_with("#/").then_some(line)));
    causes.fold(error.to_owned(), |message, cause| {
        let separator = if message.ends_with(':') { " " } else { "; " };
        message + separator + cause
    })
}

#[cfg(test)]
mod tests {
    use super::failure;

    #[test]
    fn failure_has_the_listed_causes_and_no_quoted_source() {
        for (stderr, expected) in [
            ("warning: old\nerror: 2 errors occurred:\n\t* one\n\t* two\n\nusage", "2 errors occurred: one; two"),
            ("error: invalid YAML\n  line 3: cannot unmarshal `hidden`", "invalid YAML"),
            ("error: invalid: #/a: one\n#/b: two\n", "invalid: #/a: one; #/b: two"),
            ("", "run it for details"),
        ] {
            assert_eq!(failure(stderr.as_bytes()), expected);
        }
    }
}
