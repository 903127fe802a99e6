//! `lumirpc.ResourceProvider`, the provider contract of 2017, as an adapter over the `pulumirpc` handlers.
//!
//! That contract has no Configure, URNs, checked inputs or stored state, so each call reconstructs them.

mod change;
mod configuration;
mod olds;
mod references;
mod resource;
mod service;

use std::ffi::{OsStr, OsString};
use std::path::Path;
use std::sync::Arc;

use protocol::MAX_MESSAGE_BYTES;
use protocol::lumirpc::resource_provider_server::ResourceProviderServer;
use protocol::plugin::GrpcService;

use super::Provider;
use crate::process::log;

/// The engine appends the package of a type's token: `aws-native`, or `aws` for the tokens of 2017.
const PROGRAM_PREFIX: &str = "lumi-resource-";
const FLAG: &str = "--lumi";

/// Returns the remaining arguments if the program's name or `--lumi` selects this service.
pub fn arguments(mut command_line: impl Iterator<Item = OsString>) -> Option<Vec<String>> {
    let by_name = is_lumi_program(&command_line.next()?);
    let arguments = command_line.map(|argument| argument.to_string_lossy().into_owned());
    let (flags, rest): (Vec<_>, _) = arguments.partition(|argument| argument == FLAG);
    (by_name || !flags.is_empty()).then_some(rest)
}

fn is_lumi_program(program: &OsStr) -> bool {
    Path::new(program).file_name().is_some_and(|name| name.to_string_lossy().starts_with(PROGRAM_PREFIX))
}

/// Sends the log to stdout if the 2017 engine started the plugin: that engine treats every line on stderr as an error.
/// Called per request and not at startup, because the first line on stdout must be the port.
fn route_log() {
    if std::env::args_os().next().is_some_and(|program| is_lumi_program(&program)) {
        log::use_stdout();
    }
}

impl Provider {
    /// Serves this provider as `lumirpc.ResourceProvider`.
    pub fn into_lumi_service(self) -> impl GrpcService {
        let provider = Self { engine: self.engine.clone().into_lumi(), is_lumi: true, ..self };
        ResourceProviderServer::new(service::Service(Arc::new(provider))).max_decoding_message_size(MAX_MESSAGE_BYTES)
    }
}
