//! Continues a killed `pulumi up` from its state, its journal, its upload records and the marks on its objects.

use std::fs;

use serde_json::Value as Json;
use sha2::{Digest as _, Sha256};
use tests::harness::cloud::Cloud;
use tests::harness::sandbox::Sandbox;

use super::super::journal::{identifiers, restore};
use super::{Bucket, RELEASE, complete_requests, serve_function};

/// The endpoint during the recording, which is part of the names of the upload records.
const RECORDED_ENDPOINT: &str = "http://127.0.0.1:40171";

fn load() -> (Cloud, Sandbox) {
    let (cloud, sandbox) = restore(&RELEASE.path("interrupted"));
    Bucket(&cloud).restore(&RELEASE.json("interrupted/objects.json"));
    complete_requests(&cloud);
    serve_function(&cloud);
    fs::write(sandbox.program().join("large.bin"), "small").unwrap();

    let folder = sandbox.home().join("aws-native/requests/uploads");
    fs::create_dir(&folder).unwrap();
    for file in fs::read_dir(RELEASE.path("interrupted/uploads")).unwrap().map(Result::unwrap) {
        let (name, mut lines) = (file.file_name().into_string().unwrap(), fs::read_to_string(file.path()).unwrap());
        let entry: Json = lines.lines().last().unwrap().parse().unwrap();
        // S3 chooses the ID of an upload, so that of the restored one takes the place of the recorded one.
        if let Some(id) = entry["uploadId"].as_str() {
            lines = lines.replace(id, &Bucket(&cloud).start_upload(entry["key"].as_str().unwrap()));
        }
        let mut resources = ["upload-explicit", "upload-generated", "upload-multipart"].into_iter();
        let renamed = resources.find_map(|resource| {
            Some(prefix(resource, cloud.url()) + name.strip_prefix(&prefix(resource, RECORDED_ENDPOINT))?)
        });
        fs::write(folder.join(renamed.unwrap()), lines).unwrap();
    }
    assert_eq!(Bucket(&cloud).uploads(), ["large.bin"]);
    (cloud, sandbox)
}

/// The start of the release's name for an upload record. It is part of the format.
fn prefix(resource: &str, endpoint: &str) -> String {
    let scope = format!("urn:pulumi:dev::interrupted::aws-native:s3:BucketObject::{resource}\0eu-west-1\0{endpoint}");
    Sha256::digest(scope)[..16].iter().map(|byte| format!("{byte:02x}")).collect()
}

mod slow {
    use super::*;

    #[test]
    fn creates_and_uploads_resume_without_duplicates_and_events_are_reported() {
        let (cloud, sandbox) = load();
        let (resources, objects) = (identifiers(&cloud), Bucket(&cloud).objects());
        let output = sandbox.up().unwrap().all();
        assert_eq!(identifiers(&cloud), resources);
        let state = sandbox.state().unwrap();
        for (_, identifier) in resources.iter().filter(|(type_name, _)| type_name != "AWS::S3::Bucket") {
            assert!(state.iter().any(|resource| resource["id"] == **identifier), "{identifier}");
        }
        for report in ["with the physical id lost-physical-id", "a response at s3://files/responses/"] {
            assert!(output.contains(report), "expected {report:?} in:\n{output}");
        }

        // The object at the explicit key is recognized by its owner mark, and the generated key is the same again.
        let mut now = Bucket(&cloud).objects();
        assert_eq!(now.remove("large.bin").unwrap(), "small");
        assert_eq!(now, objects);
        assert_eq!(Bucket(&cloud).uploads(), [""; 0]);
    }

    #[test]
    fn changed_program_removes_what_the_killed_run_wrote() {
        let (cloud, sandbox) = load();
        let resources = identifiers(&cloud);
        sandbox.edit(r#", "kmsMasterKeyId": {"fn::secret": "alias/fake-key"}"#, "").unwrap();
        sandbox.edit("\"generated\"", "\"changed\"").unwrap();
        // The first run may stop after recording the queue with the paths that the journal lists.
        sandbox.run(&["up", "--yes", "--skip-preview", "--continue-on-error"]).unwrap();
        assert!(!sandbox.export().unwrap().to_string().contains("fake-key"));
        sandbox.up().unwrap();
        assert_eq!(identifiers(&cloud), resources);
        assert_eq!(cloud.resources("AWS::SQS::Queue").unwrap()[0].1.get("KmsMasterKeyId"), None);
        let generated = Bucket(&cloud).objects().into_iter().filter(|(key, _)| key.starts_with("upload-generated-"));
        assert_eq!(generated.map(|(_, content)| content).collect::<Vec<_>>(), ["changed"]);
    }
}
