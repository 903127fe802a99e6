//! Binds the plugin's port and announces it to the engine.

#[cfg(unix)]
mod unix;

use std::io::{self, Write};
use std::net::SocketAddr;

use tokio::net::{TcpListener, TcpStream};

use super::{Access, PluginError};

/// The environment variable that overrides the listen address.
pub(crate) const ADDRESS_VARIABLE: &str = "PULUMI_PLUGIN_LISTEN_ADDRESS";

/// The loopback interface, with a port that the system chooses. The engine dials IPv4.
const DEFAULT_ADDRESS: &str = "127.0.0.1:0";

/// A TCP port or a Unix socket.
#[derive(Debug)]
pub struct Listener(Socket);

#[derive(Debug)]
enum Socket {
    Tcp(TcpListener),
    #[cfg(unix)]
    Unix(unix::SocketFile),
}

pub(super) enum Stream {
    Tcp(TcpStream),
    #[cfg(unix)]
    Unix(tokio::net::UnixStream),
}

impl Listener {
    /// Like [`bind`], but also accepts `unix:PATH`. That file is open to other users only if `access` has a token.
    ///
    /// # Errors
    ///
    /// The cause if the address cannot be bound.
    pub async fn bind(address: Option<&str>, access: &Access) -> io::Result<Self> {
        match address.and_then(|address| address.strip_prefix("unix:")) {
            None => bind_tcp(address).await.map(Self::from),
            #[cfg(unix)]
            Some(path) => Ok(Self(Socket::Unix(unix::SocketFile::bind(path, access.has_token()).await?))),
            #[cfg(not(unix))]
            Some(_) => {
                let _ = access;
                Err(io::ErrorKind::Unsupported.into())
            }
        }
    }

    /// Returns `None` for a Unix socket.
    #[must_use]
    pub(crate) fn tcp_address(&self) -> Option<SocketAddr> {
        match &self.0 {
            Socket::Tcp(listener) => listener.local_addr().ok(),
            #[cfg(unix)]
            Socket::Unix(_) => None,
        }
    }

    /// Returns the target for gRPC clients: `HOST:PORT` or `unix:PATH`.
    #[must_use]
    pub fn target(&self) -> String {
        match &self.0 {
            Socket::Tcp(_) => self.tcp_address().map(|address| address.to_string()).unwrap_or_default(),
            #[cfg(unix)]
            Socket::Unix(socket) => format!("unix:{}", socket.path.display()),
        }
    }

    pub(super) async fn accept(&self) -> io::Result<Stream> {
        match &self.0 {
            Socket::Tcp(listener) => {
                let (stream, _) = listener.accept().await?;
                // Avoids 40 ms delayed-ACK stalls. If this fails, serving the connection will report the error.
                let _ = stream.set_nodelay(true);
                Ok(Stream::Tcp(stream))
            }
            #[cfg(unix)]
            Socket::Unix(socket) => Ok(Stream::Unix(socket.listener.accept().await?.0)),
        }
    }
}

impl From<TcpListener> for Listener {
    fn from(listener: TcpListener) -> Self {
        Self(Socket::Tcp(listener))
    }
}

/// Binds `address`, or a free port of the loopback interface when there is none.
///
/// An address is `host:port`, or a host alone, which leaves the port to the system.
///
/// # Errors
///
/// [`PluginError::Listen`] when the address cannot be bound.
pub async fn bind(address: Option<&str>) -> Result<TcpListener, PluginError> {
    bind_tcp(address).await.map_err(|source| error(address, source))
}

pub(super) fn error(address: Option<&str>, source: io::Error) -> PluginError {
    let address = address.filter(|address| !address.is_empty()).unwrap_or(DEFAULT_ADDRESS);
    PluginError::Listen { address: address.to_owned(), source }
}

async fn bind_tcp(address: Option<&str>) -> io::Result<TcpListener> {
    let address = address.filter(|address| !address.is_empty()).unwrap_or(DEFAULT_ADDRESS);
    let has_port = address.rsplit_once(':').is_some_and(|(_, port)| port.parse::<u16>().is_ok());
    let full = if has_port { address.to_owned() } else { format!("{address}:0") };
    TcpListener::bind(&full).await
}

/// Prints the port for the engine, which must be the first thing on stdout.
///
/// # Errors
///
/// [`PluginError::Announce`] when stdout cannot be written to.
pub fn announce(address: SocketAddr, mut stdout: impl Write) -> Result<(), PluginError> {
    // One write: the engine reads up to the newline.
    let line = format!("{}\n", address.port());
    stdout.write_all(line.as_bytes()).and_then(|()| stdout.flush()).map_err(|source| PluginError::Announce { source })
}
