//! Writes the templates that make CloudFormation keep every resource when its stack is deleted.

use std::collections::HashMap;

use super::deployed::Deployed;
use crate::diagnostic::Location;
use crate::document::edit;
use crate::document::{Kind, Node, to_json};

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
    let indented = to_json(&template, true);
    if indented.len() <= MAX_BODY_BYTES { indented } else { to_json(&template, false) }
}

/// Writes AWS's text in place of the values that the release's update would otherwise change: masked text, and lookups
/// of SSM parameters. `pinned` has them by the ARN of the stack and the logical id.
pub(super) fn pin(stack: &mut Deployed, pinned: &HashMap<(String, String), Vec<(Location, String)>>) {
    for (name, resource) in edit::section_mut(&mut stack.template, "Resources") {
        for (at, text) in pinned.get(&(stack.description.id.clone(), name.clone())).into_iter().flatten() {
            edit::get_mut(resource, "Properties").into_iter().for_each(|properties| replace(properties, at, text));
        }
    }
    stack.nested.values_mut().for_each(|child| pin(child, pinned));
}

/// In YAML, a mapping in a list starts where its first value is located, so only a scalar or a function matches.
fn replace(node: &mut Node, at: &Location, text: &str) {
    let is_function = node.single_entry().is_some_and(|(name, _)| name == "Ref" || name.starts_with("Fn::"));
    match &mut node.kind {
        Kind::List(items) => items.iter_mut().for_each(|item| replace(item, at, text)),
        Kind::Mapping(entries) if !is_function || node.at != *at => {
            entries.iter_mut().for_each(|(_, value)| replace(value, at, text));
        }
        kind if node.at == *at => *kind = Kind::String(text.to_owned()),
        _ => {}
    }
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
