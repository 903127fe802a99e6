//! Reads a stack's name, settings and state through the Pulumi CLI, and sets its lock.

use std::collections::BTreeMap;
use std::process::Stdio;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use aws::config::StackSettings;
use aws::config::lock::{self, Setting};
use lifecycle::diagnostics::Pulumi;
use lifecycle::state::secret_if;
use serde::Deserialize;
use tokio::process::Command;
use value::Map;

use super::engine;
use super::state::State;
use crate::classic_settings;

/// The limit for each command. The export of a large stack from a remote backend can take minutes.
const TIMEOUT: Duration = Duration::from_secs(300);

pub(super) struct Stack {
    /// `None` if no stack was named, and the CLI does not tell which one is selected.
    pub(super) name: Option<String>,
    /// `None` outside a project, where only the state can be read.
    pub(super) settings: Option<Result<Settings>>,
    pub(super) state: Result<State>,
}

/// The decrypted settings of a stack, without their namespace.
#[derive(Default)]
pub(super) struct Settings {
    /// `aws-native:*`, as the `args` of Configure.
    pub(super) own: Map,
    /// `aws:*`, which only the classic provider reads, and the keys of `own`.
    pub(super) classic: classic_settings::Settings,
}

/// One entry of `pulumi config --json`.
#[derive(Deserialize)]
struct ConfigEntry {
    value: Option<String>,
    #[serde(default)]
    secret: bool,
}

/// How far a stack is protected against the Go provider.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Lock {
    Unlocked,
    /// The configuration has the lock, but a provider in the state lacks it.
    Pending,
    Locked,
}

impl Stack {
    /// Reads the stack of this name, or the selected one.
    pub(super) async fn read(name: Option<&str>, has_project: bool) -> Self {
        let shown = async {
            if name.is_some() {
                return name.map(str::to_owned);
            }
            // Without `-Q`, the name would select a stack of the user's default organization.
            let printed = pulumi(&["stack", "--show-name", "-Q"], None).await.ok()?;
            Some(String::from_utf8_lossy(&printed).lines().last()?.trim().to_owned()).filter(|name| !name.is_empty())
        };
        let (shown, state) = tokio::join!(shown, export(name));
        let settings = if has_project { Some(settings(name).await) } else { None };
        Self { name: shown, settings, state }
    }

    pub(super) fn settings(&self) -> Option<&Settings> {
        self.settings.as_ref()?.as_ref().ok()
    }

    /// Whether the stack is in a project, and its settings could not be read.
    pub(super) fn has_unreadable_settings(&self) -> bool {
        matches!(self.settings, Some(Err(_)))
    }

    /// The setting of the lock in the configuration, if that was read.
    pub(super) fn configured_lock(&self) -> Option<Setting> {
        Some(Setting::of(self.settings()?.own.get(lock::KEY)))
    }

    /// `None` if a part that decides it was not read. Outside a project only the state decides, as it does for a destroy.
    pub(super) fn lock(&self) -> Option<Lock> {
        let state = self.state.as_ref().ok();
        if self.settings.is_none() {
            let is_locked = state?.is_locked() && !state?.providers_with(Setting::Lock).is_empty();
            return Some(if is_locked { Lock::Locked } else { Lock::Unlocked });
        }
        match self.configured_lock()? {
            Setting::Unset | Setting::Other => Some(Lock::Unlocked),
            Setting::Lock => Some(if state?.is_locked() { Lock::Locked } else { Lock::Pending }),
        }
    }

    /// The value of `protectData`, and whether `allowDataLoss` makes exceptions. `None` if that is unknown.
    pub(super) fn protection(&self) -> Option<(Option<bool>, bool)> {
        Some(self.guard_settings()?.protection())
    }

    pub(super) fn guard_settings(&self) -> Option<StackSettings> {
        StackSettings::read(&self.settings()?.own, None, "").ok()
    }

    /// Formats the commands that a message prints for this stack.
    pub(super) fn commands(&self) -> Pulumi<'_> {
        Pulumi::for_stack(self.name.as_deref())
    }

    pub(super) async fn set_lock(&mut self) -> Result<()> {
        let key = format!("aws-native:{}", lock::KEY);
        pulumi(&["config", "set", "--plaintext", &key, lock::VALUE], self.name.as_deref()).await?;
        if let Some(Ok(settings)) = &mut self.settings {
            settings.own.insert(lock::KEY.to_owned(), lock::VALUE.into());
        }
        Ok(())
    }
}

impl Lock {
    pub(super) fn name(self) -> &'static str {
        match self {
            Self::Unlocked => "unlocked",
            Self::Pending => "pending",
            Self::Locked => "locked",
        }
    }
}

/// Decrypts the state only if it must, because a backend may record that or need a passphrase for it.
async fn export(name: Option<&str>) -> Result<State> {
    let read = async |arguments: &[&str]| {
        State::parse(&pulumi(arguments, name).await?).context("`pulumi stack export` printed unexpected output")
    };
    let state = read(&["stack", "export"]).await?;
    if state.has_encrypted_lock() { read(&["stack", "export", "--show-secrets"]).await } else { Ok(state) }
}

async fn settings(name: Option<&str>) -> Result<Settings> {
    let printed = pulumi(&["config", "--json", "--show-secrets"], name).await?;
    let entries: BTreeMap<String, ConfigEntry> =
        serde_json::from_slice(&printed).ok().context("`pulumi config --json` printed unexpected output")?;

    let mut settings = Settings::default();
    for (key, ConfigEntry { value, secret }) in entries {
        match (key.split_once(':'), value) {
            (Some(("aws-native", key)), Some(value)) => {
                settings.own.insert(key.to_owned(), secret_if(secret, value.into()));
            }
            (Some(("aws", key)), Some(value)) => settings.classic.set_classic(key, value.into(), secret),
            _ => {}
        }
    }
    settings.classic.set_own(&settings.own);
    Ok(settings)
}

/// Runs a command for a stack without any prompt, and returns its output.
async fn pulumi(arguments: &[&str], stack: Option<&str>) -> Result<Vec<u8>> {
    let name = Vec::from_iter(arguments.iter().copied().take_while(|word| !word.starts_with('-'))).join(" ");
    let mut command = Command::from(engine::command());
    command.args(arguments).args(["--non-interactive", "--color=never"]);
    command.args(stack.map(|stack| format!("--stack={stack}")));
    output(command, &name).await
}

async fn output(mut command: Command, name: &str) -> Result<Vec<u8>> {
    let output = tokio::time::timeout(TIMEOUT, command.stdin(Stdio::null()).kill_on_drop(true).output())
        .await
        .ok()
        .with_context(|| format!("`pulumi {name}` did not finish within {} s", TIMEOUT.as_secs()))?
        .context("failed to run `pulumi`; add it to PATH")?;
    ensure!(output.status.success(), "`pulumi {name}` failed: {}", engine::failure(&output.stderr));
    Ok(output.stdout)
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn command_that_hangs_ends_after_five_minutes() {
        let mut command = Command::new("sleep");
        command.arg("1000");
        let error = output(command, "stack export").await.unwrap_err();
        assert_eq!(error.to_string(), "`pulumi stack export` did not finish within 300 s");
    }
}
