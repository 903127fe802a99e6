//! The read before a create whose identifier the program chose.
//!
//! AWS repeats such an identifier in every response, whether or not this request created the resource. If it did
//! not exist before and exists after a failure other than a collision, the request created it.

use std::collections::HashSet;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use lifecycle::cloud::{CloudControl as _, CloudError, CloudErrorKind, ErrorClass, Operation, is_denial_reported};
use lifecycle::model::{existence, writes};
use metadata::view::{Operation as Handler, Properties, Resource, Type};
use serde_json::Value as Json;
use tokio::sync::OnceCell;
use tokio::time::{Instant, timeout};

use super::ownership::{Provenance, ReportedResource};
use crate::cloud_control::api::{Api, RequestError};
use crate::cloud_control::client::{BEST_EFFORT_TIMEOUT, Client};
use crate::identity::Session;
use crate::partition::Partition;
use crate::rate_limit;

/// The result of reading, before the create, the identifier that the desired state specifies.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) enum NameCheck {
    /// There was no read, or it failed.
    #[default]
    Unknown,
    Free(String),
    Taken(String),
}

impl NameCheck {
    pub(crate) fn free_identifier(&self) -> Option<&str> {
        match self {
            Self::Free(identifier) => Some(identifier),
            Self::Unknown | Self::Taken(_) => None,
        }
    }
}

/// What a client knows about the identifiers that programs choose.
#[derive(Default)]
pub(crate) struct Names {
    /// The caller deletes the resource of a failed create at once.
    pub(crate) rolls_back: bool,
    /// With rollbacks, what the latest read before a create found.
    taken: Identifiers,
    /// What this client has deleted, and a stale read may still return.
    freed: Identifiers,
    /// Supplies the account, for identifiers that contain it.
    session: Option<Arc<Session>>,
    account: OnceCell<Option<String>>,
}

/// A set of type names with identifiers.
#[derive(Default)]
struct Identifiers(Mutex<HashSet<(String, String)>>);

impl Identifiers {
    fn set(&self, type_name: &str, identifier: &str, is_member: bool) {
        let (mut members, key) = (self.members(), (type_name.to_owned(), identifier.to_owned()));
        _ = if is_member { members.insert(key) } else { members.remove(&key) };
    }

    fn has(&self, type_name: &str, identifier: &str) -> bool {
        self.members().contains(&(type_name.to_owned(), identifier.to_owned()))
    }

    fn members(&self) -> MutexGuard<'_, HashSet<(String, String)>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Names {
    pub(crate) fn freed(&self, type_name: &str, identifier: &str) {
        self.freed.set(type_name, identifier, true);
    }

    fn record(&self, type_name: &str, name: NameCheck) -> NameCheck {
        if let (true, NameCheck::Taken(identifier) | NameCheck::Free(identifier)) = (self.rolls_back, &name) {
            self.taken.set(type_name, identifier, matches!(name, NameCheck::Taken(_)));
        }
        name
    }

    /// Calls STS at most once, also if that fails.
    async fn account(&self) -> Option<&str> {
        let session = self.session.as_ref()?;
        let fetch = async || Some(timeout(BEST_EFFORT_TIMEOUT, session.account()).await.ok()?.ok()?.to_owned());
        self.account.get_or_init(fetch).await.as_deref()
    }

    /// The caller's ARN, from the same call.
    pub(crate) async fn caller(&self) -> Option<&str> {
        self.account().await?;
        self.session.as_ref()?.known_caller()
    }
}

impl<A: Api> Client<A> {
    /// Demands stronger proof of ownership, for a caller that deletes the resource of a failed create at once.
    pub fn with_rollbacks(mut self, rolls_back: bool) -> Self {
        self.names.rolls_back = rolls_back;
        self
    }

    /// Lets a deployment read the identifiers that AWS derives from a name and the account.
    pub fn with_session(mut self, session: Arc<Session>) -> Self {
        self.names.session = Some(session);
        self
    }

    /// Whether the resource existed before its latest create, which may have succeeded by overwriting it.
    /// Always false unless rollbacks are enabled.
    pub fn existed_before(&self, type_name: &str, identifier: &str) -> bool {
        self.names.taken.has(type_name, identifier)
    }

    /// Whether a resource that a read finds must not be overwritten. Only a deployment can import it instead.
    pub(super) fn protects(&self, type_name: &str, identifier: &str) -> bool {
        self.records.is_deployment() && !self.names.freed.has(type_name, identifier)
    }

    /// The identifier that the create will have, if someone else could have chosen the same.
    async fn chosen_identifier(&self, operation: &Operation<'_>, desired: &Json, deadline: Instant) -> Option<String> {
        let resource =
            (self.types)(operation.type_name).filter(|resource| resource.handler(Handler::Read).is_some())?;
        let is_chosen = |identifier: &String| {
            self.claim(operation, &ReportedResource::running(identifier), desired, None) != Provenance::Ours
        };
        if let Some(identifier) = explicit_identifier(resource, desired) {
            return Some(identifier).filter(is_chosen);
        }
        let region = self.location.region.as_deref().filter(|_| self.records.is_deployment())?;
        let partition = Partition::of(region);
        let derive = |account: &str| {
            let variables = [
                ("account", account),
                ("region", region),
                ("partition", partition.name),
                ("domain", partition.dns_suffix),
            ];
            existence::derived_identifier(operation.type_name, desired, &variables)
        };
        // A random name needs neither the read nor the account.
        derive("").filter(is_chosen)?;
        derive(self.interruptible(deadline, self.names.account()).await.ok()??)
    }

    /// Reads the resource that `desired` names, unless the identifier alone proves ownership, as a generated name does.
    ///
    /// # Errors
    ///
    /// In a deployment or with rollbacks: the resource exists, this run has not deleted it, and the handler would
    /// overwrite it; or AWS denies that read. For other types AWS decides: a read can be stale, and some types return a model for a resource
    /// that was never created.
    pub(super) async fn check_name(
        &self,
        operation: &Operation<'_>,
        desired: &Json,
        deadline: Instant,
    ) -> Result<NameCheck, CloudError> {
        let Some(identifier) = self.chosen_identifier(operation, desired, deadline).await else {
            return Ok(NameCheck::Unknown);
        };

        let type_name = operation.type_name;
        let is_protected = self.protects(type_name, &identifier)
            || (self.names.rolls_back && !self.names.freed.has(type_name, &identifier));
        let must_be_free = writes::overwrites(type_name) && is_protected;

        for repeats in 0.. {
            let _ = self.interruptible(deadline, self.rate_limiter.acquire(rate_limit::READ)).await;
            match self.interruptible(deadline, self.read_once_or_error(operation, &identifier)).await {
                Ok(Ok(None)) => return Ok(self.names.record(type_name, NameCheck::Free(identifier))),
                Ok(Ok(Some(_))) if !must_be_free => {
                    return Ok(self.names.record(type_name, NameCheck::Taken(identifier)));
                }
                // The read may be stale and show a resource that was just deleted.
                Ok(Ok(Some(_))) if self.may_read_again(repeats).await => {}
                Ok(Ok(Some(_))) => break,
                Ok(Err(Some(denied))) if must_be_free && is_denial(&denied) => {
                    let context = self.context(operation, "CREATE", Some(&identifier));
                    let text = format!(
                        "nothing was created, because it would overwrite an existing {identifier}, and the read that \
                         looks for one was denied: {}",
                        denied.message
                    );
                    return Err(context.other(CloudErrorKind::Service { code: "AccessDenied".to_owned() }, text));
                }
                Ok(Err(_)) if must_be_free => {
                    let warning =
                        format!("could not check whether {identifier} exists; if it does, the create overwrites it");
                    self.warn(operation.urn, &warning).await;
                    return Ok(NameCheck::Unknown);
                }
                Ok(Err(_)) | Err(_) => return Ok(NameCheck::Unknown),
            }
        }

        let kind = CloudErrorKind::Service { code: "AlreadyExists".to_owned() };
        let text = format!("{identifier} already exists (AlreadyExists); creating it again would overwrite it");
        let mut error = self.context(operation, "CREATE", Some(&identifier)).other(kind, text);
        error.existing = Some(identifier.into());
        Err(error)
    }
}

/// A denial does not pass, and later runs need the same permission.
fn is_denial(error: &RequestError) -> bool {
    error
        .code()
        .is_some_and(|code| ErrorClass::of(code) == ErrorClass::AccessDenied || is_denial_reported(&error.message))
}

/// The primary identifier, if the desired state has all of its parts.
pub(crate) fn explicit_identifier(resource: Resource, desired: &Json) -> Option<String> {
    let parts =
        resource.primary_identifier().iter().map(|path| match value_at(resource.properties(), desired, path)? {
            Json::String(text) if !text.is_empty() => Some(text.clone()),
            Json::Number(number) => Some(number.to_string()),
            _ => None,
        });
    parts.collect::<Option<Vec<_>>>().filter(|parts| !parts.is_empty()).map(|parts| parts.join("|"))
}

/// The value at a path of SDK names in a document with CloudFormation names.
fn value_at<'a>(properties: Properties, document: &'a Json, path: &str) -> Option<&'a Json> {
    let Some((name, rest)) = path.split_once('/') else { return document.get(properties.get(path)?.cfn_name()) };
    let property = properties.get(name)?;
    let Type::Object(object) = property.ty() else { return None };
    value_at(object.properties(), document.get(property.cfn_name())?, rest)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Whether the program chooses the identifier, and the create handler may neither read the resource nor call an API
    /// that is named as a create.
    fn cannot_check(resource: Resource) -> bool {
        let actions = |operation| -> Vec<String> {
            let permissions = resource.handler(operation).into_iter().flat_map(|handler| handler.permissions.iter());
            permissions.map(str::to_lowercase).collect()
        };
        let (create, read) = (actions(Handler::Create), actions(Handler::Read));
        let can_check = |action: &String| {
            let verbs = [":create", ":post", ":get", ":describe", ":list", ":adminget", ":adminlist"];
            read.contains(action) || verbs.iter().any(|verb| action.contains(verb))
        };
        let is_chosen = resource.primary_identifier().iter().all(|part| !resource.read_only().contains(part));
        is_chosen && !create.is_empty() && !read.is_empty() && !create.iter().any(can_check)
    }

    /// A new schema of this kind needs a decision: a row under `overwriting` in `writes.yaml`, or a reason here.
    #[test]
    fn handlers_that_cannot_check_for_an_existing_resource_are_accounted_for() {
        let unlisted = generated::resources().filter(|resource| cannot_check(*resource)).map(Resource::cfn_type);
        let mut unlisted: Vec<_> = unlisted.filter(|name| !writes::overwrites(name)).collect();
        unlisted.sort_unstable();
        let expected = [
            // The read may find the certificate of a deleted activation, which would block a renewal.
            "AWS::ACMPCA::CertificateAuthorityActivation",
            // The API reports a conflict.
            "AWS::AppFlow::Connector",
            // The identifier has all properties, so there is nothing to overwrite.
            "AWS::EC2::VPCDHCPOptionsAssociation",
            // The API reports a conflict.
            "AWS::EntityResolution::PolicyStatement",
            "AWS::Glue::SchemaVersionMetadata",
            // The API reference does not state that a second registration overwrites the first.
            "AWS::SageMaker::Device",
        ];
        assert_eq!(unlisted, expected);
    }
}
