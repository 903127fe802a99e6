//! Gives the templates of a running stack the parameter values that it was deployed with.

use std::borrow::Cow;
use std::collections::BTreeMap;

use lifecycle::model::detector;

use super::deployed::Deployed;
use super::unknowns::Unknowns;
use crate::commands;
use crate::diagnostic::{Diagnostic, Diagnostics, warning};
use crate::document::{Kind, Node, edit, is_number};
use crate::template::{self, Expr, ExprKind, Parameter, Stack};
use crate::translate::Keys;
use crate::withheld::Values;

const SSM_TYPE: &str = "AWS::SSM::Parameter::Value<";
/// These constrain the name of an SSM parameter, and would reject its value.
const NAME_CONSTRAINTS: [&str; 4] = ["AllowedPattern", "AllowedValues", "MaxLength", "MinLength"];

/// Expands any `Fn::ForEach` that is left in the processed templates, over the deployed values of its parameters.
pub(super) fn expand_loops(stack: &mut Deployed, diagnostics: &mut Diagnostics) -> Result<(), Diagnostic> {
    let mut template = stack.template.clone();
    for (name, declaration) in edit::section_mut(&mut template, "Parameters") {
        if let Some(value) = stack.description.resolved.get(name).or(stack.description.parameters.get(name)) {
            edit::set(declaration, "Type", Kind::String("String".to_owned()));
            edit::set(declaration, "Default", Kind::String(value.clone()));
        }
    }
    if let (Cow::Owned(mut expanded), _) = template::expand_loops(&template, diagnostics)? {
        if let Some(original) = stack.template.get("Parameters") {
            edit::set(&mut expanded, "Parameters", original.kind.clone());
        }
        stack.template = expanded;
    }
    stack.nested.values_mut().try_for_each(|child| expand_loops(child, diagnostics))
}

/// Turns each SSM-typed parameter without `NoEcho` into a plain one whose default is the value that was deployed.
///
/// Both the program and the update that releases the stack would otherwise read today's value. For a parameter such as
/// the latest AMI, that replaces the instance.
pub(super) fn pin(stack: &mut Deployed) {
    let description = &mut stack.description;
    let mut pinned = BTreeMap::new();

    for (name, declaration) in edit::section_mut(&mut stack.template, "Parameters") {
        let inner_type = text(declaration, "Type").and_then(|text| text.strip_prefix(SSM_TYPE));
        let (Some(inner_type), Some(value)) = (inner_type, description.resolved.remove(name)) else { continue };
        if text(declaration, "NoEcho").is_some_and(|text| text.eq_ignore_ascii_case("true")) {
            continue;
        }
        let plain_type = if inner_type.contains("List") { "CommaDelimitedList" } else { "String" };
        edit::set(declaration, "Type", Kind::String(plain_type.to_owned()));
        edit::set(declaration, "Default", Kind::String(value.clone()));
        edit::remove(declaration, &NAME_CONSTRAINTS);
        pinned.insert(name.clone(), value);
    }

    description.resolved = pinned;
    stack.nested.values_mut().for_each(pin);

    for (logical_id, resource) in edit::section_mut(&mut stack.template, "Resources") {
        let Some(child) = stack.nested.get(logical_id) else { continue };
        let names: Vec<&str> = child.description.resolved.keys().map(String::as_str).collect();
        if let Some(passed) = edit::get_mut(resource, "Properties").and_then(|it| edit::get_mut(it, "Parameters")) {
            edit::remove(passed, &names);
        }
    }
}

/// Parses the templates after [`pin`]. The non-secret values of the root stack become the defaults of its parameters.
pub(super) fn parse(root: &Deployed, diagnostics: &mut Diagnostics) -> Stack {
    let mut stack = parse_tree(root, diagnostics);
    for parameter in &mut stack.template.parameters {
        let value = root.description.parameters.get(&parameter.name);
        // CloudFormation resolves a dynamic reference in a parameter value, but config is plain text.
        parameter.is_secret |= value.is_some_and(|value| value.contains("{{resolve:"));
        let is_pinned = root.description.resolved.contains_key(&parameter.name);
        parameter.is_secret |= !is_pinned && value.is_some_and(|value| is_doubtful(parameter, value, root));
        if parameter.is_secret {
            // The template's default may not be the running value.
            (parameter.default, parameter.is_optional) = (None, false);
        } else if !is_unset(parameter, value) && !is_pinned {
            parameter.default = value.or(parameter.default.as_ref()).cloned();
            parameter.is_number &= value.iter().flat_map(|it| it.split(',')).all(|item| is_number(item.trim()));
        }
    }
    stack
}

/// Whether a value that someone passed without `NoEcho` may be a secret.
fn is_doubtful(parameter: &Parameter, value: &String, root: &Deployed) -> bool {
    let is_in_template = parameter.default.as_ref() == Some(value) || parameter.allowed_values.contains(value);
    let is_exempt = is_in_template || parameter.is_ssm_name || is_unset(parameter, Some(value));
    !is_exempt && !root.has_in_an_id(value) && detector::is_doubtful(&parameter.name, value)
}

/// Whether CloudFormation has returned asterisks for the value of a parameter.
pub(super) fn is_masked(parameter: &Parameter, value: &str) -> bool {
    parameter.is_secret && value.bytes().all(|it| it == b'*')
}

/// Whether a parameter whose default is `AWS::NoValue` was deployed without a value.
pub(super) fn is_unset(parameter: &Parameter, value: Option<&String>) -> bool {
    parameter.is_optional && value.is_none_or(|value| value.is_empty() || value.contains("AWS::NoValue"))
}

/// Reports the secret parameters, and the values that no longer follow SSM. The import can store those in `stored`.
pub(super) fn report(
    stack: &Stack,
    deployed: &Deployed,
    (keys, unknowns, stored): (&Keys, &Unknowns, &Values),
    diagnostics: &mut Diagnostics,
) {
    for parameter in stack.template.parameters.iter().filter(|it| it.is_secret) {
        let Parameter { name, at, .. } = parameter;
        // The program omits a parameter that nothing uses, also if AWS's values have replaced its uses.
        let Some(key) = keys.of_parameter(name) else { continue };
        let command = commands::set_config(key, true);

        let hint = unknowns.hint(&Expr { at: at.clone(), kind: ExprKind::Parameter(name.clone()) });
        let value = deployed.description.parameters.get(name);
        let message = match value.is_some_and(|it| !is_masked(parameter, it) && !it.contains("{{resolve:")) {
            true => format!("the parameter `{name}` may be a secret; `aws cloudformation describe-stacks` shows it"),
            false => format!("CloudFormation does not return the value of the parameter `{name}`{hint}"),
        };
        let help = if stored.contains_key(name) {
            format!(
                "import with `--config-stack`, which stores AWS's value, or enter the one that is in effect: {command}"
            )
        } else {
            format!("after `pulumi stack init`, enter the value that is in effect: {command}")
        };
        diagnostics.report(warning(at, message, help));
    }

    report_pinned(stack, deployed, diagnostics);
}

fn report_pinned(stack: &Stack, deployed: &Deployed, diagnostics: &mut Diagnostics) {
    let description = &deployed.description;
    for Parameter { name, at, .. } in &stack.template.parameters {
        // The CDK's parameter only feeds a rule, so it does not reach the program.
        let is_reported = description.resolved.contains_key(name) && name != "BootstrapVersion";
        if let Some(source) = description.parameters.get(name).filter(|_| is_reported) {
            diagnostics.report(warning(
                at,
                format!("`{name}` keeps its deployed value and no longer follows the SSM parameter `{source}`"),
                "to follow it again, call `getSsmParameterString` in the program; a newer value may replace resources",
            ));
        }
    }
    for (logical_id, child) in &stack.nested {
        if let Some(deployed) = deployed.nested.get(logical_id) {
            report_pinned(child, deployed, diagnostics);
        }
    }
}

/// A nested stack takes its values from its parent. They must not become defaults: the parent may pass a secret.
fn parse_tree(deployed: &Deployed, diagnostics: &mut Diagnostics) -> Stack {
    let template = template::parse(&deployed.template, diagnostics);
    let declared = template.resources.iter().filter_map(|resource| deployed.nested.get_key_value(&resource.name));
    let nested = declared.map(|(name, child)| (name.clone(), parse_tree(child, diagnostics))).collect();
    Stack { template, nested, id: Some(deployed.description.id.clone()) }
}

fn text<'a>(node: &'a Node, key: &str) -> Option<&'a str> {
    node.get(key)?.text().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn pairs(entries: &[(&str, &str)]) -> BTreeMap<String, String> {
        entries.iter().map(|(key, value)| ((*key).to_owned(), (*value).to_owned())).collect()
    }

    fn parsed(mut deployed: Deployed) -> Stack {
        let mut diagnostics = Diagnostics::default();
        pin(&mut deployed);
        let stack = parse(&deployed, &mut diagnostics);
        assert_eq!(diagnostics.into_sorted(), []);
        stack
    }

    #[test]
    fn running_values_become_defaults_unless_they_are_secret() {
        let template = "
Parameters:
  Size: {Type: Number, Default: 1}
  Password: {Type: String, NoEcho: true, Default: changeme}
  Token: {Type: String}
  Vendor: {Type: String}
  Image: {Type: 'AWS::SSM::Parameter::Value<AWS::EC2::Image::Id>', Default: /latest, AllowedValues: [/latest]}
  Zones: {Type: 'AWS::SSM::Parameter::Value<List<String>>'}
Resources: {Queue: {Type: AWS::SQS::Queue}}";
        let mut deployed = Deployed::example("shop", template);
        deployed.description.parameters = pairs(&[
            ("Size", "3"),
            ("Password", "****"),
            ("Token", "{{resolve:secretsmanager:token}}"),
            ("Vendor", "Zk3Jq8Lm2Xv9"),
            ("Image", "/latest"),
            ("Zones", "/zones"),
        ]);
        deployed.description.resolved = pairs(&[("Image", "ami-1"), ("Zones", "a,b")]);
        let parameters = parsed(deployed).template.parameters;
        let found: Vec<_> = parameters.iter().map(|it| (it.default.as_deref(), it.is_secret, it.is_list)).collect();
        let secret = (None, true, false);
        assert_eq!(
            found,
            [
                (Some("3"), false, false),
                secret,
                secret,
                secret,
                (Some("ami-1"), false, false),
                (Some("a,b"), false, true)
            ]
        );
        assert!(parameters.iter().all(|it| !it.is_ssm_name && it.allowed_values.is_empty()));
    }

    #[test]
    fn loop_follows_the_deployed_value() {
        let template = "
Transform: AWS::LanguageExtensions
Parameters: {Names: {Type: CommaDelimitedList, Default: A}}
Resources: {'Fn::ForEach::Queues': [Name, !Ref Names, {'Queue${Name}': {Type: AWS::SQS::Queue}}]}";
        let mut deployed = Deployed::example("shop", template);
        deployed.description.parameters = pairs(&[("Names", "B,C")]);
        expand_loops(&mut deployed, &mut Diagnostics::default()).unwrap();
        let resources = deployed.template.get("Resources").unwrap().entries().unwrap();
        assert_eq!(resources.iter().map(|(name, _)| name).collect::<Vec<_>>(), ["QueueB", "QueueC"]);
        let declaration = deployed.template.get("Parameters").unwrap().get("Names").unwrap();
        assert_eq!(text(declaration, "Default"), Some("A"));
    }

    #[test]
    fn nested_stack_keeps_passed_values_out_of_its_defaults() {
        let parent = "
Resources:
  Child:
    Type: AWS::CloudFormation::Stack
    Properties: {TemplateURL: 'https://example.com/t', Parameters: {Image: /latest, Key: k}}";
        let child = "
Parameters: {Image: {Type: 'AWS::SSM::Parameter::Value<String>'}, Key: {Type: String}}
Resources: {Queue: {Type: AWS::SQS::Queue}}";
        let (mut parent, mut child) = (Deployed::example("shop", parent), Deployed::example("shop-Child", child));
        child.description.parameters = pairs(&[("Image", "/latest"), ("Key", "a secret of the parent")]);
        child.description.resolved = pairs(&[("Image", "ami-1")]);
        parent.nested.insert("Child".to_owned(), child);
        let stack = parsed(parent);
        let defaults: Vec<_> =
            stack.nested["Child"].template.parameters.iter().map(|it| it.default.as_deref()).collect();
        assert_eq!(defaults, [Some("ami-1"), None]);
        let passed = &stack.template.resources[0].property("Parameters").unwrap().kind;
        assert!(matches!(passed, template::ExprKind::Object(entries) if entries.len() == 1 && entries[0].0 == "Key"));
    }
}
