//! Resource types that are lowered at run time, because this build lacks them or some of their inputs.
//!
//! The schema comes from CloudFormation's registry once. The resource's inputs then store it, so that later plans depend
//! only on the program, the state and the resource.

mod graft;
mod runtime_type;
mod spelling;
mod stored;
mod unanswered;

use std::collections::HashMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use aws::services::Services;
use lifecycle::state::StoredSchema;
use metadata::view::Resource;
use tokio::sync::OnceCell;

pub(crate) use graft::graft;
pub(crate) use runtime_type::RuntimeType;
use spelling::Guess;
pub(crate) use unanswered::Unanswered;

/// How long a call may take that a run can do without. A misspelled input must not wait for an unreachable endpoint.
const OPTIONAL_CALL_TIMEOUT: Duration = Duration::from_secs(10);

/// Why the registry has not supplied a type.
#[derive(Debug, Clone, thiserror::Error)]
pub(crate) enum LookupError {
    #[error("the region's registry has no such type that Cloud Control supports")]
    NotFound,
    /// The cause is a clause, such as AWS's error.
    #[error("{0}")]
    Unavailable(String),
}

type Lookup = Result<Arc<RuntimeType>, LookupError>;

/// The types of one run. It asks AWS once for each, whatever the answer.
#[derive(Default)]
pub(crate) struct Registry {
    types: Mutex<Types>,
    /// The name of each of AWS's types, by token.
    names: OnceCell<Result<HashMap<String, String>, LookupError>>,
}

#[derive(Default)]
struct Types {
    /// By the name that was requested.
    described: HashMap<String, Arc<OnceCell<Lookup>>>,
    /// By their stored form.
    opened: HashMap<String, Result<Arc<RuntimeType>, String>>,
    /// The latest of each type, by CloudFormation's name.
    latest: HashMap<&'static str, Resource>,
    by_urn: HashMap<String, Arc<RuntimeType>>,
}

impl Registry {
    /// Returns the current schema of a type that the caller can do without.
    pub(crate) async fn describe(&self, cfn_type: &str, services: &Services) -> Lookup {
        self.describe_within(OPTIONAL_CALL_TIMEOUT, cfn_type, services).await
    }

    /// Finds a type by the token of its resource or of its getter.
    pub(crate) async fn find(&self, token: &str, services: &Services) -> Lookup {
        let token = spelling::resource_token(token).ok_or(LookupError::NotFound)?;
        let own =
            |found: Arc<RuntimeType>| (found.resource.token() == token).then_some(found).ok_or(LookupError::NotFound);
        // The list takes many pages and another permission, so it comes last.
        let met = self.types().latest.values().find(|it| it.token() == token).map(|it| it.cfn_type().to_owned());
        let met = met.map(|name| Guess { name, is_certain: true });
        let guess = met.or_else(|| spelling::guess(&token)).ok_or(LookupError::NotFound)?;
        if !matches!(self.names.get(), Some(Ok(_))) {
            match self.describe_within(Duration::MAX, &guess.name, services).await.and_then(own) {
                Err(LookupError::NotFound) if !guess.is_certain => {}
                found => return found,
            }
        }
        let list = || async { Box::pin(services.list_types()).await.map(spelling::by_token).map_err(unavailable) };
        let names = self.names.get_or_init(list).await.as_ref().map_err(Clone::clone)?;
        let name = names.get(&token).ok_or(LookupError::NotFound)?;
        self.describe_within(Duration::MAX, name, services).await.and_then(own)
    }

    /// Returns the listed token that differs only in case, as one with CloudFormation's acronyms does.
    pub(crate) fn respelled(&self, token: &str) -> Option<&str> {
        let mut tokens = self.names.get()?.as_ref().ok()?.keys().map(String::as_str);
        tokens.find(|listed| *listed != token && listed.eq_ignore_ascii_case(token))
    }

    async fn describe_within(&self, timeout: Duration, cfn_type: &str, services: &Services) -> Lookup {
        if services.bypasses_custom_endpoint("cloudformation") {
            return Err(LookupError::Unavailable("`endpoints` has cloudcontrol and lacks cloudformation".to_owned()));
        }
        let ask = || async {
            let json = match tokio::time::timeout(timeout, Box::pin(services.describe_type(cfn_type))).await {
                Ok(Err(error)) if error.code() == Some("TypeNotFoundException") => return Err(LookupError::NotFound),
                Ok(answer) => answer.map_err(unavailable)?,
                Err(_) => return Err(unavailable(format!("DescribeType did not answer in {timeout:?}"))),
            };
            let found = RuntimeType::from_registry(&json)?;
            self.types().latest.insert(found.resource.cfn_type(), found.resource);
            Ok(Arc::new(found))
        };
        let answer = self.types().described.entry(cfn_type.to_owned()).or_default().clone();
        answer.get_or_init(ask).await.clone()
    }

    /// Returns the type for a stored schema, or why that is damaged.
    pub(crate) fn open(&self, StoredSchema(stored): &StoredSchema) -> Result<Arc<RuntimeType>, String> {
        let text = stored.unsecret().as_str().ok_or("it is not a string")?;
        let mut types = self.types();
        if let Some(known) = types.opened.get(text) {
            return known.clone();
        }
        let opened = RuntimeType::from_state(text).map(Arc::new);
        types.latest.extend(opened.iter().map(|it| (it.resource.cfn_type(), it.resource)));
        types.opened.insert(text.to_owned(), opened.clone());
        opened
    }

    /// Returns a type that this run has met, for its identifier and its handlers.
    pub(crate) fn known(&self, cfn_type: &str) -> Option<Resource> {
        self.types().latest.get(cfn_type).copied()
    }

    /// Keeps a resource's schema for the second Check of a replacement, which has no old inputs.
    pub(crate) fn remember(&self, urn: &str, schema: &Arc<RuntimeType>) {
        self.types().by_urn.insert(urn.to_owned(), schema.clone());
    }

    pub(crate) fn recall(&self, urn: &str) -> Option<Arc<RuntimeType>> {
        self.types().by_urn.get(urn).cloned()
    }

    fn types(&self) -> MutexGuard<'_, Types> {
        self.types.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn unavailable(cause: impl ToString) -> LookupError {
    LookupError::Unavailable(cause.to_string())
}
