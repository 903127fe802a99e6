//! Journal files that are corrupt, in use, or owned by another stack.

use std::fs;
use std::time::Duration;

use aws::journal::{Entry, Journal, Place};
use lifecycle::cloud::{CloudControl, CreateFailure, RecordedCreate};
use lifecycle::state::Outline;

use super::{HOUR, create, desired, files, folder, is_kept, killed};
use crate::script::{Harness, URN, operation};

#[tokio::test(start_paused = true)]
async fn unwritable_journal_does_not_promise_resumption() {
    let home = folder();
    let file = home.path().join("file");
    fs::write(&file, "no folder").unwrap();
    for (folder, kept) in [(home.path().join("folder"), true), (file.clone(), false), (file.join("below"), false)] {
        let harness = Harness::with_journal("create IN_PROGRESS\nstatus !AccessDeniedException", &folder);
        match harness.client.create(&operation(HOUR), &desired(), &Outline::default()).await.0 {
            Err(CreateFailure::Nothing(error)) => assert_eq!(error.kept, kept, "{folder:?}"),
            other => panic!("{other:?}"),
        }
        assert_eq!(harness.journal().can_resume(URN), kept);
    }
}

#[test]
fn clock_rollback_does_not_revive_entries() {
    let folder = folder();
    let at =
        |clock: fn() -> Duration| Journal::open(folder.path().to_owned(), &Place::default(), &Place::default(), clock);
    let entry = |token: &str| Entry::new(URN, "AWS::SQS::Queue", token, "{}", 1000);
    at(|| Duration::from_secs(1000)).begin(entry("first"));
    at(|| Duration::from_secs(500)).begin(entry("second"));
    let found = at(|| Duration::from_secs(501)).unfinished(URN).map(|entry| entry.client_token);
    assert_eq!(found.as_deref(), Some("second"));
}

#[tokio::test(start_paused = true)]
async fn unusable_journal_is_ignored() {
    let home = folder();
    let file = home.path().join("file");
    fs::write(&file, "no folder").unwrap();
    for folder in [file.join("below"), file.clone()] {
        let harness = Harness::with_journal("create IN_PROGRESS@q-1\nstatus SUCCESS\nget {}\ndelete SUCCESS", &folder);
        assert_eq!(create(&harness, &desired()).await, "created q-1");
        harness.journal().settle(URN, "q-1");
        harness.client.delete(&operation(HOUR), "q-1", RecordedCreate::default()).await.unwrap();
        assert!(harness.notices().is_empty(), "{:?}", harness.notices());
        harness.calls();
    }

    // Corrupt files.
    for text in ["", "{", "null", "\u{0}\u{1}", &"[".repeat(60_000), &"x".repeat(100_000)] {
        let folder = folder();
        killed("create IN_PROGRESS\nstatus ...", folder.path()).await;
        let entry = fs::read_dir(folder.path()).unwrap().next().unwrap().unwrap().path();
        fs::write(&entry, text).unwrap();
        let harness = Harness::with_journal("create SUCCESS@q-1\nget {}", folder.path());
        harness.journal().settle(URN, "q-1");
        assert_eq!(create(&harness, &desired()).await, "created q-1");
        assert!(harness.notices().is_empty(), "{:?}", harness.notices());
        // The journal recovers.
        harness.journal().settle(URN, "q-1");
        assert_eq!(files(folder.path()), 0);
    }

    // A truncated line does not affect the others.
    let folder = folder();
    let tokens = killed("create IN_PROGRESS\nstatus ...", folder.path()).await;
    let file = fs::read_dir(folder.path()).unwrap().next().unwrap().unwrap().path();
    let text = fs::read_to_string(&file).unwrap();
    fs::write(&file, &text[..text.len() - 9]).unwrap();
    let harness = Harness::with_journal("create SUCCESS@q-1\nget {}", folder.path());
    assert_eq!(create(&harness, &desired()).await, "created q-1");
    assert_eq!(harness.client_tokens(), tokens);
}

#[tokio::test(start_paused = true)]
async fn two_processes_do_not_lose_each_others_entries() {
    let folder = folder();
    // The provider outlives its killed engine.
    let orphan =
        Harness::with_journal("create IN_PROGRESS\nstatus IN_PROGRESS+60\nstatus SUCCESS@q-1\nget {}", folder.path());
    let next = async {
        tokio::time::sleep(Duration::from_secs(5)).await;
        let next = Harness::with_journal("create IN_PROGRESS\nstatus SUCCESS@q-1\nget {}", folder.path());
        assert_eq!(create(&next, &desired()).await, "created q-1");
        next
    };
    let wanted = desired();
    let (of_orphan, next) = tokio::join!(create(&orphan, &wanted), next);
    assert_eq!(of_orphan, "created q-1");
    assert_eq!(orphan.client_tokens(), next.client_tokens());
    // After a successful run, the orphaned process's file must not revive the entry.
    next.journal().settle(URN, "q-1");
    next.journal().settle_delivered();
    assert!(!is_kept(folder.path()));
    drop(next);
    assert!(!is_kept(folder.path()));
    drop(orphan);
    assert!(!is_kept(folder.path()));
}

#[tokio::test(start_paused = true)]
async fn same_named_stacks_do_not_share_entries() {
    const CREATED: &str = "create SUCCESS@q-2\nget {}";
    for (theirs, ours, picked_up) in [
        (Some("one"), Some("one"), true),
        // Two backends that the environment does not distinguish.
        (Some("one"), Some("two"), false),
        // Engines that do not send the provider ID.
        (None, Some("two"), true),
        (Some("one"), None, true),
    ] {
        let folder = folder();
        let first = Harness::of_stack("create IN_PROGRESS@q-1\nstatus ...", folder.path(), theirs);
        let ended = tokio::time::timeout(Duration::from_secs(300), create(&first, &desired())).await;
        assert!(ended.is_err());
        let token = first.client_tokens()[0].clone();
        drop(first);

        let other = Harness::of_stack(CREATED, folder.path(), ours);
        assert_eq!(create(&other, &desired()).await, "created q-2");
        assert_eq!(other.client_tokens() == [token.clone()], picked_up, "{theirs:?} {ours:?}");
        if picked_up {
            continue;
        }
        let reported = other.notices();
        assert!(
            reported[0].contains("under another provider resource: request token r-1, identifier q-1"),
            "{reported:?}"
        );
        // The entry is reported, but not as resumable by this stack.
        let entry = other.journal().entry_of_other_provider(URN).unwrap();
        assert!(other.journal().is_from_other_provider(&entry) && other.journal().unfinished(URN).is_none());
        // The first stack's entry survives the other's success and shutdown.
        other.journal().settle(URN, "q-1");
        other.journal().settle_delivered();
        drop(other);
        let again = Harness::of_stack("create SUCCESS@q-1\nget {}", folder.path(), theirs);
        assert_eq!(create(&again, &desired()).await, "created q-1");
        assert_eq!(again.client_tokens(), [token]);
        again.journal().settle_delivered();
        for identifier in ["q-1", "q-2"] {
            again.journal().settle(URN, identifier);
        }
        assert_eq!(files(folder.path()), 0);
    }
}

#[tokio::test(start_paused = true)]
async fn files_in_an_unknown_format_stay_until_they_expire() {
    for (known, unknown) in [("\"format\":1", "\"format\":999"), ("\"entry\"", "\"record\""), ("\"time\"", "\"at\"")] {
        let folder = folder();
        killed("create IN_PROGRESS\nstatus ...", folder.path()).await;
        let path = fs::read_dir(folder.path()).unwrap().next().unwrap().unwrap().path();
        let text = fs::read_to_string(&path).unwrap().replace(known, unknown);
        fs::write(&path, &text).unwrap();
        assert!(!is_kept(folder.path()));
        assert_eq!(fs::read_to_string(&path).unwrap(), text);
        Journal::open(folder.path().to_owned(), &Place::default(), &Place::default(), || {
            std::time::UNIX_EPOCH.elapsed().unwrap() + 36 * HOUR
        });
        assert_eq!(files(folder.path()), 0);
    }
}
