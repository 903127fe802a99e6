//! Companion services over HTTP.

mod account;
mod ec2;
mod exports;
mod lambda;
mod s3;
mod ssm;
mod stacks;
mod stamps;
mod sts;
use crate::support;
mod unsupported;

use emulator::{Options, Switches};
use serde_json::{Value, json};
use std::path::Path;
use support::{Client, Response};

/// Minimal schemas of the types that companion services read.
fn schemas() -> Vec<Value> {
    let schema = |name: &str, identifier: &str, read_only: &[&str]| {
        json!({
            "typeName": name,
            "properties": {
                identifier: {"type": "string"}, "Type": {"type": "string"}, "Value": {"type": "string"},
                "Runtime": {"type": "string"}, "RoleId": {"type": "string"}
            },
            "primaryIdentifier": [format!("/properties/{identifier}")],
            "readOnlyProperties": read_only,
            "handlers": {"create": {}, "read": {}, "update": {}, "delete": {}, "list": {}}
        })
    };
    vec![
        schema("AWS::SSM::Parameter", "Name", &[]),
        schema("AWS::S3::Bucket", "BucketName", &[]),
        schema("AWS::Lambda::Function", "FunctionName", &[]),
        schema("AWS::IAM::Role", "RoleName", &["/properties/RoleId"]),
    ]
}

fn start(options: Options) -> Client {
    Client::start(&schemas(), options)
}

/// Starts an emulator with a state directory.
fn start_in(folder: &Path, switches: Switches) -> Client {
    start(Options { state: Some(folder.to_owned()), switches, ..Options::default() })
}

impl Client {
    /// Builds an Authorization header with a dummy signature.
    fn signed_as(&self, key: &str, service: &str) -> String {
        format!(
            "authorization: AWS4-HMAC-SHA256 Credential={key}/20260101/{}/{service}/aws4_request, SignedHeaders=host, \
             Signature=0\r\n",
            self.region
        )
    }

    /// Calls a Query service.
    fn query(&self, service: &str, key: &str, form: &str) -> Response {
        let kind = "content-type: application/x-www-form-urlencoded; charset=utf-8\r\n";
        self.send("POST", "/", &format!("{kind}{}", self.signed_as(key, service)), form)
    }

    /// Calls an AWS JSON 1.1 service.
    fn json_call(&self, service: &str, target: &str, body: &Value) -> Response {
        let headers = format!("x-amz-target: {target}\r\n{}", self.signed_as(self.account, service));
        self.send("POST", "/", &headers, &body.to_string())
    }
}

/// Returns the content of the first XML element with this name.
fn element(document: &str, name: &str) -> Option<String> {
    let (_, rest) = document.split_once(&format!("<{name}>"))?;
    rest.split_once(&format!("</{name}>")).map(|(text, _)| text.to_owned())
}

/// Returns the content of all XML elements with this name.
fn elements(document: &str, name: &str) -> Vec<String> {
    let open = format!("<{name}>");
    let parts = document.split(&open).skip(1);
    parts.filter_map(|part| part.split('<').next().map(str::to_owned)).collect()
}
