//! Finds the CloudFormation stack that owns a resource.

use std::collections::HashMap;

use lifecycle::model::existence;
use serde_json::Value as Json;

use super::found::Found;
use super::twins;
use crate::physical_id;

/// Whether a stack of another region can own a resource of this type.
pub(super) fn spans_regions(type_name: &str) -> bool {
    existence::is_global(type_name) || ["AWS::DynamoDB::GlobalTable", "AWS::DynamoDB::Table"].contains(&type_name)
}

/// The resources of one stack.
pub(super) struct Owned {
    pub id: String,
    /// The ARN of the stack's root.
    pub root: String,
    /// The type and the physical id of each.
    pub members: Vec<(String, String)>,
}

/// The resources of stacks. A stack goes by the name of its root, or in another region by that root's ARN.
#[derive(Default)]
pub(super) struct Stacks {
    /// The stacks that have a physical id, by type.
    members: HashMap<(String, String), Vec<String>>,
    /// By ARN.
    roots: HashMap<String, String>,
    /// The regions whose stacks were listed.
    regions: Vec<String>,
}

impl Stacks {
    pub fn add_own_region(&mut self, mut stacks: Vec<Owned>, region: &str) {
        stacks.iter_mut().for_each(|it| it.root = crate::template::stack_name(&it.root).to_owned());
        self.add(stacks, region);
    }

    pub fn add_other_region(&mut self, mut stacks: Vec<Owned>, region: &str) {
        // A plain table of the same name in another region is another table.
        let is_shared = |name: &str| spans_regions(name) && name != "AWS::DynamoDB::Table";
        stacks.iter_mut().for_each(|it| it.members.retain(|(type_name, _)| is_shared(type_name)));
        self.add(stacks, region);
    }

    fn add(&mut self, stacks: Vec<Owned>, region: &str) {
        self.regions.push(region.to_owned());
        for Owned { id, root, members } in stacks {
            for member in members {
                self.members.entry(member).or_default().push(root.clone());
            }
            self.roots.insert(id, root);
        }
    }

    /// `of_parents` are the stacks that own the resource's parents.
    pub fn owner(&self, found: &Found, model: &Json, of_parents: &[&str]) -> Option<String> {
        let listing = |id: &str| {
            let keys = twins::of(found.type_name()).into_iter().map(|name| (name.to_owned(), id.to_owned()));
            keys.filter_map(|key| self.members.get(&key)).flatten().collect::<Vec<_>>().into_iter()
        };
        let is_set = |name: &str| model.get(name).is_some_and(|value| !matches!(value.as_str(), Some("" | "default")));
        let by_physical_id = || {
            let id = physical_id::computed(found.resource, &is_set, &found.identifier, model)?;
            // Many APIs have a stage `prod`.
            let is_unique = physical_id::matches(found.resource, &id, &found.identifier, model);
            listing(&id).find(|stack| is_unique || of_parents.contains(&stack.as_str()))
        };
        if found.type_name() == "AWS::CloudFormation::Stack" {
            return self.roots.get(&found.identifier).cloned();
        }
        listing(&found.identifier).next().or_else(by_physical_id).cloned().or_else(|| self.by_tag(found, model))
    }

    /// A resource keeps its tags when its stack is deleted, so they count unless that is known.
    fn by_tag(&self, found: &Found, model: &Json) -> Option<String> {
        let (_, id) = found.tags(model).into_iter().find(|(key, _)| key == "aws:cloudformation:stack-id")?;
        let is_listed = self.regions.iter().any(|region| id.split(':').nth(3) == Some(region));
        self.roots.get(&id).cloned().or((!is_listed).then_some(id))
    }
}
