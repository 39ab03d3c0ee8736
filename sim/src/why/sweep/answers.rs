//! Chooses the question of a sweep, and answers it for each run.

use super::calls::{self, CallName, CallOutcome};
use super::outcome::{RunOutcome, harms_of};
use super::question::{Definition, PAXOS_QUESTIONS, Question, ZOOKEEPER_QUESTIONS};
use super::result::{OfferedQuestion, Tone};
use crate::frames::HarmKind;
use crate::frames::sentence::Statement;
use crate::simulation::world::World;
use crate::why::reading::observe;
use crate::why::wording::Phrase;

/// If all runs agree, an answer names this many of the recipes' states.
const COMMON_STATES_MAX: usize = 2;

/// What the reader wants to know.
#[derive(Clone, Debug)]
pub(super) struct Inquiry {
    /// The question that the reader has chosen, if any.
    pub(super) wanted: Option<Question>,
    /// The harms of the original run that the reader has seen, worst first.
    harms: Vec<(Question, Statement)>,
    questions: &'static [Definition],
    moves_fault: bool,
}

impl Inquiry {
    /// `end` is the end of the original run, and `harm_id` selects one of its harms.
    pub(super) fn new(
        end: &World,
        wanted: Option<Question>,
        harm_id: Option<&str>,
        moves_fault: bool,
    ) -> Inquiry {
        let mut harms = harms_of(end);
        let chosen = harms.iter().position(|harm| Some(harm.id.as_str()) == harm_id);
        if let Some(index) = chosen {
            harms[..=index].rotate_right(1);
        } else if observe(end, false).1.ending().is_none() {
            harms.clear();
        } else {
            // The ensemble tolerates a server that is cut off.
            harms.retain(|harm| harm.harm_kind != HarmKind::CutOff);
        }

        let is_paxos = end.config().acceptors().next().is_some();
        Inquiry {
            wanted: wanted.or(chosen.map(|_| Question::of_harm(&harms[0]))),
            harms: harms.into_iter().map(|it| (Question::of_harm(&it), it.harm)).collect(),
            questions: if is_paxos { PAXOS_QUESTIONS } else { ZOOKEEPER_QUESTIONS },
            moves_fault,
        }
    }

    pub(super) fn allows(&self, question: Question) -> bool {
        self.questions.iter().any(|it| it.question == question)
    }
}

/// What one run says to a question. A broken guarantee is part of every answer.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct Answer {
    pub(super) tone: Tone,
    pub(super) ending: Option<Statement>,
    pub(super) facts: Vec<Phrase>,
    pub(super) harm: Harm,
}

/// How much a run has of what a question warns of.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Harm {
    None,
    /// The ensemble has recovered from it.
    Passing,
    Full,
}

impl Harm {
    fn of(question: Question, tone: Tone, facts: &[Phrase]) -> Harm {
        match (tone, facts.first().map(|it| it.key)) {
            (Tone::Ok | Tone::Unknown, _) => Harm::None,
            (Tone::Absent | Tone::Uncertain | Tone::Harm | Tone::Broken, _) => Harm::Full,
            _ if question == Question::Request => Harm::Full,
            (_, Some("outcome.noLeader" | "outcome.notChosen" | "outcome.notLearned")) => {
                Harm::Full
            }
            (_, Some("outcome.newElection" | "answer.outage.past")) => Harm::Passing,
            _ => Harm::None,
        }
    }
}

impl Answer {
    pub(super) fn is_harm(&self) -> bool {
        self.harm != Harm::None
    }

    /// Returns the answer as one phrase.
    pub(super) fn phrase(&self) -> Option<Phrase> {
        let broken = self.ending.as_ref().map(|_| Phrase::new("answer.guarantee.yes"));
        let facts = broken.into_iter().chain(self.facts.iter().cloned());
        facts.reduce(|list, item| Phrase::new("list").part("list", list).part("item", item))
    }
}

/// The finished runs of a sweep.
#[derive(Debug)]
pub(super) struct Comparison<'a> {
    inquiry: &'a Inquiry,
    pub(super) runs: Vec<&'a RunOutcome>,
    /// The original run, or else the last one that has an outcome.
    reference: Option<&'a RunOutcome>,
}

impl<'a> Comparison<'a> {
    pub(super) fn new(
        inquiry: &'a Inquiry,
        runs: Vec<&'a RunOutcome>,
        own: Option<usize>,
    ) -> Comparison<'a> {
        let own = own.and_then(|index| runs.get(index));
        let reference = own.into_iter().chain(runs.iter().rev()).find(|it| it.unknown.is_none());
        Comparison { inquiry, reference: reference.copied(), runs }
    }

    /// Returns the runs that have an outcome.
    pub(super) fn known(&self) -> impl Iterator<Item = &'a RunOutcome> {
        self.runs.iter().copied().filter(|run| run.unknown.is_none())
    }

    /// Returns the reader's question. Without one, it is that of the original run's harm, or else
    /// the most serious one whose answer changes.
    pub(super) fn question(&self) -> Question {
        if let Some(question) = self.inquiry.wanted {
            return question;
        }
        let raised = || self.inquiry.harms.iter().map(|it| it.0);
        // A failed request is only a symptom of a broken guarantee or of an outage.
        let serious = raised().filter(|it| *it != Question::Request);
        let always = [Question::Guarantee, Question::Holders];
        let mut urgent =
            serious.chain(always).chain(raised().flat_map(|it| [Question::Outage, it]));
        if let Some(question) = urgent.find(|it| self.varies(*it)) {
            return question;
        }

        // The plot of values shows the outage in any case.
        let is_plotted = |it: Question| it == Question::Outage && !self.inquiry.moves_fault;
        if let Some(question) = raised().find(|it| !is_plotted(*it) && self.has_harm(*it)) {
            return question;
        }

        let has_request = self.inquiry.moves_fault && !self.interrupted_calls().is_empty();
        let mut candidates: Vec<Question> =
            self.inquiry.questions.iter().map(|it| it.question).collect();
        if has_request {
            candidates.splice(0..0, [Question::Outage, Question::Request]);
        }
        match candidates.into_iter().find(|it| self.varies(*it)) {
            Some(question) => question,
            None if has_request => Question::Request,
            None if self.inquiry.allows(Question::Chosen) => Question::Chosen,
            None => Question::Outage,
        }
    }

    /// Returns the current question, those of the original run, and those whose answers change.
    pub(super) fn offered_questions(&self, current: Question) -> Vec<OfferedQuestion> {
        let mut offered = Vec::new();
        for name in self.inquiry.questions.iter().map(|it| it.question) {
            let varies = self.varies(name);
            if varies || name == current || self.inquiry.harms.iter().any(|it| it.0 == name) {
                offered.push(OfferedQuestion { name, text: self.text_of(name), varies });
            }
        }
        offered
    }

    /// Returns true if the runs differ in this question, and not only in a broken guarantee.
    pub(super) fn varies(&self, question: Question) -> bool {
        if !self.inquiry.allows(question) {
            return false;
        }
        let mut answers = self.answers(question);
        answers.retain(|answer| answer.tone != Tone::Unknown);
        answers.windows(2).any(|pair| match question {
            Question::Guarantee => pair[0] != pair[1],
            _ => pair[0].facts != pair[1].facts,
        })
    }

    /// Returns the answer of each run.
    pub(super) fn answers(&self, question: Question) -> Vec<Answer> {
        let known = match question {
            Question::Request => self.request_answers(),
            Question::Recipes | Question::Learned => self.state_answers(question),
            _ => self.known().map(|run| simple_answer(run, question)).collect(),
        };

        let mut known = known.into_iter();
        let mut answers = Vec::new();
        for run in &self.runs {
            let (tone, facts) = match run.unknown {
                Some(key) => (Tone::Unknown, vec![Phrase::new(key)]),
                None => known.next().expect("each run with an outcome has an answer"),
            };
            let tone = if run.violation.is_some() { Tone::Broken } else { tone };
            let harm = Harm::of(question, tone, &facts);
            answers.push(Answer { tone, ending: run.violation.clone(), facts, harm });
        }
        answers
    }

    fn text_of(&self, question: Question) -> Phrase {
        if question == Question::Leader && self.inquiry.moves_fault {
            return Phrase::new("question.whoLeads");
        }
        if question == Question::Request
            && let [call] = &self.followed_calls()[..]
        {
            return call.in_phrase(Phrase::new("question.request"));
        }
        Phrase::new(question.definition().key)
    }

    /// Returns true if a run still has such a harm once it has settled.
    fn has_harm(&self, question: Question) -> bool {
        self.known().any(|run| match question {
            Question::Guarantee => run.violation.is_some() || run.has_risk,
            _ => run.harms.iter().any(|it| it.0 == question),
        })
    }

    fn request_answers(&self) -> Vec<(Tone, Vec<Phrase>)> {
        let names = self.followed_calls();
        let followed = |run: &'a RunOutcome| -> Vec<&'a CallOutcome> {
            names.iter().enumerate().filter_map(|(at, name)| find_call(run, name, at)).collect()
        };
        let intact: Vec<Vec<&CallOutcome>> =
            self.known().filter(|run| run.violation.is_none()).map(followed).collect();
        let names_znodes = calls::do_znodes_show_effects(&intact);

        let mut answers = Vec::new();
        for run in self.known() {
            let calls = followed(run);
            // A write that got OK may have been lost since, which the violation then says.
            let mut facts = match &run.violation {
                Some(_) => Vec::new(),
                None if names_znodes => calls::znode_facts(&calls),
                None => Vec::from_iter(calls::effect_fact(&calls)),
            };
            facts.append(&mut calls::reply_facts(&calls));
            if calls.is_empty() {
                facts.push(Phrase::new("outcome.notSent"));
            }
            answers.push((calls.last().map_or(Tone::Neutral, |call| call.tone), facts));
        }
        answers
    }

    /// Returns the calls that [`Question::Request`] is about: the one that came to harm in the
    /// original run, the interrupted ones, or else the first that does not always end alike.
    fn followed_calls(&self) -> Vec<CallName> {
        let Some(reference) = self.reference else { return Vec::new() };
        let interrupted = self.interrupted_calls();
        if let Some((_, harm)) = self.inquiry.harms.iter().find(|it| it.0 == Question::Request)
            && let Some(call) =
                reference.calls.iter().find(|it| it.tone != Tone::Ok && it.name.is_named_by(harm))
            && !call.is_interrupted
        {
            return vec![call.name.clone()];
        }
        if !interrupted.is_empty() {
            return interrupted;
        }

        let differs = |(at, call): &(usize, &CallOutcome)| {
            let mut others = self.known().filter_map(|run| find_call(run, &call.name, *at));
            others.any(|other| other.reply != call.reply || other.tone != call.tone)
        };
        let varying = reference.calls.iter().enumerate().find(differs).map(|it| it.1);
        Vec::from_iter(varying.or(reference.calls.last()).map(|call| call.name.clone()))
    }

    fn interrupted_calls(&self) -> Vec<CallName> {
        let calls = self.reference.iter().flat_map(|run| &run.calls);
        calls.filter(|call| call.is_interrupted).map(|call| call.name.clone()).collect()
    }

    /// Leaves out the states that all runs have, unless a run has no other.
    fn state_answers(&self, question: Question) -> Vec<(Tone, Vec<Phrase>)> {
        let mut common = self.reference.map(|run| run.states.clone()).unwrap_or_default();
        common.retain(|state| self.known().all(|run| run.states.contains(state)));
        let nothing =
            if question == Question::Learned { "outcome.notLearned" } else { "outcome.noRecipe" };

        let mut answers = Vec::new();
        for run in self.known() {
            let mut facts = run.states.clone();
            facts.retain(|state| !common.contains(state));
            if facts.is_empty() {
                facts.extend(common.iter().take(COMMON_STATES_MAX).cloned());
            }
            if facts.is_empty() {
                facts.push(Phrase::new(nothing));
            }
            answers.push((Tone::Neutral, facts));
        }
        answers
    }
}

/// Most runs have a call at the same index as the others, which is `hint`.
fn find_call<'a>(run: &'a RunOutcome, name: &CallName, hint: usize) -> Option<&'a CallOutcome> {
    run.calls.get(hint).into_iter().chain(&run.calls).find(|call| call.name == *name)
}

/// Answers a question for which the other runs do not matter.
fn simple_answer(run: &RunOutcome, question: Question) -> (Tone, Vec<Phrase>) {
    if let Some(harm) = run.harm_answer(question) {
        return (Tone::Harm, vec![harm.clone()]);
    }
    let key = match question {
        Question::Leader => return (Tone::Neutral, Vec::from_iter(run.leader.clone())),
        Question::Chosen => return (Tone::Neutral, Vec::from_iter(run.chosen.clone())),
        Question::Guarantee if run.violation.is_some() => None,
        Question::Guarantee if run.has_risk => {
            return (Tone::Harm, vec![Phrase::new("answer.guarantee.risk")]);
        }
        Question::Guarantee => Some("answer.guarantee.no"),
        Question::Outage if run.outage_us == Some(0) => Some("answer.outage.no"),
        Question::Outage => Some("answer.outage.past"),
        Question::Server if run.outage_us.is_none() => Some("outcome.noLeader"),
        _ => question.definition().answers.map(|(_, without_harm)| without_harm),
    };
    (Tone::Neutral, Vec::from_iter(key.map(Phrase::new)))
}
