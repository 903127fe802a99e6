//! The command line.

use std::path::PathBuf;

use clap::{Args, Parser, Subcommand};

use crate::rpc::ProtoPackage;

/// The UbxPlugin server for Pulumi, and a client for it. Without a command, it serves on a free port.
#[derive(Parser)]
#[command(name = "ubx-pulumi", version)]
pub(super) struct Arguments {
    #[command(subcommand)]
    pub command: Option<Command>,
    /// The server's folder for artifacts and local state
    #[arg(long, global = true, env = "UBX_STORE", default_value = ".ubx", value_name = "FOLDER")]
    pub store: PathBuf,
    /// The protobuf package of the service, such as ubx.v1
    #[arg(long, global = true, env = "UBX_PROTO_PACKAGE", default_value = "", value_name = "NAME")]
    pub proto_package: ProtoPackage,
    /// A file with the token that every call must carry; UBX_TOKEN can hold the token itself
    #[arg(long, global = true, env = "UBX_TOKEN_FILE", hide_env_values = true, value_name = "FILE")]
    pub token_file: Option<PathBuf>,
}

#[derive(Subcommand)]
pub(super) enum Command {
    /// Serve the current user, or the holders of a token, and print the address
    Serve {
        /// The port on 127.0.0.1; 0 selects a free one
        #[arg(long, default_value_t = 0)]
        port: u16,
        /// A Unix socket or another address; one that other machines can reach needs a token
        #[arg(long, conflicts_with = "port", value_name = "unix:PATH|HOST:PORT")]
        listen: Option<String>,
    },
    #[command(flatten)]
    Call(Call),
    /// Remove the named locks of a holder that has died; needs the store and environment of a server
    Unlock {
        #[command(flatten)]
        source: StackSource,
        /// The name of a lock, from the error that reported it
        #[arg(required = true, value_name = "LOCK")]
        locks: Vec<String>,
    },
    /// Print the JSON schema of the IR
    Schema,
}

#[derive(Subcommand)]
pub(super) enum Call {
    /// Validate an IR file and print the URI of its artifact
    Compile(Stack),
    /// Show the changes that applying an IR file would make
    Plan(Targeted),
    /// Deploy an IR file or artifact
    Apply(Targeted),
    /// Delete all resources of the stack of an IR file or artifact
    Destroy(Stack),
}

#[derive(Args)]
pub(super) struct Targeted {
    #[command(flatten)]
    pub stack: Stack,
    /// Change only this resource; repeatable
    #[arg(long = "target", value_name = "NAME|URN")]
    pub targets: Vec<String>,
}

#[derive(Args)]
pub(super) struct Stack {
    #[command(flatten)]
    pub source: StackSource,
    /// The server to call; without it, one runs inside this process
    #[arg(long, env = "UBX_SERVER", value_name = "unix:PATH|HOST:PORT")]
    pub server: Option<String>,
    /// Print the result, or each event, as a line of JSON
    #[arg(long)]
    pub json: bool,
}

#[derive(Args)]
pub(super) struct StackSource {
    /// The IR file; apply, destroy and unlock also accept an artifact URI
    #[arg(value_name = "SOURCE")]
    pub path: String,
    /// Override the IR's stack name
    #[arg(long = "stack")]
    pub name: Option<String>,
    /// Override the IR's backend
    #[arg(long, value_name = "URI")]
    pub backend: Option<String>,
    /// The version of the IR format
    #[arg(long, default_value = crate::ir::VERSIONS[0], value_name = "VERSION")]
    pub ir_schema_version: String,
}

impl Call {
    pub(super) fn stack(&self) -> &Stack {
        match self {
            Self::Compile(stack) | Self::Destroy(stack) => stack,
            Self::Plan(targeted) | Self::Apply(targeted) => &targeted.stack,
        }
    }
}
