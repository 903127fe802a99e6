//! CloudFormation: the types of the loaded schemas, and the exports and stacks that the admin API sets.

mod stack_reads;

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE;

use super::error::{Protocol, ServiceError};
use super::{Service, ServiceCall, exports};
use crate::config::Denial;
use crate::entropy::Entropy;
use crate::wire::response::Reply;
use crate::wire::xml;

const NAMESPACE: &str = "http://cloudformation.amazonaws.com/doc/2010-05-15/";

/// The maximum number of types, exports or stack resources on a page.
const MAX_PAGE_SIZE: usize = 100;

pub(super) struct CloudFormation;

impl Service for CloudFormation {
    fn name(&self) -> &'static str {
        "cloudformation"
    }

    fn protocol(&self) -> Protocol {
        Protocol::Query { namespace: NAMESPACE, version: "2010-05-15" }
    }

    fn operations(&self) -> &'static [&'static str] {
        &[
            "DescribeType",
            "ListTypes",
            "ListExports",
            "DescribeStacks",
            "GetTemplate",
            "ListStackResources",
            "ListImports",
        ]
    }

    fn handle(&self, call: &ServiceCall<'_>) -> Result<Reply, ServiceError> {
        let (action, principal) = (format!("cloudformation:{}", call.operation), &*call.request.caller.principal.arn);
        if call.core.options.switches.deny.iter().any(|denial| denial.applies_to(&action, principal)) {
            return Err(ServiceError::new(403, "AccessDenied", Denial::message(&action, principal)));
        }
        let result = match call.operation {
            "DescribeType" => describe(call)?,
            "ListTypes" => list(call)?,
            "ListExports" => list_exports(call)?,
            "GetTemplate" => stack_reads::get_template(call)?,
            "ListStackResources" => stack_reads::list_stack_resources(call)?,
            "ListImports" => stack_reads::list_imports(call)?,
            "DescribeStacks" => stack_reads::describe_stacks(call)?,
            _ => return Err(super::unsupported(call, self)),
        };
        Ok(Reply::Now(xml::result(call.operation, NAMESPACE, &result, call.request.id)))
    }
}

/// The ARN of a public type.
fn arn(call: &ServiceCall<'_>, type_name: &str) -> String {
    let scope = &call.request.caller.scope;
    let name = type_name.replace("::", "-");
    format!("arn:{}:cloudformation:{}::type/resource/{name}", scope.partition(), scope.region)
}

fn describe(call: &ServiceCall<'_>) -> Result<String, ServiceError> {
    let from_arn = || Some(call.parameter("Arn")?.rsplit('/').next()?.replace('-', "::"));
    let name = call.parameter("TypeName").or_else(from_arn).unwrap_or_default();
    let resource = call.core.library().get(&name).ok_or_else(|| {
        ServiceError::new(404, "TypeNotFoundException", format!("The type '{name}' cannot be found."))
    })?;

    let text =
        |member: &str| resource.schema.get(member).and_then(|value| value.as_str()).unwrap_or_default().to_owned();
    let provisioning = Some(text("provisioningType")).filter(|kind| !kind.is_empty());
    let by_handlers = if resource.is_provisionable() { "FULLY_MUTABLE" } else { "NON_PROVISIONABLE" };
    Ok(format!(
        "<Arn>{}</Arn><Type>RESOURCE</Type><TypeName>{name}</TypeName><Description>{}</Description><Schema>{}</Schema>\
         <ProvisioningType>{}</ProvisioningType><DeprecatedStatus>LIVE</DeprecatedStatus><Visibility>PUBLIC</Visibility>",
        arn(call, &name),
        xml::escape(&text("description")),
        xml::escape(&resource.schema.to_string()),
        provisioning.unwrap_or_else(|| by_handlers.to_owned()),
    ))
}

fn list(call: &ServiceCall<'_>) -> Result<String, ServiceError> {
    let from = last_listed(call)?;
    let max = call
        .parameter("MaxResults")
        .and_then(|max| max.parse().ok())
        .map_or(MAX_PAGE_SIZE, |max: usize| max.clamp(1, MAX_PAGE_SIZE));
    let prefix = call.parameter("Filters.TypeNamePrefix").unwrap_or_default();

    // Every loaded type is public, and the default is `PRIVATE`.
    let is_public = call.parameter("Visibility").as_deref() == Some("PUBLIC");

    let library = call.core.library();
    let mut names: Vec<&str> = library.type_names().filter(|name| is_public && name.starts_with(&prefix)).collect();
    names.sort_unstable();
    let mut rest = names.into_iter().filter(|name| *name > from.as_str());
    let page: Vec<&str> = rest.by_ref().take(max).collect();
    let next = page.last().filter(|_| rest.next().is_some());
    let next = next.map_or_else(String::new, |last| next_token(last));

    let member = |name: &&str| {
        let arn = arn(call, name);
        format!("<member><Type>RESOURCE</Type><TypeName>{name}</TypeName><TypeArn>{arn}</TypeArn></member>")
    };
    Ok(format!("<TypeSummaries>{}</TypeSummaries>{next}", page.iter().map(member).collect::<String>()))
}

fn list_exports(call: &ServiceCall<'_>) -> Result<String, ServiceError> {
    let scope = &call.request.caller.scope;
    let mut page = exports::after(&call.txn(), scope, &last_listed(call)?, MAX_PAGE_SIZE + 1);
    let has_more = page.len() > MAX_PAGE_SIZE;
    page.truncate(MAX_PAGE_SIZE);
    let Some((last, _)) = page.last() else { return Ok("<Exports/>".to_owned()) };
    let next = if has_more { next_token(last) } else { String::new() };

    let (partition, region, account) = (scope.partition(), &scope.region, &scope.account);
    let id = Entropy::new(&["exporting stack", account, region]).uuid();
    let stack = format!("arn:{partition}:cloudformation:{region}:{account}:stack/emulator-exports/{id}");

    let member = |(name, value): &(String, String)| {
        let value = xml::escape(value);
        format!(
            "<member><ExportingStackId>{stack}</ExportingStackId><Name>{name}</Name><Value>{value}</Value></member>"
        )
    };
    Ok(format!("<Exports>{}</Exports>{next}", page.iter().map(member).collect::<String>()))
}

/// The element that continues a list after the name `last`.
fn next_token(last: &str) -> String {
    format!("<NextToken>{}</NextToken>", URL_SAFE.encode(last))
}

/// The last name of the previous page; empty for the first page.
fn last_listed(call: &ServiceCall<'_>) -> Result<String, ServiceError> {
    let name = URL_SAFE.decode(call.parameter("NextToken").unwrap_or_default()).ok();
    name.and_then(|name| String::from_utf8(name).ok())
        .ok_or_else(|| ServiceError::new(400, "ValidationError", "NextToken is not valid for this list"))
}
