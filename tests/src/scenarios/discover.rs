//! `make demo-discover`: finds the resources of an account that nothing manages, and imports them as a program.

use std::fs;
use std::io::Write;

use anyhow::{Result, ensure};
use serde_json::{Value as Json, json};

use super::convert::{CONVERT, IMPORT, REGION, TEMPLATE, place_stack, sandbox, step};
use crate::harness::binaries::{built, repository};
use crate::harness::cloud::{ACCOUNT, Cloud};

const CONVERTER: &str = "pulumi-converter-cloudformation";
const FILTERS: [&str; 2] = ["--service", "ec2,iam,s3,sns,sqs"];

/// Runs and verifies each step, and writes the commands' output to `out`.
pub fn demo(out: &mut impl Write) -> Result<()> {
    let cloud = Cloud::start_with("realistic", 1)?;
    let sandbox = sandbox(&cloud)?;
    place_stack(&cloud, &fs::read_to_string(repository().join(TEMPLATE))?)?;
    let count = place_by_hand(&cloud)?;
    let before = cloud.all_resources()?;
    cloud.clear_log()?;

    writeln!(out, "# Search the region\n$ {CONVERTER} discover {}", FILTERS.join(" "))?;
    let output = sandbox.process(&built(CONVERTER)?)?.arg("discover").args(FILTERS).output()?;
    out.write_all(&[output.stdout, output.stderr].concat())?;
    ensure!(output.status.success(), "the search ended with {}", output.status);

    step(&sandbox, "Write a program for what it found", &[&CONVERT[..], &["--discover"], &FILTERS].concat(), out)?;
    write!(out, "\n$ cat Main.yaml\n{}", fs::read_to_string(sandbox.program().join("Main.yaml"))?)?;
    sandbox.init_stack()?;
    step(&sandbox, "Import the resources", &[&IMPORT[..], &["--discover"], &FILTERS].concat(), out)?;
    ensure!(without_guards(sandbox.state()?).len() == count, "expected {count} resources in the stack");
    step(&sandbox, "Confirm that the program matches AWS", &["preview", "--expect-no-changes"], out)?;

    let mutations = cloud.mutations()?;
    ensure!(mutations.is_empty() && cloud.all_resources()? == before, "the import changed resources: {mutations:?}");
    writeln!(out, "\nImported {count} resources without a write to AWS.")?;
    Ok(())
}

/// Removes the import guards from the entries of a state.
#[must_use]
pub fn without_guards(mut state: Vec<Json>) -> Vec<Json> {
    state.retain(|entry| entry["inputs"]["resourceType"] != "Custom::ImportGuard");
    state
}

/// Creates resources as someone would in the console, and a service-linked role. Returns the number of the former.
fn place_by_hand(cloud: &Cloud) -> Result<usize> {
    let before = cloud.all_resources()?.len();
    let create = |type_name: &str, model: Json| cloud.create_resource(REGION, &format!("AWS::{type_name}"), &model);
    let named = |name: &str| json!([{"Key": "Name", "Value": name}]);
    let policy = |statement: Json| json!({"Version": "2012-10-17", "Statement": [statement]});

    let vpc = create("EC2::VPC", json!({"CidrBlock": "10.0.0.0/16", "Tags": named("main")}))?;
    create("EC2::Subnet", json!({"VpcId": vpc, "CidrBlock": "10.0.1.0/24", "Tags": named("private-a")}))?;
    let https = json!({"IpProtocol": "tcp", "FromPort": 443, "ToPort": 443, "CidrIp": "10.0.0.0/16"});
    create(
        "EC2::SecurityGroup",
        json!({"GroupName": "web", "GroupDescription": "HTTPS", "VpcId": vpc, "SecurityGroupIngress": [https]}),
    )?;
    create("S3::Bucket", json!({"BucketName": "invoices", "VersioningConfiguration": {"Status": "Enabled"}}))?;
    let read = json!({
        "Effect": "Allow",
        "Principal": {"AWS": format!("arn:aws:iam::{ACCOUNT}:root")},
        "Action": "s3:GetObject",
        "Resource": "arn:aws:s3:::invoices/*",
    });
    create("S3::BucketPolicy", json!({"Bucket": "invoices", "PolicyDocument": policy(read)}))?;
    // It has the bucket's name, but no relation to it.
    create("SQS::Queue", json!({"QueueName": "invoices", "VisibilityTimeout": 120}))?;
    let count = cloud.all_resources()?.len() - before;

    let trust = json!({"Effect": "Allow", "Principal": {"Service": "ecs.amazonaws.com"}, "Action": "sts:AssumeRole"});
    let path = "/aws-service-role/ecs.amazonaws.com/";
    create(
        "IAM::Role",
        json!({"RoleName": "AWSServiceRoleForECS", "Path": path, "AssumeRolePolicyDocument": policy(trust)}),
    )?;
    Ok(count)
}
