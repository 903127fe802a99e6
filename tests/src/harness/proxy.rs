//! An HTTP proxy that lets a test observe or drop each Cloud Control call at three phases.

use std::io::{BufReader, Write as _};
use std::net::{SocketAddr, TcpStream};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use anyhow::{Context, Result};
use serde_json::Value as Json;

use crate::harness::http::{Message, listen};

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
        let count = AtomicUsize::new(0);
        Ok(Self { url: listen(move |client| serve(client, upstream, &listener, &count))? })
    }

    /// `http://127.0.0.1:PORT`.
    #[must_use]
    pub fn url(&self) -> &str {
        &self.url
    }
}

fn serve(client: &TcpStream, upstream: SocketAddr, listener: &Listener, count: &AtomicUsize) -> Result<()> {
    let peer = client.peer_addr()?;
    let mut requests = BufReader::new(client);
    let cloud = TcpStream::connect(upstream)?;
    cloud.set_nodelay(true)?;
    let mut responses = BufReader::new(&cloud);
    while let Ok(request) = Message::read(&mut requests) {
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
        let response = match request.method_and_path() {
            ("HEAD", _) => Message::read_head(&mut responses)?,
            _ => Message::read(&mut responses)?,
        };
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
