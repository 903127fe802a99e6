//! Builds the canonical request of Signature Version 4.

use axum::http::request::Parts;

use super::form;
use crate::entropy::digest_bytes;
use crate::wire::host;

/// Service-specific canonicalization options.
pub(super) struct CanonicalOptions {
    /// S3 signs the path encoded once and not normalized; other services normalize it and encode it again.
    pub(super) is_s3: bool,
    pub(super) is_presigned: bool,
}

/// Returns the canonical request, or `None` if the body does not match its declared hash.
pub(super) fn request(parts: &Parts, signed: &[String], body: &[u8], options: &CanonicalOptions) -> Option<String> {
    let headers: String = signed.iter().map(|name| format!("{name}:{}\n", header(parts, name))).collect();
    Some(format!(
        "{}\n{}\n{}\n{headers}\n{}\n{}",
        parts.method,
        path(parts.uri.path(), options.is_s3),
        query(parts.uri.query().unwrap_or_default()),
        signed.join(";"),
        body_hash(parts, body, options)?,
    ))
}

/// Joins the values of a header, trimming and collapsing whitespace.
fn header(parts: &Parts, name: &str) -> String {
    if name == "host" {
        return host::authority(parts).to_owned();
    }
    let trimmed = |value: &axum::http::HeaderValue| {
        let text = String::from_utf8_lossy(value.as_bytes()).into_owned();
        text.split_whitespace().collect::<Vec<_>>().join(" ")
    };
    parts.headers.get_all(name).iter().map(trimmed).collect::<Vec<_>>().join(",")
}

pub(super) fn path(path: &str, is_s3: bool) -> String {
    if is_s3 {
        return form::encode_path(&form::decode_percent(path));
    }
    let mut segments: Vec<&str> = Vec::new();
    for segment in path.split('/') {
        match segment {
            "" | "." => {}
            ".." => {
                segments.pop();
            }
            other => segments.push(other),
        }
    }
    let is_folder = path.ends_with('/') && !segments.is_empty();
    let joined = segments.iter().map(|segment| format!("/{}", form::encode(segment))).collect::<String>();
    match (joined.is_empty(), is_folder) {
        (true, _) => "/".to_owned(),
        (false, true) => joined + "/",
        (false, false) => joined,
    }
}

/// The sorted query without the signature itself.
pub(super) fn query(query: &str) -> String {
    let pairs = query.split('&').filter(|pair| !pair.is_empty());
    let pairs = pairs.map(|pair| pair.split_once('=').unwrap_or((pair, "")));
    let recoded = |text: &str| form::encode(&form::decode_percent(text));
    let mut pairs: Vec<(String, String)> = pairs.map(|(name, value)| (recoded(name), recoded(value))).collect();
    pairs.retain(|(name, _)| name != "X-Amz-Signature");
    pairs.sort();
    pairs.iter().map(|(name, value)| format!("{name}={value}")).collect::<Vec<_>>().join("&")
}

fn body_hash(parts: &Parts, body: &[u8], options: &CanonicalOptions) -> Option<String> {
    const UNSIGNED: &str = "UNSIGNED-PAYLOAD";
    let claimed = parts.headers.get("x-amz-content-sha256").and_then(|value| value.to_str().ok());
    match claimed {
        Some(claimed) if claimed == UNSIGNED || claimed.starts_with("STREAMING-") => Some(claimed.to_owned()),
        Some(claimed) => (digest_bytes(body) == claimed).then(|| claimed.to_owned()),
        None if options.is_s3 && options.is_presigned => Some(UNSIGNED.to_owned()),
        None => Some(digest_bytes(body)),
    }
}
