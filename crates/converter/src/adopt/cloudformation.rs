//! Reads stacks from CloudFormation. Every action here is a read.

use std::collections::BTreeMap;

use aws::CloudFormation;
use serde::Deserialize;
use serde::de::DeserializeOwned;

use super::deployed::{Deployed, Description, Member};
use crate::diagnostic::{Diagnostic, error};
use crate::document;

/// CloudFormation allows 2,500 resources in one operation on a tree of stacks.
const MAX_STACKS: usize = 2500;
const MAX_NESTING: usize = 16;
const MAX_PAGES: usize = 1000;

/// Reads a root stack with all nested ones.
pub(super) async fn read_stack(client: &CloudFormation, name: &str, region: &str) -> Result<Deployed, Diagnostic> {
    // Without a name, DescribeStacks returns every stack of the account.
    if name.trim().is_empty() {
        return Err(error(None, "the name of the stack is empty", "pass the name or ARN of a stack to --stack"));
    }

    let description =
        describe(client, name).await.map_err(|failure| match failure.message.contains("does not exist") {
            true => error(
                None,
                format!("the stack `{name}` does not exist in {region}"),
                format!(
                    "check the name with `aws cloudformation list-stacks --region {region}`, or select another --region \
                     or --profile"
                ),
            ),
            false => failure,
        })?;
    if let Some(root) = &description.root {
        let root = crate::template::stack_name(root);
        let message = format!("`{}` is a nested stack, which its parent would still manage", description.name);
        return Err(error(None, message, format!("adopt the whole tree with `--stack {root}`")));
    }

    let file = description.name.clone();
    let stack = read_tree(client, description, &file, 0, &mut 0).await?;

    // The calls are not atomic, so the template and the resources may be from both sides of an update.
    let now = describe(client, &stack.description.id).await?;
    now.check_status()?;
    if now.changed_at != stack.description.changed_at {
        return Err(error(None, format!("the stack `{}` was updated while it was read", now.name), "run again"));
    }
    Ok(stack)
}

/// Returns the values of all exports in the region by name.
pub(super) async fn exports(client: &CloudFormation) -> Result<BTreeMap<String, String>, Diagnostic> {
    let exports: Vec<Export> = list(client, "ListExports", &[], "failed to list the exports").await?;
    Ok(exports.into_iter().map(|export| (export.name, export.value)).collect())
}

/// Returns the names of the stacks that import an export.
pub(super) async fn importers(client: &CloudFormation, export: &str) -> Result<Vec<String>, Diagnostic> {
    let context = format!("failed to check whether the export `{export}` is in use");
    match list(client, "ListImports", &[("ExportName", export)], &context).await {
        Err(failure) if failure.message.contains("is not imported by any stack") => Ok(Vec::new()),
        result => result,
    }
}

/// Splits one of the provider's messages into cause and next step.
pub(crate) fn provider_error(failure: impl std::fmt::Display) -> Diagnostic {
    let text = failure.to_string();
    match text.rsplit_once("\n  next step: ").or_else(|| text.rsplit_once("\n  more: ")) {
        Some((message, help)) => error(None, message, help),
        None => error(None, text, "check --region, --profile and the AWS environment variables"),
    }
}

async fn read_tree(
    client: &CloudFormation,
    description: Description,
    path: &str,
    depth: usize,
    count: &mut usize,
) -> Result<Deployed, Diagnostic> {
    description.check_status()?;
    *count += 1;
    if depth > MAX_NESTING || *count > MAX_STACKS {
        let message = format!("`{path}` exceeds the limit of {MAX_STACKS} nested stacks in {MAX_NESTING} levels");
        return Err(error(None, message, "convert the template files, and import with `pulumi import --file`"));
    }

    let context = format!("failed to read the stack `{}`", description.name);
    let stack = ("StackName", description.id.as_str());
    let body: TemplateBody = call(client, "GetTemplate", &[stack, ("TemplateStage", "Processed")], &context).await?;
    let template = document::read(&template_file(path), body.template_body.as_bytes(), &mut Default::default())?;

    let (mut resources, mut nested) = (BTreeMap::new(), BTreeMap::new());
    for summary in list::<Summary>(client, "ListStackResources", &[stack], &context).await? {
        let Summary { logical_resource_id: name, physical_resource_id: physical_id, resource_type, .. } = summary;
        if physical_id.is_empty() || summary.resource_status == "DELETE_COMPLETE" {
            continue;
        }
        if resource_type == "AWS::CloudFormation::Stack" {
            // The logical id becomes the name of a directory.
            if name.is_empty() || !name.bytes().all(|byte| byte.is_ascii_alphanumeric()) {
                return Err(malformed(&context, "ListStackResources"));
            }
            let child = describe(client, &physical_id).await?;
            let child = Box::pin(read_tree(client, child, &format!("{path}/{name}"), depth + 1, count)).await?;
            nested.insert(name.clone(), child);
        }
        resources.insert(name, Member { type_name: resource_type, physical_id });
    }

    Ok(Deployed { description, template, resources, nested })
}

/// Names a template in diagnostics. Each nested stack has its own, because parameters are pinned in it.
fn template_file(path: &str) -> String {
    format!("{path}.template")
}

async fn describe(client: &CloudFormation, name: &str) -> Result<Description, Diagnostic> {
    let context = format!("failed to read the stack `{name}`");
    let stacks = list::<Stack>(client, "DescribeStacks", &[("StackName", name)], &context).await?;
    let stack = stacks.into_iter().next().ok_or_else(|| malformed(&context, "DescribeStacks"))?;

    let mut description = Description {
        id: stack.stack_id,
        name: stack.stack_name,
        status: stack.stack_status,
        root: stack.root_id.or(stack.parent_id),
        changed_at: stack.last_updated_time.or(stack.creation_time),
        is_protected: stack.enable_termination_protection,
        tags: stack.tags.member.into_iter().map(|tag| (tag.key, tag.value)).collect(),
        notification_arns: stack.notification_arns.member,
        ..Description::default()
    };

    for Parameter { parameter_key: name, parameter_value, resolved_value } in stack.parameters.member {
        description.resolved.extend(resolved_value.map(|value| (name.clone(), value)));
        description.parameters.insert(name, parameter_value);
    }
    for output in stack.outputs.member {
        description.exports.extend(output.export_name);
        description.outputs.insert(output.output_key, output.output_value);
    }
    Ok(description)
}

async fn list<T: DeserializeOwned + Default>(
    client: &CloudFormation,
    action: &'static str,
    parameters: &[(&str, &str)],
    context: &str,
) -> Result<Vec<T>, Diagnostic> {
    let (mut items, mut token) = (Vec::new(), String::new());
    for _ in 0..MAX_PAGES {
        let mut parameters = parameters.to_vec();
        parameters.extend((!token.is_empty()).then_some(("NextToken", token.as_str())));
        let page: Page<T> = call(client, action, &parameters, context).await?;
        items.extend(page.items.member);
        if page.next_token.is_empty() {
            return Ok(items);
        }
        token = page.next_token;
    }
    Err(error(None, format!("{context}: {action} returned more than {MAX_PAGES} pages"), CHECK_ENDPOINT))
}

async fn call<T: DeserializeOwned>(
    client: &CloudFormation,
    action: &'static str,
    parameters: &[(&str, &str)],
    context: &str,
) -> Result<T, Diagnostic> {
    let response = Box::pin(client.query::<Response<T>>(action, parameters, context)).await;
    response.map(|response| response.result).map_err(provider_error)
}

const CHECK_ENDPOINT: &str = "check that the endpoint URL is that of CloudFormation, then run again";

fn malformed(context: &str, action: &str) -> Diagnostic {
    error(None, format!("{context}: the response of {action} has an unexpected format"), CHECK_ENDPOINT)
}

#[derive(Deserialize)]
struct Response<T> {
    #[serde(alias = "DescribeStacksResult", alias = "GetTemplateResult", alias = "ListStackResourcesResult")]
    #[serde(alias = "ListExportsResult", alias = "ListImportsResult")]
    result: T,
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
struct Page<T: Default> {
    #[serde(alias = "Stacks", alias = "StackResourceSummaries", alias = "Exports", alias = "Imports")]
    items: Members<T>,
    next_token: String,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Members<T: Default> {
    member: Vec<T>,
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
struct Stack {
    stack_id: String,
    stack_name: String,
    stack_status: String,
    parent_id: Option<String>,
    root_id: Option<String>,
    creation_time: Option<String>,
    last_updated_time: Option<String>,
    enable_termination_protection: bool,
    parameters: Members<Parameter>,
    outputs: Members<Output>,
    tags: Members<Tag>,
    #[serde(rename = "NotificationARNs")]
    notification_arns: Members<String>,
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
struct Parameter {
    parameter_key: String,
    parameter_value: String,
    resolved_value: Option<String>,
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
struct Output {
    output_key: String,
    output_value: String,
    export_name: Option<String>,
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
struct Tag {
    key: String,
    value: String,
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
struct Export {
    name: String,
    value: String,
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
struct Summary {
    logical_resource_id: String,
    physical_resource_id: String,
    resource_type: String,
    resource_status: String,
}

#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct TemplateBody {
    template_body: String,
}
