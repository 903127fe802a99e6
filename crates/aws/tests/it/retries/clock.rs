//! The one clock of an operation's retries, and the time until ordinary mistakes fail.

use lifecycle::cloud::{CloudControl as _, CreateFailure, Operation, RecordedCreate};
use lifecycle::state::Outline;
use serde_json::json;
use tokio::time::{Duration, sleep};

use crate::script::{HOUR, Harness, operation};

const BAD_ROLE: &str = "InvalidRequest#The role defined for the function cannot be assumed by Lambda.";
const BAD_DESTINATION: &str = "InvalidRequest#Unable to validate the following destination configurations";
const CALLER: &str = "arn:aws:sts::111122223333:assumed-role/deployer/ci";
const CREATED: &str = "create SUCCESS@q-1\nget {}";

/// A request whose handler fails after `seconds`.
fn failing(call: &str, seconds: u32, failure: &str) -> String {
    format!("{call} IN_PROGRESS+{seconds}\nstatus FAILED/{failure}\n")
}

async fn create(harness: &Harness) -> Result<(), CreateFailure> {
    harness.client.create(&operation(HOUR), &json!({}), &Outline::default()).await.0.map(drop)
}

fn denial(code: &str, principal: &str, reason: &str) -> String {
    format!("{code}#User: {principal} is not authorized to perform: logs:CreateLogGroup because {reason}")
}

#[tokio::test(start_paused = true)]
async fn permanent_service_failure_ends_after_ninety_seconds() {
    for failure in ["ServiceInternalError#oops", "ServiceTimeout", "GeneralServiceException#no (Status Code: 500)"] {
        let harness = Harness::new(&failing("create", 1, failure).repeat(25), 25);
        create(&harness).await.unwrap_err();
        assert!((7..=10).contains(&harness.distinct_tokens()), "{failure}: {}", harness.distinct_tokens());
        assert!((90.0..92.0).contains(&harness.seconds()), "{failure}: {}", harness.seconds());

        let harness = Harness::new(&(failing("create", 1, failure).repeat(19) + CREATED), 20);
        create(&harness).await.unwrap();
        assert!(harness.seconds() > 300.0, "an explicit maxRetries outlasts the outage");
    }
}

#[tokio::test(start_paused = true)]
async fn handler_that_outlasts_its_window_is_not_run_again() {
    for failure in ["InvalidRequest#The subnet has dependencies", "ResourceConflict#busy", "ServiceInternalError"] {
        let slow = format!("delete IN_PROGRESS+60\nstatus IN_PROGRESS+60\nstatus FAILED/{failure}");
        let harness = Harness::new(&format!("delete SUCCESS\n{slow}\nget {{}}"), 25);
        harness.client.delete(&operation(HOUR), "rtb-1", RecordedCreate::default()).await.unwrap();
        harness.client.delete(&operation(HOUR), "subnet-1", RecordedCreate::default()).await.unwrap_err();
        assert_eq!((harness.calls().as_str(), harness.seconds().round()), ("delete delete status status get", 120.0));
    }
}

#[tokio::test(start_paused = true)]
async fn windows_end_on_time_and_pause_at_most_five_seconds() {
    for (failure, window) in [(BAD_ROLE, 90.0), (BAD_DESTINATION, 30.0), ("InvalidRequest#try again later", 300.0)] {
        let harness = Harness::new(&failing("create", 1, failure).repeat(100), 25);
        create(&harness).await.unwrap_err();
        assert!((window..window + 1.1).contains(&harness.seconds()), "{failure}: {}", harness.seconds());
        let requests = f64::from(u32::try_from(harness.distinct_tokens()).unwrap());
        assert!(requests > window / 6.0, "{failure}: {requests} requests");

        let harness = Harness::new(&failing("create", 1, failure).repeat(3), 3);
        create(&harness).await.unwrap_err();
        harness.calls();
    }
}

#[tokio::test(start_paused = true)]
async fn throttling_and_other_operations_do_not_count() {
    let throttled_polls = format!("create IN_PROGRESS\n{}", "status !ThrottlingException\n".repeat(10));
    for wait in [
        failing("create", 1, "Throttling").repeat(20),
        failing("create", 60, "InternalFailure#Rate exceeded").repeat(20),
        failing("create", 1, "GeneralServiceException#Request limit exceeded. (Status Code: 503)").repeat(20),
        "create !ConcurrentOperationException#busy\nrequests none\n".repeat(20),
        format!("{throttled_polls}status FAILED/{BAD_ROLE}\n"),
    ] {
        // Together these are more than the 25 attempts that throttling has.
        let mistakes = failing("create", 1, BAD_ROLE).repeat(5);
        let harness = Harness::new(&format!("{mistakes}{wait}{mistakes}{CREATED}"), 25);
        assert!(create(&harness).await.is_ok() && harness.seconds() > 120.0, "{wait}");
        harness.calls();
    }
    let other =
        "update !ConcurrentOperationException#busy\nrequests DELETE@q-1=r-9\nstatus IN_PROGRESS+60\nstatus SUCCESS";
    let conflict = failing("update", 1, "ResourceConflict");
    let harness = Harness::new(&format!("{conflict}{other}\n{conflict}update SUCCESS\nget {{}}"), 25);
    harness.client.update(&operation(HOUR), "q-1", &json!([])).await.unwrap();
    harness.calls();
}

#[tokio::test(start_paused = true)]
async fn throttling_keeps_its_limit_of_attempts() {
    for failure in ["Throttling", "InternalFailure#Rate exceeded", "ServiceInternalError#Too many requests"] {
        let harness = Harness::new(&failing("create", 1, failure).repeat(25), 25);
        create(&harness).await.unwrap_err();
        harness.calls();
    }
}

/// Returns a harness whose client has just created an IAM resource.
async fn after_iam_write(kind: &str, identifier: &str, script: &str, caller: Option<&str>) -> Harness {
    let harness = Harness::of_caller(&format!("create SUCCESS@{identifier}\nget {{}}\n{script}"), caller);
    let type_name = format!("AWS::IAM::{kind}");
    harness
        .client
        .create(&Operation { type_name: &type_name, ..operation(HOUR) }, &json!({}), &Outline::default())
        .await
        .0
        .unwrap();
    harness
}

#[tokio::test(start_paused = true)]
async fn denial_of_the_caller_is_final_unless_its_role_or_a_policy_is_new() {
    let reasons = [
        "no permissions boundary allows it",
        "no identity-based policy allows iam:PassRole on arn:aws:iam::111122223333:role/worker",
    ];
    for (kind, identifier, is_retried) in [
        ("Role", "worker", false),
        ("InstanceProfile", "web", false),
        ("Role", "deployer", true),
        ("ManagedPolicy", "arn:aws:iam::111122223333:policy/logs", true),
        ("UserToGroupAddition", "members", true),
    ] {
        for (code, reason, caller) in [("AccessDenied", reasons[0], None), ("InvalidRequest", reasons[1], Some(CALLER))]
        {
            let next = if is_retried { CREATED } else { "" };
            let script = failing("create", 1, &denial(code, CALLER, reason)) + next;
            let harness = after_iam_write(kind, identifier, &script, caller).await;
            assert_eq!(create(&harness).await.is_ok(), is_retried, "{kind} {identifier}: {reason}");
            harness.calls();
        }
    }
}

#[tokio::test(start_paused = true)]
async fn denial_of_another_principal_keeps_its_rule() {
    let service = "arn:aws:sts::444455556666:assumed-role/service/s";
    let assumption =
        |principal| format!("InvalidRequest#User: {principal} is not authorized to perform: sts:AssumeRole");
    for (failure, is_retried) in [
        (assumption(service), true),
        (assumption(CALLER), false),
        (assumption(CALLER) + " on resource: arn:aws:iam::111122223333:role/worker", true),
        (denial("AccessDenied", "arn:aws:sts::111122223333:assumed-role/worker/lambda", "of no policy"), true),
        (denial("ServiceInternalError", CALLER, "of no policy"), false),
    ] {
        let script = failing("create", 1, &failure) + if is_retried { CREATED } else { "" };
        let harness = after_iam_write("Role", "worker", &script, Some(CALLER)).await;
        assert_eq!(create(&harness).await.is_ok(), is_retried, "{failure}");
        harness.calls();
    }
}

/// The denied call may have been the tagging of a new resource, which a read does not find yet.
#[tokio::test(start_paused = true)]
async fn denied_create_with_a_generated_identifier_is_not_repeated() {
    for (kind, identifier) in [("Role", "deployer"), ("ManagedPolicy", "logs")] {
        let failure = denial("AccessDenied", CALLER, "of no policy");
        let script = format!("create IN_PROGRESS@sg-0a1\nstatus FAILED/{failure}\nget !ResourceNotFoundException");
        let harness = after_iam_write(kind, identifier, &script, Some(CALLER)).await;
        create(&harness).await.unwrap_err();
        assert_eq!(harness.calls(), "create get create status get");
    }
}

#[tokio::test(start_paused = true)]
async fn window_outlasts_the_age_of_the_role_that_opened_it() {
    let failures = failing("create", 1, "InvalidRequest#Cannot use worker").repeat(10);
    let harness = after_iam_write("Role", "worker", &(failures + CREATED), None).await;
    sleep(Duration::from_secs(110)).await;
    create(&harness).await.unwrap();
    harness.calls();
}

#[tokio::test(start_paused = true)]
async fn full_quota_is_not_throttling_although_it_has_the_same_status() {
    let quota = "Maximum number of Authorizers for this API has been reached. (Service: ApiGateway, Status Code: 429)";
    for (code, seconds) in [("ServiceLimitExceeded", 2.0), ("InvalidRequest", 2.0), ("GeneralServiceException", 92.0)] {
        let harness = Harness::new(&failing("create", 1, &format!("{code}#{quota}")).repeat(25), 25);
        create(&harness).await.unwrap_err();
        assert!(harness.seconds() < seconds, "{code}: {}", harness.seconds());

        let throttled = format!("{code}#Too Many Requests (Service: ApiGateway, Status Code: 429)");
        let harness = Harness::new(&(failing("create", 1, &throttled).repeat(24) + CREATED), 25);
        create(&harness).await.unwrap();
    }
}
