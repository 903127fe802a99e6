//! The Pulumi stacks of the project that a conversion overwrites or an import adds to.
//!
//! Only a state shows what was replaced, renamed or added since `discovery.json` was written. A second entry for such a
//! resource would be fatal, because the deletion of either deletes it. So it keeps its name in the state, or is omitted.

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
    /// The stack that has imported the program. The CLI does not pass a converter its `--stack`.
    home: Stack,
    others: Vec<Stack>,
    /// The number of the home stack's resources with each name, in lower case.
    name_counts: HashMap<String, usize>,
    /// The type and name of each of them.
    named: HashSet<(&'static str, String)>,
}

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
        let mut report = |subject: &str, cause: String| {
            let message = format!("failed to read {subject}, so a resource could be imported twice: {cause}");
            let help =
                "make `pulumi stack export` work in the project and run again, unless nothing is deployed there yet";
            diagnostics.report(warning(None, message, help));
        };
        let listed = pulumi_cli::list_stacks(directory, target)
            .and_then(|output| serde_json::from_slice::<Vec<Stack>>(&output).map_err(|cause| cause.to_string()));
        let mut stacks = listed.map_err(|cause| report("the project's stacks", cause)).unwrap_or_default();
        for Stack { name, state, .. } in &mut stacks {
            let exported = pulumi(directory, &["stack", "export", &format!("--stack={name}")]);
            let label = format!("of the stack {name}");
            if let Err(cause) = exported.and_then(|output| state.add(&label, &output).map_err(|it| it.message)) {
                report(&format!("the stack {name}"), cause);
            }
        }
        Self::new(stacks, manifest)
    }

    /// The home stack has the most resources of the manifest, or else is selected.
    fn new(mut others: Vec<Stack>, manifest: Option<&Manifest>) -> Self {
        let entries = manifest.into_iter().flat_map(|it| &it.resources);
        let keys: HashSet<_> = entries.map(|it| (it.r#type.as_str(), it.id.as_str())).collect();
        let region = manifest.map(|it| it.region.as_str());
        let rank = |stack: &Stack| {
            let native = stack.state.native(region);
            (native.filter(|(type_name, it)| keys.contains(&(*type_name, it.id.as_str()))).count(), stack.is_selected)
        };
        let best = others.iter().enumerate().max_by_key(|(_, stack)| rank(stack)).map(|(position, _)| position);
        let home = best.map(|position| others.remove(position)).unwrap_or_default();
        let mut name_counts = HashMap::new();
        let mut named = HashSet::new();
        for (type_name, listed) in home.state.native(region).filter(|(_, it)| !it.is_obsolete) {
            *name_counts.entry(listed.name.to_lowercase()).or_default() += 1;
            named.insert((type_name, listed.name.clone()));
        }
        Self { home, others, name_counts, named }
    }

    pub fn home_name(&self) -> &str {
        &self.home.name
    }

    pub fn is_home_selected(&self) -> bool {
        self.home.is_selected
    }

    /// Whether the home stack has a resource with the type and name of an entry, whatever its id.
    pub fn has_name_of(&self, entry: &Entry) -> bool {
        generated::resource_by_cfn(&entry.r#type)
            .is_some_and(|it| self.named.contains(&(it.cfn_type(), entry.name.clone())))
    }

    /// Returns the home stack's entry for a resource.
    pub fn entry_of(&self, found: &Found, scope: Scope<'_>) -> Option<&Listed> {
        if self.home.state.entries().is_empty() {
            return None;
        }
        self.home.state.find(found, &found.model(), scope.account, scope.region)
    }

    /// Returns the label of the stack that manages a resource, unless the home stack does.
    pub fn other_owner(&self, found: &Found, model: &Json, scope: Scope<'_>) -> Option<&str> {
        let owner = self.others.iter().find_map(|it| it.state.file_of(found, model, scope.account, scope.region))?;
        self.entry_of(found, scope).is_none().then_some(owner)
    }

    /// Returns the reason if the home stack manages a resource under a URN that a generated program cannot have.
    pub fn obstacle(&self, found: &Found, scope: Scope<'_>) -> Option<String> {
        let listed = self.entry_of(found, scope)?;
        let is_unique = self.name_counts.get(&listed.name.to_lowercase()).is_none_or(|count| *count == 1);
        let has_same_urn = listed.is_top_level && listed.token == found.resource.token() && !listed.is_obsolete;
        (!(has_same_urn && is_unique && names::is_plain(&listed.name))).then(|| {
            format!("the stack {} has each under a parent, type or name that a conversion cannot keep", self.home.name)
        })
    }

    /// Returns the entries of a manifest as the home stack has them now, with its other resources.
    pub fn update<'f>(&self, earlier: &[Entry], kept: impl Iterator<Item = &'f Found>, scope: Scope<'_>) -> Vec<Entry> {
        let guards: HashMap<_, _> = earlier.iter().map(|it| (it.name.as_str(), it.guard)).collect();
        let entry = |name: &str, type_name: &str, id: &str| Entry {
            name: name.to_owned(),
            r#type: type_name.to_owned(),
            id: id.to_owned(),
            checksum: String::new(),
            guard: guards.get(name).copied().flatten(),
        };
        // A state may spell an id differently from a list, so the found resources come first.
        let found = kept.filter_map(|it| Some(entry(&self.entry_of(it, scope)?.name, it.type_name(), &it.identifier)));
        let stored = self.home.state.native(Some(scope.region)).filter(|(_, it)| !it.is_obsolete);
        let stored = stored.map(|(type_name, it)| entry(&it.name, type_name, &it.id));
        let mut taken = HashSet::new();
        let mut keys = HashSet::new();
        let mut entries = Vec::new();
        for it in found.chain(stored).chain(earlier.iter().map(|it| entry(&it.name, &it.r#type, &it.id))) {
            if !taken.contains(&it.name) && keys.insert((it.r#type.clone(), it.id.clone())) {
                taken.insert(it.name.clone());
                entries.push(it);
            }
        }
        entries
    }

    /// Returns the highest number of an import guard in any stack.
    pub fn last_guard(&self) -> Option<u32> {
        let stacks = self.others.iter().chain([&self.home]);
        stacks.flat_map(|it| it.state.entries()).filter_map(|it| guard::number(&it.name)).max()
    }
}

/// Without `--show-secrets`, neither the output nor an error has a secret.
fn pulumi(directory: &Path, arguments: &[&str]) -> Result<Vec<u8>, String> {
    pulumi_cli::run(directory, arguments, None, pulumi_cli::DEFAULT_TIMEOUT)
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
