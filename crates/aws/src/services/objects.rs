//! Inspects S3 objects, writes them conditionally, and deletes them by ETag or version.

use std::collections::BTreeMap;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use bytes::Bytes;
use serde::Deserialize;
use sha2::{Digest as _, Sha256};

use super::client::{Request, Response};
use super::endpoint::escape;
use super::{ObjectLocation, ServiceError, Services};
use crate::service_table::Service;

/// The maximum number of bytes that one range request downloads.
pub(super) const RANGE_BYTES: u64 = 8 << 20;

const OWNER: &str = "x-amz-meta-pulumi-owner";
const WRITE: &str = "x-amz-meta-pulumi-write";
const KMS_KEY: &str = "x-amz-server-side-encryption-aws-kms-key-id";
pub(super) const CHECKSUM: &str = "x-amz-checksum-sha256";

/// The headers of an upload or of a read.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Attributes {
    /// By lowercase name, without the two marks below.
    pub headers: BTreeMap<String, String>,
    /// Identifies the resource that wrote the object.
    pub owner: Option<String>,
    /// Identifies the upload.
    pub write: Option<String>,
}

/// The identity that S3 gave to written content.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Revision {
    pub etag: String,
    /// Absent if the bucket never had versioning, and `null` for a write while it was off.
    pub version: Option<String>,
    /// The ARN, even if the request named an alias.
    pub kms_key: Option<String>,
}

/// An object that exists.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct LiveObject {
    pub revision: Revision,
    pub attributes: Attributes,
    pub(crate) size: u64,
}

/// The state of a key that a write or delete requires.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Condition {
    Absent,
    Etag(String),
}

#[derive(Deserialize)]
struct Tagging {
    #[serde(rename = "TagSet")]
    set: TagSet,
}

#[derive(Deserialize)]
struct TagSet {
    #[serde(default, rename = "Tag")]
    tags: Vec<Tag>,
}

#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct Tag {
    key: String,
    #[serde(default)]
    value: String,
}

impl Attributes {
    pub(super) fn headers(&self) -> Vec<(String, String)> {
        let marks = [(OWNER, &self.owner), (WRITE, &self.write)];
        let marks = marks.into_iter().filter_map(|(name, mark)| Some((name.to_owned(), mark.clone()?)));
        self.headers.clone().into_iter().chain(marks).collect()
    }
}

impl Condition {
    /// Returns the condition that nothing changes after a read.
    pub fn of(live: Option<&LiveObject>) -> Self {
        live.map_or(Self::Absent, |live| Self::Etag(live.revision.etag.clone()))
    }
}

impl Request {
    /// Sets the body and its length, which S3 requires even for an empty one.
    pub(super) fn with_body(self, body: Bytes) -> Self {
        let request = self.with_header("content-length", body.len().to_string());
        Self { body, ..request }
    }
}

impl Response {
    pub(super) fn header(&self, name: &str) -> Option<String> {
        self.headers.get(name).map(str::to_owned)
    }

    pub(super) fn revision(&self, etag: String) -> Revision {
        Revision { etag, version: self.header("x-amz-version-id"), kms_key: self.header(KMS_KEY) }
    }

    pub(super) fn etag(&self, action: &'static str) -> Result<String, ServiceError> {
        self.header("etag").ok_or_else(|| ServiceError::malformed(Service::S3, action))
    }
}

/// Returns the value of the checksum header. Buckets with a default retention period reject writes without one.
pub(super) fn checksum(content: &[u8]) -> String {
    STANDARD.encode(Sha256::digest(content))
}

impl Services {
    /// Returns the current object or the given version, or `None` if it or its bucket does not exist.
    pub async fn head_object(
        &self,
        object: &ObjectLocation,
        version: Option<&str>,
    ) -> Result<Option<LiveObject>, ServiceError> {
        let request = self.version_request("HEAD", "HeadObject", object, version);
        let response = match self.exchange(request).await {
            Ok(response) => response,
            // 405 is a delete marker that was requested by its version.
            Err(error) if matches!(error.status, Some(404 | 405)) => return Ok(None),
            Err(error) if matches!(error.status, Some(300..500)) => {
                return Err(self.explain_head_error(error, object, version).await);
            }
            Err(error) => return Err(error),
        };
        let mut headers: BTreeMap<_, _> =
            response.headers.iter().map(|(name, value)| (name.to_owned(), value.to_owned())).collect();
        Ok(Some(LiveObject {
            revision: response.revision(response.etag("HeadObject")?),
            size: response.header("content-length").and_then(|length| length.parse().ok()).unwrap_or_default(),
            attributes: Attributes { owner: headers.remove(OWNER), write: headers.remove(WRITE), headers },
        }))
    }

    /// Repeats a rejected HEAD as a GET, because only a response with a body has an error code and a message.
    async fn explain_head_error(
        &self,
        head_error: ServiceError,
        object: &ObjectLocation,
        version: Option<&str>,
    ) -> ServiceError {
        let request = self.version_request("GET", "GetObject", object, version).with_header("range", "bytes=0-0");
        let mut error = match self.exchange(request).await {
            Err(error) if error.status == head_error.status => {
                ServiceError { next_step: head_error.next_step.or(error.next_step), ..error }
            }
            _ => head_error,
        };
        let names_cause = error.request.message.contains("not authorized to perform");
        if error.next_step.is_none() && error.status == Some(403) && !error.is_unauthenticated() && !names_cause {
            // Without ListBucket, S3 also denies the read of a key that does not exist.
            let read = if version.is_some() { "s3:GetObjectVersion" } else { "s3:GetObject" };
            error.next_step = Some(format!("grant the caller the IAM actions {read} and s3:ListBucket"));
        }
        error
    }

    /// Downloads an object in ranges and returns its SHA-256.
    pub async fn hash_object(&self, object: &ObjectLocation, live: &LiveObject) -> Result<[u8; 32], ServiceError> {
        let (mut hash, mut offset) = (Sha256::new(), 0);
        while offset < live.size {
            let end = live.size.min(offset + RANGE_BYTES);
            let request = (self.object_request("GET", "GetObject", object))
                .with_header("range", format!("bytes={offset}-{}", end - 1))
                .with_header("if-match", live.revision.etag.clone());
            let content = self.send(request).await?;
            if content.len() as u64 != end - offset {
                return Err(ServiceError::malformed(Service::S3, "GetObject"));
            }
            hash.update(&content);
            offset = end;
        }
        Ok(hash.finalize().into())
    }

    /// Returns the tags of the current object.
    pub async fn object_tags(&self, object: &ObjectLocation) -> Result<Vec<(String, String)>, ServiceError> {
        const ACTION: &str = "GetObjectTagging";
        let mut request = self.object_request("GET", ACTION, object);
        request.path += "?tagging";
        let tags = self.exchange(request).await?.xml::<Tagging>(ACTION)?.set.tags;
        Ok(tags.into_iter().map(|tag| (tag.key, tag.value)).collect())
    }

    pub async fn put_object(
        &self,
        object: &ObjectLocation,
        attributes: &Attributes,
        condition: &Condition,
        content: Bytes,
    ) -> Result<Revision, ServiceError> {
        let request = Request { headers: attributes.headers(), ..self.object_request("PUT", "PutObject", object) };
        let request = request.with_header(CHECKSUM, checksum(&content));
        let response = self.exchange_if(request.with_body(content), condition).await?;
        Ok(response.revision(response.etag("PutObject")?))
    }

    /// Deletes the current object if it has this ETag. In a versioned bucket, that adds a delete marker.
    pub async fn delete_object_if(&self, object: &ObjectLocation, etag: &str) -> Result<(), ServiceError> {
        let request = self.object_request("DELETE", "DeleteObject", object);
        ignore_missing(self.exchange_if(request, &Condition::Etag(etag.to_owned())).await)
    }

    pub async fn delete_version(&self, object: &ObjectLocation, version: &str) -> Result<(), ServiceError> {
        let request = self.version_request("DELETE", "DeleteObjectVersion", object, Some(version));
        ignore_missing(self.exchange(request).await)
    }

    /// Sends a conditional request. Callers read the object first, which is all that protects it on an S3-compatible
    /// server that ignores or rejects conditions.
    pub(super) async fn exchange_if(&self, request: Request, condition: &Condition) -> Result<Response, ServiceError> {
        let conditional = match condition {
            Condition::Absent => request.clone().with_header("if-none-match", "*"),
            Condition::Etag(etag) => request.clone().with_header("if-match", etag),
        };
        match self.exchange(conditional).await {
            Err(error) if error.code() == Some("NotImplemented") => self.exchange(request).await,
            result => result,
        }
    }

    fn version_request(
        &self,
        method: &'static str,
        action: &'static str,
        object: &ObjectLocation,
        version: Option<&str>,
    ) -> Request {
        let mut request = self.object_request(method, action, object);
        if let Some(version) = version {
            request.path += &format!("?versionId={}", escape(version));
        }
        request
    }
}

/// Treats the removal of something that does not exist as a success.
pub(super) fn ignore_missing(result: Result<Response, ServiceError>) -> Result<(), ServiceError> {
    match result {
        Err(error) if error.status != Some(404) => Err(error),
        _ => Ok(()),
    }
}
