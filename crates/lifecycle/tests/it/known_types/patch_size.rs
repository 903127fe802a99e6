//! Updates whose patch exceeds Cloud Control's limit.

use lifecycle::Code;
use serde_json::{Value as Json, json};

use crate::support::deployment::{Deployment, History};
use crate::support::stored::Failure;

const LIMIT: usize = 262_144;
const TOO_LONG: &str = "1 validation error detected: Value at 'patchDocument' failed to satisfy constraint: Member \
     must have length less than or equal to 262144";

/// Returns the error of an update that AWS rejects with `message`, and the length of its only patch.
async fn rejected(deployment: &mut Deployment, program: &Json, message: &str) -> (String, usize) {
    deployment.refuse("ValidationException", message);
    let Err(Failure::Refused { code: Code::InvalidArgument, message }) = deployment.update(program).await else {
        panic!("the update was not rejected");
    };

    let patches = deployment.cloud.patches();
    assert_eq!(patches.len(), 1);
    (message, patches[0].to_string().chars().count())
}

/// Checks the error for an edit of `list`, and follows its next step. Each pair is a program and its model.
async fn check_list(token: &'static str, list: &str, before: (Json, Json), after: (Json, Json)) {
    let mut deployment = Deployment::new(History::Created, token, &before.0, &before.1).await;
    let (message, length) = rejected(&mut deployment, &after.0, TOO_LONG).await;
    assert_eq!(
        message,
        format!(
            "updating resource: nothing was changed, because the patch has {length} characters and Cloud Control's \
             limit is 262144.\n  \
             Its largest part is {list}. A list is sent whole, with all that AWS or others have added to it.\n  \
             next step: make the same change with the service's own console or CLI, then refresh and deploy:\n    \
             pulumi up --refresh --target 'urn:pulumi:dev::test::aws-native:test:Thing::thing' --stack dev\n  \
             more: run `pulumi-resource-aws-native explain E226` (errors.md)"
        )
    );

    deployment.cloud.set(after.1);
    deployment.refresh().await;
    assert_eq!(deployment.plan(&after.0), Vec::<String>::new());
    deployment.update(&after.0).await.unwrap();
    assert_eq!(deployment.cloud.patches().len(), 1);
}

/// The program and the model of a distribution with 700 cache behaviors.
fn distribution(first_policy: &str) -> (Json, Json) {
    let behavior = |index: usize| {
        let (path, cache) = (format!("/p{index}/*"), "658327ea-f89d-4fab-a63d-7e88639e58f6");
        let policy = if index == 0 { first_policy } else { "allow-all" };
        let own = json!({
            "pathPattern": path, "targetOriginId": "o", "viewerProtocolPolicy": policy, "cachePolicyId": cache,
        });
        let live = json!({
            "PathPattern": path, "TargetOriginId": "o", "ViewerProtocolPolicy": policy, "CachePolicyId": cache,
            "AllowedMethods": ["HEAD", "GET"], "CachedMethods": ["HEAD", "GET"], "Compress": false,
            "SmoothStreaming": false, "FieldLevelEncryptionId": "", "FunctionAssociations": [],
            "LambdaFunctionAssociations": [], "TrustedKeyGroups": [], "TrustedSigners": [],
            "GrpcConfig": { "Enabled": false },
        });
        (own, live)
    };
    let (own, live): (Vec<_>, Vec<_>) = (0..700).map(behavior).unzip();
    (
        json!({ "distributionConfig": { "enabled": true, "cacheBehaviors": own } }),
        json!({ "Id": "a", "DistributionConfig": { "Enabled": true, "CacheBehaviors": live } }),
    )
}

/// The program and the model of a security group with 1,000 rules.
fn group(first_letter: &str) -> (Json, Json) {
    let rule = |port: usize| {
        let letter = if port == 1 { first_letter } else { "d" };
        let (text, cidr) = (letter.repeat(190), "10.0.0.0/8");
        (
            json!({ "ipProtocol": "tcp", "fromPort": port, "toPort": port, "cidrIp": cidr, "description": text }),
            json!({ "IpProtocol": "tcp", "FromPort": port, "ToPort": port, "CidrIp": cidr, "Description": text }),
        )
    };
    let (own, live): (Vec<_>, Vec<_>) = (1..=1000).map(rule).unzip();
    (
        json!({ "groupDescription": "g", "securityGroupIngress": own }),
        json!({ "Id": "a", "GroupDescription": "g", "SecurityGroupIngress": live }),
    )
}

#[tokio::test]
async fn list_that_defaults_make_too_large_is_changed_in_aws() {
    let (before, after) = (distribution("allow-all"), distribution("https-only"));
    assert!(before.0.to_string().len() < LIMIT);
    check_list("cloudfront:Distribution", "distributionConfig.cacheBehaviors", before, after).await;
}

#[tokio::test]
async fn shared_list_that_is_too_large_is_changed_in_aws() {
    check_list("ec2:SecurityGroup", "securityGroupIngress", group("d"), group("e")).await;
}

/// Returns the error for an API whose write-only body gets `chars` characters, and the length of the patch.
async fn rejected_body(chars: usize, message: &str) -> (String, usize) {
    let api = |chars: usize| json!({ "name": "a", "body": { "openapi": "3.0.1", "x-note": "é".repeat(chars) } });
    let live = json!({ "RestApiId": "a", "Name": "a" });
    let mut deployment = Deployment::new(History::Created, "apigateway:RestApi", &api(1), &live).await;
    rejected(&mut deployment, &api(chars), message).await
}

#[tokio::test]
async fn write_only_value_must_be_shortened() {
    let (message, length) = rejected_body(LIMIT, TOO_LONG).await;
    let expected = "Its largest part is body.\n  next step: shorten body, or store it in S3 if the type allows that\n";
    assert!(message.contains(&format!("the patch has {length} characters")) && message.contains(expected), "{message}");
}

#[tokio::test]
async fn many_entries_count_as_their_map_and_no_key_is_shown() {
    let variables: Json = (0..300).map(|index| (format!("canary{index}"), "v".repeat(900))).collect();
    let old = json!({ "description": "a", "variables": { "first": "v" } });
    let live = json!({ "Description": "a", "Variables": { "first": "v" } });
    let mut deployment = Deployment::new(History::Created, "apigateway:Stage", &old, &live).await;

    let new = json!({ "description": "d".repeat(2000), "variables": variables });
    let (message, _) = rejected(&mut deployment, &new, TOO_LONG).await;
    assert!(message.contains("Its largest part is variables.\n") && !message.contains("canary"), "{message}");
}

#[tokio::test]
async fn list_inside_a_new_object_is_named() {
    let live = json!({ "BucketName": "a" });
    let mut deployment = Deployment::new(History::Created, "s3:Bucket", &json!({ "bucketName": "a" }), &live).await;

    let rule = |index: usize| json!({ "id": index.to_string(), "status": "Enabled", "prefix": "p".repeat(900) });
    let new = json!({ "bucketName": "a", "lifecycleConfiguration": { "rules": (0..300).map(rule).collect::<Json>() } });
    let (message, _) = rejected(&mut deployment, &new, TOO_LONG).await;
    assert!(message.contains("Its largest part is lifecycleConfiguration.rules. A list"), "{message}");
}

#[tokio::test]
async fn other_rejections_keep_the_message_of_aws() {
    // The second patch is over the limit only in bytes.
    for (chars, cause, entry) in [(LIMIT, "the model is invalid", "E25`"), (LIMIT / 2, TOO_LONG, "E226`")] {
        let (message, _) = rejected_body(chars, cause).await;
        assert!(message.contains(cause) && message.contains(entry), "{message}");
        assert!(!message.contains("nothing was changed"), "{message}");
    }
}
