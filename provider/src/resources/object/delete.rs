//! Deletes the versions of an object that this resource wrote. An imported object is deleted by key instead.

use aws::cloud_control::notices::NoticeKind;
use aws::services::{LiveObject, ObjectLocation, ServiceError};
use lifecycle::{DeleteRequest, Failure};

use super::BucketObject;
use super::call::{Call, failure};
use super::state::{NULL_VERSION, Ownership, State, Write};
use crate::claims::{Instance, Key};

impl BucketObject<'_> {
    pub(crate) async fn delete(self, request: DeleteRequest) -> Result<(), Failure> {
        let state = State::parse(&request.id, &request.state)?;
        let call = Call::new(self, &request.urn, request.timeout, request.secrets.unwrap_or_default());
        call.bounded(async { call.delete(&state).await.map_err(|error| failure("delete", &state.location, error)) })
            .await
    }
}

impl Call<'_> {
    async fn delete(&self, state: &State) -> Result<(), ServiceError> {
        let (services, object, record) = (self.clients.services, &state.location, &state.record);
        self.remove_leftovers().await;
        let mut live = services.head_object(object, None).await?;
        self.clients.uploads.forget(&record.current.ownership_key(&self.owner(object)));

        let (key, mark) = (Key::new(super::TOKEN, "", &state.id()), Instance::Token(Some(record.instance.clone())));
        if live.as_ref().is_some_and(|live| record.ownership(live) != Ownership::Foreign)
            && self.clients.claims.outranking(&key, &mark).is_some()
        {
            self.show(
                NoticeKind::Warning,
                format!("{object} was not deleted: another resource of the stack has imported it"),
            )
            .await;
            return Ok(());
        }

        let is_versioned = live.as_ref().is_some_and(|live| live.revision.version.is_some())
            || record.current.version.is_some()
            || !record.earlier.is_empty();
        if let Some(other) = live.take_if(|live| record.ownership(live) == Ownership::Foreign) {
            let is_replacement =
                other.attributes.owner == Some(self.owner(object)) && other.attributes.write != record.current.id;
            if !is_replacement {
                let message = format!("{object} was overwritten outside this resource, so it was not deleted");
                self.show(NoticeKind::Warning, message).await;
            }
        }

        if record.imported {
            // Removing versions could make an older one current, so this leaves a delete marker instead.
            return match live {
                Some(live) => services.delete_object_if(object, &live.revision.etag).await,
                None => Ok(()),
            };
        }

        // Oldest first, so that outdated content never becomes current.
        let current_version = live.as_ref().map(|live| Write::of(live).version);
        for write in record.earlier.iter().chain([&record.current]) {
            if is_versioned && current_version.as_ref() != Some(&write.version) {
                self.unless_locked(object, self.delete_noncurrent(object, write).await).await?;
            }
        }

        // A request that was repeated after a lost response has left two versions, of which the state has one.
        while let Some(current) = live.take() {
            let is_deleted = self.unless_locked(object, self.delete_live(object, &current).await).await?;
            if is_deleted && current.revision.version.is_some() {
                let next = services.head_object(object, None).await?;
                live =
                    next.filter(|next| next.revision.version != current.revision.version && record.has_written(next));
            }
        }
        Ok(())
    }

    /// Leaves a locked version with a warning. An error would fail every later run, since the delete of a replaced
    /// object stays pending and no option reaches it.
    async fn unless_locked(
        &self,
        object: &ObjectLocation,
        deletion: Result<(), ServiceError>,
    ) -> Result<bool, ServiceError> {
        match deletion {
            Err(error) if error.is_locked() => {
                let message = format!(
                    "a version of {object} stays in the bucket, because Object Lock protects it; delete it after its \
                     retention or legal hold ends, or set the resource option `retainOnDelete` to keep such versions"
                );
                self.show(NoticeKind::Warning, message).await;
                Ok(false)
            }
            result => result.map(|()| true),
        }
    }

    async fn delete_noncurrent(&self, object: &ObjectLocation, write: &Write) -> Result<(), ServiceError> {
        let services = self.clients.services;
        if let Some(version) = &write.version {
            return services.delete_version(object, version).await;
        }
        match services.head_object(object, Some(NULL_VERSION)).await? {
            Some(live) if write.is(&live) => services.delete_version(object, NULL_VERSION).await,
            _ => Ok(()),
        }
    }

    /// Removes an object without leaving a delete marker, which would keep its bucket from being deleted.
    pub(super) async fn delete_live(&self, object: &ObjectLocation, live: &LiveObject) -> Result<(), ServiceError> {
        match &live.revision.version {
            Some(version) => self.clients.services.delete_version(object, version).await,
            None => self.clients.services.delete_object_if(object, &live.revision.etag).await,
        }
    }
}
