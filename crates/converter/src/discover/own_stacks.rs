//! The Pulumi stacks of the project that a conversion overwrites or an import adds to.
//!
//! Only a state shows what was replaced, renamed or added since `discovery.json` was written. A second entry for such a
//! resource would be fatal, because the deletion of either deletes it. So it keeps its name in the state, or is omitted.
//!
//! The *home stack* is the one that has imported the program. The CLI does not pass a converter its `--stack`, so the
//! home stack is inferred from the states.

use std::collections::{HashMap, HashSet};
use std::path::Path;

use serde::Deserialize;
use serde_json::Value as Json;

use super::found::Found;
use super::manifest::{Entry, Manifest};
use super::states::{Listed, States};
use super::{guard, names};
use crate::diagnostic::{Diagnostics, warning};
use crate::pulumi_cli;

#[derive(Default)]
pub(super) struct OwnStacks {
    home: Stack,
    others: Vec<Stack>,
    /// The number of the home stack's resources with each name, in lower case.
    name_counts: HashMap<String, usize>,
    /// The type and name of each of them.
    named: HashSet<TypedName>,
}

#[derive(PartialEq, Eq, Hash)]
struct TypedName {
    type_name: &'static str,
    name: String,
}

/// The identity of a resource in AWS, whatever its name in a program.
#[derive(PartialEq, Eq, Hash)]
struct TypedId {
    type_name: String,
    id: String,
}

impl TypedId {
    fn new(type_name: &str, id: &str) -> Self {
        Self { type_name: type_name.to_owned(), id: id.to_owned() }
    }
}

/// An element of `pulumi stack ls --json`, and the stack's state.
#[derive(Default, Deserialize)]
struct Stack {
    name: String,
    #[serde(default, rename = "current")]
    is_selected: bool,
    #[serde(skip)]
    state: States,
}

/// The account and the region of a search.
#[derive(Clone, Copy)]
pub(super) struct Scope<'a> {
    pub account: &'a str,
    pub region: &'a str,
}

impl OwnStacks {
    /// Calls the Pulumi CLI. A failure is a warning, because a conversion needs no login.
    ///
    /// A `target` counts as the selected stack.
    pub fn read(
        directory: &Path,
        manifest: Option<&Manifest>,
        target: Option<&str>,
        diagnostics: &mut Diagnostics,
    ) -> Self {
        let mut stacks = match list_stacks(directory, target) {
            Ok(stacks) => stacks,
            Err(cause) => {
                warn_unreadable("the project's stacks", &cause, diagnostics);
                Vec::new()
            }
        };

        for stack in &mut stacks {
            if let Err(cause) = stack.read_state(directory) {
                warn_unreadable(&format!("the stack {}", stack.name), &cause, diagnostics);
            }
        }
        Self::new(stacks, manifest)
    }

    fn new(mut stacks: Vec<Stack>, manifest: Option<&Manifest>) -> Self {
        let home = match home_position(&stacks, manifest) {
            Some(position) => stacks.remove(position),
            None => Stack::default(),
        };

        let region = manifest.map(|it| it.region.as_str());
        let mut name_counts = HashMap::new();
        let mut named = HashSet::new();
        for (type_name, listed) in home.state.native(region) {
            if !listed.is_obsolete {
                *name_counts.entry(listed.name.to_lowercase()).or_default() += 1;
                named.insert(TypedName { type_name, name: listed.name.clone() });
            }
        }
        Self { home, others: stacks, name_counts, named }
    }

    pub fn home_name(&self) -> &str {
        &self.home.name
    }

    pub fn is_home_selected(&self) -> bool {
        self.home.is_selected
    }

    /// Whether the home stack has a resource with the type and name of an entry, whatever its id.
    pub fn has_name_of(&self, entry: &Entry) -> bool {
        let Some(resource) = generated::resource_by_cfn(&entry.r#type) else { return false };
        self.named.contains(&TypedName { type_name: resource.cfn_type(), name: entry.name.clone() })
    }

    /// Returns the home stack's entry for a resource.
    pub fn entry_of(&self, found: &Found, scope: Scope<'_>) -> Option<&Listed> {
        // An empty state matches nothing, so the model need not be built.
        if self.home.state.entries().is_empty() {
            return None;
        }
        self.home.state.find(found, &found.model(), scope.account, scope.region)
    }

    /// Returns the label of the stack that manages a resource, unless the home stack does.
    pub fn other_owner(&self, found: &Found, model: &Json, scope: Scope<'_>) -> Option<&str> {
        let owner = self.others.iter().find_map(|it| it.state.file_of(found, model, scope.account, scope.region))?;
        if self.entry_of(found, scope).is_some() {
            return None;
        }
        Some(owner)
    }

    /// Returns the reason if the home stack manages a resource under a URN that a generated program cannot have.
    pub fn obstacle(&self, found: &Found, scope: Scope<'_>) -> Option<String> {
        let listed = self.entry_of(found, scope)?;
        let is_unique = self.name_counts.get(&listed.name.to_lowercase()).is_none_or(|count| *count == 1);
        let has_same_urn = listed.is_top_level && listed.token == found.resource.token() && !listed.is_obsolete;
        if has_same_urn && is_unique && names::is_plain(&listed.name) {
            return None;
        }

        let stack = &self.home.name;
        Some(format!("the stack {stack} has each under a parent, type or name that a conversion cannot keep"))
    }

    /// Returns the entries of a manifest as the home stack has them now, with its other resources.
    ///
    /// `earlier` has the manifest's entries, and `kept` the resources that this search found and did not omit.
    pub fn update<'f>(&self, earlier: &[Entry], kept: impl Iterator<Item = &'f Found>, scope: Scope<'_>) -> Vec<Entry> {
        let guards: HashMap<_, _> = earlier.iter().map(|it| (it.name.as_str(), it.guard)).collect();
        let entry = |name: &str, type_name: &str, id: &str| Entry {
            name: name.to_owned(),
            r#type: type_name.to_owned(),
            id: id.to_owned(),
            checksum: String::new(),
            guard: guards.get(name).copied().flatten(),
        };

        // The first candidate wins. A state may spell an id differently from a list, so the found resources come first.
        let mut candidates = Vec::new();
        for found in kept {
            if let Some(listed) = self.entry_of(found, scope) {
                candidates.push(entry(&listed.name, found.type_name(), &found.identifier));
            }
        }

        for (type_name, listed) in self.home.state.native(Some(scope.region)) {
            if !listed.is_obsolete {
                candidates.push(entry(&listed.name, type_name, &listed.id));
            }
        }

        // The manifest comes last, because the stack may have replaced or renamed its resources since.
        candidates.extend(earlier.iter().map(|it| entry(&it.name, &it.r#type, &it.id)));
        without_duplicates(candidates)
    }

    /// Returns the highest number of an import guard in any stack.
    pub fn last_guard(&self) -> Option<u32> {
        let stacks = self.others.iter().chain([&self.home]);
        stacks.flat_map(|it| it.state.entries()).filter_map(|it| guard::number(&it.name)).max()
    }
}

impl Stack {
    /// Without `--show-secrets`, neither the output nor an error has a secret.
    fn read_state(&mut self, directory: &Path) -> Result<(), String> {
        let stack_flag = format!("--stack={}", self.name);
        let export = pulumi_cli::run(directory, &["stack", "export", &stack_flag], None, pulumi_cli::DEFAULT_TIMEOUT)?;

        let label = format!("of the stack {}", self.name);
        self.state.add(&label, &export).map_err(|diagnostic| diagnostic.message)
    }

    /// Counts the stack's resources that are among `ids`.
    fn count_among(&self, ids: &HashSet<TypedId>, region: Option<&str>) -> usize {
        let resources = self.state.native(region);
        resources.filter(|(type_name, listed)| ids.contains(&TypedId::new(type_name, &listed.id))).count()
    }
}

/// Returns the project's stacks, with empty states.
fn list_stacks(directory: &Path, target: Option<&str>) -> Result<Vec<Stack>, String> {
    let output = pulumi_cli::list_stacks(directory, target)?;
    serde_json::from_slice(&output).map_err(|cause| cause.to_string())
}

fn warn_unreadable(subject: &str, cause: &str, diagnostics: &mut Diagnostics) {
    let message = format!("failed to read {subject}, so a resource could be imported twice: {cause}");
    let help = "make `pulumi stack export` work in the project and run again, unless nothing is deployed there yet";
    diagnostics.report(warning(None, message, help));
}

/// The home stack has the most resources of the manifest. A tie goes to the selected stack, or else to the last.
fn home_position(stacks: &[Stack], manifest: Option<&Manifest>) -> Option<usize> {
    let entries = manifest.into_iter().flat_map(|it| &it.resources);
    let ids: HashSet<_> = entries.map(|entry| TypedId::new(&entry.r#type, &entry.id)).collect();
    let region = manifest.map(|it| it.region.as_str());

    (0..stacks.len()).max_by_key(|&position| {
        let stack = &stacks[position];
        (stack.count_among(&ids, region), stack.is_selected)
    })
}

/// Skips each candidate that has the name, or the type and id, of one that was accepted before it.
fn without_duplicates(candidates: Vec<Entry>) -> Vec<Entry> {
    let mut taken_names = HashSet::new();
    let mut taken_ids = HashSet::new();
    let mut entries = Vec::new();
    for entry in candidates {
        let id = TypedId::new(&entry.r#type, &entry.id);
        if taken_names.contains(&entry.name) || taken_ids.contains(&id) {
            continue;
        }

        taken_names.insert(entry.name.clone());
        taken_ids.insert(id);
        entries.push(entry);
    }
    entries
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::super::found::example;
    use super::*;

    const TOKEN: &str = "aws-native:logs:LogGroup";
    const SCOPE: Scope<'static> = Scope { account: "1", region: "eu-west-1" };

    /// Each resource is the end of its URN and its id.
    fn stack(name: &str, resources: &[(&str, &str)]) -> Stack {
        let entry =
            |(urn, id): &(&str, &str)| json!({"urn": format!("urn:pulumi:a::b::{urn}"), "type": TOKEN, "id": id});
        let export = json!({"deployment": {"resources": resources.iter().map(entry).collect::<Json>()}});
        let mut state = States::default();
        state.add(name, export.to_string().as_bytes()).unwrap();
        Stack { name: name.to_owned(), is_selected: name == "dev", state }
    }

    fn group(id: &str) -> Found {
        example("Logs::LogGroup", id, &json!({}))
    }

    #[test]
    fn stack_with_the_resources_of_the_manifest_decides_the_names() {
        let earlier = [("same", "a"), ("replaced", "b"), ("renamed", "c"), ("unimported", "d")];
        let earlier = earlier.map(|(name, id)| Entry::new(name, &group(id), &value::Map::new(), 1));
        let manifest = Manifest::new("1", SCOPE.region, Vec::new(), earlier.into());
        let urns = ["same", "replaced", "other"].map(|name| format!("{TOKEN}::{name}"));
        let stacks = vec![
            stack("prod", &[(&urns[0], "a"), (&urns[1], "b2"), (&urns[2], "c")]),
            stack("dev", &[(&urns[0], "copy"), (&urns[1], "a")]),
        ];
        let own = OwnStacks::new(stacks, Some(&manifest));
        let entries = own.update(&manifest.resources, [group("b"), group("b2")].iter(), SCOPE);
        let entries = Vec::from_iter(entries.iter().map(|it| format!("{} {} {:?}", it.name, it.id, it.guard)));
        assert_eq!(entries, ["replaced b2 Some(1)", "same a Some(1)", "other c None", "unimported d Some(1)"]);
        assert_eq!(["copy", "a"].map(|id| own.other_owner(&group(id), &json!({}), SCOPE)), [Some("dev"), None]);
    }

    #[test]
    fn resource_whose_urn_cannot_be_generated_is_omitted() {
        let urns = ["plain", "with-dash", "twin", "Twin"].map(|name| format!("{TOKEN}::{name}"));
        let nested = format!("my:index:Part${TOKEN}::nested");
        let resources = [(&*urns[0], "a"), (&urns[1], "b"), (&urns[2], "c"), (&urns[3], "d"), (&nested, "e")];
        let own = OwnStacks::new(vec![stack("dev", &resources)], None);
        let omitted = ["a", "b", "c", "d", "e", "new"].map(|id| own.obstacle(&group(id), SCOPE).is_some());
        assert_eq!(omitted, [false, true, true, true, true, false]);
    }
}
