//! The lab's back end: executes the page's requests on an interactive run.
//!
//! A [`Lab`] holds one run with all its branches. A failed request leaves the run unchanged. The
//! `messages` module defines the requests and responses; `zablab-wasm` transports them.

mod abridged;
mod beats;
mod causes;
mod completion;
mod console_input;
mod deltas;
mod describe;
mod dispatch;
pub mod editor;
mod exercise;
mod export;
mod idle_periods;
mod interactive_run;
mod lesson_answers;
mod live;
pub mod messages;
mod open;
mod outline;
mod passwords;
mod repeat;
mod reruns;
mod restore;
mod schedule;
mod story;
mod sweeps;
pub mod transcript;

pub use story::record_with_story;

use std::time::Duration;

use crate::formats::zlab::ZlabError;
use crate::frames::step_syntax::step_text;
use crate::frames::{self, ActionDetails, Frame};
use crate::lab::messages::{
    BranchView, Done, Parent, Payload, Problem, ProblemKind, Response, ServerShort, Short, View,
    decode_request,
};
use crate::script::Failure;
use crate::simulation::step::Step;
use crate::simulation::timeline::BranchId;
use crate::why::Search;
use crate::why::sweep::Sweep;
use abridged::Bookmark;
use beats::Steps;
use interactive_run::InteractiveRun;
use live::Feed;
#[cfg(feature = "ts")]
pub(crate) use {
    abridged::Abridgement,
    causes::CauseSearchProgress,
    deltas::Deltas,
    idle_periods::{Contact, IdlePeriod},
    messages::story::{ScreenView, StoryView},
    outline::{MarkLine, ScriptOutline},
    repeat::RepeatedRun,
    reruns::OtherRun,
    schedule::{Schedule, Settings},
    sweeps::SweepProgress,
};

/// Maximum number of clients in a run. The page draws each one.
pub(crate) const CLIENTS_MAX: usize = 256;
/// Maximum number of frames in one response, which amounts to a few hundred MiB.
pub const FRAMES_MAX: u64 = 100_000;

/// The state behind the lab page: the open run, if any.
#[derive(Debug, Default)]
pub struct Lab {
    run: Option<InteractiveRun>,
    /// The link of the open exercise, if it hides the steps after its question.
    hidden_exercise: Option<String>,
    /// The source of the first branch, if the run is a recording of real servers.
    feed: Option<Feed>,
    /// The search for causes that `why` has begun and not finished.
    search: Option<Box<Search>>,
    /// The last sweep of `vary`, and the branch that it repeats.
    sweep: Option<(BranchId, Box<Sweep>)>,
    /// The last run of `repeat`.
    repeat: Option<Box<repeat::Repeat>>,
    /// Reads the real time, by which `why` and `vary` divide their work.
    clock: Option<fn() -> Duration>,
    /// Where the last abridged frames ended.
    bookmark: Option<Box<Bookmark>>,
}

/// The frames and the request-specific payload that a request produced.
#[derive(Debug)]
struct Output {
    frames: Vec<Frame>,
    more: Payload,
}

impl Output {
    fn without_frames(more: Payload) -> Output {
        Output { frames: Vec::new(), more }
    }
}

impl Lab {
    /// Creates a lab with no open run.
    pub fn new() -> Lab {
        Lab::default()
    }

    /// Gives the lab a monotonic clock, so that a search for causes can pause after `max_ms`. The
    /// clock affects no run, and no result of a search.
    #[must_use]
    pub fn with_clock(self, clock: fn() -> Duration) -> Lab {
        Lab { clock: Some(clock), ..self }
    }

    /// Decodes and executes a request of the page.
    pub fn respond(&mut self, request: &serde_json::Value) -> Response {
        match decode_request(request) {
            Ok((id, request)) => Response { id: Some(id), result: self.handle(request) },
            Err(error) => Response::from_decode_error(&error),
        }
    }

    fn open_run(&mut self) -> Result<&mut InteractiveRun, Problem> {
        self.run.as_mut().ok_or_else(|| run_error("no run is open"))
    }

    /// Adds to each frame what depends on the frames before it.
    fn link_frames(&mut self, steps: Steps<'_>) {
        let Some(run) = &mut self.run else { return };
        frames::merge_compound_actions(steps.frames, run.timeline.world().config());
        run.mark_beats(steps);
    }

    /// Adds the summary of the run to a request's output.
    fn finish(&self, Output { frames, more }: Output) -> Done {
        let run = self.run.as_ref();
        let recording = self.feed.as_ref().map(|feed| feed.view(run));
        let view = View { recording, ..run.map(view).unwrap_or_default() };
        Done { view, frames, more, marks: None, story: None }
    }
}

fn resolve_position(
    run: &InteractiveRun,
    branch: u64,
    position: u64,
) -> Result<(BranchId, usize), Problem> {
    let id = usize::try_from(branch).ok().filter(|id| *id < run.timeline.branches().len());
    let id = BranchId(id.ok_or_else(|| run_error(format!("unknown branch {branch}")))?);
    let within = usize::try_from(position).ok().filter(|at| *at <= run.timeline.len(id));
    let position = within.ok_or_else(|| {
        run_error(format!("branch {branch} has only {} steps", run.timeline.len(id)))
    })?;
    Ok((id, position))
}

fn view(run: &InteractiveRun) -> View {
    let timeline = &run.timeline;
    let world = run.timeline.world();
    let server = |(sid, _)| {
        let view = world.view(sid);
        ServerShort { sid, up: view.as_ref().map(Short::from) }
    };
    let branch = |number: usize| {
        let line = &timeline.branches()[number];
        let parent = line.parent.map(|(of, at)| Parent { branch: of.0 as u64, at: at as u64 });
        let is_action = |step: &&Step| !matches!(step, Step::Wait { .. });
        let first = if parent.is_some() { line.steps.iter().find(is_action) } else { None };
        let first = first.map(|step| (step, run.client_names()));
        BranchView {
            parent,
            length: timeline.len(BranchId(number)) as u64,
            name: run.names.of_branch(number).map(str::to_owned),
            step: first.as_ref().map(|(step, names)| step_text(step, names)),
            step_details: first.map(|(step, names)| ActionDetails::of_step(step, &names)),
        }
    };
    View {
        now_us: world.now(),
        branch: timeline.branch().0 as u64,
        position: timeline.position() as u64,
        length: timeline.len(timeline.branch()) as u64,
        servers: world.nodes().map(server).collect(),
        branches: (0..timeline.branches().len()).map(branch).collect(),
        bugs: world.bugs().names().collect(),
        title: run.names.title.clone(),
        recording: None,
    }
}

/// Returns the error for a request that the run cannot execute in its current state.
fn run_error(message: impl Into<String>) -> Problem {
    Problem { kind: ProblemKind::Run, message: message.into(), line: None, column: None }
}

impl From<Failure> for Problem {
    fn from(failure: Failure) -> Problem {
        run_error(failure.to_string())
    }
}

impl From<ZlabError> for Problem {
    fn from(error: ZlabError) -> Problem {
        let (line, column) = match &error {
            ZlabError::Content(error) => (Some(error.line), Some(error.column)),
            _ => (None, None),
        };
        Problem { kind: ProblemKind::Syntax, message: error.to_string(), line, column }
    }
}
