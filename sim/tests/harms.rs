//! Tests of a run's list of harms, and of what it says about the clients.

mod failed_writes;
mod histories;
mod measurements;
mod oracle;
mod outages;
mod probe;
mod relevance;
mod scope;

use serde_json::{Value, json};
use zablab_core::prng::Prng;
use zablab_sim::frames::EndingFrame;
use zablab_sim::frames::sentence::{Decimal, Sentence};
use zablab_sim::simulation::ids::{ClientId, Host};
use zablab_sim::why;

use crate::frames::{initial_world, steps_of};
use crate::why::{account_in, lines_in, script_of, why_command, why_json};
use oracle::{Damage, Oracle};

const RANDOM_RUNS: u64 = 500;
const OUTAGE_MIN_US: u64 = 3_000_000;
/// An ending rounds to a tenth of a second.
const ROUNDING_US: u64 = 50_000;

/// `A` and `B` stand for two servers, `C` and `D` for two clients, and `+` joins actions.
const FAULTS: &[&str] = &[
    "crash A",
    "crash A,B",
    "power-off A",
    "pause A",
    "isolate A",
    "isolate A,B",
    "C: pause",
    "isolate C",
    "C: crash",
    "delay A->B 2s + C: set /a \"A\" + advance 500ms + D: get /a",
    "isolate A + C: set /a \"B\" + advance 500ms + D: get /a",
    "C: lock /l + advance 1s + D: lock /l + C: pause + advance 12s",
    "crash A + C: set /a \"A\" + advance 1s + crash all + wipe B + start A,B",
];
const REPAIRS: &[&str] =
    &["start all", "resume all", "heal", "C: resume", "C: connect A,B timeout 6s"];
const CALLS: &[&str] = &["C: set /a \"B\"", "C: get /a", "C: lock /l", "C: unlock /l"];
const WAITS: &[&str] = &["20ms", "400ms", "1s", "4s", "12s"];

/// Returns the number of servers, and a script with five faults.
fn random_script(seed: u64) -> (usize, String) {
    let mut random = Prng::new(seed);
    let servers = random.pick(&[3, 3, 5]);
    let mut text = format!(
        "zablab script 2\ngiven servers {servers}\ngiven clients c1 c2 c3\nstart all\nadvance 1s\n\
         c1: connect 1,2,3 timeout 6s\nc2: connect 2,3,1\nc3: connect 3\n\
         c1: multi {{ create /a \"0\"; create /l }}\nadvance 1s\n"
    );
    for choices in [FAULTS, CALLS, REPAIRS, REPAIRS].repeat(5) {
        let a = random.below(servers);
        let b = (a + 1 + random.below(servers - 1)) % servers;
        let c = random.below(3);
        let d = (c + 1 + random.below(2)) % 3;
        let mut line = random.pick(choices).replace(" + ", "\n");
        for (name, value) in [("A", a), ("B", b)] {
            line = line.replace(name, &(value + 1).to_string());
        }
        for (name, value) in [("C", c), ("D", d)] {
            line = line.replace(name, &format!("c{}", value + 1));
        }
        text += &format!("{line}\nadvance {}\n", random.pick(WAITS));
    }
    (servers as usize, text + "advance 4s\n")
}

fn damage_in(harms: &[EndingFrame]) -> Damage {
    let mut damage = Damage::default();
    for harm in harms {
        // One harm can stand for several clients, and then has an id for each.
        let ids = harm.id.lines();
        match (harm.kind, &harm.harm.sentence) {
            (_, Sentence::LostWrite { .. }) => damage.lost_writes += 1,
            (_, Sentence::LostWrites { count, .. }) => damage.lost_writes += *count as usize + 1,
            ("stale-read", _) => damage.stale_readers.extend(harm.harm.host),
            ("two-holders", _) => damage.double_holders += ids.count(),
            ("session-expired", _) => {
                for id in ids {
                    let name = id.split(' ').nth(1).expect("the id names a client");
                    let client = Host::Client(ClientId(name[1..].parse().expect("a number")));
                    *damage.lost_sessions.entry(client).or_default() += 1;
                }
            }
            _ => {}
        }
    }
    damage
}

/// Returns a description of the difference between the listed outages and those of the trace.
fn compare_outages(harms: &[EndingFrame], oracle: &Oracle, end_us: u64) -> Option<String> {
    let mut listed = Vec::new();
    let mut lasting = 0;
    for harm in harms {
        match harm.harm.sentence {
            Sentence::WasUnavailable { seconds: Decimal(tenths, _) } => {
                listed.push(tenths * 100_000)
            }
            Sentence::NoQuorum | Sentence::NoLeader => lasting += 1,
            _ => {}
        }
    }
    listed.sort_unstable();

    let past = oracle.outages.iter().filter_map(|(start, end)| Some((*end)? - start));
    let mut expected: Vec<u64> = past.filter(|us| *us >= OUTAGE_MIN_US).collect();
    expected.sort_unstable();
    let is_lasting = oracle
        .outages
        .last()
        .is_some_and(|(start, end)| end.is_none() && end_us - start >= OUTAGE_MIN_US);

    let is_equal = listed.len() == expected.len()
        && listed.iter().zip(&expected).all(|(one, other)| one.abs_diff(*other) <= ROUNDING_US)
        && lasting == usize::from(is_lasting);
    if is_equal {
        return None;
    }
    Some(format!(
        "outages {listed:?} and {lasting} lasting, but the trace has {:?}",
        oracle.outages
    ))
}

#[test]
fn the_list_has_exactly_the_harms_in_the_trace() {
    let runs = crate::sweep::cases(RANDOM_RUNS);
    let mut differences = Vec::new();
    // The runs with a lost write, a lost session, a stale read, a double holder and an outage.
    let mut counts = [0; 5];
    for seed in crate::sweep::seeds(RANDOM_RUNS) {
        let (servers, text) = random_script(seed);
        let (mut world, _) = initial_world(&text);
        let mut oracle = Oracle::new(servers);
        for step in &steps_of(&text) {
            oracle.read_step(&world.execute(step));
        }

        let harms = why::harms_of(&world);
        let listed = damage_in(&harms);
        let mut difference = compare_outages(&harms, &oracle, world.now().0);
        if listed != oracle.damage {
            difference = Some(format!("{listed:?}, but the trace has {:?}", oracle.damage));
        }
        differences.extend(difference.map(|it| format!("seed {seed}: {it}\n{text}")));

        let has = [
            listed.lost_writes > 0,
            !listed.lost_sessions.is_empty(),
            !listed.stale_readers.is_empty(),
            listed.double_holders > 0,
            harms.iter().any(|it| matches!(it.kind, "no-quorum" | "no-leader")),
        ];
        for (count, has) in counts.iter_mut().zip(has) {
            *count += u64::from(has);
        }
    }
    println!("of {runs} runs, {counts:?} have each kind of harm");
    assert!(differences.is_empty(), "{}", differences.join("\n"));
    assert!(counts.iter().all(|count| *count > 0), "{counts:?}");
}

const START: &str =
    "zablab script 2; given established; c1: connect 1,2,3; c2: connect 2; advance 1s";

fn explain_harm(text: &str, number: usize) -> Value {
    let (code, output) = why_command(text, &["--json", "--harm", &number.to_string()]);
    assert_eq!(code, Some(0), "{output}");
    serde_json::from_str(&output).expect(&output)
}

/// The lines of a run, and for each of its harms a part of its text and its causes.
type Run = (&'static [&'static str], &'static [(&'static str, &'static [&'static str])]);

const RUNS: &[Run] = &[
    (
        &[
            START,
            "c1: create /m ephemeral; advance 1s; c1: pause for 15s; advance 20s; crash 1,3; advance 5s",
        ],
        &[
            ("The ensemble has no quorum", &["crash 1,3"]),
            ("deleted its ephemeral znode /m. S3 heard nothing from C1", &["c1: pause for 15s"]),
        ],
    ),
    (
        &[START, "crash 1,2 for 4s; advance 9s; crash 2,3 for 7s; advance 12s"],
        &[("for 7.", &["crash 2,3 for 7s"]), ("for 4.", &["crash 1,2 for 4s"])],
    ),
    (
        &[
            START,
            "c2: pause for 14s; advance 20s; c2: connect 2; advance 1s",
            "isolate c2 for 15s; advance 25s; c2: connect 2; advance 1s",
        ],
        &[
            ("C2 is paused.", &["c2: pause for 14s", "isolate c2 for 15s"]),
            ("C2 is cut off", &["c2: pause for 14s", "isolate c2 for 15s"]),
        ],
    ),
    (
        &[
            START,
            "c1: lock /l; advance 1s; c2: lock /l; advance 1s; isolate c1; c1: unlock /l; advance 20s",
        ],
        &[
            ("is still waiting for the answer", &["isolate c1"]),
            ("C1 had tried to release /l", &["isolate c1"]),
            ("cannot get a new one", &["isolate c1"]),
        ],
    ),
    (
        &[
            "zablab script 2; given servers 4; given observers 4; given established",
            "c1: connect 1 timeout 30s; advance 1s; c1: create /a; advance 35ms; crash 3; advance 10s",
        ],
        &[("CONNECTIONLOSS", &["crash 3"])],
    ),
    // The write fails before the servers notice the outage, which is still the worse harm.
    (
        &[
            "zablab script 2; given established; c1: connect 1,2,3; advance 1s",
            "slow-disk 1,2 15s; c1: create /a; advance 47s; slow-disk 1,2 1ms; advance 40s",
        ],
        &[("could not commit", &["slow-disk 1,2 15s"]), ("CONNECTIONLOSS", &["slow-disk 1,2 15s"])],
    ),
    // An outage states one cause, but depends on all that have made it last.
    (
        &[START, "stall-requests 3; advance 40s; crash 1,3; advance 30s"],
        &[("cannot commit any write. S1 and S3 are down.", &["stall-requests 3", "crash 1,3"])],
    ),
    (
        &[START, "crash 1,2; advance 5s; block-port all election for 9s; start 1,2; advance 30s"],
        &[("election port is blocked", &["crash 1,2", "block-port all election for 9s"])],
    ),
    (
        &["zablab script 2; given data-size 3GB; given log all: 1:1; start all; advance 100s"],
        &[("to load a snapshot of 3 GB", &["given data-size 3GB"])],
    ),
    // The client's harm began long before the outage, so the outage does not imply it.
    (
        &[
            "zablab script 2; given established; crash 1; c1: connect 1; advance 9s; crash 2; advance 5s",
        ],
        &[
            ("no quorum", &["crash 1", "crash 2"]),
            ("C1 cannot connect to any of its servers. S1 is down.", &["crash 1"]),
        ],
    ),
    // This setting changes who leads, but also how many votes there are.
    (
        &[
            "zablab script 2; given servers 5; given observers 4,5; given established; crash 1,2; advance 5s",
        ],
        &[("no quorum", &["given observers 4,5", "crash 1,2"])],
    ),
    (
        &[
            "zablab script 2; given servers 5; given established; partition 1,2 from 3,4,5; crash 4; advance 30s",
        ],
        &[(
            "S3 and S5 are cut off from S1 and S2. S4 is down.",
            &["partition 1,2 from 3,4,5", "crash 4"],
        )],
    ),
    (
        &[
            "zablab script 2; given servers 6; given established; isolate 1,2; isolate 3,4; advance 1s",
        ],
        &[("three ways: S1 and S2; S3 and S4; and S5 and S6.", &["isolate 1,2", "isolate 3,4"])],
    ),
];

#[test]
fn each_harm_has_its_own_causes() {
    for (parts, harms) in RUNS {
        let text = script_of(parts);
        for (number, (words, causes)) in (1..).zip(*harms) {
            let result = explain_harm(&text, number);
            assert_eq!(result["harms"].as_array().map(Vec::len), Some(harms.len()), "{result:#}");
            assert_eq!(result["ending"], result["harms"][number - 1]);
            assert!(account_in(&result).contains(words), "{result:#}");
            assert_eq!(lines_in(&text, &result["causes"]), *causes, "{result:#}");
        }
    }
}

fn ending_text(result: &Value) -> &str {
    result["ending"]["text"].as_str().expect("a text")
}

#[test]
fn a_later_fault_is_no_cause_of_a_failed_write() {
    let writes = "c1: create /big bytes 1500000; advance 10s; pause 3 for 20s; c1: create /x";
    let text = script_of(&[START, writes, "advance 35s"]);
    let results = (1..=2).map(|number| explain_harm(&text, number));
    let big: Vec<Value> = results.filter(|it| ending_text(it).contains("/big")).collect();

    assert_eq!(big.len(), 1);
    assert!(ending_text(&big[0]).contains("exceeds jute.maxbuffer"), "{:#}", big[0]);
    assert!(!lines_in(&text, &big[0]["causes"]).contains(&"pause 3 for 20s"));
}

#[test]
fn an_outage_includes_the_wait_for_slow_disks_before_it() {
    let slow = "slow-disk 1,2 20s; c1: create /x; advance 30s; slow-disk 1,2 1ms; advance 30s";
    let start = "zablab script 2; given established; c1: connect 3 timeout 40s; advance 1s";
    let result = explain_harm(&script_of(&[start, slow]), 1);
    assert!(result["ending"]["from_ms"].as_u64() < Some(2_000), "{result:#}");
    assert!(account_in(&result).contains("disk takes 20 s per fsync"), "{result:#}");
}

/// Returns the harm of a kind from the output of `why --json`.
fn harm_of(parts: &[&str], kind: &str) -> Value {
    let result = why_json(&script_of(parts));
    let harms = result["harms"].as_array().expect("a list");
    harms.iter().find(|it| it["kind"] == kind).unwrap_or_else(|| panic!("{result:#}")).clone()
}

#[test]
fn an_unrelated_outage_neither_restarts_a_harm_nor_inherits_its_departure() {
    let run = [
        "zablab script 2; given servers 4; given observers 4; given established",
        "c1: connect 4; c2: connect 1,2,3 timeout 40s; advance 1s; fill-disk 4; c2: create /x",
        "advance 20s; crash 1,2 for 10s; advance 30s",
    ];
    assert!(harm_of(&run, "cannot-connect")["from_ms"].as_u64() < Some(2_000));
    assert_eq!(harm_of(&run, "no-quorum")["departures"], json!([]));
}

#[test]
fn a_departure_is_not_cited_for_a_client_that_has_recovered_from_it() {
    let run = [
        START,
        "fill-disk 3; c1: create /a bytes 3000; advance 5s; c2: pause for 15s; advance 20s",
    ];
    assert_ne!(harm_of(&run, "halted")["departures"], json!([]));
    assert_eq!(harm_of(&run, "session-expired")["departures"], json!([]));
}

#[test]
fn a_harm_that_explains_another_is_stated_once() {
    let text = script_of(&[START, "fail-disk 3; c1: create /a; advance 9s; crash 1; advance 5s"]);
    let lists_halt = |flags: &[&str]| why_command(&text, flags).1.contains("): S3 halted because");
    assert!(!lists_halt(&[]));
    assert!(lists_halt(&["--details"]));
}

#[test]
fn a_write_that_takes_effect_after_its_error_is_a_harm_until_then() {
    let slow = "slow-disk 1,2 20s; c1: create /x; advance 30s; slow-disk 1,2 1ms; advance 30s";
    let start = "zablab script 2; given established; c1: connect 3 timeout 40s; advance 1s";
    let harm = harm_of(&[start, slow], "applied-despite-error");
    assert!(harm["from_ms"].as_u64() < Some(15_000) && harm["to_ms"].as_u64() > Some(21_000));
}

#[test]
fn a_setting_that_makes_an_outage_much_longer_is_one_of_its_causes() {
    let text = script_of(&[
        "zablab script 2; given sync-limit 15; given established; power-off 3; advance 40s",
    ]);
    assert_eq!(lines_in(&text, &why_json(&text)["causes"]), ["given sync-limit 15", "power-off 3"]);
}

#[test]
fn a_dropped_watch_names_the_lock_that_its_client_still_awaits() {
    let queue = "c2: on-reconnect drop-watches; c1: lock /l; advance 1s; c2: lock /l; advance 1s";
    let release = "reset c2 2; advance 3s; c1: unlock /l; advance 30s";
    let result = explain_harm(&script_of(&[START, queue, release]), 1);
    assert!(ending_text(&result).contains("C2 is still waiting in “lock /l”"), "{result:#}");
}

#[test]
fn the_command_points_to_the_other_harms_and_rejects_one_that_does_not_exist() {
    let text = script_of(RUNS[0].0);
    let (_, output) = why_command(&text, &[]);
    assert!(output.contains("(--harm 2): C1's session expired"), "{output}");
    assert!(!output.contains("heard nothing from C1"), "{output}");
    assert!(why_command(&text, &["--details"]).1.contains("heard nothing from C1"));
    for number in ["0", "3"] {
        let (code, output) = why_command(&text, &["--harm", number]);
        assert_eq!(code, Some(2));
        assert!(output.contains(&format!("there is no harm {number}: this run has 2")), "{output}");
    }
}

/// The actions after a client has connected, and its line.
pub const FATES: &[(&str, &str)] = &[
    ("crash 3; advance 3s", "C1 kept its session."),
    (
        "c1: lock /l; c1: exists /a watch; advance 1s; crash 1; advance 3s",
        "C1 kept its session, ephemeral znodes, watches and locks. Its library set the watches again.",
    ),
    (
        "c1: on-reconnect drop-watches; c1: exists /a watch; advance 1s; crash 1; advance 3s",
        "C1 kept its session. C1's library dropped \
         the watch when its connection ended.",
    ),
    ("pause 3 for 1s; advance 3s", "C1 kept its session."),
    (
        "c1: create /e ephemeral; advance 1s; crash all; advance 20s; start all; advance 5s",
        "C1 kept its session and ephemeral znodes. The session timeout started again when S3 began \
         to serve. Today's Java client would have abandoned the session after 8 s without contact.",
    ),
    // S1 still accepts connections, which the Java client counts as contact.
    (
        "crash 2,3; advance 20s",
        "C1 has no connection, but still has its session. No expiry can be committed during an \
         outage.",
    ),
    (
        "c1: lock /l; advance 1s; isolate c1; advance 12s",
        "C1 lost its session, ephemeral znodes and locks. It does not know that yet. \
         Today's Java client would have abandoned the session after 8 s without contact.",
    ),
    (
        "crash all; wipe all; start all; advance 3s; c2: connect 1; advance 5s",
        "C1 lost its session.",
    ),
];
pub const BEFORE_FATE: &str =
    "zablab script 2; given established; c1: connect 1,2,3 timeout 6s; advance 1s";

#[test]
fn a_line_says_what_became_of_a_client() {
    for (actions, line) in FATES {
        let result = why_json(&script_of(&[BEFORE_FATE, actions]));
        assert_eq!(result["clients"][0], *line, "{actions}");
    }
    for actions in ["crash 2; advance 3s", "crash 3; advance 3s; c1: close; advance 1s"] {
        let result = why_json(&script_of(&[BEFORE_FATE, actions]));
        assert_eq!(result["clients"], Value::Array(Vec::new()), "{actions}");
    }
}

#[test]
fn many_clients_that_fare_alike_share_a_line() {
    let clients: Vec<String> = (2..=7).map(|it| format!("c{it}: connect 1,2")).collect();
    let text = script_of(&[BEFORE_FATE, &clients.join("; "), "advance 1s; crash 3; advance 4s"]);
    let lines = &why_json(&text)["clients"];
    assert_eq!(lines.as_array().map(Vec::len), Some(1), "{lines}");
    assert!(lines[0].as_str().is_some_and(|it| it.ends_with("C2, C3, C4, C5, C6 and C7.")));
}
