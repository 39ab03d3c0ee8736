//! The requests `why`, which searches for the causes of an ending, and `without`, which repeats the
//! run without one of them.

use serde::Serialize;

use super::messages::request::RerunForm;
use super::messages::{Payload, Problem, WhyRequest, WithoutRequest};
use super::reruns::{Slice, deliver};
use super::{Lab, run_error};
use crate::trace_json::to_text;
use crate::why::{self, Explanation, HarmChoice, Search};

/// The answer to `why`, as JSON in `data`.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub(crate) struct CauseSearchProgress {
    /// The number of reruns so far.
    reruns: u32,
    /// Null until the search is over.
    explanation: Option<Explanation>,
}

impl Lab {
    /// Begins or continues a search, and answers with its progress.
    pub(super) fn search_causes(&mut self, request: &WhyRequest) -> Result<Payload, Problem> {
        let mut search = match self.search.take() {
            Some(search) if request.resume => search,
            _ => {
                let (_, source) = self.source(request.branch, request.position)?;
                Box::new(Search::new(source, choice_of(request.harm.as_ref()), false)?)
            }
        };

        let mut slice = Slice::new(request.max_steps, request.max_ms, self.clock);
        let mut explanation = None;
        while explanation.is_none()
            && let Some(steps) = slice.next_steps()
        {
            explanation = search.advance(steps)?;
        }
        let progress = CauseSearchProgress { reruns: search.rerun_count() as u32, explanation };
        if progress.explanation.is_none() {
            self.search = Some(search);
        }
        Ok(Payload::Data(to_text(&progress)))
    }

    /// Repeats the run without a suspect.
    pub(super) fn repeat_without(&mut self, request: &WithoutRequest) -> Result<Payload, Problem> {
        let (branch, source) = self.source(request.branch, request.position)?;
        let rerun = why::run_without(source, choice_of(request.harm.as_ref()), &request.omit)?;
        let rerun = rerun.ok_or_else(|| run_error("the run has no such action or setting"))?;

        let form = request.r#as.unwrap_or(RerunForm::Branch);
        let other = deliver(self.open_run()?, branch, rerun, form)?;
        Ok(match request.r#as {
            Some(_) => Payload::Data(to_text(&other)),
            None => other.link.map_or(Payload::Nothing, Payload::Data),
        })
    }
}

fn choice_of(id: Option<&String>) -> HarmChoice {
    id.map_or(HarmChoice::Worst, |id| HarmChoice::Id(id.clone()))
}
