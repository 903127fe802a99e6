//! Identifiers survive retries and interruptions. Uses a virtual clock.

use std::time::Duration;

use lifecycle::inputs::{CheckedName, NameOrigin};

use super::ownership::create;
use super::script::{HOUR, Harness};

#[tokio::test(start_paused = true)]
async fn an_identifier_of_an_earlier_attempt_is_not_lost() {
    let named = "create IN_PROGRESS@a\nstatus FAILED/Throttling+1#slow down\nget !ResourceNotFoundException\n";
    for (script, canceled_after, owned, text) in [
        // Canceled during the backoff after a second attempt that returned no identifier.
        (
            "create !ConcurrentOperationException#busy\nrequests none\ncreate FAILED/Throttling+60\nstatus FAILED/Throttling+60",
            None,
            "nothing",
            "operation CREATE failed with \"Throttling\": AWS returned no error message",
        ),
        (
            "create FAILED/Throttling+60#slow down\nstatus FAILED/Throttling+60#slow down",
            Some(10),
            "partial a",
            "operation CREATE failed with \"Throttling\": slow down",
        ),
        // Timed out during that backoff.
        (
            "create FAILED/Throttling+60#slow down\nstatus FAILED/Throttling+60#slow down\nget {}",
            None,
            "partial a",
            "operation CREATE failed with \"Throttling\": slow down",
        ),
        // Canceled while the second attempt is pending.
        (
            "create ...",
            Some(10),
            "partial a",
            "operation CREATE was canceled while it was running; it may still finish",
        ),
        // The second attempt fails permanently, without and with an identifier.
        (
            "create FAILED/InvalidRequest#bad\nstatus FAILED/InvalidRequest#bad\nget {}",
            None,
            "partial a",
            "operation CREATE failed with \"InvalidRequest\": bad",
        ),
        (
            "create IN_PROGRESS@b\nstatus FAILED/NotStabilized#slow\nget {}",
            None,
            "partial b",
            "operation CREATE failed with \"NotStabilized\": slow; note: an earlier attempt failed after \
             reporting a, which may have been created",
        ),
        // A collision records no state, but the error mentions the identifier.
        (
            "create !AlreadyExistsException#taken",
            None,
            "nothing",
            "CreateResource failed with \"AlreadyExistsException\": taken; note: an earlier attempt failed after \
             reporting a, which may have been created",
        ),
    ] {
        let first = if script.starts_with("create !Concurrent") { "" } else { named };
        let harness = Harness::new(&format!("{first}{script}"), 25);
        if let Some(seconds) = canceled_after {
            let cancellation = harness.cancellation.clone();
            tokio::spawn(async move {
                tokio::time::sleep(Duration::from_secs(seconds)).await;
                cancellation.cancel();
            });
        }

        assert_eq!(create(&harness, Duration::from_secs(30)).await, (owned.to_owned(), text.to_owned()), "{script:?}");
        harness.calls();
    }
}

#[tokio::test(start_paused = true)]
async fn a_throttled_create_is_not_repeated_if_its_resource_exists() {
    let throttled = |name: &str| format!("create IN_PROGRESS@{name}\nstatus FAILED/Throttling+1\n");
    let harness = Harness::new(&format!("{}get {{}}\nget {{}}", throttled("a")), 25);
    assert_eq!(create(&harness, HOUR).await.0, "partial a");
    harness.calls();
    // A stale read lets the retry collide with the first attempt, whose random name nothing else has.
    let rest = "get !ResourceNotFoundException\ncreate !AlreadyExistsException#taken\nget {}";
    let folder = tempfile::tempdir().unwrap();
    let harness = Harness::with_journal(&format!("{}{rest}", throttled("q-0a1b2c3")), folder.path());
    let name =
        CheckedName { property: "queueName".to_owned(), name: "q-0a1b2c3".into(), origin: NameOrigin::Generated };
    harness.records.steps.with(super::script::URN, |step| step.name = Some(name));
    assert_eq!(create(&harness, HOUR).await.0, "partial q-0a1b2c3");
    harness.calls();
}

#[tokio::test(start_paused = true)]
async fn success_under_another_identifier_is_reported() {
    let named = "create IN_PROGRESS@a\nstatus FAILED/Throttling+1\nget !ResourceNotFoundException\n";
    for (last, warned) in [("create SUCCESS@b\nget {}", true), ("create SUCCESS@a\nget {}", false)] {
        let harness = Harness::new(&format!("{named}{named}{last}"), 25);
        assert!(create(&harness, HOUR).await.0.starts_with("created"));
        let text =
            "a failed create attempt may have left a behind; check in AWS and delete it if that attempt created it";
        assert_eq!(harness.notices().iter().any(|notice| notice == text), warned, "{:?}", harness.notices());
        harness.calls();
    }
}

#[tokio::test(start_paused = true)]
async fn both_identifiers_of_one_request_are_reported() {
    let two = "create IN_PROGRESS@a\nstatus IN_PROGRESS@b\n";
    let before = "AWS previously reported the identifier a; check for a duplicate resource";
    for (last, owned, text) in [
        ("status FAILED/NotStabilized#slow\nget {}", "partial b", "failed with \"NotStabilized\": slow"),
        ("status CANCEL_COMPLETE\nget {}", "partial b", "was canceled in AWS"),
        ("status !AccessDeniedException\nget {}", "partial b", "getting resource request status"),
        // A collision records no state, but the error mentions the earlier identifier.
        ("status FAILED/AlreadyExists#taken", "unowned b", "failed with \"AlreadyExists\": taken"),
        (
            "status FAILED@c/InvalidRequest#bad\nget !ResourceNotFoundException",
            "nothing",
            "failed with \"InvalidRequest\": bad",
        ),
    ] {
        let harness = Harness::new(&format!("{two}{last}"), 25);
        let (found, warnings) = create(&harness, HOUR).await;
        assert_eq!(found, owned, "{last:?}: {warnings}");
        assert!(warnings.contains(text), "{warnings}");
        let before =
            if last.contains("@c") { before.replace("identifier a;", "identifier a, b;") } else { before.to_owned() };
        assert!(warnings.contains(&before), "{warnings}");
        harness.calls();
    }

    for (script, reported) in [
        (format!("{two}status SUCCESS@b\nget {{}}"), Some("a")),
        (format!("{two}status SUCCESS\nget {{}}"), Some("a")),
        // The same resource, identified by its ARN.
        ("create IN_PROGRESS@orders\nstatus SUCCESS@arn:aws:sqs:eu-west-1:1:orders\nget {}".to_owned(), None),
        ("create IN_PROGRESS@orders\nstatus SUCCESS@orders|x\nget {}".to_owned(), None),
        ("create IN_PROGRESS@a\nstatus SUCCESS@a\nget {}".to_owned(), None),
        // A first attempt that was throttled.
        (
            "create IN_PROGRESS@a\nstatus IN_PROGRESS@c\nstatus FAILED/Throttling+1\nget !ResourceNotFoundException\n\
             create SUCCESS@c\nget {}"
                .to_owned(),
            Some("a"),
        ),
    ] {
        let harness = Harness::new(&script, 25);
        assert!(create(&harness, HOUR).await.0.starts_with("created"), "{script:?}");
        let notice = |name: &str| {
            harness.notices().iter().any(|notice| notice.contains(&format!("reported the identifier {name} before")))
        };
        assert_eq!(reported.is_some_and(notice), reported.is_some(), "{script:?}: {:?}", harness.notices());
        assert!(reported.is_some() || harness.notices().is_empty(), "{script:?}: {:?}", harness.notices());
        harness.calls();
    }
}
