//! `make demo-convert`: converts and deploys a CloudFormation template, then adopts a running stack of it.

use std::fs;
use std::io::Write;

use anyhow::{Result, ensure};
use serde_json::{Value as Json, json};

use crate::harness::binaries::{built, repository};
use crate::harness::cloud::Cloud;
use crate::harness::sandbox::Sandbox;

pub(super) const REGION: &str = "eu-west-1";
pub(super) const TEMPLATE: &str = "examples/cloudformation/orders.yaml";
pub(super) const CONVERT: [&str; 6] = ["convert", "--from", "cloudformation", "--language", "yaml", "--"];
pub(super) const IMPORT: [&str; 7] =
    ["import", "--from", "cloudformation", "--generate-code=false", "--yes", "--skip-preview", "--"];
const UP: [&str; 3] = ["up", "--yes", "--skip-preview"];

/// Creates a sandbox with the provider, the converter and an empty program folder.
pub fn sandbox(cloud: &Cloud) -> Result<Sandbox> {
    let sandbox = Sandbox::empty(cloud.url())?;
    fs::create_dir(sandbox.program())?;
    sandbox.use_plugin(env!("CARGO_PKG_VERSION"), &built("pulumi-resource-aws-native")?)?;
    sandbox.add_converter()?;
    Ok(sandbox)
}

/// Runs and verifies each step, and writes the CLI's output to `out`.
pub fn demo(out: &mut impl Write) -> Result<()> {
    let template = fs::read_to_string(repository().join(TEMPLATE))?;
    deploy(&template, out)?;
    adopt(&template, out)
}

fn deploy(template: &str, out: &mut impl Write) -> Result<()> {
    let cloud = Cloud::start()?;
    let sandbox = sandbox(&cloud)?;
    fs::write(sandbox.program().join("orders.yaml"), template)?;
    step(&sandbox, &format!("Convert {TEMPLATE}"), &[&CONVERT[..], &["orders.yaml"]].concat(), out)?;
    write!(out, "\n$ cat Main.yaml\n{}", fs::read_to_string(sandbox.program().join("Main.yaml"))?)?;

    sandbox.succeed(&["stack", "init", "dev"])?;
    step(&sandbox, "Deploy the program", &UP, out)?;
    ensure!(cloud.all_resources()?.len() == 5, "expected the template's five resources");
    ensure!(sandbox.preview()?.is_empty(), "the stack still has changes");

    step(&sandbox, "Destroy it; the bucket has DeletionPolicy Retain", &["destroy", "--yes", "--skip-preview"], out)?;
    let remaining: Vec<_> = cloud.all_resources()?.into_iter().map(|(type_name, ..)| type_name).collect();
    ensure!(remaining == ["AWS::S3::Bucket"], "expected only the bucket to remain, found {remaining:?}");
    Ok(())
}

fn adopt(template: &str, out: &mut impl Write) -> Result<()> {
    let cloud = Cloud::start()?;
    let sandbox = sandbox(&cloud)?;
    place_stack(&cloud, template)?;
    let before = cloud.all_resources()?;
    cloud.clear_log()?;

    let title = "Convert `shop`, a running stack of that template with Stage=production";
    step(&sandbox, title, &[&CONVERT[..], &["--stack", "shop"]].concat(), out)?;
    sandbox.succeed(&["stack", "init", "dev"])?;
    step(&sandbox, "Import its resources", &[&IMPORT[..], &["--stack", "shop"]].concat(), out)?;
    ensure!(super::discover::without_guards(sandbox.state()?).len() == before.len(), "not every resource was imported");
    step(&sandbox, "Let the program take over", &UP, out)?;
    step(&sandbox, "Confirm that nothing is left to do", &["preview", "--expect-no-changes"], out)?;

    let mutations = cloud.mutations()?;
    ensure!(mutations.is_empty() && cloud.all_resources()? == before, "the adoption changed resources: {mutations:?}");
    writeln!(out, "\nAdopted {} resources without a write to AWS.", before.len())?;
    Ok(())
}

/// Creates what CloudFormation would for the stack `shop`, with names in the style that it generates.
pub(super) fn place_stack(cloud: &Cloud, template: &str) -> Result<()> {
    const ROLE: &str = "shop-WorkerRole-Jd5sWq0bXe7M";
    const BUCKET: &str = "shop-archive-k2v9tq4mzr1c";
    let [orders, failed] = ["shop-Orders-7TqLm2VxR9aB", "shop-FailedOrders-p4ZcN8yHe1Kd"];
    let queue_arn = |name: &str| format!("arn:aws:sqs:{REGION}:123456789012:{name}");
    let policy = |statements: Json| json!({"Version": "2012-10-17", "Statement": statements});
    let create = |type_name: &str, model: Json| -> Result<Json> {
        Ok(json!({"type": type_name, "physicalId": cloud.create_resource(REGION, type_name, &model)?}))
    };

    let resources = json!({
        "FailedOrders": create("AWS::SQS::Queue", json!({"QueueName": failed, "MessageRetentionPeriod": 1_209_600}))?,
        "Orders": create("AWS::SQS::Queue", json!({
            "QueueName": orders,
            "VisibilityTimeout": 300,
            "RedrivePolicy": {"deadLetterTargetArn": queue_arn(failed), "maxReceiveCount": 5},
        }))?,
        "Archive": create("AWS::S3::Bucket", json!({
            "BucketName": BUCKET,
            "VersioningConfiguration": {"Status": "Enabled"},
        }))?,
        "WorkerRole": create("AWS::IAM::Role", json!({
            "RoleName": ROLE,
            "Description": "Processes the production orders of shop",
            "AssumeRolePolicyDocument": policy(json!([
                {"Effect": "Allow", "Principal": {"Service": "lambda.amazonaws.com"}, "Action": "sts:AssumeRole"},
            ])),
        }))?,
        "WorkerPolicy": {"type": "AWS::IAM::Policy", "physicalId": "shop-Worke-Yb3nG6uCf0Ls"},
    });
    let document = policy(json!([
        {"Effect": "Allow", "Action": ["sqs:ReceiveMessage", "sqs:DeleteMessage"], "Resource": queue_arn(orders)},
        {"Effect": "Allow", "Action": "s3:PutObject", "Resource": format!("arn:aws:s3:::{BUCKET}/*")},
    ]));
    create("AWS::IAM::RolePolicy", json!({"RoleName": ROLE, "PolicyName": "orders", "PolicyDocument": document}))?;

    let stack = json!({
        "template": template,
        "parameters": {"Stage": {"value": "production"}, "VisibilityTimeout": {"value": "300"}},
        "capabilities": ["CAPABILITY_IAM"],
        "resources": resources,
    });
    cloud.place_stacks(REGION, &json!({"shop": stack}))
}

pub(super) fn step(sandbox: &Sandbox, title: &str, arguments: &[&str], out: &mut impl Write) -> Result<()> {
    writeln!(out, "\n# {title}\n$ pulumi {}", arguments.join(" "))?;
    let output = sandbox.succeed(arguments)?.all();
    for line in output.lines().filter(|line| !is_noise(line)) {
        // The row of a resource repeats the warning that follows under `Diagnostics`.
        let is_row = line.contains(" aws-native:");
        writeln!(out, "{}", if is_row { line.split("warning: ").next().unwrap_or(line) } else { line })?;
    }
    Ok(())
}

/// Progress messages of a run without a terminal, and the notice that our YAML host is on PATH.
fn is_noise(line: &str) -> bool {
    let is_progress = line.starts_with('@') || line.starts_with("    aws-native:") || line.contains("ing (0s)");
    line.is_empty() || is_progress || ["from $PATH", "pulumi:pulumi:Stack"].iter().any(|it| line.contains(it))
}
