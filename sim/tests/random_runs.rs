//! Generates the scripts of random runs. Each module below is one mix of actions.
//!
//! In the lists of actions that a [`Generator`] takes, `;` separates the choices, and `+` joins the
//! lines of one choice. These words are placeholders:
//!
//! | Word | Stands for |
//! | --- | --- |
//! | `A`, `B` | Two servers |
//! | `C` | Any client, drawn again each time |
//! | `X` | A client or proposer, the same in all lines of the choice |
//! | `T` | A duration |
//!
//! Some tests name the seeds of rare runs, so keep the order in which numbers are drawn.

pub mod free_play;
pub mod harms;
pub mod lost_writes;
pub mod moments;
pub mod paxos;
pub mod playback;

use std::ops::Range;

use zablab_core::prng::Prng;

const FAULT_DURATIONS: &[&str] = &["250ms", "400ms", "1s", "3s", "11s"];

/// Returns the seeds of a sweep. `PREFIX_SEED` selects one run instead of the usual ones, and
/// `PREFIX_RUNS` another number of them.
pub fn seeds(prefix: &str, usual: Range<u64>) -> Range<u64> {
    match (setting(prefix, "SEED"), setting(prefix, "RUNS")) {
        (None, None) => usual,
        (first, count) => first.unwrap_or(0)..first.unwrap_or(0) + count.unwrap_or(1),
    }
}

#[allow(clippy::disallowed_methods, reason = "the variables only select the runs")]
pub fn setting(prefix: &str, name: &str) -> Option<u64> {
    std::env::var(format!("{prefix}_{name}")).ok().map(|it| it.parse().expect("a number"))
}

/// A script that is being generated.
struct Generator {
    random: Prng,
    text: String,
    servers: u64,
    /// What precedes a server's number in its name.
    server_prefix: &'static str,
    clients: &'static [&'static str],
}

impl Generator {
    /// Begins a run of Zab with one of these numbers of servers.
    fn zab(seed: u64, sizes: &[u64], clients: &'static [&'static str]) -> Generator {
        let mut random = Prng::new(seed);
        let servers = random.pick(sizes);
        let names = clients.join(" ");
        let text = format!("zablab script 2\ngiven servers {servers}\ngiven clients {names}\n");
        Generator { random, text, servers, server_prefix: "", clients }
    }

    /// Begins a run of Paxos with three acceptors, two proposers and a learner.
    fn paxos(seed: u64) -> Generator {
        let text = "zablab script 2\ngiven paxos acceptors 3\ngiven paxos proposers 2\n\
                    given paxos learners 1\n";
        Generator {
            random: Prng::new(seed),
            text: text.to_owned(),
            servers: 3,
            server_prefix: "A",
            clients: &["P1", "P2"],
        }
    }

    /// Appends lines as they are.
    fn push(&mut self, lines: &str) {
        if !lines.is_empty() {
            self.text += lines.trim_end();
            self.text.push('\n');
        }
    }

    /// Appends one of these texts, after a prefix.
    fn push_any(&mut self, prefix: &str, choices: &[&str]) {
        let choice = self.random.pick(choices);
        self.push(&format!("{prefix}{choice}"));
    }

    /// Appends one choice from a list of actions.
    fn act(&mut self, actions: &str) {
        let action = self.random.pick(&actions.split("; ").collect::<Vec<_>>());
        // The highest id usually leads.
        let a = self.random.below(self.servers + 1).min(self.servers - 1);
        let b = (a + 1 + self.random.below(self.servers - 1)) % self.servers;
        let mut pair = None;

        for word in action.replace(" + ", "\n").split_inclusive(|it: char| !it.is_alphabetic()) {
            let name = word.trim_end_matches(|it: char| !it.is_alphabetic());
            let value = match name {
                "A" => self.server(a),
                "B" => self.server(b),
                "C" => self.random.pick(self.clients).to_owned(),
                "X" => pair.get_or_insert_with(|| self.two_clients())[0].to_owned(),
                "T" => self.random.pick(FAULT_DURATIONS).to_owned(),
                _ => name.to_owned(),
            };
            self.text += &value;
            self.text += &word[name.len()..];
        }
        self.text.push('\n');
    }

    fn server(&self, index: u64) -> String {
        format!("{}{}", self.server_prefix, index + 1)
    }

    fn two_clients(&mut self) -> [&'static str; 2] {
        let count = self.clients.len();
        let first = self.random.index(count);
        let second = (first + 1 + self.random.index(count - 1)) % count;
        [self.clients[first], self.clients[second]]
    }
}
