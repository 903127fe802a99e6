//! Polling, retries, cancellation and partial failures. Uses a virtual clock.

use std::time::Duration;

use lifecycle::cloud::{CloudControl, CloudErrorKind, CreateFailure, RecordedCreate};
use lifecycle::state::Outline;
use serde_json::json;

use super::script::{Harness, operation};

const HOUR: Duration = Duration::from_secs(3600);

/// Runs a create and summarizes the result.
async fn create(harness: &Harness, deadline: Duration) -> String {
    match harness.client.create(&operation(deadline), &json!({"QueueName": "q"}), &Outline::default()).await.0 {
        Ok(created) => format!("created {} {}", created.identifier, created.model),
        Err(CreateFailure::Nothing(error)) => format!("nothing: {}", first_line(&error.message)),
        Err(CreateFailure::Partial { identifier, model, error }) => {
            let model = model.map_or_else(|| "-".to_owned(), |model| model.to_string());
            format!("partial {identifier} {model}: {}", first_line(&error.message))
        }
    }
}

pub(super) fn first_line(text: &str) -> &str {
    text.lines().next().unwrap_or_default()
}

#[tokio::test(start_paused = true)]
async fn create_outcomes() {
    for (script, calls, expected) in [
        ("create IN_PROGRESS@q-1\nstatus SUCCESS\nget {\"A\":1}", "create status get", "created q-1 {\"A\":1}"),
        // Eventual consistency: the resource appears within seconds.
        (
            "create SUCCESS@q-1\nget !ResourceNotFoundException\nget !ResourceNotFoundException\nget {}",
            "create get get get",
            "created q-1 {}",
        ),
        // A collision owns nothing and reads nothing.
        (
            "create IN_PROGRESS\nstatus FAILED@orders/AlreadyExists#taken",
            "create status",
            "nothing: operation CREATE failed with \"AlreadyExists\": taken",
        ),
        (
            "create !AlreadyExistsException#taken",
            "create",
            "nothing: CreateResource failed with \"AlreadyExistsException\": taken",
        ),
        // A resource that exists after a failure is recorded.
        (
            "create IN_PROGRESS@q-1\nstatus FAILED/NotStabilized#slow\nget {\"A\":1}",
            "create status get",
            "partial q-1 {\"A\":1}: operation CREATE failed with \"NotStabilized\": slow",
        ),
        (
            "create IN_PROGRESS@q-1\nstatus FAILED/NotStabilized#slow\nget ?",
            "create status get",
            "partial q-1 -: operation CREATE failed with \"NotStabilized\": slow",
        ),
        (
            "create IN_PROGRESS@q-1\nstatus FAILED/InvalidRequest#bad\nget !ResourceNotFoundException",
            "create status get",
            "nothing: operation CREATE failed with \"InvalidRequest\": bad",
        ),
        // A resource that cannot be read is not lost.
        (
            "create SUCCESS@q-1\nget !AccessDeniedException#no",
            "create get",
            "partial q-1 -: reading resource state: GetResource failed with \"AccessDeniedException\": no",
        ),
        // An immediate failure is polled once for hook results.
        (
            "create FAILED/GeneralServiceException#blocked\nstatus FAILED/GeneralServiceException#hook",
            "create status",
            "nothing: operation CREATE failed with \"GeneralServiceException\": hook. Hook failures: HookName: Acme::Guard, \
             HookArn: , HookVersion: , Time: N/A, HookMessage: , InvocationPoint: , FailureMode: , HookStatus: HOOK_FAILED",
        ),
        // Malformed responses.
        ("create SUCCESS", "create", "nothing: received nil identifier while awaiting completion"),
        (
            "create IN_PROGRESS@q-1\nstatus WEIRD\nget ?",
            "create status get",
            "partial q-1 -: unknown status \"WEIRD\": the outcome of the operation is unknown",
        ),
        (
            "create SUCCESS@q-1\nget <html>",
            "create get",
            "partial q-1 -: invalid GetResource response: the resource's properties are not valid JSON (expected \
             value at line 1 column 1)",
        ),
        // Canceled by another client.
        (
            "create IN_PROGRESS@q-1\nstatus CANCEL_IN_PROGRESS\nstatus CANCEL_COMPLETE\nget {}",
            "create status status get",
            "partial q-1 {}: operation CREATE was canceled in AWS; changes made so far were not rolled back",
        ),
        // A briefly unknown token is retried; a permanently unknown one fails.
        (
            "create IN_PROGRESS@q-1\nstatus !RequestTokenNotFoundException\nstatus !RequestTokenNotFoundException\nstatus SUCCESS\nget {}",
            "create status status status get",
            "created q-1 {}",
        ),
        (
            "create IN_PROGRESS@q-1\nstatus !RequestTokenNotFoundException\nstatus !RequestTokenNotFoundException\nstatus !RequestTokenNotFoundException\nget {}",
            "create status status status get",
            "partial q-1 {}: getting resource request status: GetResourceRequestStatus failed with \"RequestTokenNotFoundException\": no",
        ),
        // A failed poll is retried.
        ("create IN_PROGRESS@q-1\nstatus ?\nstatus SUCCESS\nget {}", "create status status get", "created q-1 {}"),
        (
            "create IN_PROGRESS@q-1\nstatus !AccessDeniedException#no\nget {}",
            "create status get",
            "partial q-1 {}: getting resource request status: GetResourceRequestStatus failed with \"AccessDeniedException\": no",
        ),
    ] {
        let harness = Harness::new(script, 25);
        assert_eq!(create(&harness, HOUR).await, expected, "script {script:?}");
        assert_eq!(harness.calls(), calls, "script {script:?}");
    }
}

#[tokio::test(start_paused = true)]
async fn a_resource_that_cannot_be_read_yet_is_not_lost() {
    let absent = "get !ResourceNotFoundException\n";
    for count in 1..5 {
        let harness = Harness::new(&format!("create SUCCESS@rtbassoc-1\n{}get {{}}", absent.repeat(count)), 25);
        assert_eq!(create(&harness, HOUR).await, "created rtbassoc-1 {}", "{count} times");
        assert!(harness.notices().len() <= 1, "{:?}", harness.notices());
        harness.calls();
    }
    // If it never becomes readable, the error carries the identifier.
    let harness = Harness::new(&format!("create SUCCESS@rtbassoc-1\n{}", absent.repeat(5)), 25);
    let reported = create(&harness, HOUR).await;
    assert!(reported.starts_with("partial rtbassoc-1 -: reading resource state: "), "{reported}");
    assert!(harness.seconds() < 60.0, "took {} s", harness.seconds());
    harness.calls();
}

#[tokio::test(start_paused = true)]
async fn throttled_operations_are_submitted_again_with_new_tokens() {
    let throttled = "create IN_PROGRESS\nstatus FAILED/Throttling+1#Rate exceeded\n";
    let harness = Harness::new(&format!("{throttled}{throttled}{throttled}create SUCCESS@q-1\nget {{}}"), 25);
    assert_eq!(create(&harness, HOUR).await, "created q-1 {}");
    assert_eq!(harness.calls(), "create status create status create status create get");
    assert_eq!(harness.distinct_tokens(), 4);
    assert_eq!(harness.notices()[0], "Rate exceeded (Throttling); retrying for up to 24 more attempts");
    assert_eq!(harness.notices().len(), 3);
}

/// If the failure has an identifier, a retry could create a duplicate.
#[tokio::test(start_paused = true)]
async fn transient_failure_is_retried_unless_a_resource_was_created() {
    const TRANSIENT: [&str; 6] = [
        "ServiceInternalError+1",
        "ServiceTimeout+1",
        "NetworkFailure+1",
        "GeneralServiceException+1#Slow down (Service: S3, Status Code: 503)",
        "InternalFailure+1#Connection reset",
        "InvalidRequest+1#Rate exceeded",
    ];

    for failure in TRANSIENT {
        let failed = |name: &str| format!("create IN_PROGRESS{name}\nstatus FAILED{name}/{failure}\n");
        let made = "create SUCCESS@q-1\nget {}";
        for (script, expected, tokens) in [
            (format!("{}{made}", failed("")), "created q-1 {}", 2),
            // An explicit name cannot be duplicated.
            (
                format!("{}get !ResourceNotFoundException\n{}", failed("@q"), made.replace("q-1", "q")),
                "created q {}",
                2,
            ),
            (format!("{}get {{}}\nget {{}}", failed("@q")), "nothing: operation CREATE failed", 1),
            (format!("{}get ?\nget ?", failed("@q")), "nothing: operation CREATE failed", 1),
            // The resource exists, or may not be visible yet.
            (format!("{}get {{}}", failed("@q-1")), "partial q-1 {}: operation CREATE failed", 1),
            (format!("{}get ?", failed("@q-1")), "partial q-1 -: operation CREATE failed", 1),
        ] {
            let harness = Harness::new(&script, 25);
            let found = create(&harness, HOUR).await;
            assert!(found.starts_with(expected), "script {script:?}: {found}");
            assert_eq!(harness.distinct_tokens(), tokens, "script {script:?}");
            harness.calls();
        }

        for (script, expected) in [
            (format!("delete IN_PROGRESS\nstatus FAILED/{failure}\ndelete SUCCESS"), true),
            (format!("delete IN_PROGRESS\nstatus FAILED/{failure}\ndelete IN_PROGRESS\nstatus FAILED/NotFound"), true),
            (format!("delete IN_PROGRESS\nstatus FAILED/{failure}\ndelete !AccessDeniedException\nget {{}}"), false),
        ] {
            let harness = Harness::new(&script, 25);
            let found = harness.client.delete(&operation(HOUR), "q-1", RecordedCreate::default()).await;
            assert_eq!(found.is_ok(), expected, "script {script:?}");
            assert_eq!(harness.distinct_tokens(), 2, "script {script:?}");
            harness.calls();
        }
    }
}

#[tokio::test(start_paused = true)]
async fn attempts_are_counted() {
    let throttled = "create FAILED/Throttling+1\nstatus FAILED/Throttling+1\n";
    let harness = Harness::new(&throttled.repeat(2), 2);
    assert!(create(&harness, HOUR).await.starts_with("nothing: operation CREATE failed with \"Throttling\""));
    assert_eq!(harness.calls(), "create status create status");
}

#[tokio::test(start_paused = true)]
async fn completion_is_detected_promptly() {
    // Completion at 4 s is detected before 4.5 s.
    let harness = Harness::new(
        &format!("create IN_PROGRESS@a\n{}status SUCCESS\nget {{}}", "status IN_PROGRESS\n".repeat(7)),
        25,
    );
    assert_eq!(create(&harness, HOUR).await, "created a {}");
    assert!((4.0..4.5).contains(&harness.seconds()), "took {} s", harness.seconds());
}

#[tokio::test(start_paused = true)]
async fn a_deadline_ends_the_wait_and_cancels_the_request() {
    let harness = Harness::new(
        "create IN_PROGRESS@q-1\nstatus IN_PROGRESS\nstatus IN_PROGRESS+2\ncancel ok\nget !AccessDeniedException",
        25,
    );
    assert_eq!(
        create(&harness, Duration::from_secs(2)).await,
        "partial q-1 -: operation CREATE did not finish within 2 s (last status IN_PROGRESS); it may still finish"
    );
    assert_eq!(harness.calls(), "create status status cancel get");
    assert!(harness.seconds() < 3.0, "took {} s", harness.seconds());
}

/// A 2 s deadline, plus 5 s in total for cleanup calls that hang.
#[tokio::test(start_paused = true)]
async fn cleanup_after_the_deadline_shares_one_timeout() {
    let deadline = operation(Duration::from_secs(2));
    for (script, ends_at) in [
        ("create IN_PROGRESS@q-1+60\ncancel ...\nget ...", 7.0),
        ("create IN_PROGRESS@q-1+60\ncancel ok\nget ...", 7.0),
        ("create IN_PROGRESS@q-1+60\ncancel ...\nget {}", 7.0),
        ("create IN_PROGRESS+60\ncancel ...", 7.0),
        ("create IN_PROGRESS+60\ncancel ok", 2.0),
        ("update IN_PROGRESS+60\ncancel ...\nget ...", 7.0),
        ("update IN_PROGRESS+60\ncancel ok\nget {}", 2.0),
        ("delete IN_PROGRESS+60\ncancel ...", 7.0),
    ] {
        let harness = Harness::new(script, 25);
        let message = match script.split(' ').next().unwrap() {
            "create" => match harness
                .client
                .create(&deadline, &json!({"QueueName": "q"}), &Outline::default())
                .await
                .0
                .unwrap_err()
            {
                CreateFailure::Nothing(error) | CreateFailure::Partial { error, .. } => error.message,
            },
            "update" => harness.client.update(&deadline, "q", &json!([])).await.unwrap_err().error.message,
            _ => harness.client.delete(&deadline, "q", RecordedCreate::default()).await.unwrap_err().message,
        };
        assert!(message.contains("did not finish within 2 s"), "script {script:?}: {message}");
        assert!((harness.seconds() - ends_at).abs() < 0.1, "script {script:?}: {} s", harness.seconds());
        harness.calls();
    }
}

#[tokio::test(start_paused = true)]
async fn cancel_ends_every_wait_within_a_second_and_keeps_the_identifier() {
    for (script, expected) in [
        // In a pause between polls.
        (
            "create IN_PROGRESS@q-1+60\ncancel ok",
            "partial q-1 -: operation CREATE was canceled while it was running; it may still finish",
        ),
        // During a hung poll, with a cancel request that also hangs.
        (
            "create IN_PROGRESS@q-1\nstatus ...\ncancel ...",
            "partial q-1 -: operation CREATE was canceled while it was running; it may still finish",
        ),
        // Before anything is known.
        ("create ...", "nothing: operation CREATE was canceled while it was running; it may still finish"),
        // In the pause before a new request.
        (
            "create IN_PROGRESS\nstatus FAILED/Throttling+60",
            "nothing: operation CREATE failed with \"Throttling\": AWS returned no error message",
        ),
        // While reading back.
        ("create SUCCESS@q-1\nget ...", "partial q-1 -: reading resource state: GetResource was canceled"),
    ] {
        let harness = Harness::new(script, 25);
        let cancellation = harness.cancellation.clone();
        tokio::spawn(async move {
            tokio::time::sleep(Duration::from_millis(5_000)).await;
            cancellation.cancel();
        });

        assert_eq!(create(&harness, HOUR).await, expected, "script {script:?}");
        let late = harness.seconds() - 5.0;
        assert!(late < 1.0, "script {script:?}: {late} s after the cancellation");
        harness.calls();
    }
}

#[tokio::test(start_paused = true)]
async fn a_canceled_provider_starts_nothing() {
    let harness = Harness::new("", 25);
    harness.cancellation.cancel();
    assert_eq!(create(&harness, HOUR).await, "nothing: operation CREATE was canceled before it started");
    let read = harness.client.read(&operation(HOUR), "q-1").await;
    assert_eq!(read.map_err(|error| error.kind), Err(CloudErrorKind::Canceled));
    harness.calls();
}

#[tokio::test(start_paused = true)]
async fn retries_while_a_new_role_propagates() {
    let unknown = "create IN_PROGRESS\nstatus FAILED/InvalidRequest+40#The role defined for the function cannot be assumed by Lambda\n";
    let harness = Harness::new(&format!("{unknown}create SUCCESS@q-1\nget {{}}"), 25);
    assert_eq!(create(&harness, HOUR).await, "created q-1 {}");
    harness.calls();
    // Also if the failure has the identifier of a resource that was not created.
    let named = "create IN_PROGRESS@q-1\nstatus FAILED@q-1/InvalidRequest+1#The role cannot be assumed by Lambda.\nget !ResourceNotFoundException\n";
    let harness = Harness::new(&format!("{named}create SUCCESS@q-1\nget {{}}"), 25);
    assert_eq!(create(&harness, HOUR).await, "created q-1 {}");
    assert_eq!(harness.distinct_tokens(), 2);
    harness.calls();
    // An update that switches to a new role fails the same way.
    let harness = Harness::new(
        "update IN_PROGRESS\nstatus FAILED/InvalidRequest+1#The role defined for the function cannot be assumed by Lambda.\nupdate SUCCESS\nget {}",
        25,
    );
    harness.client.update(&operation(HOUR), "q-1", &json!([])).await.unwrap();
    harness.calls();
    // Retries are bounded.
    let harness = Harness::new(&unknown.repeat(18), 25);
    assert!(create(&harness, HOUR).await.contains("cannot be assumed"));
    assert!(harness.seconds() < 91.0, "took {} s", harness.seconds());
}

#[tokio::test(start_paused = true)]
async fn failure_reports_whether_a_resource_may_remain() {
    for (script, expected) in [
        // Rejected: nothing happened.
        ("create !ValidationException#bad", false),
        // A failure that owns nothing.
        ("create IN_PROGRESS\nstatus FAILED/InvalidRequest#bad", false),
        ("create IN_PROGRESS\nstatus CANCEL_COMPLETE", true),
        ("create IN_PROGRESS\nstatus !AccessDeniedException#no", true),
        ("create IN_PROGRESS\nstatus FAILED@q/AlreadyExists#taken", false),
        ("create IN_PROGRESS@q-1\nstatus FAILED/InvalidRequest#bad\nget !ResourceNotFoundException", false),
        // A resource exists, but its owner is unknown.
        ("create IN_PROGRESS\nstatus FAILED@q/InvalidRequest#bad\nget {}", true),
        // An earlier attempt may have left something.
        ("create IN_PROGRESS@a\nstatus FAILED/Throttling+1\nget ?\ncreate !AlreadyExistsException#taken", true),
        ("delete !AccessDeniedException#no\nget {}", false),
        ("delete IN_PROGRESS\nstatus FAILED/InvalidRequest#busy\nget {}", true),
        ("delete IN_PROGRESS\nstatus FAILED/Throttling+1#x\ndelete !AccessDeniedException#no\nget {}", true),
        ("update !ValidationException#bad\nget ?", false),
        ("update IN_PROGRESS\nstatus FAILED/InvalidRequest#bad\nget ?", true),
        ("update SUCCESS\nget !AccessDeniedException#no", true),
        ("get !AccessDeniedException#no", false),
    ] {
        let harness = Harness::new(script, 25);
        let error = match script.split(' ').next().unwrap() {
            "create" => {
                match harness.client.create(&operation(HOUR), &json!({"QueueName": "q"}), &Outline::default()).await.0 {
                    Err(CreateFailure::Nothing(error)) => error,
                    other => panic!("script {script:?}: {other:?}"),
                }
            }
            "delete" => harness.client.delete(&operation(HOUR), "q", RecordedCreate::default()).await.unwrap_err(),
            "update" => harness.client.update(&operation(HOUR), "q", &json!([])).await.unwrap_err().error,
            _ => harness.client.read(&operation(HOUR), "q").await.unwrap_err(),
        };
        assert_eq!(error.accepted, expected, "script {script:?}: {error}");
        harness.calls();
    }
}

#[tokio::test(start_paused = true)]
async fn queued_create_is_not_sent_after_cancel_or_timeout() {
    /// The requests that the rate limiter admits at once.
    const BURST: usize = 21;
    for (cancels, expected) in
        [(true, "was canceled before it started"), (false, "timed out waiting for the AWS rate limit")]
    {
        let harness = Harness::new(&"create SUCCESS@q\nget {}\n".repeat(BURST), 25);
        for _ in 0..BURST {
            assert_eq!(create(&harness, HOUR).await, "created q {}");
        }
        let cancel = async {
            tokio::time::sleep(Duration::from_millis(1)).await;
            if cancels {
                harness.cancellation.cancel();
            }
        };
        let (result, ()) = tokio::join!(create(&harness, Duration::from_millis(3)), cancel);
        assert_eq!(result, format!("nothing: operation CREATE {expected}"));
        assert_eq!(harness.client_tokens().len(), BURST);
    }
}
