//! The program that declares a type by its token, for a type that the SDK has no class for.

use cfn::TypeName;
use lifecycle::diagnostics::unsupported_type;
use lowering::package::tokens::{Names, PACKAGE};
use metadata::view::Resource;

use super::page::{Page, Section};
use crate::catalog::Catalog;
use crate::published_sdk;

const TITLE: &str = "Declaration";

/// Adds the recipe if the published SDK lacks the resource.
pub(super) fn add(page: &mut Page, resource: Resource) {
    let Some(version) = published_sdk::version_without(resource.token()) else { return };
    let properties = resource.properties();
    let inputs = Vec::from_iter(properties.iter().filter(|it| it.input() && it.required()).map(|it| it.name()));
    let outputs = Vec::from_iter(properties.iter().filter(|it| !it.input()).map(|it| it.name()));
    let text = format!(
        "The published SDK {version} lacks this type, so declare it by its token, or generate an SDK.\n{}",
        programs(resource.token(), &inputs, &outputs)
    );
    page.sections.insert(0, Section { title: TITLE.to_owned(), text, properties: Vec::new() });
}

/// The page of a full token or of AWS's name for a type that this provider lacks, and that AWS may have added since.
pub(super) fn for_unknown_type(catalog: Catalog, name: &str) -> Option<Page> {
    let token = match TypeName::parse(name) {
        Some(type_name) if type_name.organization() == "AWS" => Names::new(&type_name).token,
        Some(_) => return None,
        None => name.to_owned(),
    };
    let is_name = |part: &str| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_alphanumeric());
    let [PACKAGE, module, class] = Vec::from_iter(token.split(':'))[..] else { return None };
    let is_resource = is_name(module) && is_name(class) && class.starts_with(char::is_uppercase);
    if !is_resource || (catalog.resource)(&token).is_some() || unsupported_type(&token).is_some() {
        return None;
    }

    let section = |title: &str, text: String| Section { title: title.to_owned(), text, properties: Vec::new() };
    let declaration = format!(
        "Inputs and outputs have CloudFormation's names in camel case, such as `kmsKeyId` for `KMSKeyId`, and \
         `awsId` for `Id`. Here, `name` and `arn` are examples.\n{}",
        programs(&token, &["name"], &["arn"])
    );
    let permissions = "The first deployment needs `cloudformation:DescribeType`, and for some types \
                       `cloudformation:ListTypes`. The function `getPermissions` lists all actions of the type.";
    Some(Page {
        kind: "resource",
        cfn_type: None,
        resource: None,
        text:
            "This provider lacks the type. If AWS has it, declare it by its token, and the provider reads its schema \
               from the CloudFormation registry."
                .to_owned(),
        sections: vec![section(TITLE, declaration), section("Permissions", permissions.to_owned())],
        types: Vec::new(),
        token,
    })
}

fn programs(token: &str, inputs: &[&str], outputs: &[&str]) -> String {
    let class = token.rsplit(':').next().unwrap_or(token);
    let lines = |names: &[&str], line: fn(&str) -> String| String::from_iter(names.iter().map(|name| line(name)));
    format!(
        "An output is available only if the program lists it without a value.\n\n\
         In TypeScript:\n\n```\n\
         class {class}Resource extends pulumi.CustomResource {{\n{}}}\n\
         const example = new {class}Resource(\"{token}\", \"example\", {{\n{}{}}});\n```\n\n\
         In Python, with the same names:\n\n```\n\
         example = pulumi.CustomResource(\"{token}\", \"example\", {{\n{}{}}})\n```",
        lines(outputs, |name| format!("    declare {name}: pulumi.Output<any>;\n")),
        lines(inputs, |name| format!("    {name}: ...,\n")),
        lines(outputs, |name| format!("    {name}: undefined,\n")),
        lines(inputs, |name| format!("    \"{name}\": ...,\n")),
        lines(outputs, |name| format!("    \"{name}\": None,\n")),
    )
}
