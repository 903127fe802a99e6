//! Chooses the status lines to show while an operation runs.
//!
//! New AWS status messages are shown at a limited rate. Otherwise the elapsed time is shown periodically.

use std::time::Duration;

use lifecycle::cloud::Event;
use lifecycle::diagnostics::Secrets;

use super::failure::seconds;

/// The minimum time before the first line and between lines.
const MIN_INTERVAL: Duration = Duration::from_secs(3);
/// The delay before the first elapsed-time line.
const INITIAL_DELAY: Duration = Duration::from_secs(10);
const PROGRESS_INTERVAL: Duration = Duration::from_secs(15);
const MAX_LINE_BYTES: usize = 512;

#[derive(Debug, Default)]
pub(super) struct Progress {
    /// When the last line was shown, since the start of the operation.
    last: Option<Duration>,
    /// The last AWS message shown.
    status_message: Option<String>,
}

impl Progress {
    /// Starts after a line that was shown at `elapsed`.
    pub(super) fn after_line(elapsed: Duration) -> Self {
        Self { last: Some(elapsed), status_message: None }
    }

    /// Returns the line to show after `elapsed`, if one is due. AWS messages are quoted only if `secrets` is known.
    pub(super) fn line(
        &mut self,
        elapsed: Duration,
        operation: &str,
        event: &Event,
        secrets: Option<&Secrets>,
    ) -> Option<String> {
        if elapsed < self.last.unwrap_or_default().saturating_add(MIN_INTERVAL) {
            return None;
        }

        let status_message =
            event.message.as_deref().map(str::trim).filter(|status_message| !status_message.is_empty());
        let new_message =
            status_message.filter(|status_message| self.status_message.as_deref() != Some(*status_message));
        let line = match (new_message, secrets) {
            (Some(status_message), Some(secrets)) => {
                self.status_message = Some(status_message.to_owned());
                one_line(secrets.hide(status_message.to_owned()))
            }
            _ => {
                let due = self.last.map_or(INITIAL_DELAY, |last| last.saturating_add(PROGRESS_INTERVAL));
                if elapsed < due {
                    return None;
                }
                let rounded_down = Duration::from_secs(elapsed.as_secs());
                format!("{} has been {} for {}", operation.to_lowercase(), event.status.name(), seconds(rounded_down))
            }
        };

        self.last = Some(elapsed);
        Some(line)
    }
}

/// Collapses whitespace and truncates.
pub(super) fn one_line(text: String) -> String {
    let mut text = text.split_whitespace().collect::<Vec<_>>().join(" ");
    if text.len() > MAX_LINE_BYTES {
        text.truncate(text.floor_char_boundary(MAX_LINE_BYTES));
        text.push('…');
    }
    text
}

#[cfg(test)]
mod tests {
    use lifecycle::cloud::Status;
    use value::Value;

    use super::*;

    /// Feeds (second, message) events and returns the lines with their seconds.
    fn lines(events: &[(u64, &str)], secrets: Option<&Secrets>) -> Vec<String> {
        let mut progress = Progress::default();
        let line = |&(second, status_message): &(u64, &str)| {
            let message = Some(status_message.to_owned()).filter(|status_message| !status_message.is_empty());
            let event = Event { message, ..Event::new(Status::InProgress) };
            let line = progress.line(Duration::from_secs(second), "CREATE", &event, secrets)?;
            Some(format!("{second}: {line}"))
        };
        events.iter().filter_map(line).collect()
    }

    #[test]
    fn changed_messages_are_shown_at_a_limited_rate() {
        let none = Secrets::default();
        for (events, expected) in [
            (&[(1, "a"), (2, "a"), (3, "a"), (4, "a")][..], &["3: a"][..]),
            (&[(3, "a"), (4, "b"), (5, "c"), (6, "d"), (7, "d")], &["3: a", "6: d"]),
            (&[(3, "a"), (6, "b"), (9, "a")], &["3: a", "6: b", "9: a"]),
            // An unchanged message is followed by the elapsed time.
            (&[(3, "a"), (10, "a"), (17, "a"), (18, "a")], &["3: a", "18: CREATE is"]),
            (&[(1, ""), (9, ""), (10, ""), (24, ""), (25, " \n")], &["10: CREATE is", "25: CREATE is"]),
            (&[(3, "two\n  lines")], &["3: two lines"]),
        ] {
            let found = lines(events, Some(&none));
            let expected: Vec<String> = expected
                .iter()
                .map(|line| match line.split_once(": CREATE is") {
                    Some((second, _)) => format!("{second}: create has been IN_PROGRESS for {second} s"),
                    None => (*line).to_owned(),
                })
                .collect();
            assert_eq!(found, expected, "{events:?}");
        }
    }

    #[test]
    fn secrets_are_redacted_from_progress() {
        let inputs = [("password".to_owned(), Value::secret(Value::from("hunter22")))].into_iter().collect();
        let secrets = Secrets::of([&inputs]);
        assert_eq!(lines(&[(3, "set hunter22 now")], Some(&secrets)), ["3: set [secret] now"]);
        assert_eq!(lines(&[(3, "set hunter22 now"), (10, "x")], None), ["10: create has been IN_PROGRESS for 10 s"]);
    }

    #[test]
    fn long_messages_are_truncated() {
        let status_message = "é".repeat(10_000);
        let found = lines(&[(3, &status_message)], Some(&Secrets::default()));
        assert!(found[0].len() < MAX_LINE_BYTES + 16 && found[0].ends_with('…'), "{}", found[0].len());
    }
}
