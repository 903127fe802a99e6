//! The Lambda function behind the custom resources of the fixtures.

use std::sync::mpsc::{Receiver, channel};

use serde_json::{Value as Json, json};
use tests::harness::cloud::Cloud;
use tests::harness::endpoint::{Endpoint, Reply};

/// Serves the function of the custom resources. It succeeds, and reports each event as
/// `Name: RequestType PhysicalResourceId Size`.
pub(super) fn serve_function(cloud: &Cloud) -> Receiver<String> {
    let (sender, events) = channel();
    let function = Endpoint::scripted(move |_, body| {
        let event: Json = serde_json::from_str(body).unwrap();
        let paths = [
            "/ResourceProperties/Name",
            "/RequestType",
            "/PhysicalResourceId",
            "/ResourceProperties/Size",
            "/ResponseURL",
        ];
        let [name, kind, id, size, url] = paths.map(|path| event.pointer(path).and_then(Json::as_str).unwrap_or("new"));
        // Some tests drop the receiver.
        let _ = sender.send(format!("{name}: {kind} {id} {size}"));
        let id = if id == "new" { format!("{name}-new") } else { id.to_owned() };
        ureq::put(url).send_json(json!({"Status": "SUCCESS", "PhysicalResourceId": id})).unwrap();
        Reply::Says(200, "application/json", "null".to_owned())
    })
    .unwrap();
    let rules = json!([{"name": "handler", "then": {"forward": format!("{}/", function.url())}}]);
    ureq::put(format!("{}/_emu/functions", cloud.url())).send_json(rules).unwrap();
    events
}
