//! The `faults` plan: phases of fault injection under writers, readers and client bursts. Between
//! phases, all faults are cleared, the trees are compared and resource usage is sampled. The
//! ensemble is also resized periodically.

use std::io;
use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::sync::Arc;
use std::time::Duration;

use zablab_core::prng::Prng;
use zablab_harness::{Direction, Fault, Servers};

use crate::client_burst;
use crate::faults::{FaultGenerator, FaultInjector};
use crate::growth::{self, expect_all_serving};
use crate::options::Options;
use crate::readers::Readers;
use crate::registers::RegisterClients;
use crate::report::Report;
use crate::setup::create_servers;
use crate::trees;
use crate::usage::Usage;
use crate::writers::{SharedState, Writers};

/// The duration of one fault injection phase.
const PHASE_DURATION: Duration = Duration::from_secs(40);
/// The number of phases between two rounds of ensemble resizing.
const PHASES_PER_RESIZE: u64 = 4;
const READERS: u64 = 4;
/// Extra `zoo.cfg` lines that make snapshots frequent.
const EXTRA_CONFIG: &str = "snapCount=5000\n";
/// How long to wait for the sessions of a client burst to expire.
const BURST_EXPIRY_WAIT: Duration = Duration::from_secs(8);

/// Runs phases until the configured time has elapsed.
///
/// # Errors
/// Fails if a server cannot be started or its files cannot be written.
pub fn run(options: &Options, report: &Arc<Report>) -> io::Result<()> {
    // ZooKeeper has no safe way to grow by rolling restarts.
    let is_mixed = !options.zookeeper.is_empty();
    let mut servers = if is_mixed {
        create_servers(options, options.servers, EXTRA_CONFIG)?
    } else {
        create_servers(options, growth::MAX_SERVER_ID, EXTRA_CONFIG)?
    };
    let network = servers.enable_proxies(&servers.ids())?;

    let mut members: Vec<u16> = (1..=options.servers).collect();
    // This server may later be removed from the ensemble and added again.
    let small_id = members.iter().copied().find(|id| servers.is_zablab(*id));
    let small = small_id.and_then(|id| SmallDisk::mount(servers.data_dir(id), report));
    servers.start_ensemble(&members)?;
    expect_all_serving(&mut servers, report);

    let common = Arc::new(SharedState::new(Arc::clone(report), options));
    let addresses = servers.addresses();
    let seed = options.seed;
    let writers = Writers::start(&common, &addresses, options.clients, seed);
    let readers = Readers::start(&common, &addresses, (READERS, options.clients), seed);
    let registers = RegisterClients::start(&common, &addresses, seed);

    let mut kinds = vec![
        Fault::Crash,
        Fault::Pause,
        Fault::Isolate,
        Fault::PartitionOneWay(Direction::Outgoing),
        Fault::Wipe,
    ];
    if small_id.is_some() {
        kinds.push(Fault::PowerOff { seed });
    }
    if small.is_some() {
        kinds.push(Fault::FillDisk { free_len: 0 });
    }
    let mut injector = FaultInjector::new(FaultGenerator::new(seed, &kinds), network, small_id);

    let mut prng = Prng::new(seed);
    let mut usage = Usage::default();
    let end = report.elapsed() + options.duration;
    for phase in 1.. {
        let crowd =
            client_burst::spawn_burst(report, &healthy_client_addresses(&servers), prng.next_u64());
        injector.run_for(PHASE_DURATION, &mut servers, report, || common.last_write())?;
        injector.clear_all(&mut servers, report)?;
        if crowd.join().is_err() {
            report.record_failure("a client burst thread panicked".to_owned());
        }

        expect_all_serving(&mut servers, report);
        std::thread::sleep(BURST_EXPIRY_WAIT);
        common.with_writers_paused(|| trees::compare(report, &servers.healthy_addresses(), None));
        usage.sample(&servers, report);
        report.log(format!("phase {phase}: {}", report.counts()));

        if report.elapsed() >= end {
            break;
        }
        if !is_mixed && phase % PHASES_PER_RESIZE == 0 {
            let steps = growth::plan_round(&mut prng, &mut members);
            growth::apply_steps(&steps, &mut servers, &common)?;
        }
    }

    let must_be = writers.finish();
    readers.finish(&common);
    registers.finish(report);
    trees::compare(report, &servers.healthy_addresses(), Some(&must_be));
    usage.check_for_leaks(report);
    report.log(format!("longest outage with a quorum: {:.1?}", injector.longest_outage()));
    Ok(())
}

fn healthy_client_addresses(servers: &Servers) -> Vec<std::net::SocketAddr> {
    servers.healthy_addresses().into_iter().map(|(_, address)| address).collect()
}

/// A tmpfs mount that can be filled without affecting the host. Mounting requires root.
struct SmallDisk(PathBuf);

impl SmallDisk {
    fn mount(folder: PathBuf, report: &Report) -> Option<SmallDisk> {
        let made = std::fs::create_dir_all(&folder).is_ok();
        let mut mount = Command::new("mount");
        mount.args(["-t", "tmpfs", "-o", "size=512m", "tmpfs"]).arg(&folder);
        let mounted = mount.stderr(Stdio::null()).status().is_ok_and(|status| status.success());
        if !made || !mounted {
            report.log("skipping full-disk faults: cannot mount a tmpfs (requires root)");
            return None;
        }
        Some(SmallDisk(folder))
    }
}

impl Drop for SmallDisk {
    fn drop(&mut self) {
        // Unmount lazily because the server may still be running.
        let _ = Command::new("umount").arg("--lazy").arg(&self.0).status();
    }
}
