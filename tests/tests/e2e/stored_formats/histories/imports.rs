//! Continues imported resources and an adopted CloudFormation stack, before and after their first program.

use serde_json::json;

use super::super::function::serve_function;
use super::super::release::{Release, model};
use super::super::run::Run;
use super::super::state::State;
use super::stack;
use crate::support::secret;

const PASSWORDS: [(&str, &str); 2] = [("Login", "/secretString"), ("User", "/customResourceProperties/Password")];

pub(in crate::stored_formats) async fn omitted_input_is_removed_only_once_a_program_has_repeated_it(release: Release) {
    let (cloud, state, run) = stack::load(release).await;
    for (name, expected) in [("imported", json!(7)), ("repeated", json!(null))] {
        let logs = state.entry(name);
        run.update(&logs, &logs.program_without("retentionInDays")).await;
        assert_eq!(model(&cloud, name).unwrap()["RetentionInDays"], expected, "{name}");
    }
}

pub(in crate::stored_formats) async fn values_of_the_first_program_count_as_applied(release: Release) {
    let cloud = release.cloud("adopted");
    let imported = State::load(release, "adopted/imported.json");
    let deployed = State::load(release, "adopted/state.json");
    let run = Run::start(&cloud, &deployed.entry("default")).await;
    for (name, password) in PASSWORDS {
        let program = deployed.entry(name).program_with(&[(password, secret("any-password"))]);
        let diff = run.diff(&imported.entry(name), &program).await.unwrap();
        assert_eq!(diff.changes(), protocol::pulumirpc::diff_response::DiffChanges::DiffNone, "{name}");
    }
}

pub(in crate::stored_formats) async fn later_programs_are_compared_with_the_first(release: Release) {
    let cloud = release.cloud("adopted");
    let events = serve_function(&cloud);
    let state = State::load(release, "adopted/state.json");
    let run = Run::start(&cloud, &state.entry("default")).await;
    for (name, password) in PASSWORDS {
        let entry = state.entry(name);
        assert_eq!(run.changed_paths(&entry, &entry.program()).await, [""; 0]);
        let program = entry.program_with(&[(password, secret("new-password"))]);
        assert_eq!(run.changed_paths(&entry, &program).await.len(), 1, "{name}");
        run.update(&entry, &program).await;
    }
    assert_eq!(model(&cloud, &state.entry("Login").id).unwrap()["SecretString"], "new-password");
    // The bucket for the response is known only from the first program.
    run.delete(&state.entry("User")).await.unwrap();
    assert_eq!(Vec::from_iter(events.try_iter()), ["user: Update user-1 1.1", "user: Delete user-1 1.1"]);
}
