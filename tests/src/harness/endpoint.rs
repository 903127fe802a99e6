//! A stub HTTP server.

use std::io::{self, BufReader, Write as _};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, OnceLock};

use anyhow::{Context, Result};

use crate::harness::http::{Message, listen};

/// The stub's response to a request.
#[derive(Debug, Clone)]
pub enum Reply {
    /// Status, content type and body.
    Says(u16, &'static str, String),
    /// Accepts the request and never responds.
    Silent,
}

/// A running stub. Its thread lives until the process exits.
pub struct Endpoint {
    url: String,
    requests: Arc<AtomicUsize>,
}

impl Endpoint {
    /// Listens on a free port and sends the same reply to every request.
    pub fn start(reply: Reply) -> Result<Self> {
        Self::scripted(move |_, _| reply.clone())
    }

    /// Listens on a free port and calls `respond` with the head and the body of each request, one at a time.
    pub fn scripted(respond: impl FnMut(&str, &str) -> Reply + Send + 'static) -> Result<Self> {
        let respond = Mutex::new(respond);
        let requests = Arc::new(AtomicUsize::new(0));
        let counter = Arc::clone(&requests);
        let url = listen(move |mut client| {
            let request = Message::read(&mut BufReader::new(client))?;
            let body = str::from_utf8(&request.body)?;
            counter.fetch_add(1, Ordering::SeqCst);
            let reply = respond.lock().ok().context("the script has panicked")?(&request.head, body);
            let Reply::Says(status, kind, body) = reply else {
                // The connection stays open until the client closes it.
                return Ok(io::copy(&mut client, &mut io::sink()).map(drop)?);
            };
            let headers = format!("content-type: {kind}\r\ncontent-length: {}\r\nconnection: close", body.len());
            anyhow::Ok(client.write_all(format!("HTTP/1.1 {status} Answer\r\n{headers}\r\n\r\n{body}").as_bytes())?)
        })?;
        Ok(Self { url, requests })
    }

    /// `http://127.0.0.1:PORT`.
    #[must_use]
    pub fn url(&self) -> &str {
        &self.url
    }

    /// The number of requests received.
    #[must_use]
    pub fn requests(&self) -> usize {
        self.requests.load(Ordering::SeqCst)
    }
}

/// Returns a URL that refuses connections. The port stays bound, so no other server can be listening on it.
pub fn closed_url() -> Result<String> {
    let socket = tokio::net::TcpSocket::new_v4()?;
    socket.bind(([127, 0, 0, 1], 0).into())?;
    static RESERVED: OnceLock<tokio::net::TcpSocket> = OnceLock::new();
    Ok(format!("http://{}", RESERVED.get_or_init(|| socket).local_addr()?))
}
