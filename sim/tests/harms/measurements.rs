//! Recomputes each number that "Why?" shows from a separate run of the edited script.
//!
//! The numbers come from the trace and the clients' states, through no query of the product.

use std::collections::BTreeMap;

use zablab_core::client::SessionState;
use zablab_core::wire::client::Request;
use zablab_sim::frames::EndingFrame;
use zablab_sim::frames::sentence::SentenceArg;
use zablab_sim::script;
use zablab_sim::simulation::client::Call;
use zablab_sim::simulation::ids::Host;
use zablab_sim::simulation::world::World;
use zablab_sim::why::{self, Explanation, HarmChoice, Phrase, Source, Suspect, SuspectGroup};

use super::oracle::Oracle;
use super::random_script;
use crate::frames::{initial_world, steps_of};

const RANDOM_RUNS: u64 = 500;
/// The run itself is watched for this long, while its measurement is not over.
const PATIENCE_US: u64 = 150_000_000;

type Period = (u64, Option<u64>);

/// A finished run of a script.
struct Run {
    world: World,
    oracle: Oracle,
    /// When each client was trying to connect, and when each server was not serving.
    absences: BTreeMap<Host, Vec<Period>>,
}

impl Run {
    fn of(servers: usize, text: &str) -> Run {
        let (mut world, _) = initial_world(text);
        let mut oracle = Oracle::new(servers);
        let mut absences: BTreeMap<Host, Vec<Period>> = BTreeMap::new();
        for step in &steps_of(text) {
            oracle.read_step(&world.execute(step));
            let clients = world.clients().map(|(id, client)| {
                let host = Host::Client(id);
                let is_trying = client.state() == Some(SessionState::Connecting);
                (host, is_trying && !world.net().is_paused(host))
            });
            let servers = world.nodes().map(|(sid, node)| {
                (Host::Server(sid), !node.process().is_some_and(|it| it.is_serving()))
            });
            for (host, is_absent) in clients.chain(servers) {
                let periods = absences.entry(host).or_default();
                match (periods.last_mut(), is_absent) {
                    (Some((_, end @ None)), false) => *end = Some(world.now().0),
                    (Some((_, Some(_))) | None, true) => periods.push((world.now().0, None)),
                    _ => {}
                }
            }
        }
        Run { world, oracle, absences }
    }

    fn calls(&self, client: Host) -> &[Call] {
        let found = self.world.clients().find(|(id, _)| Host::Client(*id) == client);
        found.map_or(&[], |(_, it)| it.history())
    }
}

/// What a run's explanation says that it measures.
enum Subject {
    Outage(Period),
    Absence(Host, Period),
    Answer(Host, Request, usize),
    Sessions(Vec<Host>),
    Losses,
    Holders,
    StaleReads(Host),
}

fn part<'a>(phrase: &'a Phrase, name: &str) -> Option<&'a Phrase> {
    phrase.parts.iter().find(|it| it.0 == name).map(|it| &it.1)
}

fn hosts_in(phrase: &Phrase) -> Vec<Host> {
    let lists = phrase.args.0.iter().filter_map(|(_, arg)| match arg {
        SentenceArg::Hosts(hosts) => Some(hosts.clone()),
        _ => None,
    });
    lists.flatten().collect()
}

/// Writes a phrase as its key and its numbers.
fn stated(phrase: &Phrase) -> String {
    // What has become of a write is no number.
    let mut text = phrase.key.replace(".applied", "").replace(".notApplied", "");
    for (_, arg) in &phrase.args.0 {
        match arg {
            SentenceArg::Text(value) => text += &format!(" {value}"),
            SentenceArg::Number(value) => text += &format!(" {value}"),
            _ => {}
        }
    }
    text
}

/// Returns the time in a stated reading that is not over.
fn open_seconds(stated: &str) -> Option<f64> {
    let (key, seconds) = stated.split_once(' ')?;
    seconds.parse().ok().filter(|_| ["reading.notYet", "reading.noAnswer"].contains(&key))
}

fn seconds(us: u64) -> f64 {
    let unit = if us < 1_000_000 { 10_000 } else { 100_000 };
    ((us + unit / 2) / unit * unit) as f64 / 1e6
}

/// Returns the time from the period that a harm begins in until the next one.
fn window(periods: &[Period], harm: &EndingFrame) -> Option<Period> {
    let end = harm.to_us.map(|it| it.0);
    let index = periods.iter().rposition(|it| it.1 == end)?;
    Some((periods[index].0, periods.get(index + 1).map(|it| it.0)))
}

impl Subject {
    /// Returns `None` for the harms that the oracle cannot count.
    fn of(query: &Phrase, harm: &EndingFrame, run: &Run) -> Option<Subject> {
        let name = part(query, "query").unwrap_or(query);
        let hosts = [hosts_in(query), hosts_in(name)].concat();
        let subject = match name.key {
            "query.outage" => Subject::Outage(window(&run.oracle.outages, harm)?),
            "query.connection" => {
                Subject::Absence(hosts[0], window(&run.absences[&hosts[0]], harm)?)
            }
            "query.absence" => Subject::Absence(hosts[0], (harm.from_us.0, None)),
            "query.answer" => {
                let calls = run.calls(hosts[0]);
                let is_named = |call: &Call| {
                    let path = call.request.path().map(|it| it.to_string());
                    let op = SentenceArg::Op { code: call.request.op().to_wire(), path };
                    name.args.0.iter().any(|it| it.1 == op)
                };
                let index = calls.iter().position(|call| {
                    let failure = call.returned.as_ref().filter(|it| it.1.code() != 0);
                    is_named(call) && failure.map_or(call.called, |it| it.0) == harm.from_us
                })?;
                let request = calls[index].request.clone();
                let nth = calls[..index].iter().filter(|it| it.request == request).count();
                Subject::Answer(hosts[0], request, nth)
            }
            "query.sessions" => Subject::Sessions(hosts),
            "query.losses" => Subject::Losses,
            "query.holders" => Subject::Holders,
            "query.staleReads" => Subject::StaleReads(hosts[0]),
            _ => return None,
        };
        if let Subject::Outage((from, to)) | Subject::Absence(_, (from, to)) = subject {
            let expected = match to {
                Some(to) => format!("query.between {} {}", seconds(to), seconds(from)),
                None => format!("query.since {}", seconds(from)),
            };
            assert_eq!(stated(query), expected);
        }
        Some(subject)
    }

    fn measure(&self, run: &Run) -> String {
        let now = run.world.now().0;
        let time = |periods: &[Period], (from, to): Period| {
            let limit = to.unwrap_or(now).min(now);
            let inside =
                |it: &Period| it.1.unwrap_or(now).min(limit).saturating_sub(it.0.max(from));
            let is_open = periods.last().is_some_and(|it| it.1.is_none()) && Some(limit) != to;
            let key = if is_open { "notYet" } else { "time" };
            format!("reading.{key} {}", seconds(periods.iter().map(inside).sum()))
        };
        let count = |count: usize| match count {
            0 => format!("reading.none {}", seconds(now)),
            count => format!("reading.count {count}"),
        };
        let damage = &run.oracle.damage;
        match self {
            Subject::Outage(window) => time(&run.oracle.outages, *window),
            Subject::Absence(client, window) => {
                time(run.absences.get(client).map_or(&[], |it| it), *window)
            }
            Subject::Answer(client, request, nth) => {
                let mut calls = run.calls(*client).iter().filter(|it| it.request == *request);
                let Some(call) = calls.nth(*nth) else { return "reading.nothing".to_owned() };
                let Some((at, outcome)) = &call.returned else {
                    return format!("reading.noAnswer {}", seconds(now - call.called.0));
                };
                let name = match outcome.code() {
                    0 => "OK",
                    -4 => "CONNECTIONLOSS",
                    -101 => "NONODE",
                    -112 => "SESSIONEXPIRED",
                    code => panic!("no script here gets error {code}"),
                };
                format!("reading.answer {} {name}", seconds(at.0 - call.called.0))
            }
            Subject::Sessions(clients) => {
                count(clients.iter().filter_map(|it| damage.lost_sessions.get(it)).sum())
            }
            Subject::Losses => count(usize::from(damage.lost_writes > 0)),
            Subject::Holders => count(damage.double_holders),
            Subject::StaleReads(client) => {
                count(usize::from(damage.stale_readers.contains(client)))
            }
        }
    }
}

/// Deletes the suspects' lines.
fn without(text: &str, suspects: &[&Suspect]) -> String {
    let is_kept = |number| suspects.iter().all(|it| it.line.expect("a script has lines") != number);
    let kept = (1..).zip(text.lines()).filter(|(number, _)| is_kept(*number));
    kept.flat_map(|(_, line)| [line, "\n"]).collect()
}

/// Returns the differences, and counts the numbers by their query.
fn check(
    (servers, text): (usize, &str),
    explanation: &Explanation,
    counts: &mut BTreeMap<&'static str, usize>,
) -> Vec<String> {
    let (Some(harm), Some(measured)) = (&explanation.ending, &explanation.measured) else {
        return vec!["nothing is measured".to_owned()];
    };
    let run = Run::of(servers, text);
    let query = part(measured, "query").expect("a query");
    let Some(subject) = Subject::of(query, harm, &run) else {
        assert_eq!(part(query, "query").unwrap_or(query).key, "query.harms", "{harm:?}\n{text}");
        *counts.entry("unchecked").or_default() += 1;
        return Vec::new();
    };
    let continued = |text: &str, us: u64| {
        let wait = if us > 0 { format!("advance {us}us\n") } else { String::new() };
        subject.measure(&Run::of(servers, &(text.to_owned() + &wait)))
    };

    let mut own = subject.measure(&run);
    let mut waited_us = 0;
    while open_seconds(&own).is_some() && waited_us < PATIENCE_US {
        // Most waits are either short or endless.
        waited_us = if waited_us < 3_000_000 { waited_us + 1_000_000 } else { PATIENCE_US };
        own = continued(text, waited_us);
    }
    // A busy run is watched for less long.
    let shown = stated(part(measured, "reading").expect("a reading"));
    if let Some((longest, shown)) = open_seconds(&own).zip(open_seconds(&shown))
        && shown < longest
    {
        own = continued(text, PATIENCE_US - ((longest - shown) * 1e6).round() as u64);
    }
    let mut pairs =
        vec![(part(measured, "reading").expect("a reading"), own.clone(), text.to_owned())];

    let suspects = explanation.suspects.iter().filter(|it| it.group != SuspectGroup::Precondition);
    let together = Vec::from_iter(suspects.clone().filter(|it| it.group == SuspectGroup::Together));
    let single = suspects.filter_map(|it| Some((vec![it], it.comparison.as_ref()?)));
    for (omitted, comparison) in
        single.chain(explanation.joint.iter().map(|it| (together.clone(), it)))
    {
        let edited = without(text, &omitted);
        let result = part(comparison.text(), "reading").expect("a reading");
        let expected = continued(&edited, comparison.until().0 - run.world.now().0);
        pairs.extend(part(result, "original").map(|it| (it, own.clone(), text.to_owned())));
        pairs.push((part(result, "reading").unwrap_or(result), expected, edited));
    }

    *counts.entry(part(query, "query").unwrap_or(query).key).or_default() += pairs.len();
    let wrong = pairs.into_iter().filter(|(shown, expected, _)| stated(shown) != *expected);
    let describe = |(shown, expected, text): (&Phrase, String, String)| {
        format!(
            "{}: {} instead of {expected} in {}",
            harm.id,
            stated(shown),
            text.replace('\n', "; ")
        )
    };
    wrong.map(describe).collect()
}

#[test]
fn each_number_is_that_of_a_separate_run() {
    let mut differences = Vec::new();
    let mut counts = BTreeMap::new();
    // A run takes about a second, because each of its numbers needs several more.
    let stride = if crate::sweep::is_short() { 3 } else { 1 };
    for seed in crate::sweep::few_seeds(RANDOM_RUNS).step_by(stride) {
        let (servers, text) = random_script(seed);
        let harms = why::harms_of(&Run::of(servers, &text).world).len();
        if harms == 0 {
            continue;
        }
        let source = Source::play(&script::parse(&text).expect("valid")).expect("runs");
        let choice = HarmChoice::Number(seed as usize % harms + 1);
        let explanation = why::explain_harm(source, choice).expect("runs");
        let found = check((servers, &text), &explanation, &mut counts);
        differences.extend(found.iter().map(|it| format!("seed {seed}: {it}")));
    }
    println!("{counts:?}");
    assert!(differences.is_empty(), "{}", differences.join("\n"));
    for query in ["query.outage", "query.answer", "query.sessions"] {
        assert!(counts.contains_key(query) || crate::sweep::is_short(), "{counts:?}");
    }
}
