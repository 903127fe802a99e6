//! An HTTP relay that lets a test rewrite, answer or lose S3 requests.

use std::io::{self, BufReader, Read as _, Write as _};
use std::net::TcpStream;

use tests::harness::http::{Message, listen};

use super::Bucket;

pub enum Action {
    Forward,
    /// Forwards the request and closes the connection without a response.
    LoseResponse,
    /// Responds with a status, header lines and an error code.
    Respond(u16, &'static str, &'static str),
    /// Responds with AccessDenied and this message.
    Deny(&'static str),
}

/// Starts a relay to `bucket`. `decide` gets the request line and the header lines, and may change them or block.
pub fn start(bucket: &Bucket, decide: impl Fn(&mut Vec<String>) -> Action + Send + Sync + 'static) -> Bucket {
    let upstream = bucket.endpoint.replace("http://", "");
    Bucket { endpoint: listen(move |client| serve(client, &upstream, &decide)).unwrap() }
}

fn serve(mut client: &TcpStream, upstream: &str, decide: &dyn Fn(&mut Vec<String>) -> Action) -> io::Result<()> {
    let request = Message::read(&mut BufReader::new(client))?;
    let mut head = request.head.lines().take_while(|line| !line.is_empty()).map(str::to_owned).collect();
    let action = decide(&mut head);
    let reply = match action {
        Action::Respond(status, headers, code) => Some((status, headers, code, "no")),
        Action::Deny(message) => Some((403, "", "AccessDenied", message)),
        Action::Forward | Action::LoseResponse => None,
    };
    if let Some((status, headers, code, message)) = reply {
        let error = format!("<Error><Code>{code}</Code><Message>{message}</Message></Error>");
        let body = if head[0].starts_with("HEAD") { "" } else { &error };
        let length = body.len();
        return write!(
            client,
            "HTTP/1.1 {status} X\r\n{headers}content-length: {length}\r\nconnection: close\r\n\r\n{body}"
        );
    }
    let mut server = TcpStream::connect(upstream)?;
    server.write_all(format!("{}\r\nconnection: close\r\n\r\n", head.join("\r\n")).as_bytes())?;
    server.write_all(&request.body)?;
    let mut response = Vec::new();
    server.read_to_end(&mut response)?;
    if matches!(action, Action::Forward) { client.write_all(&response) } else { Ok(()) }
}
