//! What is observed of the servers, and when an observation is final.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::{self, Write as _};

use bytes::Bytes;
use zablab_core::types::Zxid;
use zablab_core::wire::quorum::PacketKind;
use zablab_core::wire::records::Stat;
use zablab_harness::Fault;

use super::step::{Step, list};

/// The states of the servers that are running and not paused.
pub type Outcome = BTreeMap<u16, State>;

/// The `Mode` that `srvr` reports.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Role {
    /// The server does not serve requests.
    #[default]
    Looking,
    /// The server leads.
    Leader,
    /// The server follows.
    Follower,
    /// The server observes.
    Observer,
}

/// The state of one server. Only the epochs are known of a server that does not serve.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct State {
    /// The role.
    pub role: Role,
    /// `acceptedEpoch` and `currentEpoch`.
    pub epochs: [u32; 2],
    /// The `Zxid` that `srvr` reports.
    pub zxid: Zxid,
    /// The `Node count` that `srvr` reports.
    pub nodes: u64,
    /// The [`tree_checksum`], if the tree can be read.
    pub tree: Option<u32>,
    /// The DIFF, TRUNC or SNAP packet that synchronized a learner.
    pub sync: Option<(PacketKind, Zxid)>,
    /// The learners that are connected to a leader. Transcripts omit them.
    pub learners: BTreeSet<u16>,
}

impl State {
    /// Returns the role and `currentEpoch`, with which the state's text begins.
    pub(super) fn role_and_epoch(&self) -> String {
        let State { role, epochs: [_, current], .. } = self;
        format!("{role:?} e{current}").to_lowercase()
    }
}

impl fmt::Display for State {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let State { role, epochs: [accepted, current], zxid, nodes, .. } = self;
        f.write_str(&self.role_and_epoch())?;
        if accepted != current {
            write!(f, "/{accepted}")?;
        }
        if *role != Role::Looking {
            write!(f, " {zxid:?} n{nodes}")?;
        }
        if let Some(tree) = self.tree {
            write!(f, " #{:04x}", tree & 0xffff)?;
        }
        let Some((kind, zxid)) = self.sync else { return Ok(()) };
        write!(f, " {}{zxid:?}", format!("{kind:?}").to_uppercase())
    }
}

/// Lists the servers whose description has changed. Servers with the same one share an entry.
pub(super) fn describe_changes(
    before: &Outcome,
    after: &Outcome,
    describe: fn(&State) -> String,
) -> String {
    let mut entries: Vec<(Vec<u16>, String)> = Vec::new();
    for (id, state) in after {
        let state = describe(state);
        match entries.iter_mut().find(|(_, other)| *other == state) {
            _ if before.get(id).is_some_and(|old| describe(old) == state) => {}
            Some((ids, _)) => ids.push(*id),
            None => entries.push((vec![*id], state)),
        }
    }
    entries.iter().fold(String::new(), |mut text, (ids, state)| {
        // Writing to a string cannot fail.
        let _ = write!(text, " | {} {state}", list(ids));
        text
    })
}

/// Returns a checksum of the znodes below the root, without `/zookeeper`, times and session ids.
pub fn tree_checksum(mut znodes: BTreeMap<String, (Option<Bytes>, Stat)>) -> u32 {
    znodes.retain(|path, _| path.len() > 1 && !path.starts_with("/zookeeper"));
    let mut checksum = crc32fast::Hasher::new();
    for (path, (data, stat)) in znodes {
        let Stat { czxid, mzxid, pzxid, version, cversion, aversion, .. } = stat;
        let is_ephemeral = stat.ephemeral_owner.0 != 0;
        let text = format!("{path} {czxid} {mzxid} {pzxid} {version} {cversion} {aversion}");
        checksum.update(format!("{text} {is_ephemeral} ").as_bytes());
        checksum.update(&data.unwrap_or_default());
    }
    checksum.finalize()
}

/// Which servers run, and which of them can reach each other.
#[derive(Clone, Debug, Default)]
pub struct Topology {
    pub(super) voters: Vec<u16>,
    pub(super) running: BTreeSet<u16>,
    pub(super) paused: BTreeSet<u16>,
    /// One side of the partition, or nothing.
    pub(super) side: Vec<u16>,
}

impl Topology {
    pub(super) fn new(voters: Vec<u16>) -> Topology {
        Topology { voters, ..Topology::default() }
    }

    pub(super) fn apply(&mut self, step: &Step) {
        match step {
            Step::Inject(Fault::Start, ids) => self.running.extend(ids),
            Step::Inject(Fault::Crash, ids) => {
                self.running.retain(|id| !ids.contains(id));
                self.paused.retain(|id| !ids.contains(id));
            }
            Step::Inject(Fault::Pause, ids) => self.paused.extend(ids),
            Step::Inject(Fault::Resume, ids) => self.paused.retain(|id| !ids.contains(id)),
            Step::Partition(ids, _) | Step::Inject(Fault::Firewall(_), ids) => {
                self.side.clone_from(ids)
            }
            Step::Heal | Step::Inject(Fault::Heal, _) => self.side.clear(),
            Step::Inject(..) | Step::Write(_) => {}
        }
    }

    /// Returns the servers that are running and not paused.
    pub(super) fn awake(&self) -> impl Iterator<Item = u16> {
        self.running.difference(&self.paused).copied()
    }

    pub(super) fn quorum(&self) -> usize {
        self.voters.len() / 2 + 1
    }

    /// Returns the awake servers on the side that has a quorum, or nothing.
    pub(super) fn majority(&self) -> Vec<u16> {
        let sides: (Vec<u16>, Vec<u16>) = self.awake().partition(|id| self.side.contains(id));
        let voters = |side: &[u16]| side.iter().filter(|id| self.voters.contains(id)).count();
        <[_; 2]>::from(sides).into_iter().find(|it| voters(it) >= self.quorum()).unwrap_or_default()
    }

    /// Returns true if no timeout, election or commit is outstanding: exactly the majority serves,
    /// under one leader that has dropped its paused learners and whose writes all have applied.
    pub(super) fn is_final(&self, outcome: &Outcome) -> bool {
        let majority = self.majority();
        if outcome.iter().any(|(id, it)| majority.contains(id) == (it.role == Role::Looking)) {
            return false;
        }

        let Some(id) = leader(outcome) else { return majority.is_empty() };
        let leader = &outcome[&id];
        let is_caught_up = |learner: &u16| {
            let state = &outcome[learner];
            leader.learners.contains(learner)
                && state.role != Role::Leader
                && state.epochs == leader.epochs
                && (leader.zxid.counter() == 0 || state.zxid == leader.zxid)
        };
        let is_reachable = |other: &&u16| self.side.contains(other) == self.side.contains(&id);
        majority.iter().filter(|learner| **learner != id).all(is_caught_up)
            && leader.learners.iter().filter(is_reachable).all(|it| majority.contains(it))
    }
}

/// Returns the id of the leader, if there is one.
pub(super) fn leader(outcome: &Outcome) -> Option<u16> {
    outcome.iter().find(|(_, state)| state.role == Role::Leader).map(|(id, _)| *id)
}
