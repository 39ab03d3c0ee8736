//! Generates the `given` lines of a run: its timing, storage settings, members and modes.

use zablab_core::config::{CrossEpochSync, Revision};
use zablab_core::injected_bugs::Bug;
use zablab_core::prng::Prng;
use zablab_core::types::{Epoch, ServerId};

use super::Swarm;
use crate::fuzz::random::one_in;
use crate::fuzz::{DATA_SIZE, FuzzParams};
use crate::script::syntax::ast::{Given, ServerSelector};

/// The largest deviation of a server's clock rate, in parts per million.
const CLOCK_SKEW_MAX_PPM: i32 = 100_000;

impl Swarm {
    /// Generates the initial configuration, excluding clients. All servers are initially down.
    pub(in crate::fuzz) fn initial_config(
        &self,
        prng: &mut Prng,
        params: &FuzzParams,
    ) -> Vec<Given> {
        let mut given = vec![Given::Servers(params.servers)];
        add_timing(&mut given, prng);
        add_storage_settings(&mut given, prng);
        self.add_observer(&mut given, prng, params.servers);
        self.add_server_states(&mut given, prng, params.servers);
        add_session_modes(&mut given, prng, params);
        self.add_joiners(&mut given, prng, params.servers);
        if params.faults.contains(DATA_SIZE) && self.rolling_restart.is_none() && one_in(prng, 3) {
            add_data_size(&mut given, prng);
        }

        given.push(Given::Revision(Revision::LATEST));
        given.extend(params.bugs.names().map(|name| Given::Bug(name.to_owned())));
        given
    }

    /// Sometimes makes the last server an observer. This is rarer with three servers, because two
    /// voters tolerate no failure.
    fn add_observer(&self, given: &mut Vec<Given>, prng: &mut Prng, servers: u32) {
        let observer_one_in = if servers > 3 { 3 } else { 6 };
        if one_in(prng, observer_one_in) && servers > 2 && self.rolling_restart.is_none() {
            given.push(Given::Observers(ServerSelector::one(ServerId(i64::from(servers)))));
        }
    }

    /// Lets the servers begin with different clocks, epochs and election rounds.
    fn add_server_states(&self, given: &mut Vec<Given>, prng: &mut Prng, servers: u32) {
        // A zxid counter near its maximum rolls over during the run.
        if one_in(prng, 5) {
            given.push(Given::Counter(ServerSelector::All, u32::MAX - prng.below(30) as u32));
        }

        let varies_accepted_epochs = one_in(prng, 5);
        let varies_rounds = one_in(prng, 2);
        for sid in (1..=i64::from(servers)).map(ServerId) {
            if self.has_clock_skew {
                let ppm = prng.below(2 * CLOCK_SKEW_MAX_PPM as u64 + 1) as i32 - CLOCK_SKEW_MAX_PPM;
                given.push(Given::ClockPpm(ServerSelector::one(sid), ppm));
            }
            if varies_accepted_epochs && one_in(prng, 3) {
                let epoch = Epoch(1 + prng.below(3) as u32);
                given.push(Given::AcceptedEpoch(ServerSelector::one(sid), epoch));
            }
            if varies_rounds {
                given.push(Given::Round(ServerSelector::one(sid), prng.below(4)));
            }
        }
    }

    /// Leaves some servers out of the first configuration, for a rolling restart or for `reconfig`.
    fn add_joiners(&self, given: &mut Vec<Given>, prng: &mut Prng, servers: u32) {
        if let Some(rolling_restart) = &self.rolling_restart {
            if let Some(range) = rolling_restart.joining_range(servers) {
                given.push(Given::Joining(ServerSelector::List(vec![range])));
            }
        } else if one_in(prng, 6) && servers > 2 {
            given.extend([Given::Reconfig(true), Given::SkipAcl(true)]);
            if one_in(prng, 3) {
                given.push(Given::Joining(ServerSelector::one(ServerId(1))));
            }
        }
    }
}

/// Chooses the simulator's seed, the timeouts, and the latencies of the network and the disks.
fn add_timing(given: &mut Vec<Given>, prng: &mut Prng) {
    let tick_us = prng.pick(&[200_000, 500_000, 2_000_000]);
    given.extend([
        Given::Seed(prng.next_u64()),
        Given::Tick(tick_us),
        Given::InitLimit(5 + prng.below(6) as u32),
        Given::SyncLimit(2 + prng.below(4) as u32),
        Given::Delay(100 + prng.below(10_000)),
        Given::Jitter(prng.pick(&[0, 1000, 20_000])),
        Given::FsyncTime(100 + prng.below(5000)),
        Given::FsyncJitter(prng.pick(&[0, 10_000, 50_000])),
        Given::TcpTimeout(tick_us * (2 + prng.below(20))),
    ]);
}

/// Chooses the limits that decide between DIFF, TRUNC and SNAP. Some are far below their defaults,
/// so that a short run reaches them.
fn add_storage_settings(given: &mut Vec<Given>, prng: &mut Prng) {
    given.extend([
        Given::SnapCount(prng.pick(&[4, 30, 100_000])),
        Given::CommitLogCount(prng.pick(&[2, 10, 500])),
        Given::LogDiff(prng.pick(&[0, 33, u32::MAX])),
        Given::SyncChunkSize(prng.pick(&[1, 500, 1 << 20])),
    ]);
    if one_in(prng, 4) {
        given.push(Given::CrossEpoch(CrossEpochSync::TruncDiff));
    }
}

/// Gives the data a size. Without faults, a synchronization still fits the shortest initLimit of
/// five ticks. With more data, ZooKeeper would not recover either.
fn add_data_size(given: &mut Vec<Given>, prng: &mut Prng) {
    let tick_us =
        given.iter().find_map(|it| if let Given::Tick(us) = it { Some(*us) } else { None });
    let Some(tick_us) = tick_us else { return };

    // One tick moves the data at 100 MB/s.
    given.extend([
        Given::DataSize(tick_us * 100),
        Given::LinkSpeed(prng.pick(&[50, 100, 1000]) * 1_000_000),
        Given::DiskSpeed(prng.pick(&[100, 400, 4000]) * 1_000_000),
    ]);
}

/// Sometimes enables read-only mode and local sessions.
fn add_session_modes(given: &mut Vec<Given>, prng: &mut Prng, params: &FuzzParams) {
    // M28 is a bug of read-only servers.
    if one_in(prng, 4) || params.bugs.has(Bug::ReadOnlyServerLogs) {
        given.push(Given::ReadOnlyMode(true));
    }
    if one_in(prng, 6) {
        given.push(Given::LocalSessions(true));
        given.push(Given::LocalSessionsUpgrading(one_in(prng, 2)));
    }
}
