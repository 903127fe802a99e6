//! The next step for messages whose code would suggest another one.

use lifecycle::advice::{self, CollisionFacts};
use value::Map;

use super::resource;
use crate::support::fake_cloud::service_error;
use crate::support::values::urn;

fn next_step(token: &str, code: &str, message: &str) -> String {
    let error = service_error(code, &format!("operation CREATE failed with {code:?}: {message}"));
    let text = advice::create(resource(token), &urn("thing"), &Map::new(), &error, &CollisionFacts::default());
    text.split_once("next step: ").map(|(_, step)| step.to_owned()).unwrap_or_default()
}

#[test]
fn denial_names_the_role_or_the_policy_that_decides() {
    let image = "Access denied while validating ECR URI 'agent:1'. The execution role requires permissions for \
         ecr:GetAuthorizationToken, ecr:BatchGetImage, and ecr:GetDownloadUrlForLayer operations.";
    let index = "Access denied for operation 'CreateIndex'.";
    let api = "User: arn:aws:iam::111122223333:user/ci is not authorized to perform: cloudformation:CreateResource";
    for (token, message, expected) in [
        ("bedrockagentcore:Runtime", image, "the role that this resource uses"),
        ("bedrockagentcore:Runtime", "Access denied", "the permissions of the caller"),
        ("opensearchserverless:Index", index, "data access policy"),
        ("opensearchserverless:Index", api, "the IAM action cloudformation:CreateResource"),
        ("opensearchserverless:Collection", index, "the permissions of the caller"),
    ] {
        let step = next_step(token, "AccessDenied", message);
        assert!(step.contains(expected), "{token} {message}: {step}");
    }
}

#[test]
fn name_that_a_delete_has_blocked_needs_only_time() {
    let blocked = "The bucket is in a transitional state because of a previous deletion attempt. Try again later.";
    for (token, code, message, expected) in [
        ("s3tables:TableBucket", "AlreadyExists", blocked, "try again in ten minutes"),
        ("s3outposts:Bucket", "ResourceConflict", blocked, "try again in ten minutes"),
        (
            "s3tables:TableBucket",
            "AlreadyExists",
            "The bucket that you tried to create already exists.",
            "another name",
        ),
    ] {
        let step = next_step(token, code, message);
        assert!(step.contains(expected), "{token} {code}: {step}");
    }
}
