//! A process that occupies a server's port. It listens, but never accepts a connection.

use std::io::{self, BufRead, BufReader};
use std::net::{Ipv4Addr, TcpListener};
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use super::steps::Port;

/// The first argument of the process.
pub const FLAG: &str = "--occupy";
const RETRY_INTERVAL: Duration = Duration::from_millis(10);

/// The running process. Dropping it frees the port.
pub struct Occupant(Child);

impl Occupant {
    /// Starts the process through `enter_host`, and waits until it has tried to open `port`.
    ///
    /// # Errors
    /// Fails if the process does not start.
    pub fn start(mut enter_host: Command, port: Port) -> io::Result<Occupant> {
        enter_host.arg(std::env::current_exe()?).args([FLAG, &(port as u16).to_string()]);
        let mut child = enter_host.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn()?;
        let first_line = child.stdout.take().and_then(|out| BufReader::new(out).lines().next());
        let occupant = Occupant(child);
        first_line
            .ok_or_else(|| io::Error::other(format!("cannot occupy the {port:?} port")))??;
        Ok(occupant)
    }
}

impl Drop for Occupant {
    fn drop(&mut self) {
        // The process may already have exited.
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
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
