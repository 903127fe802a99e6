//! An AgentCore gateway with a policy engine, for one check. Nothing calls it, so it costs nothing.

use anyhow::Result;
use serde_json::{Value as Json, json};

use super::stack::{Stack, document, trust_policy};

pub(super) const POLICY: &str = "AWS::BedrockAgentCore::Policy";
const TOOL: &str = "refund";

/// The actions with which a gateway uses its policy engine.
const ENGINE_ACTIONS: [&str; 3] = [
    "bedrock-agentcore:AuthorizeAction",
    "bedrock-agentcore:GetPolicyEngine",
    "bedrock-agentcore:PartiallyAuthorizeActions",
];

pub(super) struct ToolGateway<'s> {
    stack: &'s Stack<'s>,
    id: String,
    arn: String,
    engine_id: String,
    function_arn: String,
}

impl<'s> ToolGateway<'s> {
    pub(super) fn create(stack: &'s Stack<'s>) -> Result<Self> {
        let engine = json!({"name": stack.name_for("engine").replace('-', "_")});
        let engine = stack.create("AWS::BedrockAgentCore::PolicyEngine", &engine)?;
        let function = json!({
            "role": stack.role("lambda.amazonaws.com", &Json::Null)?.0.output("arn")?,
            "runtime": "python3.13",
            "handler": "index.handler",
            "code": {"zipFile": "def handler(event, context):\n    return None\n"},
        });
        let function_arn = stack.create("AWS::Lambda::Function", &function)?.output("arn")?;

        let policy = |name: &str, actions: &[&str], resource: &str| {
            let statement = json!({"Effect": "Allow", "Action": actions, "Resource": resource});
            json!({"policyName": name, "policyDocument": document(&statement)})
        };
        // The engine's actions also apply to the gateway, which has no ARN yet.
        let policies =
            [policy("tool", &["lambda:InvokeFunction"], &function_arn), policy("engine", &ENGINE_ACTIONS, "*")];
        let role = json!({
            "roleName": stack.name_for("gateway"),
            "assumeRolePolicyDocument": trust_policy("bedrock-agentcore.amazonaws.com"),
            "policies": policies,
        });
        let gateway = json!({
            "name": stack.name_for("gateway"),
            "roleArn": stack.create("AWS::IAM::Role", &role)?.output("arn")?,
            "authorizerType": "AWS_IAM",
            "protocolType": "MCP",
            "policyEngineConfiguration": {"arn": engine.state.id, "mode": "ENFORCE"},
        });
        let gateway = stack.create("AWS::BedrockAgentCore::Gateway", &gateway)?;
        let (arn, engine_id) = (gateway.output("gatewayArn")?, engine.output("policyEngineId")?);
        Ok(Self { stack, id: gateway.state.id, arn, engine_id, function_arn })
    }

    /// Adds a target with one tool.
    pub(super) fn add_target(&self, target: &str) -> Result<()> {
        let schema = json!({"type": "object", "properties": {"amount": {"type": "integer"}}, "required": ["amount"]});
        let tools = json!({"inlinePayload": [{"name": TOOL, "description": "Does nothing", "inputSchema": schema}]});
        let inputs = json!({
            "gatewayIdentifier": self.id,
            "name": self.stack.name_for(target),
            "credentialProviderConfigurations": [{"credentialProviderType": "GATEWAY_IAM_ROLE"}],
            "targetConfiguration": {"mcp": {"lambda": {"lambdaArn": self.function_arn, "toolSchema": tools}}},
        });
        self.stack.create("AWS::BedrockAgentCore::GatewayTarget", &inputs).map(drop)
    }

    /// A policy that AWS validates only while the gateway has that target.
    ///
    /// The condition keeps it from being rejected as too permissive. The inputs omit `validationMode`, which is
    /// write-only, because the next run would send it again.
    pub(super) fn policy_inputs(&self, target: &str) -> Json {
        let action = format!(r#"AgentCore::Action::"{}___{TOOL}""#, self.stack.name_for(target));
        let scope = format!(r#"principal, action == {action}, resource == AgentCore::Gateway::"{}""#, self.arn);
        json!({
            "name": self.stack.name_for("policy").replace('-', "_"),
            "policyEngineId": self.engine_id,
            "definition": {"cedar": {"statement": format!("permit({scope}) when {{ context.input.amount < 100 }};")}},
        })
    }
}
