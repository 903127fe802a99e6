//! Every Cloud Control error has exactly one next step, specific to the resource.

use metadata::model::Handler;
use metadata::model::Type::{Integer, String as Text};
use metadata::view::Resource;
use provider::aws::cloud_control::api::Mutation;
use provider::aws::cloud_control::classify::{Blame, ErrorClass};
use provider::aws::cloud_control::retry::{self, Retry};
use provider::aws::cloud_control::{CloudError, CloudErrorKind, CreateFailure};
use provider::change::plan::Plan;
use provider::lifecycle::advice;
use provider::lifecycle::{Code, CreateRequest, Failure};
use serde_json::{Value as Json, json};

use crate::lifecycle::fake_cloud::{FakeCloud, service_error};
use crate::lifecycle::models::*;
use crate::lifecycle::types;
use crate::lifecycle::values::{props, urn};
use crate::support::lifecycle::create;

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

/// Returns the next step of an error whose message is `m`.
#[track_caller]
fn next_step(text: &str) -> Option<String> {
    let next = text.strip_prefix("m\n  next step: ").unwrap_or_else(|| panic!("{text}"));
    assert_eq!(text.matches("next step").count(), 1, "{text}");
    Some(next.to_owned())
}

#[test]
fn creates() {
    let import = |id: &str| format!("`pulumi import aws-native:test:Thing thing '{id}'`");
    let existing =
        |code: &str, existing: &str| CloudError { existing: Some(existing.into()), ..service_error(code, "m") };
    let aliases =
        "if the program has renamed or moved this resource, list its old name in the resource option `aliases`";
    let taken = |id: &str| {
        let (name, n) = id.split_once('|').unwrap();
        let retained = json!({"Name": name, "N": n});
        format!(
            "{aliases};\n    if another resource of the stack has the name and gives it up in this run, delete it first: \
             run `pulumi up` with a `--target` for it and for each of its dependents;\n    \
             if this run replaces this resource, as with `--replace` or `replaceWith`, set the resource option \
             `deleteBeforeReplace` and force the replacement with `--replace`;\n    \
             if `retainOnDelete`, `deletedWith` or a failed replacement has left it, set \
             `import: '{retained}'` for one run;\n    if the stack does not have it, run {} to manage it, or choose another name",
            import(id)
        )
    };
    let named = || json!({ "name": "a", "n": 7 });
    for (error, inputs, expected) in [
        (service_error("AlreadyExists", "m"), named(), Some(taken("a|7"))),
        (service_error("AlreadyExistsException", "m"), named(), Some(taken("a|7"))),
        // Large numbers have no exponent.
        (
            service_error("AlreadyExists", "m"),
            json!({ "name": "a", "n": 30_000_000_000_u64 }),
            Some(taken("a|30000000000")),
        ),
        // The ID from the inputs is preferred, because the reported one may not be importable.
        (existing("AlreadyExists", "{\"/properties/Name\":\"a\"}"), named(), Some(taken("a|7"))),
        (existing("AlreadyExists", "a|8"), json!({ "name": "a" }), Some(taken("a|8"))),
        (service_error("AlreadyExists", "m"), json!({ "name": { "$secret": "a" }, "n": 7 }), Some(taken("Name|N"))),
        (
            existing("GeneralServiceException", "a|7"),
            named(),
            Some(format!(
                "{aliases}; if the existing resource is yours but not in the stack, run {} to manage it, otherwise choose \
                 another name",
                import("a|7")
            )),
        ),
        (
            service_error("ClientTokenConflictException", "m"),
            named(),
            Some(format!(
                "AWS may have executed a different request with the same client token; if the resource exists, \
                 run {}, otherwise retry",
                import("a|7")
            )),
        ),
        (
            service_error("AccessDeniedException", "m"),
            json!({}),
            Some(
                "grant the caller these IAM actions: cloudformation:CreateResource, \
                 cloudformation:GetResourceRequestStatus, cloudformation:GetResource, test:CreateThing, \
                 test:TagThing, test:GetThing (other operations also need cloudformation:UpdateResource, \
                 cloudformation:DeleteResource, cloudformation:ListResources)"
                    .to_owned(),
            ),
        ),
        (
            service_error("NotStabilized", "m"),
            named(),
            Some(
                "check the service's console and events to see why the resource did not stabilize, fix the \
                 cause, then retry"
                    .to_owned(),
            ),
        ),
        (
            service_error("RequestTokenNotFoundException", "m"),
            named(),
            Some(format!(
                "check the outcome with `aws cloudcontrol list-resource-requests`; if the resource exists, run {}",
                import("a|7")
            )),
        ),
        (CloudError::new(CloudErrorKind::NotStarted, "m"), named(), Some("run the command again".to_owned())),
    ] {
        let text = advice::create(thing(), &urn("thing"), &props(inputs), &error);
        assert_eq!(next_step(&text), expected, "{error:?}");
    }
}

/// The next step depends on whether the state, the journal or neither has the resource.
#[test]
fn interrupted_creates() {
    let longer = "increase the resource's `customTimeouts` if it needs more time, then ";
    let read_first = "run the command again; the resource is in the state and will be refreshed first";
    let resume = "run the command again; the provider will resume the request";
    let look = "check the outcome with `aws cloudcontrol list-resource-requests`; if the resource exists, run `pulumi \
         import aws-native:test:Thing thing 'a|7'`";
    for (kind, before) in [(CloudErrorKind::TimedOut, longer), (CloudErrorKind::Canceled, "")] {
        let inputs = props(json!({ "name": "a", "n": 7 }));
        let error = |kept| CloudError { kept, ..CloudError::new(kind.clone(), "m") };
        let create = |kept| next_step(&advice::create(thing(), &urn("thing"), &inputs, &error(kept)));
        assert_eq!(create(true), Some(format!("{before}{resume}")));
        assert_eq!(create(false), Some(format!("{before}{look}")));
        let partly = advice::partly_created(thing(), &urn("thing"), &inputs, &error(false));
        assert_eq!(next_step(&partly), Some(format!("{before}{read_first}")));
    }
    // The error and the shutdown warning must agree, because only one may arrive.
    for operation in ["Update", "Delete"] {
        let error = CloudError::new(CloudErrorKind::Canceled, "m");
        let text = match operation {
            "Update" => advice::unsettled_update(thing(), &Plan::default(), &urn("thing"), &error),
            _ => advice::delete(thing(), "a|7", &error),
        };
        let shutdown_advice =
            advice::interrupted::next_step(operation, urn("thing").as_str(), false, Some("r-1"), Some("a|7"));
        assert_eq!(next_step(&text), Some(shutdown_advice), "{operation}");
    }
}

#[test]
fn other_operations() {
    let service = |code: &str| service_error(code, "m");
    let read = |id: &str, code: &str| advice::read(thing(), id, &service(code));
    let delete = |error: &CloudError| advice::delete(thing(), "a", error);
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
            read("a|7", "AccessDeniedException"),
            Some(
                "grant the caller these IAM actions: cloudformation:GetResource, test:GetThing, test:TagThing \
                 (other operations also need cloudformation:CreateResource, cloudformation:UpdateResource, \
                 cloudformation:DeleteResource, cloudformation:ListResources)",
            ),
        ),
        // An explicit deny needs different advice.
        (
            advice::read(
                thing(),
                "a|7",
                &service_error("AccessDenied", "with an explicit deny in a service control policy"),
            )
            .replace("with an explicit deny in a service control policy", "m"),
            Some(
                "an explicit deny overrides any allow; change the policy named in the AWS error above to permit \
                 these IAM actions: cloudformation:GetResource, test:GetThing, test:TagThing (other operations \
                 also need cloudformation:CreateResource, cloudformation:UpdateResource, \
                 cloudformation:DeleteResource, cloudformation:ListResources)",
            ),
        ),
        (
            delete(&service("UnauthorizedTaggingOperation")),
            Some(
                "grant the caller these IAM actions: cloudformation:DeleteResource, \
                 cloudformation:GetResourceRequestStatus, test:DeleteThing (other operations also need \
                 cloudformation:CreateResource, cloudformation:GetResource, cloudformation:UpdateResource, \
                 cloudformation:ListResources)",
            ),
        ),
        (
            delete(&service("TypeNotFoundException")),
            Some(
                "AWS::Test::Thing is not available in this region, or is a third-party type that is not \
                 activated; use another region, or activate the type; \
                 if AWS has retired the type, run `pulumi state delete`",
            ),
        ),
        (
            delete(&service("UnsupportedActionException")),
            Some(
                "Cloud Control cannot delete AWS::Test::Thing; use a provider that calls the service's own API; \
                 if AWS has retired the type, run `pulumi state delete`",
            ),
        ),
        (
            delete(&service("ServiceLimitExceeded")),
            Some("request an increase in Service Quotas, or delete unused resources"),
        ),
        (
            delete(&service("ClientTokenConflictException")),
            Some(
                "AWS may have executed a different request with the same client token; run `pulumi refresh`, \
                 then retry",
            ),
        ),
        (delete(&service("Throttling")), Some("retry later, or reduce concurrency with `--parallel`")),
        (
            delete(&service("ConcurrentOperationException")),
            Some("wait for the other operation on the resource to finish, then retry"),
        ),
        (
            delete(&service("InvalidCredentialsException")),
            Some(
                "the service rejected the handler's credentials; check the role in `aws-native:roleArn` or renew \
                 your credentials, then retry",
            ),
        ),
        (
            advice::update(thing(), &Plan::default(), &urn("thing"), &service("NotFound")),
            Some(
                "if the resource no longer exists, run `pulumi refresh`; otherwise a resource that it refers to \
                 is missing, so check the names, IDs and ARNs in its properties",
            ),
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
                "increase the resource's `customTimeouts` if it needs more time, then run `pulumi refresh`, then \
                 retry; the provider will wait for the request if it is still running",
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
            "bad",
            "fix the properties named in the AWS error above, then retry; a name such as `BucketName` is \
             `bucketName` in the program"
                .to_owned(),
        ),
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
        (
            "blocked. Hook failures: HookName: Acme::Guard",
            "a CloudFormation hook rejected the operation; fix the problem that it reports, or ask the hook's \
             owner for an exception"
                .to_owned(),
        ),
    ] {
        for code in ["ValidationException", "ValidationError"] {
            let error = service_error(code, &format!("{message}\n  type: AWS::Test::Thing, identifier: #/N"));
            let text = advice::create(thing(), &urn("thing"), &props(json!({})), &error);
            assert_eq!(text.split_once("\n  next step: ").map(|(_, next)| next), Some(expected.as_str()), "{message}");
        }
    }
}

#[test]
fn every_error_code_is_documented_and_has_a_next_step() {
    let mut groups: Vec<(ErrorClass, &str, Vec<&str>)> = Vec::new();
    for (code, class) in ErrorClass::known() {
        let policy = retry_policy(if code == "GeneralService" { "GeneralServiceException" } else { code });
        match groups.iter_mut().find(|group| (group.0, group.1) == (class, policy)) {
            Some((_, _, codes)) => codes.push(code),
            None => groups.push((class, policy, vec![code])),
        }
    }
    groups.push((ErrorClass::Other, retry_policy("Other"), vec!["any other"]));
    let mut missing = Vec::new();
    for (class, policy, codes) in groups {
        let blame = match class.blame() {
            Blame::User => "you",
            Blame::Service => "AWS",
            Blame::Provider => "provider",
        };
        let grpc = format!("{:?}", provider::aws::cloud_control::status::for_class(class));
        let codes: Vec<String> = codes.iter().map(|code| format!("`{code}`")).collect();
        let listed = codes.join(", ").replace("`any other`", "any other");
        let rows = [
            ("docs/user/errors.md", format!("| {listed} | {blame} | {policy} | ")),
            ("docs/dev/protocol.md", format!("| {listed} | {} |", screaming(&grpc))),
        ];
        for (path, start) in rows {
            let page = std::fs::read_to_string(format!("{}/../{path}", env!("CARGO_MANIFEST_DIR"))).unwrap();
            if !page.lines().any(|line| line.starts_with(&start)) {
                missing.push(format!("{path}: {start}"));
            }
        }
        for message in error_messages(codes[0].trim_matches('`')) {
            assert!(next_step(&message).is_some(), "no next step in: {message}");
        }
    }
    assert!(missing.is_empty(), "missing rows:\n{}", missing.join("\n"));
}

/// Returns the error message of each operation for a code.
fn error_messages(code: &str) -> [String; 4] {
    let error = service_error(code, "m");
    [
        advice::create(thing(), &urn("thing"), &props(json!({ "name": "a", "n": 7 })), &error),
        advice::read(thing(), "a|7", &error),
        advice::update(types::role(), &Plan::default(), &urn("thing"), &error),
        advice::delete(thing(), "a|7", &error),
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
        let request = CreateRequest {
            urn: urn("thing"),
            properties: props(request),
            timeout: None,
            reads_first: false,
            preview: false,
        };
        match create(thing(), request, &cloud).await {
            Err(Failure::Refused { code: found, message }) => {
                assert_eq!(found, code, "{kind:?}");
                assert!(message.starts_with("creating resource: m"), "{message}");
            }
            other => panic!("{other:?}"),
        }
    }
}
