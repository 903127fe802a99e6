//! Runs the Pulumi CLI without a prompt and with a timeout.

use std::io::{self, Read, Write as _};
use std::path::Path;
use std::process::{Command, Stdio};
use std::sync::mpsc::{self, Receiver};
use std::thread;
use std::time::{Duration, Instant};

pub(crate) const DEFAULT_TIMEOUT: Duration = Duration::from_secs(60);

/// Returns the output, or else the cause: the last line of the errors, or the timeout.
///
/// Other users of the machine can read `arguments`, so a secret belongs in `input`.
pub(crate) fn run(
    directory: &Path,
    arguments: &[&str],
    input: Option<&[u8]>,
    timeout: Duration,
) -> Result<Vec<u8>, String> {
    output(command(directory, arguments), input, timeout)
}

/// Returns the project's stacks as JSON, with `selected` as the current one if it is given.
pub(crate) fn list_stacks(directory: &Path, selected: Option<&str>) -> Result<Vec<u8>, String> {
    let mut command = command(directory, &["stack", "ls", "--json"]);
    // Only the backend knows which listed stack a name means, with or without its organization and project.
    command.envs(selected.map(|stack| ("PULUMI_STACK", stack)));
    output(command, None, DEFAULT_TIMEOUT)
}

fn command(directory: &Path, arguments: &[&str]) -> Command {
    let mut command = Command::new("pulumi");
    command.args(arguments).arg("--non-interactive").current_dir(directory);
    command.env("PULUMI_SKIP_UPDATE_CHECK", "true");
    command.env("PULUMI_HIDE_NOTIFICATIONS", "true");
    // The CLI could otherwise create a Pulumi Cloud account, and the user would not see its notice.
    command.env("PULUMI_ENABLE_AUTOMATIC_AGENT_SIGNUP", "false");
    command
}

fn output(mut command: Command, input: Option<&[u8]>, timeout: Duration) -> Result<Vec<u8>, String> {
    let failed = |cause: io::Error| format!("failed to run pulumi: {cause}");
    let start = Instant::now();
    let stdin = if input.is_some() { Stdio::piped() } else { Stdio::null() };
    let mut child = command.stdin(stdin).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().map_err(failed)?;
    // Each pipe has a thread, because a full one blocks. None is joined, because a child of the CLI may keep it open.
    if let Some((mut pipe, input)) = child.stdin.take().zip(input.map(<[u8]>::to_vec)) {
        thread::spawn(move || pipe.write_all(&input));
    }
    let pipes = [read(child.stdout.take()), read(child.stderr.take())];
    let [Ok(stdout), Ok(stderr)] = pipes.map(|pipe| pipe.recv_timeout(timeout.saturating_sub(start.elapsed()))) else {
        // This fails only if the process has ended by itself.
        let _ = child.kill().and_then(|()| child.wait());
        return Err(format!("pulumi did not finish within {} s", timeout.as_secs()));
    };
    let status = child.wait().map_err(failed)?;
    if status.success() {
        return stdout.map_err(failed);
    }
    let errors = stderr.unwrap_or_default();
    let errors = String::from_utf8_lossy(&errors);
    let cause = errors.trim().lines().last().map(|line| line.trim_start_matches("error: "));
    Err(cause.map_or_else(|| status.to_string(), str::to_owned))
}

fn read(pipe: Option<impl Read + Send + 'static>) -> Receiver<io::Result<Vec<u8>>> {
    let (sender, receiver) = mpsc::channel();
    thread::spawn(move || {
        let mut bytes = Vec::new();
        let result = pipe.map_or(Ok(0), |mut pipe| pipe.read_to_end(&mut bytes));
        // The receiver is gone after a timeout.
        let _ = sender.send(result.map(|_| bytes));
    });
    receiver
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;

    fn shell(script: &str, input: Option<&[u8]>, timeout: Duration) -> Result<Vec<u8>, String> {
        let mut command = Command::new("sh");
        command.args(["-c", script]);
        output(command, input, timeout)
    }

    #[test]
    fn input_larger_than_a_pipe_arrives_whole() {
        let input = b"line\r\n".repeat(100_000);
        assert!(shell("cat", Some(&input), DEFAULT_TIMEOUT) == Ok(input));
    }

    #[test]
    fn failure_reports_the_last_line_of_the_errors() {
        assert_eq!(shell("echo a >&2; echo error: b >&2; exit 1", None, DEFAULT_TIMEOUT), Err("b".to_owned()));
    }

    #[test]
    fn process_that_never_ends_is_killed() {
        let result = shell("exec tail -f /dev/null", None, Duration::ZERO);
        assert_eq!(result, Err("pulumi did not finish within 0 s".to_owned()));
    }
}
