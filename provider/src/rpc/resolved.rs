//! Finds the type of a call's resource, with the schema from its state or from the registry if the built-in one is lacking.
//!
//! The stored schema is taken off a request before it is decoded, and added to the response, so no rule sees it.

use std::sync::Arc;

use bytes::Bytes;
use lifecycle::SchemaSource;
use lifecycle::diagnostics::{registry_advice, unsupported_type};
use lifecycle::inputs::{Origin, Schema, find_undeclared};
use lifecycle::state::StoredSchema;
use lowering::package::tokens::PACKAGE;
use metadata::view::Resource;
use protocol::codec::{add_member, take_member};
use protocol::status::{Detail, detail, resource_init_failed};
use tonic::Status;
use value::{Map, Urn};

use super::configured::{Configured, Connection};
use super::run::Run;
use super::{Field, Provider, VERSION};
use crate::registry::{self, LookupError, RuntimeType};
use crate::resources::extension::Sources;
use crate::resources::{Implementation, Kind};

/// The schemas that a request carries.
#[derive(Default)]
pub(super) struct Stored {
    news: Option<StoredSchema>,
    /// Only a failed write leaves one here, because the engine then keeps the old inputs.
    outputs: Option<StoredSchema>,
    old_inputs: Option<StoredSchema>,
}

impl Stored {
    pub(super) fn take(news: &mut Field, outputs: &mut Field, old_inputs: &mut Field) -> Self {
        let take = |field: &mut Field| StoredSchema::take(field.as_mut()?, take_member);
        Self { news: take(news), outputs: take(outputs), old_inputs: take(old_inputs) }
    }
}

/// The implementation of one call's resource.
pub(super) struct Resolved<'a> {
    provider: &'a Provider,
    pub(super) kind: Kind,
    built_in: Option<Resource>,
    /// The schema that the inputs store.
    schema: Option<Arc<RuntimeType>>,
    /// Whether the registry has nothing to add: it has supplied `schema` in this call, or the type is not AWS's.
    is_final: bool,
    /// The schema that the engine's inputs will lack if the call fails.
    unrecorded: Option<StoredSchema>,
    /// Why a stored schema could not be read.
    damage: Option<String>,
}

impl Provider {
    /// Resolves the type of a resource. `noun` starts the message for an unknown one.
    pub(super) async fn resolve(&self, urn: &Urn, noun: &str, stored: Stored) -> Result<Resolved<'_>, Status> {
        let (run, token) = (self.run(), urn.type_token());
        let built_in = (self.catalog.resource)(token);
        let (mut schemas, mut damage) = (Vec::<Arc<RuntimeType>>::new(), None);
        for value in [&stored.news, &stored.outputs, &stored.old_inputs].into_iter().flatten() {
            match run.registry.open(value) {
                // After an alias, the old inputs are those of another type.
                Ok(it)
                    if built_in
                        .map_or(it.resource.token() != token, |own| own.cfn_type() != it.resource.cfn_type()) => {}
                Ok(it) if schemas.iter().any(|other| Arc::ptr_eq(other, &it)) => {}
                Ok(it) => schemas.push(it),
                Err(cause) => damage = Some(StoredSchema::damage(&cause)),
            }
        }

        let mut schemas = schemas.into_iter();
        let first = schemas.next().or_else(|| run.registry.recall(urn.as_str()));
        let mut resolved = self.resolve_token(token, noun, first, damage).await?;
        if let Kind::Standard(it) = &mut resolved.kind {
            // An earlier schema may have an input that this call removes.
            it.resource = schemas.fold(it.resource, |merged, other| registry::graft(merged, other.resource));
        }
        resolved.schema.iter().for_each(|schema| run.registry.remember(urn.as_str(), schema));
        resolved.unrecorded = stored.news.filter(|news| Some(news) != stored.old_inputs.as_ref()).or(stored.outputs);
        Ok(resolved)
    }

    /// The same without a URN. `damage` says why a stored schema could not be read.
    pub(super) async fn resolve_token(
        &self,
        token: &str,
        noun: &str,
        mut schema: Option<Arc<RuntimeType>>,
        damage: Option<String>,
    ) -> Result<Resolved<'_>, Status> {
        let built_in = (self.catalog.resource)(token);
        let mut is_final = !is_own(token);
        let kind = match (&schema, self.known_kind(token)) {
            (Some(schema), _) => self.standard(schema.over(built_in)),
            (None, Some(kind)) => kind,
            (None, None) => {
                let found = Box::pin(self.find_type(token, &format!("{noun} type"), damage.as_deref())).await?;
                is_final = true;
                self.standard(schema.insert(found).resource)
            }
        };
        Ok(Resolved { provider: self, kind, built_in, schema, is_final, unrecorded: None, damage })
    }

    /// Asks the registry for the type of a resource or a getter that this build lacks.
    pub(super) async fn find_type(
        &self,
        token: &str,
        noun: &str,
        damage: Option<&str>,
    ) -> Result<Arc<RuntimeType>, Status> {
        if !is_own(token) {
            return Err(self.unknown_token(noun, token));
        }
        let run = self.run();
        let find = async { run.registry.find(token, &self.registry_access()?.home.services).await };
        let error = match run.operations.run_until_cancelled(find).await {
            Some(Ok(found)) => return Ok(found),
            Some(Err(error)) => error,
            None => return Err(Status::cancelled("the call was canceled")),
        };

        let absent = format!("{noun} {token} not found in version {VERSION} of the aws-native plugin");
        let absent = damage.iter().fold(absent, |absent, damage| format!("{absent}, and {damage}"));
        Err(match (error, run.registry.respelled(token)) {
            _ if damage.is_none() && unsupported_type(token).is_some() => self.unknown_token(noun, token),
            (LookupError::NotFound, Some(listed)) => Status::not_found(format!("{absent}; did you mean {listed}?")),
            (LookupError::NotFound, None) => Status::not_found(format!(
                "{absent}. Cloud Control does not have the type in this region; check the spelling and the region"
            )),
            (LookupError::Unavailable(cause), _) if damage.is_some() => {
                Status::not_found(format!("{absent}. {}", registry_advice(&cause)))
            }
            (LookupError::Unavailable(cause), _) => {
                Status::not_found(format!("{absent}; check the spelling. {}", registry_advice(&cause)))
            }
        })
    }

    fn registry_access(&self) -> Result<Arc<Configured>, LookupError> {
        let unavailable = |cause: &str| LookupError::Unavailable(cause.to_owned());
        if self.is_lumi {
            return Err(unavailable("lumirpc has no state to store it in"));
        }
        self.run().configured.get().ok_or_else(|| unavailable("the provider is not configured"))
    }
}

impl Resolved<'_> {
    /// Returns to the built-in type, if the stored schema has no further input of the program or the state.
    pub(super) fn prefer_built_in(&mut self, news: &Map, olds: &Map) {
        if let (Kind::Standard(current), Some(built_in), Some(_)) = (self.kind, self.built_in, &self.schema)
            && lacking(built_in, news, olds) <= lacking(current.resource, news, olds)
        {
            (self.kind, self.schema) = (self.provider.standard(built_in), None);
        }
    }

    /// Takes AWS's current schema if it has inputs that the type lacks. If any are lacking, and the registry did not
    /// answer, it returns the cause.
    pub(super) async fn cover(&mut self, urn: &Urn, news: &Map, olds: &Map) -> Option<String> {
        let (Kind::Standard(current), false) = (self.kind, self.is_final) else { return None };
        let before = Some(lacking(current.resource, news, olds)).filter(|counts| *counts != (0, 0))?;

        let (provider, run) = (self.provider, self.provider.run());
        let describe =
            async { run.registry.describe(current.cfn_type(), &provider.registry_access()?.home.services).await };
        let found = match run.operations.run_until_cancelled(Box::pin(describe)).await {
            Some(Ok(found)) => found,
            Some(Err(LookupError::NotFound)) => return None,
            Some(Err(LookupError::Unavailable(cause))) => {
                return Some(self.damage.iter().fold(cause, |cause, damage| format!("{cause}, and {damage}")));
            }
            None => return Some("the call was canceled".to_owned()),
        };

        let after = lacking(found.over(self.built_in), news, olds);
        // A Check that fails either way suggests the newer names too.
        if after < before || (after.0 == before.0 && before.0 > 0) {
            run.registry.remember(urn.as_str(), &found);
            (self.kind, self.schema) = (provider.standard(found.over(self.built_in)), Some(found));
        }
        None
    }

    pub(super) fn implementation<'a>(
        &'a self,
        run: &'a Run,
        connection: Option<&'a Connection<'_>>,
    ) -> Implementation<'a> {
        let configured = connection.map(|connection| &*connection.configured);
        let sources = Sources {
            embedded: &self.provider.schemas,
            registry: &run.registry,
            services: configured.map(|configured| &configured.home.services),
            cancellation: &run.operations,
        };
        Implementation {
            kind: self.kind,
            schemas: self,
            records: configured.map(|it| &*it.records as _),
            sources,
            rules: &self.provider.rules,
        }
    }

    /// Returns the type's CloudFormation schema as JSON.
    pub(super) fn json(&self, resource: Resource) -> Option<String> {
        self.schema.as_ref().map(|schema| schema.json.clone()).or_else(|| self.provider.resource_schema(resource))
    }

    /// Adds the schema to encoded inputs.
    pub(super) fn attach(&self, inputs: Bytes) -> Bytes {
        self.schema.iter().fold(inputs, |inputs, schema| schema.stored().put(&inputs, add_member))
    }

    /// Adds the schema to the state that a partial failure carries.
    pub(super) fn attach_to_error(&self, error: Status) -> Status {
        let Some(Detail::InitFailed(mut partial)) = self.schema.as_ref().and_then(|_| detail(&error)) else {
            return error;
        };
        // If the inputs are empty, the engine keeps its old ones.
        partial.inputs = partial.inputs.map(|inputs| if inputs.is_empty() { inputs } else { self.attach(inputs) });
        if let Some(schema) = &self.unrecorded {
            partial.properties = partial.properties.map(|outputs| schema.clone().put(&outputs, add_member));
        }
        resource_init_failed(error.message().to_owned(), &partial)
    }
}

impl SchemaSource for Resolved<'_> {
    fn schema(&self, resource: Resource) -> Option<Arc<Schema>> {
        self.schema.as_ref().map_or_else(|| self.provider.schema(resource), |schema| schema.validator())
    }
}

/// Whether the token belongs to the built-in package.
fn is_own(token: &str) -> bool {
    token.split_once(':').is_some_and(|(package, _)| package == PACKAGE)
}

/// The numbers of the program's and of the state's inputs that a type lacks.
fn lacking(resource: Resource, news: &Map, olds: &Map) -> (usize, usize) {
    let count = |inputs, origin| find_undeclared(resource.properties(), inputs, origin).len();
    (count(news, Origin::Program), count(olds, Origin::State))
}
