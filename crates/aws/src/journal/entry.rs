//! Journal entries and their stored format.

use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};

/// The version of the stored format.
const FORMAT: u32 = 1;

/// The lifetime of an entry in seconds: an hour less than that of a client token in AWS.
pub(crate) const LIFETIME: u64 = 35 * 60 * 60;

/// A create, or an event of a custom resource (see `events`), whose resource is not yet known to be in the state.
///
/// The desired state may contain secrets, so only a short digest is stored.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entry {
    pub(super) format: u32,
    /// The URN of the resource.
    pub urn: String,
    /// CloudFormation type name.
    pub(crate) type_name: String,
    /// The account, where it was known.
    pub(crate) account: Option<String>,
    /// The idempotency token of the request.
    pub client_token: String,
    /// A digest of token and desired state.
    #[serde(rename = "document")]
    pub(super) digest: u64,
    /// The request token, once known.
    pub request_token: Option<String>,
    /// The resource identifier, once known.
    pub identifier: Option<String>,
    /// The generated name: the property and its value.
    pub(crate) name: Option<(String, String)>,
    /// The start time, in Unix seconds.
    pub(crate) began: u64,
    /// The ID of the provider resource that started it; see [`super::Place::provider`].
    #[serde(default)]
    pub(crate) provider: Option<String>,
    /// The outline of the inputs: their paths, and which of them were secret.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) sent: Option<serde_json::Value>,
}

impl Entry {
    /// Creates an entry for a request that is about to be sent.
    pub fn new(urn: &str, type_name: &str, client_token: &str, desired: &str, began: u64) -> Self {
        Self {
            format: FORMAT,
            urn: urn.to_owned(),
            type_name: type_name.to_owned(),
            client_token: client_token.to_owned(),
            digest: digest(client_token, desired),
            began,
            ..Self::default()
        }
    }

    /// Whether `desired` matches the digest, so that it can be resent with the same token.
    pub fn is_of(&self, desired: &str) -> bool {
        self.digest == digest(&self.client_token, desired)
    }

    /// Whether the entry has expired at `now`.
    pub(crate) fn is_stale(&self, now: u64) -> bool {
        now.saturating_sub(self.began) >= LIFETIME
    }

    /// Whether another provider resource, and so presumably another stack, started it.
    pub(crate) fn is_from_other_provider(&self, provider: Option<&str>) -> bool {
        self.provider.as_deref().zip(provider).is_some_and(|(theirs, ours)| theirs != ours)
    }

    fn is_usable(&self) -> bool {
        self.format == FORMAT && !self.urn.is_empty() && !self.client_token.is_empty()
    }
}

/// One line of a journal file.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct Line {
    /// Unix milliseconds. A later entry replaces an earlier one for the same resource.
    pub(super) time: u64,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) entry: Option<Entry>,
    /// The client token of entries to remove, regardless of their file and time.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) gone: Option<String>,
    /// A create whose result is being returned to the engine. Its token is also in `gone`, so that versions without
    /// this field do not resume it either. A `gone` line without this field removes it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) answered: Option<Entry>,
}

impl Line {
    /// The line that removes the create with this client token.
    pub(super) fn gone(time: u64, client_token: String) -> Self {
        Self { time, gone: Some(client_token), ..Self::default() }
    }

    /// The line that marks a create as answered.
    pub(super) fn answered(time: u64, entry: &Entry) -> Self {
        Self { answered: Some(entry.clone()), ..Self::gone(time, entry.client_token.clone()) }
    }

    fn parse(line: &[u8]) -> Option<Self> {
        let line: Self = serde_json::from_slice(line).ok()?;
        let has_content = line.entry.is_some() || line.gone.is_some();
        (has_content && line.entry.iter().chain(&line.answered).all(Entry::is_usable)).then_some(line)
    }

    pub(super) fn write(&self, text: &mut Vec<u8>) {
        if serde_json::to_writer(&mut *text, self).is_ok() {
            text.push(b'\n');
        }
    }

    /// Parses a file, skipping torn lines and lines in other formats. Also returns whether it has one of the latter: a
    /// complete JSON object that this version does not understand.
    pub(super) fn all(text: &[u8]) -> (Vec<Self>, bool) {
        let mut has_unknown_format = false;
        let lines = text.split(|byte| *byte == b'\n').filter_map(|line| {
            let parsed = Self::parse(line);
            has_unknown_format |= parsed.is_none() && serde_json::from_slice::<serde_json::Map<_, _>>(line).is_ok();
            parsed
        });
        (lines.collect(), has_unknown_format)
    }
}

/// Derives the client token of the next attempt.
///
/// An orphaned provider process and its successor may both see a request fail. Deriving the token makes their retries
/// the same request.
pub(crate) fn next_token(client_token: &str) -> String {
    let mut bytes = [0; 16];
    let hash = Sha256::new().chain_update(b"the attempt after ").chain_update(client_token.as_bytes()).finalize();
    bytes.copy_from_slice(&hash[..16]);
    uuid::Builder::from_random_bytes(bytes).into_uuid().to_string()
}

/// Two hash bytes almost always detect a changed program but reveal little about a secret. After a collision, AWS
/// rejects the token and a new request is sent.
fn digest(client_token: &str, desired: &str) -> u64 {
    let hash = Sha256::new().chain_update(client_token.as_bytes()).chain_update(desired.as_bytes()).finalize();
    u64::from(u16::from_be_bytes([hash[0], hash[1]]))
}

#[cfg(test)]
mod tests {
    use super::*;

    const URN: &str = "urn:pulumi:dev::p::aws-native:sqs:Queue::q";

    fn entry() -> Entry {
        Entry::new(URN, "AWS::SQS::Queue", "token", r#"{"Password":"canary"}"#, 1000)
    }

    fn text(lines: &[Line]) -> Vec<u8> {
        let mut text = Vec::new();
        lines.iter().for_each(|line| line.write(&mut text));
        text
    }

    #[test]
    fn stored_entry_omits_the_desired_state() {
        let entry = Entry {
            request_token: Some("r".to_owned()),
            identifier: Some("q-1".to_owned()),
            name: Some(("queueName".to_owned(), "q-0a1b2c3".to_owned())),
            ..entry()
        };
        let lines = [Line { time: 1, entry: Some(entry), ..Line::default() }, Line::gone(2, URN.to_owned())];
        let text = text(&lines);
        assert!(!String::from_utf8_lossy(&text).contains("canary"));
        assert_eq!(Line::all(&text).0, lines);
    }

    #[test]
    fn invalid_lines_are_skipped() {
        let good =
            String::from_utf8(text(&[Line { time: 1, entry: Some(entry()), ..Line::default() }])).unwrap_or_default();
        let deep = "[".repeat(100_000);
        for bad in [
            "{",
            "null",
            "[]",
            "{}",
            "\u{0}",
            &deep,
            &good[..good.len() / 2],
            &good.replace("\"format\":1", "\"format\":2"),
            &good.replace(URN, ""),
            &good.replace("\"token\"", "\"\""),
            &good.replace("\"began\":1000", "\"began\":-1"),
        ] {
            let found = Line::all(format!("{bad}\n{good}").as_bytes()).0.len();
            assert_eq!(found, 1, "{}", bad.chars().take(80).collect::<String>());
        }
        assert_eq!(Line::all(&[0xff; 64]).0.len(), 0);
        assert_eq!(Line::all(&good.as_bytes()[..good.len() - 2]).0.len(), 0);
    }

    #[test]
    fn digest_detects_a_changed_desired_state() {
        assert!(entry().is_of(r#"{"Password":"canary"}"#));
        assert!(!entry().is_of(r#"{"Password":"canary2"}"#));
        assert!(!Entry { client_token: "other".to_owned(), ..entry() }.is_of(r#"{"Password":"canary"}"#));
    }

    #[test]
    fn provider_resources_are_distinguished() {
        for (theirs, ours, another) in [
            (Some("a"), Some("a"), false),
            (Some("a"), Some("b"), true),
            // A preview of a stack without state.
            (Some("a"), Some(""), true),
            // An older engine, or an older entry.
            (Some("a"), None, false),
            (None, Some("b"), false),
            (None, None, false),
        ] {
            let entry = Entry { provider: theirs.map(str::to_owned), ..entry() };
            assert_eq!(entry.is_from_other_provider(ours), another, "{theirs:?} {ours:?}");
        }
    }

    #[test]
    fn entries_expire() {
        for (now, stale) in [(0, false), (1000, false), (1000 + LIFETIME - 1, false), (1000 + LIFETIME, true)] {
            assert_eq!(entry().is_stale(now), stale, "{now}");
        }
    }

    #[test]
    fn next_token_is_deterministic() {
        let (one, two) = (next_token("a"), next_token(&next_token("a")));
        assert_eq!((one.as_str(), two.as_str()), (next_token("a").as_str(), next_token(&one).as_str()));
        assert!(one != two && one.len() == 36 && one != next_token("b"), "{one} {two}");
    }
}
