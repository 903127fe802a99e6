//! The gRPC services of the host and its clients of the engine. Protobuf types stay in this module.

mod codegen;
mod component;
mod connection;
pub(crate) mod host;
mod messages;
mod monitor;
mod schema_stream;
pub(crate) mod schemas;
mod session;
pub(crate) mod worker;

type Reply<T> = Result<tonic::Response<T>, tonic::Status>;

fn reply<T>(message: T) -> Reply<T> {
    Ok(tonic::Response::new(message))
}
