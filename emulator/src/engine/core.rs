//! The context that all operations share: schemas, service data, state, call log and options.

use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, OnceLock, PoisonError, RwLock};
use std::time::SystemTime;

use serde_json::Value;
use tokio::sync::Semaphore;

use crate::api::error::ApiError;
use crate::api::scope::Scope;
use crate::config::service_data::ServiceData;
use crate::config::service_data::handler_rules::HandlerRule;
use crate::config::service_data::removals::Removal;
use crate::config::{Options, Unprovisionable};
use crate::engine::bus::Bus;
use crate::engine::index_keys;
use crate::engine::injection::Rules;
use crate::engine::log::Log;
use crate::engine::metrics::Metrics;
use crate::engine::persist::{Backend, DiskBackend, MemoryBackend};
use crate::engine::store::state::SEED;
use crate::engine::store::{CallTrace, NewResource, State, TableKey, Txn};
use crate::entropy::Entropy;
use crate::error::EmulatorError;
use crate::faults::unreachable_rules;
use crate::model::handler_rules::HandlerRules;
use crate::schema::library::SchemaSource;
use crate::schema::patterns::Patterns;
use crate::schema::regions::Regions;
use crate::schema::{Handler, Library, ResourceType, report};

/// Lambda's default concurrency limit per account.
pub(crate) const MAX_CONCURRENT_INVOCATIONS: usize = 1_000;

/// An emulator without its server.
pub(crate) struct Core {
    library: RwLock<Arc<Library>>,
    source: SchemaSource,
    pub(crate) regions: Regions,
    pub(crate) patterns: Patterns,
    pub(crate) service_data: ServiceData,
    pub(crate) options: Options,
    pub(crate) log: Log,
    pub(crate) metrics: Metrics,
    pub(crate) bus: Bus,
    pub(crate) backend: Box<dyn Backend>,
    state: Mutex<State>,
    request_ids: AtomicU64,
    /// Set on shutdown, to stop the listeners and wake delayed and hanging calls.
    pub(crate) stopping: tokio::sync::watch::Sender<bool>,
    /// Limits concurrent Lambda invocations.
    pub(crate) invocations: Arc<Semaphore>,
    port: OnceLock<u16>,
}

impl Core {
    /// Creates a core backed by the state directory in the options, or by memory.
    pub(crate) fn new(source: &SchemaSource, options: Options) -> Result<Core, EmulatorError> {
        let backend: Box<dyn Backend> = match &options.state {
            None => Box::new(MemoryBackend::default()),
            Some(folder) => {
                let disk = DiskBackend::open(folder, options.durability());
                Box::new(disk.map_err(|error| EmulatorError::State { reason: error.to_string() })?)
            }
        };
        Core::with_backend(source, options, backend)
    }

    /// Creates a core and restores its state from a backend.
    pub(crate) fn with_backend(
        source: &SchemaSource,
        mut options: Options,
        backend: Box<dyn Backend>,
    ) -> Result<Core, EmulatorError> {
        let service_data = ServiceData::load()?;
        let mut state = State::default();
        let is_globally_unique = |type_name: &str| service_data.is_globally_unique(type_name);
        backend
            .load(&mut |table, key, value| state.restore(table, key, value, &is_globally_unique))
            .map_err(|error| EmulatorError::State { reason: error.to_string() })?;

        if let Some(clock) = state.clock() {
            options.clock.resume(clock);
        }
        let stored_seed = state.seed().filter(|seed| *seed != options.seed);
        if let Some(seed) = stored_seed.filter(|_| options.is_seed_kept) {
            options.seed = seed;
        } else if let Some(seed) = stored_seed {
            tracing::warn!(before = seed, now = options.seed, "the state was created with a different seed");
        }

        let library = load(source, &options)?;
        let core = Core {
            library: RwLock::new(Arc::new(library)),
            source: source.clone(),
            regions: Regions::load(&options.switches.regions, options.switches.region_types.as_deref())?,
            patterns: Patterns::default(),
            service_data,
            log: Log::new(options.log_limit),
            metrics: Metrics::default(),
            options,
            bus: Bus::default(),
            backend,
            state: Mutex::new(state),
            request_ids: AtomicU64::new(0),
            stopping: tokio::sync::watch::Sender::new(false),
            invocations: Arc::new(Semaphore::new(MAX_CONCURRENT_INVOCATIONS)),
            port: OnceLock::new(),
        };

        core.persist_seed();
        core.install_rules();
        Ok(core)
    }

    /// Persists the seed, so that generated values stay the same after a restart.
    fn persist_seed(&self) {
        let seed = self.options.seed.to_string();
        let mut txn = self.txn();
        if self.backend.wants_writes() && txn.meta(SEED) != Some(&seed) {
            txn.put_meta(SEED, seed);
        }
    }

    /// Installs the configured fault rules. Rules that were persisted unchanged keep their counters.
    fn install_rules(&self) {
        let configured = self.options.rules();
        let mut txn = self.txn();
        let now = txn.now_ms();
        let before = txn.rules().clone();
        for warning in
            unreachable_rules::warnings(&self.library(), configured.iter().map(|(id, rule)| (id.as_str(), rule)))
        {
            tracing::warn!("{warning}");
        }
        txn.rules().set_profile_rules(configured, now);
        if *txn.rules() != before {
            txn.persist_rules();
            // Delete the counters of removed rules and initialize those of new ones.
            let ids = |rules: &Rules| rules.all().iter().map(|active| active.id.clone()).collect::<Vec<_>>();
            let affected = [ids(&before), ids(txn.rules())].concat();
            affected.iter().for_each(|id| txn.persist_rule_counters(id));
        }
    }

    /// Returns the current schemas. A later reload does not affect the returned value.
    pub(crate) fn library(&self) -> Arc<Library> {
        Arc::clone(&self.library.read().unwrap_or_else(PoisonError::into_inner))
    }

    /// Reloads the schemas, keeping the previous ones on failure.
    pub(crate) fn reload(&self) -> Result<Arc<Library>, EmulatorError> {
        let library = Arc::new(load(&self.source, &self.options)?);
        *self.library.write().unwrap_or_else(PoisonError::into_inner) = Arc::clone(&library);
        Ok(library)
    }

    pub(crate) fn set_port(&self, port: u16) {
        // Only the first port is recorded.
        let _ = self.port.set(port);
    }

    /// Returns the listening port, once it is bound.
    pub(crate) fn port(&self) -> Option<u16> {
        self.port.get().copied()
    }

    pub(crate) fn now(&self) -> SystemTime {
        self.options.clock.now()
    }

    /// Opens a transaction, first processing all requests that are due.
    pub(crate) fn txn(&self) -> Txn<'_> {
        self.begin(None)
    }

    /// Opens a transaction whose reads, writes and faults are recorded for a call.
    pub(crate) fn txn_for<'s>(&'s self, trace: &'s CallTrace) -> Txn<'s> {
        self.begin(Some(trace))
    }

    fn begin<'s>(&'s self, trace: Option<&'s CallTrace>) -> Txn<'s> {
        // Ignore poisoning: the call that panicked has already failed, and there is no better state to use.
        let state = self.state.lock().unwrap_or_else(PoisonError::into_inner);
        Txn::begin(self, state, trace)
    }

    /// Returns a new request ID, reproducible for a given sequence of calls.
    pub(crate) fn next_request_id(&self) -> String {
        let number = self.request_ids.fetch_add(1, Ordering::Relaxed);
        Entropy::new(&["uuid", &self.options.seed.to_string(), &number.to_string()]).uuid()
    }

    /// Looks up a type and checks that it is served and has the handler and a primary identifier.
    pub(crate) fn resource_type(&self, type_name: &str, handler: Handler) -> Result<Arc<ResourceType>, ApiError> {
        let resource = self.library().get(type_name).ok_or_else(|| ApiError::type_not_found(type_name))?;
        let is_served = self.options.switches.unprovisionable == Unprovisionable::Allow || resource.is_provisionable();
        if is_served && resource.has(handler) && !resource.primary_identifier.is_empty() {
            Ok(resource)
        } else {
            Err(ApiError::unsupported_action(type_name, handler.action()))
        }
    }

    /// Builds the stored record of a model. If its unique key holds in this profile, that becomes the last additional identifier.
    pub(crate) fn record(&self, resource: &ResourceType, model: &Value) -> Result<NewResource, String> {
        let mut record = index_keys::from_model(resource, model)?;
        let unique_keys = &self.service_data.unique_keys;
        if (self.options.profile.model_facts.is_some() || unique_keys.holds_always(&resource.name))
            && let Some(key) = unique_keys.digest(resource, model)
        {
            record.additional = record.additional.iter().copied().chain([Some(key)]).collect();
        }
        Ok(record)
    }

    /// Returns the handler rules of a type that the profile enables.
    pub(crate) fn handler_rules(&self, type_name: &str) -> HandlerRules<'_> {
        let rules = self.service_data.handler_rules.get(type_name).into_iter().flatten();
        HandlerRules { rules: rules.filter(|rule| self.is_enabled(rule)).collect(), patterns: &self.patterns }
    }

    /// Returns the removals of a type that its handler ignores or rejects, if the profile has model facts.
    pub(crate) fn removals(&self, type_name: &str) -> &[Removal] {
        if self.options.profile.model_facts.is_some() { self.service_data.removals(type_name) } else { &[] }
    }

    pub(crate) fn is_enabled(&self, rule: &HandlerRule) -> bool {
        rule.always || self.options.profile.model_facts.is_some()
    }

    /// Returns the key of a type's resource table in a scope.
    pub(crate) fn table_key(&self, scope: &Scope, type_name: &str) -> TableKey {
        let region = if self.service_data.is_global(type_name) { "".into() } else { scope.region.clone() };
        TableKey { account: scope.account.clone(), region, type_name: type_name.into() }
    }
}

/// Logs the first few skipped schema files and the number of remaining ones.
fn warn_of_skipped(library: &Library) {
    const MAX_WARNINGS: usize = 10;
    for (file, reason) in library.skipped().iter().take(MAX_WARNINGS) {
        tracing::warn!("{file} was skipped because it is not a resource schema: {reason}");
    }
    let more = library.skipped().len().saturating_sub(MAX_WARNINGS);
    if more > 0 {
        tracing::warn!("{more} more schema files were skipped; `check --schemas` and /_emu/schemas list them");
    }
}

/// Loads the schemas, applying the `linter-keywords` and `strict-schemas` switches.
fn load(source: &SchemaSource, options: &Options) -> Result<Library, EmulatorError> {
    let library = Library::load(source)?.linted(options.switches.linter_keywords);
    if options.switches.strict_schemas {
        let report = report::for_library(&library);
        if !report.is_clean() {
            return Err(EmulatorError::Strict { report });
        }
    }
    warn_of_skipped(&library);
    Ok(library)
}
