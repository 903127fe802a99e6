//! Server-side TLS.

use std::io;
use std::path::Path;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll, ready};

use rustls::ServerConfig;
use rustls::crypto::ring;
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::net::TcpStream;
use tokio_rustls::server::TlsStream;
use tokio_rustls::{Accept, TlsAcceptor};

use crate::config::TlsFiles;
use crate::error::EmulatorError;

/// Loads the certificate and key. Fails if either is unreadable or they do not match.
pub(crate) fn acceptor(files: &TlsFiles) -> Result<TlsAcceptor, EmulatorError> {
    let invalid = |path: &Path, reason: &dyn std::fmt::Display| EmulatorError::Options {
        reason: format!("{}: {reason}", path.display()),
    };
    let (file, key_file) = (&files.certificate, &files.key);
    let certificates: Result<Vec<_>, _> =
        CertificateDer::pem_file_iter(file).map_err(|error| invalid(file, &error))?.collect();
    let certificates = certificates.map_err(|error| invalid(file, &error))?;
    if certificates.is_empty() {
        return Err(invalid(file, &"the file contains no certificate"));
    }
    let key = PrivateKeyDer::from_pem_file(key_file).map_err(|error| invalid(key_file, &error))?;
    #[expect(deprecated, reason = "ring has no post-quantum key exchange; see `rustls` in Cargo.toml")]
    let config = ServerConfig::builder_with_provider(Arc::new(ring::default_provider()))
        .with_safe_default_protocol_versions()
        .and_then(|config| config.with_no_client_auth().with_single_cert(certificates, key));
    let mut config = config.map_err(|error| invalid(file, &error))?;
    config.alpn_protocols = vec![b"h2".to_vec(), b"http/1.1".to_vec()];
    Ok(TlsAcceptor::from(Arc::new(config)))
}

/// A plain or TLS stream. The handshake runs on first use, so a stalled client cannot block the accept loop.
pub(crate) enum MaybeTls {
    Plain(TcpStream),
    Handshaking(Box<Accept<TcpStream>>),
    Tls(Box<TlsStream<TcpStream>>),
}

impl MaybeTls {
    pub(crate) fn new(socket: TcpStream, acceptor: Option<&TlsAcceptor>) -> MaybeTls {
        match acceptor {
            None => MaybeTls::Plain(socket),
            Some(acceptor) => MaybeTls::Handshaking(Box::new(acceptor.accept(socket))),
        }
    }

    pub(crate) fn socket(&self) -> Option<&TcpStream> {
        match self {
            MaybeTls::Plain(socket) => Some(socket),
            MaybeTls::Handshaking(accept) => accept.get_ref(),
            MaybeTls::Tls(stream) => Some(stream.get_ref().0),
        }
    }

    fn poll_handshake(&mut self, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        if let MaybeTls::Handshaking(accept) = self {
            let stream = ready!(Pin::new(&mut **accept).poll(context))?;
            *self = MaybeTls::Tls(Box::new(stream));
        }
        Poll::Ready(Ok(()))
    }
}

/// Completes the handshake, then evaluates an expression on either kind of stream.
macro_rules! with {
    ($self:ident, $context:ident, $stream:ident => $do:expr) => {{
        ready!($self.poll_handshake($context))?;
        match &mut *$self {
            MaybeTls::Plain($stream) => $do,
            MaybeTls::Tls($stream) => $do,
            MaybeTls::Handshaking(_) => Poll::Pending,
        }
    }};
}

impl AsyncRead for MaybeTls {
    fn poll_read(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        with!(self, context, stream => Pin::new(stream).poll_read(context, buffer))
    }
}

impl AsyncWrite for MaybeTls {
    fn poll_write(mut self: Pin<&mut Self>, context: &mut Context<'_>, bytes: &[u8]) -> Poll<io::Result<usize>> {
        with!(self, context, stream => Pin::new(stream).poll_write(context, bytes))
    }

    fn poll_flush(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        with!(self, context, stream => Pin::new(stream).poll_flush(context))
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        with!(self, context, stream => Pin::new(stream).poll_shutdown(context))
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        slices: &[io::IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        with!(self, context, stream => Pin::new(stream).poll_write_vectored(context, slices))
    }

    fn is_write_vectored(&self) -> bool {
        match self {
            MaybeTls::Plain(socket) => socket.is_write_vectored(),
            MaybeTls::Tls(stream) => stream.is_write_vectored(),
            MaybeTls::Handshaking(_) => false,
        }
    }
}
