//! Resuming creates that a killed process left in the journal.

use std::fs;
use std::path::Path;
use std::time::Duration;

use aws::journal::{Journal, Place};
use lifecycle::cloud::{CloudControl, CreateFailure, RecordedCreate};
use lifecycle::state::Outline;
use serde_json::{Value as Json, json};
use tempfile::TempDir;

use crate::script::{FILES_PER_JOURNAL, Harness, URN, operation};

mod files;
mod interrupted;
mod other_inputs;

const HOUR: Duration = Duration::from_secs(3600);

fn folder() -> TempDir {
    tempfile::tempdir().unwrap()
}

fn desired() -> Json {
    json!({"QueueName": "q"})
}

/// Runs a create and summarizes the result.
async fn create(harness: &Harness, desired: &Json) -> String {
    match harness.client.create(&operation(HOUR), desired, &Outline::default()).await.0 {
        Ok(created) => format!("created {}", created.identifier),
        Err(CreateFailure::Nothing(error)) => format!("nothing: {}", error.message.lines().next().unwrap()),
        Err(CreateFailure::Partial { identifier, .. }) => format!("partial {identifier}"),
    }
}

/// Runs a create until `script` hangs, then simulates a kill. Returns the client tokens.
async fn killed(script: &str, folder: &Path) -> Vec<String> {
    let harness = Harness::with_journal(script, folder);
    let ended = tokio::time::timeout(Duration::from_secs(300), create(&harness, &desired())).await;
    assert!(ended.is_err(), "the script {script:?} did not hang");
    harness.calls();
    harness.client_tokens()
}

/// Whether the next process would find the create in the journal.
fn is_kept(folder: &Path) -> bool {
    Journal::open(folder.to_owned(), &Place::default(), &Place::default(), || Duration::from_secs(1_000_000))
        .unfinished(URN)
        .is_some()
}

/// Counts the journal files.
fn files(folder: &Path) -> usize {
    fs::read_dir(folder).map_or(0, Iterator::count)
}

#[tokio::test(start_paused = true)]
async fn killed_create_is_resumed() {
    for first in [
        "create ...",
        "create IN_PROGRESS\nstatus ...",
        "create IN_PROGRESS@q-1\nstatus IN_PROGRESS\nstatus ...",
        "create SUCCESS@q-1\nget ...",
        // The token of the last attempt counts.
        "create FAILED/Throttling+1\nstatus FAILED/Throttling+1\ncreate IN_PROGRESS\nstatus ...",
    ] {
        let folder = folder();
        let tokens = killed(first, folder.path()).await;
        let harness = Harness::with_journal("create IN_PROGRESS@q-1\nstatus SUCCESS\nget {}", folder.path());
        assert_eq!(create(&harness, &desired()).await, "created q-1", "{first:?}");
        assert_eq!(harness.client_tokens(), tokens[tokens.len() - 1..], "{first:?}");

        let notice = &harness.notices()[0];
        let start = "resuming a create that was interrupted at 1970-01-12T13:46:40Z";
        let token = if first.contains("\nstatus ...") || first.contains("get") { " (request token r-1)" } else { "" };
        assert_eq!(*notice, format!("{start}{token}"), "{first:?}");
        harness.calls();

        // Once it is answered, the entry is not resumed, and a call that carries its identifier removes it.
        assert!(!is_kept(folder.path()));
        harness.journal().settle(URN, "q-0");
        assert!(files(folder.path()) > 0);
        harness.journal().settle(URN, "q-1");
        assert_eq!(files(folder.path()), 0);

        let fresh = Harness::with_journal("create SUCCESS@q-1\nget {}", folder.path());
        assert_eq!(create(&fresh, &desired()).await, "created q-1");
        assert_ne!(fresh.client_tokens(), harness.client_tokens());
    }
}

#[tokio::test(start_paused = true)]
async fn resume_depends_on_the_earlier_outcome() {
    let gone = "get !ResourceNotFoundException\n";
    let recreate = "create SUCCESS@q-2\nget {}";
    for (second, expected, requests) in [
        ("create SUCCESS@q-1\nget {}".to_owned(), "created q-1", 1),
        // Its resource was deleted meanwhile.
        (format!("create SUCCESS@q-1\n{}{recreate}", gone.repeat(5)), "created q-2", 2),
        // It failed and left nothing.
        (
            format!("create FAILED/InvalidRequest#bad\nstatus FAILED/InvalidRequest#bad\n{recreate}"),
            "created q-2",
            2,
        ),
        (
            format!("create IN_PROGRESS@q-1\nstatus FAILED/InvalidRequest#bad\n{gone}{recreate}"),
            "created q-2",
            2,
        ),
        // It collided, and so does the new request.
        (
            "create FAILED@q/AlreadyExists#taken\nstatus FAILED@q/AlreadyExists#taken\ncreate !AlreadyExistsException#taken"
                .to_owned(),
            "nothing: CreateResource failed with \"AlreadyExistsException\": taken",
            2,
        ),
        // It failed after creating the resource.
        (
            "create FAILED@q-1/NotStabilized#slow\nstatus FAILED@q-1/NotStabilized#slow\nget {}".to_owned(),
            "partial q-1",
            1,
        ),
        // It was cancelled.
        ("create CANCEL_COMPLETE@q-1\nget {}\nget {}".to_owned(), "partial q-1", 1),
        (format!("create CANCEL_COMPLETE@q-1\n{gone}{recreate}"), "created q-2", 2),
        (format!("create CANCEL_IN_PROGRESS\nstatus CANCEL_COMPLETE\n{recreate}"), "created q-2", 2),
        // It fails with a retryable error.
        (format!("create FAILED/Throttling+1\nstatus FAILED/Throttling+1\n{recreate}"), "created q-2", 2),
        // Its inputs differed, and the conflict error has its token.
        (
            "create !ClientTokenConflictException#names r-1\nstatus SUCCESS@q-1\nget {}".to_owned(),
            "created q-1",
            1,
        ),
        // Without the token, warn and submit a new request.
        (
            format!("create !ClientTokenConflictException#taken\nrequests none\nstatus SUCCESS@q-1\nget {{}}\n{recreate}"),
            "created q-2",
            2,
        ),
    ] {
        let folder = folder();
        let tokens = killed("create IN_PROGRESS\nstatus ...", folder.path()).await;

        let harness = Harness::with_journal(&second, folder.path());
        assert_eq!(create(&harness, &desired()).await, expected, "{second:?}");
        assert_eq!((harness.distinct_tokens(), &harness.client_tokens()[0]), (requests, &tokens[0]), "{second:?}");
        harness.calls();
    }
}

#[tokio::test(start_paused = true)]
async fn rejected_resume_keeps_the_entry() {
    let folder = folder();
    let tokens = killed("create IN_PROGRESS\nstatus ...", folder.path()).await;
    for rejection in ["create !AccessDeniedException#no", "create ?"] {
        let harness = Harness::with_journal(rejection, folder.path());
        assert!(create(&harness, &desired()).await.starts_with("nothing: "));
        assert_eq!(harness.client_tokens(), tokens);
    }
    let harness = Harness::with_journal("create SUCCESS@q-1\nget {}", folder.path());
    assert_eq!(create(&harness, &desired()).await, "created q-1");
    assert_eq!(harness.client_tokens(), tokens);
}

#[tokio::test(start_paused = true)]
async fn entry_persists_while_the_resource_may_exist() {
    for (script, kept) in [
        // Rejected or permanently failed.
        ("create !ValidationException#bad", false),
        ("create FAILED/InvalidRequest#bad\nstatus FAILED/InvalidRequest#bad", false),
        ("create IN_PROGRESS@q\nstatus FAILED/AlreadyExists#taken", false),
        ("create CANCEL_COMPLETE", false),
        // No response, or an ambiguous one.
        ("create ?", true),
        ("create IN_PROGRESS\nstatus !AccessDeniedException", true),
        ("create IN_PROGRESS\nstatus WEIRD", true),
        ("create SUCCESS", true),
        // Fully or partly created, but the engine may not have saved it.
        ("create SUCCESS@q-1\nget {}", true),
        ("create IN_PROGRESS@q-1\nstatus FAILED/NotStabilized\nget {}", true),
    ] {
        let folder = folder();
        let harness = Harness::with_journal(script, folder.path());
        create(&harness, &desired()).await;
        harness.calls();
        // Completed creates stay on file but are not resumed, even if the process is killed now.
        let reported = script.contains("get") && !script.contains("...");
        assert_eq!(is_kept(folder.path()), kept && !reported, "{script:?}");
        drop(harness);
        assert_eq!(is_kept(folder.path()), kept && !reported, "{script:?}");
        assert_eq!(files(folder.path()), usize::from(kept) * FILES_PER_JOURNAL, "{script:?}");
    }
}

#[tokio::test(start_paused = true)]
async fn abandoned_create_is_reported() {
    let folder = folder();
    killed("create IN_PROGRESS@q-1\nstatus ...", folder.path()).await;
    let forsaken =
        |harness: &Harness| harness.journal().abandoned().into_iter().map(|entry| entry.urn).collect::<Vec<_>>();
    // Another resource of the stack (it was renamed), and another stack.
    for (urn, named) in [
        ("urn:pulumi:dev::p::aws-native:sqs:Queue::r", true),
        ("urn:pulumi:dev::p::pulumi:providers:aws-native::default", true),
        ("urn:pulumi:prod::p::aws-native:sqs:Queue::q", false),
        ("nonsense", false),
    ] {
        let harness = Harness::with_journal("", folder.path());
        assert!(forsaken(&harness).is_empty());
        harness.journal().infer_stack(urn);
        harness.journal().settle_delivered();
        assert_eq!(forsaken(&harness), if named { vec![URN] } else { vec![] }, "{urn}");
    }
    // A repeated create claims the entry, whatever its outcome.
    for script in ["create SUCCESS@q-1\nget {}", "create IN_PROGRESS@q-1\nstatus !AccessDeniedException\nget {}"] {
        let harness = Harness::with_journal(script, folder.path());
        harness.journal().infer_stack(URN);
        create(&harness, &desired()).await;
        assert!(forsaken(&harness).is_empty());
    }
}

#[tokio::test(start_paused = true)]
async fn forced_replacement_does_not_delete_the_resumed_resource() {
    let folder = folder();
    // The state has the resource although its entry is open, as after an import.
    killed("create IN_PROGRESS@q-1\nstatus ...", folder.path()).await;
    // `pulumi up --replace` calls Create without mentioning the old resource, then deletes the old one.
    let harness = Harness::with_journal("create SUCCESS@q-1\nget {}", folder.path());
    assert_eq!(create(&harness, &desired()).await, "created q-1");
    harness.client.delete(&operation(HOUR), "q-1", RecordedCreate::default()).await.unwrap();
    assert_eq!(harness.calls(), "create get");
    let notice = harness.notices().pop().unwrap();
    assert!(
        notice.contains("recovered it from an interrupted create; run the command again to replace it"),
        "{notice}"
    );
    // Another resource of that name is deleted normally, as is this one in the next process.
    let next = Harness::with_journal("delete SUCCESS\ndelete SUCCESS", folder.path());
    next.client.delete(&operation(HOUR), "q-0", RecordedCreate::default()).await.unwrap();
    next.client.delete(&operation(HOUR), "q-1", RecordedCreate::default()).await.unwrap();
    assert_eq!(next.calls(), "delete delete");
}

#[tokio::test(start_paused = true)]
async fn an_answered_create_is_not_resumed() {
    let folder = folder();
    let harness = Harness::with_journal(&"create SUCCESS@q-1\nget {}\n".repeat(3), folder.path());
    for _ in 0..2 {
        assert_eq!(create(&harness, &desired()).await, "created q-1");
    }
    assert_eq!(harness.distinct_tokens(), 2);
    // The same holds for another engine that attaches to this process.
    harness.journal().reopen(None);
    create(&harness, &desired()).await;
    assert_eq!(harness.distinct_tokens(), 3);
    harness.calls();
}
