//! Lists and deletes everything in a bucket. Each request names the account that must own the bucket.

use percent_encoding::percent_decode_str;
use serde::Deserialize;

use super::client::Request;
use super::endpoint::{Service, escape};
use super::objects::{CHECKSUM, checksum, ignore_missing};
use super::{ObjectLocation, ServiceError, Services};
use crate::aws::cloud_control::CloudErrorKind;

/// The failures of a single key that the next pass over the bucket repeats.
const TEMPORARY_CODES: [&str; 4] = ["InternalError", "OperationAborted", "ServiceUnavailable", "SlowDown"];

/// A bucket, and the account that must own it.
#[derive(Clone, Copy)]
pub(crate) struct OwnedBucket<'a> {
    pub services: &'a Services,
    pub name: &'a str,
    pub owner: &'a str,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Listing {
    /// Multipart uploads.
    Uploads,
    /// Versions and delete markers. An object without versioning has the version `null`.
    Versions,
}

/// An entry of a listing.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
pub(crate) struct Item {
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
    code: String,
    message: String,
}

impl OwnedBucket<'_> {
    /// Returns up to 1,000 entries with keys after `after`, and the key to continue after if there are more.
    ///
    /// The next page skips any further entries of that key. A version cannot mark the place, since it is deleted by then.
    pub(crate) async fn list(self, listing: Listing, after: &str) -> Result<(Vec<Item>, Option<String>), ServiceError> {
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

    pub(crate) async fn abort(self, upload: &Item) -> Result<(), ServiceError> {
        let query = format!("uploadId={}", escape(&upload.id));
        ignore_missing(
            self.services.exchange(self.request("DELETE", "AbortMultipartUpload", &upload.key, &query)).await,
        )
    }

    /// Deletes up to 1,000 versions. It never asks to bypass Object Lock's governance mode.
    pub(crate) async fn delete(self, versions: &[Item]) -> Result<(), ServiceError> {
        const ACTION: &str = "DeleteObjects";
        let mut objects = String::new();
        for Item { key, id } in versions {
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
            return Ok(());
        }
        let body =
            format!("<Delete xmlns=\"http://s3.amazonaws.com/doc/2006-03-01/\">{objects}<Quiet>true</Quiet></Delete>");
        let request = self.request("POST", ACTION, "", "delete").with_header("content-type", "application/xml");
        let request = request
            .with_header(CHECKSUM, checksum(body.as_bytes()))
            .with_header("x-amz-sdk-checksum-algorithm", "SHA256");
        for element in self.services.exchange(request.with_body(body.into())).await?.xml::<Elements>(ACTION)?.all {
            if let Element::Error(KeyError { key, code, message }) = element
                && !TEMPORARY_CODES.contains(&code.as_str())
                && !matches!(code.as_str(), "NoSuchKey" | "NoSuchVersion")
            {
                let kind = CloudErrorKind::Service { code };
                return Err(ServiceError::new(Service::S3, ACTION, kind, format!("{key:?}: {message}")));
            }
        }
        Ok(())
    }

    fn request(self, method: &'static str, action: &'static str, key: &str, query: &str) -> Request {
        let object = ObjectLocation { bucket: self.name.to_owned(), key: key.to_owned() };
        let mut request = self.services.object_request(method, action, &object);
        request.path += &format!("?{query}");
        request.with_header("x-amz-expected-bucket-owner", self.owner)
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
