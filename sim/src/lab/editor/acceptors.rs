//! Reads and writes the state of the Paxos acceptors.
//!
//! The form changes it as settings: `promised.N`, `accepted.N` and `value.N` belong to acceptor N.

use zablab_core::paxos::{Ballot, Proposal};
use zablab_core::text::pasted::closing_quotes;
use zablab_core::types::ServerId;

use super::diagnostics::describe_syntax_error;
use super::document::{Document, group_servers};
use super::messages::{AcceptorSetup, Issue, IssueCode, PaxosSetup, ProposerSetup};
use super::notation::{is_nothing, parse_proposal_number};
use super::settings;
use crate::script::initial_state::resolve_servers;
use crate::script::parsing::parse::parse_line;
use crate::script::syntax::ast::{Given, ServerSelector};
use crate::simulation::paxos::{parse_process_name, process_name};
use crate::simulation::sim_config::SimConfig;

/// Returns `None` unless the run has Paxos processes.
pub(super) fn read(document: &Document, config: &SimConfig) -> Option<PaxosSetup> {
    let processes = config.servers.iter().filter_map(|(sid, it)| Some((*sid, it.paxos.as_ref()?)));
    processes.clone().next()?;

    let written_promise = |sid: ServerId| {
        let promises = document.givens().filter_map(|given| {
            let Given::Promised(at, ballot) = given else { return None };
            resolve_servers(at, &config.servers).contains(&sid).then_some(*ballot)
        });
        promises.last()
    };
    let mut setup = PaxosSetup { acceptors: Vec::new(), proposers: Vec::new(), chosen: None };
    for (sid, process) in processes {
        let state = &process.state;
        if process.roles.acceptor {
            setup.acceptors.push(AcceptorSetup {
                sid,
                written_promise: written_promise(sid),
                promised: state.promised,
                accepted: state.accepted.clone(),
            });
        }
        if process.roles.proposer {
            setup.proposers.push(ProposerSetup { sid, round: state.round });
        }
    }

    let accepted = setup.acceptors.iter().filter_map(|it| it.accepted.as_ref());
    let is_chosen = |proposal: &&Proposal| {
        accepted.clone().filter(|it| it == proposal).count() * 2 > setup.acceptors.len()
    };
    setup.chosen = accepted.clone().find(is_chosen).cloned();
    Some(setup)
}

/// Returns true for the key of a setting that [`set`] changes.
pub(super) fn has_key(key: &str) -> bool {
    ["promised.", "accepted.", "value."].iter().any(|prefix| key.starts_with(prefix))
}

/// Changes one setting from the text of its field.
pub(super) fn set(
    document: &mut Document,
    old: Option<&PaxosSetup>,
    key: &str,
    text: &str,
) -> Result<(), Issue> {
    let (field, sid) = key.split_once('.').unwrap_or_default();
    let missing = || IssueCode::NoServer.with(&[("sid", &sid)]);
    let old = old.ok_or_else(missing)?;
    let mut acceptors = old.acceptors.clone();
    let acceptor = acceptors.iter_mut().find(|it| it.sid.to_string() == sid).ok_or_else(missing)?;

    match (field, acceptor.accepted.take()) {
        ("promised", accepted) => {
            acceptor.written_promise = parse_ballot(document, old, text)?;
            acceptor.accepted = accepted;
        }
        ("accepted", accepted) => {
            let value = accepted.map_or("".into(), |it| it.value);
            let ballot = parse_ballot(document, old, text)?;
            acceptor.accepted = ballot.map(|ballot| Proposal { ballot, value });
        }
        _ if text.trim().is_empty() => {}
        (_, accepted) => {
            let ballot = accepted.ok_or(IssueCode::ExpectedBallot.with(&[]))?.ballot;
            acceptor.accepted = Some(Proposal { ballot, value: unquoted(text.trim()).into() });
        }
    }
    write(document, &acceptors)
}

/// Makes the acceptors peers, which have all three roles, or gives each role its own processes.
/// The acceptors keep their state, in which the n-th proposer stays the n-th.
pub(super) fn set_all_roles(
    document: &mut Document,
    old: &PaxosSetup,
    has_all_roles: bool,
) -> Result<(), Issue> {
    if has_peers(old) == has_all_roles {
        return Ok(());
    }

    let count = old.acceptors.len();
    let roles: &[&str] = if has_all_roles { &["peers"] } else { &["acceptors", "proposers"] };
    let lines: Vec<String> = roles.iter().map(|role| format!("paxos {role} {count}")).collect();
    document.set_any_givens(&["promised", "accepted"], &[]);
    document.set_givens("paxos", lines);
    // They name processes that no longer exist, or that have lost their role.
    document.comment_out_later_commands();

    let renamed = |ballot: &mut Ballot| -> Result<(), Issue> {
        let index = old.proposers.iter().position(|it| it.sid == ballot.proposer).unwrap_or(0);
        let name = format!("{}{}", if has_all_roles { 'A' } else { 'P' }, index + 1);
        let proposer = parse_process_name(&name).filter(|_| index < count);
        ballot.proposer = proposer.ok_or(IssueCode::NoServer.with(&[("sid", &name)]))?;
        Ok(())
    };
    let mut acceptors = old.acceptors.clone();
    for acceptor in &mut acceptors {
        let accepted = acceptor.accepted.as_mut().map(|it| &mut it.ballot);
        acceptor.written_promise.iter_mut().chain(accepted).try_for_each(renamed)?;
    }
    write(document, &acceptors)
}

fn has_peers(setup: &PaxosSetup) -> bool {
    setup.proposers.iter().any(|it| setup.acceptors.iter().any(|other| other.sid == it.sid))
}

/// Removes the state of the acceptors that a change of their number has removed.
pub(super) fn remove_missing(
    document: &mut Document,
    old: &PaxosSetup,
    new: &PaxosSetup,
) -> Result<(), Issue> {
    if new.acceptors.len() >= old.acceptors.len() {
        return Ok(());
    }
    write(document, &old.acceptors[..new.acceptors.len()])
}

/// Reads a proposal number, and adds the proposer that it names if the run lacks it.
fn parse_ballot(
    document: &mut Document,
    setup: &PaxosSetup,
    text: &str,
) -> Result<Option<Ballot>, Issue> {
    if is_nothing(text) {
        return Ok(None);
    }
    let invalid = || IssueCode::ExpectedBallot.with(&[]);
    let (round, proposer) = parse_proposal_number(text).ok_or_else(invalid)?;
    let Some(index) = proposer else {
        return Ok(Some(Ballot { round, proposer: owner_of_round(setup, round) }));
    };
    if let Some(known) = setup.proposers.get(index as usize - 1) {
        return Ok(Some(Ballot { round, proposer: known.sid }));
    }

    // One more peer would change the majority.
    if has_peers(setup) {
        return Err(IssueCode::NoServer.with(&[("sid", &format!("A{index}"))]));
    }
    settings::write(document, "proposers", &index.to_string())?;
    let proposer = parse_process_name(&format!("P{index}")).ok_or_else(invalid)?;
    Ok(Some(Ballot { round, proposer }))
}

/// Returns the proposer of a plain number: the one that has this round elsewhere, or else the last.
/// Every other proposer is then free to send any number, and is refused with an equal one.
fn owner_of_round(setup: &PaxosSetup, round: u32) -> ServerId {
    let ballots = setup.acceptors.iter().flat_map(|it| {
        it.written_promise.into_iter().chain(it.accepted.as_ref().map(|it| it.ballot))
    });
    let known = ballots.filter(|ballot| ballot.round == round).map(|ballot| ballot.proposer).max();
    let last = setup.proposers.last().map(|proposer| proposer.sid);
    known.or(last).or(parse_process_name("P1")).expect("P1 is a valid name")
}

fn unquoted(text: &str) -> &str {
    let mut characters = text.chars();
    let closing = characters.next().and_then(closing_quotes);
    match (closing, characters.next_back()) {
        (Some(closing), Some(last)) if closing.contains(last) => characters.as_str(),
        _ => text,
    }
}

/// Writes the promises before the proposals, so that an accepted proposal raises a lower promise.
fn write(document: &mut Document, acceptors: &[AcceptorSetup]) -> Result<(), Issue> {
    let promises = acceptors.iter().filter_map(|it| Some((it.sid.0, it.written_promise?)));
    let mut lines = Vec::new();
    for (ballot, _) in group_servers(promises) {
        let given = Given::Promised(ServerSelector::All, ballot);
        lines.push(line(&given, acceptors.iter().filter(|it| it.written_promise == Some(ballot))));
    }

    let proposals = acceptors.iter().filter_map(|it| Some((it.sid.0, it.accepted.as_ref()?)));
    for (proposal, _) in group_servers(proposals) {
        let given = Given::Accepted(ServerSelector::All, proposal.clone());
        let holders = acceptors.iter().filter(|it| it.accepted.as_ref() == Some(proposal));
        lines.push(line(&given, holders));
    }

    for line in &lines {
        parse_line(&format!("given {line}")).map_err(|error| describe_syntax_error(&error))?;
    }
    document.set_any_givens(&["promised", "accepted"], &lines);
    Ok(())
}

/// Prints a setting for `all` with the names of these acceptors instead.
fn line<'a>(given: &Given, acceptors: impl Iterator<Item = &'a AcceptorSetup>) -> String {
    let names: Vec<String> = acceptors.map(|it| process_name(it.sid)).collect();
    given.to_string().replacen(&ServerSelector::All.to_string(), &names.join(","), 1)
}
