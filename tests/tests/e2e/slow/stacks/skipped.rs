//! Under `--continue-on-error`, the engine skips the dependents of a failed resource and still deletes their old entries.

use std::sync::{Arc, Mutex};

use anyhow::Result;
use protocol::pulumirpc::RegisterResourceRequest;
use serde_json::{Value as Json, json};
use tests::harness::inline::{InlineHost, Monitor, Program};
use tests::harness::provider::structure;
use value::json::{ASSET_SIGNATURE, SIGNATURE_KEY};

use super::{FUNCTION, Stack, TABLE, UP, assert_contains, function, resource, table, with_options};

const KEY: &str = "AWS::KMS::Key";

/// Named resources, each of which depends on the one before. Unlike a YAML program, it goes on after a failure.
#[derive(Default)]
struct Chain(Vec<(&'static str, Json)>);

impl Program for Chain {
    async fn run(program: Arc<Mutex<Self>>, monitor: Monitor) -> Result<bool> {
        let resources = program.lock().unwrap().0.clone();
        let mut dependencies = Vec::new();
        for (name, resource) in resources {
            let request = RegisterResourceRequest {
                r#type: resource["type"].as_str().unwrap().to_owned(),
                name: name.to_owned(),
                custom: true,
                object: Some(structure(&resource["properties"])),
                import_id: resource["options"]["import"].as_str().unwrap_or_default().to_owned(),
                dependencies,
                ..Default::default()
            };
            dependencies = vec![monitor.register(request).await?.urn];
        }
        Ok(true)
    }
}

/// Deploys a key, a resource that depends on it, and a function that depends on that. The update of `failing` fails.
#[track_caller]
fn up(stack: &Stack, middle: (&'static str, Json), failing: Option<&str>) -> String {
    let description = |type_name| json!({"description": if failing == Some(type_name) { "edited" } else { "first" }});
    let host = InlineHost::<Chain>::start().unwrap();
    host.program().0 =
        vec![("key", resource("kms:Key", description(KEY))), middle, ("user", function(description(FUNCTION)))];
    stack.sandbox.write_program(&host.project("stacks")).unwrap();
    if let Some(type_name) = failing {
        stack.deny("update", type_name);
    }
    let flags: &[&str] = if failing == Some(KEY) { &["--continue-on-error"] } else { &[] };
    let output = stack.sandbox.run(&[&UP, flags].concat()).unwrap();
    assert_eq!(output.ok, failing.is_none(), "{}", output.all());
    output.all()
}

#[test]
fn old_entry_spares_the_table_of_a_skipped_dependent() {
    let stack = Stack::new();
    stack.allow_losses();
    up(&stack, ("orders", table("orders")), None);
    up(&stack, ("orders", table("orders-v2")), Some(FUNCTION));
    assert_contains(&up(&stack, ("orders", table("orders")), Some(FUNCTION)), &["orders is taken back"]);
    let output = up(&stack, ("orders", table("orders")), Some(KEY));
    assert_eq!(stack.ids(TABLE), ["orders", "orders-v2"], "{output}");
    assert_contains(&output, &["orders was not deleted", "orders-v2 was not deleted"]);

    up(&stack, ("orders", table("orders")), None);
    assert_eq!(stack.ids(TABLE), ["orders"]);
}

#[test]
fn old_entry_spares_the_object_of_a_skipped_dependent() {
    let source = json!({SIGNATURE_KEY: ASSET_SIGNATURE, "text": "hello"});
    let object = resource("s3:BucketObject", json!({"bucket": "site", "key": "index.html", "source": source}));
    let stack = Stack::new();
    stack.cloud.create_resource("eu-west-1", "AWS::S3::Bucket", &json!({"BucketName": "site"})).unwrap();
    up(&stack, ("home", object.clone()), None);
    up(&stack, ("index", with_options(object.clone(), json!({"import": "site/index.html"}))), Some(FUNCTION));
    let output = up(&stack, ("index", object), Some(KEY));
    assert!(ureq::get(format!("{}/site/index.html", stack.cloud.url())).call().is_ok(), "{output}");
    assert_contains(&output, &["was not deleted"]);
}
