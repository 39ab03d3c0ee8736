//! Finds the rules of Paxos that the given state of the acceptors breaks.
//!
//! An acceptor keeps only its last promise and proposal, so a state does not show its history. A
//! rule is reported only if every history would break it. Source: "Paxos Made Simple", section 2.2.

use zablab_core::paxos::{Ballot, Proposal};
use zablab_core::sorted::SortedSet;
use zablab_core::types::ServerId;

use super::Warning;
use super::broken_rule::{BrokenRule, Number, Process};
use super::given_lines::lines_about;
use crate::script::syntax::ast::{Given, Script};
use crate::simulation::sim_config::SimConfig;

/// The state of an acceptor, as the script writes it.
struct Acceptor<'a> {
    sid: ServerId,
    /// The ballot of the last `given promised` line, and the line's number.
    promise: Option<(Ballot, u32)>,
    /// The proposal of the last `given accepted` line, and the line's number.
    acceptance: Option<(&'a Proposal, u32)>,
}

impl<'a> Acceptor<'a> {
    fn new(script: &'a Script, config: &'a SimConfig, sid: ServerId) -> Acceptor<'a> {
        let mut acceptor = Acceptor { sid, promise: None, acceptance: None };
        for (line, given) in lines_about(script, config, sid) {
            match given {
                Given::Promised(_, ballot) if acceptor.promise.is_none() => {
                    acceptor.promise = Some((*ballot, line));
                }
                Given::Accepted(_, proposal) if acceptor.acceptance.is_none() => {
                    acceptor.acceptance = Some((proposal, line));
                }
                _ => {}
            }
        }
        acceptor
    }

    fn accepted(&self) -> Option<&'a Proposal> {
        self.acceptance.map(|(proposal, _)| proposal)
    }

    /// Iterates over the promised and the accepted ballot, with their line numbers.
    fn ballots(&self) -> impl Iterator<Item = (Ballot, u32)> {
        let accepted = self.acceptance.map(|(proposal, line)| (proposal.ballot, line));
        self.promise.into_iter().chain(accepted)
    }

    /// Returns whether the acceptor can have answered a PREPARE for `ballot` with a promise.
    fn may_have_promised(&self, ballot: Ballot) -> bool {
        self.ballots().any(|(own, _)| own >= ballot)
    }
}

/// Returns a warning for each broken rule, at the line that breaks it.
pub(super) fn broken_rules(script: &Script, config: &SimConfig) -> Vec<Warning> {
    let acceptors: Vec<Acceptor> =
        config.acceptors().map(|sid| Acceptor::new(script, config, sid)).collect();
    let mut warnings = Vec::new();
    let mut checked_ballots = SortedSet::new();
    let mut checked_proposals = SortedSet::new();

    for acceptor in &acceptors {
        for (ballot, line) in acceptor.ballots() {
            if checked_ballots.insert(ballot) {
                warnings.extend(check_owner(config, ballot).map(|it| Warning::rule(line, it)));
            }
        }

        let Some((proposal, line)) = acceptor.acceptance else { continue };
        if let Some((promised, _)) = acceptor.promise.filter(|(it, _)| *it < proposal.ballot) {
            let rule = BrokenRule::AcceptedAbovePromise {
                acceptor: Process(acceptor.sid),
                number: Number(proposal.ballot),
                promised: Number(promised),
            };
            warnings.push(Warning::rule(line, rule));
        }
        if checked_proposals.insert(proposal) {
            let rule = check_proposal(&acceptors, acceptor.sid, proposal);
            warnings.extend(rule.map(|it| Warning::rule(line, it)));
        }
    }
    warnings
}

/// Checks the proposer of a ballot. One that takes no part in the run may have crashed for good.
fn check_owner(config: &SimConfig, ballot: Ballot) -> Option<BrokenRule> {
    let owner = config.servers.get(&ballot.proposer)?.paxos.as_ref()?;
    let process = Process(ballot.proposer);
    let number = Number(ballot);
    if !owner.roles.proposer {
        Some(BrokenRule::NotProposer { process, number })
    } else if owner.state.round < ballot.round {
        Some(BrokenRule::ForgottenNumber { process, number })
    } else {
        None
    }
}

/// Returns the first rule that forbids a proposal, which `sid` has accepted.
fn check_proposal(all: &[Acceptor], sid: ServerId, proposal: &Proposal) -> Option<BrokenRule> {
    let acceptor = Process(sid);
    let number = Number(proposal.ballot);
    let accepted = all.iter().filter_map(|it| Some((it, it.accepted()?)));
    let rivals = accepted.filter(|(_, other)| other.value != proposal.value);

    let mut same_number = rivals.clone().filter(|(_, other)| other.ballot == proposal.ballot);
    if let Some((other, _)) = same_number.find(|(other, _)| other.sid < sid) {
        return Some(BrokenRule::TwoValues { acceptor, other: Process(other.sid), number });
    }

    let earlier = rivals.filter(|(_, other)| other.ballot < proposal.ballot);
    let is_chosen = |other: &Proposal| is_majority(all, |it| it.accepted() == Some(other));
    if let Some((_, chosen)) = earlier.clone().find(|(_, other)| is_chosen(other)) {
        let chosen = Number(chosen.ballot);
        return Some(BrokenRule::ContradictsChosen { acceptor, number, chosen });
    }

    if !is_majority(all, |it| it.may_have_promised(proposal.ballot)) {
        return Some(BrokenRule::TooFewPromises { acceptor, number });
    }

    if may_have_been_proposed(all, proposal) {
        return None;
    }
    let reports = earlier.filter(|(other, _)| other.may_have_promised(proposal.ballot));
    let (other, reported) = reports.max_by_key(|(_, reported)| reported.ballot)?;
    let reported = Number(reported.ballot);
    Some(BrokenRule::IgnoresReport { acceptor, number, other: Process(other.sid), reported })
}

/// Returns whether the promises of some majority can have allowed the proposal's value.
///
/// The value may also have been proposed under a lower ballot, whose acceptance is overwritten
/// now. It then outranks the reports below that ballot, so the ballots are tried in rising order.
fn may_have_been_proposed(all: &[Acceptor], proposal: &Proposal) -> bool {
    let ballots: SortedSet<Ballot> =
        all.iter().flat_map(Acceptor::ballots).map(|(ballot, _)| ballot).collect();

    let mut last_possible = None;
    for ballot in ballots.iter().copied().filter(|ballot| *ballot <= proposal.ballot) {
        let forbids = |report: &Proposal| {
            report.value != proposal.value
                && report.ballot < ballot
                && Some(report.ballot) >= last_possible
        };
        let allows =
            |it: &Acceptor| it.may_have_promised(ballot) && !it.accepted().is_some_and(forbids);
        if is_majority(all, allows) {
            last_possible = Some(ballot);
        }
    }
    last_possible == Some(proposal.ballot)
}

fn is_majority(all: &[Acceptor], is_member: impl Fn(&Acceptor) -> bool) -> bool {
    all.iter().filter(|it| is_member(it)).count() * 2 > all.len()
}
