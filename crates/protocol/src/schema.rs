//! Streams a large package schema.
//!
//! Buffering a 30 MB response is slow, and the allocator retains the memory. [`WithSchema`] sends the length first,
//! then produces chunks as the peer reads them.

use std::convert::Infallible;
use std::future::Future;
use std::io::{self, Read};
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};

use bytes::{BufMut, Bytes, BytesMut};
use http_body::Frame;
use tonic::body::Body;
use tonic::codec::{Codec, Streaming};
use tonic::codegen::{BoxFuture, Service, http};
use tonic::server::NamedService;
use tonic::{Code, Status};
use tonic_prost::ProstCodec;

use crate::pulumirpc::GetSchemaRequest;

const PATH: &str = "/pulumirpc.ResourceProvider/GetSchema";

/// Fits in the CPU cache and spans a few HTTP/2 frames.
const CHUNK_BYTES: usize = 64 * 1024;

/// A normal request is a few dozen bytes.
const MAX_REQUEST_BYTES: usize = 64 * 1024;

/// A package schema about to be sent.
pub struct SchemaText {
    length: usize,
    reader: Box<dyn Read + Send>,
}

impl SchemaText {
    /// Wraps a reader that yields exactly `length` bytes of UTF-8. It runs on the server thread and must not block.
    pub fn new(length: usize, reader: impl Read + Send + 'static) -> Self {
        Self { length, reader: Box::new(reader) }
    }
}

/// Middleware that streams `GetSchema` responses and forwards all other calls.
pub struct WithSchema<S, F> {
    inner: S,
    source: Arc<F>,
}

// Deriving would require `F: Clone`.
impl<S: Clone, F> Clone for WithSchema<S, F> {
    fn clone(&self) -> Self {
        Self { inner: self.inner.clone(), source: Arc::clone(&self.source) }
    }
}

impl<S, F> WithSchema<S, F>
where
    F: Fn(GetSchemaRequest) -> Result<SchemaText, Status> + Send + Sync + 'static,
{
    /// Wraps `inner`, calling `source` for each `GetSchema` request.
    pub fn new(inner: S, source: F) -> Self {
        Self { inner, source: Arc::new(source) }
    }
}

impl<S: NamedService, F> NamedService for WithSchema<S, F> {
    const NAME: &'static str = S::NAME;
}

impl<S, F> Service<http::Request<Body>> for WithSchema<S, F>
where
    S: Service<
            http::Request<Body>,
            Response = http::Response<Body>,
            Error = Infallible,
            Future = BoxFuture<http::Response<Body>, Infallible>,
        >,
    F: Fn(GetSchemaRequest) -> Result<SchemaText, Status> + Send + Sync + 'static,
{
    type Response = http::Response<Body>;
    type Error = Infallible;
    type Future = BoxFuture<Self::Response, Infallible>;

    fn poll_ready(&mut self, cx: &mut Context<'_>) -> Poll<Result<(), Infallible>> {
        self.inner.poll_ready(cx)
    }

    fn call(&mut self, request: http::Request<Body>) -> Self::Future {
        if request.uri().path() != PATH {
            return self.inner.call(request);
        }
        let source = Arc::clone(&self.source);
        Box::pin(async move {
            let opened = read_request(request).await.and_then(|request| source(request));
            Ok(opened.map_or_else(Status::into_http, respond))
        })
    }
}

fn read_request(request: http::Request<Body>) -> impl Future<Output = Result<GetSchemaRequest, Status>> {
    let decoder = ProstCodec::<(), GetSchemaRequest>::default().decoder();
    let mut messages = Streaming::new_request(decoder, request.into_body(), None, Some(MAX_REQUEST_BYTES));
    async move { messages.message().await?.ok_or_else(|| Status::internal("GetSchema has no request message")) }
}

fn respond(text: SchemaText) -> http::Response<Body> {
    let mut response = http::Response::new(Body::new(SchemaBody::new(text)));
    let content_type = http::HeaderValue::from_static("application/grpc");
    response.headers_mut().insert(http::header::CONTENT_TYPE, content_type);
    response
}

/// The response: the gRPC and protobuf headers, the text, and the status as trailers.
struct SchemaBody {
    reader: Box<dyn Read + Send>,
    remaining: usize,
    state: State,
}

enum State {
    Header,
    Text,
    Done,
}

impl SchemaBody {
    fn new(text: SchemaText) -> Self {
        Self { remaining: text.length, reader: text.reader, state: State::Header }
    }

    /// The gRPC message prefix, followed by the tag and length of the schema field.
    fn header(&self) -> Result<Bytes, Status> {
        const SCHEMA_FIELD: u8 = 1 << 3 | 2;
        let field_header = 1 + prost::length_delimiter_len(self.remaining);
        let length =
            u32::try_from(field_header + self.remaining).map_err(|_| Status::internal("the schema is too long"))?;
        let mut header = BytesMut::with_capacity(16);
        header.put_u8(0);
        header.put_u32(length);
        header.put_u8(SCHEMA_FIELD);
        prost::encode_length_delimiter(self.remaining, &mut header)
            .map_err(|error| Status::internal(error.to_string()))?;
        Ok(header.freeze())
    }

    fn chunk(&mut self) -> io::Result<Bytes> {
        let mut chunk = vec![0; CHUNK_BYTES.min(self.remaining)];
        self.reader.read_exact(&mut chunk)?;
        self.remaining -= chunk.len();
        Ok(chunk.into())
    }

    fn next_frame(&mut self) -> Frame<Bytes> {
        match self.state {
            State::Header => match self.header() {
                Ok(header) => {
                    self.state = State::Text;
                    Frame::data(header)
                }
                Err(status) => self.end(&status),
            },
            State::Text if self.remaining > 0 => match self.chunk() {
                Ok(chunk) => Frame::data(chunk),
                Err(error) => {
                    tracing::error!(%error, "the package schema is unreadable");
                    self.end(&Status::internal("failure loading schema"))
                }
            },
            State::Text | State::Done => self.end(&Status::new(Code::Ok, "")),
        }
    }

    fn end(&mut self, status: &Status) -> Frame<Bytes> {
        self.state = State::Done;
        let mut trailers = http::HeaderMap::new();
        // Our own statuses are always valid header values.
        let _ = status.add_header(&mut trailers);
        Frame::trailers(trailers)
    }
}

impl http_body::Body for SchemaBody {
    type Data = Bytes;
    type Error = Status;

    fn poll_frame(mut self: Pin<&mut Self>, _: &mut Context<'_>) -> Poll<Option<Result<Frame<Bytes>, Status>>> {
        Poll::Ready(match self.state {
            State::Done => None,
            State::Header | State::Text => Some(Ok(self.next_frame())),
        })
    }

    fn is_end_stream(&self) -> bool {
        matches!(self.state, State::Done)
    }
}
