//! Moves the actions of a stored run to the corresponding steps of a run on another revision.
//!
//! A stored run counts the steps between its actions, and names messages by id. Neither carries
//! over a change of the protocol. From there on, the new run follows the clock of the stored one,
//! which is read from the file, or else from a replay on the run's own revision.

use zablab_core::sorted::SortedMap;
use zablab_core::trace::Role;
use zablab_core::types::MonoTime;

use super::deleted_rules::Evidence;
use super::has_current_rules;
use super::player::{Player, Visit, walk};
use crate::formats::zlab::moves::Move;
use crate::formats::zlab::run::{Branch, RecordedRun};
use crate::formats::zlab::{AUTO_STEPS_MAX, BranchPosition};
use crate::script::syntax::args::Duration;
use crate::script::syntax::ast::Given;
use crate::script::{Action, DURATION_MAX_US, Failure, execute_if_possible, message_action};
use crate::simulation::step::Step;
use crate::simulation::world::World;

/// How much longer an election may take than in the stored run.
const ELECTION_DELAY_MAX_MS: u64 = 1000;
/// Bounds the new steps between two actions: this many, plus a multiple of the stored ones. Once
/// the replay has diverged, its clock can race ahead while its servers are stuck.
const EXTRA_STEPS_MAX: u64 = 500;
const STEPS_FACTOR_MAX: u64 = 4;

/// Returns `run` with the settings `given`.
pub(super) fn retime(run: &RecordedRun, given: Vec<Given>) -> Result<RecordedRun, Failure> {
    let old = Player::new(&run.given, run)?;
    let new = Player::new(&given, run)?;
    let initial = Pair {
        is_exact: has_current_rules(&run.given),
        since: old.world.now(),
        progress: progress(&old.world),
        steps: 0,
        old,
        new,
    };

    let mut output = Output::default();
    let mut places = SortedMap::new();
    let mut hash = 0;
    walk(run, &initial, |pair, visit| {
        match visit {
            Visit::Branch => output.branches.push(Vec::new()),
            Visit::Unit(_, unit) if pair.is_exact => pair.repeat(unit, &mut output)?,
            Visit::Unit(place, unit) => pair.play(unit, run.time_at(place), &mut output)?,
            Visit::Place(place) => {
                if !pair.is_exact {
                    pair.catch_up(run.time_at(place), &mut output)?;
                }
                let position = output.branches.iter().last().into_iter().flatten().map(Move::units);
                places.insert(place, BranchPosition { position: position.sum(), ..place });
                if place == run.cursor {
                    hash = pair.new.observer.hash.value();
                }
            }
        }
        Ok(())
    })?;

    let moved = |place| places.get(&place).copied().unwrap_or(place);
    let branches = run.branches.iter().zip(output.branches);
    Ok(RecordedRun {
        core: env!("CARGO_PKG_VERSION").to_owned(),
        branches: branches
            .map(|(old, moves)| Branch { from: old.from.map(moved), moves })
            .collect(),
        cursor: moved(run.cursor),
        story: run.story.as_ref().map(|story| {
            story.with_positions(|position| moved(BranchPosition { branch: 0, position }).position)
        }),
        given,
        hash,
        times: Vec::new(),
        ..run.clone()
    })
}

/// The moves of the new run.
#[derive(Default)]
struct Output {
    branches: Vec<Vec<Move>>,
    scheduled_steps: u64,
}

impl Output {
    fn push(&mut self, unit: Move) {
        let Some(moves) = self.branches.last_mut() else { return };
        match (moves.last_mut(), unit) {
            (Some(Move::Auto(steps)), Move::Auto(more)) => *steps += more,
            (_, unit) => moves.push(unit),
        }
    }
}

/// The replay and the new run. The other fields describe the replay since the new run caught up.
#[derive(Clone)]
struct Pair {
    old: Player,
    new: Player,
    /// True until the run meets behavior that has changed. So far, the stored steps still apply.
    is_exact: bool,
    since: MonoTime,
    /// The servers' [`progress`] at that time.
    progress: Vec<u8>,
    steps: u64,
}

impl Pair {
    /// Takes a stored step as it is.
    fn repeat(&mut self, unit: &Move, output: &mut Output) -> Result<(), Failure> {
        self.old.play(unit)?;
        let executed = match unit {
            Move::Act(action) => execute_if_possible(&mut self.new, action)?.map(Move::from),
            Move::Auto(_) => self.new.play(unit).map(|()| Some(Move::Auto(1)))?,
            Move::Step(_) => self.new.play(unit).map(|()| Some(unit.clone()))?,
        };
        if let Some(unit) = executed {
            output.push(unit);
        }

        self.is_exact =
            self.old.observer.evidence.max(self.old.observer.corrected) == Evidence::None;
        self.since = self.old.world.now();
        self.progress = progress(&self.old.world);
        Ok(())
    }

    /// Performs a stored action at its time. Any other step only lets time pass.
    fn play(
        &mut self,
        unit: &Move,
        stored_time: Option<MonoTime>,
        output: &mut Output,
    ) -> Result<(), Failure> {
        if !unit.is_intervention() {
            self.steps += u64::from(!matches!(unit, Move::Act(_)));
            return self.old.play(unit);
        }
        let action = match unit {
            Move::Step(exact) => {
                message_action(&Step::from(*exact), &self.old.world, &self.old.clients)
            }
            Move::Act(_) | Move::Auto(_) => unit.action(),
        };

        self.catch_up(stored_time, output)?;
        self.old.play(unit)?;
        self.progress = progress(&self.old.world);

        let executed = match action {
            Some(action) => execute_if_possible(&mut self.new, &action)?.map(Move::from),
            None => self.new.play(unit).map(|()| Some(unit.clone()))?,
        };
        if let Some(unit) = executed {
            output.push(unit);
        }
        Ok(())
    }

    /// Lets as much time pass in the new run as has passed in the stored one.
    fn catch_up(
        &mut self,
        stored_time: Option<MonoTime>,
        output: &mut Output,
    ) -> Result<(), Failure> {
        let now = stored_time.unwrap_or(self.old.world.now()).max(self.since);
        let since = std::mem::replace(&mut self.since, now);
        let before = std::mem::replace(&mut self.progress, progress(&self.old.world));
        let until = MonoTime(self.new.world.now().0.saturating_add(self.since.0 - since.0));
        let mut steps_left = match std::mem::take(&mut self.steps) {
            0 if self.since == since => return Ok(()),
            steps => steps * STEPS_FACTOR_MAX + EXTRA_STEPS_MAX,
        };

        // Today's elections take longer. An action that followed one must not precede it now.
        let has_elected = before.iter().zip(&self.progress).any(|(before, now)| before < now);
        let latest = until.plus_ms(if has_elected { ELECTION_DELAY_MAX_MS } else { 0 });
        while let Some(due) = self.new.world.event_queue().first().map(|entry| entry.due)
            && (due <= until || due <= latest && self.is_behind())
        {
            if steps_left == 0 {
                return Ok(());
            }
            if output.scheduled_steps == AUTO_STEPS_MAX {
                return Err(Failure::TooLong);
            }
            steps_left -= 1;
            output.scheduled_steps += 1;
            self.new.play(&Move::Auto(1))?;
            output.push(Move::Auto(1));
        }

        let rest = until.0.saturating_sub(self.new.world.now().0).min(DURATION_MAX_US);
        if rest > 0 {
            let wait = Move::from(Action::Wait(Duration(rest)));
            self.new.play(&wait)?;
            output.push(wait);
        }
        Ok(())
    }

    /// Returns whether a server or client of the new run has not come as far as in the replay.
    fn is_behind(&self) -> bool {
        let old = &self.old.world;
        let new = &self.new.world;
        let mut clients = old.clients().filter_map(|(id, old)| Some((old, new.client(id)?)));
        progress(new).iter().zip(&self.progress).any(|(new, old)| new < old)
            || clients.any(|(old, new)| new.pending() > old.pending() || new.state() != old.state())
    }
}

/// Returns, for each server, 0 if it has no role, 2 if it serves clients, and 1 in between.
fn progress(world: &World) -> Vec<u8> {
    let servers = world.nodes().map(|(sid, node)| {
        let has_role = world.role(sid).is_some_and(|role| role != Role::Looking);
        u8::from(has_role) + u8::from(node.process().is_some_and(|it| it.is_serving()))
    });
    servers.collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::runs::rerun::on_latest_revision;
    use crate::runs::saved_run::with_times;
    use crate::runs::{open, play, record};
    use crate::script::parse;

    fn recorded(lines: &str) -> RecordedRun {
        let script = parse(&format!("zablab script 1\ngiven servers 3\n{lines}")).expect("valid");
        with_times(record(&script, &play(&script, false).expect("the script runs")))
    }

    fn converted(run: &RecordedRun) -> RecordedRun {
        retime(run, on_latest_revision(&run.given)).expect("the run converts")
    }

    #[test]
    fn steps_before_a_correction_keep_their_order() {
        let mut run = recorded("given revision 4\nstart 1..3\nadvance 5s\n");
        // The scheduler would take other steps first.
        let ticks = ["tick s2", "tick s1"].map(|it| it.to_owned().try_into().expect("a step"));
        run.branches[0].moves.splice(1..1, ticks.map(Move::Step));
        run.cursor.position += 2;

        assert_eq!(converted(&run).branches, run.branches);
    }

    #[test]
    fn an_action_keeps_its_stored_time_whatever_the_replay_does() {
        let mut run = recorded("given revision 3\nstart 1..3\nadvance 5s\ncrash 1\n");
        let (_, before_crash) = run.times[run.times.len() - 2];
        assert_eq!(before_crash, MonoTime(5_000_000));

        // A release in which the same steps took longer.
        for (_, time) in run.times.iter_mut().filter(|(_, time)| *time == before_crash) {
            *time = MonoTime(7_000_000);
        }
        let replay = open(&converted(&run)).expect("the run opens");
        assert_eq!(replay.played.timeline.world().now(), MonoTime(7_000_000));
    }
}
