//! Removes what the uploads of a killed process left behind.
//!
//! S3 does not show who started a multipart upload. One is ours if the journal has its ID, or if its key was generated
//! for this resource.

use aws::cloud_control::notices::NoticeKind;
use aws::journal::uploads::Entry;
use aws::services::{ObjectLocation, ServiceError};

use super::call::Call;
use super::plan::key_prefix;

impl Call<'_> {
    /// Cleans up after this resource's uploads in the journal. Failures are warnings.
    pub(super) async fn remove_leftovers(&self) {
        for record in self.clients.uploads.abandoned(self.urn.as_str()) {
            let object = ObjectLocation { bucket: record.entry.bucket.clone(), key: record.entry.key.clone() };
            if let Err(error) = self.remove_leftover(&object, &record.entry).await {
                self.warn_about_leftovers(&object, &error).await;
                if error.is_transient() || error.is_unauthenticated() {
                    continue;
                }
            }
            record.remove();
        }
    }

    async fn remove_leftover(&self, object: &ObjectLocation, entry: &Entry) -> Result<(), ServiceError> {
        let services = self.clients.services;
        if let Some(upload_id) = &entry.upload_id {
            services.abort_upload(object, upload_id).await?;
        }
        if entry.is_disposable
            && let Some(live) = services.head_object(object, None).await?
            && live.attributes.write.as_ref() == Some(&entry.write)
        {
            self.delete_live(object, &live).await?;
        }
        Ok(())
    }

    /// Aborts the uploads to this resource's generated keys, for a run that lacks the journal of the killed one.
    pub(super) async fn abort_earlier_uploads(&self, object: &ObjectLocation) {
        let (services, uploads) = (self.clients.services, self.clients.uploads);
        if !uploads.identifies_stack() {
            return;
        }
        let prefix = key_prefix(self.urn.name(), &uploads.owner(self.urn.as_str()));
        // The permission to list uploads is optional.
        for upload in services.open_uploads(&object.bucket, &prefix).await.unwrap_or_default() {
            let object = ObjectLocation { bucket: object.bucket.clone(), key: upload.key };
            if let Err(error) = services.abort_upload(&object, &upload.upload_id).await {
                self.warn_about_leftovers(&object, &error).await;
            }
        }
    }

    pub(super) async fn warn_about_leftovers(&self, object: &ObjectLocation, error: &ServiceError) {
        self.show(NoticeKind::Warning, format!("failed to clean up an interrupted upload to {object}: {error}")).await;
    }
}
