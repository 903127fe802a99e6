//! Removes what identifies an account or its user from the report.

const REDACTED: &str = "[redacted]";
/// IAM's prefixes of access keys and of the unique IDs of users and roles.
const ID_PREFIXES: [&str; 4] = ["AKIA", "ASIA", "AIDA", "AROA"];
/// A longer word without the run's prefix is an encoded token, such as EC2's authorization failure message.
const MAX_WORD_LENGTH: usize = 64;

pub struct Redactor {
    prefix: String,
    /// Longest first, because one may contain another.
    private: Vec<String>,
}

impl Redactor {
    /// `caller` is an ARN such as `arn:aws:sts::111122223333:assumed-role/ROLE/SESSION`.
    pub fn new(prefix: &str, caller: &str, mut private: Vec<String>) -> Self {
        private.extend(caller.split('/').skip(1).map(str::to_owned));
        private.retain(|value| value.contains(char::is_alphanumeric));
        private.sort_by_key(|value| std::cmp::Reverse(value.len()));
        Self { prefix: prefix.to_owned(), private }
    }

    pub fn redact(&self, message: &str) -> String {
        let is_arn_character = |character: char| character.is_alphanumeric() || "_+=,.@-:/*$".contains(character);
        let mut message = replace_runs(message, is_arn_character, |run| self.redact_arn(run));
        for value in &self.private {
            message = replace_word(&message, value);
        }
        let is_word_character = |character: char| character.is_ascii_alphanumeric() || "_-+=".contains(character);
        message = replace_runs(&message, is_word_character, |word| {
            let is_id = word.len() >= 20 && ID_PREFIXES.iter().any(|prefix| word.contains(prefix));
            (is_id || (word.len() > MAX_WORD_LENGTH && !word.contains(&self.prefix))).then(|| REDACTED.to_owned())
        });
        replace_runs(
            &message,
            |digit| digit.is_ascii_digit(),
            |digits| (digits.len() >= 12).then(|| REDACTED.to_owned()),
        )
    }

    /// Keeps only the service of an ARN that is not this run's, such as that of a principal or a policy.
    fn redact_arn(&self, run: &str) -> Option<String> {
        let start = run.find("arn:").filter(|_| !run.contains(&self.prefix))?;
        let service: Vec<_> = run[start..].split(':').take(3).collect();
        Some(format!("{}{}:{REDACTED}", &run[..start], service.join(":")))
    }
}

/// Offers each maximal run of `is_member` characters for replacement.
fn replace_runs(message: &str, is_member: impl Fn(char) -> bool, replace: impl Fn(&str) -> Option<String>) -> String {
    let mut replaced = String::new();
    for piece in message.split_inclusive(|character| !is_member(character)) {
        let run = piece.trim_end_matches(|character| !is_member(character));
        replaced += replace(run).as_deref().unwrap_or(run);
        replaced += &piece[run.len()..];
    }
    replaced
}

/// Replaces `value` except inside a longer word: a user may be called `ed`.
fn replace_word(message: &str, value: &str) -> String {
    let (mut replaced, mut copied) = (String::new(), 0);
    for (start, _) in message.match_indices(value) {
        let end = start + value.len();
        if !message[..start].ends_with(char::is_alphanumeric) && !message[end..].starts_with(char::is_alphanumeric) {
            replaced += &message[copied..start];
            replaced += REDACTED;
            copied = end;
        }
    }
    replaced + &message[copied..]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn accounts_principals_and_credentials_are_redacted() {
        let caller = "arn:aws:sts::111122223333:assumed-role/ed/ed@example.com";
        let redactor = Redactor::new("live1", caller, vec!["se/cret+key".into(), "/".into(), String::new()]);
        let encoded = format!("message: {}", "Ab-9_".repeat(20));
        for (message, expected) in [
            (format!("User: {caller} is denied").as_str(), "User: arn:aws:sts:[redacted] is denied"),
            ("(arn:aws:organizations::444455556666:policy/o-abc/p-1)", "(arn:aws:organizations:[redacted])"),
            ("arn:aws:sqs:eu-west-1:111122223333:live1-a", "arn:aws:sqs:eu-west-1:[redacted]:live1-a"),
            ("https://host/111122223333/live1-a", "https://host/[redacted]/live1-a"),
            (r#"{"CreatedBy":"ed@example.com"} failed for ed"#, r#"{"CreatedBy":"[redacted]"} failed for [redacted]"#),
            ("key AKIAIOSFODNN7EXAMPLE, secret se/cret+key é", "key [redacted], secret [redacted] é"),
            (&encoded, "message: [redacted]"),
        ] {
            assert_eq!(redactor.redact(message), expected);
        }
    }
}
