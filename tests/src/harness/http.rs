//! A blocking HTTP/1.1 server for stubs and proxies. The emulator's tests include this file, so it may import only `std`.

use std::io::{self, BufRead};
use std::net::{TcpListener, TcpStream};
use std::sync::Arc;

/// Listens on a free port, calls `serve` on a new thread for each connection, and returns `http://127.0.0.1:PORT`.
/// An error ends only its connection. The listener lives until the process exits.
pub fn listen<E>(serve: impl Fn(&TcpStream) -> Result<(), E> + Send + Sync + 'static) -> io::Result<String> {
    let socket = TcpListener::bind("127.0.0.1:0")?;
    let url = format!("http://{}", socket.local_addr()?);
    let serve = Arc::new(serve);
    std::thread::spawn(move || {
        for client in socket.incoming().flatten().filter(|client| client.set_nodelay(true).is_ok()) {
            let serve = Arc::clone(&serve);
            std::thread::spawn(move || serve(&client).ok());
        }
    });
    Ok(url)
}

/// A request or response.
#[derive(Default)]
pub struct Message {
    /// The first line, the headers and the empty line, as received.
    pub head: String,
    /// As many bytes as `Content-Length` specifies.
    pub body: Vec<u8>,
}

impl Message {
    /// Reads the next message. The end of the stream is an error.
    pub fn read(from: &mut impl BufRead) -> io::Result<Self> {
        let mut message = Self::read_head(from)?;
        if message.header("transfer-encoding").is_some() {
            return Err(io::Error::other("Transfer-Encoding is not supported"));
        }
        let length = message.header("content-length").map_or(Ok(0), str::parse).map_err(io::Error::other)?;
        message.body.resize(length, 0);
        from.read_exact(&mut message.body)?;
        Ok(message)
    }

    /// Reads a message without its body. The response to a HEAD request has none, whatever its `Content-Length`.
    pub(crate) fn read_head(from: &mut impl BufRead) -> io::Result<Self> {
        let mut message = Self::default();
        while !message.head.ends_with("\r\n\r\n") {
            if from.read_line(&mut message.head)? == 0 {
                return Err(io::ErrorKind::UnexpectedEof.into());
            }
        }
        Ok(message)
    }

    /// The method of a request, and its path without the query.
    pub(crate) fn method_and_path(&self) -> (&str, &str) {
        let mut words = self.head.split([' ', '?']);
        (words.next().unwrap_or_default(), words.next().unwrap_or_default())
    }

    pub(crate) fn header(&self, name: &str) -> Option<&str> {
        let mut headers = self.head.lines().filter_map(|line| line.split_once(':'));
        headers.find(|(known, _)| known.eq_ignore_ascii_case(name)).map(|(_, value)| value.trim())
    }

    pub(crate) fn bytes(&self) -> Vec<u8> {
        [self.head.as_bytes(), &self.body].concat()
    }
}
