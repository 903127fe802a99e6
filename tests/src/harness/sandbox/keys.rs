//! A stand-in for Vault's transit engine, as the secrets provider of test stacks.
//!
//! With a passphrase, every command first derives a key, which takes a third of its CPU time. Secrets are encrypted
//! either way: only the stack's data key goes to this service, which returns it as it is.

use std::sync::OnceLock;

use anyhow::Result;
use serde_json::{Value as Json, json};

use super::Sandbox;
use crate::harness::endpoint::{Endpoint, Reply};

/// The arguments that create the stack `dev` with this service.
pub(crate) const INIT: [&str; 4] = ["stack", "init", "dev", "--secrets-provider=hashivault://tests"];

impl Sandbox {
    /// Creates the stack `dev`, whose commands are faster than those of a stack with a passphrase.
    pub fn init_stack(&self) -> Result<()> {
        self.succeed(&INIT).map(drop)
    }
}

/// The address of the service, which all sandboxes of a process share.
pub(super) fn url() -> Result<String> {
    static SERVICE: OnceLock<Endpoint> = OnceLock::new();
    if let Some(service) = SERVICE.get() {
        return Ok(service.url().to_owned());
    }
    let service = Endpoint::scripted(|_, body| {
        let request: Json = body.parse().unwrap_or_default();
        let data = json!({"ciphertext": request["plaintext"], "plaintext": request["ciphertext"]});
        Reply::Says(200, "application/json", json!({"data": data}).to_string())
    })?;
    Ok(SERVICE.get_or_init(|| service).url().to_owned())
}
