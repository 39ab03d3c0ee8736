//! Runs that `harms::oracle` can read: equal votes, no one-way faults, one data znode and one lock.

use zablab_core::prng::Prng;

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
pub fn script(seed: u64) -> (usize, String) {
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
