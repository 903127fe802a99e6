//! Numbers that AWS returns as -1 where they have no meaning.

use lifecycle::CreateRequest;
use serde_json::{Value as Json, json};

use super::resource;
use crate::support::calls::create;
use crate::support::deployment::{Deployment, History, NOTHING};
use crate::support::fake_cloud::FakeCloud;
use crate::support::values::{props, urn};

const RULES: [&str; 2] = ["ec2:SecurityGroupEgress", "ec2:SecurityGroupIngress"];

fn program(protocol: &str, port: i32) -> Json {
    json!({"groupId": "sg-1", "ipProtocol": protocol, "fromPort": port, "toPort": port, "cidrIp": "0.0.0.0/0"})
}

fn live(protocol: &str, port: i32) -> Json {
    json!({"GroupId": "sg-1", "IpProtocol": protocol, "FromPort": port, "ToPort": port, "CidrIp": "0.0.0.0/0"})
}

#[tokio::test]
async fn create_warns_about_another_port_unless_aws_returns_none() {
    for token in RULES {
        for (protocol, written, read, warns) in [("-1", 0, -1, false), ("50", 0, -1, false), ("tcp", 443, 80, true)] {
            let cloud = FakeCloud::default();
            cloud.with(|script| script.dictated = Some(live(protocol, read)));
            let (urn, properties) = (urn("thing"), props(program(protocol, written)));
            let request = CreateRequest { urn, properties, timeout: None, preview: false };
            create(resource(token), request, &cloud).await.unwrap();

            let warnings = cloud.with(|script| script.warnings.concat());
            assert_eq!((warnings.contains("fromPort"), warnings.is_empty()), (warns, !warns), "{token}: {warnings}");
        }
    }
}

#[tokio::test]
async fn rule_for_all_traffic_stays_unchanged_and_takes_an_edit() {
    for token in RULES {
        let mut rule = Deployment::new(History::Created, token, &program("-1", 0), &live("-1", -1)).await;
        rule.refresh().await;
        assert_eq!(rule.plan(&program("-1", 0)), NOTHING, "{token}");
        assert!(!rule.diff(&program("tcp", 443)).replaces.is_empty(), "{token}");
    }
}
