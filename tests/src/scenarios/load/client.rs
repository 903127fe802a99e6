//! A minimal HTTP/1.1 client, which keeps the load generator's overhead low.

use anyhow::{Context, Result, ensure};
use serde_json::Value as Json;
use std::net::SocketAddr;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;

/// A connection to an emulator.
pub struct Client {
    stream: TcpStream,
    buffer: Vec<u8>,
}

impl Client {
    /// Connects.
    pub async fn connect(address: SocketAddr) -> Result<Client> {
        let stream = TcpStream::connect(address).await.with_context(|| format!("connecting to {address}"))?;
        stream.set_nodelay(true)?;
        Ok(Client { stream, buffer: Vec::new() })
    }

    /// Calls a Cloud Control operation. An error response is an error.
    pub async fn call(&mut self, operation: &str, body: &Json) -> Result<Json> {
        let body = body.to_string();
        let request = format!(
            "POST / HTTP/1.1\r\nhost: emulator\r\ncontent-type: application/x-amz-json-1.0\r\n\
             x-amz-target: CloudApiService.{operation}\r\nauthorization: AWS4-HMAC-SHA256 Credential=AKIDLOAD/20260101/\
             us-east-1/cloudcontrolapi/aws4_request, SignedHeaders=host, Signature=0\r\ncontent-length: {}\r\n\r\n{body}",
            body.len()
        );
        self.stream.write_all(request.as_bytes()).await?;
        let (status, text) = self.response().await?;
        ensure!(status == 200, "{operation} returned {status}: {text}");
        serde_json::from_str(&text).with_context(|| format!("{operation} returned {text}"))
    }

    async fn response(&mut self) -> Result<(u16, String)> {
        self.buffer.clear();
        let end = loop {
            if let Some(end) = self.buffer.windows(4).position(|four| four == b"\r\n\r\n") {
                break end;
            }
            let read = self.stream.read_buf(&mut self.buffer).await?;
            ensure!(read > 0, "the emulator closed the connection");
        };
        let head = String::from_utf8_lossy(self.buffer.get(..end).unwrap_or_default()).into_owned();
        let status = head.split(' ').nth(1).and_then(|status| status.parse().ok()).context("no status")?;
        let length = head.lines().find_map(|line| {
            let (name, value) = line.split_once(':')?;
            name.eq_ignore_ascii_case("content-length").then(|| value.trim().parse::<usize>().ok())?
        });
        let total = end + 4 + length.context("the response has no Content-Length")?;
        while self.buffer.len() < total {
            let read = self.stream.read_buf(&mut self.buffer).await?;
            ensure!(read > 0, "the emulator closed the connection");
        }
        Ok((status, String::from_utf8_lossy(self.buffer.get(end + 4..total).unwrap_or_default()).into_owned()))
    }
}
