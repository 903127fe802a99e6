//! The resource types of a stack history, and the inputs that stand for a resource's abstract values.

use serde::{Deserialize, Serialize};
use serde_json::{Value as Json, json};

use super::program::Node;

/// The bucket of all objects. It exists before the stack does.
pub(super) const BUCKET: &str = "site";
/// The edited value that only other stacks set.
pub(super) const FOREIGN_EDIT: u8 = 3;
const ENCRYPTIONS: [&str; 3] = ["AES256", "KMS", "KMS_DSSE"];
const ROLE_ARN: &str = "arn:aws:iam::123456789012:role/service";

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Kind {
    Table,
    Queue,
    Logs,
    Role,
    /// A separate child of a role, which it names in a create-only input.
    Policy,
    /// It refers to any resource in an updatable input.
    Function,
    Group,
    /// It refers to a group in an input that is partly create-only.
    Airflow,
    Zone,
    Object,
    /// Its delete fails while it has an object.
    Bucket,
    /// It holds data, and has a create-only value besides its name.
    Repository,
}

/// The facts of a kind. Paths are JSON pointers.
pub(super) struct Facts {
    pub(super) token: &'static str,
    pub(super) cfn_type: &'static str,
    pub(super) name: &'static str,
    /// The create-only inputs, which the published SDK also lists in `replaceOnChanges`.
    pub(super) create_only: &'static [&'static str],
    /// The place in the model of the updatable value that programs edit, add and remove.
    pub(super) edited: Option<&'static str>,
    /// The place of a value that programs always set and only people change, and what they change it to.
    pub(super) manual: Option<(&'static str, u32)>,
}

impl Kind {
    pub(super) const ALL: [Self; 12] = [
        Self::Table,
        Self::Queue,
        Self::Logs,
        Self::Role,
        Self::Policy,
        Self::Function,
        Self::Group,
        Self::Airflow,
        Self::Zone,
        Self::Object,
        Self::Bucket,
        Self::Repository,
    ];

    pub(super) fn facts(self) -> Facts {
        let facts = |token, cfn_type, create_only: &'static [&'static str], edited, manual| Facts {
            token,
            cfn_type,
            name: create_only[0],
            create_only,
            edited,
            manual,
        };
        match self {
            Self::Table => facts(
                "dynamodb:Table",
                "AWS::DynamoDB::Table",
                &["/tableName"],
                None,
                Some(("/ProvisionedThroughput/ReadCapacityUnits", 9)),
            ),
            Self::Queue => facts(
                "sqs:Queue",
                "AWS::SQS::Queue",
                &["/queueName"],
                Some("/DelaySeconds"),
                Some(("/VisibilityTimeout", 99)),
            ),
            Self::Logs => {
                facts("logs:LogGroup", "AWS::Logs::LogGroup", &["/logGroupName"], Some("/RetentionInDays"), None)
            }
            Self::Role => facts(
                "iam:Role",
                "AWS::IAM::Role",
                &["/roleName", "/path"],
                Some("/Description"),
                Some(("/MaxSessionDuration", 7200)),
            ),
            Self::Policy => facts("iam:RolePolicy", "AWS::IAM::RolePolicy", &["/policyName", "/roleName"], None, None),
            Self::Function => facts(
                "lambda:Function",
                "AWS::Lambda::Function",
                &["/functionName"],
                Some("/Description"),
                Some(("/MemorySize", 1024)),
            ),
            Self::Group => {
                facts("ec2:SecurityGroup", "AWS::EC2::SecurityGroup", &["/groupName", "/groupDescription"], None, None)
            }
            Self::Airflow => facts(
                "mwaa:Environment",
                "AWS::MWAA::Environment",
                &["/name", "/networkConfiguration/subnetIds"],
                Some("/MaxWorkers"),
                None,
            ),
            Self::Zone => facts("route53:HostedZone", "AWS::Route53::HostedZone", &["/name"], None, None),
            Self::Object => facts("s3:BucketObject", "", &["/key"], None, None),
            Self::Bucket => facts("s3:Bucket", "AWS::S3::Bucket", &["/bucketName"], None, None),
            Self::Repository => facts(
                "ecr:Repository",
                "AWS::ECR::Repository",
                &["/repositoryName", "/encryptionConfiguration/encryptionType"],
                None,
                None,
            ),
        }
    }

    pub(super) fn token(self) -> String {
        format!("aws-native:{}", self.facts().token)
    }

    pub(super) fn of_token(token: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|kind| kind.token() == token)
    }

    /// Whether every `up` needs a consent to delete it.
    pub(super) fn is_store(self) -> bool {
        matches!(self, Self::Table | Self::Queue | Self::Airflow | Self::Bucket | Self::Repository)
    }

    /// Whether a replacement that the provider can foresee needs a consent.
    pub(super) fn holds_data(self) -> bool {
        self.is_store() || matches!(self, Self::Logs | Self::Zone)
    }

    /// Whether a unique id or a time distinguishes it from a later resource with its name.
    pub(super) fn has_stamp(self) -> bool {
        matches!(self, Self::Table | Self::Queue | Self::Logs | Self::Role | Self::Function | Self::Group | Self::Zone)
    }

    /// Whether each region can have one with the same identifier.
    pub(super) fn has_regional_id(self) -> bool {
        matches!(self, Self::Table | Self::Logs | Self::Function | Self::Airflow | Self::Repository)
    }

    /// Whether it must refer to a resource of that kind, or may refer to one.
    pub(super) fn can_refer_to(self, target: Self) -> bool {
        matches!((self, target), (Self::Policy, Self::Role) | (Self::Airflow, Self::Group) | (Self::Function, _))
    }

    pub(super) fn needs_target(self) -> bool {
        matches!(self, Self::Policy | Self::Airflow)
    }

    /// The top-level input that holds the reference.
    pub(super) fn reference(self) -> &'static str {
        match self {
            Self::Policy => "roleName",
            Self::Airflow => "networkConfiguration",
            _ => "environment",
        }
    }

    /// The explicit name with this number. Zones and objects always have one.
    pub(super) fn name(self, number: u8) -> Option<String> {
        match self {
            Self::Zone => Some(format!("zone{number}.example.com.")),
            Self::Object => Some(format!("key{number}")),
            _ => (number > 0).then(|| format!("name{number}")),
        }
    }
}

/// The inputs of a resource. `target` is the id of the resource that it refers to.
pub(super) fn inputs(node: &Node, target: Option<&str>) -> Json {
    let Node { kind, fixed, edited, .. } = *node;
    let number = (edited > 0).then(|| edited * 2 - 1);
    let text = (edited > 0).then(|| format!("text{edited}"));
    let tags = text.as_ref().map(|text| [json!({"key": "edited", "value": text})]);
    let statement = json!({"Effect": "Allow", "Action": format!("s3:Action{edited}"), "Resource": "*"});
    let mut inputs = match kind {
        Kind::Table => json!({
            "attributeDefinitions": [{"attributeName": "id", "attributeType": "S"}],
            "keySchema": [{"attributeName": "id", "keyType": "HASH"}],
            "provisionedThroughput": {"readCapacityUnits": 1, "writeCapacityUnits": 1},
            "deletionProtectionEnabled": edited == FOREIGN_EDIT, "tags": tags,
        }),
        Kind::Queue => json!({"delaySeconds": number, "visibilityTimeout": 40}),
        Kind::Logs => json!({"retentionInDays": number}),
        Kind::Role => json!({
            "assumeRolePolicyDocument": {"Version": "2012-10-17", "Statement": []},
            "path": format!("/path{fixed}/"), "description": text, "maxSessionDuration": 4000,
        }),
        Kind::Policy => {
            json!({"roleName": target, "policyDocument": {"Version": "2012-10-17", "Statement": [statement]}})
        }
        Kind::Function => json!({
            "role": ROLE_ARN, "runtime": "python3.13", "handler": "index.handler", "code": {"zipFile": "pass"},
            "description": text, "memorySize": 256, "environment": target.map(|id| json!({"variables": {"TARGET": id}})),
        }),
        Kind::Group => json!({"groupDescription": format!("fixed{fixed}"), "tags": tags}),
        Kind::Bucket => json!({"tags": tags}),
        Kind::Repository => {
            let encryption = ENCRYPTIONS[usize::from(fixed) % ENCRYPTIONS.len()];
            json!({"encryptionConfiguration": {"encryptionType": encryption}, "tags": tags})
        }
        Kind::Airflow => json!({
            "dagS3Path": "dags", "sourceBucketArn": "arn:aws:s3:::dags", "executionRoleArn": ROLE_ARN, "maxWorkers": number,
            "networkConfiguration": {"securityGroupIds": [target], "subnetIds": ["subnet-0a", format!("subnet-0b{fixed}")]},
        }),
        Kind::Zone => json!({"hostedZoneConfig": {"comment": format!("text{edited}")}}),
        Kind::Object => json!({
            "bucket": BUCKET,
            "source": {value::json::SIGNATURE_KEY: "c44067f5952c0a294b673a41bacd8c17", "text": format!("text{edited}")},
        }),
    };
    inputs[&kind.facts().name[1..]] = json!(kind.name(node.name));
    if let Json::Object(members) = &mut inputs {
        members.retain(|_, input| !input.is_null());
    }
    inputs
}

/// The value that the model must have at [`Facts::edited`].
pub(super) fn edited_value(node: &Node) -> Option<Json> {
    let (first, rest) = node.kind.facts().edited?[1..].split_at(1);
    inputs(node, None).get(first.to_lowercase() + rest).cloned()
}

/// The same values as a CloudFormation model, for a resource that someone else creates.
pub(super) fn model(inputs: &Json) -> Json {
    match inputs {
        Json::Object(members) => members.iter().map(|(name, member)| (capitalized(name), model(member))).collect(),
        Json::Array(items) => items.iter().map(model).collect(),
        scalar => scalar.clone(),
    }
}

/// The path in the model of the input at `path`.
pub(super) fn model_path(path: &str) -> String {
    path.split('/').skip(1).flat_map(|name| ["/".to_owned(), capitalized(name)]).collect()
}

fn capitalized(name: &str) -> String {
    name[..1].to_uppercase() + &name[1..]
}
