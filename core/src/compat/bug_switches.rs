//! The released ways to select bugs, as views of the table of known bugs.
//!
//! Nothing here changes when a bug is added.

use alloc::vec::Vec;

use crate::election::auth_fast::AuthFastElection;
use crate::election::fast::FastElection;
use crate::election::{ElectionEffect, PeerVote};
use crate::endpoint::Endpoint;
use crate::injected_bugs::{ActiveBugs, Bug, Bugs};
use crate::limits::CLOSE_SESSION_PATHS_BYTES_MAX;
use crate::paxos::{DurableState, Paxos, PaxosConfig};
use crate::process::{Effect, Output};
use crate::request::pipeline::Pipeline;
use crate::types::{MonoTime, ServerId};

/// Defines [`InjectedBugs`] and its conversions. Each row is a field and the bug that it prevents.
macro_rules! switches {
    ($($field:ident => $bug:ident,)*) => {
        /// Switches for the server's bugs up to M55. [`Bugs`] can hold any bug.
        #[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
        pub struct InjectedBugs {
            /// Whether the server halts when an internal invariant fails. Disabled with an injected
            /// bug, so that the simulator can observe the consequences. Disabling it also disables
            /// [`crate::injected_bugs::Safeguard::ALL`], unless
            /// [`Endpoint::set_disabled_safeguards`] is called.
            pub checks_itself: bool,
            $(
                #[doc = concat!("False injects [`Bug::", stringify!($bug), "`].")]
                pub $field: bool,
            )*
            /// The order of the fields by which votes are compared.
            pub vote_order: VoteOrder,
            /// The maximum total size of the paths in a closeSession transaction. A longer list is
            /// omitted, and each server finds the ephemerals in its own tree.
            /// [`Bug::OversizedCloseSession`] has no limit.
            pub closing_list_max: usize,
        }

        impl InjectedBugs {
            /// The correct protocol, with no bug injected.
            pub const CORRECT: InjectedBugs = InjectedBugs {
                checks_itself: true,
                $($field: true,)*
                vote_order: VoteOrder::EpochZxidId,
                closing_list_max: CLOSE_SESSION_PATHS_BYTES_MAX,
            };
        }

        impl From<Bugs> for InjectedBugs {
            fn from(bugs: Bugs) -> InjectedBugs {
                InjectedBugs {
                    checks_itself: bugs == Bugs::NONE,
                    $($field: !bugs.has(Bug::$bug),)*
                    vote_order: vote_order(bugs),
                    closing_list_max: closing_list_max(bugs),
                }
            }
        }

        impl From<InjectedBugs> for Bugs {
            fn from(switches: InjectedBugs) -> Bugs {
                selected(&[
                    $((Bug::$bug, !switches.$field),)*
                    (Bug::OversizedCloseSession, switches.closing_list_max == usize::MAX),
                    (Bug::ZxidOutranksEpoch, switches.vote_order == VoteOrder::ZxidEpochId),
                    (Bug::IdOutranksZxid, switches.vote_order == VoteOrder::EpochIdZxid),
                    (Bug::IdOutranksEpoch, switches.vote_order == VoteOrder::IdEpochZxid),
                ])
            }
        }
    };
}

switches! {
    ack_waits_for_sync => AckBeforeFsync,
    own_ack_waits_for_sync => OwnAckBeforeFsync,
    newleader_ack_waits_for_sync => NewLeaderAckBeforeFsync,
    promise_waits_for_sync => EpochSentBeforeFsync,
    history_precedes_epoch => EpochBeforeHistory,
    adopts_before_ack => EpochAtUpToDate,
    snapshot_holds_its_zxid => TornSnapshot,
    leads_with_its_log => EarlyEpochZxid,
    waits_for_the_log_writer => ElectionBeforeFsync,
    takes_in_the_log => NoFastForward,
    counts_what_is_logged => EarlyDiffZxid,
    keeps_snap_aside => EarlySnapshotInstall,
    counts_users_of_lists => WrongAclRefCounts,
    syncs_by_membership => DiffByZxidRange,
    window_has_what_was_synced => CommittedLogGap,
    registers_with_reading => LateRegistration,
    snap_names_its_tree => StaleSnap,
    keeps_accepting => AcceptorStops,
    keeps_uncommitted_aside => CommitAtNewLeader,
    newleader_ack_comes_first => AcksBeforeNewLeaderAck,
    keeps_promises => OlderEpochAccepted,
    refuses_more_recent => NewerHistoryAccepted,
    waits_for_better_votes => NoFinalizeWait,
    asks_on_time => VoteResetsTimer,
    joins_by_leader_and_epoch => FullVoteComparison,
    asks_the_leader => NoLeaderCheck,
    hears_strangers => UnlistedPeersRejected,
    majority_is_more_than_half => HalfIsQuorum,
    reconfigures_by_both => NewQuorumOnly,
    only_voters_count => ObserversCounted,
    proposes_to_all_asked => ProposalsMissedInSync,
    commits_to_all_asked => CommitsMissedInSync,
    commits_in_order => OutOfOrderCommit,
    steps_down_at_rollover => ZxidOverflow,
    steps_down_without_quorum => NoQuorumCheck,
    notices_a_standstill => NoPauseDetection,
    renews_sessions => ZeroSessionTimeout,
    tells_signs_of_life_at_once => TouchesWaitForPing,
    only_the_leader_expires => FollowerExpiresSessions,
    numbers_by_the_tree => LocalSequenceCounter,
    read_only_logs_nothing => ReadOnlyServerLogs,
    events_precede_replies => ReplyBeforeWatchEvents,
    tells_what_was_missed => MissedWatchEventsLost,
    headers_say_last_applied => StaleHeaderZxid,
}

impl InjectedBugs {
    /// Returns the smallest majority of `total` voters or weight.
    pub fn majority(&self, total: u64) -> u64 {
        total / 2 + u64::from(self.majority_is_more_than_half)
    }

    /// Returns whether [`Bug::NewQuorumOnly`] is injected.
    pub(crate) fn has_new_quorum_only(&self) -> bool {
        !self.reconfigures_by_both
    }
}

/// Returns the bugs that are paired with `true`.
fn selected(choices: &[(Bug, bool)]) -> Bugs {
    let mut bugs = Bugs::NONE;
    for &(bug, is_injected) in choices {
        if is_injected {
            bugs = bugs.with(bug);
        }
    }
    bugs
}

fn vote_order(bugs: Bugs) -> VoteOrder {
    if bugs.has(Bug::ZxidOutranksEpoch) {
        VoteOrder::ZxidEpochId
    } else if bugs.has(Bug::IdOutranksZxid) {
        VoteOrder::EpochIdZxid
    } else if bugs.has(Bug::IdOutranksEpoch) {
        VoteOrder::IdEpochZxid
    } else {
        VoteOrder::EpochZxidId
    }
}

fn closing_list_max(bugs: Bugs) -> usize {
    if bugs.has(Bug::OversizedCloseSession) { usize::MAX } else { CLOSE_SESSION_PATHS_BYTES_MAX }
}

/// The order in which Fast Leader Election compares the fields of two votes.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub enum VoteOrder {
    /// The correct order: epoch, zxid, server id.
    EpochZxidId,
    /// Injects [`Bug::ZxidOutranksEpoch`].
    ZxidEpochId,
    /// Injects [`Bug::IdOutranksZxid`].
    EpochIdZxid,
    /// Injects [`Bug::IdOutranksEpoch`].
    IdEpochZxid,
}

/// M56 or M57, which have no field in [`InjectedBugs`].
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
#[non_exhaustive]
pub enum ExtraBug {
    /// Injects [`Bug::CyclicVoteOrder`].
    CyclicVoteOrder,
    /// Injects [`Bug::AcceptedEpochReused`].
    AcceptedEpochReused,
}

impl From<ExtraBug> for Bug {
    fn from(bug: ExtraBug) -> Bug {
        match bug {
            ExtraBug::CyclicVoteOrder => Bug::CyclicVoteOrder,
            ExtraBug::AcceptedEpochReused => Bug::AcceptedEpochReused,
        }
    }
}

/// Switches for injecting known Paxos bugs. All are true in the correct protocol.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub struct PaxosRules {
    /// Whether a majority is more than half of the acceptors.
    pub majority_is_more_than_half: bool,
    /// Whether a read compares replies by ballot instead of by value.
    pub read_compares_numbers: bool,
    /// Whether a promise is fsynced before it is sent.
    pub promise_is_synced: bool,
    /// Whether a proposer persists its last round.
    pub number_is_durable: bool,
}

impl PaxosRules {
    /// The correct protocol, with no injected bugs.
    pub const CORRECT: PaxosRules = PaxosRules {
        majority_is_more_than_half: true,
        read_compares_numbers: true,
        promise_is_synced: true,
        number_is_durable: true,
    };
}

impl From<Bugs> for PaxosRules {
    fn from(bugs: Bugs) -> PaxosRules {
        PaxosRules {
            majority_is_more_than_half: !bugs.has(Bug::HalfIsQuorum),
            read_compares_numbers: !bugs.has(Bug::PaxosReadByValue),
            promise_is_synced: !bugs.has(Bug::PaxosPromiseBeforeFsync),
            number_is_durable: !bugs.has(Bug::PaxosBallotReused),
        }
    }
}

impl From<PaxosRules> for Bugs {
    fn from(rules: PaxosRules) -> Bugs {
        selected(&[
            (Bug::HalfIsQuorum, !rules.majority_is_more_than_half),
            (Bug::PaxosReadByValue, !rules.read_compares_numbers),
            (Bug::PaxosPromiseBeforeFsync, !rules.promise_is_synced),
            (Bug::PaxosBallotReused, !rules.number_is_durable),
        ])
    }
}

impl Paxos {
    /// Like [`Paxos::with_bugs`], with the bugs that `rules` select.
    pub fn new(config: PaxosConfig, state: DurableState, seed: u64, rules: PaxosRules) -> Paxos {
        Paxos::with_bugs(config, state, seed, rules.into())
    }
}

impl Endpoint {
    /// Injects the given bugs in addition to the [`InjectedBugs`], for simulations. Must be called
    /// before [`crate::process::Input::Start`].
    pub fn set_extra_bugs(&mut self, bugs: impl IntoIterator<Item = ExtraBug>) {
        self.set_bugs(bugs.into_iter().map(Bug::from).fold(Bugs::NONE, Bugs::with));
    }
}

impl Pipeline {
    /// Applies the given bug injection settings.
    pub fn with_injected_bugs(self, bugs: &InjectedBugs) -> Pipeline {
        self.with_bugs(&ActiveBugs::from(*bugs))
    }
}

impl FastElection {
    /// Processes a notification from `from`, which may be this server.
    pub fn on_notification(
        &mut self,
        bugs: &InjectedBugs,
        now: MonoTime,
        from: ServerId,
        ballot: PeerVote,
        out: &mut Output<Effect>,
    ) -> Vec<ElectionEffect> {
        self.on_vote(&ActiveBugs::from(*bugs), now, from, ballot, out)
    }
}

impl AuthFastElection {
    /// Processes a notification from `from`, which may be this server.
    pub fn on_notification(
        &mut self,
        bugs: &InjectedBugs,
        now: MonoTime,
        from: ServerId,
        ballot: PeerVote,
        out: &mut Output<Effect>,
    ) -> Vec<ElectionEffect> {
        self.on_vote(&ActiveBugs::from(*bugs), now, from, ballot, out)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_bugs_are_the_correct_protocol() {
        assert_eq!(InjectedBugs::from(Bugs::NONE), InjectedBugs::CORRECT);
        assert_eq!(PaxosRules::from(Bugs::NONE), PaxosRules::CORRECT);
    }

    #[test]
    fn a_switch_selects_only_its_own_bug() {
        let unchanged = InjectedBugs { checks_itself: false, ..InjectedBugs::CORRECT };
        for &bug in Bug::ALL {
            let bugs = Bugs::NONE.with(bug);

            let switches = InjectedBugs::from(bugs);
            let expected = if switches == unchanged { Bugs::NONE } else { bugs };
            assert_eq!(Bugs::from(switches), expected);

            let rules = PaxosRules::from(bugs);
            let expected = if rules == PaxosRules::CORRECT { Bugs::NONE } else { bugs };
            assert_eq!(Bugs::from(rules), expected);
        }
    }
}
