//! The operations that read stacks.

use super::{MAX_PAGE_SIZE, last_listed, next_token};
use crate::api::scope::Scope;
use crate::model::stack_template::MASK;
use crate::services::error::ServiceError;
use crate::services::stacks::{Stack, Stacks};
use crate::services::{ServiceCall, stacks};
use crate::wire::xml::element;

/// Stacks have no history, but the API requires timestamps.
const TIMESTAMP: &str = "2020-01-01T00:00:00.000Z";
const DEFAULT_STATUS: &str = "CREATE_COMPLETE";

pub(super) fn describe_stacks(call: &ServiceCall<'_>) -> Result<String, ServiceError> {
    let (scope, all) = (&call.request.caller.scope, load(call));
    if call.parameter("StackName").is_none() {
        return Ok(list("Stacks", all.iter().map(|(name, stack)| describe(scope, &all, name, stack))));
    }
    let (name, stack) = find(call, &all)?;
    Ok(list("Stacks", [describe(scope, &all, name, stack)]))
}

pub(super) fn get_template(call: &ServiceCall<'_>) -> Result<String, ServiceError> {
    let all = load(call);
    let (_, stack) = find(call, &all)?;
    let body = match call.parameter("TemplateStage").as_deref() {
        Some("Original") => &stack.template,
        Some("Processed") | None => stack.processed_template.as_ref().unwrap_or(&stack.template),
        Some(other) => {
            let constraint = "Member must satisfy enum value set: [Processed, Original]";
            return Err(violation(&format!("'{other}'"), "templateStage", constraint));
        }
    };
    Ok(element("TemplateBody", body) + &strings("StagesAvailable", ["Original", "Processed"]))
}

pub(super) fn list_stack_resources(call: &ServiceCall<'_>) -> Result<String, ServiceError> {
    let all = load(call);
    let (_, stack) = find(call, &all)?;
    let from = last_listed(call)?;
    let mut rest = stack.resources.iter().filter(|(logical_id, _)| **logical_id > from);
    let page: Vec<_> = rest.by_ref().take(MAX_PAGE_SIZE).collect();
    let next = page.last().filter(|_| rest.next().is_some()).map(|(last, _)| next_token(last)).unwrap_or_default();
    let members = page.into_iter().map(|(logical_id, resource)| {
        let nested = resource.nested_stack(&all).map(|name| stacks::arn(&call.request.caller.scope, name));
        [
            element("LogicalResourceId", logical_id),
            optional("PhysicalResourceId", nested.as_deref().or(resource.physical_id.as_deref())),
            element("ResourceType", &resource.r#type),
            element("LastUpdatedTimestamp", TIMESTAMP),
            element("ResourceStatus", resource.status.as_deref().unwrap_or(DEFAULT_STATUS)),
        ]
        .concat()
    });
    Ok(list("StackResourceSummaries", members) + &next)
}

pub(super) fn list_imports(call: &ServiceCall<'_>) -> Result<String, ServiceError> {
    let export = required(call, "ExportName", "exportName")?;
    let mut importing = load(call);
    importing.retain(|_, stack| stack.imports.contains(&export));
    if importing.is_empty() {
        return Err(invalid(format!("Export '{export}' is not imported by any stack.")));
    }
    Ok(strings("Imports", importing.keys()))
}

fn load(call: &ServiceCall<'_>) -> Stacks {
    stacks::load(&call.txn(), &call.request.caller.scope)
}

/// Finds the stack whose name or ID is the call's `StackName`.
fn find<'s>(call: &ServiceCall<'_>, all: &'s Stacks) -> Result<(&'s String, &'s Stack), ServiceError> {
    let wanted = required(call, "StackName", "stackName")?;
    all.iter()
        .find(|(name, _)| **name == wanted || stacks::arn(&call.request.caller.scope, name) == wanted)
        .ok_or_else(|| invalid(format!("Stack with id {wanted} does not exist")))
}

fn describe(scope: &Scope, all: &Stacks, name: &str, stack: &Stack) -> String {
    let tags = stack.tags.iter().map(|(key, value)| element("Key", key) + &element("Value", value));
    let mut fields = vec![
        element("StackId", &stacks::arn(scope, name)),
        element("StackName", name),
        element("CreationTime", TIMESTAMP),
        element("StackStatus", stack.status.as_deref().unwrap_or(DEFAULT_STATUS)),
        element("EnableTerminationProtection", &stack.termination_protection.to_string()),
        strings("NotificationARNs", &stack.notification_arns),
        list("Tags", tags),
    ];

    // CloudFormation omits these three lists when they are empty.
    if !stack.parameters.is_empty() {
        fields.push(list("Parameters", stack.parameters.iter().map(|(key, value)| parameter(key, value))));
    }
    if !stack.outputs.is_empty() {
        fields.push(list("Outputs", stack.outputs.iter().map(|(key, value)| output(key, value))));
    }
    if !stack.capabilities.is_empty() {
        fields.push(strings("Capabilities", &stack.capabilities));
    }

    let ancestors = stacks::ancestors(all, name);
    if let (Some(parent), Some(root)) = (ancestors.first(), ancestors.last()) {
        fields.push(element("ParentId", &stacks::arn(scope, parent)));
        fields.push(element("RootId", &stacks::arn(scope, root)));
    }
    fields.concat()
}

fn parameter(key: &str, parameter: &stacks::Parameter) -> String {
    let (value, resolved) = match parameter.no_echo {
        true => (MASK, parameter.resolved_value.as_ref().map(|_| MASK)),
        false => (parameter.value.as_str(), parameter.resolved_value.as_deref()),
    };
    [element("ParameterKey", key), element("ParameterValue", value), optional("ResolvedValue", resolved)].concat()
}

fn output(key: &str, output: &stacks::Output) -> String {
    let export = optional("ExportName", output.export_name.as_deref());
    [element("OutputKey", key), element("OutputValue", &output.value), export].concat()
}

fn optional(name: &str, text: Option<&str>) -> String {
    text.map(|text| element(name, text)).unwrap_or_default()
}

/// A list of structures, each given as XML.
fn list(name: &str, members: impl IntoIterator<Item = String>) -> String {
    wrap(name, &members.into_iter().map(|member| wrap("member", &member)).collect::<String>())
}

fn strings(name: &str, members: impl IntoIterator<Item = impl AsRef<str>>) -> String {
    wrap(name, &members.into_iter().map(|member| element("member", member.as_ref())).collect::<String>())
}

fn wrap(name: &str, xml: &str) -> String {
    if xml.is_empty() { format!("<{name}/>") } else { format!("<{name}>{xml}</{name}>") }
}

/// Returns a required parameter. Error messages call it `field`.
fn required(call: &ServiceCall<'_>, name: &str, field: &str) -> Result<String, ServiceError> {
    call.parameter(name).ok_or_else(|| violation("null", field, "Member must not be null"))
}

fn violation(value: &str, field: &str, constraint: &str) -> ServiceError {
    invalid(format!(
        "1 validation error detected: Value {value} at '{field}' failed to satisfy constraint: {constraint}"
    ))
}

fn invalid(message: String) -> ServiceError {
    ServiceError::new(400, "ValidationError", message)
}
