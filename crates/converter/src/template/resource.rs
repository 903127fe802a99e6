//! Parses the declaration of a resource.

use super::functions::{Parser, Result, declared, single_line};
use super::sections::reject_unknown_keys;
use super::{Condition, Expr, ExprKind, Resource};
use crate::diagnostic::{error, suggest};
use crate::document::Node;

const KEYS: [&str; 11] = [
    "Condition",
    "CreationPolicy",
    "DeletionPolicy",
    "DependsOn",
    "Description",
    "Metadata",
    "Properties",
    "Type",
    "UpdatePolicy",
    "UpdateReplacePolicy",
    "Version",
];

const POLICIES: [&str; 4] = ["Delete", "Retain", "RetainExceptOnCreate", "Snapshot"];

/// Keys of `Metadata` that the helper scripts on an instance read from the stack.
const HELPER_METADATA: [&str; 2] = ["AWS::CloudFormation::Init", "AWS::CloudFormation::Authentication"];

impl Parser<'_> {
    pub(super) fn resource(&mut self, name: &str, node: &Node) -> Result<Resource> {
        self.diagnostics.check(reject_unknown_keys(node, &KEYS));
        let missing =
            || error(&node.at, format!("the resource `{name}` has no `Type`"), "add one, or check the indentation");
        let type_name = single_line(node.get("Type").ok_or_else(missing)?.text()?, &node.at)?.to_owned();

        let mut unsupported = Vec::new();
        for key in ["CreationPolicy", "UpdatePolicy"] {
            unsupported.extend(node.get(key).map(|policy| (key, policy.at.clone())));
        }
        for key in HELPER_METADATA {
            unsupported.extend(node.get("Metadata").and_then(|it| it.get(key)).map(|it| (key, it.at.clone())));
        }

        let properties = node.get("Properties").map(Node::entries).transpose()?.unwrap_or_default();
        Ok(Resource {
            name: name.to_owned(),
            at: node.at.clone(),
            type_name,
            origin: None,
            properties: self.entries(properties),
            condition: self.guard(node)?,
            for_each: None,
            depends_on: node.get("DependsOn").map(|it| self.depends_on(it)).transpose()?.unwrap_or_default(),
            deletion_policy: self.policy(node, "DeletionPolicy")?,
            update_replace_policy: self.policy(node, "UpdateReplacePolicy")?,
            unsupported,
            comments: Vec::new(),
            ignored: Vec::new(),
            is_protected: false,
            is_guard: false,
        })
    }

    /// Parses the `Condition` of a resource or output.
    pub(super) fn guard(&mut self, node: &Node) -> Result<Option<Condition>> {
        let condition = node.get("Condition").map(|name| self.named_condition(name)).transpose()?;
        Ok(condition.filter(|condition| !matches!(condition, Condition::Constant(true))))
    }

    fn depends_on(&mut self, node: &Node) -> Result<Vec<String>> {
        let mut names = Vec::new();
        for item in node.items().unwrap_or(std::slice::from_ref(node)) {
            let name = self.constant(item)?;
            declared("resource", &name, &self.resources, &item.at)?;
            names.push(name);
        }
        Ok(names)
    }

    fn policy(&mut self, resource: &Node, key: &str) -> Result<Option<Expr>> {
        let Some(policy) = resource.get(key).map(|node| self.expr(node)) else { return Ok(None) };
        match policy.constant() {
            Some(text) if !POLICIES.contains(&text) => {
                let help = suggest(text, POLICIES, "write Delete, Retain or Snapshot");
                Err(error(&policy.at, format!("unknown {key} `{text}`"), help))
            }
            _ => Ok(Some(policy).filter(|policy| !matches!(policy.kind, ExprKind::NoValue))),
        }
    }
}
