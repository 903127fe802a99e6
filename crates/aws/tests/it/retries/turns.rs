//! Creates that run one at a time under their parent.

use std::time::Duration;

use lifecycle::cloud::{CloudControl as _, CloudErrorKind, CreateFailure, Operation};
use lifecycle::state::Outline;
use serde_json::json;

use crate::script::{HOUR, Harness, operation};

const TARGET: &str = "AWS::BedrockAgentCore::GatewayTarget";
const SLOW: &str = "create ~10000 SUCCESS@g|t\n";

/// Returns the second at which the create ends.
async fn create(harness: &Harness, type_name: &str, parent: &str, deadline: Duration) -> Result<f64, CreateFailure> {
    let operation = Operation { type_name, ..operation(deadline) };
    harness
        .client
        .create(&operation, &json!({"GatewayIdentifier": parent, "DataTableArn": parent}), &Outline::default())
        .await
        .0?;
    Ok(harness.seconds().round())
}

#[tokio::test(start_paused = true)]
async fn children_of_one_parent_are_created_one_at_a_time() {
    for type_name in [TARGET, "AWS::Connect::DataTableRecord"] {
        let harness = Harness::new(&format!("{SLOW}get {{}}\n").repeat(3), 25);
        let child = || create(&harness, type_name, "tools", HOUR);
        let ends = tokio::join!(child(), child(), child());
        assert_eq!((ends.0.unwrap(), ends.1.unwrap(), ends.2.unwrap()), (10.0, 20.0, 30.0));
        harness.calls();
    }
}

#[tokio::test(start_paused = true)]
async fn other_gateways_and_other_types_do_not_wait() {
    for (type_name, gateway) in [(TARGET, "other"), ("AWS::SQS::Queue", "tools")] {
        let harness = Harness::new(&format!("{SLOW}{SLOW}get {{}}\nget {{}}"), 25);
        let ends = tokio::join!(create(&harness, type_name, "tools", HOUR), create(&harness, type_name, gateway, HOUR));
        assert_eq!((ends.0.unwrap(), ends.1.unwrap()), (10.0, 10.0), "{type_name}");
    }
}

#[tokio::test(start_paused = true)]
async fn failure_passes_the_turn_on_and_is_not_retried() {
    let harness = Harness::new(&format!("create FAILED\nstatus FAILED/InternalFailure#no\n{SLOW}get {{}}"), 25);
    let ends = tokio::join!(create(&harness, TARGET, "tools", HOUR), create(&harness, TARGET, "tools", HOUR));
    assert_eq!((ends.0.is_ok(), ends.1.unwrap()), (false, 10.0));
    harness.calls();
}

#[tokio::test(start_paused = true)]
async fn create_that_times_out_in_the_queue_sends_nothing() {
    let harness = Harness::new(&format!("{SLOW}get {{}}"), 25);
    let impatient = create(&harness, TARGET, "tools", Duration::from_secs(3));
    let (first, second) = tokio::join!(create(&harness, TARGET, "tools", HOUR), impatient);
    first.unwrap();
    let Err(CreateFailure::Nothing(error)) = second else { panic!("{second:?}") };
    assert_eq!(error.kind, CloudErrorKind::NotStarted);
    assert!(error.message.contains("timed out waiting for another create"), "{error}");
    assert_eq!(harness.calls(), "create get");
}
