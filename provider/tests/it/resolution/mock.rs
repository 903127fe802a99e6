//! One loopback port that acts as STS, Cloud Control, SSO, sign-in, the container and instance endpoints, and an HTTP or
//! SOCKS proxy, with or without TLS. As a proxy it serves the request itself and never forwards it.

use std::io;
use std::sync::{Arc, Mutex};

use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use serde_json::json;
use tokio::io::{AsyncRead, AsyncReadExt as _, AsyncWrite, AsyncWriteExt as _};
use tokio::net::{TcpListener, TcpStream};
use tokio_rustls::TlsAcceptor;

use super::FIXTURES;
use crate::support::server::read_request;

const EXPIRY: &str = "2099-01-01T00:00:00Z";
const TLS_HANDSHAKE: u8 = 22;
const SOCKS_VERSION: u8 = 5;

#[derive(Clone)]
pub struct Mock {
    pub address: String,
    /// The head and body of every request.
    pub requests: Arc<Mutex<Vec<String>>>,
    tls: TlsAcceptor,
}

impl Mock {
    pub async fn start(certificate: &str) -> Self {
        let chain = vec![CertificateDer::from_pem_file(format!("{FIXTURES}/{certificate}.pem")).unwrap()];
        let key = PrivateKeyDer::from_pem_file(format!("{FIXTURES}/key.pem")).unwrap();
        #[expect(deprecated, reason = "a test server needs no choice of cryptography")]
        let config = rustls::ServerConfig::builder().with_no_client_auth().with_single_cert(chain, key).unwrap();
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let address = listener.local_addr().unwrap().to_string();
        let mock = Self { address, requests: Arc::default(), tls: Arc::new(config).into() };
        let server = mock.clone();
        tokio::spawn(async move {
            while let Ok((stream, _)) = listener.accept().await {
                tokio::spawn(server.clone().serve(stream));
            }
        });
        mock
    }

    async fn serve(self, mut stream: TcpStream) -> io::Result<()> {
        let mut first = [0];
        while stream.peek(&mut first).await? > 0 {
            match first[0] {
                TLS_HANDSHAKE => return self.exchange(&mut self.tls.accept(stream).await?).await,
                SOCKS_VERSION => {
                    for reply in [&[5, 0][..], &[5, 0, 0, 1, 0, 0, 0, 0, 0, 0]] {
                        let mut message = [0; 512];
                        let length = stream.read(&mut message).await?;
                        self.requests.lock().unwrap().push(format!("SOCKS {}", message[..length].escape_ascii()));
                        stream.write_all(reply).await?;
                    }
                }
                _ => self.exchange(&mut stream).await?,
            }
        }
        Ok(())
    }

    async fn exchange(&self, stream: &mut (impl AsyncRead + AsyncWrite + Unpin)) -> io::Result<()> {
        let request = read_request(stream).await.map(|request| request.head + &request.body)?;
        let response = if request.starts_with("CONNECT ") {
            "HTTP/1.1 200 OK\r\n\r\n".to_owned()
        } else {
            let (status, body) = respond(&request, !self.requests.lock().unwrap().is_empty());
            format!("HTTP/1.1 {status} X\r\nconnection: close\r\ncontent-length: {}\r\n\r\n{body}", body.len())
        };
        self.requests.lock().unwrap().push(request);
        stream.write_all(response.as_bytes()).await?;
        stream.flush().await
    }
}

/// The access key that signed a request; empty if it is unsigned.
pub fn signer(request: &str) -> &str {
    between(request, "Credential=", '/')
}

fn between<'a>(text: &'a str, start: &str, end: char) -> &'a str {
    text.split_once(start).and_then(|(_, rest)| rest.split(end).next()).unwrap_or_default()
}

pub fn respond(request: &str, is_retry: bool) -> (u16, String) {
    let keys = |name| json!({"accessKeyId": name, "secretAccessKey": "canary", "sessionToken": "canary"});
    let body = match between(request, " ", ' ').split('?').next().unwrap() {
        "/flaky" if !is_retry => return (503, String::new()),
        "/container" | "/flaky" => json!({"AccessKeyId": "container", "SecretAccessKey": "canary"}),
        "/latest/api/token" => return (200, "imds-token".to_owned()),
        path if path.ends_with("/security-credentials/") => return (200, "role\n".to_owned()),
        path if path.ends_with("/security-credentials/role") => {
            json!({"Code": "Success", "AccessKeyId": "instance", "SecretAccessKey": "canary", "Expiration": EXPIRY})
        }
        "/federation/credentials" => {
            let mut role = keys("sso");
            role["expiration"] = json!(4_000_000_000_000_u64);
            json!({"roleCredentials": role})
        }
        "/token" => json!({"accessToken": "refreshed-token", "refreshToken": "rotated-canary", "expiresIn": 3600}),
        "/v1/token" => {
            json!({"accessToken": keys("refreshed"), "expiresIn": 900, "refreshToken": "r", "tokenType": "t"})
        }
        _ if request.contains(".GetResource") => {
            json!({"ResourceDescription": {"Identifier": "a", "Properties": "{}"}})
        }
        _ if request.contains("Action=") => return sts(request, is_retry),
        _ => return (404, String::new()),
    };
    (200, body.to_string())
}

/// The access key of a role is `SIGNER.ROLE`, so that the last signer shows the whole chain.
fn sts(request: &str, is_retry: bool) -> (u16, String) {
    let error = |code, message: &str| {
        (400, format!("<ErrorResponse><Error><Code>{code}</Code><Message>{message}</Message></Error></ErrorResponse>"))
    };
    let result = match between(request, "role%2F", '&') {
        "" => "<Account>111122223333</Account>".to_owned(),
        "invalid" => return error("ValidationError", &format!("Value '{}'", between(request, "ExternalId=", '&'))),
        "flaky" if !is_retry => return error("InvalidIdentityToken", "no key"),
        role => format!(
            "<Credentials><AccessKeyId>{}.{role}</AccessKeyId><SecretAccessKey>canary</SecretAccessKey>\
             <SessionToken>canary</SessionToken><Expiration>{EXPIRY}</Expiration></Credentials>",
            if request.contains("WebIdentityToken=") { "web" } else { signer(request) }
        ),
    };
    let action = between(request, "Action=", '&');
    (200, format!("<{action}Response><{action}Result>{result}</{action}Result></{action}Response>"))
}
