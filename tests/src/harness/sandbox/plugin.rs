//! Installs the provider and converter plugins into a sandbox.

use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result, ensure};

use super::Sandbox;
use crate::harness::binaries;

impl Sandbox {
    /// Makes `binary` the only plugin, under `version`.
    pub fn use_plugin(&self, version: &str, binary: &Path) -> Result<()> {
        let plugins = self.home().join("plugins");
        if plugins.exists() {
            std::fs::remove_dir_all(&plugins)?;
        }
        self.link_plugin("resource-aws-native", version, binary)
    }

    /// Adds `binary` as the plugin of another version.
    pub fn add_plugin(&self, version: &str, binary: &Path) -> Result<()> {
        self.link_plugin("resource-aws-native", version, binary)
    }

    /// Adds the freshly built CloudFormation converter to the plugins.
    pub fn add_converter(&self) -> Result<()> {
        let binary = binaries::built("pulumi-converter-cloudformation")?;
        self.link_plugin("converter-cloudformation", env!("CARGO_PKG_VERSION"), &binary)
    }

    /// `name` starts with the kind of the plugin.
    fn link_plugin(&self, name: &str, version: &str, binary: &Path) -> Result<()> {
        let folder = self.home().join(format!("plugins/{name}-v{version}"));
        std::fs::create_dir_all(&folder)?;
        let binary = binary.canonicalize().with_context(|| format!("looking for {}", binary.display()))?;
        let plugin = folder.join(format!("pulumi-{name}{}", std::env::consts::EXE_SUFFIX));
        #[cfg(unix)]
        std::os::unix::fs::symlink(binary, plugin).context("linking the plugin")?;
        // Creating a symlink on Windows requires a privilege.
        #[cfg(not(unix))]
        std::fs::copy(binary, plugin).context("copying the plugin")?;
        Ok(())
    }

    /// Installs the freshly built plugin from its archive, as users do.
    pub(super) fn install_plugin(&self) -> Result<()> {
        let version = env!("CARGO_PKG_VERSION");
        let binary = binaries::built("pulumi-resource-aws-native")?;
        let pack = binaries::repository().join("scripts/pack.sh");
        let output = Command::new(pack).arg(&binary).arg(version).arg(self.folder.path()).output()?;
        ensure!(output.status.success(), "packing the plugin failed: {}", String::from_utf8_lossy(&output.stderr));
        let printed = String::from_utf8_lossy(&output.stdout);
        let archive = printed.trim();
        self.succeed(&["plugin", "install", "resource", "aws-native", version, "--file", archive])?;
        Ok(())
    }
}
