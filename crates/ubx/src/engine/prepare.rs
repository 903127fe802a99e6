//! The steps before a run's main command: first the checks, then the writes that the command depends on.

use super::process::ChildServer;
use super::{Action, CREATE_STACK, Engine, EventSink, tags};
use crate::artifact::{SECRETS_FILE, SECRETS_KEY, Settings};
use crate::error::{Error, Result};
use crate::report::engine_event::EngineEvent;
use crate::stack::Stack;
use crate::store::encryption;
use crate::{environment, owner};

/// A run that has passed its checks.
pub(super) struct Prepared {
    /// The stack before the run. It is empty if the run created it.
    pub stack: Stack,
    /// The URNs of the targets. Without any, the run covers the whole stack.
    pub targets: Vec<String>,
    /// The reason why the run must not refresh.
    pub unsafe_refresh: Option<String>,
    /// Dropping the host kills it, so it must outlive the command.
    host: Option<ChildServer>,
    /// The artifact's decrypted secrets, as JSON.
    secrets: Option<Vec<u8>>,
    /// The arguments of each `stack tag` command that an Apply needs.
    tag_changes: Vec<Vec<String>>,
}

impl Prepared {
    /// Returns the flags of `pulumi preview` and `pulumi up` that select the language host and the targets.
    pub(super) fn flags(&self) -> Vec<String> {
        let mut flags = Vec::new();
        if let Some(host) = &self.host {
            flags.extend(["--client".to_owned(), host.address.clone()]);
        }
        for urn in &self.targets {
            // A refresh rejects a literal target that is not in the state yet. This pattern matches only its URN.
            flags.extend(["--target".to_owned(), format!("*{urn}")]);
        }
        flags
    }
}

impl Engine<'_> {
    /// Checks a run, creates the stack if `stack` is `None`, and reports the warnings.
    ///
    /// Every check that can reject the run comes before the first write to the backend.
    pub(super) async fn prepare(
        &self,
        action: Action,
        stack: Option<Stack>,
        targets: &[String],
        sink: EventSink<'_>,
    ) -> Result<Prepared> {
        let manifest = &self.artifact.manifest;
        let exists = stack.is_some();
        if !exists && action == Action::Destroy {
            let backend = self.workspace.backend.connection.url.clone();
            return Err(Error::MissingStack { stack: manifest.stack.clone(), backend });
        }

        let stack = stack.unwrap_or_default();
        let claim = owner::claim(stack.owner(), manifest)?;
        let targets = manifest.resolve_targets(targets, stack.state.urns())?;

        // The settings that select a provider's account and region may be secrets.
        let secrets = self.decrypt_secrets(action)?;
        let secret_values = parse_secrets(secrets.as_deref())?;
        let locations = self.check_locations(action, &stack, &secret_values).await?;

        let host = if action == Action::Destroy { None } else { self.inline_host().await? };
        let tag_changes =
            if action == Action::Apply { tags::changes(&stack.tags, claim.tags, locations.tags) } else { Vec::new() };

        if !exists {
            self.locking(&CREATE_STACK, sink).await?;
        } else if stack.state.pending_creates().next().is_some() || !tag_changes.is_empty() {
            // Pending creates may belong to an engine that is still running, and a rejected run must not change tags.
            self.check_access(sink).await?;
        }
        if action != Action::Destroy {
            self.check_pending_creates(&stack)?;
        }

        for warning in claim.warning.into_iter().chain(self.warnings(action, &stack)) {
            sink(EngineEvent::warning(warning));
        }
        Ok(Prepared { stack, targets, unsafe_refresh: locations.unsafe_refresh, host, secrets, tag_changes })
    }

    /// Passes the artifact's secrets to the program, through the stack's configuration.
    pub(super) async fn write_secrets(&self, prepared: &Prepared) -> Result<()> {
        if let Some(secrets) = &prepared.secrets {
            // Other users can read a command line, so the value goes through stdin.
            self.output(&["config", "set", "--secret", SECRETS_KEY], secrets).await?;
        }
        Ok(())
    }

    /// Writes the records that later runs need even if this Apply is killed.
    pub(super) async fn begin_apply(&self, prepared: &Prepared) -> Result<()> {
        self.workspace.backend.remember()?;
        self.write_tags(&prepared.tag_changes).await?;
        self.mark_deployment()
    }

    /// Returns `None` if the artifact has no secrets, and for Destroy, which does not run the program.
    fn decrypt_secrets(&self, action: Action) -> Result<Option<Vec<u8>>> {
        if action == Action::Destroy {
            return Ok(None);
        }

        let Some(encrypted) = self.artifact.files.get(SECRETS_FILE) else { return Ok(None) };
        let passphrase = environment::passphrase()?;
        let json = encryption::decrypt(&passphrase, encrypted).ok_or(Error::WrongPassphrase("the artifact"))?;
        Ok(Some(json))
    }

    /// Returns the warnings that are known before the run. Pending creates must be those of an unlocked stack.
    fn warnings(&self, action: Action, stack: &Stack) -> Vec<String> {
        let mut warnings = Vec::from_iter(self.workspace.backend.warning.clone());
        if action != Action::Destroy {
            warnings.extend(self.artifact.manifest.warnings.iter().cloned());
        }

        // With `--refresh`, the engine does not report these itself.
        let outcome = match action {
            Action::Destroy => "Destroy cannot delete what the state lacks",
            _ => "the provider resumes that request if it has a record of it and the IR still has the resource",
        };
        warnings.extend(stack.state.pending_creates().map(|urn| {
            let (name, token) = (urn.name(), urn.type_token());
            let advice = format!("check for a resource of type {token} outside the stack");
            format!("{name}: an earlier run was killed during its create; {outcome}; {advice}")
        }));
        warnings
    }
}

/// The error omits the parser's message, which could quote a secret.
fn parse_secrets(json: Option<&[u8]>) -> Result<Settings> {
    let Some(json) = json else { return Ok(Settings::new()) };
    serde_json::from_slice(json)
        .map_err(|_| Error::invalid("the artifact", "its secrets are damaged; run Compile again"))
}

#[cfg(test)]
mod tests {
    use super::parse_secrets;

    #[test]
    fn damaged_secrets_are_rejected_without_being_quoted() {
        assert!(parse_secrets(None).unwrap().is_empty());
        assert_eq!(parse_secrets(Some(br#"{"s0": "fake-password"}"#)).unwrap()["s0"], "fake-password");

        let error = parse_secrets(Some(br#""fake-password""#)).unwrap_err().to_string();
        assert!(error.contains("its secrets are damaged") && !error.contains("fake-password"), "{error}");
    }
}
