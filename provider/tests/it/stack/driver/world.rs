//! Implements Cloud Control, its registry, STS and the calls that prove an identity.
//!
//! Every request ends with its first response, unless it is interrupted.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::sync::Arc;

use lifecycle::model::intern_type;
use metadata::view::Resource;
use serde_json::{Value as Json, json};
use tokio::sync::Notify;
use tokio_util::sync::CancellationToken;

use super::{ACCOUNT, Fault, REGION};
use crate::support::handler::without;
use crate::support::server::{ReceivedRequest, Reply};

/// The request token of a write with [`Fault::Interrupted`].
const INTERRUPTED: &str = "interrupted";

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Key {
    pub(super) id: String,
    pub(super) account: String,
    /// Empty for a global type.
    pub(super) region: String,
    pub(super) type_name: String,
}

pub(super) struct Stored {
    pub(super) model: Json,
    /// Distinguishes it from every other resource that has had its identifier.
    serial: u32,
}

#[derive(Default)]
pub(super) struct World {
    pub(super) resources: BTreeMap<Key, Stored>,
    serial: u32,
    /// The registry, by type name.
    pub(super) schemas: BTreeMap<String, Json>,
    /// By the operation, such as `create`.
    pub(super) faults: HashMap<&'static str, Fault>,
    /// Identifiers, and operations in lower case.
    pub(super) denied: HashSet<String>,
    pub(super) unavailable: Option<&'static str>,
    /// Whether a read returns the identifier as it was requested, instead of the primary one.
    pub(super) repeats_identifiers: bool,
    /// The response to each client token.
    responses: HashMap<String, Reply>,
    pub(super) writes: Vec<String>,
    pub(super) kill: CancellationToken,
    pub(super) interrupt: Arc<Notify>,
}

impl World {
    pub(super) fn key(&self, id: &str) -> Key {
        let keys = Vec::from_iter(self.resources.keys().filter(|key| key.id == id));
        assert_eq!(keys.len(), 1, "the number of resources with the id {id}");
        keys[0].clone()
    }

    pub(super) fn respond(&mut self, request: &ReceivedRequest) -> Reply {
        // The signature's scope is `ACCESS_KEY/DATE/REGION/...`, and the access key has the account.
        let scope = Vec::from_iter(request.head.split_once("credential=key").unwrap().1.split('/'));
        let body: Json = serde_json::from_str(&request.body).unwrap_or_default();
        let text = |field: &str| body[field].as_str().unwrap_or_default();
        let key = |type_name: &str, id: &str| Key {
            id: with_names(id, scope[2], scope[0]),
            account: scope[0].to_owned(),
            region: if type_name.starts_with("AWS::IAM::") { "" } else { scope[2] }.to_owned(),
            type_name: type_name.to_owned(),
        };
        let serial = |key| self.resources.get(&key).map(|stored| stored.serial);

        match request.target.as_str() {
            operation if self.denied.contains(operation) => error("AccessDeniedException"),
            operation if self.unavailable == Some(operation) => Reply::json(503, String::new()),
            "getcalleridentity" => Reply::json(
                200,
                format!(
                    "<GetCallerIdentityResponse><GetCallerIdentityResult><Account>{}</Account>\
                     </GetCallerIdentityResult></GetCallerIdentityResponse>",
                    scope[0]
                ),
            ),
            "describetype" => {
                let name = request.body.split('&').find_map(|pair| pair.strip_prefix("TypeName=")).unwrap();
                let Some(schema) = self.schemas.get(&name.replace("%3A", ":")) else {
                    return error("TypeNotFoundException");
                };
                xml("DescribeType", &format!("<Schema><![CDATA[{schema}]]></Schema>"))
            }
            "listtypes" => {
                let names = self.schemas.keys().filter(|_| request.body.contains("Visibility=PUBLIC"));
                let members = names.map(|name| format!("<member><TypeName>{name}</TypeName></member>"));
                xml("ListTypes", &format!("<TypeSummaries>{}</TypeSummaries>", String::from_iter(members)))
            }
            "describetable" => {
                ok(json!({"Table": {"TableId": serial(key("AWS::DynamoDB::Table", text("TableName")))}}))
            }
            "describeloggroups" => {
                let time = serial(key("AWS::Logs::LogGroup", text("logGroupNamePrefix")));
                ok(json!({"logGroups": [{"creationTime": time}]}))
            }
            "" if let Some((_, path)) = request.head.split_once("/functions/") => {
                let time = serial(key("AWS::Lambda::Function", path.split(' ').next().unwrap()));
                ok(json!({"Configuration": {"LastModified": time}}))
            }
            "cancelresourcerequest" | "getresourcerequeststatus" if text("RequestToken") == INTERRUPTED => {
                ok(json!({"ProgressEvent": {"OperationStatus": "CANCEL_COMPLETE", "RequestToken": INTERRUPTED}}))
            }
            "getresource" => {
                let requested = text("Identifier");
                self.read(&key(text("TypeName"), &identifier(requested)), requested)
            }
            operation @ ("createresource" | "updateresource" | "deleteresource") => {
                if let Some(response) = self.responses.get(text("ClientToken")) {
                    return response.clone();
                }

                let operation = operation.trim_end_matches("resource");
                let fault = self.faults.remove(operation);
                let response = self.write(operation, key(text("TypeName"), text("Identifier")), &body, fault);
                self.responses.insert(text("ClientToken").to_owned(), response.clone());
                if fault == Some(Fault::Killed) {
                    self.kill.cancel();
                    return Reply::hang();
                }
                response
            }
            _ => error("UnsupportedActionException"),
        }
    }

    fn read(&self, key: &Key, requested: &str) -> Reply {
        if self.denied.contains(&key.id) {
            return error("AccessDeniedException");
        }
        let Some(stored) = self.resources.get(key) else { return error("ResourceNotFoundException") };
        let resource = self.metadata(&key.type_name);
        let model = without(&stored.model, resource, resource.write_only());
        let id = if self.repeats_identifiers { requested } else { key.id.as_str() };
        ok(json!({"ResourceDescription": {"Identifier": id, "Properties": model.to_string()}}))
    }

    fn write(&mut self, operation: &str, mut key: Key, body: &Json, fault: Option<Fault>) -> Reply {
        let document = |field: &str| serde_json::from_str::<Json>(body[field].as_str().unwrap()).unwrap();
        let mut id = key.id.clone();
        if operation == "create" {
            id = key
                .new_id(&document("DesiredState"), self.id_property(&key.type_name))
                .unwrap_or_else(|| format!("id-{:08}", self.serial + 1));
            key.id = with_names(&id, &key.region, &key.account);
        }
        self.writes.push(format!("{operation} {key}"));

        let mut event = json!({"OperationStatus": "SUCCESS", "RequestToken": body["ClientToken"], "Identifier": id});
        let rejection = match fault {
            Some(Fault::Denied) => Some(("AccessDenied", "the request is denied")),
            Some(Fault::Rejected(message)) => Some(("InvalidRequest", message)),
            Some(Fault::Halfway | Fault::Killed | Fault::Interrupted) | None => None,
        };
        let failure = match (operation, self.resources.get_mut(&key)) {
            _ if rejection.is_some() => rejection,
            ("create", Some(_)) => Some(("AlreadyExists", "the resource already exists")),
            ("create", None) => {
                self.insert(key, document("DesiredState"));
                None
            }
            (_, None) => Some(("NotFound", "the resource was not found")),
            ("update", Some(stored)) => {
                let patch: json_patch::Patch = serde_json::from_value(document("PatchDocument")).unwrap();
                json_patch::patch(&mut stored.model, &patch).unwrap();
                None
            }
            (_, Some(_)) => {
                self.resources.remove(&key);
                None
            }
        };

        let halfway = (fault == Some(Fault::Halfway)).then_some(("AccessDenied", "a later call is denied"));
        if let Some((code, message)) = failure.or(halfway) {
            json_patch::merge(
                &mut event,
                &json!({"OperationStatus": "FAILED", "ErrorCode": code, "StatusMessage": message}),
            );
        }
        if fault == Some(Fault::Interrupted) {
            event["OperationStatus"] = json!("IN_PROGRESS");
            event["RequestToken"] = json!(INTERRUPTED);
            self.interrupt.notify_one();
        }
        ok(json!({"ProgressEvent": event}))
    }

    /// Stores a new resource with the values that its service adds.
    pub(super) fn insert(&mut self, key: Key, mut model: Json) {
        self.serial += 1;
        let Key { id, account, region, type_name } = &key;
        let arn = |service: &str, kind: &str| format!("arn:aws:{service}:{region}:{account}:{kind}{id}");
        let serial = self.serial;
        let added = match type_name.as_str() {
            "AWS::DynamoDB::Table" => json!({"Arn": arn("dynamodb", "table/")}),
            "AWS::EFS::FileSystem" => json!({"PerformanceMode": "generalPurpose"}),
            "AWS::IAM::Role" => json!({"Arn": arn("iam", "role/"), "RoleId": format!("AROA{serial:017}")}),
            "AWS::Lambda::Function" => json!({"Arn": arn("lambda", "function:")}),
            "AWS::Location::Tracker" => json!({"CreateTime": format!("2030-01-01T00:00:{serial:02}Z")}),
            "AWS::Logs::LogGroup" => json!({"Arn": arn("logs", "log-group:")}),
            "AWS::RDS::DBInstance" => json!({"DbiResourceId": format!("db-{serial:026}")}),
            "AWS::S3::Bucket" => {
                json!({"Arn": format!("arn:aws:s3:::{id}"), "DomainName": format!("{id}.s3.amazonaws.com"), "RegionalDomainName": format!("{id}.s3.{region}.amazonaws.com")})
            }
            _ => json!({}),
        };
        json_patch::merge(&mut model, &added);
        model[self.id_property(type_name)] = json!(id.split('|').next());
        self.resources.insert(key, Stored { model, serial });
    }

    fn metadata(&self, type_name: &str) -> Resource {
        let Some(schema) = self.schemas.get(type_name) else { return generated::resource_by_cfn(type_name).unwrap() };
        let schema = cfn::ResourceSchema::from_value(schema.clone()).unwrap();
        intern_type(&lowering::single::metadata(&schema, &Default::default()).unwrap()).unwrap()
    }

    fn id_property(&self, type_name: &str) -> &'static str {
        let resource = self.metadata(type_name);
        resource.properties().get(resource.primary_identifier().get(0).unwrap()).unwrap().cfn_name()
    }
}

impl Key {
    /// The identifier that a create returns, unless it is generated. Other types get only the first part of theirs.
    fn new_id(&self, desired: &Json, id_property: &str) -> Option<String> {
        let Self { account, region, type_name, .. } = self;
        let text = |property: &str| desired[property].as_str();
        Some(match type_name.as_str() {
            "AWS::ECS::Service" => {
                format!("arn:aws:ecs:{region}:{account}:service/{}|{}", text("ServiceName")?, text("Cluster")?)
            }
            "AWS::IAM::RolePolicy" => format!("{}|{}", text("PolicyName")?, text("RoleName")?),
            "AWS::EKS::AccessEntry" => format!("{}|{}", text("PrincipalArn")?, text("ClusterName")?),
            _ => text(id_property)?.to_owned(),
        })
    }
}

impl std::fmt::Display for Key {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(&self.id)?;
        for part in [&self.account, &self.region] {
            if ![ACCOUNT, REGION, ""].contains(&part.as_str()) {
                write!(f, " in {part}")?;
            }
        }
        Ok(())
    }
}

/// An identifier may also be spelled as a JSON object.
fn identifier(spelled: &str) -> String {
    match serde_json::from_str::<BTreeMap<String, String>>(spelled) {
        Ok(parts) => parts.into_values().collect(),
        Err(_) => spelled.to_owned(),
    }
}

/// The ARN of a cluster, a function or a table means the same as its name.
fn with_names(id: &str, region: &str, account: &str) -> String {
    id.replace(&format!("arn:aws:ecs:{region}:{account}:cluster/"), "")
        .replace(&format!("arn:aws:lambda:{region}:{account}:function:"), "")
        .replace(&format!("arn:aws:dynamodb:{region}:{account}:table/"), "")
}

fn ok(body: Json) -> Reply {
    Reply::json(200, body.to_string())
}

fn xml(action: &str, result: &str) -> Reply {
    Reply::json(200, format!("<{action}Response><{action}Result>{result}</{action}Result></{action}Response>"))
}

fn error(code: &str) -> Reply {
    Reply::json(400, json!({"__type": code, "Message": code}).to_string())
}
