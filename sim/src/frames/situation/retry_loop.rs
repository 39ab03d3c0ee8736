//! Explains a server that loses its role again and again.
//!
//! Each attempt passes through several states within milliseconds. The explanation therefore uses
//! only what stays the same between attempts.

use zablab_core::process::PortKind;
use zablab_core::trace::Role;
use zablab_core::types::ServerId;

use super::obstacles::Obstacles;
use crate::frames::faults::is_running;
use crate::frames::sentence::{Decimal, Sentence};
use crate::frames::step_context::StepContext;
use crate::simulation::ids::Host;
use crate::simulation::world::history::{FailedAttempt, RoleFailure};

/// Describes the loop that a server is in, if any, and adds the reasons for it.
pub(in crate::frames) fn explain_loop(
    sid: ServerId,
    obstacles: &mut Obstacles<'_>,
) -> Option<Sentence> {
    let scene = obstacles.scene;
    let host = Host::Server(sid);
    let attempt = scene.world.history().of(host).retries?.repeating(scene.world.now())?;
    let leader = attempt.leader;
    if !is_running(scene.world, sid) || !is_running(scene.world, leader) {
        return None;
    }

    if attempt.why == RoleFailure::OldEpoch {
        obstacles.add(higher_promise(scene, sid, leader)?.at(host), None);
        return Some(Sentence::KeepsRejecting { leader });
    }
    if is_not_listening(sid, attempt, obstacles) {
        add_missing_leader(leader, obstacles);
    } else if let Some(reason) = reason(scene, attempt) {
        obstacles.add(reason.at(host), None);
    }
    add_faults(sid, attempt, obstacles);

    Some(if attempt.was_serving {
        Sentence::KeepsDroppingOut
    } else if leader == sid {
        Sentence::KeepsFailingToLead
    } else {
        Sentence::KeepsFailingToJoin { leader }
    })
}

/// Returns true if a server fails to connect only because its leader does not lead.
fn is_not_listening(sid: ServerId, attempt: FailedAttempt, obstacles: &Obstacles<'_>) -> bool {
    let leader = attempt.leader;
    let mut faults = Obstacles::new(obstacles.scene, obstacles.ensemble);
    attempt.why == RoleFailure::Unreachable
        && obstacles.scene.role(leader) != Some(Role::Leading)
        && !faults.add_blockage(
            Host::Server(leader),
            Host::Server(sid),
            PortKind::Quorum,
            &[leader],
        )
}

/// Says that a server does not lead, and what stops its votes from or to the running voters.
fn add_missing_leader(leader: ServerId, obstacles: &mut Obstacles<'_>) {
    let world = obstacles.scene.world;
    let host = Host::Server(leader);
    obstacles.add(Sentence::CauseNotLeading.at(host), None);
    for voter in world.checker().quorums().voters() {
        if voter != leader && is_running(world, voter) {
            obstacles.add_blockage(host, Host::Server(voter), PortKind::Election, &[]);
        }
    }
}

/// Compares a server's promise with its leader's epoch. A new epoch ends the loop.
fn higher_promise(scene: &StepContext<'_>, sid: ServerId, leader: ServerId) -> Option<Sentence> {
    let promised = scene.up(sid)?.epochs.accepted;
    let epoch = scene.up(leader)?.epochs.accepted;
    if !scene.is_leader(leader) || promised <= epoch {
        return None;
    }
    Some(Sentence::CausePromise { leader, promised, epoch })
}

fn reason(scene: &StepContext<'_>, attempt: FailedAttempt) -> Option<Sentence> {
    let leader = attempt.leader;
    let seconds = Decimal(time_limit_us(scene, attempt), 6);
    Some(match attempt.why {
        RoleFailure::NewerHistory => Sentence::CauseNewerHistory { leader },
        RoleFailure::UnknownId => Sentence::CauseUnknownId { leader },
        RoleFailure::NewerConfig => Sentence::CauseNewerConfig { leader },
        RoleFailure::ProtocolError => Sentence::CauseProtocolError { leader },
        RoleFailure::Timeout if attempt.was_serving => Sentence::CauseSyncLimit { seconds },
        RoleFailure::Timeout => Sentence::CauseInitLimit { seconds },
        RoleFailure::Unreachable => Sentence::CauseNoConnection { leader },
        RoleFailure::OldEpoch | RoleFailure::Disconnected => return None,
    })
}

/// Returns the limit that applies to an attempt: `syncLimit` once it serves, else `initLimit`.
fn time_limit_us(scene: &StepContext<'_>, attempt: FailedAttempt) -> u64 {
    let timing = &scene.world.config().timing;
    let ticks = if attempt.was_serving { timing.sync_limit } else { timing.init_limit };
    u64::from(ticks) * u64::from(timing.tick_time_ms) * 1000
}

/// Adds the faults between a learner and its leader, or between a leader and all voters.
fn add_faults(sid: ServerId, attempt: FailedAttempt, obstacles: &mut Obstacles<'_>) {
    let scene = obstacles.scene;
    let leader = attempt.leader;
    let is_about_time = matches!(attempt.why, RoleFailure::Timeout | RoleFailure::Disconnected);
    let learners = if leader == sid {
        scene.world.checker().quorums().voters().filter(|it| *it != sid).collect()
    } else {
        vec![sid]
    };

    obstacles.add_misconfiguration(leader);
    for learner in learners {
        let from = Host::Server(leader);
        let to = Host::Server(learner);
        obstacles.add_misconfiguration(learner);
        if !obstacles.add_blockage(from, to, PortKind::Quorum, &[leader]) && is_about_time {
            obstacles.add_link_quality(from, to);
            obstacles.add_delays_near(time_limit_us(scene, attempt), leader, learner);
            obstacles.add_held_reads(leader);
            if !attempt.was_serving {
                obstacles.add_oversized_snapshots(leader, learner);
            }
        }
    }
}
