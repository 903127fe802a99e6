//! Support for types without a read handler: the inputs that were last written stand in for the live model.
//!
//! The read is still attempted, because AWS may have added the handler since the schema was published.

use std::sync::atomic::{AtomicBool, Ordering};

use metadata::view::Operation as Handler;
use serde_json::Value as Json;
use value::Map;

use crate::change::patch::verify;
use crate::cloud::classify::ErrorClass;
use crate::cloud::ending::Ending;
use crate::cloud::receipt::{Receipt, RecordedCreate};
use crate::cloud::{CloudControl, CloudError, CloudErrorKind, CreateFailure, Created, Model, Operation, UpdateFailure};
use crate::diagnostics::redact::Secrets;
use crate::model::convert;
use crate::model::place::Object;
use crate::model::resource_type::ResourceType;
use crate::state::outline::Outline;

/// A cloud that substitutes known inputs when the service cannot read the type. Other types pass through.
pub(super) struct ReadFallback<'a, C> {
    cloud: &'a C,
    resource_type: ResourceType,
    /// `None` if the type declares a read handler or the state has no inputs. Nothing is substituted then.
    inputs: Option<&'a Map>,
    /// Whether AWS has rejected a read as unsupported. An extension resource declares no handlers, but usually has one.
    is_unreadable: AtomicBool,
}

impl<'a, C> ReadFallback<'a, C> {
    pub(super) fn new(cloud: &'a C, resource_type: ResourceType, inputs: Option<&'a Map>) -> Self {
        Self {
            cloud,
            resource_type,
            inputs: inputs.filter(|_| resource_type.resource.handler(Handler::Read).is_none()),
            is_unreadable: AtomicBool::new(false),
        }
    }

    /// The inputs as a model, completed by the properties of the identifier.
    fn model(&self, identifier: &str) -> Option<Model> {
        let mut model = convert::to_cfn(self.inputs?, Object::of(self.resource_type)).ok()?;
        let resource = self.resource_type.resource;
        let names = resource.primary_identifier();
        for (name, part) in names.iter().zip(identifier.splitn(names.len(), '|')) {
            if let Some(property) = resource.properties().get(name) {
                model.as_object_mut()?.entry(property.cfn_name()).or_insert_with(|| part.into());
            }
        }
        Some(model)
    }

    fn substitute(&self, identifier: &str, error: &CloudError) -> Option<Created> {
        let model = self.model(identifier).filter(|_| is_unsupported(error))?;
        self.is_unreadable.store(true, Ordering::Relaxed);
        Some(Created { identifier: identifier.to_owned(), model })
    }
}

fn is_unsupported(error: &CloudError) -> bool {
    matches!(&error.kind, CloudErrorKind::Service { code } if ErrorClass::of(code) == ErrorClass::UnsupportedAction)
}

#[deny(clippy::missing_trait_methods, reason = "a default method would bypass that of the wrapped cloud")]
impl<C: CloudControl> CloudControl for ReadFallback<'_, C> {
    fn conceal(&self, secrets: &Secrets) {
        self.cloud.conceal(secrets);
    }

    async fn warn(&self, urn: &str, message: &str) {
        self.cloud.warn(urn, message).await;
    }

    async fn warn_once(&self, urn: &str, message: &str) {
        self.cloud.warn_once(urn, message).await;
    }

    async fn inform(&self, urn: &str, message: &str) {
        self.cloud.inform(urn, message).await;
    }

    async fn debug(&self, urn: &str, message: &str) {
        self.cloud.debug(urn, message).await;
    }

    async fn create(
        &self,
        operation: &Operation<'_>,
        desired: &Json,
        sent: &Outline,
    ) -> (Result<Created, CreateFailure>, Receipt) {
        let (result, receipt) = self.cloud.create(operation, desired, sent).await;
        let result = result.or_else(|failure| match &failure {
            CreateFailure::Partial { identifier, error, .. } => self.substitute(identifier, error).ok_or(failure),
            CreateFailure::Nothing(_) => Err(failure),
        });
        (result, receipt)
    }

    async fn find(&self, operation: &Operation<'_>, identifier: &str) -> Result<Option<Created>, CloudError> {
        let found = self.cloud.find(operation, identifier).await;
        found.or_else(|error| self.substitute(identifier, &error).map(Some).ok_or(error))
    }

    async fn update(&self, operation: &Operation<'_>, identifier: &str, patch: &Json) -> Result<Model, UpdateFailure> {
        self.cloud.update(operation, identifier, patch).await.or_else(|failure| {
            let has_no_read = failure.model.is_none() && self.is_unreadable.load(Ordering::Relaxed);
            let Some(live) = self.model(identifier).filter(|_| has_no_read) else {
                return Err(failure);
            };
            // Of an accepted update, only the read that follows its success can be unsupported.
            let is_applied = failure.error.accepted && is_unsupported(&failure.error);
            let after = is_applied.then(|| verify::patched(&live, patch)).flatten();
            // No read can settle a failure, so the state keeps the old inputs and the next run repeats the update.
            after.ok_or(UpdateFailure { unsettled: false, ..failure })
        })
    }

    async fn delete(
        &self,
        operation: &Operation<'_>,
        identifier: &str,
        create: RecordedCreate<'_>,
    ) -> Result<(), CloudError> {
        self.cloud.delete(operation, identifier, create).await
    }

    async fn request_status(&self, operation: &Operation<'_>, token: &str, wait: Option<Handler>) -> Ending {
        self.cloud.request_status(operation, token, wait).await
    }

    /// A substitute would only repeat the old inputs.
    async fn may_read_again(&self, repeats: usize) -> bool {
        !self.is_unreadable.load(Ordering::Relaxed) && self.cloud.may_read_again(repeats).await
    }
}
