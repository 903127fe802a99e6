//! The request pipeline: read the body, route, check the signature, catch panics and wait for durability.

mod aws_json;
mod cloud_control;
mod connection_faults;
pub(super) mod route;

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::pin::Pin;
use std::sync::Arc;

use axum::body::Body;
use axum::extract::ConnectInfo;
use axum::http::request::Parts;
use axum::http::{Method, Request};

use self::route::Target;
use crate::admin::Admin;
use crate::api::error::{ApiError, Code};
use crate::config::AdminAccess;
use crate::engine::core::Core;
use crate::engine::persist;
use crate::engine::store::RequiredVersion;
use crate::server::admin_routes;
use crate::server::listener::Connection;
use crate::services::{self, ServiceRequest};
use crate::wire::body::BodyError;
use crate::wire::form::query_parameters;
use crate::wire::response::{Reply, Response};
use crate::wire::signature::SignatureError;
use crate::wire::{body, caller, form, signature, xml};

/// Builds the router for the main port.
pub(crate) fn router(core: Arc<Core>) -> axum::Router {
    build_router(core, reply)
}

/// Builds the router for a separate admin port.
pub(crate) fn admin_router(core: Arc<Core>) -> axum::Router {
    build_router(core, |core, parts, body, _| match route::endpoint(parts) {
        Some(target) => endpoint(core, parts, body, &target),
        None => {
            Reply::Now(Response::json(404, &serde_json::json!({"error": "this port serves only the admin endpoints"})))
        }
    })
}

/// Handles a request that the emulator sends to itself.
fn dispatch(core: Arc<Core>, parts: Parts, body: Vec<u8>) -> Pin<Box<dyn Future<Output = Response> + Send>> {
    Box::pin(async move { handle(&core, &parts, Ok(body), &core.next_request_id(), reply).await })
}

/// A function from a request's head, body and ID to its reply.
type Handler = fn(&Arc<Core>, &Parts, &[u8], &str) -> Reply;

fn build_router(core: Arc<Core>, reply: Handler) -> axum::Router {
    axum::Router::new().fallback(move |request: Request<Body>| {
        let core = Arc::clone(&core);
        async move {
            let (parts, body) = request.into_parts();
            let limit = body::limit(&parts);
            let body = body::read(body, limit).await;
            let id = core.next_request_id();
            let response = handle(&core, &parts, body.map_err(|error| (error, limit)), &id, reply).await;
            let connection = parts.extensions.get::<ConnectInfo<Connection>>().map(|info| info.0.clone());
            connection_faults::respond(&core, response, connection.unwrap_or_default(), &id).await
        }
    })
}

async fn handle(
    core: &Arc<Core>,
    parts: &Parts,
    body: Result<Vec<u8>, (BodyError, usize)>,
    id: &str,
    reply: Handler,
) -> Response {
    let body = match body {
        Ok(body) => body,
        Err((BodyError::TooLarge, limit)) => return aws_json::too_large(limit),
        Err((BodyError::Broken, _)) => return aws_json::aborted(),
    };

    let reply = catch_unwind(AssertUnwindSafe(|| reply(core, parts, &body, id))).unwrap_or_else(|_| {
        tracing::error!(request_id = %id, "a handler panicked; please report this");
        Reply::Now(aws_json::internal_failure(id))
    });
    let response = match reply {
        Reply::Now(response) => response,
        // A separate task contains panics and lets a Lambda function finish if its caller disconnects.
        Reply::Later(response) => tokio::spawn(response).await.unwrap_or_else(|error| {
            tracing::error!(request_id = %id, %error, "a handler task failed; please report this");
            aws_json::internal_failure(id)
        }),
    };

    match persist::committed(&*core.backend, response.required_version).await {
        Ok(()) => response,
        Err(reason) => aws_json::unavailable(&reason),
    }
}

fn latest_version(core: &Core) -> RequiredVersion {
    let txn = core.txn();
    txn.depend_on_all_writes();
    txn.finish()
}

/// Authorizes and handles an admin or metrics request.
fn endpoint(core: &Arc<Core>, parts: &Parts, body: &[u8], target: &Target) -> Reply {
    if !admin_routes::is_allowed(core, parts, target) {
        let rejection = serde_json::json!({"error": "this endpoint requires the header Authorization: Bearer TOKEN"});
        return Reply::Now(Response::json(401, &rejection).with_header("www-authenticate", "Bearer"));
    }
    Reply::Now(match target {
        Target::Admin(endpoint) => {
            let response = admin_routes::handle(core, parts, endpoint, body);
            Response {
                required_version: if parts.method == Method::GET {
                    response.required_version
                } else {
                    latest_version(core)
                },
                ..response
            }
        }
        _ => Response::new(200, "text/plain; version=0.0.4", Admin::new(Arc::clone(core)).metrics()),
    })
}

fn reply(core: &Arc<Core>, parts: &Parts, body: &[u8], id: &str) -> Reply {
    let caller = caller::of(core, parts);
    let target = route::route(parts, &caller, body);
    if needs_signature(&target, parts, body)
        && let Err(rejection) = signature::check(core, parts, body)
    {
        return Reply::Now(signature_error(&target, &rejection, id));
    }

    Reply::Now(match target {
        Target::CloudControl(operation) => cloud_control::handle(core, &caller, &operation, body),
        Target::Service(service) => {
            return services::serve(core, service, &ServiceRequest { parts, body, caller: &caller, id, dispatch });
        }
        target @ (Target::Admin(_) | Target::Metrics) => match core.options.admin {
            // Health checks always work on the main port, the only one that a waiting client knows.
            _ if admin_routes::is_health_check(&target) => return endpoint(core, parts, body, &target),
            AdminAccess::SamePort => return endpoint(core, parts, body, &target),
            AdminAccess::Off => Response::json(404, &serde_json::json!({"error": "the admin endpoints are disabled"})),
            AdminAccess::Port(_) => {
                Response::json(404, &serde_json::json!({"error": "the admin endpoints are on another port"}))
            }
        },
        Target::Unsupported { service, operation, is_query } => {
            core.metrics
                .count_untrusted("emulator_unserved_total", &[("service", &service), ("operation", &operation)]);
            if is_query {
                let supported = services::supported();
                let text = format!("the emulator does not support {operation} of {service}; it supports {supported}");
                xml::error(501, "https://aws.amazon.com/", "NotImplemented", &text, id)
            } else {
                aws_json::unsupported(&service, &operation)
            }
        }
    })
}

/// Whether the call needs a signature. A caller of AssumeRoleWithWebIdentity has no key yet.
fn needs_signature(target: &Target, parts: &Parts, body: &[u8]) -> bool {
    match target {
        Target::Admin(_) | Target::Metrics => false,
        Target::Service(service) if service.name() == "sts" => {
            form::get(&query_parameters(parts, body), "Action").as_deref() != Some("AssumeRoleWithWebIdentity")
        }
        Target::CloudControl(_) | Target::Service(_) | Target::Unsupported { .. } => true,
    }
}

/// Formats a signature error in the protocol of the target service.
fn signature_error(target: &Target, rejection: &SignatureError, id: &str) -> Response {
    if let Target::Service(service) = target {
        let protocol = service.protocol();
        return protocol.error(&protocol.rejection(rejection), id);
    }
    let error = services::error::json_error(rejection);
    let code = Code::parse(&error.code).unwrap_or(Code::InvalidSignature);
    aws_json::failure(&ApiError::new(code, error.message))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, clippy::panic, reason = "tests may panic")]

    use std::io::{Read, Write};

    use super::*;
    use crate::config::Options;
    use crate::schema::library::SchemaSource;

    #[test]
    fn panicking_handler_returns_an_error_and_the_server_continues() {
        let schemas = SchemaSource::Texts(vec![r#"{"typeName":"A::B::C"}"#.to_owned()]);
        let core = Arc::new(Core::new(&schemas, Options::default()).unwrap());
        let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(1).enable_all().build().unwrap();
        let address = runtime.block_on(async {
            let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
            let address = listener.local_addr().unwrap();
            let router = build_router(core, |core, parts, body, id| match parts.uri.path() {
                "/panic" => {
                    // The worst case: panic while holding the state lock.
                    let _txn = core.txn();
                    panic!("on purpose")
                }
                _ => reply(core, parts, body, id),
            });
            tokio::spawn(async move { axum::serve(listener, router).await });
            address
        });
        let get = |path: &str| {
            let mut stream = std::net::TcpStream::connect(address).unwrap();
            let head = format!("GET {path} HTTP/1.1\r\nhost: x\r\nconnection: close\r\n\r\n");
            stream.write_all(head.as_bytes()).unwrap();
            let mut text = String::new();
            stream.read_to_string(&mut text).unwrap();
            text
        };
        for _ in 0..2 {
            let response = get("/panic");
            assert!(response.starts_with("HTTP/1.1 500") && response.contains("#InternalFailure"), "{response}");
        }
        assert!(get("/_emu/resources").starts_with("HTTP/1.1 200"));
    }
}
