//! Opens an extension package, a UbxPlugin store with its stack tags, and an object with versions.

use std::sync::mpsc::channel;

use serde_json::json;
use tests::harness::binaries::{built, repository};
use tests::harness::cloud::Cloud;
use tests::harness::endpoint::{Endpoint, Reply};
use tests::harness::sandbox::Sandbox;
use tests::harness::ubx::{IR_FILE, Ubx};
use tests::scenarios::package::monitor;

use super::super::tools::copy_folder;
use super::RELEASE;
use crate::support::{Provider, Recorded, assert_destroys, load_recorded_stack};

/// The emulator has no versions, so a stub stands in for a bucket in which a delete marker hides the object.
#[tokio::test]
async fn every_recorded_version_of_an_object_is_deleted() {
    let (sender, requests) = channel();
    let s3 = Endpoint::scripted(move |head, _| {
        sender.send(head.split(" HTTP/").next().unwrap().to_owned()).unwrap();
        Reply::Says(if head.starts_with("DELETE") { 204 } else { 404 }, "application/xml", String::new())
    })
    .unwrap();
    let state = RELEASE.json("versioned/state.json");
    let object = state["deployment"]["resources"].as_array().unwrap().last().unwrap();
    let (id, state) = (object["id"].as_str().unwrap().to_owned(), object["outputs"].clone());
    let provider = Provider::start_with(s3.url(), json!({}), &[]).await;
    provider.resource("s3:BucketObject").delete(&Recorded { id, inputs: json!({}), state }).await.unwrap();
    let deletes: Vec<_> = requests.try_iter().filter(|request| request.starts_with("DELETE")).collect();
    assert_eq!(deletes, [1, 2].map(|number| format!("DELETE /files/versioned.txt?versionId=version-{number}")));
}

mod slow {
    use super::*;

    #[test]
    fn extension_works_from_its_stored_parameter() {
        let cloud = Cloud::with_schemas(&repository().join("examples/package/schemas")).unwrap();
        let sandbox = Sandbox::of_folder(&RELEASE.path("extension"), cloud.url()).unwrap();
        sandbox.use_plugin("1.85.1000", &built("pulumi-resource-aws-native").unwrap()).unwrap();
        load_recorded_stack("release-1.85.1000-second/extension", &cloud, &sandbox);
        let (identifier, _) = monitor(&cloud).unwrap();
        sandbox.edit("\"intervalSeconds\": 60", "\"intervalSeconds\": 30").unwrap();
        sandbox.up().unwrap();
        let (updated, model) = monitor(&cloud).unwrap();
        assert_eq!((updated, model["IntervalSeconds"].as_u64()), (identifier, Some(30)));
        assert_destroys(&sandbox, &cloud);
    }

    #[test]
    fn ubx_stack_tags_guard_the_folder_and_the_location() {
        let mut ir = RELEASE.json("ubx/ir.json");
        let mut ubx = Ubx::start(&ir).unwrap();
        let store = ubx.sandbox.program().join(".ubx");
        copy_folder(&RELEASE.path("ubx/store"), &store);
        ubx.cloud.restore(&RELEASE.json("ubx/cloud.json")).unwrap();
        let error = format!("{:#}", ubx.run(&["apply", IR_FILE]).unwrap_err());
        assert!(error.contains("was deployed from \"/tmp/shop\""), "{error}");

        // The stored artifact names the folder that the tag has.
        let artifact = std::fs::read_dir(store.join("artifacts")).unwrap().map(|entry| entry.unwrap().file_name());
        let artifact =
            artifact.into_iter().find(|name| RELEASE.path("ubx/store/artifacts").join(name).exists()).unwrap();
        let artifact = format!("file://{}", store.canonicalize().unwrap().join("artifacts").join(artifact).display());
        ubx.restart("AWS_REGION", "us-east-1").unwrap();
        let error = format!("{:#}", ubx.run(&["destroy", &artifact]).unwrap_err());
        // Without the tag, the location would come from the ARNs, and the error would say how to correct it.
        assert!(error.contains("account 123456789012, region eu-west-1, but") && !error.contains("ARNs"), "{error}");

        ubx.restart("AWS_REGION", "eu-west-1").unwrap();
        ubx.run(&["apply", &artifact]).unwrap();
        assert_eq!((ubx.cloud.mutations().unwrap().len(), ubx.cloud.all_resources().unwrap().len()), (0, 1));
        ir["moved_from"] = "/tmp/shop".into();
        ubx.write(&ir).unwrap();
        ubx.run(&["destroy", IR_FILE]).unwrap();
        assert_eq!(ubx.cloud.all_resources().unwrap(), []);
    }
}
