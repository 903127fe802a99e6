//! Whether a failed create owns the resource. Uses a virtual clock.

use std::time::Duration;

use lifecycle::cloud::{CloudControl, CloudError, CreateFailure};
use lifecycle::state::Outline;
use serde_json::json;

use super::script::{HOUR, Harness, operation};

/// Creates queue `q`. Returns the owned resource and the error message without request details.
pub(super) async fn create(harness: &Harness, deadline: Duration) -> (String, String) {
    let text = |error: &CloudError| {
        let facts = |line: &&str| !line.trim_start().starts_with("type: ");
        error.message.lines().filter(facts).map(str::trim).collect::<Vec<_>>().join("; ")
    };
    match harness.client.create(&operation(deadline), &json!({"QueueName": "orders"}), &Outline::default()).await.0 {
        Ok(created) => (format!("created {}", created.identifier), String::new()),
        Err(CreateFailure::Nothing(error)) => {
            (error.existing.as_ref().map_or("nothing".to_owned(), |id| format!("unowned {id}")), text(&error))
        }
        Err(CreateFailure::Partial { identifier, error, .. }) => (format!("partial {identifier}"), text(&error)),
    }
}

#[tokio::test(start_paused = true)]
async fn failed_create_owns_only_what_it_provably_created() {
    for (script, owned, note) in [
        // A collision owns nothing and reads nothing.
        ("create FAILED@orders/AlreadyExists#taken\nstatus FAILED@orders/AlreadyExists#taken", "unowned orders", None),
        // A message that suggests a collision is ambiguous, unless the resource does not exist.
        (
            "create IN_PROGRESS\nstatus FAILED@orders/GeneralServiceException#orders already exists\nget {}",
            "unowned orders",
            Some(
                "note: orders exists, but it is not added to the state because this operation may not have \
                 created it",
            ),
        ),
        (
            "create IN_PROGRESS\nstatus FAILED@orders/GeneralServiceException#orders already exists\nget ?",
            "unowned orders",
            Some(
                "note: orders may exist, but it is not added to the state because this operation may not have \
                 created it",
            ),
        ),
        (
            "create IN_PROGRESS\nstatus FAILED@orders/InvalidRequest#bad\nget !ResourceNotFoundException",
            "nothing",
            Some("note: AWS reported the identifier orders, but no such resource exists"),
        ),
        // NotStabilized proves that the resource was created, so the first NotFound is not final.
        (
            "create IN_PROGRESS\nstatus FAILED@orders/NotStabilized#slow\nget !ResourceNotFoundException\nget {}",
            "partial orders",
            None,
        ),
        // An explicit name that first appears in the failure proves nothing.
        (
            "create IN_PROGRESS\nstatus FAILED@orders/InvalidRequest#bad\nget {}",
            "unowned orders",
            Some(
                "note: orders exists, but it is not added to the state because this operation may not have \
                 created it",
            ),
        ),
        (
            "create IN_PROGRESS\nstatus FAILED@orders\nget {}",
            "unowned orders",
            Some(
                "note: orders exists, but it is not added to the state because this operation may not have \
                 created it",
            ),
        ),
        // A sub-resource collided after the resource itself was created.
        (
            "create IN_PROGRESS@q-1\nstatus FAILED@q-1/ResourceConflict#the policy already exists\nget {}",
            "partial q-1",
            None,
        ),
        ("create IN_PROGRESS\nstatus FAILED@q-1/InvalidRequest#bad\nget {}", "partial q-1", None),
        ("create IN_PROGRESS\nstatus FAILED@orders/NotStabilized#slow\nget {}", "partial orders", None),
    ] {
        let harness = Harness::new(script, 25);
        let (found, text) = create(&harness, HOUR).await;
        assert_eq!(found, owned, "script {script:?}: {text}");
        assert_eq!(text.split_once("; ").map(|(_, note)| note), note, "script {script:?}");
        harness.calls();
    }
}

/// Interrupts a create after a few seconds, by Cancel or by timeout.
async fn run_interrupted(script: &str, cancel: bool) -> (String, String) {
    let harness = Harness::new(script, 25);
    if cancel {
        let cancellation = harness.cancellation.clone();
        tokio::spawn(async move {
            tokio::time::sleep(Duration::from_secs(2)).await;
            cancellation.cancel();
        });
    }
    let found = create(&harness, if cancel { HOUR } else { Duration::from_secs(2) }).await;
    harness.calls();
    found
}

#[tokio::test(start_paused = true)]
async fn interrupted_create_does_not_own_an_explicit_name() {
    let pending = |name: &str| {
        let last_poll = if name.ends_with("orders") { "status PENDING\n" } else { "" };
        format!("create PENDING@{name}\nstatus PENDING\nstatus PENDING+2\n{last_poll}cancel ok\n")
    };
    let exists = "note: orders exists, but it is not added to the state because this operation may not have created it";
    let may = "note: orders may exist, but it is not added to the state because this operation may not have created it";
    let not_yet = "note: orders does not exist yet; even if it appears, it is not added to the state because this \
         operation may not have created it";
    let none = "note: AWS reported the identifier orders, but no such resource exists";

    for (script, cancel, owned, note) in [
        // The deadline and Cancel while the handler has not begun.
        (pending("orders") + "get {}", false, "unowned orders", Some(exists)),
        (pending("orders") + "get ?", false, "unowned orders", Some(may)),
        (pending("orders") + "get !ResourceNotFoundException", false, "unowned orders", Some(not_yet)),
        (pending("orders"), true, "unowned orders", Some(may)),
        (pending("arn:aws:sqs:eu-west-1:1:orders"), true, "unowned arn:aws:sqs:eu-west-1:1:orders", None),
        // A service-generated identifier belongs to this request.
        (pending("q-1"), true, "partial q-1", None),
        (pending("q-1") + "get ?", false, "partial q-1", None),
        // Cancelled at the service, before and after the handler began.
        ("create PENDING@orders\nstatus CANCEL_COMPLETE\nget {}".to_owned(), false, "unowned orders", Some(exists)),
        (
            "create PENDING@orders\nstatus CANCEL_COMPLETE\nget !ResourceNotFoundException".to_owned(),
            false,
            "nothing",
            Some(none),
        ),
        ("create IN_PROGRESS@orders\nstatus CANCEL_COMPLETE\nget {}".to_owned(), false, "unowned orders", None),
        ("create PENDING@q-1\nstatus CANCEL_COMPLETE\nget {}".to_owned(), false, "partial q-1", None),
        // Rejected polls, and an unrecognized status.
        (
            "create PENDING@orders\nstatus !AccessDeniedException#no\nget {}".to_owned(),
            false,
            "unowned orders",
            Some(exists),
        ),
        ("create PENDING@orders\nstatus WEIRD\nget {}".to_owned(), false, "unowned orders", Some(exists)),
    ] {
        let (found, text) = run_interrupted(&script, cancel).await;
        assert_eq!(found, owned, "script {script:?}: {text}");
        if note.is_some() {
            assert_eq!(text.split_once("; note").map(|(_, rest)| format!("note{rest}")).as_deref(), note, "{script:?}");
        }
    }
}

#[tokio::test(start_paused = true)]
async fn next_run_resolves_ownership_of_an_explicit_name() {
    for (response, owned) in [
        // Success proves ownership.
        ("create SUCCESS@orders\nget {}", "created orders"),
        // The name was already taken, so both requests fail.
        (
            "create FAILED@orders/AlreadyExists#taken\nstatus FAILED@orders/AlreadyExists#taken\n\
             create !AlreadyExistsException#taken",
            "nothing",
        ),
        // Cancelled before the handler began, so the existing resource is foreign.
        ("create CANCEL_COMPLETE@orders\nget {}\nget {}", "unowned orders"),
        // Cancelled and absent, so it is created again.
        (
            "create CANCEL_COMPLETE@orders\nget !ResourceNotFoundException\ncreate SUCCESS@orders\nget {}",
            "created orders",
        ),
    ] {
        let folder = tempfile::tempdir().unwrap();
        let harness = Harness::with_journal("create IN_PROGRESS@orders+60\nstatus IN_PROGRESS", folder.path());
        let cancellation = harness.cancellation.clone();
        tokio::spawn(async move {
            tokio::time::sleep(Duration::from_secs(1)).await;
            cancellation.cancel();
        });
        match harness.client.create(&operation(HOUR), &json!({"QueueName": "orders"}), &Outline::default()).await.0 {
            Err(CreateFailure::Nothing(error)) => assert!(error.kept && error.accepted, "{error:?}"),
            other => panic!("{other:?}"),
        }
        let tokens = harness.client_tokens();
        // The engine's Cancel, and the end of the process.
        harness.journal().settle_delivered();
        drop(harness);

        let next = Harness::with_journal(response, folder.path());
        assert_eq!(create(&next, HOUR).await.0, owned, "{response:?}");
        assert_eq!(next.client_tokens()[0], tokens[0], "{response:?}");
        next.calls();
    }
}

#[tokio::test(start_paused = true)]
async fn fetching_hook_results_preserves_the_error_code() {
    let harness = Harness::new("create FAILED/Throttling+1#slow down\nstatus FAILED\ncreate SUCCESS@q-1\nget {}", 25);
    assert_eq!(create(&harness, HOUR).await.0, "created q-1");
    let harness = Harness::new("create FAILED@orders/AlreadyExists#taken\nstatus FAILED", 25);
    let (owned, text) = create(&harness, HOUR).await;
    assert_eq!(
        (owned.as_str(), text.as_str()),
        ("unowned orders", "operation CREATE failed with \"AlreadyExists\": taken")
    );
    harness.calls();
}

#[tokio::test(start_paused = true)]
async fn known_failure_survives_a_later_interruption() {
    for (script, cancel) in [
        // Only the hook results are missing, so there is nothing to cancel.
        ("create FAILED/InvalidRequest#bad\nstatus ...", true),
        ("create FAILED/InvalidRequest#bad\nstatus ...", false),
        // A failure that would be retried, had the wait not ended.
        ("create FAILED/Throttling#bad\nstatus ...", true),
        ("create FAILED/Throttling#bad\nstatus ...", false),
    ] {
        let harness = Harness::new(script, 25);
        let cancellation = harness.cancellation.clone();
        if cancel {
            tokio::spawn(async move {
                tokio::time::sleep(Duration::from_secs(1)).await;
                cancellation.cancel();
            });
        }
        let (owned, text) = create(&harness, Duration::from_secs(5)).await;
        assert_eq!(owned, "nothing");
        assert!(text.starts_with("operation CREATE failed with ") && text.ends_with(": bad"), "{text}");
        assert!(harness.notices().is_empty(), "{:?}", harness.notices());
        assert_eq!(harness.calls(), "create status");
    }
}

#[tokio::test(start_paused = true)]
async fn unresponsive_engine_does_not_delay_cancellation() {
    let harness = Harness::with_unresponsive_engine("");
    let cancellation = harness.cancellation.clone();
    tokio::spawn(async move {
        tokio::time::sleep(Duration::from_secs(1)).await;
        cancellation.cancel();
    });
    harness.client.warn(super::script::URN, "careful").await;
    assert_eq!((harness.notices(), harness.seconds()), (vec!["careful".to_owned()], 1.0));
}

#[tokio::test(start_paused = true)]
async fn only_the_final_status_proves_ownership_of_an_explicit_name() {
    for (rest, cancel, expected) in [
        ("+60\nstatus FAILED/AlreadyExists\ncancel ok", true, "unowned orders"),
        ("+60\nstatus IN_PROGRESS@orders\ncancel ok", true, "unowned orders"),
        ("+60\nstatus ...\ncancel ...", true, "unowned orders"),
        ("+60\nstatus SUCCESS\ncancel ok", true, "partial orders"),
        ("+60\nstatus SUCCESS\nget {}", false, "created orders"),
        ("\nstatus FAILED/AccessDenied\nget {}", false, "unowned orders"),
        ("\nstatus !AccessDeniedException\nget {}", false, "unowned orders"),
        ("\nstatus IN_PROGRESS@orders\nstatus FAILED/InvalidRequest\nget {}", false, "unowned orders"),
    ] {
        assert_eq!(run_interrupted(&format!("create IN_PROGRESS@orders{rest}"), cancel).await.0, expected, "{rest:?}");
    }
}
