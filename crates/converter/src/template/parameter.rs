//! Parses the declaration of a parameter.

use super::Parameter;
use super::functions::Result;
use super::sections::{optional_text, reject_unknown_keys};
use crate::diagnostic::{error, suggest};
use crate::document::{Kind, Node, is_number};

/// The keys that restrict a value, each with its label in the config's description.
const CONSTRAINTS: [(&str, &str); 5] = [
    ("AllowedPattern", "Pattern"),
    ("MinLength", "Minimum length"),
    ("MaxLength", "Maximum length"),
    ("MinValue", "Minimum"),
    ("MaxValue", "Maximum"),
];

const OTHER_KEYS: [&str; 6] = ["AllowedValues", "ConstraintDescription", "Default", "Description", "NoEcho", "Type"];

pub(super) fn parse(name: &str, node: &Node) -> Result<Parameter> {
    reject_unknown_keys(node, &[&OTHER_KEYS[..], &CONSTRAINTS.map(|(key, _)| key)].concat())?;
    let missing = || error(&node.at, format!("the parameter `{name}` has no `Type`"), "add `Type: String`");
    let type_node = node.get("Type").ok_or_else(missing)?;
    let written = type_node.text()?;
    let stored = argument(written, "AWS::SSM::Parameter::Value");
    let value_type = stored.unwrap_or(written);
    let item_type = argument(value_type, "List").or((value_type == "CommaDelimitedList").then_some("String"));
    let scalar_type = item_type.unwrap_or(value_type);
    if !matches!(scalar_type, "String" | "Number") && !scalar_type.starts_with("AWS::") {
        let known = ["String", "Number", "CommaDelimitedList", "List<Number>"];
        let help = suggest(written, known, "write String, Number, CommaDelimitedList or an AWS-specific type");
        return Err(error(&type_node.at, format!("unknown parameter type `{written}`"), help));
    }

    let mut constraints = Vec::new();
    for (key, label) in CONSTRAINTS {
        constraints.extend(optional_text(node, key)?.map(|value| format!("{label}: {value}")));
    }

    let allowed_values = node.get("AllowedValues").map(Node::items).transpose()?.unwrap_or_default();
    let default = node.get("Default").filter(|default| !matches!(default.kind, Kind::Null));
    let is_optional = default.and_then(|it| it.get("Ref")).is_some_and(|name| name.text() == Ok("AWS::NoValue"));
    let default = default.filter(|_| !is_optional).map(default_text).transpose()?;
    let has_other_text = default.iter().flat_map(|it| it.split(',')).any(|item| !is_number(item.trim()));
    let allowed_values: Vec<_> = allowed_values.iter().map(|it| Ok(it.text()?.to_owned())).collect::<Result<_>>()?;
    let minimum = optional_text(node, "MinValue")?.and_then(|text| text.parse::<f64>().ok());
    let lists_zero = allowed_values.is_empty() || allowed_values.iter().any(|value| value.parse() == Ok(0.0));

    Ok(Parameter {
        name: name.to_owned(),
        at: node.at.clone(),
        description: optional_text(node, "Description")?,
        // CloudFormation does not check a default, such as the empty string that stands for "not set".
        is_number: scalar_type == "Number" && !has_other_text,
        is_list: item_type.is_some(),
        is_ssm_name: stored.is_some(),
        is_secret: optional_text(node, "NoEcho")?.is_some_and(|text| text.eq_ignore_ascii_case("true")),
        default,
        is_optional,
        allowed_values,
        expands: None,
        admits_zero: lists_zero && minimum.is_none_or(|minimum| minimum <= 0.0),
        constraints,
    })
}

fn default_text(default: &Node) -> Result<String> {
    match &default.kind {
        Kind::List(items) => Ok(items.iter().map(Node::text).collect::<Result<Vec<_>>>()?.join(",")),
        _ => Ok(default.text()?.to_owned()),
    }
}

/// Returns `T` of `CONSTRUCTOR<T>`.
fn argument<'t>(written: &'t str, constructor: &str) -> Option<&'t str> {
    written.strip_prefix(constructor)?.strip_prefix('<')?.strip_suffix('>')
}
