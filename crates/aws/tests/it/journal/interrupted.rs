//! Interrupted creates, and deletes of resources that are still being created.

use std::time::Duration;

use lifecycle::cloud::{CloudControl, RecordedCreate};

use super::{HOUR, create, desired, folder, is_kept, killed};
use crate::script::{Harness, URN, operation};

#[tokio::test(start_paused = true)]
async fn interrupted_create_is_resumed() {
    let folder = folder();
    let harness = Harness::with_journal("create IN_PROGRESS\nstatus ...\ncancel ok", folder.path());
    let cancellation = harness.cancellation.clone();
    tokio::spawn(async move {
        tokio::time::sleep(Duration::from_secs(5)).await;
        cancellation.cancel();
    });
    assert!(create(&harness, &desired()).await.contains("was canceled while it was running"));
    harness.journal().settle_delivered();
    let next = Harness::with_journal("create CANCEL_IN_PROGRESS\nstatus SUCCESS@q-1\nget {}", folder.path());
    assert_eq!(create(&next, &desired()).await, "created q-1");
    assert_eq!(next.client_tokens(), harness.client_tokens());
}

#[tokio::test(start_paused = true)]
async fn interrupted_create_stays_resumable_until_found() {
    // The engine has the identifier, but the service may not show the resource before the creation ends.
    for (script, cancel) in [
        ("create IN_PROGRESS@q-1\nstatus ...\ncancel !AccessDeniedException", true),
        ("create IN_PROGRESS@q-1\nstatus ...\ncancel ok\nget !ResourceNotFoundException", false),
        ("create IN_PROGRESS@q-1\nstatus !AccessDeniedException\nget ?", false),
    ] {
        let folder = folder();
        let harness = Harness::with_journal(script, folder.path());
        if cancel {
            let cancellation = harness.cancellation.clone();
            tokio::spawn(async move {
                tokio::time::sleep(Duration::from_secs(5)).await;
                cancellation.cancel();
            });
        }
        assert_eq!(create(&harness, &desired()).await, "partial q-1", "{script:?}");
        harness.journal().settle_delivered();
        harness.calls();
        drop(harness.client);
        let next = Harness::with_journal("create IN_PROGRESS@q-1\nstatus SUCCESS@q-1\nget {}", folder.path());
        assert_eq!(create(&next, &desired()).await, "created q-1");
        assert_eq!(next.client_tokens().len(), 1);
        // A call with the identifier settles the entry.
        next.journal().settle(URN, "q-1");
        assert!(!is_kept(folder.path()));
    }
}

#[tokio::test(start_paused = true)]
async fn delete_waits_for_a_pending_create() {
    for (script, waits) in [
        ("status IN_PROGRESS\nstatus IN_PROGRESS\nstatus SUCCESS\ndelete SUCCESS", true),
        ("status IN_PROGRESS\nstatus FAILED/InvalidRequest\ndelete !ResourceNotFoundException", true),
        ("status SUCCESS\ndelete SUCCESS", false),
        // The create's status is unavailable.
        ("status !RequestTokenNotFoundException\ndelete SUCCESS", false),
        ("status ?\ndelete SUCCESS", false),
    ] {
        let folder = folder();
        killed("create IN_PROGRESS@q-1\nstatus ...", folder.path()).await;
        let harness = Harness::with_journal(script, folder.path());
        harness.client.delete(&operation(HOUR), "q-1", RecordedCreate::default()).await.unwrap();
        let reported = "waiting for an interrupted create (request token r-1)";
        assert_eq!(harness.notices().iter().any(|notice| notice == reported), waits, "{script:?}");
        harness.calls();
    }

    // Cancel stops the wait, and nothing is deleted.
    let folder = folder();
    killed("create IN_PROGRESS@q-1\nstatus ...", folder.path()).await;
    let harness = Harness::with_journal("status IN_PROGRESS\nstatus ...", folder.path());
    let cancellation = harness.cancellation.clone();
    tokio::spawn(async move {
        tokio::time::sleep(Duration::from_secs(5)).await;
        cancellation.cancel();
    });
    let error = harness.client.delete(&operation(HOUR), "q-1", RecordedCreate::default()).await.unwrap_err();
    assert!(error.message.contains("operation DELETE was canceled before it started"), "{error}");
    assert_eq!((harness.seconds(), harness.calls().as_str()), (5.0, "status status"));

    // Another resource of that name is deleted at once.
    let next = Harness::with_journal("delete SUCCESS", folder.path());
    next.client.delete(&operation(HOUR), "q-0", RecordedCreate::default()).await.unwrap();
    next.calls();
}

#[tokio::test(start_paused = true)]
async fn a_resource_whose_creation_ended_with_already_exists_is_not_deleted() {
    for script in ["status FAILED/AlreadyExists", "status IN_PROGRESS\nstatus FAILED/AlreadyExists"] {
        let folder = folder();
        killed("create IN_PROGRESS@q\nstatus ...", folder.path()).await;
        let harness = Harness::with_journal(script, folder.path());
        harness.client.delete(&operation(HOUR), "q", RecordedCreate::default()).await.unwrap();
        assert!(!harness.calls().contains("delete"));
        assert!(harness.notices().pop().unwrap().contains("removed from the state but not deleted"));
    }
}
