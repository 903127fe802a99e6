//! `lumirpc.ResourceProvider`, the provider contract of 2017, as an adapter over the `pulumirpc` handlers.
//!
//! That contract has no Configure, URNs, checked inputs or stored state, so each call reconstructs them.

mod configuration;
mod resource;
mod service;

use std::ffi::OsString;
use std::path::Path;
use std::sync::Arc;

use protocol::MAX_MESSAGE_BYTES;
use protocol::lumirpc::resource_provider_server::ResourceProviderServer;
use protocol::plugin::GrpcService;

use super::Provider;

const PROGRAM: &str = "lumi-resource-aws-native";
const FLAG: &str = "--lumi";

/// Returns the remaining arguments if the program's name or `--lumi` selects this service.
pub fn arguments(mut command_line: impl Iterator<Item = OsString>) -> Option<Vec<String>> {
    let by_name = Path::new(&command_line.next()?).file_stem().is_some_and(|name| name == PROGRAM);
    let arguments = command_line.map(|argument| argument.to_string_lossy().into_owned());
    let (flags, rest): (Vec<_>, _) = arguments.partition(|argument| argument == FLAG);
    (by_name || !flags.is_empty()).then_some(rest)
}

impl Provider {
    /// Serves this provider as `lumirpc.ResourceProvider`.
    pub fn into_lumi_service(self) -> impl GrpcService {
        // The journal matches a retried Create by its URN, which this contract lacks.
        let provider = Self { engine: self.engine.clone().into_lumi(), uses_journal: false, ..self };
        ResourceProviderServer::new(service::Service(Arc::new(provider))).max_decoding_message_size(MAX_MESSAGE_BYTES)
    }
}
