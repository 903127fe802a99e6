//! Runs a Python program without the official language plugin.

use tokio::process::Command;

use super::Engine;
use super::process::ChildServer;
use crate::environment;
use crate::error::{Error, Result};
use crate::ir::Runtime;

impl Engine<'_> {
    /// Starts a host for a Python program if the official language plugin is not installed.
    pub(super) async fn inline_host(&self) -> Result<Option<ChildServer>> {
        if self.artifact.manifest.runtime != Runtime::Python || environment::plugin("language", "python").is_some() {
            return Ok(None);
        }

        let python = environment::python();
        let mut command = Command::new(&python);
        command.args(["-c", include_str!("inline_host.py")]).current_dir(&self.workspace.folder);
        ChildServer::start(&mut command).await.map(Some).map_err(|reason| {
            Error::Process(format!(
                "cannot run the program with {}: {reason}; run `pip install pulumi`, or set PULUMI_PYTHON_CMD to the \
                 absolute path of an interpreter that has it",
                python.display()
            ))
        })
    }
}
