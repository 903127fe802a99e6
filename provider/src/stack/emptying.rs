//! Empties a bucket or a repository whose state requests it.
//!
//! That starts only after Cloud Control has rejected the delete because of the contents. By then every ownership check has
//! passed, and so have the caller's permission to delete and any hook, so nothing is emptied that would then stay.
//!
//! The requests use the provider's credentials, not the service role in `roleArn`. A repository needs
//! `ecr:DeleteRepository`. Without the permissions to list and abort multipart uploads, a bucket's unfinished uploads
//! are left to S3. Each request names the owner's account, so the emptying calls STS even with
//! `skipRequestingAccountId`.

use std::time::Duration;

use aws::Clients;
use aws::cloud_control::notices::NoticeKind;
use aws::identity::Session;
use aws::services::{Item, Listing, OwnedBucket, ServiceError};
use futures_util::{StreamExt as _, TryStreamExt as _, stream};
use lifecycle::cloud::CloudError;
use lifecycle::model::Container;
use lifecycle::state::{Creation, StateEntry};
use lifecycle::{Code, DeleteRequest, FailedDelete, Failure, Lifecycle, advice};
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;
use value::Map;

use super::Entry;
use crate::resources::Kind;

/// The limit without `customTimeouts`. The next run continues with what is left.
const DEFAULT_TIMEOUT: Duration = Duration::from_hours(1);
/// A writer, such as log delivery, can add an object between the emptying and the delete.
const MAX_EMPTYINGS: usize = 3;
/// The number of passes over a bucket that may start with the same entry.
const MAX_REPEATS: u32 = 5;
/// A listing can still show an upload that was just aborted. The wait doubles with each repeat.
const FIRST_BACKOFF: Duration = Duration::from_millis(100);
const MAX_CONCURRENT_ABORTS: usize = 8;

impl Entry {
    pub(super) fn container(&self) -> Option<Container> {
        match self.kind {
            Kind::Standard(resource_type) => Container::of(*resource_type),
            Kind::Extension(_) | Kind::Custom | Kind::Object => None,
        }
    }

    /// The warning for a planned replacement.
    pub(super) fn emptying_warning(&self, state: &StateEntry) -> Option<String> {
        let container = self.container()?;
        if !self.is_to_be_emptied(state) {
            return None;
        }
        Some(format!(
            "{} will be emptied when it is deleted, because it was deployed with `{}`.\n  \
             This run replaces it, which removes {}.\n  \
             next step: first copy any data that you still need.",
            self.id,
            container.input(),
            container.contents()
        ))
    }

    /// Whether the state requests the emptying, and the resource's create is known to have succeeded.
    pub(super) fn is_to_be_emptied(&self, state: &StateEntry) -> bool {
        let Some(container) = self.container() else { return false };
        let is_requested = match container {
            Container::Bucket => self.placement.force_destroy.is_some(),
            Container::Repository => state.inputs.as_ref().is_some_and(|inputs| requests(container, inputs)),
        };
        is_requested && state.creation() == Creation::Complete
    }
}

fn requests(container: Container, inputs: &Map) -> bool {
    inputs.get(container.input()).is_some_and(|flag| flag.unsecret().as_bool() == Some(true))
}

/// A hook that forbids the delete can use the same message, as in "bucket is not empty", and does not guard S3 or ECR.
fn is_due_to_contents(container: Container, error: &CloudError) -> bool {
    container.is_not_empty(error.aws_message()) && !error.is_blocked_by_hook()
}

/// One Delete of a bucket or a repository.
pub(super) struct Emptying<'a> {
    pub container: Container,
    pub entry: &'a Entry,
    pub clients: &'a Clients,
    pub session: &'a Session,
    pub cancellation: &'a CancellationToken,
}

impl Emptying<'_> {
    /// `inputs` is the engine's copy, which is empty with an old engine.
    pub(super) async fn delete(
        &self,
        lifecycle: Lifecycle<'_>,
        request: DeleteRequest,
        inputs: &Map,
    ) -> Result<(), Failure> {
        let (container, started) = (self.container, Instant::now());
        let remaining = |timeout: Duration| timeout.saturating_sub(started.elapsed()).max(Duration::from_millis(1));
        // Another provider, such as the Go one, can have dropped the input without changing the outputs.
        let is_requested =
            self.entry.is_to_be_emptied(&request.state) && (inputs.is_empty() || requests(container, inputs));

        let mut emptyings = 0;
        loop {
            let attempt = DeleteRequest { timeout: request.timeout.map(remaining), ..request.clone() };
            let (code, message) = match lifecycle.delete(attempt, &self.clients.cloud).await {
                Err(FailedDelete { failure: Failure::Refused { code, message }, cause: Some(cause) })
                    if is_due_to_contents(container, &cause) =>
                {
                    (code, message)
                }
                result => return result.map_err(|failed| failed.failure),
            };
            if !is_requested || emptyings == MAX_EMPTYINGS {
                return Err(Failure::Refused {
                    code,
                    message: format!("{message}\n  note: {}", self.note(is_requested)),
                });
            }

            emptyings += 1;
            let (code, reason) = tokio::select! {
                biased;
                () = self.cancellation.cancelled() => (Code::Canceled, "was canceled; run the command again to continue"),
                result = self.empty() => {
                    result?;
                    continue;
                }
                () = tokio::time::sleep(remaining(request.timeout.unwrap_or(DEFAULT_TIMEOUT))) => {
                    (Code::DeadlineExceeded, "timed out; stop anything that writes to it, and run the command again to continue")
                }
            };
            return Err(Failure::Refused { code, message: format!("emptying {} {reason}", self.entry.id) });
        }
    }

    fn note(&self, was_emptied: bool) -> String {
        let (input, contents) = (self.container.input(), self.container.contents());
        if was_emptied {
            "it was emptied, but something keeps writing to it; stop that, then retry".to_owned()
        } else {
            let package = match self.container {
                Container::Bucket => {
                    "\n  \
                     Pulumi's aws-native SDKs lack that input, so in TypeScript or Python use `Bucket` from the \
                     companion package aws-native-extras."
                }
                Container::Repository => "",
            };
            format!(
                "with `{input}: true`, a delete also removes {contents}. A resource that is already replaced must be \
                 emptied by hand.{package}\n  \
                 The input applies only after you {}",
                advice::deploy_alone(Some(&self.entry.urn))
            )
        }
    }

    async fn empty(&self) -> Result<(), Failure> {
        let (name, services) = (self.entry.id.as_str(), &self.clients.services);
        let context = format!("failed to empty {name}");
        let refused = |code, reason: String| Failure::Refused { code, message: format!("{context}: {reason}") };
        let service = if self.container == Container::Bucket { "s3" } else { "ecr" };
        if services.bypasses_custom_endpoint(service) {
            let reason =
                format!("Cloud Control has a custom endpoint but {service} has none; add it to `aws-native:endpoints`");
            return Err(refused(Code::FailedPrecondition, reason));
        }

        let owner = self.session.account().await.map_err(|error| {
            refused(
                Code::Unauthenticated,
                format!("the ID of the owner's account is needed, but its lookup failed: {error}"),
            )
        })?;
        if self.container == Container::Repository {
            return services.force_delete_repository(owner, name).await.map_err(|error| error.into_failure(&context));
        }

        let bucket = OwnedBucket { services, name, owner };
        // Uploads go first, so that none can complete afterward. S3 deletes a bucket that still has some.
        for listing in [Listing::Uploads, Listing::Versions] {
            match self.remove_all(bucket, listing).await {
                Ok(None) => {}
                Ok(Some(Item { key, .. })) => {
                    return Err(refused(
                        Code::Aborted,
                        format!(
                            "the object {key:?} keeps coming back; stop anything that writes to the bucket, then retry"
                        ),
                    ));
                }
                Err(error) if error.is_not_found() || (listing == Listing::Uploads && error.is_access_denied()) => {}
                Err(error) if error.is_locked() => return Err(error.into_failure(&context)),
                Err(error) => {
                    return Err(error.into_failure(&format!("{context}, which must belong to account {owner}")));
                }
            }
        }
        Ok(())
    }

    /// Passes over the bucket, one page at a time, until it finds nothing. Returns an entry that outlasts its deletion.
    async fn remove_all(&self, bucket: OwnedBucket<'_>, listing: Listing) -> Result<Option<Item>, ServiceError> {
        let (mut removed, mut repeats, mut previous) = (0, 0, None);
        while repeats < MAX_REPEATS {
            let (mut first, mut after) = (None, Some(String::new()));
            while let Some(key) = after {
                let items;
                (items, after) = bucket.list(listing, &key).await?;
                let Some(item) = items.first() else { continue };
                first.get_or_insert_with(|| item.clone());

                removed += items.len();
                let progress = match listing {
                    Listing::Uploads => {
                        let aborts = stream::iter(items).map(async |item| bucket.abort(&item).await);
                        aborts.buffer_unordered(MAX_CONCURRENT_ABORTS).try_collect::<()>().await?;
                        format!("emptying: aborted {removed} uploads")
                    }
                    Listing::Versions => {
                        bucket.delete(items).await?;
                        format!("emptying: deleted {removed} object versions")
                    }
                };
                self.clients.cloud.show(NoticeKind::Status, self.entry.urn.as_str(), &progress).await;
            }

            if first.is_none() {
                return Ok(None);
            }
            repeats = if first == previous { repeats + 1 } else { 0 };
            previous = first;
            tokio::time::sleep(FIRST_BACKOFF * (2_u32.pow(repeats) - 1)).await;
        }
        Ok(previous)
    }
}
