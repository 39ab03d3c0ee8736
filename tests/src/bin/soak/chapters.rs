//! The `faults` plan: phases of fault injection under writers, readers and client bursts. Between
//! phases, all faults are cleared, the trees are compared and resource usage is sampled. The
//! ensemble is also resized periodically.

use std::io;
use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::sync::Arc;
use std::time::Duration;

use zablab_core::prng::Prng;

use crate::crowd;
use crate::faults::{Faults, Kind, Trouble};
use crate::growth::{self, wait_until_whole};
use crate::options::Options;
use crate::readers::Readers;
use crate::report::Report;
use crate::servers::Servers;
use crate::trees;
use crate::usage::Usage;
use crate::writers::{Common, Writers};

/// The duration of one fault injection phase.
const CHAPTER: Duration = Duration::from_secs(40);
/// The number of phases between two rounds of ensemble resizing.
const CHAPTERS_TO_GROWTH: u64 = 4;
const READERS: u64 = 4;
/// Extra `zoo.cfg` lines that make snapshots frequent.
const LINES: &str = "snapCount=5000\n";
/// How long to wait for the sessions of a client burst to expire.
const CROWD_GONE: Duration = Duration::from_secs(8);

/// Runs phases until the configured time has elapsed.
///
/// # Errors
/// Fails if a server cannot be started or its files cannot be written.
pub fn run(options: &Options, report: &Arc<Report>) -> io::Result<()> {
    // ZooKeeper has neither `sync.quorum` nor a safe way to grow by rolling restarts.
    let is_mixed = !options.zookeeper.is_empty();
    let mut servers = if is_mixed {
        Servers::new(options, options.servers, LINES)?
    } else {
        Servers::new(options, growth::NUMBERS, &format!("sync.quorum=on\n{LINES}"))?
    };
    let network = servers.connect()?;
    let mut members: Vec<u16> = (1..=options.servers).collect();
    // This server may later be removed from the ensemble and added again.
    let small_id = members.iter().copied().find(|id| servers.is_zablab(*id));
    let small = small_id.and_then(|id| SmallDisk::mount(servers.folder(id).join("data"), report));
    for id in &members {
        servers.configure(*id, &members)?;
        servers.start(*id)?;
    }
    wait_until_whole(&mut servers, report);
    let common = Arc::new(Common::new(Arc::clone(report), options));
    let (addresses, seed) = (servers.addresses(), options.seed);
    let writers = Writers::start(&common, &addresses, options.clients, seed);
    let readers = Readers::start(&common, &addresses, (READERS, options.clients), seed);
    let mut kinds = vec![Kind::Kill, Kind::Pause, Kind::Cut, Kind::CutOneWay, Kind::Wipe];
    kinds.extend(small_id.map(|_| Kind::PowerFailure));
    kinds.extend(small.as_ref().map(|_| Kind::FullDisk));
    let mut trouble = Trouble::new(Faults::new(seed, &kinds), network, small_id);
    let mut prng = Prng::new(seed);
    let mut usage = Usage::default();
    let end = report.elapsed() + Duration::from_secs(60 * options.minutes);
    for chapter in 1.. {
        let crowd = crowd::come(report, &in_use(&servers), prng.next_u64());
        trouble.run_for(CHAPTER, &mut servers, report, || common.last_write())?;
        trouble.mend(&mut servers, report)?;
        if crowd.join().is_err() {
            report.wrong("a client burst thread panicked".to_owned());
        }
        wait_until_whole(&mut servers, report);
        std::thread::sleep(CROWD_GONE);
        common.in_quiet(|| trees::compare(report, &servers.healthy_addresses(), None));
        usage.look(&servers, report);
        report.say(format!("phase {chapter}: {}", report.counts()));
        if report.elapsed() >= end {
            break;
        }
        if !is_mixed && chapter % CHAPTERS_TO_GROWTH == 0 {
            let steps = growth::round(&mut prng, &mut members);
            growth::play(&steps, &mut servers, &common)?;
        }
    }
    let must_be = writers.finish();
    readers.finish(&common);
    trees::compare(report, &servers.healthy_addresses(), Some(&must_be));
    usage.judge(report);
    report.say(format!("longest outage with a quorum: {:.1?}", trouble.longest_outage()));
    Ok(())
}

fn in_use(servers: &Servers) -> Vec<std::net::SocketAddr> {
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
            report.say("skipping full-disk faults: cannot mount a tmpfs (requires root)");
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
