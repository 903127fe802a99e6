//! An interrupted create that is retried with different inputs.

use lifecycle::cloud::{CloudControl, CreateFailure};
use lifecycle::state::Outline;
use serde_json::json;

use super::{HOUR, create, folder, is_kept, killed};
use crate::script::{Harness, operation};

#[tokio::test(start_paused = true)]
async fn earlier_create_with_different_inputs_is_reported() {
    let start = "an earlier create of this resource with different inputs was interrupted at 1970-01-12T13:46:40Z: ";
    let import = "if that request created it, run `pulumi import aws-native:sqs:Queue q 'q-1' --stack dev` to keep it, \
         or delete it in AWS";
    let taken = "create !AlreadyExistsException#taken";

    for (first, second, reported) in [
        (
            "create IN_PROGRESS\nstatus ...",
            "status SUCCESS@q-1\nget ?\nget ?\n",
            Some(format!("request token r-1, identifier q-1, which may exist; {import}")),
        ),
        (
            "create IN_PROGRESS@q-1\nstatus ...",
            "status !RequestTokenNotFoundException\nget !ResourceNotFoundException\n",
            Some(format!("request token r-1, identifier q-1, which may exist; {import}")),
        ),
        // It created nothing.
        ("create IN_PROGRESS\nstatus ...", "status FAILED/InvalidRequest\n", None),
        ("create IN_PROGRESS@q-1\nstatus ...", "status FAILED\nget !ResourceNotFoundException\n", None),
    ] {
        let folder = folder();
        let tokens = killed(first, folder.path()).await;
        let harness = Harness::with_journal(&format!("{second}{taken}"), folder.path());
        let outcome = create(&harness, &json!({"QueueName": "q", "DelaySeconds": 1})).await;
        assert_eq!(outcome, "nothing: CreateResource failed with \"AlreadyExistsException\": taken");
        assert_ne!(harness.client_tokens(), tokens);
        assert_eq!(
            harness.notices(),
            reported.into_iter().map(|reported| format!("{start}{reported}")).collect::<Vec<_>>()
        );
        harness.calls();
    }

    // Killed before the response, so only the client token is known.
    let folder = folder();
    let tokens = killed("create ...", folder.path()).await;
    let harness = Harness::with_journal(taken, folder.path());
    create(&harness, &json!({})).await;
    assert_eq!(
        harness.notices(),
        [format!(
            "{start}client token {}; its outcome is unknown; check it with `aws cloudcontrol \
             list-resource-requests --region <REGION>`",
            tokens[0]
        )]
    );
}

/// Otherwise the reused generated name would collide with the resource on every run.
#[tokio::test(start_paused = true)]
async fn resource_created_with_different_inputs_is_saved_to_state() {
    let waiting = "waiting for a create that was interrupted at 1970-01-12T13:46:40Z (request token r-1)".to_owned();
    for (first, second, reported) in [
        ("create IN_PROGRESS@q-1\nstatus ...", "status SUCCESS\nget {}", None),
        ("create IN_PROGRESS\nstatus ...", "status IN_PROGRESS\nstatus SUCCESS@q-1\nget {}", Some(waiting)),
    ] {
        let folder = folder();
        killed(first, folder.path()).await;
        let harness = Harness::with_journal(second, folder.path());
        let changed = json!({"QueueName": "q", "DelaySeconds": 1});
        let failure =
            harness.client.create(&operation(HOUR), &changed, &Outline::default()).await.0.map(|_| ()).unwrap_err();

        let CreateFailure::Partial { identifier, model, error } = failure else { panic!("{failure:?}") };
        assert_eq!((identifier.as_str(), model), ("q-1", Some(json!({}))));
        assert_eq!(
            error.message.lines().next(),
            Some(
                "a run that was interrupted at 1970-01-12T13:46:40Z created this resource with different inputs; \
                 it is now in the state"
            )
        );
        assert!(error.accepted && harness.client_tokens().is_empty(), "nothing is created");
        assert_eq!(harness.notices(), reported.into_iter().collect::<Vec<_>>());
        harness.calls();
        // The engine has it now, so no later create resumes it.
        assert!(!is_kept(folder.path()));
    }

    // The wait stops at the deadline, without creating anything.
    let folder = folder();
    killed("create IN_PROGRESS@q-1\nstatus ...", folder.path()).await;
    let harness = Harness::with_journal("status IN_PROGRESS\nstatus ...", folder.path());
    let failure =
        harness.client.create(&operation(HOUR), &json!({}), &Outline::default()).await.0.map(|_| ()).unwrap_err();
    let CreateFailure::Nothing(error) = failure else { panic!("{failure:?}") };
    assert!(error.kept && error.accepted && harness.client_tokens().is_empty(), "{}", error.message);
    assert!(is_kept(folder.path()));
}
