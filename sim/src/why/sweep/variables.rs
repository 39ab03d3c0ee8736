//! The numbers of a run that can be varied, and the values that are tried for each.

use serde::{Deserialize, Serialize};

use super::faults::PlannedFault;
use crate::ids::Host;
use crate::lab::frames::sentence::SentenceArg;
use crate::op::ClientOp;
use crate::script::syntax::ast::{Given, ServerSelector};
use crate::sim_config::SimConfig;
use crate::simulation::fault::Fault;
use crate::simulation::step::Step;
use crate::why::plan::Plan;
use crate::why::wording::Phrase;

/// The number of evenly spaced values that are tried, besides the run's own.
const VALUE_COUNT: u64 = 10;
const SERVERS_MAX: u64 = 7;
/// About the length of an election on a fast network.
const ELECTION_US: u64 = 300_000;

/// A kind of number that can be varied.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[cfg_attr(not(target_family = "wasm"), derive(clap::ValueEnum))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum VariableName {
    /// `syncLimit`, in ticks.
    #[cfg_attr(not(target_family = "wasm"), value(alias = "syncLimit"))]
    SyncLimit,
    /// `tickTime`.
    #[cfg_attr(not(target_family = "wasm"), value(alias = "tickTime", alias = "tick"))]
    TickTime,
    /// The session timeout of all clients.
    SessionTimeout,
    /// The number of servers.
    Servers,
    /// The delay of the network, or of a `delay` fault.
    Delay,
    /// The duration of an fsync on all disks, or of a `slow-disk` fault.
    #[cfg_attr(not(target_family = "wasm"), value(alias = "slow-disk", alias = "fsync-time"))]
    DiskLatency,
    /// The time from a fault until its repair.
    Duration,
}

impl VariableName {
    pub(super) fn is_speed(self) -> bool {
        matches!(self, VariableName::Delay | VariableName::DiskLatency)
    }
}

/// A number of a run.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Variable {
    /// The kind of number.
    pub name: VariableName,
    /// The index of the fault that it belongs to, if it is not a setting.
    pub fault: Option<usize>,
    pub(super) label: Phrase,
    /// The value in the run itself. Its clients may have different session timeouts.
    #[serde(skip)]
    pub(super) own: Option<u64>,
    #[serde(skip)]
    pub(super) values: Vec<u64>,
}

impl Variable {
    /// Returns the numbers that a run has.
    pub(super) fn all(plan: &Plan, config: &SimConfig, faults: &[PlannedFault]) -> Vec<Variable> {
        let timing = &config.timing;
        let tick_us = u64::from(timing.tick_time_ms) * 1000;
        let is_zookeeper = config.acceptors().next().is_none();
        let is_ensemble = is_zookeeper && !config.standalone;

        let mut all = Vec::new();
        if is_ensemble {
            let ticks = timing.sync_limit.into();
            all.push(Variable::around(VariableName::SyncLimit, "value.syncLimit", ticks, 1));
            all.extend(server_count(plan, config));
        }
        if is_zookeeper {
            all.push(Variable::around(VariableName::TickTime, "value.tickTime", tick_us, 1000));
            all.extend(session_timeout(plan, config));
        }
        all.push(Variable::around(VariableName::Delay, "value.delay", timing.delay_us, 1000));
        all.push(Variable::around(VariableName::DiskLatency, "value.disks", timing.sync_us, 1000));

        let limit_us = if is_ensemble { u64::from(timing.sync_limit) * tick_us } else { 0 };
        for (index, fault) in faults.iter().enumerate() {
            let variable = of_fault(plan, fault, limit_us);
            all.extend(variable.map(|it| Variable { fault: Some(index), ..it }));
        }
        all
    }

    /// Takes round values up to about twice the run's own, at least `spacing_min` apart.
    fn around(name: VariableName, key: &'static str, own: u64, spacing_min: u64) -> Variable {
        let spacing = round_up((own / (VALUE_COUNT / 2)).max(spacing_min));
        let values = (1..=VALUE_COUNT).map(|index| index * spacing).collect();
        Variable::new(name, key, Some(own), values)
    }

    fn new(
        name: VariableName,
        key: &'static str,
        own: Option<u64>,
        mut values: Vec<u64>,
    ) -> Variable {
        if let Some(own) = own
            && let Err(index) = values.binary_search(&own)
        {
            values.insert(index, own);
        }
        Variable { name, fault: None, label: Phrase::new(key), own, values }
    }

    pub(super) fn unit(&self) -> &'static str {
        match self.name {
            VariableName::SyncLimit => "ticks",
            VariableName::Servers => "servers",
            _ => "us",
        }
    }
}

/// Rounds up to a number with one significant digit.
fn round_up(number: u64) -> u64 {
    number.next_multiple_of(10_u64.pow(number.max(1).ilog10()))
}

/// A duration's values reach beyond `limit_us`, after which the servers notice a silent peer.
fn of_fault(plan: &Plan, fault: &PlannedFault, limit_us: u64) -> Option<Variable> {
    let mut variable = match fault.candidate.fault()? {
        Fault::Delay { delay_us, .. } => {
            Variable::around(VariableName::Delay, "value.link", delay_us, 1000)
        }
        Fault::SlowDisk { sync_us, .. } => {
            Variable::around(VariableName::DiskLatency, "value.disk", sync_us, 1000)
        }
        first => {
            let own_us = match fault.duration_us() {
                Some(us) => us,
                None => plan.operations[fault.repair(plan)?.start].moment.at_us - fault.at_us(plan),
            };
            let key = match first {
                Fault::Crash { .. } | Fault::PowerOff { .. } => "value.down",
                Fault::Pause { .. } => "value.paused",
                _ if first.lasts_until().is_some() => "value.lasting",
                _ => "value.blocked",
            };
            // A crash is noticed at once, so it competes with the election instead of a timeout.
            let limit_us =
                if matches!(first, Fault::Crash { .. }) { ELECTION_US } else { limit_us };
            let spacing_us = (limit_us / (VALUE_COUNT / 2)).max(1000);
            Variable::around(VariableName::Duration, key, own_us, spacing_us)
        }
    };

    let targets = &fault.candidate.targets;
    variable.label = variable.label.with("hosts", SentenceArg::Hosts(targets.hosts.clone()));
    if targets.is_link() {
        variable.label = variable.label.with("others", SentenceArg::Hosts(targets.others.clone()));
    }
    Some(variable)
}

/// Covers the range of timeouts that the servers grant.
fn session_timeout(plan: &Plan, config: &SimConfig) -> Option<Variable> {
    let (min_ms, max_ms) = config.timing.session_timeouts_ms();
    let min_ms = u64::from(min_ms.unsigned_abs());
    let max_ms = u64::from(max_ms.unsigned_abs()).max(min_ms);

    let mut granted_us = Vec::new();
    for step in plan.operations.iter().flat_map(|it| &it.steps) {
        if let Step::Act { op, .. } = step
            && let ClientOp::Connect { timeout_ms, .. } = **op
        {
            granted_us.push(u64::from(timeout_ms).clamp(min_ms, max_ms) * 1000);
        }
    }
    granted_us.dedup();
    let own = match granted_us[..] {
        [] => return None,
        [own] => Some(own),
        _ => None,
    };

    let nth_ms = |index| min_ms + (max_ms - min_ms) * index / (VALUE_COUNT - 1);
    let mut values: Vec<u64> = (0..VALUE_COUNT).map(|index| nth_ms(index) * 1000).collect();
    values.dedup();
    Some(Variable::new(VariableName::SessionTimeout, "value.sessionTimeout", own, values))
}

/// Returns `None` if the run does not say where another server would belong, as with a partition.
fn server_count(plan: &Plan, config: &SimConfig) -> Option<Variable> {
    if plan.given.iter().any(depends_on_members) {
        return None;
    }

    let mut fewest = 2;
    for fault in PlannedFault::all(plan) {
        let first = fault.candidate.fault();
        if matches!(first, Some(Fault::Cut { .. } | Fault::ZooCfg { .. } | Fault::Myid { .. })) {
            return None;
        }
        let targets = &fault.candidate.targets;
        for host in targets.hosts.iter().chain(&targets.others) {
            if let Host::Server(sid) = host {
                fewest = fewest.max(sid.0 as u64);
            }
        }
    }

    let own = config.servers.len() as u64;
    let values: Vec<u64> = (fewest..=SERVERS_MAX.max(own)).collect();
    if values.len() < 2 {
        return None;
    }
    Some(Variable::new(VariableName::Servers, "value.servers", Some(own), values))
}

fn depends_on_members(setting: &Given) -> bool {
    match setting {
        Given::Established(servers)
        | Given::AcceptedEpoch(servers, _)
        | Given::CurrentEpoch(servers, _)
        | Given::Snapshot(servers, _)
        | Given::Log { at: servers, .. } => *servers != ServerSelector::All,
        Given::Observers(_)
        | Given::Joining(_)
        | Given::Reconfig(true)
        | Given::Site(..)
        | Given::Group(..)
        | Given::Weight(..) => true,
        _ => false,
    }
}
