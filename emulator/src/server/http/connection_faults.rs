//! Applies connection faults while sending a response.

use std::convert::Infallible;
use std::pin::Pin;
use std::task::{Context, Poll};
use std::time::Duration;

use axum::body::{Body, Bytes, HttpBody};
use axum::http::HeaderValue;
use hyper::body::Frame;

use crate::engine::core::Core;
use crate::engine::injection::ConnectionFault;
use crate::server::listener::Connection;
use crate::wire::response::Response;

/// Sends a response or injects its connection fault. Over HTTP/2, closing affects all calls on the connection.
pub(super) async fn respond(
    core: &Core,
    response: Response,
    connection: Connection,
    id: &str,
) -> axum::response::Response {
    match response.fault {
        None | Some(ConnectionFault::Twice) => response.respond(id),
        Some(ConnectionFault::Delay(wait)) => {
            sleep_unless_stopping(core, wait).await;
            response.respond(id)
        }
        Some(ConnectionFault::Hang(wait)) => {
            sleep_unless_stopping(core, wait).await;
            connection.close();
            std::future::pending().await
        }
        Some(ConnectionFault::Reset | ConnectionFault::ResetAfter) => {
            connection.reset();
            // This future is dropped with the connection.
            std::future::pending().await
        }
        Some(ConnectionFault::Truncate { bytes }) => {
            let mut response = response.respond(id);
            let whole = std::mem::take(response.body_mut());
            let length = whole.size_hint().exact().unwrap_or_default();
            // Collecting an in-memory body cannot fail.
            let whole = axum::body::to_bytes(whole, usize::MAX).await.unwrap_or_default();
            let part = whole.slice(..bytes.min(whole.len().saturating_sub(1)));

            if let Ok(length) = HeaderValue::from_str(&length.to_string()) {
                response.headers_mut().insert("content-length", length);
            }
            *response.body_mut() = Body::new(TruncatedBody { part: Some(part), has_yielded: false, connection });
            response
        }
    }
}

async fn sleep_unless_stopping(core: &Core, wait: Duration) {
    let mut stopping = core.stopping.subscribe();
    tokio::select! {
        () = tokio::time::sleep(wait) => {}
        // The core owns the sender, so the channel stays open.
        _ = stopping.wait_for(|is_stopping| *is_stopping) => {}
    }
}

/// A body that yields a prefix and then closes its connection.
struct TruncatedBody {
    part: Option<Bytes>,
    /// Whether the connection has had a chance to send the part.
    has_yielded: bool,
    connection: Connection,
}

impl HttpBody for TruncatedBody {
    type Data = Bytes;
    type Error = Infallible;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, Infallible>>> {
        if let Some(part) = self.part.take().filter(|part| !part.is_empty()) {
            return Poll::Ready(Some(Ok(Frame::data(part))));
        }
        if self.has_yielded {
            self.connection.close();
        } else {
            // Yield once, so that buffered data is flushed first.
            self.has_yielded = true;
            context.waker().wake_by_ref();
        }
        Poll::Pending
    }
}
