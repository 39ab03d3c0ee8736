//! The result of a search, in the form that the lab and the command line show.

use serde::Serialize;
use zablab_core::types::ServerId;

use super::causes::{Assumption, Cause};
use super::evidence::Evidence;
use super::experiment::Outcome;
use super::plan::Candidate;
use super::strategy::{Set, union};
use super::wording::{self, Class, Phrase};
use crate::frames::sentence::{SentenceArg, Statement};
use crate::frames::{ClientFateFrame, EndingFrame};
use crate::script::syntax::actions::ClientNames;
use crate::simulation::fault::Fault;
use crate::simulation::ids::Host;

/// How a run has ended, and why.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Explanation {
    /// The harm that is explained. Null if nothing has gone wrong.
    pub ending: Option<EndingFrame>,
    /// All harms of the run, worst first. The lab has them in its frames.
    #[serde(skip)]
    #[cfg_attr(feature = "ts", ts(skip))]
    pub harms: Vec<EndingFrame>,
    /// What has become of the clients.
    #[serde(skip)]
    #[cfg_attr(feature = "ts", ts(skip))]
    pub client_fates: Vec<ClientFateFrame>,
    /// How the causes work together: their headings, or that there is no cause.
    pub summary: Vec<Phrase>,
    /// The causes in the order of their numbers, followed by the other actions and settings.
    pub suspects: Vec<Suspect>,
    /// What the search could not find out.
    pub caveats: Vec<Phrase>,
    /// The names of the clients.
    #[serde(skip)]
    #[cfg_attr(feature = "ts", ts(skip))]
    pub clients: ClientNames,
    /// True if the servers are Paxos processes.
    #[serde(skip)]
    #[cfg_attr(feature = "ts", ts(skip))]
    pub is_paxos: bool,
}

/// An action, a bug or a setting, and what the reruns have shown about it.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Suspect {
    /// Whether it is a cause.
    pub verdict: Verdict,
    /// What the harm needs of this cause and the following ones, up to the next heading.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    pub heading: Option<Phrase>,
    /// What was done.
    pub phrase: Phrase,
    /// What a run without it leaves out, if `phrase` also names a step that made it possible.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    pub(crate) omitted: Option<Phrase>,
    /// The assumption of the protocol that it breaks, if it is a cause.
    pub assumption: Option<Phrase>,
    /// The actions and settings that only made it possible.
    pub enablers: Vec<Phrase>,
    /// What it did to a lost write, or to the length or the time of the harm.
    pub effects: Vec<Phrase>,
    /// The harm that occurs without it, if that is another one.
    #[cfg_attr(feature = "ts", ts(type = "Narration | null"))]
    pub instead: Option<Statement>,
    /// True for a fault that was injected during the run.
    pub is_fault: bool,
    /// The position after an action.
    pub position: Option<u64>,
    /// The simulated time of an action.
    pub at_us: Option<u64>,
    /// The line in the script.
    pub line: Option<u32>,
    /// What a run without it leaves out. The `without` request takes this.
    pub omit: Vec<usize>,
}

/// What the reruns have shown about a suspect.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum Verdict {
    /// A cause: the harm does not occur without it.
    Needed,
    /// A cause that others can replace.
    Alternative,
    /// The harm needs it, but it is an ordinary step, or only makes a cause possible.
    Precondition,
    /// The harm also occurs without it.
    Irrelevant,
    /// The search could not decide.
    Unknown,
}

impl Verdict {
    /// Returns true for the suspects that are listed as causes.
    pub fn is_cause(self) -> bool {
        matches!(self, Verdict::Needed | Verdict::Alternative)
    }
}

impl Explanation {
    /// Introduces the causes that are all needed, and those that can replace each other.
    fn add_headings(&mut self, needed: usize, alternatives: &[Set]) {
        let headings = [
            (Verdict::Needed, counted("summary.needed", needed)),
            (Verdict::Alternative, describe_alternatives(alternatives, needed > 0)),
        ];
        for (verdict, heading) in headings {
            if let Some(first) = self.suspects.iter_mut().find(|it| it.verdict == verdict) {
                self.summary.push(heading.clone());
                first.heading = Some(heading);
            }
        }
    }
}

impl Evidence<'_> {
    /// Returns the summary, the suspects and the caveats.
    pub(super) fn explain(&self, explanation: &mut Explanation) {
        let findings = &self.findings;
        if !findings.is_repeatable {
            explanation.caveats.push(Phrase::new("caveat.unrepeatable"));
            return;
        }

        let causes = self.causes(explanation.ending.as_ref().is_some_and(EndingFrame::is_denial));
        for cause in &causes {
            let mut suspect = self.describe(cause, explanation.is_paxos);
            if explanation.ending.as_ref().is_some_and(|it| it.breaks_guarantee) {
                suspect.effects = self.effects_on_lost_write(&self.joined(&cause.parts));
            }
            explanation.suspects.push(suspect);
        }
        let causes: Vec<usize> = causes.iter().map(|cause| cause.index).collect();
        let (needed, mut preconditions): (Set, Set) =
            findings.needed.iter().partition(|index| causes.contains(index));
        preconditions.retain(|index| !self.is_initial_start(*index));

        let unknown = union(&findings.unfollowed, &findings.unexamined);
        for (set, verdict) in [
            (&preconditions, Verdict::Precondition),
            (&findings.irrelevant, Verdict::Irrelevant),
            (&unknown, Verdict::Unknown),
        ] {
            explanation.suspects.extend(set.iter().map(|index| self.suspect(&[*index], verdict)));
        }

        if !findings.unfollowed.is_empty() {
            explanation.caveats.push(Phrase::new("caveat.picks"));
        }
        if findings.is_incomplete || !findings.unexamined.is_empty() {
            explanation.caveats.push(Phrase::new("caveat.limit"));
        }
        if causes.is_empty() && explanation.caveats.is_empty() {
            explanation.summary = vec![counted("summary.needed", 0)];
        }
        explanation.add_headings(needed.len(), &findings.alternatives);
    }

    /// Servers that never start have no ending, but that does not make their start a reason for
    /// one.
    fn is_initial_start(&self, index: usize) -> bool {
        let candidates = &self.plan.candidates;
        matches!(candidates[index].fault(), Some(Fault::Start { .. }))
            && candidates[..index].iter().all(|it| it.class != Class::Fault)
    }

    fn describe(&self, cause: &Cause, is_paxos: bool) -> Suspect {
        let is_needed = self.findings.needed.contains(&cause.index);
        let verdict = if is_needed { Verdict::Needed } else { Verdict::Alternative };
        let mut suspect = self.suspect(&cause.parts, verdict);
        let assumption = Assumption::broken_by(&self.plan.candidates[cause.index]);
        suspect.assumption = assumption.map(|it| it.phrase(is_paxos));
        if let Some(Outcome::Gone { shorter_by, later_by, .. }) = self.outcomes.get(&suspect.omit) {
            for (key, seconds) in [("effect.shorter", shorter_by), ("effect.later", later_by)] {
                suspect.effects.extend(seconds.map(|it| Phrase::new(key).value(&it.text())));
            }
        }

        let joined = self.joined(&cause.parts);
        match joined.fault().and_then(|fault| wording::after_stop(fault, &joined.targets)) {
            Some(merged) if !cause.enablers.is_empty() => {
                suspect.omitted = Some(std::mem::replace(&mut suspect.phrase, merged));
            }
            _ => {
                let enablers = cause.enablers.iter().map(|index| &self.plan.candidates[*index]);
                suspect.enablers = enablers.map(Candidate::account).collect();
            }
        }
        suspect
    }

    fn suspect(&self, parts: &[usize], verdict: Verdict) -> Suspect {
        let candidate = &self.joined(parts);
        let omit = union(parts, &self.findings.always_omitted);

        let instead = match self.outcomes.get(&omit) {
            Some(Outcome::Gone { instead, .. }) if verdict == Verdict::Needed => {
                instead.as_deref().cloned()
            }
            _ => None,
        };
        Suspect {
            verdict,
            heading: None,
            phrase: candidate.account(),
            omitted: None,
            assumption: None,
            enablers: Vec::new(),
            effects: Vec::new(),
            instead,
            is_fault: matches!(candidate.class, Class::Fault | Class::Part),
            position: candidate.place.map(|(position, _)| position),
            at_us: candidate.place.map(|(_, at_us)| at_us),
            line: candidate.line,
            omit,
        }
    }

    /// Compares who had a lost write before a fault with who had it in the fatal election.
    fn effects_on_lost_write(&self, candidate: &Candidate) -> Vec<Phrase> {
        let Some(loss) = &self.world.history().losses.current else { return Vec::new() };
        let Some(write) = loss.writes[0].transaction else { return Vec::new() };
        let had_it_before = |candidate: &Candidate, sid: ServerId| {
            let log = candidate.logs.iter().find(|(server, _)| *server == sid);
            log.map(|(_, last)| self.world.checker().precedes(write, *last))
        };
        // A server can receive the write after this fault, and lose it through a later one.
        let has_ever_had_it =
            |sid| self.plan.candidates.iter().any(|it| had_it_before(it, sid) == Some(true));

        let mut effects: Vec<Phrase> = Vec::new();
        for fault in candidate.steps.iter().filter_map(|step| step.fault()) {
            let (servers, destroys_data) = affected_servers(fault);
            for sid in servers {
                let is_holder = loss.holders.contains(&sid);
                let has_voted = loss.quorum.contains(&sid);
                let key = match (destroys_data, had_it_before(candidate, sid), is_holder, has_voted)
                {
                    (true, Some(true), false, true) => "effect.forgot",
                    (false, Some(true), true, false) => "effect.absent",
                    (false, Some(false), false, true) if !has_ever_had_it(sid) => "effect.missed",
                    _ => continue,
                };
                let effect = Phrase::new(key).about(vec![Host::Server(sid)]);
                if !effects.iter_mut().any(|known| known.merge(&effect)) {
                    effects.push(effect);
                }
            }
        }
        effects
    }
}

/// Returns the servers that a fault stops, cuts off or damages, and true if it damages them.
fn affected_servers(fault: Fault) -> (Vec<ServerId>, bool) {
    match fault {
        Fault::Wipe { server }
        | Fault::RestoreDisk { server }
        | Fault::FlipByte { server, .. }
        | Fault::LoseSectors { server, .. } => (vec![server], true),
        Fault::Crash { server, .. }
        | Fault::PowerOff { server, .. }
        | Fault::Pause { host: Host::Server(server) } => (vec![server], false),
        Fault::Partition { a: Host::Server(a), b: Host::Server(b) } => (vec![a, b], false),
        _ => (Vec::new(), false),
    }
}

fn describe_alternatives(alternatives: &[Set], follows_needed: bool) -> Phrase {
    let pool = union(&alternatives.concat(), &[]);
    let size = alternatives.first().map_or(0, Vec::len);
    let is_any_choice = alternatives.iter().all(|set| set.len() == size)
        && alternatives.len() == binomial(pool.len(), size);
    match (is_any_choice, follows_needed) {
        (true, false) => counted("summary.any", size),
        (true, true) => counted("summary.more", size),
        (false, _) => Phrase::new("summary.some"),
    }
}

fn counted(key: &'static str, count: usize) -> Phrase {
    Phrase::new(key).with("count", SentenceArg::Number(count as u32))
}

fn binomial(all: usize, chosen: usize) -> usize {
    (0..chosen).fold(1, |ways: usize, taken| ways.saturating_mul(all - taken) / (taken + 1))
}
