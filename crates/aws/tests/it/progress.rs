//! Progress messages and warnings. Uses a virtual clock.

use std::time::Duration;

use lifecycle::cloud::{CloudControl, CreateFailure, Operation, RecordedCreate};
use lifecycle::diagnostics::Secrets;
use lifecycle::state::Outline;
use serde_json::json;
use value::Value;

use super::script::{Harness, URN, operation};

const HOUR: Duration = Duration::from_secs(3600);

async fn create(harness: &Harness) {
    harness.client.create(&operation(HOUR), &json!({"QueueName": "q"}), &Outline::default()).await.0.unwrap();
}

#[tokio::test(start_paused = true)]
async fn progress_shows_service_messages_or_a_default() {
    let polls = |message: &str, times: usize| format!("status IN_PROGRESS+4{message}\n").repeat(times);
    let end = "status SUCCESS@q-1\nget {}";
    // Each service message appears once.
    let script = format!("create IN_PROGRESS+4\n{}{}{end}", polls("#Creating queue", 2), polls("#Waiting for it", 2));
    let harness = Harness::new(&script, 25);
    create(&harness).await;
    assert_eq!(harness.notices(), ["Creating queue", "Waiting for it"]);
    // Without a message: after 10 s, then every 15 s.
    let harness = Harness::new(&format!("create IN_PROGRESS+4\n{}{end}", polls("", 12)), 25);
    create(&harness).await;
    assert_eq!(
        harness.notices(),
        [
            "create has been IN_PROGRESS for 12 s",
            "create has been IN_PROGRESS for 28 s",
            "create has been IN_PROGRESS for 44 s"
        ]
    );
    // Fast operations report nothing.
    let harness =
        Harness::new("create IN_PROGRESS#Creating\nstatus IN_PROGRESS#Creating\nstatus SUCCESS@q-1\nget {}", 25);
    create(&harness).await;
    assert!(harness.notices().is_empty(), "{:?}", harness.notices());
}

#[tokio::test(start_paused = true)]
async fn progress_redacts_secrets() {
    let inputs = [("password".to_owned(), Value::secret(Value::from("hunter22")))].into_iter().collect();
    let secrets = Secrets::of([&inputs]);
    for (secrets, expected) in [(Some(&secrets), "bad [secret]?"), (None, "create has been IN_PROGRESS for 12 s")] {
        let script = "create IN_PROGRESS+4\nstatus IN_PROGRESS+8#bad hunter22?\nstatus IN_PROGRESS+1#bad hunter22?\n\
                      status SUCCESS@q-1\nget {}";
        let harness = Harness::new(script, 25);
        let operation = Operation { secrets, ..operation(HOUR) };
        harness.client.create(&operation, &json!({}), &Outline::default()).await.0.unwrap();
        assert_eq!(harness.notices(), [expected]);
    }
}

#[tokio::test(start_paused = true)]
async fn delete_reports_progress() {
    let state = [("password".to_owned(), Value::secret(Value::from("hunter22")))].into_iter().collect();
    let secrets = Secrets::of([&state]);
    for (secrets, expected) in [(Some(&secrets), "emptying [secret]"), (None, "delete has been IN_PROGRESS for 12 s")] {
        let script = "delete IN_PROGRESS+4\nstatus IN_PROGRESS+8#emptying hunter22\nstatus IN_PROGRESS+1#emptying hunter22\n\
                      status SUCCESS";
        let harness = Harness::new(script, 25);
        harness
            .client
            .delete(&Operation { secrets, ..operation(HOUR) }, "q-1", RecordedCreate::default())
            .await
            .unwrap();
        assert_eq!(harness.notices(), [expected]);
    }
}

#[tokio::test(start_paused = true)]
async fn type_warning_is_issued_once_per_process() {
    let once = std::sync::Arc::default();
    let harnesses = [(); 2].map(|()| Harness::new("", 25).with_warning_filter(&once));
    for harness in &harnesses {
        harness.client.warn_once(URN, "a").await;
        harness.client.warn_once(URN, "a").await;
        harness.client.debug(URN, "d").await;
    }
    harnesses[1].client.warn_once(URN, "b").await;
    assert_eq!(harnesses.map(|harness| harness.notices().join(" ")), ["a d", "d b"]);
}

#[tokio::test(start_paused = true)]
async fn unresponsive_engine_does_not_delay_polling() {
    let script = format!("create IN_PROGRESS\n{}status SUCCESS@q-1\nget {{}}", "status IN_PROGRESS+4#a\n".repeat(3));
    let harness = Harness::with_unresponsive_engine(&script);
    create(&harness).await;
    assert!(harness.seconds() < 14.0, "took {} s", harness.seconds());
    harness.calls();
}

#[tokio::test(start_paused = true)]
async fn warn_mode_hook_produces_a_warning() {
    for (last, warned) in [
        ("status SUCCESS@q-1#hook", None),
        ("status SUCCESS@q-1#warning hook", Some("hook Acme::Guard failed in WARN mode: not tagged")),
    ] {
        let harness = Harness::new(&format!("create IN_PROGRESS\n{last}\nget {{}}"), 25);
        create(&harness).await;
        assert_eq!(harness.notices(), warned.into_iter().collect::<Vec<_>>(), "{last}");
    }
}

#[tokio::test(start_paused = true)]
async fn a_deletion_is_verified_on_demand() {
    let warning = "AWS reported AWS::SQS::Queue q-1 as deleted, but still returns it";
    for (verify, script, notices) in [
        (false, "delete SUCCESS", &[][..]),
        (true, "delete SUCCESS\nget {}", &[warning]),
        (true, "delete SUCCESS\nget !ResourceNotFoundException", &[]),
        // A network error does not warn.
        (true, "delete SUCCESS\nget ?", &[]),
        // The service already reported the resource as missing.
        (true, "delete !ResourceNotFoundException", &[]),
    ] {
        let harness = Harness::new(script, 25).verifying_deletes(verify);
        harness.client.delete(&operation(HOUR), "q-1", RecordedCreate::default()).await.unwrap();
        assert_eq!(harness.notices(), notices, "{script:?}");
        harness.calls();
    }
}

#[tokio::test(start_paused = true)]
async fn access_denied_is_retried_after_creating_a_role() {
    let denied =
        "create IN_PROGRESS\nstatus FAILED/AccessDenied+40#the role is not authorized to perform: sqs:SendMessage";
    // Without a new role, the denial is final.
    let harness = Harness::new(denied, 25);
    match harness.client.create(&operation(HOUR), &json!({}), &Outline::default()).await.0 {
        Err(CreateFailure::Nothing(error)) => assert!(error.message.contains("not authorized"), "{error}"),
        other => panic!("{other:?}"),
    }
    harness.calls();
    let role = Operation { type_name: "AWS::IAM::Role", ..operation(HOUR) };
    for (pause, retried) in [(30, true), (130, false)] {
        let again = if retried { "create SUCCESS@q-1\nget {}" } else { "" };
        let harness = Harness::new(&format!("create SUCCESS@r\nget {{}}\n{denied}\n{again}"), 25);
        harness.client.create(&role, &json!({}), &Outline::default()).await.0.unwrap();
        tokio::time::sleep(Duration::from_secs(pause)).await;
        let outcome = harness.client.create(&operation(HOUR), &json!({}), &Outline::default()).await.0;
        assert_eq!(outcome.is_ok(), retried, "{pause} s after the role");
        harness.calls();
    }
}
