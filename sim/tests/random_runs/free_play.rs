//! A user who tries faults, requests and recipes at random.

use zablab_core::injected_bugs::Bugs;
use zablab_sim::script::actions::FORMS;

use super::{Generator, paxos};

const SETTINGS: &[&str] = &[
    "",
    "",
    "given observers 1\n",
    "given commit-log-count 2\n",
    "given snap-count 4\n",
    "given log all: (1,1)\ngiven log 2: (1,2)\n",
    "given site a: 1,2\ngiven site b: 3\n",
];

const RECONFIG: &str = "given reconfig on\ngiven skip-acl on\n";

const FAULTS: &str = "crash A; crash A for T; crash A for T; power-off A for T; start A; \
    start all; pause A for T; pause A; resume A; isolate A; isolate A for T; isolate A,B for T; \
    partition A from B; partition A->B; heal A from B; heal A->B; heal; heal; reset A B; \
    force-election; delay A->B 300ms; jitter A->B 50ms; packet-loss A->B 30; hold A->B COMMIT; \
    hold A->B ACK; hold A->B FOLLOWERINFO; hold A->B NOTIFICATION; drop A->B PROPOSAL; release; \
    slow-disk A T; slow-disk A 1ms; fail-disk A; fill-disk A; free-disk A; backup-disk A; \
    jump-clock A T; drift-clock A 500; isolate C for T; pause-until-expired C; \
    chaos seed A every 1s times 2; stop-chaos; wipe A; restore-disk A; \
    flip-byte A current-epoch; flip-byte A record (1,2); lose-sectors A 1; \
    block-port A quorum for T; block-port A election for T";

const OPERATIONS: &str = "C: set /a \"A\"; C: set /a \"B\" times 3; C: get /a watch; C: get /a; \
    C: sync /a; C: create /a/e ephemeral; C: delete /a/e; C: get /a/e; C: exists /a/e watch; \
    C: children /a watch; C: lock /l; C: lock /l for T; C: lock /l within T; C: unlock /l; \
    C: herd-lock /h try; C: run-for-master /m; C: resign /m; C: put /q \"A\"; C: take /q; \
    C: follow /a/e; C: disconnect; C: connect A,B timeout 4s; C: close; C: crash";

pub(super) const WAITS: &[&str] = &["5ms", "15ms", "40ms", "250ms", "400ms", "1s", "3s", "11s"];

/// What an operator can get wrong, and the faults that [`FAULTS`] lacks.
const MISTAKES: &str = "crash A + wipe A + start A; crash all + wipe A,B + start A,B; \
    crash A + C: create /wA + advance 1s + crash all + wipe B + start A,B + advance 2s + \
    start all; \
    backup-disk A,B + C: create /bB + advance 1s + crash all + restore-disk A,B + start A,B; \
    crash all + wipe all + start all; crash A + myid A is B + start A; \
    crash A + myid A is A + start A; crash A + zoo-cfg A names A + start A + C: connect A; \
    crash A + zoo-cfg A names A,B + start A; crash A + zoo-cfg A names all + start A; \
    crash A + flip-byte A record (1,3) + start A; crash A + flip-byte A snapshot (0,0) + start A; \
    crash A + flip-byte A accepted-epoch at 0 + start A; crash A + lose-sectors A 1 + start A; \
    fill-disk A,B + C: set /a \"A\"; hold-reads A; duplicate-all A->B; crash A + start all; \
    start all; start all; force-election";

const UNUSUAL_SETTINGS: &[&str] = &[
    "",
    "",
    "given accepted-epoch 1: 7\n",
    "given group all: 1\ngiven weight 3: 3\n",
    "given group 1: 1\ngiven group 2,3: 2\n",
    "given autocreate off\n",
    "given tick 200ms\ngiven init-limit 2\n",
];

const SLOW_SETTINGS: &[&str] = &[
    "",
    "given data-size 100MB\ngiven link-speed 200Mbit/s\n",
    "given data-size 1250MB\ngiven disk-speed 1GB/s\ngiven tick 500ms\n",
];

const SLOW_FAULTS: &str = "firewall A->B; firewall B->A for T; firewall C->A for T; \
    stall-requests A; stall-requests A for T; resume-requests A; crash A + wipe A + start A; \
    crash A for T; pause A for T; isolate A for T; force-election; heal";

/// Held messages, and disks and links that take a little less or more than syncLimit.
const LATE_FAULTS: &str = "hold A->B PROPOSAL; hold B->A ACK; hold A->B PING; hold B->A PING; \
    hold A->1 PROPOSAL + hold A->2 PROPOSAL + C: set /a \"H\"; slow-disk A,B 8s; slow-disk 1,2 60s; \
    slow-disk B 10500ms; slow-disk A 30s; slow-disk all 1ms; delay A->B 6s + delay B->A 6s; \
    delay A->B 9500ms; delay B->A 10s; delay A->B 20s; delay A->B 3s; crash B; crash B; start all; \
    release; heal";

/// The faults that clients suffer from most, and those that the other lists lack.
const CLIENT_FAULTS: &str = "C: pause; C: pause for T; C: resume; isolate C; partition C from A; \
    reset C A; pause A for 11s; pause A,B for T; crash A,B for T; power-off A; \
    stall-requests A for 11s; C: lock /l + advance 1s + C: pause; \
    C: set /a \"C\" + advance 25ms + crash A for T; C: set /a \"D\" + advance 35ms + reset C A; \
    delay A->B 3s + C: set /a \"E\"; C: connect A; block-port A quorum; unblock-port A quorum; \
    forge 1->2 vote 1 (9,9) round 1 tag 1 challenge 1";

/// These fail unless a certain message or write is pending, or only let time pass.
const ACTIONS_OUTSIDE_RANDOM_RUNS: [&str; 4] = ["deliver", "duplicate", "torn-write", "wait"];

pub fn script(seed: u64) -> String {
    generate(seed, SETTINGS, FAULTS, "")
}

/// Like [`script`], but with large snapshots, firewall rules and stuck leaders.
pub fn slow_script(seed: u64) -> String {
    generate(seed, SLOW_SETTINGS, SLOW_FAULTS, "")
}

/// Like [`script`], but with followers that are connected and answer late or never.
pub fn late_script(seed: u64) -> String {
    generate(seed, SETTINGS, LATE_FAULTS, "") + "run for 12s\n"
}

/// Mixes all kinds of fault, so that a run has several harms. Every tenth run is one of Paxos.
pub fn mixed_script(seed: u64) -> String {
    if seed % 10 == 9 {
        return paxos::faulty_script(seed);
    }
    let settings = [SETTINGS, SETTINGS, SLOW_SETTINGS, UNUSUAL_SETTINGS].concat();
    let tolerated = format!("{FAULTS}; {SLOW_FAULTS}; {CLIENT_FAULTS}; {CLIENT_FAULTS}");
    let faults =
        if seed.is_multiple_of(3) { format!("{tolerated}; {MISTAKES}") } else { tolerated };
    generate(seed, &settings, &faults, "") + "run for 4s\n"
}

/// Like [`script`], but with an operator's mistakes, a known bug, or both.
pub fn bad_script(seed: u64) -> String {
    let bugs: Vec<&str> = Bugs::ALL.names().collect();
    let bug = format!("given bug {}\n", bugs[(seed / 3) as usize % bugs.len()]);
    let mixed = format!("{MISTAKES}; {MISTAKES}; {FAULTS}");
    match seed % 3 {
        0 => generate(seed, UNUSUAL_SETTINGS, &mixed, ""),
        1 => generate(seed, SETTINGS, FAULTS, &bug),
        _ => generate(seed, SETTINGS, &mixed, &bug),
    }
}

fn generate(seed: u64, settings: &[&str], faults: &str, bug: &str) -> String {
    let mut run = Generator::zab(seed, &[3, 3, 3, 4, 5], &["c1", "c2"]);
    let mode = match seed % 5 {
        2 => "given read-only-mode on\n",
        3 => RECONFIG,
        _ => "",
    };
    run.push_any(&format!("{bug}{mode}"), settings);
    run.push(
        "start all\nrun for 500ms\nc1: connect 1,2,3 timeout 6s\nc2: connect 3,2,1\n\
         c1: multi { create /a \"0\"; create /l; create /q }\nrun for 200ms",
    );

    for turn in 0..14 {
        if mode == RECONFIG && turn % 5 == 2 {
            run.push_any("c2: reconfig members ", &["1,2", "2,3", "1,2,3"]);
        }
        let actions = run.random.pick(&[faults, OPERATIONS]);
        run.act(actions);
        run.push_any("run for ", WAITS);
    }
    run.text
}

#[test]
fn the_mixed_runs_have_every_kind_of_fault() {
    let scripts: String = (0..500).map(mixed_script).collect();
    let words: Vec<&str> = scripts.lines().filter_map(|line| line.split(' ').next()).collect();
    for form in FORMS.iter().filter(|it| !ACTIONS_OUTSIDE_RANDOM_RUNS.contains(&it.word)) {
        assert!(words.contains(&form.word), "no random run has `{}`", form.word);
    }
}
