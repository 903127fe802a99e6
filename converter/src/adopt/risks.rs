//! Warns about what adoption cannot carry over: resources without an import, values that may have changed, and exports.

use std::collections::{HashMap, HashSet};

use metadata::view::{self, Operation};
use provider::model::place::{Object, Place, Shape};
use value::{Map, Value};

use super::deployed::Deployed;
use super::resources::qualified;
use super::{evaluate, state};
use crate::diagnostic::{Diagnostic, Diagnostics, warning};
use crate::template::{Expr, ExprKind, Resource, Stack};

/// Why a resource has no import.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Obstacle {
    /// It becomes a component.
    NestedStack,
    Custom,
    /// A type from the account's own registry, whose schema the converter does not have.
    Extension,
    UnsupportedType,
    NoReadHandler,
}

pub(super) fn importable(resource: &Resource) -> Result<view::Resource, Obstacle> {
    match generated::resource_by_cfn(&resource.type_name) {
        _ if resource.is_nested_stack() => Err(Obstacle::NestedStack),
        _ if resource.is_custom() => Err(Obstacle::Custom),
        None if !resource.type_name.starts_with("AWS::") && !resource.type_name.starts_with("Alexa::") => {
            Err(Obstacle::Extension)
        }
        None => Err(Obstacle::UnsupportedType),
        Some(found) if found.handler(Operation::Read).is_none() => Err(Obstacle::NoReadHandler),
        Some(found) => Ok(found),
    }
}

pub(super) fn logical_id(resource: &Resource) -> &str {
    resource.origin.as_ref().map_or(&resource.name, |origin| &origin.logical_id)
}

/// Reports the resources of a stack and its nested stacks that are not imported, or that the first `up` may replace.
pub(super) fn report(stack: &Stack, deployed: &Deployed, parent: Option<&str>, diagnostics: &mut Diagnostics) {
    let resources = stack.template.resources.iter().filter(|it| deployed.resources.contains_key(logical_id(it)));
    let mut not_imported = HashMap::new();
    for resource in resources {
        let name = qualified(parent, &resource.name);
        let (cause, help) = match importable(resource) {
            Ok(found) => {
                report_unstable(resource, found, &name, &not_imported, diagnostics);
                continue;
            }
            Err(Obstacle::NestedStack) => {
                if let Some((child, deployed)) =
                    stack.nested.get(&resource.name).zip(deployed.nested.get(&resource.name))
                {
                    report(child, deployed, Some(&name), diagnostics);
                }
                continue;
            }
            Err(Obstacle::Custom) => (
                "it is a custom resource, and `pulumi up` would send its function another Create event",
                "check that the function tolerates that, or remove the resource from the program",
            ),
            Err(Obstacle::Extension) => (
                "its type is from the account's registry, so `pulumi up` would create another one",
                "before that, run `pulumi import aws-native:index:ExtensionResource NAME 'TYPE#PHYSICAL_ID'`",
            ),
            Err(Obstacle::NoReadHandler) => (
                "its type has no read handler, so `pulumi up` would create another one",
                "remove it from the program, or delete the original once the new one exists",
            ),
            Err(Obstacle::UnsupportedType) => (
                "the provider does not have its type, so nothing manages it after the release",
                "import it with another provider, or leave it unmanaged",
            ),
        };
        let message = format!("`{name}` ({}) cannot be imported: {cause}", resource.type_name);
        diagnostics.report(warning(&resource.at, message, help));
        not_imported.insert(resource.name.as_str(), name);
    }
    let declared: HashSet<&str> = stack.template.resources.iter().map(logical_id).collect();
    for (name, member) in deployed.resources.iter().filter(|(name, _)| !declared.contains(name.as_str())) {
        if member.type_name != "AWS::CDK::Metadata" {
            let (name, type_name, id) = (qualified(parent, name), &member.type_name, &member.physical_id);
            diagnostics.report(warning(
                None,
                format!("`{name}` ({type_name}, `{id}`) is in the stack but not in the program"),
                "add it to the program and import it, or delete it; the release retains only what the template declares",
            ));
        }
    }
}

/// Describes the fate of an export. `importers` are stack names, and `own` are those of the stacks being adopted.
pub(super) fn export(name: &str, importers: &[String], own: &HashSet<&str>) -> Diagnostic {
    let others: Vec<&str> = importers.iter().map(String::as_str).filter(|it| !own.contains(it)).collect();
    let (fate, help) = if !others.is_empty() {
        (
            format!("is in use by {}, so CloudFormation will not delete the stack", others.join(", ")),
            "before the release, migrate those stacks or pass them the value as a parameter",
        )
    } else if !importers.is_empty() {
        (
            format!("vanishes with the stack, but the component for {} looks it up", importers.join(", ")),
            "before the release, replace `importValue` in the program with a reference to the value",
        )
    } else {
        (
            "vanishes with the stack; no other stack imports it".to_owned(),
            "if a script or a Pulumi program looks it up, let that read the Pulumi stack's output",
        )
    };
    warning(None, format!("the export `{name}` {fate}"), help)
}

/// Warns about immutable inputs that the program computes anew, possibly with another result than CloudFormation had.
fn report_unstable(
    resource: &Resource,
    found: view::Resource,
    name: &str,
    not_imported: &HashMap<&str, String>,
    diagnostics: &mut Diagnostics,
) {
    for (key, value) in &resource.properties {
        let Some(property) = found.properties().get_cfn(key) else { continue };
        let mut immutable = Vec::new();
        immutable_parts(value, Object::of(found).place(property), &mut immutable);
        let source = immutable.into_iter().flat_map(evaluate::parts).find_map(|expr| match &expr.kind {
            ExprKind::Dynamic(_) => Some("a dynamic reference".to_owned()),
            ExprKind::GetAzs(_) => Some("the list of availability zones".to_owned()),
            ExprKind::Ref(name) | ExprKind::Attribute(name, _) => {
                not_imported.get(name.as_str()).map(|name| format!("`{name}`, which is not imported,"))
            }
            _ => None,
        });
        if let Some(source) = source {
            diagnostics.report(warning(
                &value.at,
                format!("`{name}` is replaced if {source} now gives {key} another value"),
                "run `pulumi preview` after the import; if it shows a replacement, write the deployed value in the program",
            ));
        }
    }
}

/// Collects the parts that are immutable and that AWS returns. After an import, write-only ones cause no replacement.
fn immutable_parts<'a>(expr: &'a Expr, place: Place, found: &mut Vec<&'a Expr>) {
    if place.is_write_only() {
        return;
    }
    if state::is_immutable(place) {
        return found.push(expr);
    }
    match &expr.kind {
        ExprKind::If { then, otherwise, .. } => {
            immutable_parts(then, place, found);
            immutable_parts(otherwise, place, found);
        }
        ExprKind::Object(entries) => {
            let Shape::Declared(object) = place.shape(&Value::Object(Map::new())) else { return };
            for (key, value) in entries {
                if let Some(property) = object.properties.get_cfn(key) {
                    immutable_parts(value, object.place(property), found);
                }
            }
        }
        ExprKind::List(items) => {
            if let Shape::Items(element) = place.shape(&Value::Array(Vec::new())) {
                items.iter().for_each(|item| immutable_parts(item, element, found));
            }
        }
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::adopt::deployed::Member;
    use crate::adopt::parameters;

    #[test]
    fn only_deployed_resources_and_immutable_inputs_are_reported() {
        let template = "
Conditions: {Never: !Equals [a, b]}
Resources:
  Lookup: {Type: Custom::Lookup, Properties: {ServiceToken: arn}}
  Absent: {Type: Custom::Lookup, Condition: Never, Properties: {ServiceToken: arn}}
  Subnet:
    Type: AWS::EC2::Subnet
    Properties:
      VpcId: !GetAtt Lookup.Vpc
      AvailabilityZone: !Select [0, !GetAZs '']
      CidrBlock: '{{resolve:ssm:/block}}'
      Tags: [{Key: a, Value: '{{resolve:ssm:/tag}}'}]";
        let mut deployed = Deployed::example("shop", template);
        let member = Member { type_name: "AWS::SQS::Queue".to_owned(), physical_id: "id".to_owned() };
        deployed.resources = ["Lookup", "Subnet", "Leftover"].map(|name| (name.to_owned(), member.clone())).into();
        let stack = parameters::parse(&deployed, &mut Diagnostics::default());
        let mut diagnostics = Diagnostics::default();
        report(&stack, &deployed, Some("Net"), &mut diagnostics);
        let messages: Vec<_> = diagnostics.into_sorted().into_iter().map(|it| it.message).collect();
        let expected = [
            "`Net-Lookup` (Custom::Lookup) cannot be imported: it is a custom resource, and `pulumi up` would send its \
             function another Create event",
            "`Net-Subnet` is replaced if `Net-Lookup`, which is not imported, now gives VpcId another value",
            "`Net-Subnet` is replaced if the list of availability zones now gives AvailabilityZone another value",
            "`Net-Subnet` is replaced if a dynamic reference now gives CidrBlock another value",
            "`Net-Leftover` (AWS::SQS::Queue, `id`) is in the stack but not in the program",
        ];
        assert_eq!(messages, expected);
    }
}
