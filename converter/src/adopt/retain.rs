//! Writes the templates that make CloudFormation keep every resource when its stack is deleted.

use super::deployed::Deployed;
use super::edit;
use crate::document::{Kind, Node};

/// The largest template that a request can contain. A larger one is passed through S3.
pub(super) const MAX_BODY_BYTES: usize = 51_200;
pub(super) const FILE: &str = "template.json";

/// Returns the retaining template of one stack. That of its nested stack `Net` is expected at `URL/Net/template.json`.
pub(super) fn template(stack: &Deployed, url: &str) -> String {
    let mut template = stack.template.clone();
    for (name, resource) in edit::section_mut(&mut template, "Resources") {
        for policy in ["DeletionPolicy", "UpdateReplacePolicy"] {
            edit::set(resource, policy, Kind::String("Retain".to_owned()));
        }
        if let Some(properties) = edit::get_mut(resource, "Properties").filter(|_| stack.nested.contains_key(name)) {
            edit::set(properties, "TemplateURL", Kind::String(format!("{url}/{name}/{FILE}")));
        }
    }
    let indented = json(&template, Some(0));
    if indented.len() <= MAX_BODY_BYTES { indented } else { json(&template, None) }
}

fn json(node: &Node, level: Option<usize>) -> String {
    let mut text = String::new();
    write(node, level, &mut text);
    break_line(level, &mut text);
    text
}

/// `level` is the indentation, or `None` for compact JSON. `serde_json` would sort keys and turn `1.10` into `1.1`.
fn write(node: &Node, level: Option<usize>, text: &mut String) {
    let (brackets, children): (_, Vec<_>) = match &node.kind {
        Kind::Null => return text.push_str("null"),
        Kind::Boolean(value) => return text.push_str(&value.to_string()),
        Kind::Number(digits) => return text.push_str(digits),
        Kind::String(value) => return text.push_str(&quoted(value)),
        Kind::List(items) => (['[', ']'], items.iter().map(|item| (None, item)).collect()),
        Kind::Mapping(entries) => (['{', '}'], entries.iter().map(|(key, value)| (Some(key), value)).collect()),
    };
    let inner = level.map(|level| level + 1);
    text.push(brackets[0]);
    for (index, (key, child)) in children.iter().enumerate() {
        text.push_str(if index == 0 { "" } else { "," });
        break_line(inner, text);
        if let Some(key) = key {
            text.push_str(&quoted(key));
            text.push_str(if level.is_some() { ": " } else { ":" });
        }
        write(child, inner, text);
    }
    break_line(level.filter(|_| !children.is_empty()), text);
    text.push(brackets[1]);
}

fn break_line(level: Option<usize>, text: &mut String) {
    if let Some(level) = level {
        text.push('\n');
        text.push_str(&"  ".repeat(level));
    }
}

fn quoted(text: &str) -> String {
    serde_json::Value::from(text).to_string()
}

#[cfg(test)]
mod tests {
    use serde_json::Value as Json;

    use super::*;

    #[test]
    fn only_policies_change() {
        let source = r#"
Resources:
  Z: {DeletionPolicy: Snapshot, Type: Custom::Thing, Properties: {Version: 1.10, Text: "a\"\n", Q: !Ref A, None: []}}
  A: {Type: AWS::SQS::Queue, UpdateReplacePolicy: !If [C, Delete, Retain]}"#;
        let text = template(&Deployed::example("shop", source), "");
        let expected = concat!(
            r#"{"Resources":{"Z":{"DeletionPolicy":"Retain","Type":"Custom::Thing","Properties":"#,
            r#"{"Version":1.10,"Text":"a\"\n","Q":{"Ref":"A"},"None":[]},"UpdateReplacePolicy":"Retain"},"#,
            r#""A":{"Type":"AWS::SQS::Queue","UpdateReplacePolicy":"Retain","DeletionPolicy":"Retain"}}}"#,
        );
        assert_eq!(text.split_whitespace().collect::<String>(), expected);
        assert!(text.starts_with("{\n  \"Resources\": {\n    \"Z\": {\n"), "{text}");
    }

    #[test]
    fn running_nested_stack_gets_its_retaining_template() {
        let source = "
Resources:
  Net: {Type: AWS::CloudFormation::Stack, Properties: {TemplateURL: old}}
  Absent: {Type: AWS::CloudFormation::Stack, Condition: Never, Properties: {TemplateURL: old}}";
        let mut stack = Deployed::example("shop", source);
        stack.nested.insert("Net".to_owned(), Deployed::example("shop-Net", "Resources: {}"));
        let resources = &serde_json::from_str::<Json>(&template(&stack, "https://s3")).unwrap()["Resources"];
        assert_eq!(resources["Net"]["Properties"]["TemplateURL"], "https://s3/Net/template.json");
        assert_eq!(resources["Absent"]["Properties"]["TemplateURL"], "old");
        assert!(["Net", "Absent"].iter().all(|name| resources[name]["DeletionPolicy"] == "Retain"));
    }

    #[test]
    fn large_template_is_compact() {
        let queues: String = (0..450).map(|index| format!("  Q{index}: {{Type: AWS::SQS::Queue}}\n")).collect();
        let text = template(&Deployed::example("shop", &format!("Resources:\n{queues}")), "");
        assert!(text.len() <= MAX_BODY_BYTES && !text.contains('\n'));
        assert_eq!(serde_json::from_str::<Json>(&text).unwrap()["Resources"].as_object().unwrap().len(), 450);
    }
}
