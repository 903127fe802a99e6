//! Checks of the lookups, of objects and emptying, and of patches that one service treats specially.

use std::process::Command;

use anyhow::{Result, ensure};
use serde_json::{Value as Json, json};
use value::{Asset, Value};

use super::Finding;
use super::stack::{Stack, document, map, string};
use crate::harness::provider::properties;
use crate::scenarios::matrix::engine::State;

pub(super) fn ami(stack: &Stack<'_>) -> Result<Finding> {
    let image = stack.amazon_linux()?;
    ensure!(
        string(&image, "id").starts_with("ami-") && string(&image, "architecture") == "x86_64",
        "found another image"
    );
    Ok(Finding::Passed)
}

pub(super) fn default_vpc(stack: &Stack<'_>) -> Result<Finding> {
    match stack.invoke("ec2:getDefaultVpc", &json!({})) {
        Err(error) if error.to_string().contains("has no default VPC") => {
            Ok(Finding::Untested("the region has no default VPC".into()))
        }
        Err(error) => Err(error),
        Ok(vpc) if vpc.get("subnetIds").and_then(Value::as_array).is_some_and(|ids| !ids.is_empty()) => {
            Ok(Finding::Passed)
        }
        Ok(_) => Ok(Finding::Untested("the default VPC has no default subnet".into())),
    }
}

pub(super) fn login(stack: &Stack<'_>) -> Result<Finding> {
    let login = stack.invoke("ecr:getAuthorizationToken", &json!({}))?;
    ensure!(string(&login, "userName") == "AWS" && !string(&login, "password").is_empty(), "expected a login for AWS");
    Ok(Finding::Passed)
}

pub(super) fn secret(stack: &Stack<'_>) -> Result<Finding> {
    let inputs =
        json!({"name": format!("{}-secret", stack.runner.ledger.prefix), "secretString": r#"{"word":"live"}"#});
    let id = stack.create("AWS::SecretsManager::Secret", &inputs)?.state.id;
    let found = stack.invoke("secretsmanager:getSecretVersion", &json!({"secretId": id, "jsonKey": "word"}))?;
    ensure!(string(&found, "secretString") == "live", "read another value");
    Ok(Finding::Passed)
}

pub(super) fn site(stack: &Stack<'_>) -> Result<Finding> {
    let inputs = json!({"forceDestroy": true, "versioningConfiguration": {"status": "Enabled"}});
    let bucket = stack.create("AWS::S3::Bucket", &inputs)?;
    // Only this delete can remove the objects, so it follows a failure too.
    let (objects, deletion) = (objects(stack, &bucket.state.id), bucket.delete());
    objects.and(deletion)
}

/// Uploads, refreshes, imports and deletes an object, and leaves a large one in two versions.
fn objects(stack: &Stack<'_>, bucket: &str) -> Result<()> {
    let engine = stack.engine("s3:BucketObject");
    let inputs = |key: &str, content: String| {
        let settings = json!({"bucket": bucket, "key": key, "cacheControl": "no-cache", "metadata": {"run": "live"}, "tags": {"a b": "c+d"}});
        let mut inputs = map(&settings);
        inputs.extend([
            ("source".to_owned(), Asset::text(content).into()),
            ("acl".to_owned(), "bucket-owner-full-control".into()),
        ]);
        inputs
    };
    let page = engine.create(engine.check(&State::default(), &inputs("a b+&/index.html", "<p>".into()), 1)?)?;
    ensure!(
        properties(engine.read(&page)?.inputs.as_ref())? == properties(page.inputs.as_ref())?,
        "a refresh found drift"
    );
    let imported = properties(engine.read(&State { id: page.id.clone(), ..State::default() })?.inputs.as_ref())?;
    ensure!(
        string(&imported, "contentType") == "text/html" && imported.contains_key("tags"),
        "the import lacks a setting"
    );
    engine.delete(&page)?;
    let large = engine.create(engine.check(&State::default(), &inputs("c d+&<", "x".repeat(6 << 20)), 1)?)?;
    engine.update(&large, engine.check(&large, &inputs("c d+&<", "small".into()), 1)?).map(drop)
}

/// An empty index is an image that needs no layers.
pub(super) fn images(stack: &Stack<'_>) -> Result<Finding> {
    const INDEX: &str = r#"{"schemaVersion":2,"mediaType":"application/vnd.oci.image.index.v1+json","manifests":[]}"#;
    let repository = stack.create("AWS::ECR::Repository", &json!({"emptyOnDelete": true}))?;
    let mut push = Command::new("aws");
    push.args(["ecr", "put-image", "--repository-name", &repository.state.id, "--image-manifest", INDEX]);
    let obstacle = match push.args(["--region", &stack.runner.aws.session.region]).output() {
        Ok(output) if output.status.success() => None,
        Ok(output) => Some(format!("the push failed: {}", String::from_utf8_lossy(&output.stderr).trim())),
        Err(_) => Some("pushing an image needs the AWS CLI on PATH".to_owned()),
    };
    repository.delete().map(|passed| obstacle.map_or(passed, Finding::Untested))
}

pub(super) fn separate_policy(stack: &Stack<'_>) -> Result<Finding> {
    let deny = document(&json!({"Effect": "Deny", "Action": "s3:*", "Resource": "*"}));
    let inline = |name: &str| json!([{"policyName": name, "policyDocument": deny}]);
    let (mut role, mut inputs) = stack.role("lambda.amazonaws.com", &inline("first"))?;
    let separate = json!({"roleName": role.state.id, "policyName": format!("{}-separate", stack.runner.ledger.prefix), "policyDocument": deny});
    let policy = stack.create("AWS::IAM::RolePolicy", &separate)?;
    inputs["policies"] = inline("second");
    role.update(&inputs)?;
    let has = |model: &Json, name: &str| model["Policies"].to_string().contains(name);
    role.expect("only the new inline policy", |model| model.is_some_and(|it| has(it, "second") && !has(it, "first")))?;
    policy.expect("that the separate policy stays", |model| model.is_some())
}

pub(super) fn lifecycle_policy(stack: &Stack<'_>) -> Result<Finding> {
    let selection = json!({"tagStatus": "any", "countType": "imageCountMoreThan", "countNumber": 5});
    let rules = json!({"rules": [{"rulePriority": 1, "selection": selection, "action": {"type": "expire"}}]});
    let inputs = json!({"lifecyclePolicy": {"lifecyclePolicyText": rules.to_string()}});
    let mut repository = stack.create("AWS::ECR::Repository", &inputs)?;
    repository.update(&json!({}))?;
    repository.expect("no lifecycle policy", |model| {
        model.is_some_and(|it| it["LifecyclePolicy"]["LifecyclePolicyText"].is_null())
    })
}

pub(super) fn recovery(stack: &Stack<'_>) -> Result<Finding> {
    let mut inputs = json!({
        "billingMode": "PAY_PER_REQUEST",
        "attributeDefinitions": [{"attributeName": "id", "attributeType": "S"}],
        "keySchema": [{"attributeName": "id", "keyType": "HASH"}],
        "pointInTimeRecoverySpecification": {"pointInTimeRecoveryEnabled": true},
    });
    let mut table = stack.create("AWS::DynamoDB::Table", &inputs)?;
    inputs["pointInTimeRecoverySpecification"] = Json::Null;
    table.update(&inputs)?;
    let is_off = |model: &Json| model["PointInTimeRecoverySpecification"]["PointInTimeRecoveryEnabled"] != true;
    table.expect("that recovery is off", |model| model.is_some_and(is_off))
}

pub(super) fn substitution(stack: &Stack<'_>) -> Result<Finding> {
    let (role, _) = stack.role("states.amazonaws.com", &Json::Null)?;
    let outputs = properties(role.state.outputs.as_ref())?;
    let inputs = |word: &str| {
        let definition = r#"{"Comment":"${word}","StartAt":"A","States":{"A":{"Type":"Succeed"}}}"#;
        json!({"roleArn": string(&outputs, "arn"), "definitionString": definition, "definitionSubstitutions": {"word": word}})
    };
    let mut machine = stack.create("AWS::StepFunctions::StateMachine", &inputs("first"))?;
    let has = |model: Option<&Json>, word| {
        model.and_then(|it| it["DefinitionString"].as_str()).is_some_and(|it| it.contains(word))
    };
    let created = machine.read()?;
    machine.update(&inputs("second"))?;
    if has(created.as_ref(), "${word}") {
        return Ok(Finding::Untested("a read returns the definition without its substitutions".into()));
    }
    machine.expect("the new value in the definition", |model| has(model, "second"))
}
