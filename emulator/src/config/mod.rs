//! Configuration: start-up options, switches, profiles and per-service data.

mod choices;
mod credentials;
mod deny;
pub(crate) mod function_rule;
pub(crate) mod json_schemas;
pub(crate) mod loopback_url;
mod profile;
mod profile_file;
pub(crate) mod recorded_facts;
pub(crate) mod service_data;
mod switches;
mod values;

use std::net::{IpAddr, Ipv4Addr};
use std::path::PathBuf;

pub use self::choices::{
    Auth, Coerce, Conditional, ConflictReporting, Defaults, Detail, Durability, FirstStatus, Nulls, OnReadOnly,
    References, RetryAfter, Unprovisionable,
};
pub use self::credentials::{Credential, Credentials};
pub use self::deny::Denial;
pub use self::profile::Profile;
pub use self::profile_file::ProfileError;
pub(crate) use self::profile_file::ProfileFile;
pub use self::switches::{SWITCHES, Switch, Switches};
pub use self::values::Throttle;
use crate::clock::Clock;
use crate::config::function_rule::FunctionRule;
use crate::faults::{Action, Rule, RuleId, Throttling};

/// The start-up options of an emulator.
#[derive(Debug, Clone)]
pub struct Options {
    /// The seed for generated values. Defaults to 1.
    pub seed: u64,
    /// Whether a seed stored in the state directory overrides `seed`. Defaults to true, so clear it when setting
    /// `seed` directly.
    pub is_seed_kept: bool,
    /// Latency and fault settings. Defaults to [`Profile::test`].
    pub profile: Profile,
    /// Overrides the profile's duration multiplier; 0 disables waiting.
    pub time_scale: Option<f64>,
    /// The behavior switches. When setting `profile` directly, apply its values with [`Profile::apply`].
    pub switches: Switches,
    /// The account for access keys that do not identify one. Defaults to 123456789012.
    pub account: String,
    /// The region for calls that do not identify one. Defaults to us-east-1.
    pub region: String,
    /// The time source. Defaults to the system clock.
    pub clock: Clock,
    /// The state directory. If `None`, state is in memory only.
    pub state: Option<PathBuf>,
    /// Fault rules in addition to the profile's.
    pub rules: Vec<Rule>,
    /// The size limits of the call log.
    pub log_limit: LogLimit,
    /// The location of the admin endpoints.
    pub admin: AdminAccess,
    /// Preconfigured access keys.
    pub credentials: Credentials,
    /// Lambda function rules. A function without a rule returns null.
    pub functions: Vec<FunctionRule>,
    /// The TLS certificate and key. If `None`, the emulator serves plain HTTP.
    pub tls: Option<TlsFiles>,
    /// The bearer token that admin endpoints other than health checks require, if any.
    pub admin_token: Option<String>,
    /// Whether admin endpoints return write-only values unmasked. Snapshots and the in-process API always do.
    pub secrets_shown: bool,
    /// The address to listen on. Defaults to 127.0.0.1. A non-loopback address requires an admin token or disabled
    /// admin endpoints.
    pub listen: IpAddr,
}

/// The PEM files for serving TLS.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TlsFiles {
    /// The certificate chain.
    pub certificate: PathBuf,
    /// The private key.
    pub key: PathBuf,
}

impl Options {
    /// Parses a region name.
    ///
    /// # Errors
    ///
    /// Fails if the name is malformed.
    pub fn read_region(text: &str) -> Result<String, String> {
        values::region(text)
    }

    pub(crate) fn time_scale(&self) -> f64 {
        self.time_scale.unwrap_or(self.profile.time_scale)
    }

    /// Returns the initial fault rules from the profile, the options and the `throttle` switch.
    pub(crate) fn rules(&self) -> Vec<(RuleId, Rule)> {
        let with_id = |(index, rule): (usize, &Rule)| {
            let id = rule.id.clone().unwrap_or_else(|| format!("{}-{}", self.profile.name, index + 1));
            (RuleId::new(&id), rule.clone())
        };
        let mut rules: Vec<(RuleId, Rule)> = self.profile.rules.iter().enumerate().map(with_id).collect();
        let from_options = self.rules.iter().enumerate().map(|(index, rule)| {
            let id = rule.id.clone().unwrap_or_else(|| format!("option-{}", index + 1));
            (RuleId::new(&id), rule.clone())
        });
        rules.extend(from_options);
        if let Some(Throttle { rate, burst }) = self.switches.throttle {
            let throttling = Throttling { rate: Some(rate), burst: Some(burst), ..Throttling::default() };
            rules.push((RuleId::new("throttle"), Rule::new(Action::Throttle(throttling))));
        }
        rules
    }

    pub(crate) fn durability(&self) -> Durability {
        let profile_default = if self.profile.name == "test" { Durability::Os } else { Durability::Fsync };
        self.switches.durability.unwrap_or(profile_default)
    }
}

impl Default for Options {
    fn default() -> Options {
        Options {
            seed: 1,
            is_seed_kept: true,
            profile: Profile::default(),
            time_scale: None,
            switches: Switches::default(),
            account: "123456789012".to_owned(),
            region: "us-east-1".to_owned(),
            clock: Clock::system(),
            state: None,
            rules: Vec::new(),
            log_limit: LogLimit::default(),
            admin: AdminAccess::default(),
            credentials: Credentials::default(),
            functions: Vec::new(),
            tls: None,
            admin_token: None,
            secrets_shown: false,
            listen: IpAddr::V4(Ipv4Addr::LOCALHOST),
        }
    }
}

/// The size limits of the call log. The oldest entries are dropped first.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct LogLimit {
    /// The maximum number of entries. Defaults to 100,000.
    pub entries: usize,
    /// The maximum total size. Defaults to 64 MiB.
    pub bytes: usize,
}

impl Default for LogLimit {
    fn default() -> LogLimit {
        LogLimit { entries: 100_000, bytes: 64 << 20 }
    }
}

/// The location of the admin endpoints.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
#[non_exhaustive]
pub enum AdminAccess {
    /// On the main port.
    #[default]
    SamePort,
    /// On a separate port; 0 picks a free one.
    Port(u16),
    /// Disabled.
    Off,
}
