//! The settings and programs of the servers in every plan.

use std::io;
use std::time::Duration;

use zablab_harness::{Program, Servers};

use crate::options::Options;

/// `tickTime`, kept short so that elections finish quickly.
pub const TICK: Duration = Duration::from_millis(500);
/// `syncLimit`, in ticks.
pub const SYNC_LIMIT: u32 = 5;
/// `initLimit`, in ticks. A leader that can send but not receive is dropped after `syncLimit`, wins
/// the next election, and is dropped again after `initLimit`. The sum of both must stay well below
/// the longest outage that a run allows.
const INIT_LIMIT: u32 = 8;

/// Returns the stopped servers 1 to `count`, with a plan's `lines` and those of the options.
///
/// # Errors
/// Fails if no ports are free.
pub fn create_servers(options: &Options, count: u16, lines: &str) -> io::Result<Servers> {
    let settings = format!(
        "tickTime={}\ninitLimit={INIT_LIMIT}\nsyncLimit={SYNC_LIMIT}\nmaxClientCnxns=0\n{lines}{}",
        TICK.as_millis(),
        options.lines
    );
    let mut servers = Servers::new(&options.binary, &options.folder, count, &settings)?;
    for (id, zookeeper) in &options.zookeeper {
        servers.set_program(*id, Program::ZooKeeper(zookeeper.clone()));
    }
    Ok(servers)
}
