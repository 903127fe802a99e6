//! Restores and reads the S3 objects of a fixture.

use std::collections::BTreeMap;

use serde_json::Value as Json;
use tests::harness::cloud::Cloud;

/// The bucket of all objects and custom resource responses, which no stack manages.
pub(super) struct Bucket<'a>(pub(super) &'a Cloud);

impl Bucket<'_> {
    pub(super) const AUTHORIZATION: &'static str =
        "AWS4-HMAC-SHA256 Credential=test/20300101/eu-west-1/s3/aws4_request, SignedHeaders=host, Signature=none";

    /// Uploads the recorded objects with their marks, because an emulator snapshot has no objects.
    pub(super) fn restore(&self, objects: &Json) {
        for (key, object) in objects.as_object().unwrap() {
            let mut request = ureq::put(self.url(key)).header("authorization", Self::AUTHORIZATION);
            for (name, value) in object["headers"].as_object().unwrap() {
                request = request.header(name, value.as_str().unwrap());
            }
            request.send(object["body"].as_str().unwrap()).unwrap();
        }
    }

    pub(super) fn delete(&self, key: &str) {
        ureq::delete(self.url(key)).header("authorization", Self::AUTHORIZATION).call().unwrap();
    }

    /// Starts a multipart upload and returns its ID.
    pub(super) fn start_upload(&self, key: &str) -> String {
        let request = ureq::post(self.url(&format!("{key}?uploads"))).header("authorization", Self::AUTHORIZATION);
        elements(&request.send_empty().unwrap().body_mut().read_to_string().unwrap(), "UploadId").remove(0)
    }

    /// The keys of the open multipart uploads.
    pub(super) fn uploads(&self) -> Vec<String> {
        elements(&self.get("?uploads"), "Key")
    }

    /// The content of each object, by key.
    pub(super) fn objects(&self) -> BTreeMap<String, String> {
        elements(&self.get("?list-type=2"), "Key").into_iter().map(|key| (key.clone(), self.get(&key))).collect()
    }

    fn get(&self, path: &str) -> String {
        let request = ureq::get(self.url(path)).header("authorization", Self::AUTHORIZATION);
        request.call().unwrap().body_mut().read_to_string().unwrap()
    }

    fn url(&self, path: &str) -> String {
        format!("{}/files/{path}", self.0.url())
    }
}

fn elements(xml: &str, name: &str) -> Vec<String> {
    xml.split(&format!("<{name}>")).skip(1).map(|rest| rest.split('<').next().unwrap().to_owned()).collect()
}
