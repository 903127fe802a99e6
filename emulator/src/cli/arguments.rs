//! Server flags and their environment variables. Switches are added by `flags`.

use std::path::{Path, PathBuf};

use clap::Args;
use emulator::{AdminAccess, LogLimit, Options, Profile};
use tracing_subscriber::EnvFilter;

use crate::cli::flags::SwitchFlags;

#[derive(Debug, Args)]
pub(super) struct Serve {
    /// A YAML file of flag values (`page-size: 3`). Flags and environment variables take precedence.
    #[arg(long, value_name = "FILE", env = "CLOUDCONTROL_EMULATOR_CONFIG")]
    pub(super) config: Option<PathBuf>,
    /// The port to listen on; 0 picks a free one.
    #[arg(long, default_value_t = 0, env = "CLOUDCONTROL_EMULATOR_PORT")]
    pub(super) port: u16,
    /// Schema sources: a directory, .zip archive, .json file, bundle or `embedded` (the default). Types in later
    /// sources override earlier ones.
    #[arg(long, value_name = "DIR|ZIP", env = "CLOUDCONTROL_EMULATOR_SCHEMAS", value_delimiter = ',')]
    pub(super) schemas: Vec<PathBuf>,
    /// The seed for generated values; the same seed and requests produce the same ids [default: the seed stored in
    /// --state, otherwise 1].
    #[arg(long, env = "CLOUDCONTROL_EMULATOR_SEED")]
    pub(super) seed: Option<u64>,
    /// Persists state in this directory, creating it if needed [default: in memory only].
    #[arg(long, value_name = "DIR", env = "CLOUDCONTROL_EMULATOR_STATE")]
    pub(super) state: Option<PathBuf>,
    /// Writes the JSON ready line to this file atomically after start-up, and removes the file on shutdown.
    #[arg(long, value_name = "FILE", env = "CLOUDCONTROL_EMULATOR_READY_FILE")]
    pub(super) ready_file: Option<PathBuf>,
    /// Latency and fault settings: test, fast, realistic, chaos, or a profile file.
    #[arg(long, value_name = "NAME|FILE", default_value = "test", env = "CLOUDCONTROL_EMULATOR_PROFILE",
        value_parser = profile)]
    pub(super) profile: Profile,
    /// Overrides the profile's duration multiplier; 0 disables waiting.
    #[arg(long, value_name = "FACTOR", env = "CLOUDCONTROL_EMULATOR_TIME_SCALE", allow_negative_numbers = true,
        value_parser = Profile::read_time_scale)]
    pub(super) time_scale: Option<f64>,
    /// The account for calls whose access key is not an account ID.
    #[arg(long, default_value = "123456789012", env = "CLOUDCONTROL_EMULATOR_DEFAULT_ACCOUNT", value_parser = account)]
    pub(super) default_account: String,
    /// The region for unsigned calls.
    #[arg(long, default_value = "us-east-1", env = "CLOUDCONTROL_EMULATOR_DEFAULT_REGION", value_parser = region)]
    pub(super) default_region: String,
    /// The address to listen on. A non-loopback address requires --admin-token or --admin off.
    #[arg(long, value_name = "ADDRESS", default_value = "127.0.0.1", env = "CLOUDCONTROL_EMULATOR_LISTEN")]
    pub(super) listen: std::net::IpAddr,
    /// Serves /_emu and /metrics on the main port (on), on a separate port (0 picks a free one), or not at all (off).
    #[arg(long, value_name = "on|off|PORT", default_value = "on", env = "CLOUDCONTROL_EMULATOR_ADMIN", value_parser = admin)]
    pub(super) admin: AdminAccess,
    /// The bearer token that admin endpoints require.
    #[arg(long, value_name = "TOKEN", env = "CLOUDCONTROL_EMULATOR_ADMIN_TOKEN", hide_env_values = true)]
    pub(super) admin_token: Option<String>,
    /// Disables the masking of write-only values in admin responses.
    #[arg(long, env = "CLOUDCONTROL_EMULATOR_SHOW_SECRETS")]
    pub(super) show_secrets: bool,
    /// The maximum size of the call log; the oldest entries are dropped first.
    #[arg(long, value_name = "BYTES", default_value_t = LogLimit::default().bytes, env = "CLOUDCONTROL_EMULATOR_LOG_LIMIT")]
    pub(super) log_limit: usize,
    /// Prints the ready line as JSON even on a terminal.
    #[arg(long, env = "CLOUDCONTROL_EMULATOR_JSON")]
    pub(super) json: bool,
    /// A tracing filter for the log on stderr.
    #[arg(long, default_value = "warn", env = "CLOUDCONTROL_EMULATOR_LOG", value_parser = log)]
    pub(super) log: LogFilter,
    /// A YAML file of access keys, each as KEY: { account: "111111111111", secret: … }.
    #[arg(long, value_name = "FILE", env = "CLOUDCONTROL_EMULATOR_CREDENTIALS")]
    pub(super) credentials: Option<PathBuf>,
    /// Serves TLS with this PEM certificate; requires --tls-key.
    #[arg(long, value_name = "FILE", env = "CLOUDCONTROL_EMULATOR_TLS_CERT")]
    pub(super) tls_cert: Option<PathBuf>,
    /// The PEM private key for --tls-cert.
    #[arg(long, value_name = "FILE", env = "CLOUDCONTROL_EMULATOR_TLS_KEY")]
    pub(super) tls_key: Option<PathBuf>,
    #[command(flatten)]
    pub(super) switches: SwitchFlags,
}

fn account(text: &str) -> Result<String, String> {
    let is_account = text.len() == 12 && text.bytes().all(|byte| byte.is_ascii_digit());
    if is_account { Ok(text.to_owned()) } else { Err("expected a 12-digit account ID".to_owned()) }
}

fn region(text: &str) -> Result<String, String> {
    Options::read_region(text)
}

/// A validated tracing filter.
#[derive(Debug, Clone)]
pub(super) struct LogFilter(String);

impl From<LogFilter> for EnvFilter {
    fn from(filter: LogFilter) -> EnvFilter {
        EnvFilter::new(filter.0)
    }
}

fn log(text: &str) -> Result<LogFilter, String> {
    let invalid =
        |reason: String| format!("{reason}; expected a level (error, warn, info, debug, trace, off) or MODULE=LEVEL,…");
    EnvFilter::try_new(text).map_err(|error| invalid(error.to_string()))?;
    Ok(LogFilter(text.to_owned()))
}

fn admin(text: &str) -> Result<AdminAccess, String> {
    match text {
        "on" => Ok(AdminAccess::SamePort),
        "off" => Ok(AdminAccess::Off),
        port => port.parse().map(AdminAccess::Port).map_err(|_| "expected on, off or a port".to_owned()),
    }
}

/// Resolves a built-in profile name or reads a profile file.
fn profile(text: &str) -> Result<Profile, String> {
    if let Some(profile) = Profile::named(text) {
        return Ok(profile);
    }
    let path = Path::new(text);
    if !path.exists() && path.extension().is_none() && path.components().count() == 1 {
        return Err(format!("no such profile or file; the built-in profiles are {}", Profile::NAMES.join(", ")));
    }
    Profile::read(path).map_err(|error| error.to_string())
}
