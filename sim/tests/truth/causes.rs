//! Checks every sentence of "Why?".
//!
//! What it says about an action is compared with the world. What it says about causes is compared
//! with reruns that share no code with the search: lines are deleted from the script, and the
//! script is run again.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use serde_json::Value;
use zablab_core::types::Zxid;
use zablab_sim::Step;
use zablab_sim::frames::EndingFrame;
use zablab_sim::frames::sentence::{Sentence, SentenceArg};
use zablab_sim::simulation::ids::Host;
use zablab_sim::why::{self, Explanation, Phrase, Suspect, Verdict};

use super::facts::{World, is_durable};
use super::phrases::{self, Change, Place, hosts_of};
use super::{bad_seeds, catalog, free_play, single_steps};
use crate::frames::{initial_world, steps_of};

const DEFAULT_RUNS: u64 = 12;

/// These only arrange other messages.
const LAYOUT: [&str; 7] = ["sentence", "harms", "stages", "clients", "list", "more", "temporary"];

/// These print the fields `from_us` and `to_us` of a harm.
const PERIOD_PREFIX: &str = "period.";

/// This reports a failure of the search itself, so it counts as false wherever it occurs.
const UNREPEATABLE: &str = "caveat.unrepeatable";

/// A harm that is this much shorter or later is another harm.
const LONG_US: u64 = 3_000_000;
/// A sentence states tenths of a second.
const ROUNDING_US: u64 = 50_000;

/// A rerun can have the harm later than the run.
const PATIENCE: &str = "advance 4s\n";

static MESSAGES: LazyLock<BTreeMap<String, Value>> = LazyLock::new(|| {
    serde_json::from_str(include_str!("../../../messages/en/endings.json")).expect("JSON")
});

#[derive(Default)]
struct Checker {
    reached: BTreeSet<String>,
    failures: Vec<String>,
}

/// A script and its explanation.
struct Case<'a> {
    text: &'a str,
    explanation: &'a Explanation,
    harm: &'a EndingFrame,
    changes: Vec<Change>,
    end: World,
}

impl Checker {
    fn check_script(&mut self, name: &str, text: &str) {
        let explanation = crate::why::explain_text(text);
        let (changes, end) = replay(text);
        let ending = why::ending_of(&end).map(|it| it.id);
        assert_eq!(explanation.ending.as_ref().map(|it| it.id.clone()), ending, "{name}");
        let Some(harm) = &explanation.ending else { return };
        let case = Case { text, explanation: &explanation, harm, changes, end };

        let of_suspects = explanation.suspects.iter().flat_map(|it| {
            it.effects.iter().chain(&it.assumption).chain(&it.enablers).chain([&it.phrase])
        });
        for phrase in of_suspects.chain(&explanation.caveats).chain(&explanation.summary) {
            for placeholder in unfilled_placeholders(phrase) {
                self.failures.push(format!("{name}: why.{} gets no {placeholder}", phrase.key));
            }
        }

        let mut check = |key: &str, is_true: bool, what: &dyn std::fmt::Debug| {
            self.reached.insert(key.to_owned());
            if !is_true {
                self.failures.push(format!("{name}: why.{key} is false of {}: {what:?}", harm.id));
            }
        };
        for caveat in &explanation.caveats {
            check(caveat.key, caveat.key != UNREPEATABLE, caveat);
        }
        for phrase in &explanation.summary {
            check(phrase.key, case.is_true_summary(phrase) == Some(true), phrase);
        }
        for suspect in &explanation.suspects {
            let line = case.line(suspect);
            let phrase = &suspect.phrase;
            let place = case.place(line, suspect.position);
            check(phrase.key, phrases::holds(phrase, &place) == Some(true), &(line, phrase));
            match suspect.verdict {
                Verdict::Precondition => check("precondition", case.is_needed(suspect), &line),
                Verdict::Irrelevant => check("irrelevant", case.recurs_without(&[suspect]), &line),
                _ => {}
            }
            for enabler in &suspect.enablers {
                check("enablers", case.has_action(enabler), enabler);
            }
            for effect in &suspect.effects {
                let is_true = match effect.key {
                    "effect.shorter" => case.is_shorter(suspect, effect),
                    "effect.later" => case.is_later(suspect, effect),
                    _ => case.has_effect(suspect, effect),
                };
                check(effect.key, is_true == Some(true), &(line, effect));
            }
            if let Some(assumption) = &suspect.assumption {
                check(assumption.key, case.breaks(assumption, line), &line);
            }
        }
    }

    fn assert_all_true(&self) {
        assert!(self.failures.is_empty(), "{}", self.failures.join("\n"));
    }
}

impl Case<'_> {
    fn causes(&self) -> Vec<&Suspect> {
        self.explanation.suspects.iter().filter(|it| it.verdict.is_cause()).collect()
    }

    fn line(&self, suspect: &Suspect) -> &str {
        let number = suspect.line.expect("a script has lines");
        self.text.lines().nth(number as usize - 1).expect("the line exists")
    }

    fn place<'a>(&'a self, line: &'a str, position: Option<u64>) -> Place<'a> {
        let end = self.changes.partition_point(|it| Some(it.position) <= position);
        let (earlier, later) = self.changes.split_at(end);
        let is_adjacent =
            |(back, change): &(u64, &Change)| Some(change.position + back) == position;
        let count = (0..).zip(earlier.iter().rev()).take_while(is_adjacent).count();
        Place { line, changes: &earlier[end - count..], later, end: &self.end }
    }

    /// An enabler has no place of its own.
    fn has_action(&self, phrase: &Phrase) -> bool {
        let positions = || self.changes.iter().map(|it| Some(it.position)).chain([None]);
        self.text.lines().any(|line| {
            positions().any(|at| phrases::holds(phrase, &self.place(line, at)) == Some(true))
        })
    }

    fn is_true_summary(&self, phrase: &Phrase) -> Option<bool> {
        let causes = self.causes();
        let number = |name: &str| match phrase.args.0.iter().find(|(own, _)| *own == name) {
            Some((_, SentenceArg::Number(number))) => Some(*number as usize),
            _ => None,
        };
        let with_verdict = |verdict| -> Vec<usize> {
            (0..causes.len()).filter(|index| causes[*index].verdict == verdict).collect()
        };
        let needed = with_verdict(Verdict::Needed);
        let pool = with_verdict(Verdict::Alternative);
        let subsets = (0..1_u32 << pool.len()).map(|set| -> Vec<usize> {
            let members = (0..).zip(&pool).filter(|(bit, _)| set >> bit & 1 == 1);
            members.map(|(_, index)| *index).collect()
        });
        Some(match phrase.key {
            "summary.needed" if causes.is_empty() => number("count")? == 0 && self.is_enough(&[]),
            "summary.needed" => {
                number("count")? == needed.len()
                    && needed.iter().all(|index| self.is_needed(causes[*index]))
            }
            "summary.any" | "summary.more" => {
                let size = number("count")?;
                needed.is_empty() == (phrase.key == "summary.any")
                    && subsets.filter(|set| set.len() == size).all(|set| self.is_enough(&set))
            }
            "summary.some" => pool.iter().all(|omitted| {
                let others: Vec<usize> = pool.iter().copied().filter(|it| it != omitted).collect();
                self.is_enough(&others)
            }),
            _ => false,
        })
    }

    /// Returns true if the harm, one of its stages or much of its length is gone without a suspect,
    /// or if it begins much later.
    fn is_needed(&self, suspect: &Suspect) -> bool {
        let has_stages = self.harm.has_passed && !self.harm.stages.is_empty();
        let (_, world) = replay(&self.without(&[suspect]));
        why::ending_of(&world).is_none_or(|other| {
            other.id != self.harm.id
                || has_stages && other.stages != self.harm.stages
                || self.saved_us(&other) >= LONG_US
                || other.from_us.0 >= self.harm.from_us.0 + LONG_US
        })
    }

    fn is_shorter(&self, suspect: &Suspect, effect: &Phrase) -> Option<bool> {
        let stated_us = stated_us(effect)?;
        let (_, world) = replay(&self.without(&[suspect]));
        let harms = why::harms_of(&world);
        Some(harms.iter().any(|other| self.saved_us(other).abs_diff(stated_us) <= ROUNDING_US))
    }

    fn is_later(&self, suspect: &Suspect, effect: &Phrase) -> Option<bool> {
        let expected_us = self.harm.from_us.0 + stated_us(effect)?;
        let text = self.without(&[suspect]);
        Some((0..4).any(|waits| {
            let (_, world) = replay(&(text.clone() + &PATIENCE.repeat(waits)));
            why::harms_of(&world).iter().any(|it| it.from_us.0.abs_diff(expected_us) <= ROUNDING_US)
        }))
    }

    /// Returns how much shorter a harm of another run is.
    fn saved_us(&self, other: &EndingFrame) -> u64 {
        let length_us = |harm: &EndingFrame| {
            harm.to_us.unwrap_or(self.end.now()).0.saturating_sub(harm.from_us.0)
        };
        length_us(self.harm).saturating_sub(length_us(other))
    }

    /// Returns true if the harm occurs with these of the causes that can replace each other.
    fn is_enough(&self, set: &[usize]) -> bool {
        let causes = self.causes().into_iter().enumerate();
        let others =
            causes.filter(|(index, it)| it.verdict == Verdict::Alternative && !set.contains(index));
        let irrelevant =
            self.explanation.suspects.iter().filter(|it| it.verdict == Verdict::Irrelevant);
        let mut omitted: Vec<&Suspect> = others.map(|(_, it)| it).collect();
        // Without any cause, the summary is about all of these together.
        if !set.is_empty() || self.causes().is_empty() {
            omitted.extend(irrelevant);
        }
        self.recurs_without(&omitted)
    }

    fn recurs_without(&self, omitted: &[&Suspect]) -> bool {
        let text = self.without(omitted);
        (0..4).any(|waits| {
            let (_, world) = replay(&(text.clone() + &PATIENCE.repeat(waits)));
            // The list leaves out the harms that follow from a broken guarantee or an outage.
            why::harms_of(&world).iter().any(|other| {
                let is_outage = matches!(
                    other.harm.sentence,
                    Sentence::NoQuorum | Sentence::NoLeader | Sentence::LeaderIsStuck
                );
                let hides_it = other.breaks_guarantee || is_outage && !self.harm.breaks_guarantee;
                other.kind == self.harm.kind || hides_it
            })
        })
    }

    fn without(&self, omitted: &[&Suspect]) -> String {
        let has_groups = omitted.iter().any(|it| it.phrase.key == "groups");
        let is_omitted = |number: u32, line: &str| {
            // All lines of the groups are one cause.
            omitted.iter().any(|it| it.line == Some(number))
                || has_groups && line.starts_with("given group")
        };
        let kept = (1..).zip(self.text.lines()).filter(|(number, line)| !is_omitted(*number, line));
        kept.map(|(_, line)| format!("{line}\n")).collect()
    }

    /// Checks who had a lost write before a fault, and when the ensemble next served without it.
    fn has_effect(&self, suspect: &Suspect, effect: &Phrase) -> Option<bool> {
        let zxid: Zxid = self.harm.record?;
        let place = self.place("", suspect.position);
        let quorum = self.harm.mechanism.iter().find_map(|it| match &it.sentence {
            Sentence::QuorumLackedWrite { group } => Some(&group.servers),
            _ => None,
        });
        Some(hosts_of(effect, "hosts").iter().all(|host| {
            let Host::Server(sid) = *host else { return false };
            let had_it = |change: &Change| is_durable(&change.before, sid, zxid);
            let has_voted = quorum.is_none_or(|it| it.contains(host));
            match effect.key {
                "effect.forgot" => place.changes.iter().any(had_it) && has_voted,
                "effect.absent" => {
                    place.changes.iter().any(had_it) && quorum.is_none_or(|it| !it.contains(host))
                }
                "effect.missed" => !self.changes.iter().any(had_it) && has_voted,
                _ => false,
            }
        }))
    }

    /// Returns true if a line breaks the assumption that a phrase states.
    fn breaks(&self, assumption: &Phrase, line: &str) -> bool {
        let is_paxos = self.end.config().acceptors().next().is_some();
        let damage = ["wipe", "restore-disk", "flip-byte", "lose-sectors"];
        let keywords: &[&str] = match assumption.key {
            "assumes.disks" if !is_paxos => &damage,
            "assumes.disks.paxos" if is_paxos => &damage,
            "assumes.members" => &["myid", "zoo-cfg"],
            "assumes.messages" => &["forge"],
            "assumes.code" => &["given bug"],
            _ => &[],
        };
        keywords.iter().any(|it| line.starts_with(it))
    }
}

fn stated_us(effect: &Phrase) -> Option<u64> {
    let (_, SentenceArg::Text(seconds)) = effect.args.0.first()? else { return None };
    Some((seconds.parse::<f64>().ok()? * 1e6).round() as u64)
}

/// Returns the placeholders of a phrase's message for which it has no argument.
fn unfilled_placeholders(phrase: &Phrase) -> Vec<&'static str> {
    let message = MESSAGES.get(&format!("why.{}", phrase.key));
    let texts: Vec<&str> = match message {
        Some(Value::Object(forms)) => forms.values().filter_map(Value::as_str).collect(),
        _ => message.and_then(Value::as_str).into_iter().collect(),
    };
    let after_braces = texts.into_iter().flat_map(|text| text.split('{').skip(1));
    let names = after_braces.filter_map(|rest| rest.split('}').next());
    names.filter(|name| phrase.args.0.iter().all(|(own, _)| own != name)).collect()
}

/// Runs a script with the plain runner. Returns its actions' steps, and the world at its end.
fn replay(text: &str) -> (Vec<Change>, World) {
    let (mut world, _) = initial_world(text);
    let mut changes = Vec::new();
    for (position, step) in (1..).zip(steps_of(text)) {
        let is_action =
            step.fault().is_some() || matches!(step, Step::Act { .. } | Step::Ask { .. });
        let before = if is_action { Some(world.clone()) } else { None };
        world.execute(&step);
        if let Some(before) = before {
            changes.push(Change { position, step, before, after: world.clone() });
        }
    }
    (changes, world)
}

#[test]
fn every_kind_of_sentence_in_an_explanation_occurs_and_is_true() {
    let mut checker = Checker::default();
    for (name, keys, script) in catalog::named_runs() {
        if keys.iter().any(|key| key.starts_with("why.")) {
            checker.check_script(&name, &script);
        }
    }

    let kinds = MESSAGES.keys().filter_map(|key| key.strip_prefix("why."));
    let kinds: Vec<&str> =
        kinds.filter(|key| !LAYOUT.contains(key) && !key.starts_with(PERIOD_PREFIX)).collect();
    checker.assert_all_true();

    let is_elsewhere = |key: &str| key == UNREPEATABLE || single_steps::PHRASES.contains(&key);
    let is_missing = |key: &&str| !checker.reached.contains(*key) && !is_elsewhere(key);
    let missing: Vec<&str> = kinds.into_iter().filter(is_missing).collect();
    assert!(missing.is_empty(), "add runs to named-runs.txt that have {missing:?}");
}

#[test]
fn the_explanations_of_random_runs_are_true() {
    let mut checker = Checker::default();
    for seed in bad_seeds(crate::sweep::cases(DEFAULT_RUNS)) {
        let script =
            if seed % 2 == 0 { free_play::bad_script(seed) } else { free_play::mixed_script(seed) };
        // `advance` keeps the later actions at their times when an earlier one is deleted.
        checker.check_script(&format!("seed {seed}"), &script.replace("run for", "advance"));
    }
    checker.assert_all_true();
    assert!(!checker.reached.is_empty(), "no run has gone wrong");
}
