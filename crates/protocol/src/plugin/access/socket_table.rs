//! Finds the user of a local TCP socket in Linux's `/proc/net/tcp` and `/proc/net/tcp6`.

use std::fs::File;
use std::io::{BufRead as _, BufReader};
use std::net::{IpAddr, SocketAddr};

use super::canonical;

const TABLES: [&str; 2] = ["/proc/net/tcp", "/proc/net/tcp6"];
/// The kernel can skip a row when sockets close during a read.
const ATTEMPTS: usize = 3;
const ESTABLISHED: &str = "01";

#[derive(Debug, PartialEq)]
struct Row {
    local: SocketAddr,
    remote: SocketAddr,
    /// Only set for an open connection. A socket that its process has closed is listed with user 0, not its owner.
    user: Option<u32>,
}

/// Returns the user whose socket at `caller` is connected to `server`.
pub(super) fn user_of(caller: SocketAddr, server: SocketAddr) -> Option<u32> {
    find(|row| row.local == canonical(caller) && row.remote == canonical(server))?.user
}

/// Whether the tables work. Some sandboxes hide them or leave them empty.
pub(super) fn lists_listener(address: SocketAddr) -> bool {
    find(|row| row.local == canonical(address)).is_some()
}

fn find(matches: impl Fn(&Row) -> bool) -> Option<Row> {
    let files = TABLES.iter().cycle().take(TABLES.len() * ATTEMPTS).filter_map(|path| File::open(path).ok());
    let lines = files.flat_map(|file| BufReader::new(file).lines().map_while(Result::ok));
    lines.filter_map(|line| parse(&line)).find(matches)
}

fn parse(line: &str) -> Option<Row> {
    let fields: Vec<_> = line.split_whitespace().collect();
    let [_, local, remote, state, _, _, _, user, _, inode, ..] = fields[..] else { return None };
    let user = user.parse().ok().filter(|_| state == ESTABLISHED && inode != "0");
    Some(Row { local: address(local)?, remote: address(remote)?, user })
}

/// Parses `0100007F:1F90`. The IP address is printed as 32-bit words in the machine's byte order.
fn address(text: &str) -> Option<SocketAddr> {
    let (words, port) = text.split_once(':')?;
    let mut bytes = Vec::new();
    for start in (0..words.len()).step_by(8) {
        bytes.extend(u32::from_str_radix(words.get(start..start + 8)?, 16).ok()?.to_ne_bytes());
    }
    let ip = match <[u8; 4]>::try_from(bytes) {
        Ok(bytes) => IpAddr::from(bytes),
        Err(bytes) => IpAddr::from(<[u8; 16]>::try_from(bytes).ok()?),
    };
    Some(canonical(SocketAddr::new(ip, u16::from_str_radix(port, 16).ok()?)))
}

#[cfg(all(test, target_os = "linux", target_endian = "little"))]
mod tests {
    use std::net::{TcpListener, TcpStream};

    use super::*;

    #[test]
    fn both_notations_of_an_address_are_equal() {
        let row = |ip| parse(&format!("0: {ip}:C000 {ip}:1F90 01 0:0 00:0 0 1000 0 7 1"));
        let (local, remote) = ("127.0.0.1:49152".parse().unwrap(), "127.0.0.1:8080".parse().unwrap());
        assert_eq!(row("0100007F"), Some(Row { local, remote, user: Some(1000) }));
        assert_eq!(row("0000000000000000FFFF00000100007F"), row("0100007F"));
        assert_eq!(row("0100007"), None);
    }

    #[test]
    fn closed_socket_has_no_user() {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let server = listener.local_addr().unwrap();
        let client = TcpStream::connect(server).unwrap();
        let caller = client.local_addr().unwrap();
        assert!(lists_listener(server) && user_of(caller, server).is_some());
        drop(client);
        assert_eq!(user_of(caller, server), None);
    }
}
