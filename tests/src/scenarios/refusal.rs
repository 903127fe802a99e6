//! An error that refuses to delete data, as the simulated users of both kinds of histories read it.

use anyhow::Result;

use crate::harness::sandbox::Sandbox;

const COMMAND: &str = "pulumi config set --path 'aws-native:allowDataLossOnce.";

/// The consent that the error prints. Its digest is opaque, so that no invariant depends on how the provider computes it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Refusal {
    /// A later consent with the same key replaces this one.
    pub(super) key: String,
    pub(super) value: String,
}

impl Refusal {
    pub(super) fn parse(message: &str) -> Option<Self> {
        let (key, rest) = message.split_once(COMMAND)?.1.split_once("' '")?;
        Some(Self { key: key.to_owned(), value: rest.split_once("' --stack ")?.0.to_owned() })
    }

    /// `None` if the call had no id, and so concerns the current resource of its URN.
    pub(super) fn id(&self) -> Option<&str> {
        self.value.rsplit_once('@').map(|(id, _)| id).filter(|id| *id != "inputs")
    }

    /// Runs the printed command.
    pub(super) fn paste(&self, sandbox: &Sandbox) -> Result<()> {
        let path = format!("aws-native:allowDataLossOnce.{}", self.key);
        sandbox.succeed(&["config", "set", "--path", &path, &self.value, "--stack", "dev"]).map(drop)
    }
}

/// Lets every run of the stack delete data without a refusal.
pub(super) fn turn_off(sandbox: &Sandbox) -> Result<()> {
    sandbox.succeed(&["config", "set", "aws-native:protectData", "false", "--stack", "dev"]).map(drop)
}
