//! Configures and starts an emulator.

use std::net::SocketAddr;
use std::sync::Arc;

use tokio::sync::oneshot;

use super::{Emulator, serve};
use crate::admin::Admin;
use crate::clock::Clock;
use crate::config::function_rule::FunctionRule;
use crate::config::{AdminAccess, Auth, Options, Profile};
use crate::engine::core::Core;
use crate::error::EmulatorError;
use crate::faults::Rule;
use crate::schema::library::SchemaSource;
use crate::server::listener::Listener;
use crate::server::tls;

/// Workers need a large stack because documents and schemas can nest 128 levels deep.
const WORKER_STACK_BYTES: usize = 16 << 20;

/// A builder for [`Emulator`].
#[derive(Debug, Default)]
pub struct EmulatorBuilder {
    schemas: SchemaSource,
    options: Options,
    port: u16,
    /// A configuration error to report at start-up.
    problem: Option<String>,
}

impl EmulatorBuilder {
    /// Sets the schema source. Defaults to the embedded schemas.
    pub fn schemas(mut self, schemas: SchemaSource) -> EmulatorBuilder {
        self.schemas = schemas;
        self
    }

    /// Replaces all options, including those set by earlier calls. The schema source and the port are not options.
    pub fn options(mut self, options: Options) -> EmulatorBuilder {
        self.options = options;
        self
    }

    /// Sets the seed for generated values. Defaults to the profile's seed, then the state directory's, then 1.
    pub fn seed(mut self, seed: u64) -> EmulatorBuilder {
        self.options.seed = seed;
        self.options.is_seed_kept = false;
        self
    }

    /// Sets the profile and applies its switches, and its seed unless one is already set. An invalid switch is reported
    /// at start-up.
    pub fn profile(mut self, profile: Profile) -> EmulatorBuilder {
        self.problem = profile.apply(&mut self.options.switches).err();
        if let Some(seed) = profile.seed.filter(|_| self.options.is_seed_kept) {
            self.options.seed = seed;
            self.options.is_seed_kept = false;
        }
        self.options.profile = profile;
        self
    }

    /// Adds a fault rule.
    pub fn rule(mut self, rule: Rule) -> EmulatorBuilder {
        self.options.rules.push(rule);
        self
    }

    /// Sets the time source. Defaults to the system clock.
    pub fn clock(mut self, clock: Clock) -> EmulatorBuilder {
        self.options.clock = clock;
        self
    }

    /// Adds Lambda function rules.
    pub fn functions(mut self, rules: impl IntoIterator<Item = FunctionRule>) -> EmulatorBuilder {
        self.options.functions.extend(rules);
        self
    }

    /// Persists state in a directory, creating it if needed.
    pub fn state(mut self, folder: impl Into<std::path::PathBuf>) -> EmulatorBuilder {
        self.options.state = Some(folder.into());
        self
    }

    /// Sets the port. The default, 0, picks a free one.
    pub fn port(mut self, port: u16) -> EmulatorBuilder {
        self.port = port;
        self
    }

    /// Starts the emulator and returns once it accepts connections.
    ///
    /// # Errors
    ///
    /// [`EmulatorError`] if the options are invalid, the schemas or state are unreadable, or the server cannot start.
    pub async fn start(self) -> Result<Emulator, EmulatorError> {
        self.start_blocking()
    }

    /// Like [`EmulatorBuilder::start`], for callers without an async runtime.
    ///
    /// # Errors
    ///
    /// See `start`.
    pub fn start_blocking(self) -> Result<Emulator, EmulatorError> {
        if let Some(reason) = self.problem {
            return Err(EmulatorError::Options { reason });
        }
        let functions = self.options.functions.iter().chain(&self.options.profile.functions);
        let invalid = functions.filter_map(|rule| Some((&rule.name, rule.check().err()?))).next();
        if let Some((name, reason)) = invalid {
            return Err(EmulatorError::Options { reason: format!("the rule for function {name:?}: {reason}") });
        }
        for (name, rule) in self.options.rules() {
            rule.check()
                .map_err(|reason| EmulatorError::Options { reason: format!("rule {}: {reason}", name.as_str()) })?;
        }
        if self.options.switches.auth == Auth::Verify && self.options.credentials.is_empty() {
            let reason = "auth=verify requires secret keys: pass --credentials FILE".to_owned();
            return Err(EmulatorError::Options { reason });
        }

        let tls = self.options.tls.as_ref().map(tls::acceptor).transpose()?;
        let scheme = if tls.is_some() { "https" } else { "http" };

        check_access(&self.options)?;
        Options::read_region(&self.options.region).map_err(|reason| EmulatorError::Options { reason })?;
        let (region, regions) = (&self.options.region, &self.options.switches.regions);
        if !regions.is_empty() && !regions.contains(region) {
            let regions = regions.join(", ");
            tracing::warn!(
                "unsigned calls will be rejected: the default region {region} is not among the enabled regions ({regions})"
            );
        }

        let (listen, access) = (self.options.listen, self.options.admin);
        let core = Arc::new(Core::new(&self.schemas, self.options)?);
        let type_count = core.library().type_names().count();
        let admin = Admin::new(Arc::clone(&core));

        let (listener, address) = bind(SocketAddr::from((listen, self.port)))?;
        let admin_listener = match access {
            AdminAccess::Port(port) => Some(bind(SocketAddr::from((listen, port)))?),
            AdminAccess::SamePort | AdminAccess::Off => None,
        };
        core.set_port(address.port());
        let admin_address = admin_listener.as_ref().map(|(_, address)| *address);

        let runtime = tokio::runtime::Builder::new_multi_thread()
            .worker_threads(2)
            .thread_name("emulator")
            .thread_stack_size(WORKER_STACK_BYTES)
            .enable_all()
            .build()
            .map_err(|source| EmulatorError::Runtime { source })?;
        let (listener, admin_listener) = {
            let _runtime_context = runtime.enter();
            let into_async = |listener, address| -> Result<Listener, EmulatorError> {
                let listener = tokio::net::TcpListener::from_std(listener)
                    .map_err(|source| EmulatorError::Bind { address, source })?;
                Ok(Listener { listener, tls: tls.clone() })
            };
            let admin = admin_listener.map(|(listener, address)| into_async(listener, address)).transpose()?;
            (into_async(listener, address)?, admin)
        };

        let (stop, stopped) = oneshot::channel();
        let server = std::thread::Builder::new()
            .name("emulator-server".to_owned())
            .spawn(move || {
                serve::run(runtime, listener, admin_listener, &core, stopped);
                core.backend.close().map_err(|error| {
                    tracing::error!(%error, "failed to close the state directory");
                    error.to_string()
                })
            })
            .map_err(|source| EmulatorError::Runtime { source })?;
        Ok(Emulator { address, scheme, admin_address, admin, type_count, stop: Some(stop), server: Some(server) })
    }
}

fn bind(address: SocketAddr) -> Result<(std::net::TcpListener, SocketAddr), EmulatorError> {
    let bind_error = |source| EmulatorError::Bind { address, source };
    let listener = std::net::TcpListener::bind(address).map_err(bind_error)?;
    listener.set_nonblocking(true).map_err(bind_error)?;
    let address = listener.local_addr().map_err(bind_error)?;
    Ok((listener, address))
}

/// Requires a token if other machines can reach the admin endpoints, which expose all state. Rejects an empty token.
fn check_access(options: &Options) -> Result<(), EmulatorError> {
    if options.admin_token.as_ref().is_some_and(|token| token.trim().is_empty()) {
        let reason = "the admin token is empty: set a non-empty token or omit it".to_owned();
        return Err(EmulatorError::Options { reason });
    }
    let is_safe = options.listen.is_loopback() || options.admin == AdminAccess::Off || options.admin_token.is_some();
    if is_safe {
        return Ok(());
    }
    let reason = format!(
        "listening on {} lets other machines use the admin endpoints: set a token or disable them (--admin-token \
         TOKEN or --admin off)",
        options.listen
    );
    Err(EmulatorError::Options { reason })
}
