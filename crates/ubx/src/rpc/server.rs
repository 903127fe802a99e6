//! Serves `UbxPlugin` under the configured package, with gRPC reflection.

use prost::Message as _;
use prost_types::FileDescriptorSet;
use protocol::plugin::listen::Listener;
use protocol::plugin::{self, Access, GrpcService};
use protocol::ubx::ubx_plugin_server::{SERVICE_NAME, UbxPluginServer};
use tokio_util::sync::CancellationToken;
use tonic::body::Body;
use tonic::codegen::http::Request;
use tower::Service as _;

use super::service::Service;
use super::{ProtoPackage, redirect};
use crate::store::Store;

const VALID_DESCRIPTOR: &str = "the build script wrote a valid descriptor";

/// Serves until `shutdown` is canceled and every running operation has sent its summary.
pub(crate) async fn serve(
    listener: Listener,
    access: Access,
    store: Store,
    package: ProtoPackage,
    shutdown: CancellationToken,
) {
    let service = Service::new(store, shutdown);
    let drained = CancellationToken::new();
    let server = plugin::serve_restricted(listener, access, router(service.clone(), &package), drained.clone());
    tokio::join!(server, async {
        service.drained().await;
        drained.cancel();
    });
}

#[allow(clippy::expect_used, reason = "the descriptors are compiled in")]
fn router(service: Service, package: &ProtoPackage) -> impl GrpcService + use<> {
    let reflection =
        || tonic_reflection::server::Builder::configure().register_file_descriptor_set(descriptors(package));
    let mut v1 = reflection().build_v1().expect(VALID_DESCRIPTOR);
    let mut v1alpha = reflection().build_v1alpha().expect(VALID_DESCRIPTOR);
    let mut plugin = UbxPluginServer::new(service).max_decoding_message_size(protocol::MAX_MESSAGE_BYTES);
    let name = package.service_name();
    tower::service_fn(move |request: Request<Body>| match request.uri().path().split('/').nth(1) {
        Some(requested) if requested == name => plugin.call(redirect(request, SERVICE_NAME)),
        Some("grpc.reflection.v1alpha.ServerReflection") => v1alpha.call(request),
        // A generated server returns `Unimplemented` for any path but its own.
        _ => v1.call(request),
    })
}

/// Returns the service's descriptors, moved into `package`.
#[allow(clippy::expect_used, reason = "the descriptors are compiled in")]
fn descriptors(ProtoPackage(package): &ProtoPackage) -> FileDescriptorSet {
    let mut set = FileDescriptorSet::decode(protocol::ubx::FILE_DESCRIPTOR_SET).expect(VALID_DESCRIPTOR);
    for file in set.file.iter_mut().filter(|_| !package.is_empty()) {
        file.package = Some(package.clone());
        let fields = file.message_type.iter_mut().flat_map(|message| &mut message.field);
        let methods = file.service.iter_mut().flat_map(|service| &mut service.method);
        let signatures = methods.flat_map(|method| [&mut method.input_type, &mut method.output_type]);
        for type_name in fields.map(|field| &mut field.type_name).chain(signatures).flatten() {
            *type_name = format!(".{package}{type_name}");
        }
    }
    set
}
