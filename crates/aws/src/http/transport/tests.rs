//! Slow and failing connections, on a simulated clock. The proxy serves each request itself.

use std::collections::BTreeMap;

use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use tokio::io::{AsyncRead, AsyncReadExt as _, AsyncWrite, AsyncWriteExt as _};
use tokio::net::{TcpListener, TcpSocket};
use tokio::time::{Instant, sleep};

use super::*;
use crate::config;
use crate::identity::connect;

const FIXTURES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../provider/tests/fixtures/resolution");
const NEVER: Duration = Duration::from_hours(1);

async fn read_until(stream: &mut (impl AsyncRead + Unpin), end: &[u8]) -> io::Result<()> {
    let mut bytes = Vec::new();
    while !bytes.ends_with(end) {
        bytes.push(stream.read_u8().await?);
    }
    Ok(())
}

async fn respond(mut stream: impl AsyncRead + AsyncWrite + Unpin, delay: Duration) -> io::Result<()> {
    const BODY: &str = "<GetCallerIdentityResponse><GetCallerIdentityResult><Account>1</Account>\
        </GetCallerIdentityResult></GetCallerIdentityResponse>";
    read_until(&mut stream, b"Version=2011-06-15").await?;
    sleep(delay).await;
    stream.write_all(format!("HTTP/1.1 200 OK\r\ncontent-length: {}\r\n\r\n{BODY}", BODY.len()).as_bytes()).await?;
    stream.flush().await
}

/// Starts a proxy that needs `opening` for each tunnel and then `responding` for the response. Returns its URL.
async fn proxy(scheme: &'static str, opening: Duration, responding: Duration) -> String {
    let chain = vec![CertificateDer::from_pem_file(format!("{FIXTURES}/server.pem")).unwrap()];
    let key = PrivateKeyDer::from_pem_file(format!("{FIXTURES}/key.pem")).unwrap();
    #[expect(deprecated, reason = "a test server needs no choice of cryptography")]
    let config = rustls::ServerConfig::builder().with_no_client_auth().with_single_cert(chain, key).unwrap();
    let tls = tokio_rustls::TlsAcceptor::from(Arc::new(config));
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("{scheme}://{}", listener.local_addr().unwrap());
    tokio::spawn(async move {
        while let Ok((mut stream, _)) = listener.accept().await {
            let tls = tls.clone();
            tokio::spawn(async move {
                stream.set_nodelay(true)?;
                sleep(opening).await;
                if scheme == "socks5" {
                    read_until(&mut stream, &[5, 1, 0]).await?;
                    stream.write_all(&[5, 0]).await?;
                    read_until(&mut stream, &443_u16.to_be_bytes()).await?;
                    stream.write_all(&[5, 0, 0, 1, 0, 0, 0, 0, 0, 0]).await?;
                } else {
                    read_until(&mut stream, b"\r\n\r\n").await?;
                    stream.write_all(b"HTTP/1.1 200 OK\r\n\r\n").await?;
                }
                respond(tls.accept(stream).await?, responding).await
            });
        }
    });
    url
}

/// Looks up the account through `proxy`. Returns it or the error, and the simulated seconds.
async fn account(proxy: &str) -> (String, u64) {
    let home = tempfile::tempdir().unwrap();
    let environment = |name: &str| match name {
        "HTTPS_PROXY" => Some(proxy.to_owned()),
        "HOME" => home.path().to_str().map(str::to_owned),
        _ => None,
    };
    let settings = [
        ("region", "eu-west-1"),
        ("accessKey", "a"),
        ("secretKey", "s"),
        ("insecure", "true"),
        ("endpoints", r#"{"sts":"https://aws.test"}"#),
    ];
    let settings = BTreeMap::from(settings.map(|(key, value)| (key.to_owned(), value.to_owned())));
    let configuration = config::read(&value::Map::new(), &settings, None, &environment).unwrap();
    let session = connect(&configuration, &environment, &mut Vec::new()).unwrap();
    // The clock jumps to the next timer even while a socket has data, so a timer must always be near.
    let ticker = tokio::spawn(async {
        loop {
            sleep(Duration::from_millis(5)).await;
        }
    });
    let start = Instant::now();
    let result = session.account().await.map_or_else(|error| error.to_string(), str::to_owned);
    ticker.abort();
    (result, start.elapsed().as_secs())
}

#[tokio::test(start_paused = true)]
async fn connections_may_take_half_a_minute() {
    // The limit for the response of STS starts when the connection is open.
    for (scheme, opening, responding) in [("http", 5_500, 0), ("http", 25_000, 15_000), ("socks5", 25_000, 0)] {
        let proxy = proxy(scheme, Duration::from_millis(opening), Duration::from_millis(responding)).await;
        assert_eq!(account(&proxy).await.0, "1", "{scheme} {opening}");
    }
}

#[tokio::test(start_paused = true)]
async fn silent_peers_time_out() {
    let (error, seconds) = account(&proxy("http", NEVER, NEVER).await).await;
    assert!(error.contains("connect timeout (through the proxy") && seconds < 70, "{seconds} s: {error}");
    let (error, seconds) = account(&proxy("http", Duration::ZERO, NEVER).await).await;
    assert!(error.contains("timed out") && seconds < 50, "{seconds} s: {error}");
}

#[tokio::test(start_paused = true)]
async fn refused_connection_fails_within_seconds() {
    let socket = TcpSocket::new_v4().unwrap();
    socket.bind("127.0.0.1:0".parse().unwrap()).unwrap();
    let (error, seconds) = account(&format!("http://{}", socket.local_addr().unwrap())).await;
    assert!(error.contains("refused") && seconds < 10, "{seconds} s: {error}");
}
