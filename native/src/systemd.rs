//! Telling systemd that the server has started, for a unit with `Type=notify`.

use std::ffi::OsString;
use std::io;
use std::os::unix::ffi::OsStringExt;

use socket2::{Domain, SockAddr, Socket, Type};
use tracing::warn;

/// Says that the data is read and the ports are open, if systemd waits for that.
pub fn notify_ready() {
    if let Some(name) = std::env::var_os("NOTIFY_SOCKET")
        && let Err(error) = send_ready(name)
    {
        warn!("cannot tell systemd that the server has started: {error}");
    }
}

fn send_ready(name: OsString) -> io::Result<usize> {
    let mut name = name.into_vec();
    // So systemd writes a name in the abstract namespace.
    if let Some(first @ b'@') = name.first_mut() {
        *first = 0;
    }
    let socket = Socket::new(Domain::UNIX, Type::DGRAM, None)?;
    socket.send_to(b"READY=1", &SockAddr::unix(OsString::from_vec(name))?)
}
