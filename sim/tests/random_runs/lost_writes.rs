//! Generates runs in which every write creates a znode of its own, so that a server's tree shows
//! which writes the server has.

use zablab_core::prng::Prng;

const SETTINGS: &[&str] = &[
    "",
    "",
    "given commit-log-count 2\n",
    "given commit-log-count 2\ngiven snap-count 4\n",
    "given snap-count 4\n",
    "given observers 1\n",
];

/// `A` and `B` stand for two servers, `C` for a client, `W` for a write and `T` for a duration. `+`
/// joins actions. Many of them break the fault model, so that writes get lost and epochs reused.
const ACTIONS: &str = "W; W + W; W + W + W + W; crash A; crash A; start all; start all; \
    force-election; isolate A + W + W; isolate A + W + run for 11s + heal; \
    partition A,B from all + W; heal; heal; pause A for T; slow-disk A 300ms + W; \
    W + run for 3ms + crash A; crash A + wipe A + start A; crash A + wipe A + start A; \
    crash A + W + run for 1s + crash all + wipe B + start A,B + run for 2s; \
    crash all + wipe A,B + start A,B + run for 1s + C: connect all timeout 6s + run for 1s + W; \
    backup-disk A + W + run for 1s + crash A + restore-disk A + start A; \
    C: connect all timeout 6s; C: connect all timeout 6s; C: crash; C: close; isolate C for T";

const DURATIONS: &[&str] = &["5ms", "210ms", "230ms", "400ms", "1s", "1s", "3s", "9s"];

pub fn script(seed: u64) -> String {
    let mut random = Prng::new(seed);
    let servers = random.pick(&[3, 3, 3, 5]);
    let mut text = format!(
        "zablab script 2\ngiven servers {servers}\ngiven clients c1 c2\n{}start all\n\
         run for 500ms\nc1: connect all timeout 6s\nc2: connect all\nrun for 200ms\n",
        random.pick(SETTINGS)
    );

    let mut writes = 0;
    if seed.is_multiple_of(10) {
        // More transactions than a frame lists, and than the simulator keeps records of.
        text += "c1: create /n- sequential times 60\nrun for 1s\n";
    }
    for _ in 0..16 {
        let a = 1 + random.below(servers);
        let b = 1 + (a + random.below(servers - 1)) % servers;
        let others: Vec<String> =
            (1..=servers).filter(|sid| ![a, b].contains(sid)).map(|it| it.to_string()).collect();
        let client = random.pick(&["c1", "c2"]);

        for action in random.pick(&ACTIONS.split("; ").collect::<Vec<_>>()).split(" + ") {
            if action == "W" {
                writes += 1;
                text += &format!("{}: create /w{writes}\n", random.pick(&["c1", "c2"]));
                continue;
            }
            text += &action
                .replace("from all", &format!("from {}", others.join(",")))
                .replace('A', &a.to_string())
                .replace('B', &b.to_string())
                .replace('C', client)
                .replace('T', random.pick(DURATIONS));
            text += "\n";
        }
        text += &format!("run for {}\n", random.pick(DURATIONS));
    }
    text
}
