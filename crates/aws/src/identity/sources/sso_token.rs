//! The file in which `aws sso login` caches a token. Every file that the AWS SDK for Go accepts is valid.
//!
//! The Rust SDK rejects times with an offset, drops unknown fields, and rewrites the file in place while others read it.

use std::fs;
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};

use aws_smithy_types::date_time::{DateTime, Format};
use serde_json::{Map, Value};
use sha1::{Digest as _, Sha1};
use tempfile::NamedTempFile;

use crate::identity::resolve::decode;

/// A cached token. It has no `Debug`, because its fields are secret.
pub(super) struct Token {
    fields: Map<String, Value>,
    /// Seconds since the Unix epoch.
    expires_at: i64,
}

/// The fields that renew a token.
pub(super) struct Grant<'a> {
    pub(super) client_id: &'a str,
    pub(super) client_secret: &'a str,
    pub(super) refresh_token: &'a str,
}

/// The reason why a file has no token. It never quotes the content.
#[derive(Debug, thiserror::Error)]
pub(super) enum ReadError {
    #[error(transparent)]
    Io(#[from] io::Error),
    #[error("it is not a JSON object")]
    Syntax,
    #[error("it has no accessToken")]
    AccessToken,
    #[error("its expiresAt is not an RFC 3339 time")]
    ExpiresAt,
}

/// The file for the name of an `sso-session`, or for the start URL of a legacy profile.
pub(super) fn path(directory: &Path, key: &str) -> PathBuf {
    directory.join(format!("{}.json", hex::encode(Sha1::digest(key))))
}

impl Token {
    pub(super) fn read(path: &Path) -> Result<Self, ReadError> {
        Self::parse(&fs::read(path)?)
    }

    fn parse(bytes: &[u8]) -> Result<Self, ReadError> {
        let fields = serde_json::from_str(&decode(bytes)).map_err(|_| ReadError::Syntax)?;
        string(&fields, "accessToken").ok_or(ReadError::AccessToken)?;
        let expires_at = string(&fields, "expiresAt").and_then(parse_time).ok_or(ReadError::ExpiresAt)?;
        Ok(Self { fields, expires_at })
    }

    pub(super) fn access_token(&self) -> &str {
        string(&self.fields, "accessToken").unwrap_or_default()
    }

    pub(super) fn is_expired(&self, now: i64) -> bool {
        now >= self.expires_at
    }

    /// Like Go, this ignores `registrationExpiresAt`, which may be absent, and lets the service decide.
    pub(super) fn grant(&self) -> Option<Grant<'_>> {
        Some(Grant {
            client_id: string(&self.fields, "clientId")?,
            client_secret: string(&self.fields, "clientSecret")?,
            refresh_token: string(&self.fields, "refreshToken")?,
        })
    }

    /// The token after a renewal. All other fields stay, and so does the refresh token unless there is a new one.
    pub(super) fn renewed(mut self, access_token: String, refresh_token: Option<String>, expires_at: i64) -> Self {
        let time = DateTime::from_secs(expires_at).fmt(Format::DateTime).ok();
        for (name, value) in [("accessToken", Some(access_token)), ("refreshToken", refresh_token), ("expiresAt", time)]
        {
            if let Some(value) = value.filter(|value| !value.is_empty()) {
                self.fields.insert(name.to_owned(), value.into());
            }
        }
        Self { expires_at, ..self }
    }

    /// Replaces the file by a rename, so that no reader sees a part of it. Its mode and a link to it are preserved.
    pub(super) fn write(&self, path: &Path) -> io::Result<()> {
        let path = fs::canonicalize(path)?;
        let mut file = NamedTempFile::new_in(path.parent().unwrap_or(&path))?;
        file.write_all(&serde_json::to_vec(&self.fields)?)?;
        file.as_file().set_permissions(fs::metadata(&path)?.permissions())?;
        file.as_file().sync_all()?;
        Ok(file.into_temp_path().persist(&path)?)
    }
}

fn string<'a>(fields: &'a Map<String, Value>, name: &str) -> Option<&'a str> {
    fields.get(name)?.as_str().filter(|value| !value.is_empty())
}

/// Parses RFC 3339 as Go does, which also allows an hour of one digit and a decimal comma.
fn parse_time(time: &str) -> Option<i64> {
    let (hour, rest) = time.split_once(':')?;
    let (date, hour) = hour.split_once(['T', 't'])?;
    let time = format!("{date}T{hour:0>2}:{}", rest.replace(',', "."));
    DateTime::from_str(&time, Format::DateTimeWithOffset).ok().map(|time| time.secs())
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn times_are_read_as_in_go() {
        for time in [
            "2026-01-01T00:00:00Z",
            "2026-01-01T02:00:00+02:00",
            "2025-12-31T18:30:00-05:30",
            "2026-01-01T00:00:00.123456789012Z",
            "2026-01-01T00:00:00,5Z",
            "2026-01-01T0:00:00Z",
        ] {
            assert_eq!(parse_time(time), Some(1_767_225_600), "{time}");
        }
        for time in ["2026-01-01T00:00:00UTC", "2026-01-01T00:00:00", "2026-01-01 00:00:00Z", "é:T", ""] {
            assert_eq!(parse_time(time), None, "{time}");
        }
    }

    #[test]
    fn only_the_token_and_its_expiry_are_required() {
        let valid = json!({"accessToken": "a", "expiresAt": "2026-01-01T00:00:00Z", "registrationExpiresAt": 7});
        for text in [valid.to_string(), format!("\u{feff}{valid:#}\r\n")] {
            let token = Token::parse(text.as_bytes()).unwrap();
            assert_eq!((token.access_token(), token.grant().is_some()), ("a", false));
        }
        for (text, expected) in [
            ("", "it is not a JSON object"),
            (r#"["canary"]"#, "it is not a JSON object"),
            (r#"{"accessToken": ""}"#, "it has no accessToken"),
            (r#"{"accessToken": "canary", "expiresAt": 7}"#, "its expiresAt is not an RFC 3339 time"),
        ] {
            assert_eq!(Token::parse(text.as_bytes()).err().unwrap().to_string(), expected);
        }
    }
}
