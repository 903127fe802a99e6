//! The resources that `doctor` and `switch` name in states of the Go provider, and the steps that they print.

use super::*;
use crate::support::load_recorded_stack;

const FIXTURE: &str = "go-1.84.0-findings";
const QUIET: &str = "resources    none needs a step; the state does not show lookups";

fn fixture(file: &str) -> PathBuf {
    repository().join("tests/states").join(FIXTURE).join(file)
}

/// The stack after a refresh by the Go provider.
fn refreshed() -> Project {
    let project = Project::of(&fs::read_to_string(fixture("Pulumi.yaml")).unwrap());
    load_recorded_stack(FIXTURE, &project.cloud, &project.sandbox);
    project
}

#[test]
fn findings_change_no_exit_status_and_the_printed_answer_keeps_a_copied_policy() {
    let project = refreshed();
    let state = project.sandbox.export().unwrap();
    let printed = project.run(&["switch", "--as", "1.84.0"], 0);
    assert_contains(&printed, &["\"images\" (", "\"orders\" (", "\"clientSecret\"\n", "1. Read each `step` above"]);
    assert_eq!((project.sandbox.export().unwrap(), project.cloud.mutations().unwrap().len()), (state, 0));
    assert_contains(&project.run(&["doctor", "--strict"], 1), &["failed under --strict: the lock is pending\n"]);

    let refused = project.sandbox.run(&["preview"]).unwrap().all();
    let key = refused.split([' ', '\'']).find(|word| word.starts_with("aws-native:unlistedItems.api-logs-")).unwrap();
    project.sandbox.succeed(&["config", "set", "--path", key, "keep"]).unwrap();
    project.sandbox.up().unwrap();
    assert_eq!(project.cloud.mutations().unwrap().len(), 0);
    assert_eq!(project.cloud.resources("AWS::IAM::RolePolicy").unwrap().len(), 2);
    let report = project.run(&["doctor", "--strict"], 0);
    assert!(!report.contains("import") && !report.contains("\"images\""), "{report}");
}

#[test]
fn secret_in_clear_is_named_until_the_printed_refresh() {
    let project = refreshed();
    project.sandbox.succeed(&["stack", "import", "--file", fixture("deployed.json").to_str().unwrap()]).unwrap();
    let printed = project.run(&["switch", "--as", "1.84.0"], 0);
    let (_, steps) = printed.split_once("Next steps:").unwrap();
    let (_, after_up) = steps.split_once("pulumi up --stack").unwrap();
    assert_contains(after_up, &["Read its preview first", "pulumi refresh --stack"]);
    assert!(!printed.contains("fixture-") && !printed.contains("1.85.1005"), "{printed}");

    project.sandbox.up().unwrap();
    let report = project.run(&["doctor", "--strict"], 0);
    assert_contains(&report, &["\"handler\" (", "\"tagged\" (", "Client): clientSecret\n", "\"clientSecret\"\n"]);
    assert_eq!(report.matches("\nstep ").count(), 2, "{report}");
    assert!(project.sandbox.export().unwrap().to_string().contains("fixture-password"));

    project.sandbox.succeed(&["refresh", "--yes", "--skip-preview"]).unwrap();
    assert!(!project.sandbox.export().unwrap().to_string().contains("fixture-"));
    assert_contains(&project.run(&["doctor", "--strict"], 0), &[QUIET]);

    let (_, client) = project.cloud.resources("AWS::Cognito::UserPoolClient").unwrap().remove(0);
    let credential = client["ClientSecret"].as_str().unwrap();
    assert!(!printed.contains(credential) && !report.contains(credential));
    project.sandbox.up().unwrap();
    assert!(!project.sandbox.export().unwrap().to_string().contains(credential));
}

#[test]
fn refresh_without_a_deployment_keeps_the_findings() {
    let project = refreshed();
    project.run(&["switch", "--as", "1.84.0", "--no-lock"], 0);
    project.sandbox.succeed(&["refresh", "--yes", "--skip-preview"]).unwrap();
    assert_contains(&project.run(&["doctor", "--strict"], 0), &["\"images\" ("]);
}

#[test]
fn pending_create_is_named_through_successful_runs_until_a_refresh_clears_it() {
    let project = Project::new();
    project.run(&["switch", "--as", "1.84.0"], 0);
    project.sandbox.up().unwrap();
    let mut state = project.sandbox.export().unwrap();
    let mut queue = project.sandbox.state().unwrap().remove(0);
    queue.as_object_mut().unwrap().retain(|key, _| !["id", "outputs"].contains(&key.as_str()));
    state["deployment"]["pending_operations"] = serde_json::json!([{"resource": queue, "type": "creating"}]);
    // `pulumi stack import` would drop the operation.
    let checkpoint = project.sandbox.home().with_file_name("backend").join(".pulumi/stacks/pinned/dev.json");
    let mut stored: Json = serde_json::from_slice(&fs::read(&checkpoint).unwrap()).unwrap();
    stored["checkpoint"]["latest"] = state["deployment"].take();
    fs::write(&checkpoint, stored.to_string()).unwrap();

    project.sandbox.up().unwrap();
    let report = project.run(&["doctor", "--strict"], 0);
    assert_contains(&report, &["may exist outside the state:", "\"queue\" (", "\"After a kill\""]);
    assert!(!report.contains("failed"), "{report}");

    project.sandbox.succeed(&["refresh", "--yes", "--skip-preview", "--clear-pending-creates"]).unwrap();
    assert_contains(&project.run(&["doctor", "--strict"], 0), &[QUIET]);
}
