//! A raw HTTP client, which gives tests exact control over requests and responses.

#![allow(dead_code, clippy::unwrap_used, reason = "tests may panic")]

#[path = "../../../../tests/src/harness/http.rs"]
pub mod http;
pub mod sigv4;
pub mod stale;

use emulator::{Defaults, Emulator, Options, SchemaSource};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::io::{Read, Write};
use std::net::TcpStream;

/// Options that store inputs unchanged and add only schema defaults.
pub fn bare() -> Options {
    let mut options = Options::default();
    options.switches.defaults = Defaults::Schema;
    options.switches.transforms = false;
    options
}

/// The published schemas and an emulator that serves them. Panics unless `make generate` has downloaded them.
pub fn published() -> (Client, Vec<Value>) {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../cf-schemas/download/resources");
    let mut files: Vec<_> =
        std::fs::read_dir(folder).expect("run `make generate` first").map(|entry| entry.unwrap().path()).collect();
    files.sort();
    let strings: Vec<String> = files.iter().map(|file| std::fs::read_to_string(file).unwrap()).collect();
    let parsed = strings.iter().map(|text| serde_json::from_str(text).unwrap()).collect();
    let builder = Emulator::builder().schemas(SchemaSource::Texts(strings)).options(bare());
    let emulator = builder.start_blocking().unwrap();
    (Client { emulator, account: "123456789012", region: "eu-west-1" }, parsed)
}

/// Whether Cloud Control serves a type.
pub fn is_provisionable(schema: &Value) -> bool {
    ["create", "read", "delete"].iter().all(|handler| schema["handlers"][handler].is_object())
}

/// Sends a request to the emulator on a loopback port.
pub fn send(port: u16, host: &str, method: &str, path: &str, headers: &str, body: &str) -> Response {
    let mut stream = TcpStream::connect(("127.0.0.1", port)).unwrap();
    let request = format!(
        "{method} {path} HTTP/1.1\r\nhost: {host}\r\nconnection: close\r\ncontent-length: {}\r\n{headers}\r\n{body}",
        body.len()
    );
    stream.write_all(request.as_bytes()).unwrap();
    let mut text = String::new();
    stream.read_to_string(&mut text).unwrap();
    let (head, body) = text.split_once("\r\n\r\n").unwrap();
    let status = head.split(' ').nth(1).unwrap().parse().unwrap();
    Response { status, head: head.to_owned(), text: body.to_owned() }
}

/// An HTTP response.
pub struct Response {
    pub status: u16,
    pub head: String,
    pub text: String,
}

impl Response {
    pub fn json(&self) -> Value {
        serde_json::from_str(&self.text).unwrap()
    }
}

/// An emulator and the account and region to call it with.
pub struct Client {
    pub emulator: Emulator,
    pub account: &'static str,
    pub region: &'static str,
}

impl Client {
    pub fn start(schemas: &[Value], options: Options) -> Client {
        let strings = schemas.iter().map(Value::to_string).collect();
        let builder = Emulator::builder().schemas(SchemaSource::Texts(strings)).options(options);
        Client { emulator: builder.start_blocking().unwrap(), account: "123456789012", region: "eu-west-1" }
    }

    /// Sends a raw request.
    pub fn send(&self, method: &str, path: &str, headers: &str, body: &str) -> Response {
        self.send_to("emulator", method, path, headers, body)
    }

    /// Sends a raw request with the given Host header.
    pub fn send_to(&self, host: &str, method: &str, path: &str, headers: &str, body: &str) -> Response {
        send(self.emulator.port(), host, method, path, headers, body)
    }

    /// Calls an operation of Cloud Control.
    pub fn call(&self, operation: &str, body: &Value) -> Response {
        let headers = format!(
            "content-type: application/x-amz-json-1.0\r\nx-amz-target: CloudApiService.{operation}\r\nauthorization: AWS4-HMAC-SHA256 \
             Credential={}/20260101/{}/cloudcontrolapi/aws4_request, SignedHeaders=host, Signature=0\r\n",
            self.account, self.region
        );
        self.send("POST", "/", &headers, &body.to_string())
    }

    /// Calls an operation that must fail and returns `Code: message`.
    pub fn rejected(&self, operation: &str, body: &Value) -> String {
        let response = self.call(operation, body);
        let error = response.json();
        assert_ne!(response.status, 200, "{operation} {body}: {error}");
        format!(
            "{}: {}",
            error["__type"].as_str().unwrap().rsplit('#').next().unwrap(),
            error["Message"].as_str().unwrap()
        )
    }

    /// Polls a request until it finishes.
    pub fn finish(&self, first: &Response) -> Value {
        assert_eq!(first.status, 200, "{}", first.text);
        let event = first.json()["ProgressEvent"].clone();
        assert_eq!(event["OperationStatus"], "IN_PROGRESS");
        for _ in 0..10 {
            let event = self.call("GetResourceRequestStatus", &json!({"RequestToken": event["RequestToken"]})).json()["ProgressEvent"].clone();
            if event["OperationStatus"] != "IN_PROGRESS" {
                return event;
            }
        }
        event
    }

    /// Creates a resource and returns the final event.
    pub fn create(&self, type_name: &str, desired: &Value) -> Value {
        self.finish(&self.call("CreateResource", &json!({"TypeName": type_name, "DesiredState": desired.to_string()})))
    }

    pub fn update(&self, type_name: &str, identifier: &str, patch: &Value) -> Response {
        self.call(
            "UpdateResource",
            &json!({"TypeName": type_name, "Identifier": identifier, "PatchDocument": patch.to_string()}),
        )
    }

    pub fn delete(&self, type_name: &str, identifier: &str) -> Value {
        self.finish(&self.call("DeleteResource", &json!({"TypeName": type_name, "Identifier": identifier})))
    }

    /// Starts a create and returns the first event.
    pub fn begin(&self, type_name: &str, desired: &Value) -> Value {
        let body = json!({"TypeName": type_name, "DesiredState": desired.to_string()});
        let response = self.call("CreateResource", &body);
        assert_eq!(response.status, 200, "{}", response.text);
        response.json()["ProgressEvent"].clone()
    }

    /// Polls the request of an event once.
    pub fn poll(&self, event: &Value) -> Value {
        let response = self.call("GetResourceRequestStatus", &json!({"RequestToken": event["RequestToken"]}));
        assert_eq!(response.status, 200, "{}", response.text);
        response.json()["ProgressEvent"].clone()
    }

    /// Returns a resource's properties from GetResource.
    pub fn read(&self, type_name: &str, identifier: &str) -> Value {
        let response = self.call("GetResource", &json!({"TypeName": type_name, "Identifier": identifier}));
        assert_eq!(response.status, 200, "{}", response.text);
        serde_json::from_str(response.json()["ResourceDescription"]["Properties"].as_str().unwrap()).unwrap()
    }
}

/// Whether the schema has a recursive definition.
pub fn is_recursive(schema: &Value) -> bool {
    let definitions = schema["definitions"].as_object();
    definitions.into_iter().flatten().any(|(name, definition)| {
        let (mut seen, mut open) = (BTreeSet::new(), references(definition));
        while let Some(next) = open.pop() {
            if next == *name {
                return true;
            }
            if seen.insert(next.clone()) {
                open.extend(references(&schema["definitions"][&next]));
            }
        }
        false
    })
}

/// The names of the definitions that a node refers to.
fn references(node: &Value) -> Vec<String> {
    match node {
        Value::Object(fields) => {
            let own = fields.get("$ref").and_then(Value::as_str).and_then(|text| text.rsplit('/').next());
            own.map(str::to_owned).into_iter().chain(fields.values().flat_map(references)).collect()
        }
        Value::Array(items) => items.iter().flat_map(references).collect(),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => Vec::new(),
    }
}
