//! Retry verdicts by operation, code and message.

use super::*;

const UPDATE: Mutation<'static> = Mutation::Update { identifier: "a", patch: "[]" };

#[test]
fn role_propagation_messages_are_recognized() {
    for message in [
        "The role defined for the function cannot be assumed by Lambda.",
        "Role with arn: x, could not be assumed because it does not exist or the trusted entity is not correct",
        "Could not assume role arn:x. Please ensure that the role exists and allows principal s to assume the role.",
        "The execution role you provide must allow AWS EventBridge Scheduler to assume the role.",
        "AWS CodeDeploy does not have the permissions required to assume the role arn:x.",
        "CodePipeline is not authorized to perform AssumeRole on role arn:x",
        "No permission to assume role: arn:x",
        "Firehose is unable to assume role arn:x.",
        "Error in assuming access role arn:x",
        "unable to perform: sts:AssumeRole on resource: arn:x",
        "Kinesis Analytics Service doesn't have permissions to assume the provided role.",
        "DataSync service was unable to perform sts:AssumeRole on arn:x",
        "Budgets permission required to assume [ExecutionRole: arn:x].",
        "Invalid IamInstanceProfile: p",
        "Invalid parameter: Policy Error: PrincipalNotFound",
        "This resource policy contains an unsupported principal.",
        "Nonexistent role or missing ssm service principal in trust policy: arn:x",
        "Invalid principal in policy: \"AWS\":\"arn:x\"",
    ] {
        for mutation in [Mutation::Create { desired: "{}" }, UPDATE] {
            for code in ["InvalidRequest", "InvalidRequestException", "GeneralServiceException", "InternalFailure", ""]
            {
                let found = verdict(mutation, code, message, false);
                assert_eq!(found, Retry::Within(PROPAGATION_WINDOW), "{mutation:?} {code} {message}");
            }
        }

        for code in ["AlreadyExists", "NotUpdatable", "ServiceLimitExceeded", "UnauthorizedTaggingOperation"] {
            assert_eq!(verdict(UPDATE, code, message, false), Retry::No, "{code} {message}");
        }
        let delete = Mutation::Delete { identifier: "a" };
        assert_eq!(verdict(delete, "InvalidRequest", message, true), Retry::No, "{message}");
    }
}

#[test]
fn permissions_of_a_new_role_may_not_be_known_yet() {
    let create = Mutation::Create { desired: "{}" };
    let denied = "The execution role is not authorized to perform: kinesis:DescribeStream";
    for (mutation, code, message, expected) in [
        (create, "AccessDenied", denied, Retry::Within(PROPAGATION_WINDOW)),
        (create, "InvalidRequest", denied, Retry::Within(PROPAGATION_WINDOW)),
        (UPDATE, "InvalidRequest", denied, Retry::Within(PROPAGATION_WINDOW)),
        (create, "NotFound", "The role with name r cannot be found.", Retry::Within(PROPAGATION_WINDOW)),
        (
            create,
            "GeneralServiceException",
            "Value (p) is not valid for the instance profile",
            Retry::Within(PROPAGATION_WINDOW),
        ),
        (
            create,
            "InvalidRequest",
            "The IAM Role arn:aws:iam::1:role/dms-vpc-role is not configured properly",
            Retry::Within(PROPAGATION_WINDOW),
        ),
        (
            create,
            "InvalidRequest",
            "The role ARN does not have required permissions configured. Please grant trust permission for API Gateway",
            Retry::Within(PROPAGATION_WINDOW),
        ),
        (create, "InvalidRequest", "Invalid value for the parameter Policy.", Retry::Within(PROPAGATION_WINDOW)),
        // The role being updated does not exist.
        (UPDATE, "NotFound", "The role with name r cannot be found.", Retry::No),
        (create, "NotFound", "Queue q was not found.", Retry::No),
        (create, "InvalidRequest", "Invalid role description", Retry::Within(PROPAGATION_WINDOW)),
        (create, "InvalidRequest", "Model validation failed (#/Role: failed validation constraint)", Retry::No),
        (create, "InvalidRequest", "Invalid name for 'AWS::Lambda::Permission'", Retry::No),
        (create, "InternalFailure", "Cannot invoke getRoleArn() because the model is null", Retry::No),
        (create, "InternalFailure", denied, Retry::Within(PROPAGATION_WINDOW)),
        (
            create,
            "AccessDenied",
            "User: arn:aws:iam::1:user/u is not authorized to perform: iam:PassRole on resource: arn:aws:iam::1:role/x",
            Retry::No,
        ),
        (create, "AccessDenied", "User u is not authorized to perform: sqs:CreateQueue", Retry::No),
        (create, "AccessDenied", "User: arn:aws:sts::1:assumed-role/D/s is not authorized to perform: a:B", Retry::No),
        (create, "AlreadyExists", denied, Retry::No),
        (Mutation::Delete { identifier: "a" }, "AccessDenied", denied, Retry::No),
    ] {
        assert_eq!(blames_a_new_role(mutation, code, message), expected, "{code} {message:?}");
    }
}

#[test]
fn retryable_failures() {
    let create = Mutation::Create { desired: "{}" };
    let delete = Mutation::Delete { identifier: "a" };
    for (mutation, code, message, named, expected) in [
        (create, "Throttling", "", true, Retry::Attempts),
        (create, "ServiceInternalError", "", false, Retry::Attempts),
        (create, "ServiceInternalError", "", true, Retry::No),
        (delete, "ServiceInternalError", "", true, Retry::Attempts),
        (delete, "NetworkFailure", "", true, Retry::Attempts),
        (delete, "ConcurrentOperationException", "", true, Retry::Attempts),
        (delete, "ResourceConflict", "", true, Retry::Within(SHORT_WINDOW)),
        (create, "ResourceConflict", "", false, Retry::No),
        (create, "GeneralServiceException", "Rate exceeded (Service: GameLift)", false, Retry::Attempts),
        (create, "GeneralServiceException", "Rate exceeded (Service: GameLift)", true, Retry::No),
        (delete, "InternalFailure", "RequestLimitExceeded", true, Retry::Attempts),
        (delete, "", "Too Many Requests", true, Retry::Attempts),
        (delete, "AccessDenied", "Rate exceeded", true, Retry::No),
        (delete, "InvalidRequest", "Too many (Service: Lambda, Status Code: 429)", true, Retry::No),
        (delete, "GeneralServiceException", "Too many (Service: Lambda, Status Code: 429)", true, Retry::Attempts),
        (delete, "GeneralServiceException", "Slow down (Service: S3, Status Code: 503)", true, Retry::Attempts),
        (UPDATE, "InternalFailure", "Service Unavailable", true, Retry::Attempts),
        (delete, "InvalidRequest", "no (Service: S3, Status Code: 503)", true, Retry::No),
        (delete, "GeneralServiceException", "no (Service: S3, Status Code: 400)", true, Retry::No),
        (delete, "GeneralServiceException", "Connection reset", true, Retry::Attempts),
        (create, "InternalFailure", "Unable to execute HTTP request: Connection reset by peer", true, Retry::No),
        (create, "ServiceLimitExceeded", "10 queues at most", false, Retry::No),
        (delete, "GeneralServiceException", "read: connection reset by peer", true, Retry::Attempts),
        (
            create,
            "InvalidRequest",
            "The role defined for the function cannot be assumed by Lambda.",
            false,
            Retry::Within(PROPAGATION_WINDOW),
        ),
        (create, "InvalidRequest", "Role arn:x does not exist yet", false, Retry::Within(PROPAGATION_WINDOW)),
        (create, "InvalidRequest", "Role arn:x does not exist", false, Retry::No),
        (
            create,
            "AccessDenied",
            "Neither the global service principal states.amazonaws.com, nor the regional one is authorized to assume \
                 the provided role.",
            false,
            Retry::Within(PROPAGATION_WINDOW),
        ),
        (
            create,
            "InvalidRequest",
            "CodeBuild is not authorized to perform: sts:AssumeRole on arn:x",
            false,
            Retry::Within(PROPAGATION_WINDOW),
        ),
        (
            create,
            "GeneralServiceException",
            "Invalid IAM Instance Profile name",
            false,
            Retry::Within(PROPAGATION_WINDOW),
        ),
        (create, "AccessDenied", "User u is not authorized to perform: sts:AssumeRole on x", false, Retry::No),
        (create, "AccessDenied", "User u was unable to perform sts:AssumeRole on x", false, Retry::No),
        (create, "InvalidRequest", "DataSync service was unable to perform sts:AssumeRole", true, Retry::No),
        (create, "InvalidRequest", "The role is not authorized to perform x:Y", false, Retry::No),
        (create, "InvalidRequest", "bad name", false, Retry::No),
        (create, "AlreadyExists", "", true, Retry::No),
        (create, "NotStabilized", "", true, Retry::No),
    ] {
        assert_eq!(verdict(mutation, code, message, named), expected, "{code} {message:?} named {named}");
    }
}

#[test]
fn passing_conditions_are_recognized_under_every_generic_code() {
    for (message, window) in [
        ("Unable to complete operation due to concurrent modification. Please try again later.", TEMPORARY_WINDOW),
        ("The function could not be updated due to a concurrent update operation.", TEMPORARY_WINDOW),
        ("The operation cannot be performed at this time. An update is in progress for resource: f", TEMPORARY_WINDOW),
        ("A conflicting conditional operation is currently in progress against this resource.", TEMPORARY_WINDOW),
        ("Schema is currently being altered, please wait until that is complete.", TEMPORARY_WINDOW),
        ("You must wait 60 seconds after deleting a queue before you can create another", PROPAGATION_WINDOW),
        ("Incorrect S3 bucket policy is detected for bucket: logs", SHORT_WINDOW),
        ("Unable to validate the following destination configurations", SHORT_WINDOW),
        ("DataSync location access test failed: could not list the bucket", SHORT_WINDOW),
        ("Unable to publish test message to notification target arn:x", SHORT_WINDOW),
        ("TargetGroup has targets registered with it.", TEMPORARY_WINDOW),
    ] {
        for code in ["ResourceConflict", "GeneralServiceException", "InvalidRequest", "InvalidRequestException", ""] {
            assert_eq!(passing_condition(code, message), Retry::Within(window), "{code} {message}");
        }
        for code in ["NotStabilized", "NotUpdatable", "NotFound", "InternalFailure", "ValidationException"] {
            assert_eq!(passing_condition(code, message), Retry::No, "{code} {message}");
        }
    }
}

#[test]
fn advice_to_fix_something_first_is_not_a_passing_condition() {
    for (code, message) in [
        ("InvalidRequest", "Attach a policy to the role and try again."),
        ("InvalidRequest", "Model validation failed (#/Description: 'try again later' is too long)"),
        ("GeneralServiceException", "User u is not authorized to perform: a:B. Try again later."),
        ("AlreadyExists", "The name is taken. Choose another or try again later."),
        ("InvalidRequest", "A secret with this name is already scheduled for deletion."),
        ("InvalidRequest", "TargetGroup is in use by a service."),
    ] {
        assert_eq!(passing_condition(code, message), Retry::No, "{code} {message}");
    }
}
