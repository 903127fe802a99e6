//! An HTTP proxy that lets a test observe or drop each Cloud Control call at three phases, and a server whose
//! responses a callback supplies.

use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use anyhow::{Context, Result, bail};
use serde_json::Value as Json;

/// A proxied call.
#[derive(Debug, Clone)]
pub struct Call {
    /// Counts calls from 1.
    pub number: usize,
    /// For example `CreateResource`. Empty if the call has no `X-Amz-Target` header.
    pub operation: String,
    /// For example `AWS::S3::Bucket`, where the call names it.
    pub type_name: String,
    /// The provider's end of the connection.
    pub peer: SocketAddr,
}

/// The progress of a call.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Phase {
    /// Received, but not forwarded yet.
    Arrived,
    /// The upstream has responded, but the provider has not seen the response.
    Answered,
    /// The response was sent to the provider.
    Delivered,
}

/// The listener's decision.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Verdict {
    /// Continue normally.
    Go,
    /// Close the connection.
    Drop,
}

/// A callback for each phase. It blocks the connection while it runs.
pub type Listener = Arc<dyn Fn(&Call, Phase) -> Verdict + Send + Sync>;

/// A running proxy. Its threads live until the process exits.
pub struct Proxy {
    url: String,
}

impl Proxy {
    /// Listens on a free port and forwards to `cloud` (`http://127.0.0.1:PORT`).
    pub fn start(cloud: &str, listener: Listener) -> Result<Self> {
        let upstream: SocketAddr =
            cloud.strip_prefix("http://").context("the cloud's address is not an http URL")?.parse()?;
        let socket = TcpListener::bind("127.0.0.1:0").context("listening")?;
        let url = format!("http://{}", socket.local_addr()?);
        let count = Arc::new(AtomicUsize::new(0));
        std::thread::spawn(move || {
            for client in socket.incoming().filter_map(Result::ok) {
                let (listener, count) = (Arc::clone(&listener), Arc::clone(&count));
                // An error only ends this connection.
                std::thread::spawn(move || serve(&client, upstream, &listener, &count).ok());
            }
        });
        Ok(Self { url })
    }

    /// `http://127.0.0.1:PORT`.
    #[must_use]
    pub fn url(&self) -> &str {
        &self.url
    }
}

fn serve(client: &TcpStream, upstream: SocketAddr, listener: &Listener, count: &AtomicUsize) -> Result<()> {
    client.set_nodelay(true)?;
    let peer = client.peer_addr()?;
    let mut requests = BufReader::new(client.try_clone()?);
    let cloud = TcpStream::connect(upstream)?;
    cloud.set_nodelay(true)?;
    let mut responses = BufReader::new(cloud.try_clone()?);
    while let Some(request) = Message::read(&mut requests)? {
        let operation = request.header("x-amz-target").and_then(|target| target.rsplit('.').next()).unwrap_or_default();
        let body: Json = serde_json::from_slice(&request.body).unwrap_or_default();
        let call = Call {
            number: count.fetch_add(1, Ordering::SeqCst) + 1,
            operation: operation.to_owned(),
            type_name: body["TypeName"].as_str().unwrap_or_default().to_owned(),
            peer,
        };
        if listener(&call, Phase::Arrived) == Verdict::Drop {
            return Ok(());
        }
        (&cloud).write_all(&request.bytes())?;
        let Some(response) = Message::read(&mut responses)? else { bail!("the upstream closed the connection") };
        if listener(&call, Phase::Answered) == Verdict::Drop {
            return Ok(());
        }
        let sent = (&*client).write_all(&response.bytes());
        if listener(&call, Phase::Delivered) == Verdict::Drop {
            return Ok(());
        }
        sent?;
    }
    Ok(())
}

/// Listens on a free port and lets `answer` decide the status and body of each response, or close the connection.
/// Returns the URL. Its threads live until the process exits.
pub(crate) fn intercept(answer: impl Fn(&Message) -> Option<(u16, String)> + Send + Sync + 'static) -> Result<String> {
    let socket = TcpListener::bind("127.0.0.1:0").context("listening")?;
    let url = format!("http://{}", socket.local_addr()?);
    let answer = Arc::new(answer);
    std::thread::spawn(move || {
        for client in socket.incoming().filter_map(Result::ok) {
            let answer = Arc::clone(&answer);
            std::thread::spawn(move || respond(&client, &*answer).ok());
        }
    });
    Ok(url)
}

fn respond(mut client: &TcpStream, answer: &dyn Fn(&Message) -> Option<(u16, String)>) -> Result<()> {
    client.set_nodelay(true)?;
    let mut requests = BufReader::new(client.try_clone()?);
    while let Some(request) = Message::read(&mut requests)?
        && let Some((status, body)) = answer(&request)
    {
        let head = format!("HTTP/1.1 {status} Answer\r\ncontent-length: {}\r\n\r\n", body.len());
        let body = if request.head.starts_with(b"HEAD ") { "" } else { &body };
        client.write_all((head + body).as_bytes())?;
    }
    Ok(())
}

/// An HTTP/1.1 request or response.
pub(crate) struct Message {
    head: Vec<u8>,
    headers: Vec<(String, String)>,
    pub(crate) body: Vec<u8>,
}

impl Message {
    /// Reads a message, or returns `None` at a clean end of stream.
    fn read(from: &mut BufReader<TcpStream>) -> Result<Option<Self>> {
        let (mut head, mut headers) = (Vec::new(), Vec::new());
        loop {
            let mut line = Vec::new();
            if from.read_until(b'\n', &mut line)? == 0 {
                return if head.is_empty() { Ok(None) } else { bail!("truncated message") };
            }
            head.extend_from_slice(&line);
            let line = String::from_utf8_lossy(&line);
            match line.trim().split_once(':') {
                _ if line.trim().is_empty() => break,
                Some((name, value)) => headers.push((name.to_ascii_lowercase(), value.trim().to_owned())),
                None => {}
            }
        }
        let mut message = Self { head, headers, body: Vec::new() };
        if message.header("transfer-encoding").is_some() {
            bail!("Transfer-Encoding is not supported");
        }
        let length: usize = message.header("content-length").map_or(Ok(0), str::parse)?;
        message.body.resize(length, 0);
        from.read_exact(&mut message.body)?;
        Ok(Some(message))
    }

    /// The method of a request, and its path without the query.
    pub(crate) fn method_and_path(&self) -> (String, String) {
        let head = String::from_utf8_lossy(&self.head);
        let mut words = head.split([' ', '?']).map(str::to_owned);
        (words.next().unwrap_or_default(), words.next().unwrap_or_default())
    }

    pub(crate) fn header(&self, name: &str) -> Option<&str> {
        self.headers.iter().find(|(known, _)| known == name).map(|(_, value)| value.as_str())
    }

    fn bytes(&self) -> Vec<u8> {
        [self.head.as_slice(), &self.body].concat()
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::{Phase, Proxy, Verdict};
    use crate::harness::endpoint::{Endpoint, Reply};

    #[test]
    fn listener_sees_all_three_phases() {
        let cloud = Endpoint::start(Reply::Says(200, "application/json", "{\"a\":1}".into())).unwrap();
        let (sender, events) = std::sync::mpsc::channel();
        let proxy = Proxy::start(
            cloud.url(),
            Arc::new(move |call, phase| {
                sender.send((call.number, call.operation.clone(), call.type_name.clone(), phase)).unwrap();
                Verdict::Go
            }),
        );
        let body = ureq::post(proxy.unwrap().url())
            .header("x-amz-target", "CloudApiService.CreateResource")
            .send("{\"TypeName\":\"A::B::C\"}")
            .unwrap()
            .body_mut()
            .read_to_string()
            .unwrap();
        assert_eq!(body, "{\"a\":1}");
        // The last phase is reported after the client has its response.
        let events: Vec<_> = events.iter().take(3).collect();
        let expected = [Phase::Arrived, Phase::Answered, Phase::Delivered]
            .map(|phase| (1, "CreateResource".to_owned(), "A::B::C".to_owned(), phase));
        assert_eq!(events, expected);
    }

    #[test]
    fn a_dropped_call_never_arrives() {
        let cloud = Endpoint::start(Reply::Says(200, "application/json", "{}".into())).unwrap();
        let proxy = Proxy::start(cloud.url(), Arc::new(|_, _| Verdict::Drop)).unwrap();
        assert!(ureq::get(proxy.url()).call().is_err());
        assert_eq!(cloud.requests(), 0);
    }
}
