//! Storage of CloudFormation stacks. The emulator does not deploy templates, so stacks are set through the admin API.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::api::scope::Scope;
use crate::engine::persist::Table;
use crate::engine::store::Txn;
use crate::entropy::Entropy;

const MAX_NAME_LENGTH: usize = 128;

/// The stacks of one account and region, by name.
pub(crate) type Stacks = BTreeMap<String, Stack>;

/// A stack, in the format of both `PUT /_emu/stacks` and the state directory.
#[derive(Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct Stack {
    pub(super) template: String,
    pub(super) processed_template: Option<String>,
    pub(super) status: Option<String>,
    #[serde(default)]
    pub(super) parameters: BTreeMap<String, Parameter>,
    #[serde(default)]
    pub(super) outputs: BTreeMap<String, Output>,
    #[serde(default)]
    pub(super) tags: BTreeMap<String, String>,
    #[serde(default)]
    pub(super) capabilities: Vec<String>,
    #[serde(default)]
    pub(super) notification_arns: Vec<String>,
    #[serde(default)]
    pub(super) termination_protection: bool,
    /// The names of the exports that the stack imports.
    #[serde(default)]
    pub(super) imports: Vec<String>,
    /// By logical ID.
    #[serde(default)]
    pub(super) resources: BTreeMap<String, Resource>,
}

#[derive(Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(super) struct Parameter {
    pub(super) value: String,
    pub(super) resolved_value: Option<String>,
    #[serde(default)]
    pub(super) no_echo: bool,
}

#[derive(Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(super) struct Output {
    pub(super) value: String,
    pub(super) export_name: Option<String>,
}

#[derive(Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(super) struct Resource {
    pub(super) r#type: String,
    pub(super) physical_id: Option<String>,
    pub(super) status: Option<String>,
}

impl Resource {
    /// Returns the name of the stack that this resource stands for, if that is one of `stacks`.
    pub(super) fn nested_stack(&self, stacks: &Stacks) -> Option<&str> {
        let name = self.physical_id.as_deref()?;
        (self.r#type == "AWS::CloudFormation::Stack" && stacks.contains_key(name)).then_some(name)
    }
}

/// Checks that the names are valid and that no stack is among its own ancestors.
pub(crate) fn validate(stacks: &Stacks) -> Result<(), String> {
    for name in stacks.keys() {
        let is_valid = name.starts_with(|first: char| first.is_ascii_alphabetic())
            && name.len() <= MAX_NAME_LENGTH
            && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
        if !is_valid {
            return Err(format!(
                "stack {name:?}: use up to {MAX_NAME_LENGTH} letters, digits and hyphens as the name, starting with a letter"
            ));
        }
        if ancestors(stacks, name).contains(&name.as_str()) {
            return Err(format!("stack {name:?} is nested in itself; remove a resource that refers to it"));
        }
    }
    Ok(())
}

/// Replaces all stacks of a scope.
pub(crate) fn replace(txn: &mut Txn<'_>, scope: &Scope, stacks: &Stacks) {
    txn.put_blob(Table::Stacks, &key(scope), serde_json::to_vec(stacks).ok());
}

/// Returns the ID of a stack. It depends only on the scope and the name.
pub(crate) fn arn(scope: &Scope, name: &str) -> String {
    let (partition, region, account) = (scope.partition(), &scope.region, &scope.account);
    let id = Entropy::new(&["stack", account, region, name]).uuid();
    format!("arn:{partition}:cloudformation:{region}:{account}:stack/{name}/{id}")
}

pub(super) fn load(txn: &Txn<'_>, scope: &Scope) -> Stacks {
    txn.blob(Table::Stacks, &key(scope)).and_then(|record| serde_json::from_slice(record).ok()).unwrap_or_default()
}

/// Returns the names of the stacks that contain `name`, from its parent to the root. A cycle is followed once.
pub(super) fn ancestors<'s>(stacks: &'s Stacks, name: &str) -> Vec<&'s str> {
    let mut found = Vec::new();
    while let Some(parent) = parent(stacks, found.last().copied().unwrap_or(name)) {
        if found.contains(&parent) {
            break;
        }
        found.push(parent);
    }
    found
}

/// Returns the first stack, in order of name, that contains `name`.
fn parent<'s>(stacks: &'s Stacks, name: &str) -> Option<&'s str> {
    for (candidate, stack) in stacks {
        if stack.resources.values().any(|resource| resource.nested_stack(stacks) == Some(name)) {
            return Some(candidate);
        }
    }
    None
}

fn key(scope: &Scope) -> String {
    format!("{}\0{}\0", scope.account, scope.region)
}
