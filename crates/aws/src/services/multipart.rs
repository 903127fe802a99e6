//! Uploads an S3 object in parts.

use bytes::Bytes;
use serde::Deserialize;

use super::client::Request;
use super::endpoint::escape;
use super::objects::{CHECKSUM, checksum, ignore_missing};
use super::{Attributes, Condition, ObjectLocation, Revision, ServiceError, Services};

/// A part that S3 has stored.
#[derive(Debug)]
pub struct UploadedPart {
    number: usize,
    etag: String,
    checksum: String,
}

/// A multipart upload that is neither completed nor aborted.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct OpenUpload {
    #[serde(default)]
    pub key: String,
    pub upload_id: String,
}

#[derive(Deserialize)]
struct Listing {
    #[serde(default, rename = "Upload")]
    uploads: Vec<OpenUpload>,
}

#[derive(Deserialize)]
struct Completion {
    #[serde(rename = "ETag")]
    etag: String,
}

impl Services {
    /// Starts an upload and returns its ID.
    pub async fn start_upload(&self, object: &ObjectLocation, attributes: &Attributes) -> Result<String, ServiceError> {
        const ACTION: &str = "CreateMultipartUpload";
        let mut request = Request { headers: attributes.headers(), ..self.object_request("POST", ACTION, object) };
        request.path += "?uploads";
        let request = request.with_header("x-amz-checksum-algorithm", "SHA256");
        let response = self.exchange(request.with_body(Bytes::new())).await?;
        Ok(response.xml::<OpenUpload>(ACTION)?.upload_id)
    }

    /// Uploads a part. Numbers start at 1.
    pub async fn upload_part(
        &self,
        object: &ObjectLocation,
        upload_id: &str,
        number: usize,
        content: Bytes,
    ) -> Result<UploadedPart, ServiceError> {
        let mut request = self.upload_request("PUT", "UploadPart", object, upload_id);
        request.path += &format!("&partNumber={number}");
        let checksum = checksum(&content);
        let request = request.with_header(CHECKSUM, checksum.clone());
        let etag = self.exchange(request.with_body(content)).await?.etag("UploadPart")?;
        Ok(UploadedPart { number, etag, checksum })
    }

    pub async fn complete_upload(
        &self,
        object: &ObjectLocation,
        upload_id: &str,
        mut parts: Vec<UploadedPart>,
        condition: &Condition,
    ) -> Result<Revision, ServiceError> {
        const ACTION: &str = "CompleteMultipartUpload";
        parts.sort_by_key(|part| part.number);
        let mut body = String::from("<CompleteMultipartUpload>");
        for UploadedPart { number, etag, checksum } in parts {
            let etag = quick_xml::escape::partial_escape(etag);
            body += &format!(
                "<Part><PartNumber>{number}</PartNumber><ETag>{etag}</ETag>\
                 <ChecksumSHA256>{checksum}</ChecksumSHA256></Part>"
            );
        }
        body += "</CompleteMultipartUpload>";
        let request =
            self.upload_request("POST", ACTION, object, upload_id).with_header("content-type", "application/xml");
        let response = self.exchange_if(request.with_body(body.into()), condition).await?;
        Ok(response.revision(response.xml::<Completion>(ACTION)?.etag))
    }

    pub async fn abort_upload(&self, object: &ObjectLocation, upload_id: &str) -> Result<(), ServiceError> {
        ignore_missing(self.exchange(self.upload_request("DELETE", "AbortMultipartUpload", object, upload_id)).await)
    }

    /// Returns the first 1,000 open uploads whose keys start with `prefix`.
    pub async fn open_uploads(&self, bucket: &str, prefix: &str) -> Result<Vec<OpenUpload>, ServiceError> {
        const ACTION: &str = "ListMultipartUploads";
        let root = ObjectLocation { bucket: bucket.to_owned(), key: String::new() };
        let mut request = self.object_request("GET", ACTION, &root);
        request.path += &format!("?uploads&prefix={}", escape(prefix));
        let mut uploads = self.exchange(request).await?.xml::<Listing>(ACTION)?.uploads;
        // Callers abort these uploads, so a server that ignores the prefix must do no harm.
        uploads.retain(|upload| upload.key.starts_with(prefix));
        Ok(uploads)
    }

    fn upload_request(
        &self,
        method: &'static str,
        action: &'static str,
        object: &ObjectLocation,
        upload_id: &str,
    ) -> Request {
        let mut request = self.object_request(method, action, object);
        request.path += &format!("?uploadId={}", escape(upload_id));
        request
    }
}
