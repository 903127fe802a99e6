//! Lists and deletes everything in a bucket. Each request names the account that must own the bucket.

use aws_smithy_types::retry::RetryConfig;
use lifecycle::cloud::CloudErrorKind;
use percent_encoding::percent_decode_str;
use serde::Deserialize;

use super::client::Request;
use super::endpoint::escape;
use super::objects::{CHECKSUM, checksum, ignore_missing};
use super::{ObjectLocation, ServiceError, Services};
use crate::cloud_control::retry;
use crate::service_table::Service;

const DELETE_OBJECTS: &str = "DeleteObjects";
/// The failures of a single key that are retried.
const TEMPORARY_CODES: [&str; 4] = ["InternalError", "OperationAborted", "ServiceUnavailable", "SlowDown"];

/// A bucket, and the account that must own it.
#[derive(Clone, Copy)]
pub struct OwnedBucket<'a> {
    pub services: &'a Services,
    pub name: &'a str,
    pub owner: &'a str,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Listing {
    /// Multipart uploads.
    Uploads,
    /// Versions and delete markers. An object without versioning has the version `null`.
    Versions,
}

/// An entry of a listing.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
pub struct Item {
    #[serde(rename = "Key")]
    pub key: String,
    #[serde(rename = "VersionId")]
    id: String,
}

/// In a versioned bucket, an upload can also have a `VersionId`.
#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct Upload {
    key: String,
    upload_id: String,
}

/// Versions and markers alternate in any order, so a response is read as one list of elements.
#[derive(Deserialize)]
struct Elements {
    #[serde(rename = "$value", default)]
    all: Vec<Element>,
}

#[derive(Deserialize)]
enum Element {
    Version(Item),
    DeleteMarker(Item),
    Upload(Upload),
    IsTruncated(bool),
    NextKeyMarker(String),
    EncodingType(String),
    Error(KeyError),
    #[serde(other)]
    Other,
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
struct KeyError {
    key: String,
    version_id: String,
    code: String,
    message: String,
}

impl KeyError {
    fn concerns(&self, item: &Item) -> bool {
        self.key == item.key && (self.version_id.is_empty() || self.version_id == item.id)
    }

    fn to_error(&self) -> ServiceError {
        let kind = CloudErrorKind::Service { code: self.code.clone() };
        ServiceError::new(Service::S3, DELETE_OBJECTS, kind, format!("{:?}: {}", self.key, self.message))
    }
}

impl OwnedBucket<'_> {
    /// Returns up to 1,000 entries with keys after `after`, and the key to continue after if there are more.
    ///
    /// The next page skips any further entries of that key. A version cannot mark the place, since it is deleted by then.
    pub async fn list(self, listing: Listing, after: &str) -> Result<(Vec<Item>, Option<String>), ServiceError> {
        let (action, query) = match listing {
            Listing::Uploads => ("ListMultipartUploads", "uploads"),
            Listing::Versions => ("ListObjectVersions", "versions"),
        };
        let marker = if after.is_empty() { String::new() } else { format!("&key-marker={}", escape(after)) };
        let request = self.request("GET", action, "", &format!("{query}&encoding-type=url{marker}"));
        let (mut items, mut next, mut is_truncated, mut is_encoded) = (Vec::new(), String::new(), false, false);
        for element in self.services.exchange(request).await?.xml::<Elements>(action)?.all {
            match element {
                Element::Version(item) | Element::DeleteMarker(item) => items.push(item),
                Element::Upload(Upload { key, upload_id }) => items.push(Item { key, id: upload_id }),
                Element::IsTruncated(value) => is_truncated = value,
                Element::NextKeyMarker(key) => next = key,
                Element::EncodingType(encoding) => is_encoded = encoding == "url",
                Element::Error(_) | Element::Other => {}
            }
        }
        for key in items.iter_mut().map(|item| &mut item.key).chain([&mut next]).filter(|_| is_encoded) {
            *key = percent_decode_str(&key.replace('+', " ")).decode_utf8_lossy().into_owned();
        }
        if is_truncated && next.as_str() <= after {
            return Err(ServiceError::malformed(Service::S3, action));
        }
        Ok((items, is_truncated.then_some(next)))
    }

    pub async fn abort(self, upload: &Item) -> Result<(), ServiceError> {
        let query = format!("uploadId={}", escape(&upload.id));
        ignore_missing(
            self.services.exchange(self.request("DELETE", "AbortMultipartUpload", &upload.key, &query)).await,
        )
    }

    /// Deletes up to 1,000 versions. It never asks to bypass Object Lock's governance mode.
    pub async fn delete(self, versions: Vec<Item>) -> Result<(), ServiceError> {
        let retries = self.services.sdk_config.retry_config().cloned().unwrap_or_else(RetryConfig::standard);
        delete_with_retries(versions, &retries, |versions| self.delete_once(versions)).await
    }

    /// Returns the failures of single versions.
    async fn delete_once(self, versions: Vec<Item>) -> Result<Vec<KeyError>, ServiceError> {
        let mut objects = String::new();
        for Item { key, id } in &versions {
            match xml_content(key).zip(xml_content(id)) {
                Some((key, id)) => objects += &format!("<Object><Key>{key}</Key><VersionId>{id}</VersionId></Object>"),
                None => {
                    let request =
                        self.request("DELETE", "DeleteObjectVersion", key, &format!("versionId={}", escape(id)));
                    ignore_missing(self.services.exchange(request).await)?;
                }
            }
        }
        if objects.is_empty() {
            return Ok(Vec::new());
        }
        let body =
            format!("<Delete xmlns=\"http://s3.amazonaws.com/doc/2006-03-01/\">{objects}<Quiet>true</Quiet></Delete>");
        let request = self.request("POST", DELETE_OBJECTS, "", "delete").with_header("content-type", "application/xml");
        let request = request
            .with_header(CHECKSUM, checksum(body.as_bytes()))
            .with_header("x-amz-sdk-checksum-algorithm", "SHA256");
        let response = self.services.exchange(request.with_body(body.into())).await?;
        let errors = response.xml::<Elements>(DELETE_OBJECTS)?.all.into_iter().filter_map(|element| match element {
            Element::Error(error) if !matches!(error.code.as_str(), "NoSuchKey" | "NoSuchVersion") => Some(error),
            _ => None,
        });
        Ok(errors.collect())
    }

    fn request(self, method: &'static str, action: &'static str, key: &str, query: &str) -> Request {
        let object = ObjectLocation { bucket: self.name.to_owned(), key: key.to_owned() };
        let mut request = self.services.object_request(method, action, &object);
        request.path += &format!("?{query}");
        request.with_header("x-amz-expected-bucket-owner", self.owner)
    }
}

/// Repeats the versions that fail temporarily, with the attempts and delays that a failure of the whole request gets.
/// A response that deletes some of them starts the count again.
async fn delete_with_retries<F: Future<Output = Result<Vec<KeyError>, ServiceError>>>(
    mut pending: Vec<Item>,
    retries: &RetryConfig,
    mut delete: impl FnMut(Vec<Item>) -> F,
) -> Result<(), ServiceError> {
    let mut failures = 0;
    loop {
        let errors = delete(pending.clone()).await?;
        if let Some(error) = errors.iter().find(|error| !TEMPORARY_CODES.contains(&error.code.as_str())) {
            return Err(error.to_error());
        }
        let sent = pending.len();
        pending.retain(|item| errors.iter().any(|error| error.concerns(item)));
        let Some(error) = errors.first().filter(|_| !pending.is_empty()) else { return Ok(()) };
        failures = if pending.len() < sent { 0 } else { failures + 1 };
        if failures >= retries.max_attempts() {
            return Err(error.to_error());
        }
        let error = error.to_error().request;
        let attempts = Some(retries.max_attempts() - failures);
        retry::status::report_call(error.call, error.code().unwrap_or_default(), &error.message, attempts);
        let delay = retries.initial_backoff().saturating_mul(2_u32.saturating_pow(failures.saturating_sub(1)));
        tokio::time::sleep(delay.min(retries.max_backoff())).await;
    }
}

/// Escapes a key, or returns `None` if XML 1.0 cannot carry it. A parser would turn a literal CR into LF.
fn xml_content(key: &str) -> Option<String> {
    let mut content = String::with_capacity(key.len());
    for character in key.chars() {
        match character {
            '&' | '<' | '>' | '\t' | '\n' | '\r' => content += &format!("&#{};", u32::from(character)),
            ..' ' | '\u{fffe}' | '\u{ffff}' => return None,
            _ => content.push(character),
        }
    }
    Some(content)
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use tokio::time::Instant;

    use super::*;

    /// Deletes three versions of one key. Each fails with `code` for its number of seconds. Returns the error code and
    /// the size of each request.
    async fn delete(code: &str, seconds: [u64; 3], attempts: u32) -> (Option<String>, Vec<usize>) {
        let started = Instant::now();
        let retries = RetryConfig::standard().with_max_attempts(attempts);
        let versions = Vec::from_iter(seconds.map(|seconds| Item { key: "k".to_owned(), id: seconds.to_string() }));
        let mut sizes = Vec::new();
        let respond = |versions: Vec<Item>| {
            sizes.push(versions.len());
            let failing =
                versions.into_iter().filter(|item| started.elapsed() < Duration::from_secs(item.id.parse().unwrap()));
            let error =
                |Item { key, id }| KeyError { key, version_id: id, code: code.to_owned(), ..KeyError::default() };
            std::future::ready(Ok(failing.map(error).collect()))
        };
        let error = delete_with_retries(versions, &retries, respond).await.err();
        (error.and_then(|error| error.code().map(str::to_owned)), sizes)
    }

    #[tokio::test(start_paused = true)]
    async fn single_versions_get_the_retries_of_a_request() {
        for code in ["SlowDown", "InternalError"] {
            assert_eq!(delete(code, [15; 3], 25).await, (None, vec![3; 5]));
            assert_eq!(delete(code, [0, 1, 2], 1).await, (None, vec![3, 2, 1]));
            assert_eq!(delete(code, [3600; 3], 25).await, (Some(code.to_owned()), vec![3; 25]));
        }
        assert_eq!(delete("AccessDenied", [0, 0, 15], 25).await, (Some("AccessDenied".to_owned()), vec![3]));
    }
}
