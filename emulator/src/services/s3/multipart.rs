//! Multipart uploads.
//!
//! They are stored as objects in pseudo-buckets, whose names contain a slash and so cannot be addressed: an upload is the
//! empty object `ID KEY` in `BUCKET/uploads`, and a part is the object `NUMBER` in `BUCKET/ID`.

use super::object::{self, Metadata, Object};
use super::{Bucket, ObjectLocation, content, store, stored_headers};
use crate::codec::date;
use crate::engine::store::Txn;
use crate::services::ServiceCall;
use crate::services::error::ServiceError;
use crate::wire::response::Response;
use crate::wire::{form, xml};

const MIN_PART_BYTES: u64 = 5 << 20;
const MAX_PARTS: u32 = 10_000;
const MAX_TOTAL_BYTES: usize = 64 << 20;

/// An open upload.
struct Upload {
    location: ObjectLocation,
    /// The pseudo-bucket of its parts.
    parts: String,
    headers: Vec<(String, String)>,
}

impl Upload {
    fn location(target: &ObjectLocation, id: &str) -> ObjectLocation {
        ObjectLocation { bucket: format!("{}/uploads", target.bucket), key: format!("{id} {}", target.key) }
    }

    fn find(call: &ServiceCall<'_>, txn: &Txn<'_>, target: &ObjectLocation) -> Result<Upload, ServiceError> {
        let id = parameter(call, "uploadId");
        let location = Upload::location(target, &id);
        let found = object::find_metadata(txn, &location, 0)
            .ok_or_else(|| ServiceError::new(404, "NoSuchUpload", "The specified upload does not exist."))?;
        Ok(Upload { location, parts: format!("{}/{id}", target.bucket), headers: found.headers })
    }

    fn part(&self, number: impl ToString) -> ObjectLocation {
        ObjectLocation { bucket: self.parts.clone(), key: number.to_string() }
    }

    fn remove(&self, txn: &mut Txn<'_>) {
        for (number, _) in object::list(txn, &self.parts, "", 0) {
            object::remove(txn, &self.part(number));
        }
        object::remove(txn, &self.location);
    }
}

pub(super) fn create(call: &ServiceCall<'_>, target: &ObjectLocation) -> Response {
    let id = call.request.id;
    let upload = Object { metadata: Metadata::new(&[], call.seconds(), stored_headers(call)), content: Vec::new() };
    object::put(&mut call.txn(), &Upload::location(target, id), &upload);
    result("InitiateMultipartUploadResult", target, &format!("<UploadId>{id}</UploadId>"))
}

pub(super) fn upload_part(call: &ServiceCall<'_>, target: &ObjectLocation) -> Result<Response, ServiceError> {
    let number = parameter(call, "partNumber").parse().ok().filter(|number| (1..=MAX_PARTS).contains(number));
    let number: u32 = number.ok_or_else(|| {
        ServiceError::new(400, "InvalidArgument", "Part number must be an integer between 1 and 10000, inclusive")
    })?;
    let content = content(call)?;
    let metadata = Metadata::new(&content, call.seconds(), Vec::new());
    let etag = format!("\"{}\"", metadata.etag);
    let mut txn = call.txn();
    let upload = Upload::find(call, &txn, target)?;
    object::put(&mut txn, &upload.part(number), &Object { metadata, content });
    Ok(Response::new(200, "application/xml", Vec::new()).with_header("etag", &etag))
}

pub(super) fn complete(
    call: &ServiceCall<'_>,
    target: &ObjectLocation,
    bucket: &Bucket,
) -> Result<Response, ServiceError> {
    let txn = call.txn();
    let upload = Upload::find(call, &txn, target)?;
    let content = assemble(&txn, &upload, &String::from_utf8_lossy(call.request.body))?;
    drop(txn);
    let etag = Metadata::new(&content, 0, Vec::new()).etag;
    let stored = store(call, target, bucket, content, upload.headers.clone())?;
    upload.remove(&mut call.txn());
    let document = result("CompleteMultipartUploadResult", target, &format!("<ETag>&quot;{etag}&quot;</ETag>"));
    Ok(Response { body: document.body, ..stored })
}

pub(super) fn abort(call: &ServiceCall<'_>, target: &ObjectLocation) -> Result<Response, ServiceError> {
    let mut txn = call.txn();
    Upload::find(call, &txn, target)?.remove(&mut txn);
    Ok(Response::new(204, "application/xml", Vec::new()))
}

/// Lists the open uploads that match the prefix, on one page.
pub(super) fn list(call: &ServiceCall<'_>, bucket: &str) -> Response {
    let (prefix, mut items) = (parameter(call, "prefix"), String::from("<IsTruncated>false</IsTruncated>"));
    for (name, metadata) in object::list(&call.txn(), &format!("{bucket}/uploads"), "", 0) {
        if let Some((id, key)) = name.split_once(' ')
            && key.starts_with(&prefix)
        {
            let (key, time) = (xml::escape(key), date::iso(metadata.modified));
            items +=
                &format!("<Upload><Key>{key}</Key><UploadId>{id}</UploadId><Initiated>{time}</Initiated></Upload>");
        }
    }
    xml::document(200, format!("<ListMultipartUploadsResult>{items}</ListMultipartUploadsResult>"))
}

/// Concatenates the parts that a CompleteMultipartUpload request lists.
fn assemble(txn: &Txn<'_>, upload: &Upload, request: &str) -> Result<Vec<u8>, ServiceError> {
    let invalid = |code, message: &str| Err(ServiceError::new(400, code, message));
    let (mut content, mut last_number, mut last_size) = (Vec::new(), 0, MIN_PART_BYTES);

    for listed in request.split("<Part>").skip(1) {
        let number: u32 = element(listed, "PartNumber").parse().unwrap_or_default();
        let part = object::find(txn, &upload.part(number), 0);
        let Some(part) = part.filter(|part| element(listed, "ETag").contains(&part.metadata.etag)) else {
            return invalid("InvalidPart", "One or more of the specified parts could not be found.");
        };
        if number <= last_number {
            return invalid("InvalidPartOrder", "The list of parts was not in ascending order.");
        }
        if last_size < MIN_PART_BYTES {
            return invalid("EntityTooSmall", "Your proposed upload is smaller than the minimum allowed size");
        }

        (last_number, last_size) = (number, part.metadata.size);
        content.extend(part.content);
        if content.len() > MAX_TOTAL_BYTES {
            return invalid("EntityTooLarge", &format!("the emulator's limit is {MAX_TOTAL_BYTES} bytes"));
        }
    }

    if last_number == 0 {
        return invalid("MalformedXML", "The XML you provided was not well-formed");
    }
    Ok(content)
}

pub(super) fn element<'a>(document: &'a str, name: &str) -> &'a str {
    let rest = document.split_once(&format!("<{name}>")).map_or("", |(_, rest)| rest);
    rest.split('<').next().unwrap_or_default()
}

fn parameter(call: &ServiceCall<'_>, name: &str) -> String {
    form::get(call.request.parts.uri.query().unwrap_or_default(), name).unwrap_or_default()
}

fn result(name: &str, target: &ObjectLocation, rest: &str) -> Response {
    let (bucket, key) = (xml::escape(&target.bucket), xml::escape(&target.key));
    xml::document(200, format!("<{name}><Bucket>{bucket}</Bucket><Key>{key}</Key>{rest}</{name}>"))
}
