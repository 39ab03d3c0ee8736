//! Narrates leader election: each vote, its reason, and the progress towards a quorum.

use zablab_core::trace::{Event, Reason, Verdict};
use zablab_core::types::ServerId;
use zablab_core::wire::election::Vote;

use super::Telling;
use crate::names::Host;
use crate::reel::beat::{Arg, Beat};
use crate::reel::frame::TrayOf;
use crate::reel::scene::Scene;

pub(super) fn telling(scene: &Scene<'_>, sid: ServerId, event: &Event) -> Telling {
    let host = Host::Server(sid);
    match event {
        Event::NotificationReceived { from, vote, verdict, .. } if *from != sid => {
            received(scene, sid, *from, vote, *verdict)
        }
        Event::VoteChanged { vote, reason: Reason::OwnVote } => narrate_own_vote(scene, sid, vote),
        Event::VoteChanged { .. } if scene.has(host, &|event| is_from_another(event, sid)) => {
            Telling::Silent
        }
        Event::VoteChanged { .. } => Telling::Plain,
        // The narration of the deciding vote already covers the quorum.
        Event::QuorumReached { .. } => match counted(scene, sid) {
            Some(_) if scene.has(host, &|event| is_from_another(event, sid)) => Telling::Silent,
            beat => beat.map_or(Telling::Plain, Telling::from),
        },
        Event::Elected { vote } => elected(scene, sid, vote),
        // A server also receives its own vote, which is not narrated.
        _ => Telling::Silent,
    }
}

fn is_from_another(event: &Event, sid: ServerId) -> bool {
    matches!(event, Event::NotificationReceived { from, .. } if *from != sid)
}

/// Narrates a server's first vote in a round.
fn narrate_own_vote(scene: &Scene<'_>, sid: ServerId, vote: &Vote) -> Telling {
    let host = Host::Server(sid);
    if !vote.leader.is_named() {
        return Beat::new("vote.none", host).into();
    }
    match scene.tray(sid, TrayOf::Votes) {
        // `LeaderElection` counts even the server's own vote only when a poll is answered.
        Some(tray) if vote.leader == sid && tray.have > 0 => {
            Beat::new("vote.own", host).with_quorum(tray).into()
        }
        _ => Telling::Plain,
    }
}

fn received(
    scene: &Scene<'_>,
    sid: ServerId,
    from: ServerId,
    vote: &Vote,
    verdict: Verdict,
) -> Telling {
    let host = Host::Server(sid);
    let beat = |tells: &str| Beat::new(tells, host).server("from", from);
    let candidate = Host::Server(vote.leader);
    let whom =
        if vote.leader == from { Arg::Itself(candidate) } else { Arg::Hosts(vec![candidate]) };
    let about = |tells: &str| {
        let beat = beat(tells).with("whom", whom.clone()).server("leader", vote.leader);
        compared(beat, scene, sid, vote)
    };
    match verdict {
        Verdict::Adopted(reason) => {
            let adopted = about(&format!("vote.adopted.{}", word(reason)));
            Telling::both(adopted, counted(scene, sid))
        }
        Verdict::Kept(Reason::Equal) => {
            let same = beat("vote.same").server("leader", vote.leader);
            Telling::both(same, counted(scene, sid))
        }
        Verdict::Kept(reason) => {
            let kept = about(&format!("vote.kept.{}", word(reason)));
            // The vote is stale if its sender has changed it since.
            let now = scene.vote(from).map(|now| now.leader).filter(|now| *now != vote.leader);
            let stale =
                now.filter(|now| now.is_named()).map(|now| beat("vote.stale").server("now", now));
            Telling::both(kept, stale)
        }
        Verdict::OutOfElection if vote.leader == sid => beat("vote.news.self").into(),
        Verdict::OutOfElection => beat("vote.news").server("leader", vote.leader).into(),
        Verdict::Answered => match scene.vote(sid).map(|vote| vote.leader) {
            Some(leader) if leader == sid => beat("vote.answered.self").into(),
            Some(leader) if leader == from => beat("vote.answered.you").into(),
            Some(leader) if leader.is_named() => {
                beat("vote.answered").server("leader", leader).into()
            }
            _ => Telling::Aside,
        },
        Verdict::Ignored => Telling::Aside,
        Verdict::JoinedRound
            if vote.leader.is_named()
                && vote.leader != sid
                && let Some(now) = scene.vote(sid)
                && now.leader.is_named() =>
        {
            let tells = if now.leader == sid { "vote.joined.own" } else { "vote.joined" };
            Telling::both(about(tells), counted(scene, sid))
        }
        Verdict::JoinedRound | Verdict::Noted | Verdict::OlderRound | Verdict::NotVoter => {
            Telling::Plain
        }
    }
}

/// Adds the compared votes as arguments: the received one and the server's previous one.
fn compared(beat: Beat, scene: &Scene<'_>, sid: ServerId, vote: &Vote) -> Beat {
    let beat = beat.epoch("epoch", vote.peer_epoch).zxid("zxid", vote.zxid);
    let beat = beat.with("round", Arg::Text(vote.election_epoch.0.to_string()));
    let own = scene.before.get(&sid).and_then(|before| before.vote);
    let own = own.filter(|own| own.leader.is_named()).or_else(|| scene.vote(sid));
    match own {
        Some(own) => beat
            .server("ownLeader", own.leader)
            .epoch("ownEpoch", own.peer_epoch)
            .zxid("ownZxid", own.zxid),
        None => beat,
    }
}

/// Narrates the vote count for the server's candidate, or a newly reached quorum.
fn counted(scene: &Scene<'_>, sid: ServerId) -> Option<Beat> {
    let host = Host::Server(sid);
    let tray = scene.tray(sid, TrayOf::Votes)?;
    let is_new = scene.has(host, &|event| matches!(event, Event::QuorumReached { .. }));
    let tells = match (tray.have < tray.need, is_new && tray.is_majority()) {
        (true, _) => "votes.count",
        (false, true) => "votes.quorum",
        (false, false) => return None,
    };
    Some(Beat::new(tells, host).server("leader", tray.candidate?).with_quorum(tray))
}

fn elected(scene: &Scene<'_>, sid: ServerId, vote: &Vote) -> Telling {
    let host = Host::Server(sid);
    let was_told = |event: &Event| {
        matches!(event, Event::NotificationReceived { verdict: Verdict::OutOfElection, .. })
    };
    if scene.has(host, &|event| matches!(event, Event::PollEnded { .. })) {
        return Telling::Plain;
    }
    match (vote.leader == sid, scene.has(host, &was_told)) {
        (true, true) => Beat::new("elected.self.known", host).into(),
        (true, false) => Beat::new("elected.self", host).into(),
        (false, true) => Beat::new("elected.joins", host).server("leader", vote.leader).into(),
        (false, false) => Beat::new("elected.other", host).server("leader", vote.leader).into(),
    }
}

fn word(reason: Reason) -> &'static str {
    match reason {
        Reason::Weight => "Weight",
        Reason::Epoch => "Epoch",
        Reason::Zxid => "Zxid",
        Reason::Sid => "Sid",
        Reason::Equal => "Equal",
        Reason::OwnVote => "OwnVote",
        Reason::Round => "Round",
    }
}
