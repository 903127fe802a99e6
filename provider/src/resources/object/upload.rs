//! Uploads content in one request or in parts, and cleans up after a failure.

use std::time::Duration;

use aws::cloud_control::notices::NoticeKind;
use aws::journal::uploads::{Entry, Record};
use aws::services::{Attributes, Condition, ObjectLocation, Revision, ServiceError, UploadedPart};
use bytes::Bytes;
use futures_util::StreamExt as _;
use futures_util::stream::FuturesUnordered;
use lifecycle::diagnostics::Pulumi;
use lifecycle::{Code, Failure};
use tokio::sync::mpsc::Receiver;

use super::call::{Call, concurrent_write, failure_in};
use super::content::{self, Part, Tail, Task};
use super::inputs::{Source, source_failure};

/// With one part in the queue and one being filled, an upload holds five parts.
const MAX_PARALLEL_PARTS: usize = 3;
const MAX_MULTIPART_ATTEMPTS: usize = 3;
const CLEANUP_TIMEOUT: Duration = Duration::from_secs(30);
/// The time for the clean-up after a cancellation, which must fit into the plugin's grace period.
const CANCELED_CLEANUP_TIMEOUT: Duration = Duration::from_secs(2);

pub(super) struct Upload<'a> {
    pub object: &'a ObjectLocation,
    pub source: &'a Source,
    /// The digest that the source had in Check.
    pub digest: &'a str,
    pub attributes: Attributes,
    pub condition: Condition,
    /// See [`Entry::is_disposable`].
    pub is_disposable: bool,
}

pub(super) struct Uploaded {
    pub revision: Revision,
    pub sha256: [u8; 32],
}

/// The progress of an upload, which outlives its cancellation.
struct Attempt {
    record: Record,
    /// The hash of the content. Set just before the request that creates the object is sent.
    committed: Option<[u8; 32]>,
}

impl Call<'_> {
    pub(super) async fn upload(&self, upload: &Upload<'_>) -> Result<Uploaded, Failure> {
        let entry = Entry {
            bucket: upload.object.bucket.clone(),
            key: upload.object.key.clone(),
            write: upload.attributes.write.clone().unwrap_or_default(),
            is_disposable: upload.is_disposable,
            upload_id: None,
        };
        let mut attempt = Attempt { record: self.clients.uploads.begin(self.urn.as_str(), entry), committed: None };

        let failure = match self.bounded(self.transfer(upload, &mut attempt)).await {
            Ok(uploaded) => {
                attempt.record.remove();
                return Ok(uploaded);
            }
            Err(failure) => failure,
        };

        let canceled = async {
            self.clients.cancellation.cancelled().await;
            tokio::time::sleep(CANCELED_CLEANUP_TIMEOUT).await;
        };
        let cleanup = tokio::select! {
            result = self.clean_up(upload, &attempt) => Some(result),
            () = canceled => None,
            () = tokio::time::sleep(CLEANUP_TIMEOUT) => None,
        };

        match cleanup {
            Some(Ok(Some(uploaded))) => {
                attempt.record.remove();
                return Ok(uploaded);
            }
            // An abandoned request can still create the object. The record stays, so that the next run finds it.
            Some(Ok(None)) if attempt.committed.is_some() && !is_rejection(&failure) => {}
            Some(Ok(None)) => attempt.record.remove(),
            Some(Err(error)) if attempt.record.entry.upload_id.is_some() => {
                self.warn_about_leftovers(upload.object, &error).await;
            }
            Some(Err(_)) | None => {}
        }
        Err(failure)
    }

    /// Aborts the multipart upload, if any. Returns the object if it was created anyway: a request can fail because an
    /// earlier attempt of it took effect.
    async fn clean_up(&self, upload: &Upload<'_>, attempt: &Attempt) -> Result<Option<Uploaded>, ServiceError> {
        let services = self.clients.services;
        let aborted = match &attempt.record.entry.upload_id {
            Some(upload_id) => services.abort_upload(upload.object, upload_id).await,
            None => Ok(()),
        };
        if let Some(sha256) = attempt.committed
            && let Some(live) = services.head_object(upload.object, None).await?
            && live.attributes.write == upload.attributes.write
        {
            return Ok(Some(Uploaded { revision: live.revision, sha256 }));
        }
        aborted.map(|()| None)
    }

    async fn transfer(&self, upload: &Upload<'_>, attempt: &mut Attempt) -> Result<Uploaded, Failure> {
        for _ in 0..MAX_MULTIPART_ATTEMPTS {
            if let Some(uploaded) = self.transfer_once(upload, attempt).await? {
                return Ok(uploaded);
            }
        }
        Err(concurrent_write(Pulumi::for_step(self.urn), upload.object))
    }

    /// Returns `None` after a conflict in the completion of a multipart upload, which S3 requires to start over.
    async fn transfer_once(&self, upload: &Upload<'_>, attempt: &mut Attempt) -> Result<Option<Uploaded>, Failure> {
        let (services, object) = (self.clients.services, upload.object);
        let pulumi = Pulumi::for_step(self.urn);
        let failed = |error| failure_in(pulumi, "upload", object, error);
        let (mut queue, task) = content::stream(upload.source.clone(), upload.digest);
        let Some(first) = queue.recv().await else {
            let Tail { content, sha256, .. } = verified(task, upload).await?;
            attempt.committed = Some(sha256);
            let revision = services.put_object(object, &upload.attributes, &upload.condition, content).await;
            return Ok(Some(Uploaded { revision: revision.map_err(failed)?, sha256 }));
        };

        if upload.is_disposable {
            self.abort_earlier_uploads(object).await;
        }
        let upload_id = services.start_upload(object, &upload.attributes).await.map_err(failed)?;
        attempt.record.entry.upload_id = Some(upload_id.clone());
        attempt.record.save();

        let mut parts = self.send_parts(object, &upload_id, first, queue).await.map_err(failed)?;
        let Tail { content, sha256, .. } = verified(task, upload).await?;
        parts.push(services.upload_part(object, &upload_id, parts.len() + 1, content).await.map_err(failed)?);

        // The last read may be minutes old, and the server may ignore the condition.
        if Condition::of(self.head(object).await?.as_ref()) != upload.condition {
            return Err(concurrent_write(pulumi, object));
        }
        attempt.committed = Some(sha256);
        match services.complete_upload(object, &upload_id, parts, &upload.condition).await {
            Err(error) if error.is_conflict() => services.abort_upload(object, &upload_id).await.map(|()| None),
            result => result.map(|revision| Some(Uploaded { revision, sha256 })),
        }
        .map_err(failed)
    }

    /// Uploads all parts except the last, and reports the progress.
    async fn send_parts(
        &self,
        object: &ObjectLocation,
        upload_id: &str,
        first: Part,
        mut queue: Receiver<Part>,
    ) -> Result<Vec<UploadedPart>, ServiceError> {
        let mut running = FuturesUnordered::new();
        running.push(self.send_part(object, upload_id, 1, first.content, first.percent));
        let (mut done, mut shown) = (Vec::new(), 0);
        loop {
            tokio::select! {
                Some(part) = queue.recv(), if running.len() < MAX_PARALLEL_PARTS => {
                    let number = done.len() + running.len() + 1;
                    running.push(self.send_part(object, upload_id, number, part.content, part.percent));
                }
                Some(result) = running.next() => {
                    let (part, percent) = result?;
                    done.push(part);
                    if percent > shown {
                        shown = percent;
                        self.show(NoticeKind::Status, format!("uploaded {percent}%")).await;
                    }
                }
                else => return Ok(done),
            }
        }
    }

    async fn send_part(
        &self,
        object: &ObjectLocation,
        upload_id: &str,
        number: usize,
        content: Bytes,
        percent: u64,
    ) -> Result<(UploadedPart, u64), ServiceError> {
        Ok((self.clients.services.upload_part(object, upload_id, number, content).await?, percent))
    }
}

/// Returns the end of the content, or an error if its digest differs from the one that Check computed.
async fn verified(task: Task<Tail>, upload: &Upload<'_>) -> Result<Tail, Failure> {
    let tail = task.finish().await.map_err(source_failure)?;
    if tail.digest != upload.digest {
        let message = "the source changed during the deployment, so it was not uploaded; run `pulumi up` again";
        return Err(Failure::Refused { code: Code::Aborted, message: message.to_owned() });
    }
    Ok(tail)
}

fn is_rejection(failure: &Failure) -> bool {
    matches!(failure, Failure::Refused { code: Code::NotFound | Code::PermissionDenied | Code::Aborted, .. })
}
