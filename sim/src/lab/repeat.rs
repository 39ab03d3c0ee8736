//! Executes `repeat`: a branch's actions at the same times, on servers with another setting.

use serde::Serialize;
use zablab_core::config::ElectionAlg;
use zablab_core::types::MonoTime;

use super::beats::Steps;
use super::interactive_run::InteractiveRun;
use super::messages::request::{RepeatRequest, SettingChange};
use super::messages::{Payload, Problem};
use super::restore::new_run;
use super::{Lab, export, reruns, resolve_position, run_error};
use crate::frames::Frame;
use crate::script::syntax::ast::{Given, Script};
use crate::simulation::timeline::BranchId;
use crate::trace_json::{TraceHash, to_text};
use crate::why::Repetition;

/// The answer to `repeat`, as JSON in `data`.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub(crate) struct RepeatedRun {
    /// The frames from the requested position on.
    frames: Vec<Frame>,
    /// False if the request must be sent again for further frames.
    is_complete: bool,
    /// True if no further step is scheduled.
    has_ended: bool,
    /// The times of the actions that could not be repeated.
    missed_us: Vec<MonoTime>,
    /// The link that `link_at` asks for, once the run is complete.
    link: Option<String>,
}

/// The repeated run, which is kept for the next request.
#[derive(Debug)]
pub(super) struct Repeat {
    repetition: Repetition,
    /// Has the repeated run open.
    lab: Lab,
    /// The last position of the original run that has been passed on, and its trace hash.
    followed: (usize, TraceHash),
}

impl Lab {
    pub(super) fn repeat(&mut self, request: &RepeatRequest) -> Result<Payload, Problem> {
        self.check_repeatable()?;
        let run = self.run.as_ref().ok_or_else(|| run_error("no run is open"))?;
        let (branch, position) = resolve_position(run, request.branch, request.position)?;
        let given = export::given_lines(run);
        let changed = changed_settings(&given, &request.change)?;

        let can_continue = |repeat: &Repeat| {
            let (followed, hash) = repeat.followed;
            repeat.lab.run.as_ref().is_some_and(|other| other.given == changed)
                && (1..=position).contains(&followed)
                && run.hash_at(branch, followed) == hash
        };
        let mut repeat = match self.repeat.take().filter(|it| can_continue(it)) {
            Some(repeat) => repeat,
            None => Box::new(Repeat {
                repetition: Repetition::new(&given, &changed)?,
                lab: Lab { run: Some(new_run(&Script::of_run(&changed, []))?), ..Lab::new() },
                followed: (0, run.hash_at(branch, 0)),
            }),
        };

        let (followed, _) = repeat.followed;
        repeat.repetition.extend(reruns::moves_between(run, branch, followed, position)?);
        repeat.followed = (position, run.hash_at(branch, position));

        let answer = repeat.advance(request)?;
        self.repeat = Some(repeat);
        Ok(Payload::Data(to_text(&answer)))
    }
}

impl Repeat {
    fn advance(&mut self, request: &RepeatRequest) -> Result<RepeatedRun, Problem> {
        let mut budget = request.max_steps;
        let is_complete = self.repetition.advance(request.extra_us.unwrap_or(0), &mut budget)?;
        let run = self.lab.open_run()?;
        run.append(&self.repetition.take_steps());

        let link = match request.link_at {
            Some(position) if is_complete => Some(link_at(run, position)?),
            _ => None,
        };
        let mut frames = frames_from(run, request.from);
        let steps =
            Steps { branch: BranchId::ROOT, frames: &mut frames, periods: &mut [], spacing: 1 };
        self.lab.link_frames(steps);

        Ok(RepeatedRun {
            frames,
            is_complete,
            has_ended: is_complete && self.repetition.has_ended(),
            missed_us: self.repetition.missed().to_vec(),
            link,
        })
    }
}

fn frames_from(run: &InteractiveRun, position: u64) -> Vec<Frame> {
    let length = run.timeline.len(BranchId::ROOT);
    let before = usize::try_from(position.saturating_sub(1)).unwrap_or(length).min(length);
    let mut frames = run.frames(BranchId::ROOT, before, length);
    if position == 0 {
        frames.insert(0, run.initial_frame());
    }
    frames
}

fn link_at(run: &mut InteractiveRun, position: u64) -> Result<String, Problem> {
    let (branch, position) = resolve_position(run, 0, position)?;
    run.jump(branch, position);
    let link = export::share_link(run);
    run.jump(branch, run.timeline.len(branch));
    link
}

fn changed_settings(given: &[Given], change: &SettingChange) -> Result<Vec<Given>, Problem> {
    let mut given = given.to_vec();
    match change {
        SettingChange::Election(number) => {
            let unknown = || run_error(format!("unknown election algorithm {number}"));
            let algorithm = ElectionAlg::from_number(*number).ok_or_else(unknown)?;
            given.retain(|setting| !matches!(setting, Given::ElectionAlg(_)));
            given.push(Given::ElectionAlg(algorithm));
        }
        SettingChange::Bugs(bugs) => {
            given.retain(|setting| !matches!(setting, Given::Bug(_)));
            given.extend(bugs.iter().cloned().map(Given::Bug));
        }
    }
    Ok(given)
}
