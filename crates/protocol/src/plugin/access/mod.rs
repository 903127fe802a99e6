//! Decides who may call a service that acts with its owner's credentials and files.

mod socket_query;
mod socket_table;

use std::net::SocketAddr;
use std::sync::Arc;

use subtle::ConstantTimeEq as _;
use tokio::net::TcpStream;
use tonic::Status;
use tonic::codegen::http::{HeaderMap, header};

use super::listen::{ADDRESS_VARIABLE, Listener, Stream};

/// Nothing limits the rate of guesses, so a token must be long.
const MIN_TOKEN_BYTES: usize = 16;
const HAS_SOCKET_TABLE: bool = cfg!(any(target_os = "linux", target_os = "android"));

/// The callers that a server accepts. It has no `Debug`, which would print the token.
#[derive(Clone)]
pub struct Access(Rule);

#[derive(Clone)]
enum Rule {
    Anyone,
    Owner {
        token_variable: &'static str,
    },
    /// The owner, or anyone if the system does not name callers. The engine's token is no fallback: an SDK can set its
    /// variable for an engine that does not send it.
    Plugin,
    Token(Arc<str>),
    Reject(Status),
}

impl Access {
    pub(super) const ANYONE: Self = Self(Rule::Anyone);

    /// For a plugin's loopback port: accepts only the user of this process, if the system names the users of callers.
    pub const PLUGIN: Self = Self(Rule::Plugin);

    /// With a token, accepts the calls that carry it. Without one, accepts the user of this process or, over TCP
    /// on systems other than Linux, any loopback caller.
    ///
    /// `token_variable` is the setting that messages refer to.
    ///
    /// # Errors
    ///
    /// A message if the token is too short or cannot be sent in a header.
    pub fn new(token: Option<&str>, token_variable: &'static str) -> Result<Self, String> {
        match token.map(str::trim) {
            None => Ok(Self(Rule::Owner { token_variable })),
            Some(token) if token.len() >= MIN_TOKEN_BYTES && token.bytes().all(|byte| byte.is_ascii_graphic()) => {
                Ok(Self(Rule::Token(token.into())))
            }
            Some(_) => Err(format!(
                "{token_variable}: expected at least {MIN_TOKEN_BYTES} ASCII characters without spaces; generate a \
                 token with `openssl rand -hex 32`"
            )),
        }
    }

    /// Whether callers need a token.
    #[must_use]
    pub fn has_token(&self) -> bool {
        matches!(self.0, Rule::Token(_))
    }

    /// Returns a warning to print at start if the users of `listener`'s callers cannot be identified.
    #[must_use]
    pub fn notice(&self, listener: &Listener) -> Option<String> {
        let (Rule::Owner { token_variable }, Some(address)) = (&self.0, listener.tcp_address()) else { return None };
        let consequence = match HAS_SOCKET_TABLE {
            true if socket_table::lists_listener(address) => return None,
            true => "every call is rejected",
            false => "every user of this machine can run commands as you",
        };
        Some(format!(
            "warning: this system does not report the user of a TCP caller, so {consequence}; set {token_variable}, \
             or listen on a Unix socket"
        ))
    }

    /// Returns the rule for the calls of one connection.
    pub(super) async fn of_connection(self, stream: &Stream) -> Self {
        if let (Rule::Plugin, Stream::Tcp(stream)) = (&self.0, stream) {
            return match is_tcp_owner(stream).await || !names_callers(stream).await {
                true => Self::ANYONE,
                false => Self(Rule::Reject(Status::permission_denied(format!(
                    "this plugin accepts only calls from the user who started it; to accept others, start it with \
                     {ADDRESS_VARIABLE}=127.0.0.1"
                )))),
            };
        }
        let Rule::Owner { token_variable } = self.0 else { return self };
        let is_owner = match stream {
            Stream::Tcp(stream) => is_tcp_owner(stream).await,
            #[cfg(unix)]
            Stream::Unix(stream) => stream.peer_cred().is_ok_and(|caller| Some(caller.uid()) == own_user()),
        };
        if is_owner {
            return Self::ANYONE;
        }
        Self(Rule::Reject(Status::permission_denied(format!(
            "this server accepts only local calls from the user who started it; to accept others, start it with \
             {token_variable} and send that token"
        ))))
    }

    /// Checks one call of a connection.
    pub(super) fn check(&self, headers: &HeaderMap) -> Result<(), Status> {
        match &self.0 {
            Rule::Anyone => Ok(()),
            Rule::Token(token) if bearer(headers).is_some_and(|sent| sent.ct_eq(token.as_bytes()).into()) => Ok(()),
            Rule::Reject(status) => Err(status.clone()),
            Rule::Token(_) | Rule::Owner { .. } | Rule::Plugin => Err(Status::unauthenticated(
                "the token is missing or incorrect; send the server's token as `authorization: Bearer TOKEN`",
            )),
        }
    }
}

fn bearer(headers: &HeaderMap) -> Option<&[u8]> {
    let (scheme, token) = headers.get(header::AUTHORIZATION)?.to_str().ok()?.split_once(' ')?;
    scheme.eq_ignore_ascii_case("bearer").then(|| token.trim().as_bytes())
}

async fn is_tcp_owner(stream: &TcpStream) -> bool {
    let (Ok(caller), Ok(server)) = (stream.peer_addr(), stream.local_addr()) else { return false };
    if !HAS_SOCKET_TABLE {
        return canonical(caller).ip().is_loopback();
    }
    let user = match socket_query::user_of(canonical(caller), canonical(server)) {
        None => tokio::task::spawn_blocking(move || socket_table::user_of(caller, server)).await.ok().flatten(),
        user => user,
    };
    // If the caller has reset the connection, the row may belong to a later one from the same port.
    user.is_some() && user == own_user() && stream.peer_addr().is_ok()
}

/// Judged by the listener, because a caller can hide its own row by closing the socket after it has sent a request.
async fn names_callers(stream: &TcpStream) -> bool {
    let Ok(server) = stream.local_addr() else { return true };
    own_user().is_some()
        && tokio::task::spawn_blocking(move || socket_table::lists_listener(server)).await.unwrap_or(true)
}

/// Removes the differences between an IPv4 address and its IPv6 notation, which dual-stack clients use.
fn canonical(address: SocketAddr) -> SocketAddr {
    SocketAddr::new(address.ip().to_canonical(), address.port())
}

/// Returns the effective user of this process, unless it cannot be distinguished from other users.
#[cfg(unix)]
fn own_user() -> Option<u32> {
    // In a user namespace, every user without a mapping appears under this id.
    const OVERFLOW_USER: u32 = 65534;
    let user = tokio::net::UnixStream::pair().ok()?.0.peer_cred().ok()?.uid();
    let maps_everyone =
        || std::fs::read_to_string("/proc/self/uid_map").is_ok_and(|map| map.trim_end().ends_with("4294967295"));
    (user != OVERFLOW_USER || !HAS_SOCKET_TABLE || maps_everyone()).then_some(user)
}

#[cfg(not(unix))]
fn own_user() -> Option<u32> {
    None
}
