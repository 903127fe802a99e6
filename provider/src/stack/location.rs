//! Finds the region and the account of a resource. Neither is an input, so no setting moves it.
//!
//! The state records the account of each resource, except S3 objects and custom resources. With another account's
//! credentials, a call fails even if the resource would not change. Several accounts can manage an organization-wide
//! type, so there it fails only before the resource would leave the state unseen. The check needs the caller's
//! account, so `skipRequestingAccountId` turns it off. It also needs a call for a stored resource: with
//! `--skip-preview` or `--target` a new one can be created in the wrong account, and the preview of a destroy passes.
//! `allowedAccountIds` has none of these gaps.
//!
//! The Go provider's state has neither a region nor an account, so they come from the ARN or from a generated id. A
//! bucket shows only its region, a route has no ARN, and a VPC shows no account until its first refresh. With the wrong
//! settings, such a resource is not found, or one of the same name is. A refresh records the location only for a
//! generated id, so for a bucket or a route that risk stays.
//!
//! While a resource is in another region than its provider, an edit that would replace it fails. The options
//! `replaceWith` and `deletedWith` still replace it.

use aws::Clients;
use aws::cloud_control::is_generated;
use aws::config::region::{has_region_format, is_same};
use lifecycle::cloud::{CloudError, DEFAULT_DEADLINE, Model, Operation};
use lifecycle::diagnostics::{Pulumi, Topic};
use lifecycle::model::row_paths::BUCKET_DOMAIN;
use lifecycle::model::{existence, revealed};
use lifecycle::state::StateEntry;
use lifecycle::{Failure, advice};
use value::{Urn, Value};

use super::{Entry, Stack};
use crate::resources::Kind;

impl<'a> Stack<'a> {
    /// Looks up the account if Configure has skipped that, as it does by default for an explicit provider of an SDK.
    /// Without the account, other credentials would reach a resource of the same name in their own.
    pub(crate) async fn identify(self) {
        let look_up = async || {
            let is_wanted = self.records.claims.is_engine()
                && !self.configuration.skip_requesting_account_id
                && !self.host.clients(self.region).services.bypasses_custom_endpoint("sts");
            if !is_wanted {
                return None;
            }
            let account = self.cancellation.run_until_cancelled(Box::pin(self.session.try_account())).await??;
            self.records.claims.set_account(account);
            Some(account.to_owned())
        };
        self.account.get_or_init(look_up).await;
    }

    /// The caller's account, if a lookup has found it.
    pub(crate) fn account(self) -> Option<&'a str> {
        self.account.get()?.as_deref()
    }

    /// Sets the region and account of a stored entry. It reads only if the provider's region or account has changed.
    pub(super) async fn locate(self, entry: &mut Entry, state: &StateEntry, pulumi: Pulumi<'_>) -> Result<(), Failure> {
        let id = entry.id.clone();
        let arn = entry.type_name.as_deref().and_then(|type_name| own_arn(type_name, &id, state));
        let part = |index| arn.and_then(|arn| arn.split(':').nth(index));
        let recorded = entry.placement.region.as_deref().filter(|region| is_host_label(region));
        let shown = part(3).into_iter().chain(bucket_region(state)).find(|region| has_region_format(region));
        let region = recorded.or(shown).map(str::to_owned);
        if !entry.is_global() {
            if let Some(region) = region {
                self.record_region(entry, region);
            } else if !self.memory.former_regions.other_than(self.region).is_empty() {
                self.cancelable(self.search_former_regions(entry, state)).await?;
            }
        }
        let in_arn = part(4).filter(|account| account.len() == 12 && account.bytes().all(|it| it.is_ascii_digit()));
        // The ARN in a composite identifier may be that of a parent which another account shares.
        let arn = arn.filter(|arn| !arn.contains('|'));
        let owner = entry.placement.account.as_deref().or(arn.and(in_arn)).map(str::to_owned);
        let Some((owner, caller)) = owner.zip(self.account()) else { return Ok(()) };
        if !entry.is_pinned() {
            return Ok(());
        }

        if owner != caller {
            self.check_access(entry, state, arn, [&owner, caller], pulumi).await?;
        }
        self.record_account(entry);
        Ok(())
    }

    /// Fails unless a read with the caller's credentials finds the same resource, as when its account shares it.
    async fn check_access(
        self,
        entry: &Entry,
        state: &StateEntry,
        arn: Option<&str>,
        [owner, caller]: [&str; 2],
        pulumi: Pulumi<'_>,
    ) -> Result<(), Failure> {
        let (mismatch, step) = mismatch(entry, [owner, caller]);
        let found = self.cancelable(self.look(entry, &entry.region)).await?.map_err(|error| {
            let advice = Topic::OTHER_LOCATION.step(format!("{step}. Otherwise fix the AWS error above."));
            advice::to_failure(
                &error,
                format!("{mismatch}.\n  Reading it with these credentials failed: {error}{advice}"),
            )
        })?;
        // An equal ARN proves identity. A bucket's has no account, but bucket names are globally unique.
        let is_found = found.as_ref().and_then(Model::as_object).is_some_and(|model| match arn {
            Some(arn) => model.values().any(|value| value == arn),
            None => has_generated_id(&entry.id, state, &entry.region),
        });
        if is_found { Ok(()) } else { Err(other_account(entry, [owner, caller], pulumi)) }
    }

    /// Fails if a read has missed an organization-wide resource with other credentials than those that recorded it. They
    /// may belong to another organization.
    pub(super) fn check_absence(self, entry: &Entry) -> Result<(), Failure> {
        self.other_manager(entry).map_or(Ok(()), |accounts| Err(other_account(entry, accounts, Pulumi::UNKNOWN_STACK)))
    }

    /// The same before a Delete, which would succeed without finding the resource.
    pub(super) async fn check_presence(self, entry: &Entry) -> Result<(), Failure> {
        if self.other_manager(entry).is_some()
            && matches!(self.cancelable(self.look(entry, &entry.region)).await?, Ok(None))
        {
            return self.check_absence(entry);
        }
        Ok(())
    }

    /// The recorded account of an organization-wide resource and that of the caller, if they differ.
    fn other_manager(self, entry: &'a Entry) -> Option<[&'a str; 2]> {
        let (owner, caller) = entry.placement.account.as_deref().zip(self.account())?;
        (!entry.is_pinned() && owner != caller).then_some([owner, caller])
    }

    /// Searches the provider's former regions for a resource whose state has no region.
    async fn search_former_regions(self, entry: &mut Entry, state: &StateEntry) {
        for former in self.memory.former_regions.other_than(self.region) {
            let is_proof = has_generated_id(&entry.id, state, &former.name);
            if !is_host_label(&former.name) || !(is_proof || former.is_trusted) {
                continue;
            }
            match self.look(entry, &former.name).await {
                Ok(Some(_)) if is_proof => {
                    entry.has_new_region = self.is_deployment();
                    return self.record_region(entry, former.name);
                }
                Ok(Some(_)) | Err(_) if former.is_trusted => return entry.region = former.name,
                _ => {}
            }
        }
    }

    /// Records where a read has found a stored resource. That requires a generated id, because a name can exist in several
    /// regions and accounts.
    pub(super) fn found(self, entry: &mut Entry, state: &StateEntry) {
        let is_recorded = entry.placement.account.is_some() && (entry.placement.region.is_some() || entry.is_global());
        if !is_recorded && entry.type_name.is_some() && has_generated_id(&entry.id, state, &entry.region) {
            self.record_location(entry);
        }
    }

    /// Records where the resource was created or imported.
    pub(super) fn record_location(self, entry: &mut Entry) {
        if !entry.is_global() {
            self.record_region(entry, entry.region.clone());
        }
        self.record_account(entry);
    }

    /// Callers other than the engine keep no stack, so their outputs get no location.
    fn record_region(self, entry: &mut Entry, region: String) {
        if self.is_deployment() {
            entry.placement.region = Some(region.clone());
        }
        entry.region = region;
    }

    fn record_account(self, entry: &mut Entry) {
        if self.is_deployment() && entry.type_name.is_some() && entry.placement.account.is_none() {
            entry.placement.account = self.account().map(str::to_owned);
        }
    }

    async fn look(self, entry: &Entry, region: &str) -> Result<Option<Model>, CloudError> {
        let Some(type_name) = entry.type_name.as_deref() else { return Ok(None) };
        read(&self.host.clients(region), &entry.urn, type_name, &entry.id).await
    }

    /// Whether the entry stays in another region than the provider's. An object never does, because it follows its bucket.
    pub(super) fn is_elsewhere(self, entry: &Entry) -> bool {
        !is_same(&entry.region, self.region) && !matches!(entry.kind, Kind::Object)
    }

    /// The regions of the entry and of the provider, as a message may name them.
    pub(super) fn regions(self, entry: &Entry) -> (String, String) {
        if self.settings.is_region_secret {
            ("the old region".to_owned(), "the provider's region".to_owned())
        } else {
            (entry.region.clone(), self.region.to_owned())
        }
    }

    /// The warning about an entry in another region, and the error for its replacement.
    pub(super) fn region_messages(self, entry: &Entry, pulumi: Pulumi<'_>) -> (String, String) {
        let (old, new) = self.regions(entry);
        let warning = format!(
            "this and other existing resources stay in {old}, although new ones are created in {new}.\n  \
             A change of the provider's region moves nothing.\n  \
             next step: to move a resource, replace it, which deletes the old one with any data:\n    \
             {}\n  \
             caution: if this stack is a copy of another, neither replace nor destroy anything, because that can \
             delete the other stack's resources. First empty the state of the copy:\n    \
             {}",
            pulumi.replace_any(),
            Pulumi::empty_state()
        );

        let way_to_move = match pulumi.replace(&entry.urn) {
            Ok(command) => format!(", or move the resource with:\n    {command}"),
            Err(wildcard) => format!(".\n  {wildcard} To move the resource, first rename it with `aliases`."),
        };
        let error = format!(
            "{} stays in {old}, but its replacement would be created in {new}.\n  \
             An edit of the program never moves a resource to another region.\n  \
             next step: set the provider's region to {old}{way_to_move}{}{}",
            entry.id,
            entry.type_name.as_deref().map(advice::loss_clause).unwrap_or_default(),
            Topic::OTHER_LOCATION
        );
        (warning, error)
    }

    /// The warning for the Delete of an entry in another region.
    pub(super) fn deletion_elsewhere(self, entry: &Entry) -> Option<String> {
        self.is_elsewhere(entry).then(|| {
            let (old, new) = self.regions(entry);
            format!(
                "this run deletes {} in {old}, although new resources are created in {new}.\n  \
                 next step: if this stack is a copy of another, cancel the run, because the other stack loses the \
                 resource. Otherwise no action is needed.",
                entry.id
            )
        })
    }
}

impl Entry {
    pub(super) fn is_global(&self) -> bool {
        self.type_name.as_deref().is_some_and(existence::is_global)
    }

    /// Whether only one account manages the resource.
    fn is_pinned(&self) -> bool {
        self.type_name.as_deref().is_some_and(|type_name| !existence::is_organization_wide(type_name))
    }
}

/// The statement that two accounts differ, and the step that fits if the first is right.
fn mismatch(entry: &Entry, [owner, caller]: [&str; 2]) -> (String, String) {
    (
        format!("{} belongs to account {owner}, but the credentials are for account {caller}", entry.id),
        format!("if the stack is meant for {owner}, use credentials of that account"),
    )
}

fn other_account(entry: &Entry, [owner, caller]: [&str; 2], pulumi: Pulumi<'_>) -> Failure {
    let (mismatch, step) = mismatch(entry, [owner, caller]);
    Failure::refused(format!(
        "{mismatch}.\n  \
         next step: {step}.\n  \
         If it is meant for {caller}, remove the resource from the state, which leaves it in AWS:\n    \
         {}{}",
        pulumi.state_delete(Some(&entry.urn)),
        Topic::OTHER_LOCATION
    ))
}

/// The label after the last `s3` in a bucket's regional domain name, as in `logs.s3.eu-west-1.amazonaws.com`.
fn bucket_region(state: &StateEntry) -> Option<&str> {
    let (_, rest) = state.outputs.get(BUCKET_DOMAIN.path)?.unsecret().as_str()?.rsplit_once(".s3.")?;
    rest.split('.').next()
}

pub(super) async fn read(clients: &Clients, urn: &Urn, type_name: &str, id: &str) -> Result<Option<Model>, CloudError> {
    let operation = Operation { urn: urn.as_str(), type_name, deadline: DEFAULT_DEADLINE, secrets: None };
    clients.cloud.read(&operation, id).await
}

/// Whether AWS chose the id, so that no other region or account has it. The id of a singleton is a word without digits.
pub(super) fn has_generated_id(id: &str, state: &StateEntry, region: &str) -> bool {
    let Some(inputs) = state.inputs.as_ref().map(revealed).map(Value::Object) else { return false };
    id.contains(|character: char| character.is_ascii_digit())
        && value::json::to_json(&inputs).is_ok_and(|inputs| is_generated(id, &inputs, region))
}

/// Whether a region from the state is safe to use in a host name.
fn is_host_label(region: &str) -> bool {
    !region.is_empty() && region.bytes().all(|it| it.is_ascii_alphanumeric() || it == b'-')
}

/// The output that has the resource's own ARN, or else an identifier that starts with one.
pub(super) fn own_arn<'a>(type_name: &str, id: &'a str, state: &'a StateEntry) -> Option<&'a str> {
    // The ARN of a subscription has the region and account of its topic.
    if type_name == "AWS::SNS::Subscription" {
        return None;
    }
    let short_name = type_name.rsplit("::").next()?;
    let is_own =
        |name: &str| name.strip_suffix("Arn").map_or(name == "arn", |stem| stem.eq_ignore_ascii_case(short_name));
    let arns = state.outputs.iter().filter(|(name, _)| is_own(name)).filter_map(|(_, arn)| arn.unsecret().as_str());
    arns.chain([id]).find(|arn| arn.starts_with("arn:"))
}

#[cfg(test)]
mod tests {
    use value::Map;

    use super::*;

    #[test]
    fn only_the_arn_of_the_resource_itself_counts() {
        for (type_name, id, name, is_own) in [
            ("AWS::SNS::Topic", "arn:own", "displayName", true),
            ("AWS::SNS::Subscription", "arn:own", "arn", false),
            ("AWS::Logs::LogGroup", "g", "arn", true),
            ("AWS::RDS::DBInstance", "d", "dbInstanceArn", true),
            ("AWS::KMS::ReplicaKey", "k", "primaryKeyArn", false),
        ] {
            let state = StateEntry::new(Map::from([(name.to_owned(), "arn:own".into())]), None);
            assert_eq!(own_arn(type_name, id, &state).is_some(), is_own, "{type_name}");
        }
    }

    #[test]
    fn name_or_singleton_is_no_generated_id() {
        let state = StateEntry::new(Map::new(), Some(Map::from([("name".to_owned(), Value::secret("app2"))])));
        for (id, expected) in [("vpc-0a1", true), ("app2", false), ("VdmAttributes", false), ("111122223333", false)] {
            assert_eq!(has_generated_id(id, &state, "eu-west-1"), expected, "{id}");
        }
    }
}
