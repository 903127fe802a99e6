//! A gRPC client for the functions of the AWS provider.

use protocol::channel::Channel;
use protocol::codec::{EncodeOptions, decode_lossless, encode};
use protocol::pulumirpc::resource_provider_client::ResourceProviderClient;
use protocol::pulumirpc::{ConfigureRequest, InvokeRequest};
use tonic::transport::Endpoint;
use value::Map;

use super::process::ChildServer;
use crate::artifact::AWS_PACKAGE;

pub(super) struct ProviderClient(ResourceProviderClient<Channel>);

impl ChildServer {
    /// Returns a channel that connects on first use.
    pub(crate) fn channel(&self) -> Result<Channel, String> {
        let endpoint = Endpoint::from_shared(format!("http://{}", self.address)).map_err(|error| error.to_string())?;
        Ok(Channel::to_child(&endpoint))
    }
}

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

#[cfg(all(test, unix))]
mod tests {
    use std::path::Path;

    use protocol::channel;
    use protocol::plugin::{self, Access};
    use tokio::process::Command;
    use tokio_util::sync::CancellationToken;
    use tonic::Status;

    use super::*;
    use crate::engine::process::interruptible;

    #[tokio::test]
    async fn plugin_is_called_with_the_token_that_it_and_the_engine_were_given() {
        let listener = plugin::listen::bind(None).await.unwrap();
        let (port, file) = (listener.local_addr().unwrap().port(), tempfile::NamedTempFile::new().unwrap());
        let script = format!(r#"echo $PULUMI_RPC_TOKEN >"$0"; echo {port}"#);
        let child = ChildServer::start(Command::new("/bin/sh").args(["-c", &script]).arg(file.path())).await.unwrap();

        // Serves in the script's place.
        let token = std::fs::read_to_string(file.path()).unwrap();
        let access = Access::new(Some(&token), channel::TOKEN_VARIABLE).unwrap();
        let service = tower::service_fn(|_| async { Ok(Status::aborted("the token was accepted").into_http()) });
        tokio::spawn(plugin::serve_restricted(listener.into(), access, service, CancellationToken::new()));
        let error = ProviderClient::configure(child.channel().unwrap(), None).await.err();
        assert_eq!(error.as_deref(), Some("the token was accepted"));

        let mut engine = interruptible(Path::new("/bin/sh"));
        assert_eq!(engine.args(["-c", "echo $PULUMI_RPC_TOKEN"]).output().await.unwrap().stdout, token.as_bytes());
    }
}
