//! The Markdown of a page's sections on the id, replacement, import and permissions.

use metadata::view::Resource;

use super::page::Property;
use crate::resources::{custom, extension, object};
use crate::stack::composite_ids::id_format;

/// The notes that `lowering::docs::notes` appends to an input, each with the introduction of its list.
/// They combine the metadata with several semantics tables, so reading them keeps a page consistent with the SDKs.
const NOTES: [(&str, &str); 4] = [
    ("Changes force replacement.", "A change to these inputs replaces the resource:"),
    (
        "Changes may need a replacement: if AWS rejects the update, use",
        "If AWS rejects a change to these inputs, use `replaceOnChanges`:",
    ),
    (
        "Changes may need a replacement: if AWS rejects the update, declare",
        "If AWS rejects a change to these inputs, declare a second resource and move to it:",
    ),
    ("AWS rejects changes after creation.", "AWS rejects any change to these inputs:"),
];

/// Describes the output `id`, which every resource has and no package schema lists.
pub(super) fn id(token: &str, resource: Option<Resource>) -> String {
    match (token, resource.map(id_format).filter(|format| !format.is_empty())) {
        (_, Some(format)) if format.contains('|') => {
            format!("The composite `{format}`. Other resources take one of these parts, so pass that output instead.")
        }
        (_, Some(name)) => format!("The value of `{name}`."),
        (object::TOKEN, None) => "`BUCKET/KEY`.".to_owned(),
        (custom::TOKEN, None) => "The physical id that the function returned for the create.".to_owned(),
        (_, None) => "The identifier in Cloud Control.".to_owned(),
    }
}

pub(super) fn replacement(token: &str, inputs: &[Property]) -> String {
    let mut text = String::new();
    for (note, introduction) in NOTES {
        let items: String = inputs.iter().filter_map(|input| list_item(input, note)).collect();
        if !items.is_empty() {
            text += &format!("{introduction}\n\n{items}\n");
        }
    }
    match token {
        object::TOKEN => {
            "A change to `bucket` or `key` replaces the resource. So does new content, unless `key` is set."
        }
        extension::TOKEN => "A change to `type`, or to a property that `createOnly` lists, replaces the resource.",
        custom::TOKEN => "The function decides: if an update returns a new physical id, the old one is deleted.",
        _ if text.is_empty() => "No input forces a replacement.",
        _ => &text,
    }
    .to_owned()
}

/// The import section of a hand-written resource. The others have one in their description.
pub(super) fn import(token: &str) -> Option<&'static str> {
    match token {
        object::TOKEN => Some("The identifier is `BUCKET/KEY`."),
        extension::TOKEN => Some("The identifier is `TypeName#identifier`, such as `AWS::Logs::LogGroup#orders`."),
        custom::TOKEN => Some("A custom resource can be imported only by adopting its CloudFormation stack."),
        _ => None,
    }
}

pub(super) fn permissions(token: &str, operations: &[(&str, Vec<&str>)]) -> String {
    if operations.is_empty() {
        return "None.".to_owned();
    }
    let mut text = "The IAM actions include those of optional features, so you may need fewer.".to_owned();
    if matches!(token, extension::TOKEN | "aws-native:cloudcontrol:findResources") {
        text += " Add those of the resource type that you pass.";
    }
    for (operation, actions) in operations {
        text += &format!("\n\n- {operation}: `{}`", actions.join("`, `"));
    }
    text
}

/// Lists the input if it has the note. A note on nested paths has the format "For `a.b`, `c`: NOTE".
fn list_item(input: &Property, note: &str) -> Option<String> {
    let (before, _) = input.text.rsplit_once(note)?;
    Some(match before.strip_suffix(": ").and_then(|before| before.rsplit_once("For `")) {
        Some((_, paths)) => format!("- in `{}`: `{paths}\n", input.name),
        None => format!("- `{}`\n", input.name),
    })
}
