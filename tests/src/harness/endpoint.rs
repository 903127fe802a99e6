//! A stub HTTP server.

use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::{TcpListener, TcpStream};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, OnceLock};

use anyhow::{Context, Result};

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

    /// Listens on a free port and calls `respond` with the head and the body of each request.
    pub fn scripted(mut respond: impl FnMut(&str, &str) -> Reply + Send + 'static) -> Result<Self> {
        let listener = TcpListener::bind("127.0.0.1:0").context("listening")?;
        let url = format!("http://{}", listener.local_addr()?);
        let requests = Arc::new(AtomicUsize::new(0));
        let counter = Arc::clone(&requests);
        std::thread::spawn(move || {
            let mut silent = Vec::new();
            for mut stream in listener.incoming().filter_map(Result::ok) {
                // Ignore requests with an incomplete head, a read error or invalid UTF-8.
                let Ok((head, body)) = read_request(&stream) else { continue };
                counter.fetch_add(1, Ordering::SeqCst);
                match respond(&head, &body) {
                    Reply::Silent => silent.push(stream),
                    Reply::Says(status, kind, body) => {
                        let head = format!(
                            "HTTP/1.1 {status} Answer\r\ncontent-type: {kind}\r\ncontent-length: {}\r\nconnection: close\r\n\r\n",
                            body.len()
                        );
                        let _ = stream.write_all(head.as_bytes()).and_then(|()| stream.write_all(body.as_bytes()));
                    }
                }
            }
        });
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

fn read_request(stream: &TcpStream) -> std::io::Result<(String, String)> {
    let mut reader = BufReader::new(stream);
    let (mut head, mut length) = (String::new(), 0);
    loop {
        let mut line = String::new();
        if reader.read_line(&mut line)? == 0 {
            return Err(std::io::ErrorKind::UnexpectedEof.into());
        }
        head.push_str(&line);
        let line = line.trim().to_ascii_lowercase();
        if line.is_empty() {
            break;
        }
        if let Some(value) = line.strip_prefix("content-length:") {
            length = value.trim().parse().unwrap_or(0);
        }
    }
    Ok((head, std::io::read_to_string(reader.take(length))?))
}
