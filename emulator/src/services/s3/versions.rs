//! ListObjectVersions and DeleteObjects, for a bucket without versioning: each object is its own `null` version.

use super::multipart::element;
use super::{Bucket, ObjectLocation, object};
use crate::services::ServiceCall;
use crate::services::error::ServiceError;
use crate::wire::response::Response;
use crate::wire::{form, xml};

const MAX_KEYS: usize = 1_000;

pub(super) fn list(call: &ServiceCall<'_>, name: &str, bucket: &Bucket) -> Response {
    let get = |name: &str| form::get(call.request.parts.uri.query().unwrap_or_default(), name).unwrap_or_default();
    let (after, is_encoded) = (get("key-marker"), get("encoding-type") == "url");
    let max_keys = get("max-keys").parse().unwrap_or(MAX_KEYS).clamp(1, MAX_KEYS);
    let key_element = |name: &str, key: &str| match is_encoded {
        true => xml::element(name, &form::encode_path(key)),
        false => xml::element(name, key),
    };
    let mut objects = object::list(&call.txn(), name, &get("prefix"), bucket.since);
    objects.retain(|(key, _)| *key > after);
    let is_truncated = objects.len() > max_keys;
    objects.truncate(max_keys);
    let mut result = format!("<IsTruncated>{is_truncated}</IsTruncated>");
    result.extend(is_encoded.then_some("<EncodingType>url</EncodingType>"));
    result.extend(objects.last().filter(|_| is_truncated).map(|(key, _)| key_element("NextKeyMarker", key)));
    for (key, metadata) in objects {
        result += &format!(
            "<Version>{}<VersionId>null</VersionId><IsLatest>true</IsLatest><Size>{}</Size></Version>",
            key_element("Key", &key),
            metadata.size
        );
    }
    xml::document(200, format!("<ListVersionsResult>{result}</ListVersionsResult>"))
}

pub(super) fn delete(call: &ServiceCall<'_>, bucket: &str) -> Result<Response, ServiceError> {
    let request = String::from_utf8_lossy(call.request.body);
    let objects = Vec::from_iter(request.split("<Object>").skip(1));
    let malformed = || ServiceError::new(400, "MalformedXML", "The XML you provided was not well-formed");
    if !(1..=MAX_KEYS).contains(&objects.len()) {
        return Err(malformed());
    }
    let (is_quiet, mut txn, mut result) = (element(&request, "Quiet") == "true", call.txn(), String::new());
    for listed in objects {
        let key = quick_xml::escape::unescape(element(listed, "Key")).map_err(|_| malformed())?.into_owned();
        result.extend((!is_quiet).then(|| format!("<Deleted>{}</Deleted>", xml::element("Key", &key))));
        if matches!(element(listed, "VersionId"), "" | "null") {
            object::remove(&mut txn, &ObjectLocation { bucket: bucket.to_owned(), key });
        }
    }
    Ok(xml::document(200, format!("<DeleteResult>{result}</DeleteResult>")))
}
