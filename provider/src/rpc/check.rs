//! Decodes Check, resolves its schema and assets, calls the [stack's rules](crate::stack), and reports the result.

use std::fs::File;
use std::io::{self, Read as _};
use std::sync::atomic::Ordering;

use lifecycle::diagnostics::unsupported_type_warning;
use lifecycle::inputs::inline_assets;
use lifecycle::{Absence, CheckRequest, EngineNaming, EngineNamingMode};
use protocol::codec::{DecodeOptions, EncodeOptions, encode};
use protocol::pulumirpc::check_request::AutonamingOptions;
use protocol::pulumirpc::check_request::autonaming_options::Mode;
use tonic::Status;
use value::{Map, Urn, Value};

use super::configuration::check_failure;
use super::resolved::Stored;
use super::{Provider, decode, pb, status};
use crate::registry::Unanswered;
use crate::resources::Kind;
use crate::stack::Check;

impl Provider {
    pub(super) async fn check_resource(&self, mut request: pb::CheckRequest) -> Result<pb::CheckResponse, Status> {
        let urn = decode::urn(&request.urn)?;
        let stored = Stored::take(&mut request.news, &mut None, &mut request.olds);
        let (mut resolved, run) = (self.resolve(&urn, "resource", stored).await?, self.run());
        run.packages.note_use(urn.type_token());
        let mut check = Check::decode(resolved.kind, decoded(resolved.kind, urn, &mut request)?, self.is_lumi);
        run.memory.questions.note_activity();

        let CheckRequest { urn, olds, news, .. } = &mut check.request;
        let olds = olds.as_ref().unwrap_or(const { &Map::new() });
        run.secret_results.mark(news);
        // The inputs decide whether the type needs a schema from the registry.
        resolved.prefer_built_in(news, olds);
        let (cause, kind) = (resolved.cover(urn, news, olds).await, resolved.kind);
        check.unanswered =
            cause.map(|cause| Unanswered { cause, has_newer_sdk: run.has_newer_sdk.load(Ordering::Relaxed) });
        let is_asset = |value: &Value| matches!(value, Value::Asset(_) | Value::Archive(_));
        if !matches!(kind, Kind::Object) && news.values().any(|input| input.any(&is_asset)) {
            check.failures = inline_assets(news, read_asset);
        }

        let failed = |failure| status::failure(failure, &[&request.news, &request.olds]);
        let connection = self.connection().ok();
        let (stack, mut offered_in) = (connection.as_ref().map(|it| it.stack()), None);
        if let Some(stack) = stack {
            stack.begin_check(kind, &mut check).await.map_err(failed)?;
        }
        let region = stack.map(|stack| stack.region);
        if let (Kind::Standard(resource_type), true) = (kind, check.failures.is_empty()) {
            offered_in = self.catalog.alternative_regions(*resource_type, region);
            self.warn(&request.urn, unsupported_type_warning(*resource_type).as_slice()).await;
        }
        let absent = region.zip(offered_in.as_deref()).map(|(region, offered_in)| Absence { region, offered_in });
        let implementation = resolved.implementation(&run, connection.as_ref());
        let mut checked = run.memory.check(stack, implementation, check, absent).await.map_err(failed)?;

        // New content replaces an object, which the engine then checks twice.
        checked.warnings.retain(|warning| !matches!(kind, Kind::Object) || run.once.is_new(warning));
        self.warn(&request.urn, &checked.warnings).await;
        let failures: Vec<_> = checked.failures.into_iter().map(check_failure).collect();
        let inputs = failures.is_empty().then(|| resolved.attach(encode(&checked.inputs, EncodeOptions::KEEP)));
        Ok(pb::CheckResponse { inputs, failures })
    }
}

fn decoded(kind: Kind, urn: Urn, request: &mut pb::CheckRequest) -> Result<CheckRequest, Status> {
    Ok(CheckRequest {
        urn,
        olds: match (kind, decode::optional(&request.olds, decode::RECORDED, "malformed old inputs")) {
            // Malformed old inputs fail a standard type only if they may hold a generated name.
            (Kind::Standard(resource_type), olds) if resource_type.auto_name().is_none() => olds.unwrap_or_default(),
            (_, olds) => olds?,
        },
        news: decode::field(&request.news, DecodeOptions::KEEP, "malformed resource inputs")?,
        random_seed: request.random_seed.to_vec(),
        naming: request.autonaming.take().map(naming).transpose()?,
    })
}

/// The engine's naming options.
fn naming(options: AutonamingOptions) -> Result<EngineNaming, Status> {
    let mode = match Mode::try_from(options.mode) {
        Ok(Mode::Propose) => EngineNamingMode::Propose,
        Ok(Mode::Enforce) => EngineNamingMode::Enforce,
        Ok(Mode::Disable) => EngineNamingMode::Disable,
        Err(_) => return Err(Status::invalid_argument(format!("unknown autonaming mode {}", options.mode))),
    };
    Ok(EngineNaming { proposed: options.proposed_name, mode })
}

fn read_asset(path: &str, max_bytes: u64) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    File::open(path)?.take(max_bytes).read_to_end(&mut bytes)?;
    Ok(bytes)
}
