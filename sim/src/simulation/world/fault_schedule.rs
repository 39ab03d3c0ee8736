//! Faults that are scheduled in advance: random faults, and the repairs of temporary faults.

use zablab_core::prng::Prng;
use zablab_core::process::Process;
use zablab_core::types::{MonoTime, ServerId};

use super::World;
use crate::simulation::client::Client;
use crate::simulation::event_queue::{Priority, QueueEntry, ScheduledStep};
use crate::simulation::fault::{CrashOutcome, Fault, FaultEffect};
use crate::simulation::ids::{ClientId, Host};

/// The scheduled faults, ordered by due time.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct FaultSchedule {
    faults: Vec<ScheduledFault>,
    /// The effects of the active faults that have a duration, with their end times.
    pub(super) temporary: Vec<(FaultEffect, MonoTime)>,
    pub(super) entry: Option<QueueEntry>,
}

#[derive(Clone, Copy, Debug, Hash)]
struct ScheduledFault {
    due: MonoTime,
    /// The start time of the temporary fault that this entry injects or repairs.
    begins: MonoTime,
    fault: Fault,
}

impl FaultSchedule {
    fn add(&mut self, begins: MonoTime, due: MonoTime, fault: Fault) {
        let place = self.faults.partition_point(|planned| planned.due <= due);
        self.faults.insert(place, ScheduledFault { due, begins, fault });
    }

    fn next_due(&self) -> Option<MonoTime> {
        let ends = self.temporary.iter().map(|(_, end)| *end);
        ends.chain(self.faults.first().map(|planned| planned.due)).min()
    }

    /// Returns true if a scheduled fault still affects this server at time `at`.
    fn affects(&self, server: ServerId, at: MonoTime) -> bool {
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
    pub fn has_pending_chaos(&self) -> bool {
        self.fault_schedule.faults.iter().any(|planned| planned.begins > self.now)
    }

    /// Schedules `times` random faults, replacing those that have not started. Each temporarily
    /// crashes, pauses or isolates a currently running server.
    pub(super) fn schedule_chaos(&mut self, seed: u64, every_us: u64, times: u32) {
        let now = self.now;
        self.fault_schedule.faults.retain(|planned| planned.begins <= now);

        let mut prng = Prng::new(seed);
        // A random duration between 0.5 and 1.5 times the mean.
        let random_duration = |prng: &mut Prng| every_us / 2 + 1 + prng.below(every_us + 1);
        let mut begins = now;
        for _ in 0..times {
            begins.0 += random_duration(&mut prng);
            let ends = MonoTime(begins.0 + random_duration(&mut prng));

            let free = self
                .nodes()
                .filter(|(sid, node)| node.is_up() && !self.fault_schedule.affects(*sid, begins));
            let free: Vec<ServerId> = free.map(|(sid, _)| sid).collect();
            if free.is_empty() {
                continue;
            }

            let server = free[prng.below(free.len() as u64) as usize];
            let host = Host::Server(server);
            let mut lasts = |fault, repair| {
                self.fault_schedule.add(begins, begins, fault);
                self.fault_schedule.add(begins, ends, repair);
            };
            match prng.below(3) {
                0 => lasts(Fault::Pause { host }, Fault::Resume { host }),
                1 if self.nodes.len() > 1 => {
                    for other in self.nodes.keys().filter(|other| **other != server) {
                        let peer = Host::Server(*other);
                        lasts(
                            Fault::Partition { a: host, b: peer },
                            Fault::Heal { a: host, b: peer },
                        );
                    }
                }
                _ => lasts(
                    Fault::Crash { server, keep: CrashOutcome::NOTHING },
                    Fault::Start { server },
                ),
            }
        }
        self.queue_next_fault();
    }

    /// Pauses a client until its session has expired. That takes the timeout plus two ticks: one
    /// for the last touch to reach the leader, and one for rounding up the expiry.
    pub(super) fn pause_until_expired(&mut self, client: ClientId) {
        let Some(session) = self.clients.get(&client).and_then(Client::session) else { return };
        let timeout_ms = u64::from(session.view().timeout_ms);
        let wakes = self.now.plus_ms(timeout_ms + 2 * u64::from(self.config.timing.tick_time_ms));
        let host = Host::Client(client);
        self.set_paused(host, true);
        self.fault_schedule.add(self.now, wakes, Fault::Resume { host });
        self.queue_next_fault();
    }

    /// Injects the earliest scheduled fault.
    pub(super) fn inject_scheduled_fault(&mut self) {
        let Some(due) = self.next_fault_due() else { return };
        if self.fault_schedule.faults.first().is_none_or(|planned| planned.due > due) {
            return self.repair_temporary_faults(due);
        }

        let ScheduledFault { fault, .. } = self.fault_schedule.faults.remove(0);
        self.queue_next_fault();

        // Skip the fault if a manual action has already made it redundant.
        let is_up = |server| self.node(server).is_some_and(|node| node.is_up());
        let changes_something = match fault {
            Fault::Crash { server, .. } | Fault::Pause { host: Host::Server(server) } => {
                is_up(server)
            }
            Fault::Start { server } => !is_up(server),
            Fault::Resume { host } => self.net.is_paused(host),
            Fault::Heal { a, b } => {
                self.net.is_link_blocked(a, b) || self.net.is_link_blocked(b, a)
            }
            _ => true,
        };
        if changes_something {
            self.inject(fault);
        }
    }

    fn next_fault_due(&self) -> Option<MonoTime> {
        self.fault_schedule.next_due().into_iter().chain(self.lasting_faults.next_end()).min()
    }

    pub(super) fn queue_next_fault(&mut self) {
        let no_host = Host::Server(ServerId(-1));
        let entry = self.next_fault_due().map(|due| QueueEntry {
            due,
            rank: Priority::Timer,
            from: no_host,
            to: no_host,
            what: ScheduledStep::Planned,
        });
        self.event_queue.replace(&mut self.fault_schedule.entry, entry);
    }
}
