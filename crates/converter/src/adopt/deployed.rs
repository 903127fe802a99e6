//! A running stack as CloudFormation describes it, and the conditions under which it can be adopted.

use std::collections::BTreeMap;

use crate::commands;
use crate::diagnostic::{Diagnostic, error};
use crate::document::Node;
use crate::physical_id::Account;

/// It has no `Debug`, because parameter values and outputs may be secrets.
#[derive(Clone)]
pub(super) struct Deployed {
    pub description: Description,
    /// The template after all transforms and macros.
    pub template: Node,
    /// By logical id. A resource whose condition is false has no entry.
    pub resources: BTreeMap<String, Member>,
    /// By logical id.
    pub nested: BTreeMap<String, Deployed>,
}

/// The result of `DescribeStacks`.
#[derive(Clone, Default)]
pub(super) struct Description {
    /// The ARN.
    pub id: String,
    pub name: String,
    pub status: String,
    /// The ARN of the outermost stack, if this one is nested.
    pub root: Option<String>,
    /// The time of the last update or of the creation, in ISO 8601.
    pub changed_at: Option<String>,
    pub is_protected: bool,
    /// The value of a `NoEcho` parameter is a mask.
    pub parameters: BTreeMap<String, String>,
    /// The values that SSM-typed parameters had at the last deployment. `pin` removes those that it does not pin.
    pub resolved: BTreeMap<String, String>,
    pub outputs: BTreeMap<String, String>,
    pub exports: Vec<String>,
    pub tags: BTreeMap<String, String>,
    pub notification_arns: Vec<String>,
}

/// A resource of a stack.
#[derive(Debug, Clone)]
pub(crate) struct Member {
    pub type_name: String,
    pub physical_id: String,
}

impl Deployed {
    /// Whether text is a part of a physical id, which the report and every message about that resource show anyway.
    pub fn has_in_an_id(&self, text: &str) -> bool {
        const MIN_LENGTH: usize = 8;
        let is_own = || self.resources.values().any(|member| member.physical_id.contains(text));
        text.len() >= MIN_LENGTH && (is_own() || self.nested.values().any(|child| child.has_in_an_id(text)))
    }

    /// Returns this stack and all nested ones, parents first.
    pub fn tree(&self) -> Vec<&Self> {
        let mut stacks = vec![self];
        stacks.extend(self.nested.values().flat_map(Self::tree));
        stacks
    }
}

impl Description {
    pub fn account(&self) -> Account {
        let mut fields = self.id.split(':').map(str::to_owned);
        let partition = fields.nth(1).unwrap_or_default();
        Account { partition, region: fields.nth(1).unwrap_or_default(), id: fields.next().unwrap_or_default() }
    }

    /// Fails if the status means that the template may not describe the resources. Does not detect drift.
    pub fn check_status(&self) -> Result<(), Diagnostic> {
        let command = commands::import("<TYPE>", "<NAME>", "<ID>");
        let import = format!("import the remaining resources with `{command}`");
        let (problem, help) = match self.status.as_str() {
            "CREATE_COMPLETE"
            | "UPDATE_COMPLETE"
            | "UPDATE_ROLLBACK_COMPLETE"
            | "IMPORT_COMPLETE"
            | "IMPORT_ROLLBACK_COMPLETE" => return Ok(()),
            "REVIEW_IN_PROGRESS" => ("has no resources yet", "execute its change set, or convert the template file"),
            status if status.ends_with("_IN_PROGRESS") => {
                ("is being changed", "wait until the operation has finished, then run again")
            }
            "DELETE_COMPLETE" => ("was deleted", import.as_str()),
            "DELETE_FAILED" => ("is partly deleted", import.as_str()),
            "CREATE_FAILED" | "ROLLBACK_COMPLETE" | "ROLLBACK_FAILED" => {
                ("failed to be created", "delete the stack, then convert its template file and deploy the program")
            }
            "UPDATE_ROLLBACK_FAILED" => (
                "may differ from its template",
                "finish the rollback with `aws cloudformation continue-update-rollback`, then run again",
            ),
            _ => ("may differ from its template", "complete or roll back the failed operation, then run again"),
        };
        Err(error(None, format!("the stack `{}` {problem}: its status is {}", self.name, self.status), help))
    }
}

/// Returns the value of `AWS::URLSuffix`.
pub(super) fn url_suffix(account: &Account) -> &'static str {
    match account.partition.as_str() {
        "aws-cn" => "amazonaws.com.cn",
        "aws-eusc" => "amazonaws.eu",
        "aws-iso" => "c2s.ic.gov",
        "aws-iso-b" => "sc2s.sgov.gov",
        "aws-iso-e" => "cloud.adc-e.uk",
        "aws-iso-f" => "csp.hci.ic.gov",
        _ => "amazonaws.com",
    }
}

#[cfg(test)]
impl Deployed {
    /// Builds a stack without resources or parameter values.
    pub fn example(name: &str, template: &str) -> Self {
        let id = format!("arn:aws:cloudformation:eu-west-1:111122223333:stack/{name}/1");
        Self {
            description: Description { id, name: name.to_owned(), ..Description::default() },
            template: crate::document::read(name, template.as_bytes(), &mut Default::default()).unwrap(),
            resources: BTreeMap::new(),
            nested: BTreeMap::new(),
        }
    }
}
