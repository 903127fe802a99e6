//! Tests `BucketObject` over gRPC and in the engine, against our emulator and against ministack's S3.

use std::io::Read as _;
use std::path::Path;

use base64::Engine as _;
use serde_json::{Value as Json, json};
use sha2::{Digest as _, Sha256};
use tests::harness::cloud::Cloud;
use tests::harness::random::Random;
use value::json::{ASSET_SIGNATURE, SIGNATURE_KEY};

use crate::support::{ARCHIVE_SIGNATURE, Lifecycle, Provider, REGION, Recorded};

mod exclude;
mod interruptions;
mod lifecycle;
#[cfg(unix)]
mod open_files;
pub mod relay;
mod retries;
mod sites;
mod slow;
mod sources;

const TOKEN: &str = "s3:BucketObject";
pub const BUCKET: &str = "my.files";

/// A client for [`BUCKET`] that shares no code with the provider.
#[derive(Clone)]
pub struct Bucket {
    pub endpoint: String,
}

impl Bucket {
    pub fn on_emulator() -> (Cloud, Self) {
        let cloud = Cloud::start().unwrap();
        cloud.create_resource(REGION, "AWS::S3::Bucket", &json!({"BucketName": BUCKET})).unwrap();
        let bucket = Self { endpoint: cloud.url().to_owned() };
        (cloud, bucket)
    }

    /// Sends a request for a percent-encoded key or a query, and returns `None` for status 404.
    pub fn send(
        &self,
        method: &str,
        path: &str,
        headers: &[(&str, &str)],
        body: &[u8],
    ) -> Option<ureq::http::Response<Vec<u8>>> {
        let mut request = ureq::http::Request::builder()
            .method(method)
            .uri(format!("{}/{BUCKET}/{path}", self.endpoint))
            .header("authorization", "AWS4-HMAC-SHA256 Credential=test/20300101/us-east-1/s3/aws4_request, SignedHeaders=host, Signature=none");
        for (name, value) in headers {
            request = request.header(*name, *value);
        }
        let result = match method {
            "PUT" | "POST" => ureq::run(request.body(body).unwrap()),
            _ => ureq::run(request.body(()).unwrap()),
        };
        let (head, body) = match result {
            Err(ureq::Error::StatusCode(404)) => return None,
            result => result.unwrap().into_parts(),
        };
        let mut content = Vec::new();
        body.into_reader().read_to_end(&mut content).unwrap();
        Some(ureq::http::Response::from_parts(head, content))
    }

    fn get(&self, key: &str) -> Option<Vec<u8>> {
        self.send("GET", key, &[], b"").map(ureq::http::Response::into_body)
    }

    fn text(&self, key: &str) -> String {
        String::from_utf8(self.get(key).unwrap()).unwrap()
    }

    fn header(&self, key: &str, name: &str) -> String {
        self.send("HEAD", key, &[], b"").unwrap().headers()[name].to_str().unwrap().to_owned()
    }

    pub fn put(&self, key: &str, content: &str) {
        self.send("PUT", key, &[("content-type", "text/plain")], content.as_bytes()).unwrap();
    }

    pub fn delete(&self, key: &str) {
        self.send("DELETE", key, &[], b"").unwrap();
    }

    /// Returns the keys of a listing: `list-type=2`, `uploads` or `versions`.
    pub fn list(&self, query: &str) -> Vec<String> {
        let listing = self.text(&format!("?{query}"));
        listing.split("<Key>").skip(1).map(|rest| rest.split('<').next().unwrap().to_owned()).collect()
    }

    pub fn keys(&self) -> Vec<String> {
        self.list("list-type=2")
    }

    async fn object(&self) -> (Provider, Lifecycle) {
        let provider = Provider::start_with(&self.endpoint, json!({}), &[]).await;
        let object = provider.resource(TOKEN);
        (provider, object)
    }
}

fn text(content: &str) -> Json {
    json!({SIGNATURE_KEY: ASSET_SIGNATURE, "text": content})
}

fn file(path: impl AsRef<Path>) -> Json {
    json!({SIGNATURE_KEY: ASSET_SIGNATURE, "path": path.as_ref()})
}

fn archive(path: impl AsRef<Path>) -> Json {
    json!({SIGNATURE_KEY: ARCHIVE_SIGNATURE, "path": path.as_ref()})
}

fn members(members: Json) -> Json {
    json!({SIGNATURE_KEY: ARCHIVE_SIGNATURE, "assets": members})
}

/// Returns inputs without a key.
fn addressed(source: Json) -> Json {
    json!({"bucket": BUCKET, "source": source})
}

fn at(key: &str, source: Json) -> Json {
    json!({"bucket": BUCKET, "key": key, "source": source})
}

fn key(recorded: &Recorded) -> &str {
    recorded.state["key"].as_str().unwrap()
}

fn sha256(content: &[u8]) -> String {
    base64::engine::general_purpose::STANDARD.encode(Sha256::digest(content))
}

/// Writes an incompressible file that needs two parts.
fn large_file() -> tempfile::NamedTempFile {
    let mut random = Random::new(1);
    let block: Vec<u8> = (0..8192).flat_map(|_| random.draw().to_le_bytes()).collect();
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, block.repeat(100)).unwrap();
    file
}
