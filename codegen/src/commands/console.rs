//! Terminal output: progress, summaries and errors.
#![allow(clippy::print_stdout, clippy::print_stderr, reason = "this module owns terminal output")]

use std::io::{self, ErrorKind, IsTerminal};
use std::time::Duration;

use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};

/// Writes progress and messages to standard error, and results to standard output.
#[derive(Debug)]
pub struct Console {
    terminal: bool,
}

impl Console {
    pub fn new() -> Self {
        Self { terminal: io::stderr().is_terminal() }
    }

    /// Shows a progress bar on a terminal.
    pub fn bar(&self, what: &'static str, total: usize) -> ProgressBar {
        let bar = match self.terminal {
            true => ProgressBar::new(total as u64),
            false => ProgressBar::with_draw_target(Some(total as u64), ProgressDrawTarget::hidden()),
        };
        let style = ProgressStyle::with_template("{msg:20} {bar:40} {pos}/{len}");
        bar.set_style(style.unwrap_or_else(|_| ProgressStyle::default_bar()));
        bar.set_message(what);
        bar
    }

    /// Shows a spinner on a terminal, and nothing in a pipe.
    pub fn busy(&self, what: &'static str) -> ProgressBar {
        match self.terminal {
            true => self.spinner(what.to_owned()),
            false => ProgressBar::hidden(),
        }
    }

    /// Shows a spinner on a terminal, and one line in a pipe.
    pub fn spinner(&self, what: String) -> ProgressBar {
        if !self.terminal {
            eprintln!("{what}");
            return ProgressBar::hidden();
        }
        let spinner = ProgressBar::new_spinner().with_message(what);
        spinner.enable_steady_tick(Duration::from_millis(100));
        spinner
    }

    pub fn summary(&self, line: &str) {
        eprintln!("{line}");
    }

    pub fn result(&self, text: &str) -> io::Result<()> {
        use io::Write;
        let mut out = io::stdout().lock();
        match out.write_all(text.as_bytes()).and_then(|()| out.flush()) {
            // The reader exited early, as with `| head`.
            Err(error) if error.kind() == io::ErrorKind::BrokenPipe => Ok(()),
            result => result,
        }
    }
}

/// Prints an error with its causes, and a hint for common I/O errors.
pub fn report_error(error: &anyhow::Error) {
    eprintln!("error: {}{}", error_chain(error), hint(error));
}

fn hint(error: &anyhow::Error) -> &'static str {
    let kind = error.chain().find_map(|cause| cause.downcast_ref::<io::Error>()).map(io::Error::kind);
    match kind {
        Some(ErrorKind::PermissionDenied | ErrorKind::ReadOnlyFilesystem) => {
            "; check the permissions, or choose another location"
        }
        Some(ErrorKind::NotADirectory) => "; expected a folder, found a file; move it, or choose another location",
        Some(ErrorKind::StorageFull | ErrorKind::QuotaExceeded) => "; free disk space and retry",
        _ => "",
    }
}

/// Formats a count with its noun: `1 schema`, `2 schemas`.
pub fn counted(count: usize, what: &str) -> String {
    match count {
        1 => format!("1 {what}"),
        _ => format!("{count} {what}s"),
    }
}

/// Formats an error and its causes on one line, omitting causes that the message already includes.
pub fn error_chain(error: &anyhow::Error) -> String {
    let mut text = error.to_string();
    for cause in error.chain().skip(1) {
        let cause = cause.to_string();
        if !text.contains(&cause) {
            text.push_str(": ");
            text.push_str(&cause);
        }
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn io_errors_have_hints() {
        for (kind, expected) in [
            (ErrorKind::PermissionDenied, "; check the permissions"),
            (ErrorKind::ReadOnlyFilesystem, "; check the permissions"),
            (ErrorKind::NotADirectory, "; expected a folder"),
            (ErrorKind::StorageFull, "; free disk space"),
            (ErrorKind::NotFound, ""),
        ] {
            let error = anyhow::Error::from(io::Error::from(kind)).context("x: cannot write");
            assert_eq!(hint(&error).get(..expected.len()), Some(expected), "{kind}");
            assert_eq!(hint(&error).is_empty(), expected.is_empty(), "{kind}");
        }
    }

    #[test]
    fn nouns_are_pluralized() {
        assert_eq!([0, 1, 2].map(|count| counted(count, "file")), ["0 files", "1 file", "2 files"]);
    }
}
