//! The identifier and the stable outputs in the preview of an update, from which dependents derive their inputs.

use serde_json::{Value as Json, json};

use super::resource;
use super::values::val;
use crate::support::deployment::{Deployment, History};

const DATABASE: &str = "rds:DbInstance";
const NAME: &str = "dbInstanceIdentifier";

#[tokio::test]
async fn unchanged_identifier_keeps_its_stored_form() {
    for (token, name, cfn_name) in [
        (DATABASE, NAME, "DBInstanceIdentifier"),
        ("rds:DbCluster", "dbClusterIdentifier", "DBClusterIdentifier"),
        ("redshift:Cluster", "clusterIdentifier", "ClusterIdentifier"),
    ] {
        let live = json!({cfn_name: "orders"});
        for mut deployment in [
            Deployment::new(History::Created, token, &json!({name: "Orders"}), &live).await,
            // The Go provider's refresh has copied the read to the inputs.
            Deployment::new(History::Switched, token, &json!({name: "orders"}), &live).await,
            Deployment::imported(token, &live).await,
        ] {
            let program = json!({name: "Orders", "tags": [{"key": "team", "value": "a"}]});
            assert_eq!(deployment.predicted(&program).await[name], val(json!("orders")), "{token}");

            deployment.update(&program).await.unwrap();
            assert_eq!(deployment.state[name], val(json!("orders")), "{token}");
        }
    }
}

#[tokio::test]
async fn identifier_follows_an_edit_of_its_value_or_secrecy() {
    let program = |name: &Json, class: &str| json!({NAME: name, "dbInstanceClass": class});
    let live = json!({"DBInstanceIdentifier": "orders", "DBInstanceClass": "small"});
    for (old, new, expected) in [
        (json!("Orders"), json!({"$secret": "Orders"}), json!({"$secret": "orders"})),
        (json!({"$secret": "Orders"}), json!("Orders"), json!("orders")),
        (json!("Orders"), json!("Sales"), json!("Sales")),
        (json!("Orders"), json!("$unknown"), json!("$unknown")),
    ] {
        let database = Deployment::new(History::Created, DATABASE, &program(&old, "small"), &live).await;
        assert_eq!(database.predicted(&program(&new, "large")).await[NAME], val(expected), "{old} {new}");
    }
}

#[tokio::test]
async fn outputs_that_hold_only_the_id_stay_known() {
    let image = |uri: &str| json!({"agentRuntimeArtifact": {"containerConfiguration": {"containerUri": uri}}});
    let gateway = |description: &str, protocol: Json| json!({"description": description, "protocolType": protocol});
    for (token, old, new, known, unknown) in [
        (
            "bedrockagentcore:Runtime",
            image("agent:1"),
            image("agent:2"),
            &["agentRuntimeArn"][..],
            &["agentRuntimeVersion"][..],
        ),
        (
            "bedrockagentcore:Gateway",
            gateway("a", json!("MCP")),
            gateway("b", json!("MCP")),
            &["gatewayUrl"],
            &["status"],
        ),
        ("bedrockagentcore:Gateway", gateway("a", json!("MCP")), gateway("a", Json::Null), &[], &["gatewayUrl"]),
        (
            "dsql:Cluster",
            json!({"deletionProtectionEnabled": true}),
            json!({"deletionProtectionEnabled": false}),
            &["endpoint", "resourceArn"],
            &["status"],
        ),
    ] {
        let cfn_name = |name: &&str| resource(token).properties().get(name).unwrap().cfn_name();
        let live = Json::from_iter(known.iter().chain(unknown).map(|name| (cfn_name(name), "live")));
        let predicted = Deployment::new(History::Created, token, &old, &live).await.predicted(&new).await;
        for name in known {
            assert_eq!(predicted[*name], val(json!("live")), "{token} {name}");
        }
        for name in unknown {
            assert!(predicted.get(*name).is_none_or(value::Value::is_unknown), "{token} {name}");
        }
    }
}
