//! Continues a `pulumi up` that was killed under the first 1.85.1000, from its state and its journal.
//!
//! | resource | last journal line | in AWS | in the state |
//! |---|---|---|---|
//! | `no-response` | a client token and a generated name | yes | no |
//! | `running` | a request token, but no identifier yet | yes | no |
//! | `generated-name`, `explicit-name` | a request token and an identifier | yes | no |
//! | `recorded` | an identifier | yes | yes |
//! | `failed` | `gone` | no | no |
//! | `answered` | `answered`, from an earlier run whose state was lost | yes | no |

use std::path::Path;
use std::time::{SystemTime, UNIX_EPOCH};

use serde_json::Value as Json;
use sha2::{Digest as _, Sha256};
use tests::harness::cloud::Cloud;
use tests::harness::sandbox::Sandbox;

use super::fixture;
use crate::support::assert_settled;

const ANSWERED_TYPE: &str = "AWS::SNS::Topic";

/// Asserts that the state has every earlier resource but the answered one, and that only two were created.
#[track_caller]
fn assert_recovered(cloud: &Cloud, sandbox: &Sandbox, before: &[(String, String)]) {
    assert_eq!(before.len(), 6);
    let state = sandbox.state().unwrap();
    for (type_name, identifier) in before {
        let is_recorded = state.iter().any(|resource| resource["id"] == **identifier);
        assert_eq!(is_recorded, type_name != ANSWERED_TYPE, "{identifier}");
    }
    let created: Vec<_> = identifiers(cloud).into_iter().filter(|resource| !before.contains(resource)).collect();
    let types: Vec<_> = created.iter().map(|(type_name, _)| type_name).collect();
    assert_eq!(types, ["AWS::ECR::Repository", ANSWERED_TYPE]);
    assert_settled(sandbox);
}

pub(super) fn identifiers(cloud: &Cloud) -> Vec<(String, String)> {
    let mut all: Vec<_> = cloud.all_resources().unwrap().into_iter().map(|(name, id, _)| (name, id)).collect();
    all.sort();
    all
}

fn load() -> (Cloud, Sandbox) {
    restore(&fixture("interrupted"))
}

/// Restores the fixture in `folder` as if the run had just been killed, because entries and client tokens expire.
pub(super) fn restore(folder: &Path) -> (Cloud, Sandbox) {
    let read = |name: &str| std::fs::read_to_string(folder.join(name)).unwrap();
    let mut lines: Vec<Json> = read("journal.jsonl").lines().map(|line| line.parse().unwrap()).collect();
    let age = age(lines.last().unwrap()["time"].as_i64().unwrap());
    lines.iter_mut().for_each(|line| shift_times(line, age));
    let mut snapshot = read("cloud.json").parse().unwrap();
    shift_times(&mut snapshot, age);

    let cloud = Cloud::start().unwrap();
    cloud.restore(&snapshot).unwrap();
    let mut sandbox = Sandbox::of_text(&read("Pulumi.yaml"), cloud.url()).unwrap();
    let backend = format!("file://{}", sandbox.home().with_file_name("backend").display());
    sandbox.set_env("PULUMI_BACKEND_URL", &backend);
    sandbox.succeed(&["stack", "import", "--file", folder.join("state.json").to_str().unwrap()]).unwrap();

    let folder = sandbox.home().join("aws-native/requests");
    let program = sandbox.program().canonicalize().unwrap();
    let name = file_name([program.to_str().unwrap(), &backend, "eu-west-1", cloud.url()]);
    std::fs::create_dir_all(&folder).unwrap();
    std::fs::write(folder.join(name), lines.iter().map(|line| format!("{line}\n")).collect::<String>()).unwrap();
    (cloud, sandbox)
}

/// The seconds from a Unix time in milliseconds until a minute ago.
#[allow(clippy::disallowed_methods, reason = "the provider and the emulator read the system clock")]
pub(super) fn age(milliseconds: i64) -> i64 {
    i64::try_from(SystemTime::now().duration_since(UNIX_EPOCH).unwrap().as_secs()).unwrap() - 60 - milliseconds / 1000
}

/// The release's name for a file of this program, backend, region and endpoint. It is part of the format.
fn file_name(scope: [&str; 4]) -> String {
    let mut hash = Sha256::new();
    for part in scope {
        hash.update((part.len() as u64).to_be_bytes());
        hash.update(part);
    }
    let key: String = hash.finalize()[..12].iter().map(|byte| format!("{byte:02x}")).collect();
    format!("{key}-{}.jsonl", "0".repeat(32))
}

/// Adds `seconds` to every Unix time. No other number in the fixture has ten or thirteen digits.
pub(super) fn shift_times(json: &mut Json, seconds: i64) {
    match json {
        Json::Object(fields) => fields.values_mut().for_each(|field| shift_times(field, seconds)),
        Json::Array(items) => items.iter_mut().for_each(|item| shift_times(item, seconds)),
        _ => match json.as_i64() {
            Some(time @ 1_000_000_000..10_000_000_000) => *json = (time + seconds).into(),
            Some(time @ 1_000_000_000_000..10_000_000_000_000) => *json = (time + seconds * 1000).into(),
            _ => {}
        },
    }
}

mod slow {
    use super::*;

    #[test]
    fn interrupted_creates_resume_without_duplicates() {
        let (cloud, sandbox) = load();
        let before = identifiers(&cloud);
        let output = sandbox.up().unwrap().all();
        assert_recovered(&cloud, &sandbox, &before);
        let lost = &before.iter().find(|(type_name, _)| type_name == ANSWERED_TYPE).unwrap().1;
        assert!(output.contains(lost), "the answered create is not reported:\n{output}");
    }

    #[test]
    fn interrupted_create_is_adopted_by_a_changed_program() {
        let (cloud, sandbox) = load();
        let before = identifiers(&cloud);
        sandbox.edit("\"visibilityTimeout\": 60", "\"visibilityTimeout\": 90").unwrap();
        // The first run may stop after recording the queue with its earlier inputs.
        sandbox.run(&["up", "--yes", "--skip-preview", "--continue-on-error"]).unwrap();
        sandbox.up().unwrap();
        assert_recovered(&cloud, &sandbox, &before);
        assert_eq!(cloud.resources("AWS::SQS::Queue").unwrap()[0].1["VisibilityTimeout"], 90);
    }
}
