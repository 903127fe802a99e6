//! ECR: authorization tokens, and the creation time and deletion of a Cloud Control repository, whose images are `Images`
//! in its model.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};

use super::error::{Protocol, ServiceError};
use super::{Service, ServiceCall, json_reply, stamps};
use crate::codec::json;
use crate::engine::store::Cause;
use crate::entropy::digest_hex;
use crate::wire::response::Reply;

const TYPE: &str = "AWS::ECR::Repository";
const TOKEN_LIFETIME_SECS: u64 = 12 * 60 * 60;

pub(super) struct Ecr;

impl Service for Ecr {
    fn name(&self) -> &'static str {
        "ecr"
    }

    fn targets(&self) -> &'static [&'static str] {
        &["AmazonEC2ContainerRegistry_V20150921"]
    }

    fn protocol(&self) -> Protocol {
        Protocol::Json
    }

    fn operations(&self) -> &'static [&'static str] {
        &["GetAuthorizationToken", "DescribeRepositories", "DeleteRepository"]
    }

    fn handle(&self, call: &ServiceCall<'_>) -> Result<Reply, ServiceError> {
        let request = call.json()?;
        Ok(json_reply(&match call.operation {
            "GetAuthorizationToken" => token(call, &request),
            "DescribeRepositories" => describe_repositories(call, &request)?,
            "DeleteRepository" => delete_repository(call, &request)?,
            _ => return Err(super::unsupported(call, self)),
        }))
    }
}

fn token(call: &ServiceCall<'_>, request: &Value) -> Value {
    let scope = &call.request.caller.scope;
    let registry = request["registryIds"][0].as_str().unwrap_or(&scope.account);
    json!({"authorizationData": [{
        "authorizationToken": STANDARD.encode(format!("AWS:{}", digest_hex(&["ecr", call.request.id]))),
        "expiresAt": call.seconds() + TOKEN_LIFETIME_SECS,
        "proxyEndpoint": format!("https://{registry}.dkr.ecr.{}.{}", scope.region, scope.suffix()),
    }]})
}

fn describe_repositories(call: &ServiceCall<'_>, request: &Value) -> Result<Value, ServiceError> {
    let names = request["repositoryNames"].as_array();
    let names = names.ok_or_else(|| ServiceError::validation("the emulator requires repositoryNames"))?;
    let describe = |name: &Value| {
        let name = name.as_str().unwrap_or_default();
        let created = stamps::created(call, TYPE, name).ok_or_else(|| not_found(name))?;
        Ok(json!({"repositoryName": name, "createdAt": stamps::timestamp(created)}))
    };
    Ok(json!({"repositories": names.iter().map(describe).collect::<Result<Vec<_>, ServiceError>>()?}))
}

fn not_found(name: &str) -> ServiceError {
    let message = format!("The repository with name '{name}' does not exist in the registry");
    ServiceError::new(400, "RepositoryNotFoundException", message)
}

fn delete_repository(call: &ServiceCall<'_>, request: &Value) -> Result<Value, ServiceError> {
    let scope = &call.request.caller.scope;
    let name =
        request["repositoryName"].as_str().ok_or_else(|| ServiceError::validation("repositoryName is required"))?;

    let (table, mut txn) = (call.core.table_key(scope, TYPE), call.txn());
    let is_own = request["registryId"].as_str().is_none_or(|registry| *registry == *scope.account);
    let repository = txn.resource(&table, name).filter(|_| is_own).ok_or_else(|| not_found(name))?;
    if json::stored(&repository.model).get("Images").is_some() && request["force"] != true {
        let message = format!("The repository with name '{name}' cannot be deleted because it still contains images");
        return Err(ServiceError::new(400, "RepositoryNotEmptyException", message));
    }

    txn.remove_resource(&table, name, Cause::Service);
    Ok(json!({"repository": {"repositoryName": name, "registryId": &*scope.account}}))
}
