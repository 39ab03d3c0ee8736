//! Passes each request to the code that executes it.

use zablab_core::types::{MonoTime, ServerId};

use super::beats::{LONG_RUN_SPACING, Steps};
use super::interactive_run::InteractiveRun;
use super::live::{Feed, saved_branches};
use super::messages::request::Request;
use super::messages::{
    Done, ExportFormat, FramesRequest, Payload, Problem, Source, StepSelection, StoryView,
    TaskRange, WindowRequest,
};
use super::{
    FRAMES_MAX, Lab, Output, completion, console_input, describe, editor, exercise, export,
    lesson_answers, open, outline, passwords, resolve_position, run_error, schedule, story,
};
use crate::formats::zlab::ExactStep;
use crate::script::{Action, ActionTarget, FaultBudget};
use crate::simulation::timeline::BranchId;

impl Lab {
    /// Executes a request. After an error, the run is unchanged.
    ///
    /// # Errors
    /// Returns the problem that the page shows.
    pub fn handle(&mut self, request: Request) -> Result<Done, Problem> {
        // These requests may remove the steps that lead to the bookmark.
        if matches!(
            request,
            Request::Open(_)
                | Request::Feed { .. }
                | Request::Window(_)
                | Request::Seek { forget: true, .. }
        ) {
            self.bookmark = None;
        }

        let (branch, is_abridged) = match &request {
            Request::Frames(frames) => {
                (Some(BranchId(frames.branch as usize)), frames.is_abridged())
            }
            Request::Feed { .. } => (Some(BranchId::ROOT), false),
            Request::Advance { abridge_from, .. } => (None, abridge_from.is_some()),
            _ => (None, false),
        };

        let describes_run = matches!(request, Request::Open(_) | Request::Story { .. });
        let hidden = self.hidden_exercise.as_deref();
        let mut output = match hidden.and_then(|link| exercise::intercept(link, &request)) {
            Some(intercepted) => intercepted?,
            None => self.dispatch(request)?,
        };
        // Abridged frames were linked before they lost the parts that they repeat.
        if !is_abridged && let Some(run) = &self.run {
            let branch = branch.unwrap_or(run.timeline.branch());
            let frames = &mut output.frames;
            // A beat's state grows with the requests in flight, which only real clients pipeline.
            let spacing = if run.timeline.origin().is_recorded() { LONG_RUN_SPACING } else { 1 };
            self.link_frames(Steps { branch, frames, periods: &mut [], spacing });
        }

        let mut done = self.finish(output);
        if describes_run && let Some(run) = &self.run {
            done.marks = run.marks.clone();
            done.story = run.story.as_ref().map(StoryView::from);
        }
        Ok(done)
    }

    fn dispatch(&mut self, request: Request) -> Result<Output, Problem> {
        let payload = match request {
            // These requests return frames.
            Request::Open(source) => return self.open(source),
            Request::Feed { data, max_steps, end, skip_frames } => {
                return self.feed(&data, max_steps, end, skip_frames);
            }
            Request::Window(window) => return self.move_window(window),
            Request::Advance { until_us, max_steps, abridge_from: None } => {
                return self.open_run()?.advance(until_us, max_steps);
            }
            Request::Advance { until_us, max_steps, abridge_from: Some(position) } => {
                return self.advance_abridged(until_us, max_steps, position);
            }
            Request::Step(selection) => return take_steps(self.open_run()?, selection),
            Request::Act { line, at_us } => return act(self.open_run()?, &line, at_us),
            Request::Seek { branch, position, forget } => {
                let run = self.open_run()?;
                let (branch, position) = resolve_position(run, branch, position)?;
                return run.seek(branch, position, forget);
            }
            Request::Frames(request) => return self.frames(&request),
            Request::Variant(request) => return self.show_variant(&request),

            // The others return only a payload.
            Request::Editor { task } => Payload::Editor(editor::execute(self.run.as_ref(), task)?),
            Request::View { server } => view_server(self.open_run()?, server)?,
            Request::Predict { line } => {
                Payload::Answer(lesson_answers::answer_question(self.open_run()?, &line)?)
            }
            Request::Check { predicate } => {
                Payload::Value(lesson_answers::check_predicate(self.open_run()?, &predicate)?)
            }
            Request::Judge(range) => judge(self.open_run()?, &range)?,
            Request::Exercise { settings } => exercise::create(self.open_run()?, &settings)?,
            Request::Complete { client, line } => {
                let run = self.open_run()?;
                let client = run.clients().get(&client).copied();
                Payload::Data(completion::complete_line(run.timeline.world(), client, &line))
            }
            Request::Restrict { allow, from } => {
                restrict(self.open_run()?, allow.as_deref(), from)?
            }
            Request::Name(names) => {
                self.open_run()?.names = names;
                Payload::Nothing
            }
            Request::Export { r#as: format } => Payload::Data(self.export(format)?),
            Request::Commands { text } => console_input::find_commands(&text)?,
            Request::Redact { line } => {
                Payload::Data(passwords::hide_in_line(line, self.open_run()?.timeline.world()))
            }
            Request::Describe { lines } => describe::describe_lines(&lines),
            Request::Outline { script } => outline::outline(&script)?,
            Request::Story { script, base } => {
                story::attach(self.open_run()?, &script, base.as_deref())?;
                Payload::Nothing
            }
            Request::Rewrite { script, edit } => Payload::Data(editor::rewrite(script, &edit)),
            Request::Number { text } => Payload::Data(editor::read_proposal_number(&text)),
            Request::Why(request) => self.search_causes(&request)?,
            Request::Without(request) => self.repeat_without(&request)?,
            Request::Variables { branch, position } => self.list_variables(branch, position)?,
            Request::Repeat(request) => self.repeat(&request)?,
            Request::Vary(request) => self.vary(&request)?,
        };
        Ok(Output::without_frames(payload))
    }

    fn export(&mut self, format: ExportFormat) -> Result<String, Problem> {
        let run = self.open_run()?;
        match format {
            ExportFormat::Zlab => export::share_link(run),
            ExportFormat::Script => export::export_script(run),
            ExportFormat::Jsonl => Ok(export::trace_lines(run)),
            ExportFormat::Schedule => Ok(schedule::export(run)),
            ExportFormat::Recording => saved_branches::save(run),
        }
    }

    fn open(&mut self, source: Source) -> Result<Output, Problem> {
        let (run, output) = match source {
            Source::Script(text) => open::open_script(&text)?,
            Source::Played(text) => open::script_run_to_end(&text)?,
            Source::Zlab(link) => open::open_share_link(&link, true)?,
            Source::Link(link) => open::open_share_link(&link, false)?,
            Source::Recording(data) => return self.open_recording(&data),
        };
        self.forget_reruns();
        self.run = Some(run);
        self.feed = None;
        self.hidden_exercise = match &output.more {
            Payload::Exercise(exercise, _) if exercise.hidden => Some(exercise.link.clone()),
            _ => None,
        };
        Ok(output)
    }

    fn open_recording(&mut self, data: &str) -> Result<Output, Problem> {
        let mut feed = Feed::default();
        let mut run = None;
        let frames = Vec::from_iter(feed.push(&mut run, data, false)?);
        self.forget_reruns();
        self.run = run;
        self.hidden_exercise = None;
        self.feed = Some(feed);
        Ok(Output { frames, more: Payload::Nothing })
    }

    fn feed(
        &mut self,
        data: &str,
        max_steps: u64,
        end: bool,
        skip_frames: bool,
    ) -> Result<Output, Problem> {
        let feed = self.feed.as_mut().ok_or_else(|| run_error("no recording is open"))?;
        let mut frames = Vec::from_iter(feed.push(&mut self.run, data, end)?);
        if let Some(run) = &mut self.run {
            frames.append(&mut feed.advance(run, max_steps, !skip_frames));
        }
        Ok(Output { frames, more: feed.changed_outline(self.run.as_ref()) })
    }

    fn move_window(&mut self, window: WindowRequest) -> Result<Output, Problem> {
        let (Some(feed), Some(run)) = (&mut self.feed, &mut self.run) else {
            return Err(run_error("no recording is open"));
        };
        let frames = vec![feed.move_window(run, window)];
        Ok(Output { frames, more: feed.changed_outline(Some(run)) })
    }

    fn frames(&mut self, request: &FramesRequest) -> Result<Output, Problem> {
        if request.is_abridged() {
            return self.frames_abridged(request);
        }

        let run = self.open_run()?;
        let (branch, to) = resolve_position(run, request.branch, request.to)?;
        let from = request.from.min(request.to) as usize;
        if (to - from) as u64 > FRAMES_MAX {
            return Err(run_error(format!("cannot return more than {FRAMES_MAX} frames")));
        }
        Ok(Output { frames: run.frames(branch, from, to), more: Payload::Nothing })
    }
}

fn take_steps(run: &mut InteractiveRun, selection: StepSelection) -> Result<Output, Problem> {
    match selection {
        StepSelection::Step(exact) => run.take_exact_step(exact, None),
        StepSelection::Count(count) => {
            let output = run.advance(MonoTime(u64::MAX), count)?;
            if output.frames.is_empty() && count > 0 {
                return Err(run_error("no more steps are possible"));
            }
            Ok(output)
        }
    }
}

fn act(run: &mut InteractiveRun, line: &str, at: Option<MonoTime>) -> Result<Output, Problem> {
    if let Some(step) = line.strip_prefix("step ") {
        let exact = ExactStep::try_from(step.to_owned());
        return run.take_exact_step(exact.map_err(|error| run_error(error.to_string()))?, at);
    }
    let action = passwords::hide_in_action(Action::parse(line)?, run.timeline.world());
    run.perform_action(&action, at)
}

fn view_server(run: &InteractiveRun, server: Option<ServerId>) -> Result<Payload, Problem> {
    let Some(sid) = server else { return Ok(Payload::Nothing) };
    let world = run.timeline.world();
    if world.node(sid).is_none() {
        return Err(run_error(format!("there is no server {sid}")));
    }
    Ok(Payload::Server(world.view(sid).map(Box::new)))
}

fn judge(run: &mut InteractiveRun, range: &TaskRange) -> Result<Payload, Problem> {
    let (branch, to) = resolve_position(run, range.branch, range.to)?;
    Ok(Payload::Changes(lesson_answers::judge_task(run, range, branch, to)?))
}

fn restrict(run: &mut InteractiveRun, allow: Option<&str>, from: u64) -> Result<Payload, Problem> {
    let budget = allow.map(FaultBudget::parse).transpose()?;
    let allowances = run.restrict(budget, usize::try_from(from).unwrap_or(usize::MAX))?;
    Ok(Payload::Budget(allowances))
}
