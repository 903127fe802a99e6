//! Roles and policies that another provider has just written, so that this process has no record of them.

use lifecycle::cloud::{CloudControl as _, CreateFailure, Operation, RecordedCreate};
use lifecycle::state::Outline;
use serde_json::{Value as Json, json};

use crate::script::{HOUR, Harness, operation};

const ROLE: &str = "arn:aws:iam::111122223333:role/service-role/agent";
const CALLER: &str = "arn:aws:sts::111122223333:assumed-role/deploy/ci";
const RUNTIME: &str = "AWS::BedrockAgentCore::Runtime";
const INDEX: &str = "AWS::OpenSearchServerless::Index";
const INDEX_DENIED: &str = "AccessDenied+5#Access denied for operation 'CreateIndex'.";
const STORE_DENIED: &str = "InvalidRequest+5#The knowledge base storage configuration provided is invalid... \
     Request failed: [security_exception] 403 Forbidden";
const INDEX_MISSING: &str = "InvalidRequest+5#The knowledge base storage configuration provided is invalid... \
     Dependency error document status code: 404, error message: no such index [articles]";

/// The failures that need no role in the request, because the service blames the one that the resource uses.
const ROLE_REJECTED: [&str; 6] = [
    "InvalidRequest+5#Role validation failed for 'agent'. Please verify that the role exists and its trust policy \
     allows assumption by this service",
    "InvalidRequest+5#Access denied while validating ECR URI 'agent:1'. The execution role requires permissions for \
     ecr:GetAuthorizationToken, ecr:BatchGetImage, and ecr:GetDownloadUrlForLayer operations.",
    "InvalidRequest+5#Please provide a role with a valid trust policy",
    "AccessDenied+5#Gateway execution role lacks permission to invoke Lambda function tools",
    "InvalidRequest+5#Memory execution role does not have access to provided Kinesis stream.",
    "InvalidRequest+5#The operator role is invalid or doesn't have sufficient permissions.",
];

fn denied(code: &str, session: &str) -> String {
    format!("{code}+5#User: arn:aws:sts::{session} is not authorized to perform: s3vectors:QueryVectors")
}

fn failed(call: &str, failure: &str) -> String {
    format!("{call} FAILED\nstatus FAILED/{failure}\n")
}

/// Returns the seconds after which a create gives up if every attempt has this failure.
async fn gives_up_after(type_name: &str, desired: &Json, failure: &str) -> f64 {
    let harness = Harness::of_caller(&failed("create", failure).repeat(19), Some(CALLER));
    harness
        .client
        .create(&Operation { type_name, ..operation(HOUR) }, desired, &Outline::default())
        .await
        .0
        .unwrap_err();
    harness.seconds().round()
}

#[tokio::test(start_paused = true)]
async fn rejected_role_is_retried_in_creates_and_updates() {
    for failure in ROLE_REJECTED.into_iter().chain([STORE_DENIED, INDEX_MISSING]) {
        assert_eq!(gives_up_after(RUNTIME, &json!({}), failure).await, 90.0, "{failure}");

        // The policy takes 50 seconds.
        let [create, update] = ["create", "update"].map(|call| failed(call, failure).repeat(10));
        let harness =
            Harness::new(&format!("{create}create SUCCESS@r-1\nget {{}}\n{update}update SUCCESS\nget {{}}"), 25);
        harness.client.create(&operation(HOUR), &json!({}), &Outline::default()).await.0.unwrap();
        harness.client.update(&operation(HOUR), "r-1", &json!([])).await.unwrap();
        harness.calls();
    }
}

#[tokio::test(start_paused = true)]
async fn denied_role_is_retried_only_if_the_resource_uses_it_and_the_caller_does_not() {
    let agent = "111122223333:assumed-role/agent/session";
    for (desired, session, seconds) in [
        (json!({"RoleArn": ROLE}), agent, 90.0),
        (json!({"Targets": [{"Parameters": {"Arn": ROLE}}]}), agent, 90.0),
        (json!({"Role": "Agent"}), agent, 90.0),
        // The name is not that of a role, or of another one.
        (json!({"Name": "agent"}), agent, 0.0),
        (json!({"RoleArn": format!("{ROLE}-2")}), agent, 0.0),
        (json!({"RoleArn": ROLE}), "444455556666:assumed-role/agent/session", 0.0),
        (json!({"RoleArn": ROLE}), "111122223333:assumed-role/other/agent", 0.0),
        // The caller, in its own session and in that of a handler.
        (json!({"RoleArn": ROLE}), "111122223333:assumed-role/deploy/ci", 0.0),
        (json!({"RoleArn": "arn:aws:iam::111122223333:role/deploy"}), "111122223333:assumed-role/deploy/ci", 0.0),
        (json!({"RoleArn": "arn:aws:iam::111122223333:role/deploy"}), "111122223333:assumed-role/deploy/other", 0.0),
    ] {
        for code in ["AccessDenied", "InvalidRequest", "GeneralServiceException"] {
            assert_eq!(gives_up_after(RUNTIME, &desired, &denied(code, session)).await, seconds, "{desired} {session}");
        }
    }
}

#[tokio::test(start_paused = true)]
async fn other_rejections_beside_a_role_are_final() {
    for failure in [
        "AccessDenied#Insufficient Lake Formation permission(s) on orders",
        "AccessDenied#Cross-account pass role is not allowed.",
        INDEX_DENIED,
    ] {
        assert_eq!(gives_up_after(RUNTIME, &json!({"RoleArn": ROLE}), failure).await, 0.0, "{failure}");
    }
}

/// The denial can follow the creation, and a read can miss a new resource.
#[tokio::test(start_paused = true)]
async fn denied_role_does_not_repeat_a_create_that_reported_a_generated_identifier() {
    let failure = denied("AccessDenied", "111122223333:assumed-role/agent/session");
    for (read, is_recorded) in [("get {}", true), ("get !ResourceNotFoundException", false)] {
        let harness = Harness::new(&format!("create FAILED\nstatus FAILED@kb-0a1/{failure}\n{read}"), 25);
        let outcome = harness.client.create(&operation(HOUR), &json!({"RoleArn": ROLE}), &Outline::default()).await.0;
        assert_eq!(matches!(outcome.unwrap_err(), CreateFailure::Partial { .. }), is_recorded);
        assert_eq!(harness.calls(), "create status get");
    }
}

#[tokio::test(start_paused = true)]
async fn denied_index_waits_for_its_data_access_policy() {
    let as_caller = denied("AccessDenied", "111122223333:assumed-role/deploy/ci");
    for failure in [INDEX_DENIED, as_caller.as_str()] {
        assert_eq!(gives_up_after(INDEX, &json!({}), failure).await, 90.0, "{failure}");
    }

    let index = Operation { type_name: INDEX, ..operation(HOUR) };
    let harness = Harness::new(&format!("{}update SUCCESS\nget {{}}", failed("update", INDEX_DENIED).repeat(10)), 25);
    harness.client.update(&index, "i|e", &json!([])).await.unwrap();
    harness.calls();
}

#[tokio::test(start_paused = true)]
async fn other_failures_of_an_index_are_final() {
    assert_eq!(gives_up_after(INDEX, &json!({}), "InvalidRequest#the dimension is too large").await, 0.0);
    assert_eq!(gives_up_after("AWS::OpenSearchServerless::Collection", &json!({}), INDEX_DENIED).await, 0.0);

    // Cloud Control itself denies the call, and a delete follows no new policy.
    let api = format!(
        "create !AccessDeniedException#User: {CALLER} is not authorized to perform: cloudformation:CreateResource"
    );
    let harness = Harness::new(&format!("{api}\n{}get {{}}", failed("delete", INDEX_DENIED)), 25);
    let index = Operation { type_name: INDEX, ..operation(HOUR) };
    harness.client.create(&index, &json!({}), &Outline::default()).await.0.unwrap_err();
    harness.client.delete(&index, "i|e", RecordedCreate::default()).await.unwrap_err();
    assert_eq!(harness.seconds().round(), 0.0);
}

#[tokio::test(start_paused = true)]
async fn rate_limit_of_another_service_is_retried_for_a_limited_time() {
    for message in ["Failed creating service linked role. Rate limit exceeded from IAM", "Daily rate limit exceeded"] {
        let failure = failed("create", &format!("ServiceLimitExceeded+20#{message}"));
        let harness = Harness::new(&format!("{failure}create SUCCESS@r-1\nget {{}}\n{}", failure.repeat(70)), 25);
        harness.client.create(&operation(HOUR), &json!({}), &Outline::default()).await.0.unwrap();

        let before = harness.seconds();
        harness.client.create(&operation(HOUR), &json!({}), &Outline::default()).await.0.unwrap_err();
        assert_eq!((harness.seconds() - before).round(), 300.0, "{message}");
    }
    assert_eq!(gives_up_after(RUNTIME, &json!({}), "ServiceLimitExceeded#maxAgents limit exceeded").await, 0.0);
}

const TARGET: &str = "AWS::BedrockAgentCore::GatewayTarget";
const CRASH: &str = "InternalFailure+5#Resource Handler Internal Failure";

/// A client that has just created the gateway `tools-0a1b2c`, and then gets these responses.
async fn after_gateway(script: &str) -> Harness {
    let harness = Harness::new(&format!("create SUCCESS@tools-0a1b2c\nget {{}}\n{script}"), 25);
    let gateway = Operation { type_name: "AWS::BedrockAgentCore::Gateway", ..operation(HOUR) };
    harness.client.create(&gateway, &json!({}), &Outline::default()).await.0.unwrap();
    harness
}

#[tokio::test(start_paused = true)]
async fn crashed_target_waits_for_the_role_of_its_new_gateway() {
    let harness =
        after_gateway(&format!("{}create SUCCESS@tools-0a1b2c|T1\nget {{}}", failed("create", CRASH).repeat(6))).await;
    let (target, desired) = (
        Operation { type_name: TARGET, ..operation(HOUR) },
        json!({"GatewayIdentifier": "tools-0a1b2c", "Name": "search"}),
    );
    harness.client.create(&target, &desired, &Outline::default()).await.0.unwrap();
    harness.calls();
}

#[tokio::test(start_paused = true)]
async fn crash_is_retried_only_for_a_named_target_of_a_new_gateway() {
    let desired = |gateway: &str| json!({"GatewayIdentifier": gateway, "Name": "search"});
    for (type_name, desired, age, seconds) in [
        (TARGET, desired("tools-0a1b2c"), 0, 90.0),
        (TARGET, desired("tools-0a1b2c"), 600, 0.0),
        (TARGET, desired("other-3d4e5f"), 0, 0.0),
        (TARGET, json!({"GatewayIdentifier": "tools-0a1b2c"}), 0, 0.0),
        (RUNTIME, desired("tools-0a1b2c"), 0, 0.0),
    ] {
        let harness = after_gateway(&failed("create", CRASH).repeat(19)).await;
        tokio::time::advance(std::time::Duration::from_secs(age)).await;
        let started = harness.seconds();
        let operation = Operation { type_name, ..operation(HOUR) };
        harness.client.create(&operation, &desired, &Outline::default()).await.0.unwrap_err();
        assert_eq!((harness.seconds() - started).round(), seconds, "{type_name} {desired} {age}");
    }
}
