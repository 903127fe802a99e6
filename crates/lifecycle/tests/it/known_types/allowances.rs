//! Runs the pairs of `allowances.md`, and edits that no allowance may cover.

use std::collections::BTreeSet;

use lifecycle::model::Object;
use lifecycle::state::canonical_inputs;
use metadata::view::Resource;
use serde_json::{Value as Json, json};

use super::{json_of, outputs};
use crate::support::deployment::{Deployment, History, with};

const PAGE: &str = include_str!("../../../../../docs/dev/comparison.md");
const PAIRS: &str = include_str!("allowances.md");
const ALWAYS: &str = "to A, to B, by hand";

/// One path of a type.
#[derive(Clone, Copy)]
pub struct Input {
    resource: Resource,
    path: &'static str,
}

impl Input {
    pub fn new(cfn_type: &str, path: &'static str) -> Self {
        Self { resource: generated::resource_by_cfn(&format!("AWS::{cfn_type}")).expect(cfn_type), path }
    }

    pub fn token(self) -> &'static str {
        self.resource.token().trim_start_matches("aws-native:")
    }

    /// The model that has only this value, which is written as in `allowances.md`.
    pub fn model(self, value: &str) -> Json {
        if value == "absent" {
            return json!({});
        }
        let value = serde_json::from_str(&value.replace('…', "us-east-1:111111111111")).expect(value);
        self.path.rsplit_terminator('/').fold(value, |inner, step| match step {
            "[]" => json!([inner]),
            "PolicyDocument" => json!({ "PolicyName": "p", step: inner }),
            _ => json!({ step: inner }),
        })
    }

    pub fn program(self, value: &str) -> Json {
        // An SDK gives each scalar its declared type.
        json_of(canonical_inputs(&outputs(self.resource, &self.model(value)), Object::of(self.resource)).into_owned())
    }

    pub async fn deploy(self, history: History, value: &str, read: &str) -> Deployment {
        Deployment::new(history, self.token(), &self.program(value), &self.model(read)).await
    }

    /// Runs `up`, and returns whether it replaces the resource or gives it the value.
    pub async fn applies(self, deployment: &mut Deployment, value: &str) -> bool {
        let program = self.program(value);
        let diff = deployment.diff(&program);
        if !diff.replaces.is_empty() {
            return true;
        }
        if diff.detailed.is_empty() && !diff.record_only {
            return false;
        }

        let before = deployment.model();
        let sent = deployment.update(&program).await.unwrap();
        let expected = if diff.detailed.is_empty() { before } else { self.model(value) };
        assert_eq!(sent, expected, "{} {}: {diff:?}", self.token(), self.path);
        !diff.detailed.is_empty()
    }

    /// Whether `up --refresh` warns or restores the value.
    async fn shows_drift(self, deployment: &mut Deployment, value: &str) -> bool {
        deployment.refresh().await;
        assert!(deployment.diff(&self.program(value)).replaces.is_empty(), "{} {}", self.token(), self.path);
        !deployment.take_warnings().is_empty() || self.applies(deployment, value).await
    }

    /// The ways in which the difference between two values is seen.
    async fn seen(self, a: &str, b: &str) -> String {
        let mut ways = Vec::new();
        for (way, old, new) in [("to A", b, a), ("to B", a, b)] {
            if self.applies(&mut self.deploy(History::Created, old, old).await, new).await {
                ways.push(way);
            }
        }

        let mut deployment = self.deploy(History::Created, a, a).await;
        deployment.cloud.set(self.model(b));
        if self.shows_drift(&mut deployment, a).await {
            ways.push("by hand");
        }
        ways.join(", ")
    }
}

/// The cells of the first table below a heading.
fn table(page: &'static str, heading: &str) -> Vec<Vec<&'static str>> {
    let lines = page.lines().skip_while(|line| *line != heading).skip_while(|line| !line.starts_with("|--")).skip(1);
    let cells =
        |line: &'static str| line.trim_matches('|').split('|').map(|cell| cell.trim().trim_matches('`')).collect();
    lines.take_while(|line| line.starts_with('|')).map(cells).collect()
}

#[test]
fn every_allowance_has_a_pair() {
    let names = |page, heading| table(page, heading).iter().map(|row| row[0]).collect::<BTreeSet<_>>();
    assert!(names(PAGE, "## Allowances").contains("Policy"));
    assert_eq!(names(PAGE, "## Allowances"), names(PAIRS, "## Pairs"));
}

#[tokio::test]
async fn allowances_accept_their_pairs_but_no_near_miss() {
    let mut failed = Vec::new();
    for row in table(PAIRS, "## Pairs") {
        let [name, cfn_type, path, a, b, still_seen, near_miss] = row[..] else { panic!("{row:?}") };
        // A task for each row, so that one run reports them all.
        let run = tokio::spawn(async move {
            let input = Input::new(cfn_type, path);
            assert!(!input.shows_drift(&mut input.deploy(History::Created, a, b).await, a).await, "{row:?}");
            assert_eq!(input.seen(a, b).await, still_seen, "{row:?}");
            assert_eq!(input.seen(a, near_miss).await, ALWAYS, "the near miss of {row:?}");
        });
        if run.await.is_err() {
            failed.push((name, cfn_type));
        }
    }
    assert_eq!(failed, []);
}

#[tokio::test]
async fn values_that_only_resemble_each_other_differ() {
    let (name, arn) = (r#""orders""#, r#""arn:aws:sns:…:orders""#);
    for (cfn_type, path, a, b) in [
        ("SSM::Parameter", "Value", name, arn),
        ("SSM::Parameter", "Tags/topic", arn, name),
        ("ECS::TaskDefinition", "ContainerDefinitions/[]/Environment/[]/Value", name, arn),
        ("Backup::BackupSelection", "BackupSelection/Resources/[]", r#""arn:aws:ec2:*:*:volume/*""#, r#""*""#),
        ("Lambda::Permission", "SourceArn", r#""arn:aws:execute-api:…:api/*""#, r#""*""#),
        ("EC2::LaunchTemplate", "LaunchTemplateData/IamInstanceProfile/Arn", name, arn),
        ("StepFunctions::StateMachine", "Definition/States/Check/Result", r#""false""#, "false"),
        ("SNS::Subscription", "FilterPolicy/code/[]", "8", r#""8""#),
    ] {
        assert_eq!(Input::new(cfn_type, path).seen(a, b).await, ALWAYS, "{cfn_type} {path}");
    }
}

#[tokio::test]
async fn host_that_is_passed_on_as_written_differs_by_its_final_dot_or_case() {
    for input in [
        Input::new("Route53::HealthCheck", "HealthCheckConfig/FullyQualifiedDomainName"),
        Input::new("S3::Bucket", "WebsiteConfiguration/RedirectAllRequestsTo/HostName"),
    ] {
        for other in [r#""example.com.""#, r#""Example.com""#] {
            assert_eq!(input.seen(r#""example.com""#, other).await, ALWAYS, "{} {other}", input.path);
        }
    }
}

#[tokio::test]
async fn edit_is_sent_although_the_old_arn_resembles_it() {
    let function = Input::new("Lambda::EventSourceMapping", "FunctionName");
    let task = Input::new("ECS::Service", "TaskDefinition");
    let key = Input::new("CodeBuild::Project", "EncryptionKey");
    let foreign_alias = r#""arn:aws:kms:us-east-1:999999999999:alias/app""#;
    for (input, old, read, new) in [
        (function, r#""orders:live""#, r#""arn:aws:lambda:…:function:orders:live""#, r#""payments:live""#),
        (function, r#""orders:live""#, r#""arn:aws:lambda:…:function:orders:live""#, r#""live""#),
        (function, r#""live""#, r#""arn:aws:lambda:…:function:live""#, r#""orders:live""#),
        (
            function,
            r#""f""#,
            r#""arn:aws:lambda:…:function:f""#,
            r#""arn:aws:lambda:us-east-1:999999999999:function:f""#,
        ),
        (task, r#""web:7""#, r#""arn:aws:ecs:…:task-definition/web:7""#, r#""web""#),
        (key, foreign_alias, foreign_alias, r#""alias/app""#),
    ] {
        assert!(input.applies(&mut input.deploy(History::Created, old, read).await, new).await, "{old} {new}");
    }
}

#[tokio::test]
async fn replaced_key_alias_stays_drift_after_another_update() {
    let input = Input::new("SQS::Queue", "KmsMasterKeyId");
    let alias = r#""alias/app""#;
    let mut queue = input.deploy(History::Created, alias, alias).await;
    queue.cloud.set(input.model(r#""arn:aws:kms:…:key/1234""#));
    let program = with(&input.program(alias), &json!({ "delaySeconds": 5 }));
    queue.update(&program).await.unwrap();

    queue.refresh().await;
    assert_eq!(queue.plan(&program), ["Update kmsMasterKeyId"]);
}

#[tokio::test]
async fn entry_that_lost_its_only_input_stays_drift_after_another_update() {
    let input = Input::new("EC2::VPNConnection", "VpnTunnelOptionsSpecifications");
    let tunnel = |cidr: &str| json!({ "TunnelInsideCidr": cidr, "StartupAction": "add" });
    let (own, read) = (r#"[{"TunnelInsideCidr": "a"}]"#, json!([tunnel("a"), tunnel("b")]).to_string());
    let mut vpn = input.deploy(History::Created, own, &read).await;
    vpn.set("/VpnTunnelOptionsSpecifications", json!([{ "StartupAction": "add" }, tunnel("b")]));
    let program = with(&input.program(own), &json!({ "tags": [{ "key": "team", "value": "a" }] }));
    vpn.update(&program).await.unwrap();

    vpn.refresh().await;
    assert!(vpn.plan(&program).contains(&"Add vpnTunnelOptionsSpecifications[0].tunnelInsideCidr".to_owned()));
}
