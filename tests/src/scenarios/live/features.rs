//! Checks of features and patches that take several resources or steps. Each fails the run if AWS behaves otherwise.

use std::process::Command;

use anyhow::{Result, ensure};
use serde_json::{Value as Json, json};
use value::{Asset, Map, Value};

use super::cases::Case;
use super::runner::Runner;
use super::subject::Subject;
use crate::harness::provider::properties;
use crate::scenarios::matrix::engine::{Engine, State};
use crate::scenarios::matrix::testbed::Testbed as _;

/// The word in `TYPES` that selects them.
pub const SELECTOR: &str = "features";

/// What `getPermissions` must cover for them.
pub const NEEDS: [&str; 13] = [
    "AWS::DynamoDB::Table",
    "AWS::ECR::Repository",
    "AWS::IAM::Role",
    "AWS::IAM::RolePolicy",
    "AWS::S3::Bucket",
    "AWS::SecretsManager::Secret",
    "AWS::StepFunctions::StateMachine",
    "aws-native:ec2:getAmi",
    "aws-native:ec2:getDefaultVpc",
    "aws-native:ecr:getAuthorizationToken",
    "aws-native:s3:Bucket.forceDestroy",
    "aws-native:s3:BucketObject",
    "aws-native:secretsmanager:getSecretVersion",
];

/// Returns the reason if the account does not allow the check.
type Check = fn(&Stack<'_>) -> Result<Option<String>>;

/// The short name becomes part of each resource's name.
pub const CHECKS: [(&str, &str, Check); 10] = [
    ("ami", "getAmi finds the latest Amazon Linux", ami),
    ("vpc", "getDefaultVpc returns subnets", default_vpc),
    ("login", "getAuthorizationToken returns a password", login),
    ("secret", "getSecretVersion selects a JSON key", secret),
    ("site", "BucketObject keeps its settings, and forceDestroy empties a versioned bucket", site),
    ("images", "emptyOnDelete deletes a repository with an image", images),
    ("policy", "an edit of a role's policies keeps a separate one", separate_policy),
    ("rules", "a repository's lifecycle policy can be removed", lifecycle_policy),
    ("recovery", "a table's recovery settings can be removed", recovery),
    ("machine", "a changed substitution reaches the state machine", substitution),
];

/// The resources of one check. All but objects are in the ledger.
pub struct Stack<'a> {
    pub runner: &'a Runner,
    pub name: &'a str,
}

/// A deployed resource.
struct Deployed<'a> {
    subject: Subject<'a>,
    state: State,
}

impl<'a> Stack<'a> {
    fn create(&self, type_name: &str, inputs: &Json) -> Result<Deployed<'a>> {
        let case = Case { name: format!("f{}", self.name), type_name: type_name.to_owned(), ..Case::default() };
        let subject = Subject { runner: self.runner, resource: case.resource()?, case };
        let engine = subject.engine();
        let state = subject.create(&engine, engine.check(&State::default(), &map(inputs), 1)?)?;
        Ok(Deployed { subject, state })
    }

    fn engine(&self, token: &str) -> Engine<'a> {
        let urn = format!("urn:pulumi:dev::live::aws-native:{token}::{}", self.name);
        Engine { runtime: &self.runner.aws.runtime, client: &self.runner.client, urn }
    }

    fn invoke(&self, function: &str, arguments: &Json) -> Result<Map> {
        self.engine("index:Function").invoke(&format!("aws-native:{function}"), &map(arguments))
    }

    fn role(&self, service: &str, policies: &Json) -> Result<(Deployed<'a>, Json)> {
        let trust = json!({"Effect": "Allow", "Principal": {"Service": service}, "Action": "sts:AssumeRole"});
        let inputs = json!({"assumeRolePolicyDocument": document(&trust), "policies": policies});
        Ok((self.create("AWS::IAM::Role", &inputs)?, inputs))
    }
}

impl Deployed<'_> {
    fn update(&mut self, inputs: &Json) -> Result<()> {
        let engine = self.subject.engine();
        self.state = engine.update(&self.state, engine.check(&self.state, &map(inputs), 1)?)?;
        Ok(())
    }

    /// Waits for a direct read that satisfies the condition. `None` is a missing resource.
    fn expect(&self, expected: &str, holds: impl Fn(Option<&Json>) -> bool) -> Result<Option<String>> {
        for failures in 0.. {
            if holds(self.subject.runner.aws.get(self.subject.resource, &self.state.id)?.as_ref()) {
                break;
            }
            ensure!(self.subject.wait_for_consistency(failures), "expected {expected}");
        }
        Ok(None)
    }

    fn delete(&self) -> Result<Option<String>> {
        self.subject.delete(&self.subject.engine(), &self.state)?;
        self.expect("that the resource is deleted", |model| model.is_none())
    }
}

fn map(json: &Json) -> Map {
    value::json::from_json(json).as_object().cloned().unwrap_or_default()
}

fn document(statement: &Json) -> Json {
    json!({"Version": "2012-10-17", "Statement": [statement]})
}

fn string<'m>(result: &'m Map, name: &str) -> &'m str {
    result.get(name).and_then(|value| value.unsecret().as_str()).unwrap_or_default()
}

fn ami(stack: &Stack<'_>) -> Result<Option<String>> {
    let filters = json!([{"name": "name", "values": ["al2023-ami-2023.*-x86_64"]}]);
    let image = stack.invoke("ec2:getAmi", &json!({"owners": ["amazon"], "filters": filters, "mostRecent": true}))?;
    ensure!(
        string(&image, "id").starts_with("ami-") && string(&image, "architecture") == "x86_64",
        "found another image"
    );
    Ok(None)
}

fn default_vpc(stack: &Stack<'_>) -> Result<Option<String>> {
    match stack.invoke("ec2:getDefaultVpc", &json!({})) {
        Err(error) if error.to_string().contains("has no default VPC") => {
            Ok(Some("the region has no default VPC".into()))
        }
        Err(error) => Err(error),
        Ok(vpc) if vpc.get("subnetIds").and_then(Value::as_array).is_some_and(|ids| !ids.is_empty()) => Ok(None),
        Ok(_) => Ok(Some("the default VPC has no default subnet".into())),
    }
}

fn login(stack: &Stack<'_>) -> Result<Option<String>> {
    let login = stack.invoke("ecr:getAuthorizationToken", &json!({}))?;
    ensure!(string(&login, "userName") == "AWS" && !string(&login, "password").is_empty(), "expected a login for AWS");
    Ok(None)
}

fn secret(stack: &Stack<'_>) -> Result<Option<String>> {
    let inputs =
        json!({"name": format!("{}-secret", stack.runner.ledger.prefix), "secretString": r#"{"word":"live"}"#});
    let id = stack.create("AWS::SecretsManager::Secret", &inputs)?.state.id;
    let found = stack.invoke("secretsmanager:getSecretVersion", &json!({"secretId": id, "jsonKey": "word"}))?;
    ensure!(string(&found, "secretString") == "live", "read another value");
    Ok(None)
}

fn site(stack: &Stack<'_>) -> Result<Option<String>> {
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
fn images(stack: &Stack<'_>) -> Result<Option<String>> {
    const INDEX: &str = r#"{"schemaVersion":2,"mediaType":"application/vnd.oci.image.index.v1+json","manifests":[]}"#;
    let repository = stack.create("AWS::ECR::Repository", &json!({"emptyOnDelete": true}))?;
    let mut push = Command::new("aws");
    push.args(["ecr", "put-image", "--repository-name", &repository.state.id, "--image-manifest", INDEX]);
    let obstacle = match push.args(["--region", &stack.runner.aws.session.region]).output() {
        Ok(output) if output.status.success() => None,
        Ok(output) => Some(format!("the push failed: {}", String::from_utf8_lossy(&output.stderr).trim())),
        Err(_) => Some("pushing an image needs the AWS CLI on PATH".to_owned()),
    };
    repository.delete().map(|_| obstacle)
}

fn separate_policy(stack: &Stack<'_>) -> Result<Option<String>> {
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

fn lifecycle_policy(stack: &Stack<'_>) -> Result<Option<String>> {
    let selection = json!({"tagStatus": "any", "countType": "imageCountMoreThan", "countNumber": 5});
    let rules = json!({"rules": [{"rulePriority": 1, "selection": selection, "action": {"type": "expire"}}]});
    let inputs = json!({"lifecyclePolicy": {"lifecyclePolicyText": rules.to_string()}});
    let mut repository = stack.create("AWS::ECR::Repository", &inputs)?;
    repository.update(&json!({}))?;
    repository.expect("no lifecycle policy", |model| {
        model.is_some_and(|it| it["LifecyclePolicy"]["LifecyclePolicyText"].is_null())
    })
}

fn recovery(stack: &Stack<'_>) -> Result<Option<String>> {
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

fn substitution(stack: &Stack<'_>) -> Result<Option<String>> {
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
    let created = stack.runner.aws.get(machine.subject.resource, &machine.state.id)?;
    machine.update(&inputs("second"))?;
    if has(created.as_ref(), "${word}") {
        return Ok(Some("a read returns the definition without its substitutions".into()));
    }
    machine.expect("the new value in the definition", |model| has(model, "second"))
}
