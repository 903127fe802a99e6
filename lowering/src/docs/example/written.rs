//! The programs of `cf-schemas/examples`, and the check that one still fits the package.

use std::collections::BTreeMap;

use serde::Deserialize;
use serde_json::{Map, Value};

use super::check;
use crate::package::Package;
use crate::package::tokens::PACKAGE;
use crate::source::yaml;

macro_rules! embed {
    ($($name:literal)*) => {
        &[$(Written { name: $name, text: include_str!(concat!("../../../../cf-schemas/examples/", $name, ".yaml")) }),*]
    };
}

/// Every file of the folder. A test fails for a file that is missing here.
pub(crate) const ALL: &[Written] = embed! {
    "apigateway.Account" "apigateway.Deployment" "apigateway.Method" "apigateway.Resource" "apigateway.RestApi"
    "apigateway.Stage" "apigateway.UsagePlan" "batch.JobDefinition" "cloudwatch.Alarm" "dynamodb.Table" "ec2.Eip"
    "ec2.FlowLog" "ec2.Instance" "ec2.InternetGateway" "ec2.NatGateway" "ec2.Route" "ec2.RouteTable"
    "ec2.SecurityGroup" "ec2.SecurityGroupIngress" "ec2.Subnet" "ec2.SubnetRouteTableAssociation" "ec2.Vpc"
    "ec2.VpcEndpoint" "ec2.VpcGatewayAttachment" "ecs.Cluster" "ecs.Service" "ecs.TaskDefinition"
    "elasticloadbalancingv2.Listener" "events.Rule" "iam.Role" "iam.RolePolicy" "kms.Key" "lambda.Function"
    "lambda.Permission" "logs.LogGroup" "rds.DbInstance" "s3.Bucket" "s3.BucketPolicy" "sns.Topic"
    "sns.TopicInlinePolicy" "sqs.Queue" "sqs.QueueInlinePolicy" "ssm.Parameter" "stepfunctions.StateMachine"
};

/// A Pulumi YAML program whose first line is a comment with its title.
pub(crate) struct Written {
    /// `module.Resource`
    name: &'static str,
    text: &'static str,
}

#[derive(Deserialize)]
struct Program {
    resources: BTreeMap<String, Declaration>,
}

#[derive(Deserialize)]
struct Declaration {
    r#type: String,
    #[serde(default)]
    properties: Map<String, Value>,
}

impl Written {
    /// Whether this is the example of the resource `token`.
    pub(super) fn describes(&self, token: &str) -> bool {
        token.split(':').eq([PACKAGE].into_iter().chain(self.name.split('.')))
    }

    /// Returns the title and the program, or the reason that the program does not fit `package`.
    pub(super) fn checked(&self, package: &Package) -> Result<(&'static str, &'static str), String> {
        let file = format!("cf-schemas/examples/{}.yaml", self.name);
        let program: Program = yaml::read(&file, self.text).map_err(|error| error.to_string())?;
        check_outputs(package, &program, self.text)
            .and_then(|()| check_inputs(package, program))
            .map_err(|reason| format!("{file} does not fit these schemas: {reason}; update the example"))?;
        let parts = self.text.strip_prefix("# ").and_then(|text| text.split_once('\n'));
        parts.ok_or_else(|| format!("{file}:1:1: the title is missing; start the file with `# Title`"))
    }
}

/// Type-checks each resource. Interpolations and top-level `fn::toJSON` calls count as strings.
fn check_inputs(package: &Package, program: Program) -> Result<(), String> {
    program.resources.into_values().try_for_each(|Declaration { r#type, mut properties }| {
        for value in properties.values_mut().filter(|value| value.get("fn::toJSON").is_some()) {
            *value = Value::from("");
        }
        check::inputs(package, &r#type, &Value::Object(properties))
    })
}

/// Checks that each `${resource.output}` exists.
fn check_outputs(package: &Package, program: &Program, text: &str) -> Result<(), String> {
    let references = text.split("${").skip(1).filter_map(|rest| rest.split_once('}')?.0.split_once('.'));
    for (name, path) in references {
        let output = path.split(['.', '[']).next().unwrap_or(path);
        if let Some(declaration) = program.resources.get(name)
            && let Some(resource) = package.resources.get(&declaration.r#type)
            && output != "id"
            && !resource.properties.contains_key(output)
        {
            return Err(format!("{} has no output {output}", declaration.r#type));
        }
    }
    Ok(())
}
