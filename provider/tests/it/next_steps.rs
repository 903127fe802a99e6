//! Every Cloud Control error points to the manual, and has a next step if a fact supports one.

use aws::cloud_control::api::Mutation;
use aws::cloud_control::failure::{Context, Location};
use aws::cloud_control::retry::{self, Retry};
use lifecycle::advice::{self, CollisionFacts};
use lifecycle::change::Plan;
use lifecycle::cloud::{CloudError, CloudErrorKind, CreateFailure, ErrorClass, Event, Hook, Status};
use lifecycle::{Code, CreateRequest};
use metadata::model::Handler;
use metadata::model::Type::{Integer, String as Text};
use metadata::view::Resource;
use serde_json::{Value as Json, json};

use crate::support::calls::create;
use crate::support::fake_cloud::{FakeCloud, service_error};
use crate::support::models::*;
use crate::support::stored::Failure;
use crate::support::values::{props, urn};

fn thing() -> Resource {
    let handler = |actions: &[&str]| Some(Handler { timeout_minutes: None, permissions: paths(actions) });
    resource(|model| {
        model.properties = vec![prop("name", Text), prop("n", Integer)];
        model.primary_identifier = paths(&["name", "n"]);
        model.handlers.create = handler(&["test:CreateThing", "test:TagThing"]);
        model.handlers.read = handler(&["test:GetThing", "test:TagThing"]);
        model.handlers.delete = handler(&["test:DeleteThing"]);
    })
}

/// Returns the next step of an error, which must point to the manual.
#[track_caller]
fn next_step(text: &str) -> Option<String> {
    let (text, _) = text.split_once("\n  more: ").unwrap_or_else(|| panic!("{text}"));
    text.split_once("\n  next step: ").map(|(_, next)| next.to_owned())
}

#[test]
fn creates() {
    let check_then_import = |arguments: &str| {
        format!(
            "check the outcome with:\n    \
             aws cloudcontrol list-resource-requests --region <REGION>\n  \
             If the request succeeded, import the resource:\n    \
             pulumi import {arguments}"
        )
    };
    let check = |id: &str| check_then_import(&format!("aws-native:test:Thing thing '{id}' --stack dev"));
    let unknown = check_then_import("--stack dev aws-native:test:Thing thing <Name|N>");
    let lost = || service_error("RequestTokenNotFoundException", "m");
    let reported = |existing: &str| CloudError { existing: Some(existing.into()), ..lost() };
    let named = || json!({ "name": "a", "n": 7 });
    let taken = "find out who has the name.\n  \
         If you renamed this resource, add its old name to `aliases`. For `--replace`, see E146. \
         Either way, a new name in AWS deletes the resource and its data.\n  \
         If it is another resource, even in this program, choose another name.\n  \
         If it is yours and no stack manages it, import it:\n    \
         pulumi import --stack dev aws-native:test:Thing thing <Name|N>";
    for (error, inputs, expected) in [
        (service_error("AlreadyExists", "m"), named(), taken.to_owned()),
        (service_error("AlreadyExistsException", "m"), named(), taken.to_owned()),
        (service_error("ClientTokenConflictException", "m"), named(), check("a|7")),
        // Large numbers have no exponent.
        (lost(), json!({ "name": "a", "n": 30_000_000_000_u64 }), check("a|30000000000")),
        // The ID from the inputs is preferred, because the reported one may not be importable.
        (reported("{\"/properties/Name\":\"a\"}"), named(), check("a|7")),
        (reported("a|8"), json!({ "name": "a" }), check("a|8")),
        (lost(), json!({ "name": { "$secret": "a" }, "n": 7 }), unknown),
        (CloudError::new(CloudErrorKind::NotStarted, "m"), named(), "run the command again".to_owned()),
    ] {
        let text = advice::create(thing(), &urn("thing"), &props(inputs), &error, &CollisionFacts::default());
        assert_eq!(next_step(&text), Some(expected), "{error:?}");
    }
}

#[test]
fn permissions_are_advised_only_for_a_reported_denial() {
    let denied = |rest: &str| format!("User: arn:aws:iam::1:user/a is not authorized to perform: {rest}");
    let token = "The security token included in the request is invalid";
    for (message, expected) in [
        (denied("kms:Decrypt on resource: k"), "grant the identity that AWS names the IAM action kms:Decrypt; "),
        (denied("a:B with an explicit deny in a service control policy"), "an explicit deny overrides any allow"),
        (denied("a:B because no permissions boundary allows it"), "change the permissions boundary"),
        (denied("sts:AssumeRole on r"), "let the identity that AWS names assume the role in the role's trust policy"),
        ("Access denied for operation 'test:TagThing'.".to_owned(), "grant the caller the IAM action test:TagThing; "),
        ("Access denied for operation 'CreateThing'.".to_owned(), "grant the caller the IAM action test:CreateThing; "),
        ("Access denied for operation 'AWS::Test::Thing'.".to_owned(), "compare the permissions of the caller"),
        ("You are not authorized to perform this operation.".to_owned(), "compare the permissions of the caller"),
        (token.to_owned(), "none"),
        (format!("AccessDeniedException: {token}"), "none"),
        ("Handler returned status FAILED: no (HandlerErrorCode: AccessDenied, RequestToken: t)".to_owned(), "none"),
    ] {
        for code in ["AccessDenied", "GeneralServiceException"] {
            let error = failed(code, &message, Vec::new());
            let next = next_step(&advice::create(
                thing(),
                &urn("thing"),
                &props(json!({})),
                &error,
                &CollisionFacts::default(),
            ));
            assert!(next.as_deref().unwrap_or("none").starts_with(expected), "{message}: {next:?}");
        }
    }
}

/// The next step depends on whether the state, the journal or neither has the resource.
#[test]
fn interrupted_creates() {
    let longer = "increase the resource's `customTimeouts` if it needs more time, then ";
    let read_first = "run the command again; the resource is in the state and will be refreshed first";
    let resume = "run the command again; the provider will resume the request";
    let look = "check the outcome with:\n    \
         aws cloudcontrol list-resource-requests --region <REGION>\n  \
         If the request succeeded, import the resource:\n    \
         pulumi import aws-native:test:Thing thing 'a|7' --stack dev";
    for (kind, before) in [(CloudErrorKind::TimedOut, longer), (CloudErrorKind::Canceled, "")] {
        let inputs = props(json!({ "name": "a", "n": 7 }));
        let error = |kept| CloudError { kept, ..CloudError::new(kind.clone(), "m") };
        let create = |kept| {
            next_step(&advice::create(thing(), &urn("thing"), &inputs, &error(kept), &CollisionFacts::default()))
        };
        assert_eq!(create(true), Some(format!("{before}{resume}")));
        assert_eq!(create(false), Some(format!("{before}{look}")));
        let partly = advice::partly_created(thing(), &urn("thing"), &error(false));
        assert_eq!(next_step(&partly), Some(format!("{before}{read_first}")));
    }
    // The error and the shutdown warning must agree, because only one may arrive.
    for operation in ["Update", "Delete"] {
        let error = CloudError::new(CloudErrorKind::Canceled, "m");
        let text = match operation {
            "Update" => advice::unsettled_update(thing(), &Plan::default(), &urn("thing"), &error),
            _ => advice::delete(thing(), &urn("thing"), "a|7", false, &error),
        };
        let shutdown_advice = advice::interrupted_step(
            &Default::default(),
            operation,
            urn("thing").as_str(),
            false,
            Some("r-1"),
            Some("a|7"),
        );
        assert_eq!(next_step(&text), Some(shutdown_advice), "{operation}");
    }
}

#[test]
fn other_operations() {
    let service = |code: &str| service_error(code, "m");
    let read = |id: &str, code: &str| advice::read(thing(), id, &service(code));
    let delete = |error: &CloudError| advice::delete(thing(), &urn("thing"), "a", false, error);
    let kind = |kind| CloudError::new(kind, "m");

    for (text, expected) in [
        (read("a", "ValidationException"), Some("use an ID in the format `Name|N`")),
        (
            read("a|7", "ValidationException"),
            Some(
                "check the ID: it must be the Cloud Control identifier in the format `Name|N`, which is not \
                 always the name or ARN",
            ),
        ),
        (
            read("a|7", "TypeNotFoundException"),
            Some(
                "use a region that offers AWS::Test::Thing; if AWS has retired the type, run \
                 `pulumi state delete --stack <STACK> <URN>`",
            ),
        ),
        (
            advice::read(thing(), "a|7", &service_error("ServiceLimitExceeded", "The maximum number of VPCs")),
            Some("request an increase in Service Quotas"),
        ),
        (
            advice::read(thing(), "a|7", &service_error("GeneralServiceException", "Rate exceeded")),
            Some("retry with a lower `--parallel`"),
        ),
        (advice::read(thing(), "a|7", &service_error("InvalidRequest", "try again later")), Some("retry later")),
        (
            delete(&service("ClientTokenConflictException")),
            Some("the outcome of the request is unknown; run `pulumi refresh --stack <STACK>`, then retry"),
        ),
        (
            advice::unsettled_update(
                generated::resource("aws-native:iam:Role").unwrap(),
                &Plan::default(),
                &urn("thing"),
                &service("ClientTokenConflictException"),
            ),
            Some("the outcome of the request is unknown; run `pulumi refresh --stack dev`, then retry"),
        ),
        (
            delete(&kind(CloudErrorKind::Credentials { next: "run `aws sso login --profile p`".to_owned() })),
            Some("run `aws sso login --profile p`"),
        ),
        (
            delete(&kind(CloudErrorKind::Unreachable)),
            Some(
                "check the network, the region name and any custom endpoints (`aws-native:endpoints`, \
                 `AWS_ENDPOINT_URL`)",
            ),
        ),
        (
            delete(&kind(CloudErrorKind::TimedOut)),
            Some(
                "run `pulumi refresh --stack <STACK>`, then retry; the provider will wait for the request if it is \
                 still running.\n  \
                 A larger `customTimeouts` applies to a delete only after you deploy it:\n    \
                 pulumi up --target 'urn:pulumi:dev::test::aws-native:test:Thing::thing' --stack <STACK>",
            ),
        ),
        (advice::read(thing(), "a|7", &kind(CloudErrorKind::Canceled)), Some("run the command again")),
        (
            delete(&kind(CloudErrorKind::Malformed)),
            Some("check that the endpoint is AWS Cloud Control and that no proxy alters its responses"),
        ),
    ] {
        assert_eq!(next_step(&text).as_deref(), expected);
    }
}

/// AWS messages name CloudFormation properties or request fields.
#[test]
fn rejected_properties_use_program_names() {
    let correct = |name: &str| format!("fix {name} in the program, then retry");
    let member = |name: &str| format!("1 validation error detected: Value at '{name}' failed to satisfy constraint: x");

    for (message, expected) in [
        ("Model validation failed (#/Name: failed validation constraint for keyword [pattern])", correct("`name`")),
        ("Model validation failed (#: required key [N] not found\n#/Name: too long)", correct("`name`, `n`")),
        ("Invalid patch update: createOnlyProperties [/properties/Name] cannot be updated", correct("`name`")),
        (
            &member("roleArn"),
            "set `aws-native:roleArn` to an IAM role ARN, such as arn:aws:iam::123456789012:role/NAME".to_owned(),
        ),
        (
            &member("desiredState"),
            "the properties exceed Cloud Control's limit of 262,144 characters; shorten the largest, or store it \
             in S3 if the type allows that"
                .to_owned(),
        ),
        (&member("clientToken"), "report this message as a bug in the aws-native provider".to_owned()),
    ] {
        for code in ["ValidationException", "ValidationError"] {
            let error = failed(code, message, Vec::new());
            let text = advice::create(thing(), &urn("thing"), &props(json!({})), &error, &CollisionFacts::default());
            assert_eq!(next_step(&text).as_ref(), Some(&expected), "{message}");
        }
    }
}

#[test]
fn every_error_code_is_documented_and_is_no_reason_for_a_next_step() {
    let mut groups: Vec<(ErrorClass, &str, Vec<&str>)> = Vec::new();
    for (code, class) in ErrorClass::known() {
        let policy = retry_policy(if code == "GeneralService" { "GeneralServiceException" } else { code });
        match groups.iter_mut().find(|group| (group.0, group.1) == (class, policy)) {
            Some((_, _, codes)) => codes.push(code),
            None => groups.push((class, policy, vec![code])),
        }
    }
    groups.push((ErrorClass::Other, retry_policy("Other"), vec!["any other"]));

    let page = include_str!("../../../docs/user/errors.md");
    let mut missing = Vec::new();
    for (class, policy, codes) in groups {
        let blame = blame(class);
        let grpc = format!("{:?}", lifecycle::cloud::status_for_class(class));
        let codes: Vec<String> = codes.iter().map(|code| format!("`{code}`")).collect();
        let listed = codes.join(", ").replace("`any other`", "any other");
        let (start, status) = (format!("| {listed} | {blame} | {policy} | "), format!("| {} |", screaming(&grpc)));
        if !page.lines().any(|line| line.starts_with(&start) && line.contains(&status)) {
            missing.push(format!("{start}… {status}"));
        }

        let [create, read, update, delete] = error_messages(codes[0].trim_matches('`')).map(|it| next_step(&it));
        // Cloud Control raises these itself, so they are facts about the request or the type.
        let is_open = matches!(class, ErrorClass::ClientTokenConflict | ErrorClass::RequestUnknown);
        let is_fact = is_open || matches!(class, ErrorClass::TypeNotFound | ErrorClass::UnsupportedAction);
        assert_eq!(create.is_some(), is_fact || class == ErrorClass::AlreadyExists, "{listed}");
        assert_eq!(read.is_some(), is_fact || class == ErrorClass::Validation, "{listed}");
        assert_eq!(update.is_some(), is_fact, "{listed}");
        assert_eq!(delete.unwrap().contains("\n    pulumi state delete"), !is_open, "{listed}");
    }

    assert!(missing.is_empty(), "missing rows in docs/user/errors.md:\n{}", missing.join("\n"));
}

/// Returns the party that is usually responsible, as the manual names it.
fn blame(class: ErrorClass) -> &'static str {
    use ErrorClass::*;
    match class {
        AccessDenied | AlreadyExists | GeneralService | Hook | InvalidCredentials | InvalidRequest | NotFound
        | NotUpdatable | RegionDisabled | ServiceLimitExceeded | TypeNotFound | UnsupportedAction | Validation => "you",
        ConcurrentOperation | HandlerFailure | NotStabilized | PrivateType | RequestUnknown | ResourceConflict
        | ServiceFailure | Throttling | Other => "AWS",
        ClientTokenConflict | Unreadable => "provider",
    }
}

/// The error of a failed event, whose context looks like the path of a property.
fn failed(code: &str, message: &str, hooks: Vec<Hook>) -> CloudError {
    let event =
        Event { code: Some(code.to_owned()), message: Some(message.to_owned()), hooks, ..Event::new(Status::Failed) };
    let (type_name, location) = ("AWS::Test::Thing", &Location::default());
    Context { type_name, operation: "CREATE", identifier: Some("#/N"), request_token: None, location }.event(&event)
}

#[test]
fn failed_hook_decides_the_next_step() {
    let hook = Hook { status: "HOOK_COMPLETE_FAILED".to_owned(), ..Hook::default() };
    let step = |error| {
        next_step(&advice::create(thing(), &urn("thing"), &props(json!({})), &error, &CollisionFacts::default()))
    };
    let expected = Some("meet the rule of the hook above, or ask the hook's owner for an exception".to_owned());
    assert_eq!(step(failed("ValidationException", "blocked", vec![hook])), expected);
    assert_ne!(step(failed("ValidationException", "blocked. Hook failures: quoted", Vec::new())), expected);
}

/// Returns the error message of each operation for a code.
fn error_messages(code: &str) -> [String; 4] {
    let error = service_error(code, "m");
    [
        advice::create(
            thing(),
            &urn("thing"),
            &props(json!({ "name": "a", "n": 7 })),
            &error,
            &CollisionFacts::default(),
        ),
        advice::read(thing(), "a|7", &error),
        advice::unsettled_update(
            generated::resource("aws-native:iam:Role").unwrap(),
            &Plan::default(),
            &urn("thing"),
            &error,
        ),
        advice::delete(thing(), &urn("thing"), "a|7", false, &error),
    ]
}

/// Describes the retry policy for a handler error code.
fn retry_policy(code: &str) -> &'static str {
    let create = Mutation::Create { desired: "{}" };
    let again = |message: &str, named| retry::verdict(create, code, message, named) != Retry::No;
    let by_message = ["rate exceeded", "role cannot be assumed"].into_iter().any(|message| again(message, false));
    match (again("", true), again("", false), by_message) {
        (true, _, _) => "yes",
        (false, true, _) => "unless a create reported an ID",
        (false, false, true) => "depends on the message",
        _ if retry::verdict(Mutation::Delete { identifier: "a" }, code, "", false) != Retry::No => {
            "updates and deletes"
        }
        (false, false, false) => "no",
    }
}

/// `InvalidArgument` as gRPC writes it.
fn screaming(code: &str) -> String {
    let mut name = String::new();
    for letter in code.chars() {
        if letter.is_ascii_uppercase() && !name.is_empty() {
            name.push('_');
        }
        name.push(letter.to_ascii_uppercase());
    }
    name
}

#[tokio::test]
async fn error_kinds_map_to_grpc_codes() {
    for (kind, code) in [
        (CloudErrorKind::Service { code: "InvalidRequest".to_owned() }, Code::InvalidArgument),
        (CloudErrorKind::Service { code: "AlreadyExists".to_owned() }, Code::AlreadyExists),
        (CloudErrorKind::Service { code: "NotStabilized".to_owned() }, Code::Unknown),
        (CloudErrorKind::Unreachable, Code::Unavailable),
        (CloudErrorKind::Credentials { next: "n".to_owned() }, Code::Unauthenticated),
        (CloudErrorKind::TimedOut, Code::DeadlineExceeded),
        (CloudErrorKind::Canceled, Code::Canceled),
        (CloudErrorKind::Malformed, Code::Unknown),
    ] {
        let cloud = FakeCloud::default();
        let error = CloudError::new(kind.clone(), "m");
        cloud.with(|script| script.create_failure = Some(CreateFailure::Nothing(error)));
        let request: Json = json!({ "name": "a", "n": 7 });
        let request = CreateRequest { urn: urn("thing"), properties: props(request), timeout: None, preview: false };

        match create(thing(), request, &cloud).await {
            Err(Failure::Refused { code: found, message }) => {
                assert_eq!(found, code, "{kind:?}");
                assert!(message.starts_with("creating resource: m"), "{message}");
            }
            other => panic!("{other:?}"),
        }
    }
}
