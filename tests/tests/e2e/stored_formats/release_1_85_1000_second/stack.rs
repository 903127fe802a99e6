//! Continues a stack with every reserved key of Cloud Control resources, custom resources and objects.

use std::collections::BTreeMap;
use std::sync::mpsc::Receiver;

use serde_json::{Value as Json, json};
use tests::harness::cloud::Cloud;
use tests::harness::sandbox::Sandbox;

use super::super::journal::identifiers;
use super::{Bucket, RELEASE, complete_requests, serve_function};

const LOG_GROUP: &str = "AWS::Logs::LogGroup";
const KEY: &str = "arn:aws:kms:eu-west-1:123456789012:key/fake-key";
/// The release's refresh copied this role's separate policy into its inputs, where it looks like the program's own.
const REFRESHED_ROLE: &str = "role-refreshed";

/// The steps of the next run. All other resources stay as they are.
const STEPS: [(&str, &str); 12] = [
    ("custom-create-failed", "replace"),
    ("custom-replaced", "update"),
    ("custom-unanswered", "update"),
    ("custom-unconfirmed", "replace"),
    ("custom-update-failed", "update"),
    ("extension-open-update", "update"),
    ("failed-create", "update"),
    ("failed-update", "update"),
    ("first-owner", "delete"),
    ("object-overwritten", "update"),
    ("open-update", "update"),
    ("tagging", "update"),
];

struct Stack {
    cloud: Cloud,
    sandbox: Sandbox,
    events: Receiver<String>,
    /// The tokens of the requests that were running when the release stopped, and have succeeded since.
    open_requests: Vec<String>,
}

impl Stack {
    fn load() -> Self {
        let cloud = RELEASE.recent_cloud("stack");
        let sandbox = Sandbox::of_folder(&RELEASE.path("stack"), cloud.url()).unwrap();
        sandbox.succeed(&["stack", "import", "--file", "state.json"]).unwrap();
        Self { events: serve_function(&cloud), open_requests: complete_requests(&cloud), cloud, sandbox }
    }

    fn plan(&self) -> BTreeMap<String, String> {
        let steps = self.sandbox.preview().unwrap().steps.into_iter();
        steps.filter(|step| step.operation != "refresh").map(|step| (step.name, step.operation)).collect()
    }

    fn up(&self, flags: &[&str]) {
        self.sandbox.succeed(&[&["up", "--yes", "--skip-preview"], flags].concat()).unwrap();
    }

    /// Answers the question about an item that the release's state does not show to be the program's.
    fn answer(&self, resource: &str, answer: &str) {
        let error = self.sandbox.succeed(&["preview", "--target", &format!("**::{resource}")]).unwrap_err().to_string();
        let key = error.split('\'').find(|word| word.starts_with("aws-native:unlistedItems.")).unwrap();
        self.sandbox.succeed(&["config", "set", "--path", key, answer]).unwrap();
    }

    #[track_caller]
    fn assert_up_finishes(&self, flags: &[&str], more_patches: &[(&str, &str)]) {
        let (resources, mut objects) = (identifiers(&self.cloud), Bucket(&self.cloud).objects());
        // An update never overwrites another writer's object.
        Bucket(&self.cloud).delete("overwritten.txt");
        objects.insert("overwritten.txt".to_owned(), "ours".to_owned());
        self.up(flags);
        // This includes the cluster of `first-owner`, which is now that of `second-owner`, and the placement group.
        assert_eq!(identifiers(&self.cloud), resources);
        assert!(self.cloud.mutations().unwrap().iter().all(|call| call.operation == "UpdateResource"));

        let polled = self.log("GetResourceRequestStatus");
        assert_eq!(self.open_requests.len(), 3);
        for token in &self.open_requests {
            assert!(polled.iter().any(|call| call["requestToken"] == **token), "request {token} was not awaited");
        }
        let patches = [
            ("extension-open-update", "remove /KmsKeyId"),
            ("failed-create", "add /SecretString"),
            ("failed-update", "add /SecretString"),
            ("failed-update", "remove /KmsKeyId"),
            ("open-update", "remove /KmsKeyId"),
        ];
        let mut expected: Vec<_> = patches.iter().chain(more_patches).map(|(name, op)| json!([name, op])).collect();
        expected.sort_by_key(Json::to_string);
        assert_eq!(self.patches(), expected);

        let expected = [
            "custom-create-failed: Delete custom-create-failed 1",
            "custom-create-failed: Create new 1",
            "custom-replaced: Delete custom-replaced 1",
            "custom-unanswered: Delete custom-unanswered 1",
            &format!("custom-unconfirmed: Delete {} 1", stored_id("custom-unconfirmed")),
            "custom-unconfirmed: Create new 1",
            "custom-update-failed: Update custom-update-failed 1",
            "custom-update-failed: Delete custom-update-failed-2 2",
        ];
        assert_eq!(by_resource(&self.events), expected);
        objects.retain(|key, _| !key.starts_with("responses/"));
        assert_eq!(Bucket(&self.cloud).objects(), objects);
    }

    fn model(&self, type_name: &str, identifier: &str) -> Json {
        self.cloud.resources(type_name).unwrap().into_iter().find(|(id, _)| id == identifier).unwrap().1
    }

    /// The sorted names of the policies in `role`.
    fn policies(&self) -> Vec<String> {
        let role = self.model("AWS::IAM::Role", "role");
        let policies = role["Policies"].as_array().unwrap().iter();
        let mut names: Vec<_> = policies.map(|policy| policy["PolicyName"].as_str().unwrap().to_owned()).collect();
        names.sort();
        names
    }

    /// Every patch operation as `[resource, "op path"]`, sorted. Omits the roles, whose policies have their own assertions.
    fn patches(&self) -> Vec<Json> {
        let mut patches = Vec::new();
        for call in self.log("UpdateResource").iter().filter(|call| call["typeName"] != "AWS::IAM::Role") {
            let name = stored().find(|(_, id)| call["identifier"] == **id).unwrap().0;
            for operation in call["patchDocument"].as_array().unwrap() {
                let [op, path] = ["op", "path"].map(|key| operation[key].as_str().unwrap());
                patches.push(json!([name, format!("{op} {path}")]));
            }
        }
        patches.sort_by_key(Json::to_string);
        patches
    }

    fn log(&self, operation: &str) -> Vec<Json> {
        let url = format!("{}/_emu/log?operation={operation}", self.cloud.url());
        ureq::get(url).call().unwrap().body_mut().read_json().unwrap()
    }
}

/// The name and ID of each resource in the fixture's state.
fn stored() -> impl Iterator<Item = (String, String)> {
    let resources = RELEASE.json("stack/state.json")["deployment"]["resources"].as_array().unwrap().clone();
    resources.into_iter().filter_map(|resource| {
        Some((resource["urn"].as_str()?.rsplit("::").next()?.to_owned(), resource["id"].as_str()?.to_owned()))
    })
}

fn stored_id(name: &str) -> String {
    stored().find(|(stored, _)| stored == name).unwrap().1
}

/// The events so far, sorted by resource and in their order within one.
fn by_resource(events: &Receiver<String>) -> Vec<String> {
    let mut received: Vec<_> = events.try_iter().collect();
    received.sort_by_key(|event| event.split(':').next().map(str::to_owned));
    received
}

mod slow {
    use super::*;

    #[test]
    fn up_finishes_what_was_left_and_later_changes_are_exact() {
        let stack = Stack::load();
        let Stack { cloud, sandbox, .. } = &stack;
        stack.answer(REFRESHED_ROLE, "keep");
        let mut plan = stack.plan();
        assert_eq!(plan.remove(REFRESHED_ROLE).as_deref(), Some("update"));
        assert_eq!(plan, STEPS.map(|(name, step)| (name.to_owned(), step.to_owned())).into());
        stack.assert_up_finishes(&[], &[]);
        assert!(stack.model("AWS::IAM::Role", REFRESHED_ROLE).to_string().contains("\"data\""));

        let edited =
            [("AWS::ECR::Repository", "repository"), ("AWS::DynamoDB::Table", "table"), ("AWS::IAM::Role", "role")];
        let models = || edited.map(|(type_name, identifier)| stack.model(type_name, identifier));
        let mut expected = models();
        for (from, to) in [("\"MUTABLE\"", "\"IMMUTABLE\""), ("\"STANDARD\"", "\"STANDARD_INFREQUENT_ACCESS\"")] {
            sandbox.edit(from, to).unwrap();
        }
        sandbox.edit("\"role\", \"maxSessionDuration\": 3600", "\"role\", \"maxSessionDuration\": 7200").unwrap();
        sandbox.edit("\"fn::stringAsset\": \"first\"", "\"fn::stringAsset\": \"second\"").unwrap();
        stack.up(&[]);
        // The values that AWS or another resource added stay: `RegistryId`, `RecoveryPeriodInDays` and the policy `data`.
        expected[0]["ImageTagMutability"] = "IMMUTABLE".into();
        expected[1]["TableClass"] = "STANDARD_INFREQUENT_ACCESS".into();
        expected[2]["MaxSessionDuration"] = 7200.into();
        // The release's emulator stored this list empty, and today's omits an empty shared list after a write.
        expected[2].as_object_mut().unwrap().remove("ManagedPolicyArns");
        assert_eq!(models(), expected);
        assert_eq!(Bucket(cloud).objects()["explicit.txt"], "second");

        assert!(!sandbox.export().unwrap().to_string().contains("-password"));
    }

    #[test]
    fn refresh_preserves_what_was_left_and_finds_the_expected_value_missing() {
        let stack = Stack::load();
        stack.answer(REFRESHED_ROLE, "keep");
        stack.assert_up_finishes(&["--refresh"], &[("expected", "add /KmsKeyId")]);
        assert_eq!(stack.model(LOG_GROUP, "expected")["KmsKeyId"], KEY);
        assert_eq!(stack.policies(), ["data", "logs", "queue"]);
    }

    /// The release did not record which values AWS or another resource had added.
    #[test]
    fn removed_objects_go_whole_and_a_separate_policy_stays() {
        let stack = Stack::load();
        let program = std::fs::read_to_string(RELEASE.path("stack/Pulumi.yaml")).unwrap();
        let lifecycle_policy = program.lines().find_map(|line| line.get(line.find(", \"lifecyclePolicy\"")?..));
        for (from, to) in [
            (lifecycle_policy.unwrap(), "}"),
            (r#", "pointInTimeRecoverySpecification": {"pointInTimeRecoveryEnabled": true}"#, ""),
            (r#""policyName": "queue""#, r#""policyName": "renamed""#),
        ] {
            stack.sandbox.edit(from, to).unwrap();
        }
        stack.answer("role", "remove");
        stack.up(&["--target", "**::repository", "--target", "**::table", "--target", "**::role"]);
        let patches =
            [["repository", "remove /LifecyclePolicy"], ["table", "remove /PointInTimeRecoverySpecification"]];
        assert_eq!(json!(stack.patches()), json!(patches));
        assert_eq!(stack.policies(), ["data", "logs", "renamed"]);
    }

    #[test]
    fn destroy_deletes_everything_that_the_stack_owns() {
        let Stack { cloud, sandbox, events, .. } = Stack::load();
        sandbox.succeed(&["destroy", "--yes", "--skip-preview"]).unwrap();
        assert_eq!(identifiers(&cloud), [("AWS::S3::Bucket".to_owned(), "files".to_owned())]);
        assert_eq!(Bucket(&cloud).objects(), [("overwritten.txt".to_owned(), "foreign".to_owned())].into());
        let expected = [
            "custom-create-failed: Delete custom-create-failed 1",
            "custom-created: Delete custom-created 1",
            "custom-replaced: Delete custom-replaced 1",
            "custom-replaced: Delete custom-replaced-2 2",
            "custom-unanswered: Delete custom-unanswered-2 2",
            "custom-unanswered: Delete custom-unanswered 1",
            &format!("custom-unconfirmed: Delete {} 1", stored_id("custom-unconfirmed")),
            "custom-update-failed: Delete custom-update-failed 1",
            "custom-update-failed: Delete custom-update-failed-2 2",
        ];
        assert_eq!(by_resource(&events), expected);
    }
}
