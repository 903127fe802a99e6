//! Checks Signature Version 4 in headers and presigned URLs, according to `--auth`.
//!
//! The IAM user guide specifies the algorithm. For chunked bodies, only the header signature is verified.

mod canonical;

use axum::http::request::Parts;
use hmac::{Hmac, KeyInit, Mac};
use sha2::Sha256;

use self::canonical::CanonicalOptions;
use super::form;
use crate::codec::date;
use crate::config::Auth;
use crate::engine::core::Core;
use crate::entropy::digest_bytes;
use crate::wire::session::Session;

const MAX_CLOCK_SKEW_SECONDS: u64 = 300;

const MAX_PRESIGNED_SECONDS: u64 = 604_800;

const ALGORITHM: &str = "AWS4-HMAC-SHA256";

/// The reason for rejecting a signature.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum SignatureError {
    Missing,
    /// The signature is malformed.
    Incomplete(String),
    /// No secret is known for the key, or the session token does not match it.
    Unrecognized,
    /// The session or presigned URL has expired.
    Expired(String),
    /// The timestamp is too far in the past or future.
    Skewed(String),
    Mismatch,
    /// The request uses Signature Version 2.
    Obsolete,
}

/// A parsed signature.
#[derive(Debug, Clone, PartialEq, Eq)]
struct Signature {
    key: String,
    /// `DATE/REGION/SERVICE/aws4_request`.
    scope: String,
    headers: Vec<String>,
    signature: String,
    /// The timestamp as sent.
    time: String,
    /// The session token.
    token: Option<String>,
    /// The validity of a presigned URL, in seconds.
    expires: Option<u64>,
}

/// Checks a request's signature according to the `auth` switch.
pub(crate) fn check(core: &Core, parts: &Parts, body: &[u8]) -> Result<(), SignatureError> {
    if is_version_2(parts) {
        return Err(SignatureError::Obsolete);
    }
    match core.options.switches.auth {
        Auth::Accept => Ok(()),
        Auth::Require => read(parts).map(|_| ()),
        Auth::Verify => verify(core, parts, body, &read(parts)?),
    }
}

fn verify(core: &Core, parts: &Parts, body: &[u8], signed: &Signature) -> Result<(), SignatureError> {
    let now = date::seconds(core.now());
    let session = Session::find(core, &signed.key);
    let secret = match &session {
        Some(session) if signed.token.as_deref() != Some(session.token.as_str()) => {
            return Err(SignatureError::Unrecognized);
        }
        Some(session) if session.expires <= now => {
            return Err(SignatureError::Expired("The security token included in the request is expired".to_owned()));
        }
        Some(session) => session.secret.clone(),
        None => {
            let known = core.options.credentials.get(&signed.key).and_then(|known| known.secret.clone());
            known.ok_or(SignatureError::Unrecognized)?
        }
    };
    check_time(signed, now)?;

    let service = signed.scope.split('/').nth(2).unwrap_or_default();
    let options = CanonicalOptions { is_s3: service == "s3", is_presigned: signed.expires.is_some() };
    let canonical = canonical::request(parts, &signed.headers, body, &options).ok_or(SignatureError::Mismatch)?;
    let string_to_sign =
        format!("{ALGORITHM}\n{}\n{}\n{}", signed.time, signed.scope, digest_bytes(canonical.as_bytes()));
    if is_valid(&secret, &signed.scope, &string_to_sign, &signed.signature) {
        Ok(())
    } else {
        Err(SignatureError::Mismatch)
    }
}

/// Verifies a hexadecimal signature in constant time.
fn is_valid(secret: &str, scope: &str, text: &str, signature: &str) -> bool {
    let first = format!("AWS4{secret}").into_bytes();
    let key = scope
        .split('/')
        .try_fold(first, |key, part| Some(hmac(&key, part.as_bytes())?.finalize().into_bytes().to_vec()));
    let hmac = key.and_then(|key| hmac(&key, text.as_bytes()));
    hmac.zip(hex::decode(signature).ok()).is_some_and(|(hmac, signature)| hmac.verify_slice(&signature).is_ok())
}

fn hmac(key: &[u8], text: &[u8]) -> Option<Hmac<Sha256>> {
    let mut hmac = Hmac::<Sha256>::new_from_slice(key).ok()?;
    hmac.update(text);
    Some(hmac)
}

/// Detects a version 2 presigned URL. It does not identify its service, so it is rejected even when signatures are
/// ignored.
fn is_version_2(parts: &Parts) -> bool {
    let query = parts.uri.query().unwrap_or_default();
    ["AWSAccessKeyId", "Signature"].into_iter().all(|name| form::get(query, name).is_some())
}

/// Checks clock skew and the expiry of presigned URLs.
fn check_time(signed: &Signature, now: u64) -> Result<(), SignatureError> {
    let Some(signed_at) = date::parse_basic(&signed.time) else {
        return Err(SignatureError::Incomplete(format!("the date {} is not like 20150830T123600Z", signed.time)));
    };
    let (time, current_time) = (&signed.time, date::basic(now));
    if signed_at > now + MAX_CLOCK_SKEW_SECONDS {
        let limit = date::basic(now + MAX_CLOCK_SKEW_SECONDS);
        let text = format!("Signature not yet current: {time} is still later than {limit} ({current_time} + 5 min.)");
        return Err(SignatureError::Skewed(text));
    }
    match signed.expires {
        Some(expires) if now > signed_at.saturating_add(expires) => {
            Err(SignatureError::Expired("Request has expired".to_owned()))
        }
        None if signed_at + MAX_CLOCK_SKEW_SECONDS < now => {
            let limit = date::basic(now.saturating_sub(MAX_CLOCK_SKEW_SECONDS));
            let text = format!("Signature expired: {time} is now earlier than {limit} ({current_time} - 5 min.)");
            Err(SignatureError::Skewed(text))
        }
        _ => Ok(()),
    }
}

fn read(parts: &Parts) -> Result<Signature, SignatureError> {
    let query = parts.uri.query().unwrap_or_default();
    match parts.headers.get("authorization") {
        Some(header) => read_header(parts, header.to_str().unwrap_or_default()),
        None if form::get(query, "X-Amz-Signature").is_some() => read_query(query),
        None => Err(SignatureError::Missing),
    }
}

fn read_header(parts: &Parts, header: &str) -> Result<Signature, SignatureError> {
    let Some(fields) = header.strip_prefix(ALGORITHM).filter(|rest| rest.starts_with(' ')) else {
        return Err(SignatureError::Incomplete(format!("the Authorization header does not begin with {ALGORITHM}")));
    };
    let field = |name: &str| {
        let found = fields.split(',').find_map(|field| field.trim().strip_prefix(name)?.strip_prefix('='));
        found.map(str::to_owned).ok_or_else(|| missing(name, "Authorization header"))
    };
    let header_value = |name: &str| parts.headers.get(name).and_then(|value| value.to_str().ok()).map(str::to_owned);
    let time = header_value("x-amz-date").ok_or_else(|| missing("X-Amz-Date", "Authorization header"))?;
    let (credential, headers, signature) = (field("Credential")?, field("SignedHeaders")?, field("Signature")?);
    validate(RawSignature {
        credential,
        headers,
        signature,
        time,
        token: header_value("x-amz-security-token"),
        expires: None,
    })
}

fn read_query(query: &str) -> Result<Signature, SignatureError> {
    let field = |name: &str| form::get(query, name).ok_or_else(|| missing(name, "query"));
    let algorithm = field("X-Amz-Algorithm")?;
    if algorithm != ALGORITHM {
        return Err(SignatureError::Incomplete(format!("X-Amz-Algorithm is not {ALGORITHM}")));
    }
    let expires = field("X-Amz-Expires")?.parse().ok().filter(|seconds| (1..=MAX_PRESIGNED_SECONDS).contains(seconds));
    let expires = expires.ok_or_else(|| {
        SignatureError::Incomplete(format!("X-Amz-Expires must be a number from 1 to {MAX_PRESIGNED_SECONDS}"))
    })?;
    validate(RawSignature {
        credential: field("X-Amz-Credential")?,
        headers: field("X-Amz-SignedHeaders")?,
        signature: field("X-Amz-Signature")?,
        time: field("X-Amz-Date")?,
        token: form::get(query, "X-Amz-Security-Token"),
        expires: Some(expires),
    })
}

/// The fields of a signature before validation.
struct RawSignature {
    credential: String,
    headers: String,
    signature: String,
    time: String,
    token: Option<String>,
    expires: Option<u64>,
}

fn validate(found: RawSignature) -> Result<Signature, SignatureError> {
    let RawSignature { credential, headers, signature, time, token, expires } = found;
    let (key, scope) = credential.split_once('/').unwrap_or((&credential, ""));
    let fields: Vec<&str> = scope.split('/').collect();
    let is_scope = matches!(fields.as_slice(), [date, region, service, "aws4_request"]
        if date.len() == 8 && !region.is_empty() && !service.is_empty() && time.starts_with(date));
    if key.is_empty() || !is_scope {
        let text = "the credential must be KEY/DATE/REGION/SERVICE/aws4_request, with the date of the signature";
        return Err(SignatureError::Incomplete(text.to_owned()));
    }
    let headers: Vec<String> = headers.split(';').map(str::to_ascii_lowercase).collect();
    if !headers.iter().any(|name| name == "host") {
        return Err(SignatureError::Incomplete("host must be among the signed headers".to_owned()));
    }
    Ok(Signature { key: key.to_owned(), scope: scope.to_owned(), headers, signature, time, token, expires })
}

fn missing(name: &str, location: &str) -> SignatureError {
    SignatureError::Incomplete(format!("{location} requires '{name}' parameter."))
}

#[cfg(test)]
mod tests;
