//! A process that occupies a server's port. It listens, but never accepts a connection.

use std::io;
use std::net::{Ipv4Addr, TcpListener};
use std::process::{Command, Stdio};
use std::time::Duration;

use zablab_harness::ChildProcess;

use super::steps::Port;

/// The first argument of the process.
pub const FLAG: &str = "--occupy";
const RETRY_INTERVAL: Duration = Duration::from_millis(10);

/// Starts the process through `enter_host`, and waits until it has tried to open `port`. Dropping
/// the result frees the port.
///
/// # Errors
/// Fails if the process does not start.
pub fn start(mut enter_host: Command, port: Port) -> io::Result<ChildProcess> {
    enter_host.arg(std::env::current_exe()?).args([FLAG, &(port as u16).to_string()]);
    let mut child = ChildProcess::spawn(enter_host.stdin(Stdio::piped()).stdout(Stdio::piped()))?;
    let first_line = child.lines().recv();
    first_line.map_err(|_| io::Error::other(format!("cannot occupy the {port:?} port")))?;
    Ok(child)
}

/// The process's main function: listens on `port` until standard input closes.
///
/// # Errors
/// Fails if the port is invalid.
pub fn listen(port: &str) -> io::Result<()> {
    let address = (Ipv4Addr::UNSPECIFIED, port.parse::<u16>().map_err(io::Error::other)?);
    let mut listener = TcpListener::bind(address);
    println!("started");

    // After an unplanned election, the server itself may have its quorum port open.
    while listener.as_ref().is_err_and(|error| error.kind() == io::ErrorKind::AddrInUse) {
        std::thread::sleep(RETRY_INTERVAL);
        listener = TcpListener::bind(address);
    }
    let _listener = listener?;
    io::copy(&mut io::stdin(), &mut io::sink()).map(drop)
}
