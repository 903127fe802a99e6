//! Resources of another owner that have the names which the program specifies.

use anyhow::{Result, ensure};
use serde_json::{Value as Json, json};

use crate::harness::cloud::Cloud;
use crate::harness::sandbox::Sandbox;

/// The foreign resources as they were created: type, identifier and model.
pub struct Foreign(Vec<(String, String, Json)>);

impl Foreign {
    /// Creates them in an empty cloud.
    pub fn create(cloud: &Cloud) -> Result<Self> {
        let key = json!([{"AttributeName": "key", "KeyType": "HASH"}]);
        for (type_name, model) in [
            ("AWS::S3::Bucket", json!({"BucketName": "kills-uploads"})),
            ("AWS::DynamoDB::Table", json!({"TableName": "kills-orders", "KeySchema": key})),
            ("AWS::SSM::Parameter", json!({"Name": "/kills/setting", "Type": "String", "Value": "foreign"})),
        ] {
            cloud.create_resource("eu-west-1", type_name, &model)?;
        }
        Ok(Self(cloud.all_resources()?))
    }

    /// Fails if one of them was adopted, changed or deleted.
    pub fn ensure_untouched(&self, cloud: &Cloud, sandbox: &Sandbox) -> Result<()> {
        let (state, existing, requests) = (sandbox.state()?, cloud.all_resources()?, cloud.accepted()?);
        for resource @ (_, identifier, _) in &self.0 {
            ensure!(state.iter().all(|entry| entry["id"] != *identifier), "foreign resource {identifier} was adopted");
            let mut events = requests.iter().map(|request| &request["event"]);
            let targeted = events.any(|event| event["Identifier"] == *identifier && event["Operation"] != "CREATE");
            ensure!(!targeted && existing.contains(resource), "foreign resource {identifier} was changed or deleted");
        }
        Ok(())
    }
}
