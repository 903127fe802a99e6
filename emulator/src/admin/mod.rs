//! The in-process admin API, with which tests inspect state, introduce drift and inject faults.
//!
//! The HTTP endpoints under `/_emu` call the same methods.

mod configurations;
mod drift;
mod exports;
mod functions;
mod resources;
mod rules;
mod schemas;
mod snapshot;
mod stacks;
mod validate_snapshot;
mod view;

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, SystemTime};

use serde_json::Value;

pub use self::drift::{DriftChange, ResourceLocation};
pub use self::rules::{RequestAction, RuleView};
pub use self::snapshot::Imported;
pub use self::view::{CallFilter, CallView, Check, RequestFilter, RequestView, ResourceFilter, ResourceView};
use crate::api::scope::Scope;
use crate::clock::from_unix_millis;
use crate::engine::bus::Subscription;
use crate::engine::core::Core;
use crate::engine::lifecycle::event::event;
use crate::engine::metrics::Gauge;
use crate::engine::store::Status;
use crate::engine::store::state::CLOCK;
use crate::model::synthesize::context::Context;
use crate::model::synthesize::sample::Size;

/// A handle for inspecting and modifying a running emulator. Clones refer to the same emulator.
#[derive(Clone)]
pub struct Admin {
    core: Arc<Core>,
    /// Whether write-only values are masked in resource views and log entries. Snapshots are never masked.
    masks_secrets: bool,
}

impl std::fmt::Debug for Admin {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Admin")
    }
}

/// An error from the admin API.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum AdminError {
    /// The requested item does not exist.
    #[error("{what} not found")]
    NotFound {
        /// A description of the item.
        what: String,
    },
    /// The input is invalid.
    #[error("{reason}")]
    Invalid {
        /// The error message.
        reason: String,
    },
    /// Every attempt lost a race with a concurrent change.
    #[error("{what} was modified concurrently; try again")]
    Conflict {
        /// A description of the item.
        what: String,
    },
    /// The name or identifier is already in use.
    #[error("{reason}")]
    Taken {
        /// The error message.
        reason: String,
    },
    /// The input is valid, but the operation cannot be performed.
    #[error("{reason}")]
    Impossible {
        /// The error message.
        reason: String,
    },
}

impl AdminError {
    /// Returns the HTTP status that admin endpoints use for this error.
    pub fn status(&self) -> u16 {
        match self {
            AdminError::NotFound { .. } => 404,
            AdminError::Invalid { .. } => 400,
            AdminError::Conflict { .. } | AdminError::Taken { .. } => 409,
            AdminError::Impossible { .. } => 422,
        }
    }
}

impl Admin {
    pub(crate) fn new(core: Arc<Core>) -> Admin {
        Admin { core, masks_secrets: false }
    }

    /// Creates a handle for the HTTP endpoints, with `masks_secrets` on unless `--show-secrets` is set.
    pub(crate) fn for_http(core: Arc<Core>) -> Admin {
        Admin { masks_secrets: !core.options.secrets_shown, core }
    }

    fn unmasked(&self) -> Admin {
        Admin { core: Arc::clone(&self.core), masks_secrets: false }
    }

    /// Returns the matching accepted requests, oldest first.
    pub fn requests(&self, filter: &RequestFilter) -> Vec<RequestView> {
        let txn = self.core.txn();
        let is_selected = |status: &str, type_name: &str| {
            filter.status.as_ref().is_none_or(|expected| expected == status)
                && filter.type_name.as_ref().is_none_or(|expected| expected == type_name)
        };
        let matching = txn.requests().filter(|request| is_selected(request.status.name(), &request.table.type_name));
        matching.map(|request| self.request_view(request, txn.now())).collect()
    }

    fn request_view(&self, request: &crate::engine::store::Request, now: SystemTime) -> RequestView {
        RequestView {
            token: request.token,
            account: request.scope.account.to_string(),
            region: request.scope.region.to_string(),
            accepted: from_unix_millis(request.accepted),
            event: event(request, now, &self.core.options.switches),
            plan: serde_json::to_value(&request.plan).unwrap_or_default(),
            side_effects: if request.status == Status::Success {
                request.plan.side_effects.clone()
            } else {
                Vec::new()
            },
        }
    }

    /// Returns the matching entries of the log of Cloud Control calls, oldest first.
    pub fn log(&self, filter: &CallFilter) -> Vec<CallView> {
        let entries = self.core.log.since(filter.since).into_iter().filter(|entry| {
            filter.operation.as_ref().is_none_or(|operation| **operation == *entry.operation)
                && filter.type_name.as_ref().is_none_or(|expected| entry.type_name().as_ref() == Some(expected))
        });
        let library = self.core.library();
        let library = self.masks_secrets.then_some(&*library);
        entries.map(|entry| CallView { id: entry.id, status: entry.status, entry: entry.to_json(library) }).collect()
    }

    /// Clears the call log.
    pub fn clear_log(&self) {
        self.core.log.clear();
    }

    /// Advances the clock.
    pub fn advance(&self, by: Duration) {
        self.core.options.clock.advance(by);
        // Opening a transaction processes the requests that are now due, which notifies subscribers.
        let mut txn = self.core.txn();
        let offset = self.core.options.clock.state().offset;
        txn.put_meta(CLOCK, crate::clock::millis(offset).to_string());
    }

    /// Generates a valid desired state for a type.
    ///
    /// # Errors
    ///
    /// [`AdminError::NotFound`] for an unknown type; [`AdminError::Impossible`] if no valid state is found.
    pub fn generate(&self, type_name: &str, size: Size) -> Result<Value, AdminError> {
        let core = &self.core;
        let resource =
            core.library().get(type_name).ok_or_else(|| AdminError::NotFound { what: format!("type {type_name}") })?;
        let scope = Scope::new(core.options.account.clone(), core.options.region.clone());
        let context =
            Context::new(&core.service_data, &scope, type_name, (core.options.seed, &Value::Null, 0), core.now());
        let mut desired = crate::model::synthesize::sample::sample(&resource, &core.patterns, &context, size)
            .ok_or_else(|| AdminError::Impossible {
                reason: format!("failed to generate a valid desired state for {type_name}"),
            })?;
        core.handler_rules(type_name).make_creatable(&mut desired);
        Ok(desired)
    }

    /// Returns the handler names of a type, such as `CREATE`; empty for an unknown type.
    pub fn handlers(&self, type_name: &str) -> Vec<&'static str> {
        self.core.library().get(type_name).map(|resource| resource.handler_names()).unwrap_or_default()
    }

    /// Returns the metrics in the Prometheus text format.
    pub fn metrics(&self) -> String {
        let (mut requests, mut resources) = (BTreeMap::<&str, u64>::new(), 0);
        {
            let txn = self.core.txn();
            txn.requests().for_each(|request| *requests.entry(request.status.name()).or_default() += 1);
            resources += txn.tables().map(|(_, table)| table.count()).sum::<usize>();
        }
        let patterns = &self.core.patterns;
        let mut gauges: Vec<Gauge<'_>> = requests
            .into_iter()
            .map(|(status, count)| ("emulator_requests", vec![("status", status)], count as f64))
            .collect();
        gauges.push(("emulator_resources", Vec::new(), resources as f64));
        gauges.push(("emulator_log_bytes", Vec::new(), self.core.log.bytes() as f64));
        gauges.push(("emulator_patterns_skipped", Vec::new(), patterns.skipped().len() as f64));
        let (commits, took) = self.core.backend.commits();
        let counters: [Gauge<'_>; 3] = [
            ("emulator_patterns_aborted_total", Vec::new(), patterns.aborted() as f64),
            ("emulator_commits_total", Vec::new(), commits as f64),
            ("emulator_commit_seconds_total", Vec::new(), took.as_secs_f64()),
        ];
        self.core.metrics.render(&gauges, &counters)
    }

    /// Subscribes to future changes; [`Change`](crate::Change) says which are published.
    pub fn subscribe(&self) -> Subscription {
        self.core.bus.subscribe()
    }
}
