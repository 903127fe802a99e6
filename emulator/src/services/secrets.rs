//! Secrets Manager: the ARNs and the current values of Cloud Control secrets.

use serde_json::{Value, json};

use super::error::{Protocol, ServiceError};
use super::{Service, ServiceCall, json_reply, listings};
use crate::codec::json;
use crate::entropy::Entropy;
use crate::wire::response::Reply;

const STAGE: &str = "AWSCURRENT";

pub(super) struct SecretsManager;

impl Service for SecretsManager {
    fn name(&self) -> &'static str {
        "secretsmanager"
    }

    fn targets(&self) -> &'static [&'static str] {
        &["secretsmanager"]
    }

    fn protocol(&self) -> Protocol {
        Protocol::Json
    }

    fn operations(&self) -> &'static [&'static str] {
        &["GetSecretValue", "ListSecrets"]
    }

    fn handle(&self, call: &ServiceCall<'_>) -> Result<Reply, ServiceError> {
        let request = call.json()?;
        if call.operation == "ListSecrets" {
            let secrets = listings::resources(call, "AWS::SecretsManager::Secret").into_iter();
            let secrets: Value = secrets.map(|(arn, model)| json!({"ARN": arn, "Name": model["Name"]})).collect();
            return Ok(json_reply(&json!({"SecretList": secrets})));
        }

        let id = request["SecretId"].as_str().ok_or_else(|| ServiceError::validation("SecretId is required"))?;
        let not_found = |what: &str| {
            ServiceError::new(
                400,
                "ResourceNotFoundException",
                format!("Secrets Manager can't find the specified {what}."),
            )
        };
        let (table, txn) = (call.core.table_key(&call.request.caller.scope, "AWS::SecretsManager::Secret"), call.txn());
        let mut secrets = txn.after(&table, 0, None).map(|secret| (&*secret.identifier, json::stored(&secret.model)));
        let (arn, model) =
            secrets.find(|(arn, model)| *arn == id || model["Name"] == id).ok_or_else(|| not_found("secret"))?;

        let value = value(arn, &model).ok_or_else(|| not_found("secret value"))?;
        let version = Entropy::new(&["secret version", arn, &value]).uuid();
        let is_other = |field: &str, current: &str| request[field].as_str().is_some_and(|wanted| wanted != current);
        if is_other("VersionId", &version) || is_other("VersionStage", STAGE) {
            return Err(not_found("secret value"));
        }

        Ok(json_reply(&json!({
            "ARN": arn, "Name": model["Name"], "SecretString": value, "VersionId": version, "VersionStages": [STAGE],
        })))
    }
}

/// Returns the given or the generated value. A generated password consists of 32 letters and digits.
fn value(arn: &str, model: &Value) -> Option<String> {
    let Some(generator) = model.get("GenerateSecretString") else {
        return model["SecretString"].as_str().map(str::to_owned);
    };
    let password = Entropy::new(&["password", arn]).mixed(32);
    let template = generator["SecretStringTemplate"].as_str().and_then(|template| json::parse(template).ok());
    Some(match (template, generator["GenerateStringKey"].as_str()) {
        (Some(Value::Object(mut fields)), Some(key)) => {
            fields.insert(key.to_owned(), password.into());
            Value::Object(fields).to_string()
        }
        _ => password,
    })
}
