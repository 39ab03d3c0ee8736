//! The endings that state an outage by its length and its causes.
//!
//! The timeline shows every outage, so one that has hit no request stays out of the caption.

use zablab_core::types::MonoTime;

use super::clients::operation_of;
use super::repetitions::separate_repetitions;
use super::servers::standing_faults;
use super::{HarmKind, State, general, lasting_obstacles, seconds};
use crate::frames::occurrence::{Occurrence, Period, SHORTENING_MIN_US};
use crate::frames::overview::{EndingFrame, StageFrame};
use crate::frames::sentence::{Sentence, Statement};
use crate::frames::situation::ack_delays;
use crate::frames::snapshot_work::snapshot_time;
use crate::simulation::data_size::SnapshotWork;
use crate::simulation::ids::Host;
use crate::simulation::world::history::{LeaderLoss, Outage, OutageCause, Stage};

/// An earlier outage must not count as the present one in a rerun, so it has an id of its own.
const PAST_OUTAGE_ID: &str = "past-outage";
/// Of an outage with more stages, only the latest are listed.
const STAGES_MAX: usize = 32;
/// Shorter work on a snapshot does not explain an outage.
const SNAPSHOT_WORK_MIN_US: u64 = 1_000_000;

/// Finds the outages that are over, and that a request has run into.
pub(super) fn felt(state: &State<'_>) -> Vec<EndingFrame> {
    past(state, true)
}

/// Finds the other outages that are over.
pub(super) fn unfelt(state: &State<'_>) -> Vec<EndingFrame> {
    past(state, false)
}

/// Finds a leader whose request pipeline has long been stalled.
pub(super) fn stuck_leader(state: &State<'_>) -> Vec<EndingFrame> {
    let leader = state.ensemble.leader.filter(|sid| state.scene.world.is_stuck(*sid));
    let Some((leader, _)) = leader.zip(lasting_outage(state)) else { return Vec::new() };
    let host = Host::Server(leader);
    let ending =
        state.present_outage(HarmKind::NoLeader, "stuck", Sentence::LeaderIsStuck.at(host));
    let mechanism = vec![Sentence::CauseStalledRequests.at(host), Sentence::LeadsStuck.at(host)];
    vec![ending.explained_by(mechanism)]
}

/// Finds a long outage that still lasts, whether or not the servers have noticed it.
pub(super) fn lasting(state: &State<'_>) -> Vec<EndingFrame> {
    let Some(outage) = lasting_outage(state) else { return Vec::new() };
    let Some(stage) = outage.stages(state.scene.world.now()).pop() else { return Vec::new() };
    let obstacles_of = |sid| state.wait_of(Host::Server(sid)).map(lasting_obstacles);

    let (kind, sentence) = match stage.cause {
        OutageCause::NoQuorum(_) | OutageCause::Leader(_, LeaderLoss::JointQuorum) => {
            (HarmKind::NoQuorum, Sentence::NoQuorum)
        }
        OutageCause::Leader(..) | OutageCause::NoLeader => (HarmKind::NoLeader, Sentence::NoLeader),
    };
    let mechanism = match stage.cause {
        OutageCause::Leader(leader, LeaderLoss::Removed | LeaderLoss::JointQuorum) => {
            obstacles_of(leader).unwrap_or_default()
        }
        OutageCause::Leader(leader, LeaderLoss::Held | LeaderLoss::Unanswered) => {
            let mut mechanism = vec![state_cause(state, &stage.cause)];
            mechanism.extend(ack_delays(state.scene, state.ensemble, leader));
            mechanism
        }
        OutageCause::Leader(..) => {
            let mut mechanism = vec![state_cause(state, &stage.cause)];
            mechanism.extend(running_timers(state));
            mechanism
        }
        OutageCause::NoQuorum(_) | OutageCause::NoLeader => {
            let voters = state.faults.voters.iter().copied();
            let mut mechanism: Vec<_> = voters.filter_map(obstacles_of).flatten().collect();
            mechanism.extend(standing_faults(state));
            mechanism
        }
    };
    vec![state.present_outage(kind, "yet", general(sentence)).explained_by(mechanism)]
}

/// Names the followers that still wait for a leader that cannot reach them.
fn running_timers(state: &State<'_>) -> Vec<Statement> {
    let reasons = state.situation.waits.iter().flat_map(|wait| &wait.reasons);
    let timers = reasons.filter(|it| matches!(it.item.sentence, Sentence::StillFollows { .. }));
    timers.map(|it| it.item.clone()).collect()
}

/// Returns true if `wanted` is a past outage, and in this run that outage has not even ended.
pub(super) fn is_unfinished(state: &State<'_>, wanted: &Occurrence) -> bool {
    let now = state.scene.world.now();
    wanted.key == PAST_OUTAGE_ID
        && lasting_outage(state).is_some_and(|it| {
            wanted.vicinity.overlaps(Period::new(it.began.at, now))
                && !wanted.is_long_before(it.began.at)
        })
}

/// Returns true if this run has a stage of an outage in another run.
pub(super) fn has_stage(state: &State<'_>, wanted: &Stage) -> bool {
    let world = state.scene.world;
    let service = &world.history().service;
    let outages = service.past_outages.iter().chain(&service.outage);
    outages.flat_map(|it| it.stages(world.now())).any(|it| wanted.recurs_as(&it))
}

impl State<'_> {
    /// Creates an ending for the outage that lasts now, with its earlier causes if it had others.
    pub(super) fn present_outage(
        &self,
        kind: HarmKind,
        subject: &str,
        harm: Statement,
    ) -> EndingFrame {
        let now = self.scene.world.now();
        let Some(outage) = &self.scene.world.history().service.outage else {
            return EndingFrame::new(kind, subject, harm, MonoTime::default());
        };

        let stages = outage.stages(now);
        let mut listed = list_stages(self, &stages);
        // The mechanism states the present cause.
        listed.pop();
        EndingFrame { stages: listed, ..EndingFrame::new(kind, subject, harm, outage.began.at) }
    }
}

fn lasting_outage<'a>(state: &State<'a>) -> Option<&'a Outage> {
    let world = state.scene.world;
    world.history().service.outage.as_ref().filter(|it| it.is_long(world.now()))
}

/// Returns the outages that have hit a request, or the others, beginning with the latest.
fn past(state: &State<'_>, has_hit_request: bool) -> Vec<EndingFrame> {
    let service = &state.scene.world.history().service;
    let outages = &service.past_outages;
    if outages.iter().all(|it| it.has_hit_request() != has_hit_request) {
        return Vec::new();
    }

    let mut endings: Vec<EndingFrame> = outages.iter().map(|it| describe(state, it)).collect();
    separate_repetitions(&mut endings);
    if let Some((last, next)) = endings.last_mut().zip(service.outage.as_ref()) {
        last.occurrences[0].precede(next.began.at);
    }

    let mut selected = Vec::new();
    for (outage, ending) in outages.iter().zip(endings).rev() {
        if outage.has_hit_request() == has_hit_request {
            selected.push(ending);
        }
    }
    selected
}

fn describe(state: &State<'_>, outage: &Outage) -> EndingFrame {
    let now = state.scene.world.now();
    let mut stages = outage.stages(now);
    let listed = list_stages(state, &stages);
    if stages.iter().any(Stage::is_long) {
        stages.retain(Stage::is_long);
    }
    let lacked_quorum = stages.iter().any(|it| {
        matches!(
            it.cause,
            OutageCause::NoQuorum(_) | OutageCause::Leader(_, LeaderLoss::JointQuorum)
        )
    });
    let kind = if lacked_quorum { HarmKind::NoQuorum } else { HarmKind::NoLeader };

    let has_lacked_leader = stages.iter().any(|it| it.cause == OutageCause::NoLeader);

    let mut long_stages = Vec::new();
    if has_changed_cause(&stages) {
        long_stages = std::mem::take(&mut stages);
        stages.extend(long_stages.iter().max_by_key(|it| it.duration_us()).cloned());
    }
    let mut mechanism = Vec::from_iter(share_of_main_cause(outage, &stages, now));
    mechanism.extend(main_cause(state, outage, &stages));
    if has_lacked_leader {
        mechanism.extend(slow_synchronization(state, outage));
        let late_voter = outage.late_voter().map(Host::Server);
        mechanism.extend(late_voter.map(|host| Sentence::VoteWasResent.at(host)));
    }
    mechanism.extend(unserved_request(outage));

    let harm = general(Sentence::WasUnavailable { seconds: seconds(outage.duration_us(now)) });
    let ending = EndingFrame {
        id: PAST_OUTAGE_ID.to_owned(),
        occurrences: vec![Occurrence::new(PAST_OUTAGE_ID.to_owned())],
        has_passed: true,
        stages: listed,
        long_stages,
        ..EndingFrame::new(kind, "", harm, outage.began.at).until(outage.end(now))
    };
    ending.during(Period::new(outage.began.at, outage.end(now))).explained_by(mechanism)
}

fn has_changed_cause(stages: &[Stage]) -> bool {
    let lacks_common_voters = fewest_missing(stages).is_some_and(|fewest| {
        let mut without_quorum = stages.iter().filter(|it| it.cause.missing_voters().is_some());
        without_quorum.any(|it| !it.cause.implies(fewest))
    });
    lacks_common_voters || stages.windows(2).any(|pair| pair[1].replaces(&pair[0]))
}

/// Of the stages without a quorum, returns the cause that names the fewest voters.
fn fewest_missing(stages: &[Stage]) -> Option<&OutageCause> {
    let counted = stages.iter().filter_map(|it| Some((it.cause.missing_voters()?.len(), it)));
    counted.min_by_key(|(count, _)| *count).map(|(_, it)| &it.cause)
}

/// Says how long the only stated cause lasted, if that is much less than the outage.
fn share_of_main_cause(outage: &Outage, stated: &[Stage], now: MonoTime) -> Option<Statement> {
    let [main] = stated else { return None };
    let stages = outage.stages(now);
    let with_cause = stages.iter().filter(|it| it.cause.implies(&main.cause));
    let lasted_us: u64 = with_cause.map(Stage::duration_us).sum();
    let rest_us = outage.duration_us(now) - lasted_us;
    if rest_us < SHORTENING_MIN_US.min(lasted_us) {
        return None;
    }
    Some(general(Sentence::MainCauseLasted { seconds: seconds(lasted_us) }))
}

/// Returns the stages of an outage, if a fault or a repair has changed its cause.
fn list_stages(state: &State<'_>, stages: &[Stage]) -> Vec<StageFrame> {
    // A quick election follows any loss of a leader or a quorum.
    let is_election = |it: &Stage| it.cause == OutageCause::NoLeader && !it.is_long();
    let mut causes = stages.iter().filter(|it| !is_election(it));
    let Some(first) = causes.next() else { return Vec::new() };
    if !causes.any(|it| it.follows_fault_since(first)) {
        return Vec::new();
    }

    let latest = &stages[stages.len().saturating_sub(STAGES_MAX)..];
    let describe = |stage: &Stage| StageFrame {
        from_us: stage.from,
        to_us: stage.to,
        cause: state_cause(state, &stage.cause),
    };
    latest.iter().map(describe).collect()
}

/// Describes stages whose cause no fault has replaced.
fn main_cause(state: &State<'_>, outage: &Outage, stages: &[Stage]) -> Vec<Statement> {
    let last_wait = stages.iter().rposition(|it| it.cause.is_unreachable_leader());
    let mut mechanism = Vec::new();
    for (index, stage) in stages.iter().enumerate() {
        let cause = match &stage.cause {
            // Only these voters were missing in every stage.
            OutageCause::NoQuorum(_) => fewest_missing(stages).unwrap_or(&stage.cause),
            // The election after a lost leader or quorum is worth a sentence only if it was slow.
            OutageCause::NoLeader if !stage.is_long() && !mechanism.is_empty() => continue,
            cause => cause,
        };
        mechanism.push(state_cause(state, cause));
        if last_wait == Some(index) && !outage.waiting_followers.is_empty() {
            let group = state.scene.group(&|sid| outage.waiting_followers.contains(&sid));
            mechanism.push(general(Sentence::FollowersWaited { group }));
        }
    }
    mechanism
}

fn state_cause(state: &State<'_>, cause: &OutageCause) -> Statement {
    match cause {
        OutageCause::NoQuorum(_) if state.scene.world.config().standalone => {
            general(Sentence::OnlyServerStopped)
        }
        OutageCause::NoQuorum(missing) => {
            let group = state.scene.group(&|sid| missing.contains(&sid));
            general(Sentence::HadNoQuorum { group })
        }
        OutageCause::NoLeader => general(Sentence::HadNoLeader),
        OutageCause::Leader(leader, loss) => {
            let sentence = match loss {
                LeaderLoss::Down => Sentence::LeaderWentDown,
                LeaderLoss::Paused => Sentence::LeaderWasPaused,
                LeaderLoss::CutOff => Sentence::LeaderWasCutOff,
                LeaderLoss::Stuck => Sentence::LeaderWasStuck,
                LeaderLoss::Held => Sentence::LeaderWasHeldUp,
                LeaderLoss::Unanswered => Sentence::LeaderWasUnanswered,
                LeaderLoss::Removed => Sentence::LeaderWasRemoved,
                LeaderLoss::JointQuorum => Sentence::LeaderLackedJointQuorum,
            };
            sentence.at(Host::Server(*leader))
        }
    }
}

/// Says what the servers spent their time on, while they had a quorum but no leader.
fn slow_synchronization(state: &State<'_>, outage: &Outage) -> Vec<Statement> {
    let world = state.scene.world;
    let mut sentences = Vec::new();
    for work in
        [SnapshotWork::Load, SnapshotWork::Lead, SnapshotWork::Receive, SnapshotWork::Install]
    {
        let group = state.scene.group(&|sid| outage.snapshot_work.contains(&(sid, work)));
        let size = world.config().data_size();
        let is_slow = size.is_some_and(|it| it.duration_us(work) >= SNAPSHOT_WORK_MIN_US);
        if group.count > 0
            && is_slow
            && let Some(time) = snapshot_time(world, work)
        {
            sentences.push(match work {
                SnapshotWork::Load => Sentence::LoadedSnapshot { group, time },
                SnapshotWork::Receive => Sentence::ReceivedSnapshot { group, time },
                SnapshotWork::Lead | SnapshotWork::Install | SnapshotWork::Write => {
                    Sentence::WroteSnapshot { group, time }
                }
            });
        }
    }
    if outage.init_timeouts > 0 {
        sentences.push(Sentence::LeadersTimedOut { count: outage.init_timeouts });
    }
    sentences.into_iter().map(general).collect()
}

fn unserved_request(outage: &Outage) -> Option<Statement> {
    let unserved = outage.unserved.as_ref()?;
    let op = operation_of(&unserved.request);
    Some(Sentence::WasNotServed { op }.at(Host::Client(unserved.client)))
}
