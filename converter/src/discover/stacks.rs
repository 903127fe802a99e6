//! Finds the CloudFormation stack that owns a resource.

use std::collections::HashMap;

use serde_json::Value as Json;

use super::found::Found;
use crate::adopt::cloudformation::Owned;
use crate::physical_id;

/// The resources of the region's stacks. A stack's name is that of its root.
#[derive(Default)]
pub(super) struct Stacks {
    /// The stacks that have a physical id, by type.
    members: HashMap<(String, String), Vec<String>>,
    /// By ARN.
    roots: HashMap<String, String>,
    /// The region, unless its stacks could not be listed.
    region: Option<String>,
}

impl Stacks {
    pub fn new(stacks: Vec<Owned>, region: &str) -> Self {
        let mut index = Self { region: Some(region.to_owned()), ..Self::default() };
        for Owned { id, root, members } in stacks {
            for member in members {
                index.members.entry((member.type_name, member.physical_id)).or_default().push(root.clone());
            }
            index.roots.insert(id, root);
        }
        index
    }

    /// `of_parents` are the stacks that own the resource's parents.
    pub fn owner(&self, found: &Found, model: &Json, of_parents: &[&str]) -> Option<String> {
        let listing = |id: &str| self.members.get(&(found.type_name().to_owned(), id.to_owned())).into_iter().flatten();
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

    /// A resource keeps its tags when its stack is deleted, so they count unless that is known. The stack of a role can be
    /// in another region, and is then named by its ARN.
    fn by_tag(&self, found: &Found, model: &Json) -> Option<String> {
        let (_, id) = found.tags(model).into_iter().find(|(key, _)| key == "aws:cloudformation:stack-id")?;
        let is_listed = self.region.as_deref().is_some_and(|region| id.split(':').nth(3) == Some(region));
        self.roots.get(&id).cloned().or((!is_listed).then_some(id))
    }
}
