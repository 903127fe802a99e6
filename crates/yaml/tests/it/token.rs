//! The tokens that the engine's servers and a provider plugin may require.

use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt as _;
use std::time::Duration;

use protocol::channel::TOKEN_VARIABLE;
use protocol::loader::GetSchemaRequest;
use protocol::loader::loader_client::LoaderClient;
use protocol::plugin::{self, Access};
use protocol::pulumirpc::engine_server::EngineServer;
use protocol::schema::{SchemaText, WithSchema};
use tokio_util::sync::CancellationToken;
use tonic::Code;

use crate::fake_engine::FakeEngine;
use crate::host::{Host, TOKEN, assert_contains};

#[tokio::test]
async fn loader_and_monitor_get_the_token_that_they_require() {
    let host = Host::with_program("resources: {box: {type: 'store:Box'}}").await;
    let mut loader = LoaderClient::connect(format!("http://{}", host.request.loader_target)).await.unwrap();
    assert_eq!(loader.get_schema(GetSchemaRequest::default()).await.unwrap_err().code(), Code::Unauthenticated);
    assert_contains(&host.run().await, &["store:index:Box", "succeeded"]);
}

#[tokio::test]
async fn plugin_that_the_host_starts_gets_and_is_sent_another_token() {
    let host = Host::with_program(
        "plugins: {providers: [{name: aws-native, path: plugin}]}\nresources: {box: {type: 'aws-native:index:Direct'}}",
    )
    .await;
    let listener = plugin::listen::bind(None).await.unwrap();
    let (port, file) = (listener.local_addr().unwrap().port(), host.directory.join("token"));
    let script = "plugin/pulumi-resource-aws-native";
    host.write(script, format!("#!/bin/sh\necho ${TOKEN_VARIABLE} >'{}'\necho {port}\n", file.display()));
    fs::set_permissions(host.directory.join(script), Permissions::from_mode(0o755)).unwrap();

    // Serves in the script's place, with the token that the script has received.
    let serve = async {
        let token = loop {
            match fs::read_to_string(&file) {
                Ok(token) if token.ends_with('\n') => break token,
                _ => tokio::time::sleep(Duration::from_millis(5)).await,
            }
        };
        assert_ne!(token.trim(), TOKEN);
        let access = Access::new(Some(&token), TOKEN_VARIABLE).unwrap();
        let schema = r#"{"name": "aws-native", "resources": {"aws-native:index:Direct": {}}}"#;
        let service = WithSchema::new(EngineServer::from_arc(FakeEngine::new(false)), move |_| {
            Ok(SchemaText::new(schema.len(), schema.as_bytes()))
        });
        plugin::serve_restricted(listener.into(), access, service, CancellationToken::new()).await
    };
    tokio::select! {
        transcript = host.run() => assert_contains(&transcript, &["aws-native:index:Direct", "succeeded"]),
        _ = serve => unreachable!("nothing stops the server"),
    }
}
