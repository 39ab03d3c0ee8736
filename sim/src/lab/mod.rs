//! The lab's back end: executes the page's requests on an interactive run.
//!
//! A [`Lab`] holds one run with all its branches. A failed request leaves the run unchanged. The
//! `messages` module defines the requests and responses; `zablab-wasm` transports them.

mod export;
mod lesson_answers;
mod open;
mod run;

use zablab_core::types::{Mono, ServerId};

use crate::bugs::Bug;
use crate::formats::messages::{
    Answer, BranchView, Done, Envelope, ExportForm, More, Parent, Problem, ProblemKind, Request,
    ServerShort, Short, Source, Steps, View,
};
use crate::formats::zlab::{Exact, ZlabError};
use crate::reel::Frame;
use crate::script::{Failure, parse_act};
use crate::step::Step;
use crate::timeline::BranchId;
use run::Run;

/// Maximum number of clients in a run. The page draws each one.
pub const CLIENTS_MAX: usize = 256;
/// Maximum number of frames in one response, which amounts to a few hundred MiB.
pub const FRAMES_MAX: u64 = 100_000;

/// The state behind the lab page: the open run, if any.
#[derive(Debug, Default)]
pub struct Lab {
    run: Option<Run>,
}

/// The frames and the request-specific payload that a request produced.
#[derive(Debug)]
struct Made {
    frames: Vec<Frame>,
    more: More,
}

impl Made {
    fn only(more: More) -> Made {
        Made { frames: Vec::new(), more }
    }
}

impl Lab {
    /// Creates a lab with no open run.
    pub fn new() -> Lab {
        Lab::default()
    }

    /// Executes a request and returns the response with the request's id.
    pub fn answer(&mut self, request: Envelope) -> Answer {
        Answer { id: Some(request.id), result: self.handle(request.ask) }
    }

    /// Executes a request.
    ///
    /// # Errors
    /// Fails if the request is invalid or cannot be executed. The run is then unchanged.
    pub fn handle(&mut self, ask: Request) -> Result<Done, Problem> {
        let made = match ask {
            Request::Open(source) => {
                let (run, made) = match source {
                    Source::Script(text) => open::script(&text)?,
                    Source::Played(text) => open::played(&text)?,
                    Source::Zlab(link) => open::link(&link, true)?,
                    Source::Link(link) => open::link(&link, false)?,
                };
                self.run = Some(run);
                made
            }
            ask => {
                let run = self.run.as_mut().ok_or_else(|| cannot("no run is open"))?;
                carry_out(run, ask)?
            }
        };
        let run = self.run.as_ref().ok_or_else(|| cannot("no run is open"))?;
        Ok(Done { view: view(run), frames: made.frames, more: made.more })
    }
}

fn carry_out(run: &mut Run, ask: Request) -> Result<Made, Problem> {
    match ask {
        // `Lab::handle` executes `open` itself.
        Request::Open(_) => Ok(Made::only(More::Nothing)),
        Request::Advance { until_us, max_steps } => run.advance(until_us, max_steps),
        Request::Step(Steps::Count(count)) => {
            let made = run.advance(Mono(u64::MAX), count)?;
            match made.frames.is_empty() && count > 0 {
                true => Err(cannot("no more steps are possible")),
                false => Ok(made),
            }
        }
        Request::Step(Steps::Step(exact)) => run.exact(exact, None),
        Request::Act { line, at_us } => match line.strip_prefix("step ") {
            Some(step) => {
                let exact = Exact::try_from(step.to_owned());
                run.exact(exact.map_err(|error| cannot(error.to_string()))?, at_us)
            }
            None => run.act(&parse_act(&line).map_err(|error| Problem::from(&error))?, at_us),
        },
        Request::Seek { branch, position, forget } => {
            let (branch, position) = place(run, branch, position)?;
            run.seek(branch, position, forget)
        }
        Request::Frames { branch, from, to } => {
            let (branch, to) = place(run, branch, to)?;
            let from = usize::try_from(from).unwrap_or(usize::MAX).min(to);
            if (to - from) as u64 > FRAMES_MAX {
                return Err(cannot(format!("cannot return more than {FRAMES_MAX} frames")));
            }
            Ok(Made { frames: run.frames(branch, from, to), ..Made::only(More::Nothing) })
        }
        Request::View { server: None } => Ok(Made::only(More::Nothing)),
        Request::View { server: Some(sid) } => server(run, sid).map(Made::only),
        Request::Predict { line } => {
            Ok(Made::only(More::Answer(lesson_answers::answer_question(run, &line)?)))
        }
        Request::Check { predicate } => {
            Ok(Made::only(More::Value(lesson_answers::check_predicate(run, &predicate)?)))
        }
        Request::Export { r#as: form } => {
            let data = match form {
                ExportForm::Zlab => export::link(run)?,
                ExportForm::Script => export::script(run)?,
                ExportForm::Jsonl => export::lines(run),
                ExportForm::Schedule => export::schedule(run),
            };
            Ok(Made::only(More::Data(data)))
        }
    }
}

fn place(run: &Run, branch: u64, position: u64) -> Result<(BranchId, usize), Problem> {
    let id = usize::try_from(branch).ok().filter(|id| *id < run.timeline.branches().len());
    let id = BranchId(id.ok_or_else(|| cannot(format!("unknown branch {branch}")))?);
    let within = usize::try_from(position).ok().filter(|at| *at <= run.timeline.len(id));
    let position = within.ok_or_else(|| {
        cannot(format!("branch {branch} has only {} steps", run.timeline.len(id)))
    })?;
    Ok((id, position))
}

fn server(run: &Run, sid: ServerId) -> Result<More, Problem> {
    let world = run.timeline.world();
    if world.node(sid).is_none() {
        return Err(cannot(format!("there is no server {sid}")));
    }
    Ok(More::Server(world.view(sid).map(Box::new)))
}

fn view(run: &Run) -> View {
    let (timeline, world) = (&run.timeline, run.timeline.world());
    let server = |(sid, _)| {
        let view = world.view(sid);
        ServerShort { sid, up: view.as_ref().map(Short::from) }
    };
    let branch = |number: usize| {
        let line = &timeline.branches()[number];
        let parent = line.parent.map(|(of, at)| Parent { branch: of.0 as u64, at: at as u64 });
        let is_deed = |step: &&Step| !matches!(step, Step::Wait { .. });
        let first = line.steps.iter().find(is_deed).filter(|_| parent.is_some());
        let step = first.map(|step| crate::reel::step_words(step, &run.names()));
        BranchView { parent, length: timeline.len(BranchId(number)) as u64, step }
    };
    View {
        now_us: world.now(),
        branch: timeline.branch().0 as u64,
        position: timeline.position() as u64,
        length: timeline.len(timeline.branch()) as u64,
        servers: world.nodes().map(server).collect(),
        branches: (0..timeline.branches().len()).map(branch).collect(),
        bugs: world.bugs().iter().map(Bug::name).collect(),
    }
}

/// Returns the error for a request that the run cannot execute in its current state.
fn cannot(message: impl Into<String>) -> Problem {
    Problem { kind: ProblemKind::Run, message: message.into(), line: None, column: None }
}

impl From<Failure> for Problem {
    fn from(failure: Failure) -> Problem {
        cannot(failure.to_string())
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
