//! S3: object operations in buckets created through Cloud Control.
//!
//! With `--s3-auto-bucket=on` every bucket exists. Buckets are reachable from any account and region. ETags are opaque,
//! not MD5 digests.

mod chunked;
mod listing;
mod multipart;
mod object;
mod routing;
mod versions;

use self::listing::ListQuery;
use self::object::{Metadata, Object};
use self::routing::ObjectLocation;
use super::error::{Protocol, ServiceError};
use super::{Service, ServiceCall, ServiceRequest};
use crate::codec::date;
use crate::engine::store::Txn;
use crate::wire::response::{Reply, Response};
use crate::wire::{form, xml};

/// The limit for one PutObject or UploadPart call. A multipart object can be larger.
const MAX_OBJECT_BYTES: usize = 16 << 20;

const MAX_KEY_BYTES: usize = 1_024;

/// Request headers that are stored and returned with the object, in addition to `x-amz-meta-*`.
const STORED_HEADERS: [&str; 12] = [
    "content-type",
    "content-encoding",
    "content-disposition",
    "content-language",
    "cache-control",
    "expires",
    "x-amz-website-redirect-location",
    "x-amz-storage-class",
    "x-amz-server-side-encryption-bucket-key-enabled",
    "x-amz-server-side-encryption",
    "x-amz-server-side-encryption-aws-kms-key-id",
    TAGGING,
];

/// A read returns only the number of tags.
const TAGGING: &str = "x-amz-tagging";

pub(super) struct S3;

impl Service for S3 {
    fn name(&self) -> &'static str {
        "s3"
    }

    fn protocol(&self) -> Protocol {
        Protocol::S3
    }

    fn operations(&self) -> &'static [&'static str] {
        &[
            "PutObject",
            "GetObject",
            "HeadObject",
            "DeleteObject",
            "ListObjectsV2",
            "HeadBucket",
            "GetBucketLocation",
            "CreateMultipartUpload",
            "UploadPart",
            "CompleteMultipartUpload",
            "AbortMultipartUpload",
            "ListMultipartUploads",
            "ListObjectVersions",
            "DeleteObjects",
            "GetObjectTagging",
        ]
    }

    fn operation(&self, request: &ServiceRequest<'_>) -> String {
        routing::operation(request.parts)
    }

    fn handle(&self, call: &ServiceCall<'_>) -> Result<Reply, ServiceError> {
        let location = ObjectLocation::of(call.request.parts);
        if location.key.len() > MAX_KEY_BYTES {
            return Err(ServiceError::new(400, "KeyTooLongError", "Your key is too long"));
        }
        let bucket = Bucket::find(call, &location.bucket)?;

        let response = match call.operation {
            "PutObject" => store(call, &location, &bucket, content(call)?, stored_headers(call))?,
            "CreateMultipartUpload" => multipart::create(call, &location),
            "UploadPart" => multipart::upload_part(call, &location)?,
            "CompleteMultipartUpload" => multipart::complete(call, &location, &bucket)?,
            "AbortMultipartUpload" => multipart::abort(call, &location)?,
            "ListMultipartUploads" => multipart::list(call, &location.bucket),
            "ListObjectVersions" => versions::list(call, &location.bucket, &bucket),
            "DeleteObjects" => versions::delete(call, &location.bucket)?,
            "GetObjectTagging" => tags(call, &location, &bucket)?,
            "GetObject" | "HeadObject" => get(call, &location, &bucket)?,
            "DeleteObject" => {
                let mut txn = call.txn();
                check_conditions(call, &txn, &location, &bucket)?;
                object::remove(&mut txn, &location);
                Response::new(204, "application/xml", Vec::new())
            }
            "ListObjectsV2" => {
                let options = ListQuery::read(call.request.parts.uri.query().unwrap_or_default()).ok_or_else(|| {
                    ServiceError::new(400, "InvalidArgument", "The continuation token provided is incorrect")
                })?;
                let keys = object::list(&call.txn(), &location.bucket, &options.prefix, bucket.since);
                xml::document(200, listing::document(&location.bucket, &options, keys))
            }
            "GetBucketLocation" => {
                // S3 reports us-east-1 as an empty constraint.
                let region = if bucket.region == "us-east-1" { "" } else { &bucket.region };
                let start_tag = "LocationConstraint xmlns=\"http://s3.amazonaws.com/doc/2006-03-01/\"";
                xml::document(200, format!("<{start_tag}>{region}</LocationConstraint>"))
            }
            "HeadBucket" => {
                Response::new(200, "application/xml", Vec::new()).with_header("x-amz-bucket-region", &bucket.region)
            }
            _ => return Err(super::unsupported(call, self)),
        };

        Ok(Reply::Now(response.with_header("x-amz-request-id", call.request.id)))
    }
}

/// Whether a bucket that was created at this time, in Unix milliseconds, has an object.
pub(crate) fn has_objects(txn: &Txn<'_>, bucket: &str, created: u64) -> bool {
    !object::list(txn, bucket, "", created / 1000).is_empty()
}

struct Bucket {
    region: String,
    /// The creation time in Unix seconds.
    since: u64,
}

impl Bucket {
    fn find(call: &ServiceCall<'_>, name: &str) -> Result<Bucket, ServiceError> {
        let txn = call.txn();
        if let Some((table, bucket)) = txn.find_in_any_scope("AWS::S3::Bucket", name) {
            let owner = call.request.parts.headers.get("x-amz-expected-bucket-owner");
            if owner.is_some_and(|owner| owner != &*table.account) {
                return Err(ServiceError::new(403, "AccessDenied", "Access Denied"));
            }
            return Ok(Bucket { region: table.region.to_string(), since: bucket.created / 1000 });
        }
        if call.core.options.switches.s3_auto_bucket {
            return Ok(Bucket { region: call.request.caller.scope.region.to_string(), since: 0 });
        }
        Err(ServiceError::new(404, "NoSuchBucket", "The specified bucket does not exist"))
    }
}

/// Returns the decoded body of an object or a part.
fn content(call: &ServiceCall<'_>) -> Result<Vec<u8>, ServiceError> {
    let headers = &call.request.parts.headers;
    let header = |name: &str| headers.get(name).and_then(|value| value.to_str().ok());
    let is_chunked = header("x-amz-content-sha256").is_some_and(|hash| hash.starts_with("STREAMING-"))
        || header("content-encoding")
            .is_some_and(|encoding| encoding.split(',').any(|one| one.trim() == "aws-chunked"));
    let content = if is_chunked {
        let text = "The request body was not well-formed aws-chunked data";
        chunked::decode(call.request.body).ok_or_else(|| ServiceError::new(400, "InvalidRequest", text))?
    } else {
        call.request.body.to_vec()
    };

    if content.len() > MAX_OBJECT_BYTES {
        let text = format!(
            "Your proposed upload exceeds the maximum allowed size; the emulator's limit is {MAX_OBJECT_BYTES} bytes"
        );
        return Err(ServiceError::new(400, "EntityTooLarge", text));
    }
    Ok(content)
}

fn stored_headers(call: &ServiceCall<'_>) -> Vec<(String, String)> {
    let mut stored = Vec::new();
    for (name, value) in &call.request.parts.headers {
        let (name, value) = (name.as_str(), value.to_str().unwrap_or_default());
        let value = match name {
            "content-encoding" => {
                let rest: Vec<&str> = value.split(',').map(str::trim).filter(|one| *one != "aws-chunked").collect();
                rest.join(",")
            }
            _ => value.to_owned(),
        };
        if (STORED_HEADERS.contains(&name) || name.starts_with("x-amz-meta-")) && !value.is_empty() {
            stored.push((name.to_owned(), value));
        }
    }
    stored
}

/// Writes an object, if the request's conditions hold.
fn store(
    call: &ServiceCall<'_>,
    location: &ObjectLocation,
    bucket: &Bucket,
    content: Vec<u8>,
    headers: Vec<(String, String)>,
) -> Result<Response, ServiceError> {
    let metadata = Metadata::new(&content, call.seconds(), headers);
    let mut response =
        Response::new(200, "application/xml", Vec::new()).with_header("etag", &format!("\"{}\"", metadata.etag));
    for (name, value) in metadata.headers.iter().filter(|(name, _)| name.starts_with("x-amz-server-side-")) {
        response = response.with_named_header(name, value);
    }

    let mut txn = call.txn();
    check_conditions(call, &txn, location, bucket)?;
    object::put(&mut txn, location, &Object { metadata, content });
    Ok(response)
}

/// Evaluates `If-Match` and `If-None-Match` for a write or a delete. Any `If-None-Match` value counts as `*`.
fn check_conditions(
    call: &ServiceCall<'_>,
    txn: &Txn<'_>,
    location: &ObjectLocation,
    bucket: &Bucket,
) -> Result<(), ServiceError> {
    let headers = &call.request.parts.headers;
    let expected = headers.get("if-match").and_then(|etag| etag.to_str().ok());
    match (object::find_metadata(txn, location, bucket.since), expected) {
        (None, Some(_)) => Err(no_such_key()),
        (Some(found), Some(etag)) if etag != "*" && etag.trim_matches('"') != found.etag => Err(precondition_failed()),
        (Some(_), _) if headers.contains_key("if-none-match") => Err(precondition_failed()),
        _ => Ok(()),
    }
}

fn no_such_key() -> ServiceError {
    ServiceError::new(404, "NoSuchKey", "The specified key does not exist.")
}

fn precondition_failed() -> ServiceError {
    ServiceError::new(412, "PreconditionFailed", "At least one of the pre-conditions you specified did not hold")
}

/// Handles GET and HEAD. The HTTP server drops the body for HEAD.
fn get(call: &ServiceCall<'_>, location: &ObjectLocation, bucket: &Bucket) -> Result<Response, ServiceError> {
    let found = object::find(&call.txn(), location, bucket.since);
    let found = found.ok_or_else(no_such_key)?;
    let Object { metadata, content } = found;

    let header = |name: &str| call.request.parts.headers.get(name).and_then(|value| value.to_str().ok());
    let is_same = |tags: &str| tags == "*" || tags.split(',').any(|tag| tag.trim().trim_matches('"') == metadata.etag);
    if header("if-match").is_some_and(|tags| !is_same(tags)) {
        return Err(precondition_failed());
    }

    let is_not_modified = header("if-none-match").is_some_and(is_same);
    let (status, content, range) = match header("range").map(|range| parse_range(range, content.len())) {
        _ if is_not_modified => (304, Vec::new(), None),
        None | Some(ByteRange::All) => (200, content, None),
        Some(ByteRange::Unsatisfiable) => {
            return Err(ServiceError::new(416, "InvalidRange", "The requested range is not satisfiable"));
        }
        Some(ByteRange::Some(from, to)) => {
            let range = format!("bytes {from}-{to}/{}", content.len());
            (206, content.get(from..=to).unwrap_or_default().to_vec(), Some(range))
        }
    };

    let mut response = Response::new(status, "binary/octet-stream", content)
        .with_header("etag", &format!("\"{}\"", metadata.etag))
        .with_header("last-modified", &date::http_date(metadata.modified))
        .with_header("accept-ranges", "bytes");
    if let Some(range) = range {
        response = response.with_header("content-range", &range);
    }
    for (name, value) in &metadata.headers {
        response = match name.as_str() {
            TAGGING => response.with_header("x-amz-tagging-count", &form::pairs(value).count().to_string()),
            _ => response.with_named_header(name, value),
        };
    }
    Ok(response)
}

fn tags(call: &ServiceCall<'_>, location: &ObjectLocation, bucket: &Bucket) -> Result<Response, ServiceError> {
    let metadata = object::find_metadata(&call.txn(), location, bucket.since).ok_or_else(no_such_key)?;
    let tags = metadata.headers.iter().filter(|(name, _)| name == TAGGING).flat_map(|(_, tags)| form::pairs(tags));
    let tag = |(key, value): (String, String)| {
        format!("<Tag>{}{}</Tag>", xml::element("Key", &key), xml::element("Value", &value))
    };
    Ok(xml::document(200, format!("<Tagging><TagSet>{}</TagSet></Tagging>", tags.map(tag).collect::<String>())))
}

/// The bytes selected by a Range header.
#[derive(Debug, PartialEq, Eq)]
enum ByteRange {
    All,
    /// An inclusive range.
    Some(usize, usize),
    Unsatisfiable,
}

/// Parses a single range. A malformed or multi-range header selects the whole object, unless it starts past the end.
fn parse_range(range: &str, length: usize) -> ByteRange {
    let Some((from, to)) = range.strip_prefix("bytes=").and_then(|range| range.split_once('-')) else {
        return ByteRange::All;
    };
    match (from.parse::<usize>(), to.parse::<usize>()) {
        (Ok(from), _) if from >= length => ByteRange::Unsatisfiable,
        (Ok(from), Ok(to)) if to >= from => ByteRange::Some(from, to.min(length - 1)),
        (Ok(from), Err(_)) if to.is_empty() => ByteRange::Some(from, length - 1),
        (Err(_), Ok(last)) if from.is_empty() && last > 0 && length > 0 => {
            ByteRange::Some(length.saturating_sub(last), length - 1)
        }
        _ => ByteRange::All,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ranges_are_clamped_to_the_object_size() {
        for (range, length, expected) in [
            ("bytes=0-1", 5, ByteRange::Some(0, 1)),
            ("bytes=3-", 5, ByteRange::Some(3, 4)),
            ("bytes=3-99", 5, ByteRange::Some(3, 4)),
            ("bytes=-2", 5, ByteRange::Some(3, 4)),
            ("bytes=-9", 5, ByteRange::Some(0, 4)),
            ("bytes=5-", 5, ByteRange::Unsatisfiable),
            ("bytes=0-0", 0, ByteRange::Unsatisfiable),
            ("bytes=2-1", 5, ByteRange::All),
            ("bytes=0-1,3-4", 5, ByteRange::All),
            ("lines=1-2", 5, ByteRange::All),
        ] {
            assert_eq!(parse_range(range, length), expected, "{range}");
        }
    }
}
