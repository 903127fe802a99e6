//! Files that releases wrote or read still open, with the same content. Those below are from release 1.85.0, and
//! `tests/states/README.md` describes the later ones.
//!
//! Never regenerate the fixtures with a newer build; add new ones when a format changes.
//!
//! | fixture | origin |
//! |---|---|
//! | `state-1.zip` | the release's `state.redb`, with records in every table and three unfinished requests |
//! | `snapshot-1.json` | the release's snapshot of that state |
//! | `config.yaml` and the files it names | configuration that the release accepts: every switch and fault action |
//! | `*-responses.jsonl` | requests, and the release's responses after it started from the state or configuration |

use super::support::{self, Client};
use emulator::{Clock, Emulator, Options, Profile, Switches};
use serde_json::{Value, json};
use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::SystemTime;

const WIDGET: &str = "Org::Test::Widget";

#[test]
fn state_format_1_opens_with_every_table() {
    let folder = extract("state-1.zip");
    let client = start(Some(folder.path()));
    assert_contains(&client.emulator.admin().export(None), &read_json("snapshot-1.json"), "snapshot");
    replay(client.emulator.port(), "state-responses.jsonl");
    assert_requests_resume(&client);
}

#[test]
fn state_of_the_second_1_85_1000_has_its_stacks_exports_and_multipart_upload() {
    const FOLDER: &str = "../../../../tests/states/release-1.85.1000-second/emulator";
    let folder = extract(&format!("{FOLDER}/state.zip"));
    let client = start(Some(folder.path()));
    replay(client.emulator.port(), &format!("{FOLDER}/responses.jsonl"));
}

#[test]
fn state_of_1_85_1001_has_the_tags_of_its_object() {
    const FOLDER: &str = "../../../../tests/states/release-1.85.1001/emulator";
    let folder = extract(&format!("{FOLDER}/state.zip"));
    let client = start(Some(folder.path()));
    replay(client.emulator.port(), &format!("{FOLDER}/responses.jsonl"));
}

#[test]
fn state_and_profile_of_1_85_1002_reject_a_taken_group_name_and_a_missing_vpc() {
    const FOLDER: &str = "../../../../tests/states/release-1.85.1002/emulator";
    let folder = extract(&format!("{FOLDER}/state.zip"));
    let profile = Profile::read(&fixture(&format!("{FOLDER}/profile.yaml"))).unwrap();
    let emulator = Emulator::builder().profile(profile).state(folder.path()).start_blocking().unwrap();
    let client = Client { emulator, account: "123456789012", region: "eu-west-1" };
    let create = |group: Value| client.create("AWS::EC2::SecurityGroup", &group)["ErrorCode"].clone();
    assert_eq!(create(json!({"GroupName": "web", "GroupDescription": "second"})), "AlreadyExists");
    assert_eq!(create(json!({"GroupDescription": "second", "VpcId": "vpc-0123456789abcdef0"})), "InvalidRequest");
}

#[test]
fn snapshot_format_1_imports_completely() {
    let client = start(None);
    let (admin, snapshot) = (client.emulator.admin(), read_json("snapshot-1.json"));
    admin.configure_type(WIDGET, Some(&json!({}))).unwrap();
    admin.import(&snapshot, None).unwrap();
    assert_contains(&admin.export(None), &snapshot, "snapshot");
    assert_requests_resume(&client);
}

#[test]
fn released_configuration_and_profiles_mean_the_same() {
    let mut command = Command::new(env!("CARGO_BIN_EXE_cloudcontrol-emulator"));
    command.env_clear().current_dir(fixture("")).args(["--config", "config.yaml"]).stdout(Stdio::piped());
    let mut child = command.spawn().unwrap();
    let ready = BufReader::new(child.stdout.take().unwrap()).lines().next();
    let result = std::panic::catch_unwind(std::panic::AssertUnwindSafe(|| {
        let ready: Value = serde_json::from_str(&ready.expect("the emulator starts").unwrap()).unwrap();
        let (_, port) = ready["url"].as_str().unwrap().rsplit_once(':').unwrap();
        replay(port.parse().unwrap(), "config-responses.jsonl");
    }));
    child.kill().unwrap();
    child.wait().unwrap();
    result.unwrap();
}

/// Completes the unfinished create, update and delete, and checks their stored effects.
fn assert_requests_resume(client: &Client) {
    let requests = client.send("GET", "/_emu/requests?status=IN_PROGRESS", "", "").json();
    for request in requests.as_array().unwrap() {
        let path = format!("/_emu/requests/{}/complete", request["token"].as_str().unwrap());
        assert_eq!(client.send("POST", &path, "", "").status, 200);
    }
    assert_eq!(client.read(WIDGET, r#"{"Name":"creating"}"#)["Size"], 1);
    assert_eq!(client.read(WIDGET, r#"{"Name":"updating"}"#)["Size"], 2);
    let deleted = json!({"TypeName": WIDGET, "Identifier": r#"{"Name":"deleting"}"#});
    assert!(client.rejected("GetResource", &deleted).starts_with("ResourceNotFoundException"));
}

/// Starts with a stopped clock, so that stored requests, tokens and sessions never expire.
fn start(state: Option<&Path>) -> Client {
    let clock = Clock::manual(SystemTime::UNIX_EPOCH);
    let switches = Switches { s3_auto_bucket: true, ..Switches::default() };
    let options = Options { clock, switches, state: state.map(Path::to_owned), ..Options::default() };
    Client::start(&[read_json("schema.json")], options)
}

/// Sends the recorded requests. A recorded string is an excerpt of a response that is not JSON.
fn replay(port: u16, name: &str) {
    for line in std::fs::read_to_string(fixture(name)).unwrap().lines() {
        let exchange: Value = serde_json::from_str(line).unwrap();
        let [method, path, headers, body] =
            ["method", "path", "headers", "body"].map(|key| exchange[key].as_str().unwrap());
        let response = support::send(port, "emulator", method, path, headers, body);
        assert_eq!(response.status, exchange["status"], "{path} {body}: {}", response.text);
        match &exchange["response"] {
            Value::String(excerpt) => assert!(response.text.contains(excerpt), "{path} {body}: {}", response.text),
            expected => assert_contains(&response.json(), expected, &format!("{path} {body}")),
        }
    }
}

/// Asserts equality, except that objects may have gained fields since the release.
fn assert_contains(actual: &Value, expected: &Value, path: &str) {
    match (actual, expected) {
        (Value::Object(_), Value::Object(fields)) => {
            fields.iter().for_each(|(key, value)| assert_contains(&actual[key], value, &format!("{path}/{key}")));
        }
        (Value::Array(actual), Value::Array(expected)) if actual.len() == expected.len() => {
            actual.iter().zip(expected).for_each(|(actual, expected)| assert_contains(actual, expected, path));
        }
        _ => assert_eq!(actual, expected, "{path}"),
    }
}

fn extract(name: &str) -> tempfile::TempDir {
    let folder = tempfile::tempdir().unwrap();
    zip::ZipArchive::new(std::fs::File::open(fixture(name)).unwrap()).unwrap().extract(folder.path()).unwrap();
    folder
}

fn fixture(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/fixtures/released_formats").join(name)
}

fn read_json(name: &str) -> Value {
    serde_json::from_slice(&std::fs::read(fixture(name)).unwrap()).unwrap()
}
