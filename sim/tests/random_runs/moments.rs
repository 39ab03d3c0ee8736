//! Runs with one request and one fault, which a sweep moves through that request.

use super::Generator;

const SETTINGS: &[&str] = &[
    "",
    "given servers 5",
    "given jitter 8ms",
    "given servers 4\ngiven observers 1",
    "given fsync-time 40ms\ngiven fsync-jitter 30ms",
    "given fsync-time 80ms\ngiven bug M32",
];
const REQUESTS: &[&str] = &["create /a", "create /a ephemeral", "set /b \"new\"", "delete /b"];
const FAULTS: &str = "crash A; crash A for 100ms; power-off A; power-off all + start 1..3; \
    pause A for 12s; isolate A + advance 15s + heal; crash all + wipe 1..3 + start 1..3; \
    crash A + advance 3s + c2: connect 1,2 + advance 2s + c2: exists /a; crash 2,3; fail-disk A; \
    drop 3->1 COMMIT; force-election; isolate c1 for 20s; c1: crash";
const PAXOS_FAULTS: &str = "crash P1; isolate P1; crash all + start all; crash A,P1";

/// Returns a script up to its request, and the rest from its fault on. Every tenth is one of Paxos.
pub fn script(seed: u64) -> (String, String) {
    if seed.is_multiple_of(10) {
        let mut run = Generator::paxos(seed);
        run.push(&format!("given seed {seed}\ngiven jitter 8ms\nP1: propose \"x\""));
        let before = std::mem::take(&mut run.text);
        run.act(PAXOS_FAULTS);
        return (before, run.text + "advance 1s\nP2: propose \"y\"\n");
    }

    let mut run = Generator::zab(seed, &[3], &["c1", "c2"]);
    run.push_any(&format!("given seed {seed}\n"), SETTINGS);
    run.push_any(
        "given established\nc1: connect ",
        &["1,2 timeout 8s", "2,3 timeout 8s", "3,1 timeout 8s"],
    );
    let wait_ms = 1000 + run.random.below(1000);
    run.push(&format!("c1: create /b \"old\"\nadvance {wait_ms}ms"));
    run.push_any("c1: ", REQUESTS);

    let before = std::mem::take(&mut run.text);
    run.act(FAULTS);
    (before, run.text)
}
