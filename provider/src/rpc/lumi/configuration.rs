//! Configures the provider on first use, from the environment and the engine.

use protocol::codec::{EncodeOptions, encode};
use protocol::pulumirpc::resource_provider_server::ResourceProvider;
use protocol::pulumirpc::{CheckRequest, ConfigureRequest};
use tonic::{Request, Status};

use super::resource::reject_failures;
use crate::rpc::Provider;

const VARIABLE: &str = "LUMI_AWS_NATIVE_CONFIG";
const REGION_LOCATIONS: [&str; 2] = ["aws-native:config:region", "aws:config:region"];

/// Concurrent calls are safe, because Configure accepts the same settings again.
pub(super) async fn ensure_configured(provider: &Provider) -> Result<(), Status> {
    if provider.run().configured.get().is_some() {
        return Ok(());
    }
    let json = (provider.variables)(VARIABLE).filter(|json| !json.is_empty());
    let settings = value::json::parse(json.as_deref().unwrap_or("{}").as_bytes());
    let mut settings = settings.ok().and_then(|settings| settings.as_object().cloned()).ok_or_else(|| {
        Status::invalid_argument(format!("{VARIABLE} is not a JSON object; set it to an object of provider settings"))
    })?;
    let unreachable = |_| Status::unavailable("cannot read the region from the engine; check the address argument");
    for token in REGION_LOCATIONS {
        if !settings.contains_key("region")
            && let Some(region) = provider.engine.read_location(token).await.map_err(unreachable)?
        {
            settings.insert("region".to_owned(), region.into());
        }
    }
    let args = Some(encode(&settings, EncodeOptions::KEEP));
    let check = Request::new(CheckRequest { news: args.clone(), ..Default::default() });
    reject_failures(VARIABLE, &ResourceProvider::check_config(provider, check).await?.get_ref().failures)?;
    provider.configure(Request::new(ConfigureRequest { args, ..Default::default() })).await.map(drop)
}
