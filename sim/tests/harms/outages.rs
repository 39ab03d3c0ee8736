//! Checks that all readers of a run agree on its outages: the frames, which the page's timeline
//! draws, the list of harms, and the measure of a sweep. The reference is whether each frame shows
//! the ensemble as available, which `probe` checks by experiment.
//!
//! `OUTAGE_RUNS` sets the number of random runs, and `OUTAGE_SEED` the first seed.

use std::collections::BTreeMap;

use zablab_sim::frames::sentence::{Decimal, Sentence};
use zablab_sim::frames::{EndingFrame, FrameBuilder};
use zablab_sim::script;
use zablab_sim::simulation::world::World;
use zablab_sim::why::sweep::{self, Measure, Topic, VariableName};
use zablab_sim::why::{self, Source};

use super::{OUTAGE_MIN_US, ROUNDING_US};
use crate::frames::{initial_world, steps_of};
use crate::random_runs::{self, free_play};

const DEFAULT_RUNS: u64 = 30;
/// A sweep lets a run settle, so only one that has long been healthy has the same measure there.
const SETTLED_US: u64 = 20_000_000;
const REPAIRS: &str = "stop-chaos\nheal\nrelease\nresume all\nresume-requests all\n\
    slow-disk all 1ms\nfree-disk all\nstart all\nadvance 45s\n";

/// The start of an outage and its end, in µs.
type Period = (u64, Option<u64>);

/// Times the outages of a run from the state after each step.
#[derive(Default)]
struct Reference {
    periods: Vec<Period>,
    has_started: bool,
}

impl Reference {
    fn observe(&mut self, world: &World, is_available: bool) {
        let now = world.now().0;
        self.has_started |= world.nodes().any(|(_, node)| node.is_up());
        match (self.periods.last_mut(), is_available) {
            (Some((_, end @ None)), true) => *end = Some(now),
            (Some((_, None)), false) | (_, true) => {}
            (Some((_, end)), false) if *end == Some(now) => *end = None,
            (_, false) if self.has_started => self.periods.push((now, None)),
            (_, false) => {}
        }
    }

    /// The first period is the start of the servers, which is an outage only if it is long.
    fn outages(&self, now: u64) -> Vec<Period> {
        let is_short = |period: &Period| !is_long(*period, now);
        self.periods[usize::from(self.periods.first().is_some_and(is_short))..].to_vec()
    }
}

fn is_long((start, end): Period, now: u64) -> bool {
    end.unwrap_or(now) - start >= OUTAGE_MIN_US
}

/// Returns the periods of the harms that are outages, oldest first.
fn listed_outages(harms: &[EndingFrame]) -> Vec<Period> {
    let mut periods = Vec::new();
    for harm in harms {
        let (start, end) = (harm.from_us.0, harm.to_us.map(|it| it.0));
        match harm.harm.sentence {
            Sentence::WasUnavailable { seconds: Decimal(tenths, _) } => {
                let length_us = end.expect("the outage is over") - start;
                assert!(length_us.abs_diff(tenths * 100_000) <= ROUNDING_US, "{harm:?}");
            }
            Sentence::NoQuorum | Sentence::NoLeader | Sentence::LeaderIsStuck => {}
            _ => continue,
        }
        periods.push((start, end));
    }
    periods.sort_unstable();
    periods
}

/// Returns what a sweep measures for the run itself. The outer `None` means that it gave up.
fn swept_outage_us(text: &str) -> Option<Option<u64>> {
    let source = Source::play(&script::parse(text).expect("valid")).expect("runs");
    let mut topic = Topic::default();
    topic.value = Some(VariableName::InitLimit);
    topic.measure = Some(Measure::Outage);
    let result = sweep::run(source, topic).expect("the run has an initLimit");
    let own = result.own?;
    let band = result.bands.iter().find(|band| (band.first..=band.last).contains(&own))?;
    if band.tone == sweep::Tone::Unknown {
        return None;
    }
    Some(result.points[own].measure.value())
}

/// What the runs have exercised.
#[derive(Default, Debug)]
struct Coverage {
    outages: usize,
    long_outages: usize,
    swept_runs: usize,
}

fn compare_readers(text: &str, coverage: &mut Coverage) -> Result<(), String> {
    let (mut world, names) = initial_world(text);
    let mut builder = FrameBuilder::new(&world, 0, &names);
    let mut reference = Reference::default();
    let mut timeline = BTreeMap::new();
    let mut is_shown_available = false;
    for step in &steps_of(text) {
        let events = world.execute(step);
        let frame = builder.frame_of_step(&world, step, &events);
        is_shown_available = frame.ensemble.map_or(is_shown_available, |it| it.available);
        reference.observe(&world, is_shown_available);
        if let Some(outage) = frame.situation.and_then(|it| it.outage) {
            timeline.insert(outage.from_us.0, outage.to_us.map(|it| it.0));
        }
    }

    let now = world.now().0;
    let expected = reference.outages(now);
    let timeline = Vec::from_iter(timeline);
    if timeline != expected {
        return Err(format!("the timeline has {timeline:?} instead of {expected:?}"));
    }

    // Without a quorum, even a short outage is a harm while it lasts.
    let mut listed = listed_outages(&why::harms_of(&world));
    listed
        .pop_if(|it| it.1.is_none() && !is_long(*it, now) && reference.periods.last() == Some(it));
    let long: Vec<Period> = expected.iter().copied().filter(|it| is_long(*it, now)).collect();
    if listed != long {
        return Err(format!("the harms have {listed:?} instead of {long:?}"));
    }
    coverage.outages += expected.len();
    coverage.long_outages += long.len();

    let last_end = reference.periods.last().and_then(|(_, end)| *end);
    if last_end.is_some_and(|end| now - end >= SETTLED_US)
        && world.nodes().all(|(sid, _)| world.view(sid).is_some_and(|it| it.serving))
        && let Some(swept_us) = swept_outage_us(text)
    {
        let total_us: u64 = expected.iter().map(|(start, end)| end.unwrap_or(now) - start).sum();
        if swept_us != Some(total_us) {
            return Err(format!("the sweep measures {swept_us:?} instead of {total_us}"));
        }
        coverage.swept_runs += 1;
    }
    Ok(())
}

#[test]
fn all_readers_agree_on_every_outage() {
    let seeds = random_runs::seeds("OUTAGE", crate::sweep::few_seeds(DEFAULT_RUNS));
    let runs = seeds.end - seeds.start;

    let generators =
        [free_play::script, free_play::slow_script, free_play::bad_script, free_play::late_script];
    let mut coverage = Coverage::default();
    let mut differences = Vec::new();
    for seed in seeds {
        let generate = generators[seed as usize / 2 % generators.len()];
        // Every other run ends with its faults, so that an outage can last.
        let text = generate(seed) + if seed.is_multiple_of(2) { REPAIRS } else { "" };
        if let Err(difference) = compare_readers(&text, &mut coverage) {
            differences.push(format!("seed {seed}: {difference}\n{text}"));
        }
    }
    println!("{runs} runs: {coverage:?}");
    assert!(differences.is_empty(), "{}", differences.join("\n"));
    let is_covered = coverage.long_outages > 0 && coverage.swept_runs > 0;
    assert!(is_covered || crate::sweep::is_short(), "{coverage:?}");
}
