//! Joins servers whose histories have parted, with the real server's defaults.
//!
//! Server 1 has one history, and the others have another. The generator knows who wrote what, so
//! the test needs no definition of the servers' own. `--nocapture` prints the outcomes' shares.

use std::collections::{BTreeMap, BTreeSet};

use zablab_core::endpoint::Endpoint;
use zablab_core::prng::Prng;
use zablab_core::trace::Role;
use zablab_core::types::ServerId;
use zablab_sim::simulation::world::World;
use zablab_sim::{runs, script};

use crate::sweep;

/// The number of runs of each kind.
const SEEDS: u64 = 250;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Kind {
    Standalone,
    SoleVoters,
    WipedMajority,
    PartialRestore,
}

/// The znodes of one history, with their data.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
struct History {
    znodes: BTreeMap<String, String>,
    /// The kinds of write since the histories parted.
    writes: BTreeSet<&'static str>,
}

struct Generator {
    random: Prng,
    text: String,
    clients: u32,
    values: u32,
}

impl Generator {
    fn line(&mut self, line: &str) {
        self.text += &format!("{line}\n");
    }

    /// Returns a valid write as a script has it. No two writes have the same value.
    fn next_write(&mut self, history: &mut History) -> String {
        let path = ["/a", "/b", "/c", "/a/x", "/a/y"][self.random.below(5) as usize];
        let path = if path.len() > 2 && !history.znodes.contains_key("/a") { "/a" } else { path };
        let is_leaf = path != "/a" || !history.znodes.keys().any(|it| it.starts_with("/a/"));
        let exists = history.znodes.contains_key(path);
        if exists && is_leaf && self.random.below(2) == 0 {
            history.znodes.remove(path);
            history.writes.insert("delete");
            return format!("delete {path}");
        }

        self.values += 1;
        let verb = if exists { "set" } else { "create" };
        history.znodes.insert(path.into(), format!("v{}", self.values));
        history.writes.insert(verb);
        format!("{verb} {path} \"v{}\"", self.values)
    }

    /// Gives `server` up to four writes of epoch 0. Given transactions all have the same time, so
    /// the log ends before one that another server has `taken`, which would look like a copy.
    fn give_log(&mut self, server: u32, history: &mut History, taken: &mut BTreeSet<String>) {
        for counter in 1..=self.random.below(5) {
            let mut next = history.clone();
            let txn = format!("(0,{counter}) {}", self.next_write(&mut next));
            let without_value = txn.split('"').next().unwrap_or_default();
            if !taken.insert(without_value.into()) {
                return;
            }
            self.line(&format!("given log {server}: {txn}"));
            *history = next;
        }
    }

    /// Opens a session on `server`, and makes up to five writes.
    fn write_through(&mut self, server: u32, history: &mut History) {
        self.clients += 1;
        let client = format!("c{}", self.clients);
        self.line(&format!("run until serving({server}) within 60s\n{client}: connect {server}"));
        self.line(&format!("run until state({client}) == CONNECTED within 10s"));
        for count in 1..=self.random.below(6) {
            let write = self.next_write(history);
            self.line(&format!("{client}: {write}"));
            self.line(&format!("run until successes({client}) == {count} within 10s"));
        }
        self.line(&format!("{client}: close\nrun for 3s"));
    }

    /// Writes the script up to the moment at which all servers are down and list each other.
    fn part_histories(&mut self, kind: Kind) -> [History; 3] {
        let mut histories: [History; 3] = Default::default();
        match kind {
            Kind::Standalone => {
                let mut taken = BTreeSet::new();
                for (server, history) in (1..).zip(&mut histories) {
                    self.give_log(server, history, &mut taken);
                }
            }
            Kind::SoleVoters => {
                for (server, history) in (1..).zip(&mut histories) {
                    self.line(&format!("zoo-cfg {server} names {server}\nstart {server}"));
                    self.write_through(server, history);
                    self.line(&format!("crash {server}\nzoo-cfg {server} names 1,2,3"));
                }
            }
            Kind::WipedMajority | Kind::PartialRestore => {
                let [survivor, second, third] = &mut histories;
                self.line("start all");
                if kind == Kind::PartialRestore {
                    self.write_through(1, survivor);
                    self.line("backup-disk 2,3");
                    survivor.writes.clear();
                    *second = survivor.clone();
                }
                self.write_through(1, survivor);
                let loss = if kind == Kind::WipedMajority { "wipe" } else { "restore-disk" };
                self.line(&format!("crash all\n{loss} 2,3\nstart 2,3"));
                self.write_through(2, second);
                self.line("crash 2,3");
                *third = second.clone();
            }
        }
        histories
    }

    /// Starts the servers in a random order, and opens a session on any of them.
    fn join(&mut self) {
        let mut servers = vec![1, 2, 3];
        while !servers.is_empty() {
            let server = servers.remove(self.random.below(servers.len() as u64) as usize);
            let pause = [0, 100, 5000][self.random.below(3) as usize];
            self.line(&format!("start {server}\nadvance {pause}ms"));
        }
        self.line("run for 60s\nlast: connect 1,2,3\nrun for 5s");
    }
}

fn znodes(server: &Endpoint) -> BTreeMap<String, String> {
    let own = server.database().tree.walk().filter(|(path, _)| path.len() > 1 && path.len() < 5);
    let text = |data: Option<&[u8]>| String::from_utf8_lossy(data.unwrap_or_default()).into_owned();
    own.map(|(path, znode)| (path.to_string(), text(znode.data.as_deref()))).collect()
}

fn server(world: &World, sid: i64) -> Option<&Endpoint> {
    world.node(ServerId(sid))?.process()
}

/// Plays one seed, and returns the worst outcome of its servers.
fn outcome(kind: Kind, seed: u64) -> String {
    let text = format!("zablab script 2\ngiven defaults zablab\ngiven seed {seed}\n");
    let mut generator = Generator { random: Prng::new(seed), text, clients: 0, values: 0 };
    let histories = generator.part_histories(kind);
    generator.join();
    let text = generator.text;

    let run = runs::play_leniently(&script::parse(&text).expect("it parses")).expect("it runs");
    let is_violation = |(_, it): &(u32, script::Failure)| matches!(it, script::Failure::Broken(_));
    assert!(run.failures.iter().all(is_violation), "{:?} in\n{text}", run.failures);
    let world = run.played.timeline.world();

    let serving =
        Vec::from_iter((1..=3).filter_map(|it| server(world, it)).filter(|it| it.is_serving()));
    let has_leader = serving.iter().any(|it| it.role() == Role::Leading);
    assert!(serving.is_empty() || has_leader, "{text}");
    for pair in serving.windows(2) {
        let [first, second] = [pair[0], pair[1]].map(Endpoint::database);
        assert_eq!(znodes(pair[0]), znodes(pair[1]), "{text}");
        assert_eq!(first.tree.digest(), second.tree.digest(), "{text}");
    }

    let mut outcome = "nothing is lost, and no server stops".to_owned();
    for (sid, own) in (1..).zip(&histories) {
        let Some(now) = server(world, sid).map(znodes) else {
            assert!(!own.writes.is_empty(), "server {sid} has nothing to lose in\n{text}");
            outcome = "nothing is lost, and a server stops".to_owned();
            continue;
        };
        if own.writes.is_empty() || now == own.znodes {
            continue;
        }

        if own.znodes.is_empty() && matches!(kind, Kind::Standalone | Kind::SoleVoters) {
            continue;
        }
        // Only a later write to the same znode, or a deletion beside it, can hide the loss.
        let winner = histories.iter().find(|it| it.znodes == now).expect("no trees are mixed");
        let hides = winner.writes.contains("set") || winner.writes.contains("delete");
        assert!(hides && kind != Kind::Standalone, "server {sid} has lost a write in\n{text}");
        return "a write is discarded".to_owned();
    }
    outcome
}

#[test]
fn no_two_servers_serve_different_trees_and_only_one_with_own_writes_stops() {
    for kind in [Kind::Standalone, Kind::SoleVoters, Kind::WipedMajority, Kind::PartialRestore] {
        let mut counts = BTreeMap::<String, u32>::new();
        for index in sweep::few_seeds(SEEDS) {
            *counts.entry(outcome(kind, index + 1)).or_default() += 1;
        }
        println!("{kind:?}: {counts:?}");
        assert!(counts.len() >= 2 || sweep::is_short(), "{kind:?} has only one outcome");
    }
}
