//! Asks Linux for the user of one TCP socket, through `sock_diag(7)`.
//!
//! A read of [`super::socket_table`] walks a hash table of the kernel, which takes longer than the rest of a plugin's start.
//! It is still needed, because some kernels and sandboxes lack this interface.

use std::io::Read as _;
use std::net::{SocketAddr, SocketAddrV4};

use socket2::{Socket, Type};

const AF_NETLINK: i32 = 16;
const NETLINK_SOCK_DIAG: i32 = 4;
const SOCK_DIAG_BY_FAMILY: [u8; 2] = 20_u16.to_ne_bytes();
const NLM_F_REQUEST: [u8; 2] = 1_u16.to_ne_bytes();
const AF_INET: u8 = 2;
const IPPROTO_TCP: u8 = 6;
const TCP_ESTABLISHED: u8 = 1;

/// Returns the user whose socket at `caller` is connected to `server`, over IPv4 as the engine connects.
pub(super) fn user_of(caller: SocketAddr, server: SocketAddr) -> Option<u32> {
    let (SocketAddr::V4(caller), SocketAddr::V4(server)) = (caller, server) else { return None };
    let mut socket = Socket::new(AF_NETLINK.into(), Type::DGRAM, Some(NETLINK_SOCK_DIAG.into())).ok()?;
    // The kernel has answered when `send` returns.
    socket.set_nonblocking(true).ok()?;
    socket.send(&request(caller, server)).ok()?;
    let mut reply = [0; 88];
    socket.read_exact(&mut reply).ok()?;

    // An `nlmsghdr` and an `inet_diag_msg`. A socket that its process has closed has no inode, and user 0.
    let (kind, state, user, inode) = (&reply[4..6], reply[17], &reply[80..84], &reply[84..]);
    let is_open = kind == SOCK_DIAG_BY_FAMILY && state == TCP_ESTABLISHED && inode != [0; 4];
    user.try_into().ok().filter(|_| is_open).map(u32::from_ne_bytes)
}

/// An `nlmsghdr` and an `inet_diag_req_v2`.
fn request(caller: SocketAddrV4, server: SocketAddrV4) -> Vec<u8> {
    let header = [&72_u32.to_ne_bytes()[..], &SOCK_DIAG_BY_FAMILY, &NLM_F_REQUEST, &[0; 8]].concat();
    let ports = [caller, server].map(|it| it.port().to_be_bytes()).concat();
    let addresses = [caller, server].map(|it| [&it.ip().octets()[..], &[0; 12]].concat()).concat();
    let (all_states, any_interface, no_cookie) = ([0xff; 4], [0; 4], [0xff; 8]);
    [&header[..], &[AF_INET, IPPROTO_TCP, 0, 0], &all_states, &ports, &addresses, &any_interface, &no_cookie].concat()
}

#[cfg(all(test, target_os = "linux"))]
mod tests {
    use std::net::{TcpListener, TcpStream};

    use super::super::socket_table;
    use super::*;

    #[test]
    fn only_an_open_connection_has_a_user_as_in_the_table() {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let server = listener.local_addr().unwrap();
        let client = TcpStream::connect(server).unwrap();
        let caller = client.local_addr().unwrap();
        assert_eq!(user_of(caller, server), Some(socket_table::user_of(caller, server).unwrap()));
        // Without such a connection, the kernel answers with the listener, or with an error.
        assert_eq!([user_of(server, server), user_of(caller, caller)], [None; 2]);
        drop(client);
        assert_eq!(user_of(caller, server), None);
    }
}
