//! Runs a UbxPlugin server against the emulator and calls it with its command-line client.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::Result;
use serde_json::Value as Json;

use super::binaries::{built, repository};
use super::cloud::Cloud;
use super::sandbox::Sandbox;
use super::service::{Service, grpc_python, stdout_of};

/// The IR file in the sandbox's program folder.
pub const IR_FILE: &str = "ir.json";

/// A server whose store is `.ubx` in the sandbox's program folder.
pub struct Ubx {
    /// The server.
    pub server: Service,
    /// The environment of the server and its clients.
    pub sandbox: Sandbox,
    /// The emulator.
    pub cloud: Cloud,
    binary: PathBuf,
}

/// Returns the IR of `examples/ubx`: a VPC, two subnets and a security group.
pub fn example() -> Result<Json> {
    Ok(serde_json::from_slice(&std::fs::read(repository().join("examples/ubx/network.json"))?)?)
}

impl Ubx {
    /// Starts the server and writes `ir`.
    pub fn start(ir: &Json) -> Result<Self> {
        let cloud = Cloud::start()?;
        let mut sandbox = Sandbox::empty(cloud.url())?;
        sandbox.use_plugin(env!("CARGO_PKG_VERSION"), &built("pulumi-resource-aws-native")?)?;
        sandbox.set_env("PULUMI_PYTHON_CMD", &grpc_python().to_string_lossy());
        sandbox.set_env("UBX_STORE", ".ubx");
        let binary = built("ubx-pulumi")?;
        let server = serve(&sandbox, &binary)?;
        let ubx = Self { server, sandbox, cloud, binary };
        ubx.write(ir)?;
        Ok(ubx)
    }

    /// Restarts the server with one environment variable changed.
    pub fn restart(&mut self, variable: &str, value: &str) -> Result<()> {
        self.sandbox.set_env(variable, value);
        self.server = serve(&self.sandbox, &self.binary)?;
        Ok(())
    }

    /// Replaces [`IR_FILE`].
    pub fn write(&self, ir: &Json) -> Result<()> {
        Ok(std::fs::write(self.sandbox.program().join(IR_FILE), ir.to_string())?)
    }

    /// Returns the client's command.
    pub fn client(&self, arguments: &[&str]) -> Result<Command> {
        let mut command = self.sandbox.process(&self.binary)?;
        command.args(arguments).args(["--server", &self.server.address]);
        Ok(command)
    }

    /// Runs the client to success and returns its output.
    pub fn run(&self, arguments: &[&str]) -> Result<String> {
        stdout_of(&mut self.client(arguments)?)
    }
}

/// The sandbox's backend is for the plain CLI. The server keeps its stacks in its store.
fn serve(sandbox: &Sandbox, binary: &Path) -> Result<Service> {
    Service::start(sandbox.process(binary)?.arg("serve").env_remove("PULUMI_BACKEND_URL"))
}
