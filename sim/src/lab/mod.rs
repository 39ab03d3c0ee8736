//! The lab's back end: executes the page's requests on an interactive run.
//!
//! A [`Lab`] holds one run with all its branches. A failed request leaves the run unchanged. The
//! `messages` module defines the requests and responses; `zablab-wasm` transports them.

mod abridged;
mod causes;
mod completion;
mod console_input;
mod deltas;
pub mod editor;
mod exercise;
mod export;
pub mod frames;
mod heartbeats;
mod idle_periods;
mod interactive_run;
mod legacy_responses;
mod lesson_answers;
mod live;
pub mod messages;
mod open;
mod restore;
#[doc(hidden)]
pub mod transcript;

use std::time::Duration;

use zablab_core::types::{MonoTime, ServerId};

use crate::formats::zlab::{ExactStep, ZlabError};
use crate::lab::frames::Frame;
use crate::lab::messages::{
    BranchView, Done, ExportFormat, PageRequest, Parent, Payload, Problem, ProblemKind, Request,
    RequestEnvelope, Response, ServerShort, Short, Source, StepSelection, View, WindowRequest,
    decode_page_request,
};
use crate::script::{ActionTarget, Failure, FaultBudget, parse_action};
use crate::step::Step;
use crate::timeline::BranchId;
use crate::why::Search;
use abridged::Bookmark;
use interactive_run::InteractiveRun;
use live::Feed;
#[cfg(feature = "ts")]
pub(crate) use {
    abridged::Abridgement,
    causes::CauseSearchProgress,
    deltas::Deltas,
    idle_periods::{Contact, IdlePeriod},
};

/// Maximum number of clients in a run. The page draws each one.
pub const CLIENTS_MAX: usize = 256;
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
    /// Reads the real time, by which `why` divides its search.
    clock: Option<fn() -> Duration>,
    /// Where the last abridged frames ended.
    bookmark: Option<Box<Bookmark>>,
    /// Whether [`Lab::respond`] keeps today's script keywords.
    has_current_keywords: bool,
    /// Whether [`Lab::respond`] leaves out the released form of the narration.
    omits_untyped_narration: bool,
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

    /// Creates a lab whose responses have today's script keywords instead of the legacy ones.
    pub fn with_current_keywords() -> Lab {
        Lab { has_current_keywords: true, ..Lab::default() }
    }

    /// Creates a lab for the web UI, whose responses contain no legacy forms at all.
    pub fn for_page() -> Lab {
        Lab { omits_untyped_narration: true, ..Lab::with_current_keywords() }
    }

    /// Gives the lab a monotonic clock, so that a search for causes can pause after `max_ms`. The
    /// clock affects no run, and no result of a search.
    #[must_use]
    pub fn with_clock(self, clock: fn() -> Duration) -> Lab {
        Lab { clock: Some(clock), ..self }
    }

    /// Executes a request and returns the response with the request's id.
    pub fn respond(&mut self, request: RequestEnvelope) -> Response {
        let is_schedule = request.ask == Request::Export { r#as: ExportFormat::Schedule };
        let result = self.handle(request.ask);
        self.response(request.id, result, is_schedule)
    }

    /// Adds or removes the legacy forms, according to how the lab was created.
    fn response(&self, id: u64, mut result: Result<Done, Problem>, is_schedule: bool) -> Response {
        match (&mut result, self.has_current_keywords) {
            (Ok(done), false) => legacy_responses::convert(done, is_schedule),
            (Ok(done), true) if self.omits_untyped_narration => {
                done.frames.iter_mut().for_each(|frame| frame.told.clear())
            }
            _ => {}
        }
        Response { id: Some(id), result }
    }

    /// Decodes and executes any request of the page. Unlike [`Lab::respond`], this includes
    /// those that have no variant in the exhaustive [`Request`], such as `window` and `why`.
    pub fn respond_to_json(&mut self, request: &serde_json::Value) -> Response {
        let (id, request) = match decode_page_request(request) {
            Ok(decoded) => decoded,
            Err(error) => return Response::from_decode_error(&error),
        };
        let result = match request {
            PageRequest::Run(ask, abridge) => match self.handle_abridged(&ask, &abridge) {
                Some(result) => return self.response(id, result, false),
                None => return self.respond(RequestEnvelope { id, ask }),
            },
            PageRequest::Window(window) => self.move_window(window),
            PageRequest::Commands(commands) => self.find_commands(&commands.text),
            PageRequest::Why(why) => self.search_causes(&why),
            PageRequest::Without(without) => self.repeat_without(&without),
        };
        Response { id: Some(id), result }
    }

    /// Like [`Lab::respond_to_json`], but returns JSON text. That text also has the `marks` of a
    /// played script, for which the exhaustive [`Done`] has no field.
    #[doc(hidden)]
    pub fn respond_as_text(&mut self, request: &serde_json::Value) -> String {
        let response = self.respond_to_json(request);
        let marks = match &self.run {
            Some(run) if request["do"] == "open" => run.marks.as_deref(),
            _ => None,
        };
        response.encode_with_marks(marks)
    }

    fn move_window(&mut self, window: WindowRequest) -> Result<Done, Problem> {
        let (Some(feed), Some(run)) = (&mut self.feed, &mut self.run) else {
            return Err(run_error("no recording is open"));
        };
        self.bookmark = None;
        let frames = vec![feed.move_window(run, window)];
        let more = feed.changed_outline(Some(run));
        Ok(self.finish(Output { frames, more }))
    }

    /// Executes a request.
    ///
    /// # Errors
    /// Fails if the request is invalid or cannot be executed. The run is then unchanged.
    pub fn handle(&mut self, ask: Request) -> Result<Done, Problem> {
        // These requests may remove the steps that lead to the bookmark.
        if matches!(
            ask,
            Request::Open(_) | Request::Feed { .. } | Request::Seek { forget: true, .. }
        ) {
            self.bookmark = None;
        }

        let made = match ask {
            Request::Editor { task } => {
                let more = Payload::Editor(editor::execute(self.run.as_ref(), task)?);
                Output::without_frames(more)
            }
            Request::Feed { data, max_steps, end, skip_frames } => {
                let feed = self.feed.as_mut().ok_or_else(|| run_error("no recording is open"))?;
                let mut frames = Vec::from_iter(feed.push(&mut self.run, &data, end)?);
                if let Some(run) = &mut self.run {
                    frames.append(&mut feed.advance(run, max_steps, !skip_frames));
                }
                Output { frames, more: feed.changed_outline(self.run.as_ref()) }
            }
            Request::Open(source) => {
                let (run, made) = match source {
                    Source::Script(text) => open::open_script(&text)?,
                    Source::Played(text) => open::script_run_to_end(&text)?,
                    Source::Zlab(link) => open::open_share_link(&link, true)?,
                    Source::Link(link) => open::open_share_link(&link, false)?,
                    Source::Recording(data) => return self.open_recording(&data),
                };
                self.run = Some(run);
                self.feed = None;
                self.hidden_exercise = match &made.more {
                    Payload::Exercise(it, _) if it.hidden => Some(it.link.clone()),
                    _ => None,
                };
                made
            }
            ask => {
                let run = self.run.as_mut().ok_or_else(|| run_error("no run is open"))?;
                let hidden = self.hidden_exercise.as_deref();
                let intercepted = hidden.and_then(|link| exercise::intercept(link, &ask));
                intercepted.unwrap_or_else(|| execute(run, ask))?
            }
        };
        Ok(self.finish(made))
    }

    fn open_recording(&mut self, data: &str) -> Result<Done, Problem> {
        let mut feed = Feed::default();
        let mut run = None;
        let frames = Vec::from_iter(feed.push(&mut run, data, false)?);
        self.run = run;
        self.hidden_exercise = None;
        self.feed = Some(feed);
        Ok(self.finish(Output { frames, more: Payload::Nothing }))
    }

    /// Adds the summary of the run to a request's output.
    fn finish(&self, Output { mut frames, more }: Output) -> Done {
        let run = self.run.as_ref();
        if let Some(run) = run {
            frames::merge_compound_actions(&mut frames, run.timeline.world().config());
        }
        let recording = self.feed.as_ref().map(|feed| feed.view(run));
        Done { view: View { recording, ..run.map(view).unwrap_or_default() }, frames, more }
    }
}

fn execute(run: &mut InteractiveRun, ask: Request) -> Result<Output, Problem> {
    match ask {
        // `Lab::handle` executes these itself.
        Request::Open(_) | Request::Feed { .. } | Request::Editor { .. } => {
            Ok(Output::without_frames(Payload::Nothing))
        }
        Request::Advance { until_us, max_steps } => run.advance(until_us, max_steps),
        Request::Step(StepSelection::Count(count)) => {
            let made = run.advance(MonoTime(u64::MAX), count)?;
            match made.frames.is_empty() && count > 0 {
                true => Err(run_error("no more steps are possible")),
                false => Ok(made),
            }
        }
        Request::Step(StepSelection::Step(exact)) => run.take_exact_step(exact, None),
        Request::Act { line, at_us } => match line.strip_prefix("step ") {
            Some(step) => {
                let exact = ExactStep::try_from(step.to_owned());
                run.take_exact_step(exact.map_err(|error| run_error(error.to_string()))?, at_us)
            }
            None => run.perform_action(
                &parse_action(&line).map_err(|error| Problem::from(&error))?,
                at_us,
            ),
        },
        Request::Seek { branch, position, forget } => {
            let (branch, position) = resolve_position(run, branch, position)?;
            run.seek(branch, position, forget)
        }
        Request::Frames { branch, from, to } => {
            let (branch, to) = resolve_position(run, branch, to)?;
            let from = usize::try_from(from).unwrap_or(usize::MAX).min(to);
            if (to - from) as u64 > FRAMES_MAX {
                return Err(run_error(format!("cannot return more than {FRAMES_MAX} frames")));
            }
            Ok(Output {
                frames: run.frames(branch, from, to),
                ..Output::without_frames(Payload::Nothing)
            })
        }
        Request::View { server: None } => Ok(Output::without_frames(Payload::Nothing)),
        Request::View { server: Some(sid) } => server(run, sid).map(Output::without_frames),
        Request::Predict { line } => Ok(Output::without_frames(Payload::Answer(
            lesson_answers::answer_question(run, &line)?,
        ))),
        Request::Check { predicate } => Ok(Output::without_frames(Payload::Value(
            lesson_answers::check_predicate(run, &predicate)?,
        ))),
        Request::Judge(range) => {
            let (branch, to) = resolve_position(run, range.branch, range.to)?;
            let changes = lesson_answers::judge_task(run, &range, branch, to)?;
            Ok(Output::without_frames(Payload::Changes(changes)))
        }
        Request::Exercise { settings } => {
            exercise::create(run, &settings).map(Output::without_frames)
        }
        Request::Complete { client, line } => {
            let client = run.clients().get(&client).copied();
            let data = completion::complete_line(run.timeline.world(), client, &line);
            Ok(Output::without_frames(Payload::Data(data)))
        }
        Request::Restrict { allow, from } => {
            let budget = allow.as_deref().map(FaultBudget::parse).transpose();
            let budget = budget.map_err(|error| Problem::from(&error))?;
            let allowances = run.restrict(budget, usize::try_from(from).unwrap_or(usize::MAX))?;
            Ok(Output::without_frames(Payload::Budget(allowances)))
        }
        Request::Export { r#as: form } => {
            let data = match form {
                ExportFormat::Zlab => export::share_link(run)?,
                ExportFormat::Script => export::export_script(run)?,
                ExportFormat::Jsonl => export::trace_lines(run),
                ExportFormat::Schedule => export::export_schedule(run),
                ExportFormat::Recording => live::saved_branches::save(run)?,
            };
            Ok(Output::without_frames(Payload::Data(data)))
        }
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

fn server(run: &InteractiveRun, sid: ServerId) -> Result<Payload, Problem> {
    let world = run.timeline.world();
    if world.node(sid).is_none() {
        return Err(run_error(format!("there is no server {sid}")));
    }
    Ok(Payload::Server(world.view(sid).map(Box::new)))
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
        let step = first.map(|step| crate::lab::frames::step_text(step, &run.client_names()));
        BranchView { parent, length: timeline.len(BranchId(number)) as u64, step }
    };
    View {
        now_us: world.now(),
        branch: timeline.branch().0 as u64,
        position: timeline.position() as u64,
        length: timeline.len(timeline.branch()) as u64,
        servers: world.nodes().map(server).collect(),
        branches: (0..timeline.branches().len()).map(branch).collect(),
        bugs: world.bugs().names().collect(),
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
