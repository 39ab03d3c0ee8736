//! Finds out whether another program listens on a port that an ensemble is about to use.
//!
//! Binding does not always show this. On macOS, the loopback address can be bound beside a
//! listener on all addresses, such as ZooKeeper's, and would then take its local clients.

use std::io;
use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream};
use std::time::Duration;

/// A free port refuses a connection at once, unless a firewall drops it.
const CONNECT_TIMEOUT: Duration = Duration::from_millis(200);

/// Checks that a loopback port accepts no connection, and can be bound.
pub(super) fn require_free(port: u16) -> io::Result<()> {
    require_no_listener(port)?;
    TcpListener::bind((Ipv4Addr::LOCALHOST, port)).map(drop)
}

/// Fails with `AddrInUse` if a loopback port accepts a connection.
pub(super) fn require_no_listener(port: u16) -> io::Result<()> {
    let address = SocketAddr::from((Ipv4Addr::LOCALHOST, port));
    let Ok(stream) = TcpStream::connect_timeout(&address, CONNECT_TIMEOUT) else {
        return Ok(());
    };
    // If the system picks the same port as the source, the socket connects to itself.
    if stream.local_addr()? == address {
        return Ok(());
    }
    Err(rustix::io::Errno::ADDRINUSE.into())
}

#[cfg(test)]
mod tests {
    use socket2::{Domain, Socket, Type};

    use super::*;

    #[test]
    fn a_listener_is_found_by_connecting_to_it() {
        let socket = Socket::new(Domain::IPV4, Type::STREAM, None).expect("a socket");
        socket.bind(&SocketAddr::from((Ipv4Addr::LOCALHOST, 0)).into()).expect("a free port");
        let port = socket.local_addr().expect("an address").as_socket().expect("IP").port();
        assert!(require_no_listener(port).is_ok());

        socket.listen(1).expect("the socket is bound");
        let error = require_no_listener(port).expect_err("the port has a listener");
        assert_eq!(error.kind(), io::ErrorKind::AddrInUse);
    }
}
