//! A stub HTTP server that records its requests.

use std::io;
use std::sync::{Arc, Mutex};

use tokio::io::{AsyncRead, AsyncReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::net::{TcpListener, TcpStream};

pub const DONE: &str = r#"{"ProgressEvent":{"OperationStatus":"SUCCESS","RequestToken":"t","Identifier":"q-1"}}"#;
pub const MODEL: &str = r#"{"ResourceDescription":{"Identifier":"q-1","Properties":"{}"}}"#;

#[derive(Debug, Clone, Default)]
pub struct ReceivedRequest {
    pub target: String,
    pub head: String,
    pub body: String,
}

/// A response. Status 0 means that the server never responds.
#[derive(Debug, Clone)]
pub struct Reply {
    pub status: u16,
    pub content_type: &'static str,
    pub body: String,
    /// Overrides `Content-Length`.
    pub length: Option<usize>,
}

#[allow(dead_code, reason = "not every test needs every kind")]
impl Reply {
    /// Never responds.
    pub fn hang() -> Self {
        Self::json(0, "")
    }

    pub fn json(status: u16, body: impl Into<String>) -> Self {
        Self { status, content_type: "application/x-amz-json-1.0", body: body.into(), length: None }
    }
}

/// Chooses a response by the request and by the number of earlier calls of its operation.
type Rule = Arc<dyn Fn(&ReceivedRequest, usize) -> Reply + Send + Sync>;

pub struct Server {
    pub url: String,
    seen: Arc<Mutex<Vec<ReceivedRequest>>>,
}

impl Server {
    /// `rule` gets the operation (from `X-Amz-Target` or `Action`) and its number of earlier calls.
    pub async fn start(rule: impl Fn(&str, usize) -> Reply + Send + Sync + 'static) -> Self {
        Self::on(TcpListener::bind("127.0.0.1:0").await.unwrap(), rule)
    }

    /// Like [`Self::start`], on an existing listener.
    pub fn on(listener: TcpListener, rule: impl Fn(&str, usize) -> Reply + Send + Sync + 'static) -> Self {
        Self::with_rule(listener, Arc::new(move |request, before| rule(&request.target, before)))
    }

    /// Starts a server whose responses depend on the whole request.
    pub async fn handling(handler: impl Fn(&ReceivedRequest) -> Reply + Send + Sync + 'static) -> Self {
        Self::with_rule(TcpListener::bind("127.0.0.1:0").await.unwrap(), Arc::new(move |request, _| handler(request)))
    }

    fn with_rule(listener: TcpListener, rule: Rule) -> Self {
        let url = format!("http://{}", listener.local_addr().unwrap());
        let seen: Arc<Mutex<Vec<ReceivedRequest>>> = Arc::default();
        let log = seen.clone();
        tokio::spawn(async move {
            while let Ok((stream, _)) = listener.accept().await {
                // Headers and body are separate writes, so avoid delayed-ACK stalls.
                stream.set_nodelay(true).unwrap();
                tokio::spawn(serve(stream, rule.clone(), log.clone()));
            }
        });
        Self { url, seen }
    }

    pub fn seen(&self) -> Vec<ReceivedRequest> {
        self.seen.lock().unwrap().clone()
    }

    pub fn count(&self, target: &str) -> usize {
        self.seen().iter().filter(|seen| seen.target == target).count()
    }
}

async fn serve(stream: TcpStream, rule: Rule, log: Arc<Mutex<Vec<ReceivedRequest>>>) {
    let mut stream = BufReader::new(stream);
    while let Ok(mut seen) = read_request(&mut stream).await {
        seen.head = seen.head.trim_end().to_lowercase();
        let response = {
            let mut log = log.lock().unwrap();
            let before = log.iter().filter(|other| other.target == seen.target).count();
            let response = rule(&seen, before);
            log.push(seen);
            response
        };
        if response.status == 0 {
            std::future::pending::<()>().await;
        }
        let head = format!(
            "HTTP/1.1 {} X\r\ncontent-type: {}\r\ncontent-length: {}\r\nx-amzn-requestid: id-1\r\n\r\n",
            response.status,
            response.content_type,
            response.length.unwrap_or(response.body.len())
        );
        let sent = async {
            stream.write_all(head.as_bytes()).await?;
            stream.write_all(response.body.as_bytes()).await
        };
        if sent.await.is_err() || response.length.is_some() {
            return;
        }
    }
}

/// Reads one request and nothing after it. The head is as received, with the empty line.
pub async fn read_request(stream: &mut (impl AsyncRead + Unpin)) -> io::Result<ReceivedRequest> {
    let mut head = String::new();
    while !head.ends_with("\r\n\r\n") {
        head.push(stream.read_u8().await?.into());
    }
    let lowercase = head.to_lowercase();
    let header = |name| lowercase.lines().find_map(|line| line.strip_prefix(name)).map(str::trim);
    let mut body = vec![0; header("content-length:").and_then(|length| length.parse().ok()).unwrap_or(0)];
    stream.read_exact(&mut body).await?;
    let body = String::from_utf8_lossy(&body).into_owned();
    let action = body.split('&').find_map(|pair| pair.strip_prefix("Action="));
    let target = header("x-amz-target:").and_then(|target| target.rsplit('.').next()).or(action);
    Ok(ReceivedRequest { target: target.unwrap_or_default().to_lowercase(), head, body })
}
