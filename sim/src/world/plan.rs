//! Faults that are scheduled in advance: random faults, and the repairs of temporary faults.

use zablab_core::prng::Prng;
use zablab_core::process::Process;
use zablab_core::types::{Mono, ServerId};

use super::World;
use crate::agenda::{Auto, Entry, Rank};
use crate::client::Client;
use crate::fault::{Fault, Keep};
use crate::names::{ClientId, Host};

/// The scheduled faults, ordered by due time.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Plan {
    faults: Vec<Planned>,
    pub(super) entry: Option<Entry>,
}

#[derive(Clone, Copy, Debug, Hash)]
struct Planned {
    due: Mono,
    /// The start time of the temporary fault that this entry injects or repairs.
    begins: Mono,
    fault: Fault,
}

impl Plan {
    fn add(&mut self, begins: Mono, due: Mono, fault: Fault) {
        let place = self.faults.partition_point(|planned| planned.due <= due);
        self.faults.insert(place, Planned { due, begins, fault });
    }

    /// Returns true if a scheduled fault still affects this server at time `at`.
    fn has(&self, server: ServerId, at: Mono) -> bool {
        self.faults.iter().any(|planned| {
            let host = match planned.fault {
                Fault::Start { server } => Host::Server(server),
                Fault::Resume { host } | Fault::Heal { a: host, .. } => host,
                _ => return false,
            };
            host == Host::Server(server) && planned.due >= at
        })
    }
}

impl World {
    /// Returns true if a random fault is scheduled but has not started.
    pub fn awaits_trouble(&self) -> bool {
        self.plan.faults.iter().any(|planned| planned.begins > self.now)
    }

    /// Schedules `times` random faults, replacing those that have not started. Each temporarily
    /// crashes, pauses or isolates a currently running server.
    pub(super) fn plan_trouble(&mut self, seed: u64, every_us: u64, times: u32) {
        let now = self.now;
        self.plan.faults.retain(|planned| planned.begins <= now);
        let mut prng = Prng::new(seed);
        // A random duration between 0.5 and 1.5 times the mean.
        let a_while = |prng: &mut Prng| every_us / 2 + 1 + prng.below(every_us + 1);
        let mut begins = now;
        for _ in 0..times {
            begins.0 += a_while(&mut prng);
            let ends = Mono(begins.0 + a_while(&mut prng));
            let free =
                self.nodes().filter(|(sid, node)| node.is_up() && !self.plan.has(*sid, begins));
            let free: Vec<ServerId> = free.map(|(sid, _)| sid).collect();
            if free.is_empty() {
                continue;
            }
            let server = free[prng.below(free.len() as u64) as usize];
            let host = Host::Server(server);
            let mut lasts = |fault, mending| {
                self.plan.add(begins, begins, fault);
                self.plan.add(begins, ends, mending);
            };
            match prng.below(3) {
                0 => lasts(Fault::Pause { host }, Fault::Resume { host }),
                1 if self.nodes.len() > 1 => {
                    for other in self.nodes.keys().filter(|other| **other != server) {
                        let (a, b) = (host, Host::Server(*other));
                        lasts(Fault::Cut { a, b }, Fault::Heal { a, b });
                    }
                }
                _ => lasts(Fault::Crash { server, keep: Keep::NOTHING }, Fault::Start { server }),
            }
        }
        self.schedule_plan();
    }

    /// Pauses a client until its session has expired. That takes the timeout plus two ticks: one
    /// for the last touch to reach the leader, and one for rounding up the expiry.
    pub(super) fn oversleep(&mut self, client: ClientId) {
        let Some(session) = self.clients.get(&client).and_then(Client::session) else { return };
        let timeout_ms = u64::from(session.view().timeout_ms);
        let wakes = self.now.plus_ms(timeout_ms + 2 * u64::from(self.given.timing.tick_time_ms));
        let host = Host::Client(client);
        self.sleep(host, true);
        self.plan.add(self.now, wakes, Fault::Resume { host });
        self.schedule_plan();
    }

    /// Injects the earliest scheduled fault.
    pub(super) fn follow_plan(&mut self) {
        let Planned { fault, .. } = self.plan.faults.remove(0);
        self.schedule_plan();
        // Skip the fault if a manual action has already made it redundant.
        let is_up = |server| self.node(server).is_some_and(|node| node.is_up());
        let changes_something = match fault {
            Fault::Crash { server, .. } | Fault::Pause { host: Host::Server(server) } => {
                is_up(server)
            }
            Fault::Start { server } => !is_up(server),
            Fault::Resume { host } => self.net.is_asleep(host),
            Fault::Heal { a, b } => self.net.is_cut(a, b) || self.net.is_cut(b, a),
            _ => true,
        };
        if changes_something {
            self.inject(fault);
        }
    }

    fn schedule_plan(&mut self) {
        let nobody = Host::Server(ServerId(-1));
        let entry = self.plan.faults.first().map(|planned| Entry {
            due: planned.due,
            rank: Rank::Timer,
            from: nobody,
            to: nobody,
            what: Auto::Planned,
        });
        self.agenda.replace(&mut self.plan.entry, entry);
    }
}
