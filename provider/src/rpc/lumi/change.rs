//! InspectChange and Update.

use lifecycle::model::Object;
use lifecycle::state::{StateEntry, StoredState};
use protocol::pulumirpc as pb;
use protocol::pulumirpc::resource_provider_server::ResourceProvider as _;
use tonic::{Request, Status};
use value::Map;

use super::olds;
use super::resource::{Resource, outputs, reject_failures, state};
use crate::rpc::{Field, decode};

/// The two sides of a change, after Check.
pub(super) struct Change {
    id: String,
    olds: Map,
    news: Field,
    /// Whether `olds` come from a result of Get, which lacks nested write-only values.
    is_adopted: bool,
    /// The write-only properties that the program has added since that Get.
    added: Vec<String>,
    /// The properties with values that the program may have removed, or that AWS may have supplied.
    unmanaged: Vec<String>,
}

impl Change {
    fn state(&self) -> StateEntry {
        let mut state = state(self.olds.clone());
        if self.is_adopted {
            state.mark_imported();
        }
        state
    }
}

impl Resource {
    /// Checks both sides of a change, so that both have the default tags.
    pub(super) async fn change(&self, id: String, mut olds: Map, news: Map) -> Result<Change, Status> {
        let is_adopted = olds::has_outputs(*self.metadata, &olds);
        olds.retain(|key, _| self.is_input(key));
        // Check generates a name if the old inputs are empty, so they get a placeholder.
        let existing =
            if olds.is_empty() { [(String::new(), true.into())].into_iter().collect() } else { olds.clone() };
        let checked = self.check(&existing, news).await?;
        reject_failures(self.metadata.token(), &checked.failures)?;
        let news = decode::field(&checked.inputs, decode::INPUTS, "news")?;
        let (mut added, mut unmanaged) = (Vec::new(), Vec::new());
        if is_adopted {
            let adoption = olds::adopt(self.metadata, &olds, &news);
            let is_added =
                |key: &&String| Object::of(self.metadata).member(key).1.is_write_only() && !olds.contains_key(*key);
            added.extend(news.keys().filter(is_added).cloned());
            unmanaged.extend(adoption.unmanaged);
            olds = adoption.inputs;
        }
        olds::restore_empty_containers(self.metadata, &mut olds, &news);
        let checked_olds = self.check(&existing, olds.clone()).await?.inputs;
        let olds = decode::optional(&checked_olds, decode::INPUTS, "olds")?.unwrap_or(olds);
        Ok(Change { id, olds, news: checked.inputs, is_adopted, added, unmanaged })
    }

    /// Returns the properties that force a replacement, and the other changed ones.
    pub(super) async fn inspect(&self, change: &Change) -> Result<(Vec<String>, Vec<String>), Status> {
        let (replaces, mut changed) = self.diff(change).await?;
        changed.retain(|key| !replaces.contains(key));
        if !replaces.is_empty() {
            // The engine creates first. If that returns the same id, its Delete must not remove the only resource.
            self.provider().await?.configured()?.records.claims.expect_create(self.metadata.token(), &change.id);
        }
        Ok((replaces, changed))
    }

    pub(super) async fn update(&self, change: Change) -> Result<(), Status> {
        let replaces = self.diff(&change).await?.0.join(", ");
        if !replaces.is_empty() {
            return Err(Status::failed_precondition(format!(
                "{replaces} cannot change in place; use Create and Delete"
            )));
        }
        // Every input is compared with AWS, because the engine puts the new id of a replaced resource into both sides.
        let olds = StoredState::of(self.metadata, change.state(), None)
            .with_unknown_failure()
            .with_verified_entries()
            .into_entry();
        let Change { id, news, unmanaged, .. } = change;
        let request = pb::UpdateRequest { id, urn: self.urn.clone(), olds: outputs(olds), news, ..Default::default() };
        let provider = self.provider().await?;
        // The details of a partial update are a pulumirpc message.
        provider.update(Request::new(request)).await.map_err(|error| Status::new(error.code(), error.message()))?;
        if !unmanaged.is_empty() {
            let (token, names) = (self.metadata.token(), unmanaged.join(", "));
            let warning = format!("{token}: values that the program does not set were left unchanged in AWS: {names}");
            provider.warn(&self.urn, &[warning]).await;
        }
        Ok(())
    }

    /// Returns the properties that force a replacement, and all changed ones.
    async fn diff(&self, change: &Change) -> Result<(Vec<String>, Vec<String>), Status> {
        let (id, urn, news) = (change.id.clone(), self.urn.clone(), change.news.clone());
        let request = pb::DiffRequest { id, urn, olds: outputs(change.state()), news, ..Default::default() };
        let pb::DiffResponse { mut replaces, mut diffs, .. } =
            self.provider().await?.diff(Request::new(request)).await?.into_inner();
        // Diff assumes that an imported resource already has its write-only values.
        for key in &change.added {
            if !diffs.contains(key) {
                diffs.push(key.clone());
                replaces.extend(Object::of(self.metadata).member(key).1.is_immutable().then(|| key.clone()));
            }
        }
        Ok((replaces, diffs))
    }
}
