//! Checks the account and region of each AWS provider before a run, and derives the stack tags for them.

use std::collections::{BTreeMap, BTreeSet};

use futures_util::future::join_all;

use super::probe::{Probe, Request};
use super::{Action, Engine};
use crate::artifact::Settings;
use crate::error::{Error, Result};
use crate::location::{self, Location};
use crate::owner::Tags;
use crate::stack::Stack;

const RESTORE_ENVIRONMENT: &str = "set AWS_REGION, AWS_PROFILE or the credentials of the server back to that location";
const RESTORE_SETTINGS: &str =
    "restore the provider's settings; to change the region or the account, destroy the stack first";

/// The result of a location check that accepted the run.
pub(super) struct CheckedLocations {
    /// The reason, if a refresh is unsafe because a location is unknown.
    pub unsafe_refresh: Option<String>,
    /// The location tags that the stack has after an Apply.
    pub tags: Tags,
}

impl Engine<'_> {
    /// Rejects a run in another location.
    ///
    /// A refresh and Destroy use the provider settings in the state, and the rest of a run uses those of the IR.
    pub(super) async fn check_locations(
        &self,
        action: Action,
        stack: &Stack,
        secrets: &Settings,
    ) -> Result<CheckedLocations> {
        let stored = stack.state.aws_providers();
        let declared =
            if action == Action::Destroy { Vec::new() } else { Vec::from_iter(&self.artifact.manifest.providers) };
        let stored_requests = Vec::from_iter(stored.iter().map(|it| Request::new(&it.settings, &Settings::new())));
        let declared_requests = Vec::from_iter(declared.iter().map(|it| Request::new(&it.settings, secrets)));
        let probes = self.probe_all(stored_requests.iter().chain(&declared_requests)).await?;
        let (stored_probes, declared_probes) = probes.split_at(stored.len());

        let mut unsafe_refresh = None;
        let mut tags = BTreeMap::new();
        for (old, probe) in stored.iter().zip(stored_probes) {
            let tag = location::tag(&old.name, &old.settings);
            let recorded = stack.tags.get(&tag).map(|value| Location::from_tag(value)).unwrap_or_default();
            let (expected, note) = if stack.tags.contains_key(&tag) {
                (recorded.clone(), String::new())
            } else {
                let note = format!(
                    "; if the ARNs in the state are misleading, run `pulumi stack tag set {tag} {} --stack {}` in {}, \
                     with the stack's backend",
                    probe.location.to_tag(),
                    self.artifact.manifest.stack,
                    self.workspace.folder.display()
                );
                (Location::from_arns(&old.arns(), &probe.location), note)
            };
            let advice = format!("{RESTORE_ENVIRONMENT}{note}");
            expected.check(&probe.location, &old.name, "the server's environment", &advice)?;

            match confirm(&recorded, probe, &old.name) {
                Err(error) if action == Action::Destroy => return Err(error),
                Err(error) => unsafe_refresh = Some(error.to_string()),
                Ok(()) => {}
            }

            let known = probe.location.clone().or(&recorded);
            let expected = known.clone().or(&expected);
            merge(&mut tags, tag, known.clone());

            // A provider of the IR that takes over the old one's name or resources must select the same location.
            for (new, probe) in declared.iter().zip(declared_probes) {
                let inherits = new.name == old.name || old.resource_names().any(|name| new.resources.contains(name));
                if inherits {
                    expected.check(&probe.location, &new.name, "the IR", RESTORE_SETTINGS)?;
                    confirm(&recorded, probe, &new.name)?;
                    merge(&mut tags, location::tag(&new.name, &new.settings), known.clone());
                }
            }
        }

        for (new, probe) in declared.iter().zip(declared_probes) {
            merge(&mut tags, location::tag(&new.name, &new.settings), probe.location.clone());
        }

        tags.retain(|_, location| *location != Location::default());
        let tags = tags.into_iter().map(|(tag, location)| (tag, location.to_tag())).collect();
        Ok(CheckedLocations { unsafe_refresh, tags })
    }

    /// Returns one result for each request. Equal requests share a provider process.
    async fn probe_all(&self, requests: impl Iterator<Item = &Request>) -> Result<Vec<Probe>> {
        let requests = Vec::from_iter(requests);
        let distinct = Vec::from_iter(BTreeSet::from_iter(requests.iter().copied()));
        let mut runs = Vec::new();
        for request in &distinct {
            runs.push(request.run(&self.workspace.folder));
        }
        let probes = self.cancel.run_until_cancelled(join_all(runs)).await.ok_or(Error::Canceled)?;
        let probes = BTreeMap::from_iter(distinct.iter().copied().zip(probes));
        Ok(requests.iter().map(|request| probes[request].clone()).collect())
    }
}

fn merge(tags: &mut BTreeMap<String, Location>, tag: String, location: Location) {
    let entry = tags.entry(tag).or_default();
    *entry = location.or(entry);
}

/// Fails if the probe failed and an account is recorded. Without a record, STS may never have been reachable.
fn confirm(recorded: &Location, probe: &Probe, provider: &str) -> Result<()> {
    if recorded.account.is_some()
        && let Some(cause) = &probe.failure
    {
        return Err(Error::invalid(
            format!("provider {provider:?}"),
            format!("cannot confirm that it still uses {recorded}: {cause}"),
        ));
    }
    Ok(())
}
