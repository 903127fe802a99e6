//! A gRPC client for the functions of the AWS provider.

use protocol::channel::Channel;
use protocol::codec::{EncodeOptions, decode_lossless, encode};
use protocol::pulumirpc::resource_provider_client::ResourceProviderClient;
use protocol::pulumirpc::{ConfigureRequest, InvokeRequest};
use value::Map;

use crate::artifact::AWS_PACKAGE;

pub(super) struct ProviderClient(ResourceProviderClient<Channel>);

impl ProviderClient {
    pub(super) async fn configure(channel: Channel, settings: Option<&Map>) -> Result<Self, String> {
        let mut client = ResourceProviderClient::new(channel);
        let args = settings.map(|settings| encode(settings, EncodeOptions::KEEP));
        let request = ConfigureRequest { args, ..ConfigureRequest::default() };
        client.configure(request).await.map_err(|status| status.message().to_owned())?;
        Ok(Self(client))
    }

    /// Calls a function without arguments, and returns one of its outputs.
    pub(super) async fn invoke(&mut self, function: &str, output: &str) -> Result<String, String> {
        let request = InvokeRequest { tok: format!("{AWS_PACKAGE}:index:{function}"), ..InvokeRequest::default() };
        let response = self.0.invoke(request).await.map_err(|status| status.message().to_owned())?.into_inner();
        let outputs = decode_lossless(&response.r#return.unwrap_or_default()).map_err(|error| error.to_string())?;
        let found = outputs.get(output).and_then(|value| value.as_str());
        found
            .map(String::from)
            .ok_or_else(|| format!("{function} returned no {output}; run `pulumi-resource-aws-native install`"))
    }
}
