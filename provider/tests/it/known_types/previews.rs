//! The identifier in the preview of an update, from which dependents derive their names.

use serde_json::{Value as Json, json};

use super::deployment::{Deployment, History};
use super::values::val;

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
            Deployment::import(token, &live).await,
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
