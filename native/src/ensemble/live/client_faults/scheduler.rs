//! Decides when the requests of a run of `zablab explore` proceed, so that it can be repeated.
//!
//! The scheduler only makes requests wait, and a connection has at most one request here. A slow
//! network could therefore produce each of its orders.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;
use std::time::Duration;

use tokio::sync::mpsc;
use tokio::time::{Instant, sleep_until};

use super::activity::{self, SAMPLE_INTERVAL};
use super::log::{Link, LogEntry, RequestId};
use super::order::Order;
use super::state::SchedulerEvent;
use super::{containers, firing};
use crate::ensemble::live::Live;
use crate::server::attach::filter::Arrival;
use crate::server::attach::session::SessionName;

/// All requests that can be sent have arrived once this many samples in a row find no busy thread.
const SETTLED_SAMPLES: u32 = 2;
const SETTLE_INTERVAL: Duration = Duration::from_millis(3);
/// The longest wait for that, because some programs always have a busy thread.
const SETTLE_TIME_MAX: Duration = Duration::from_millis(250);
/// The same in a run whose timing should stay natural.
const NAMING_TIME_MAX: Duration = Duration::from_millis(50);
/// The total of these waits after which requests pass freely, so that a test meets its deadlines.
/// It also limits the wait for the next session of an order.
const WAIT_MAX: Duration = Duration::from_secs(3);

/// Starts the scheduler. With an order, it follows that order, and then lets the sessions take
/// turns. Without one, it only gives sessions that start together the same names in every run.
pub fn start(live: &Arc<Live>, order: Option<&Order>) {
    let (sender, events) = mpsc::unbounded_channel();
    live.faults().search.scheduler = Some(sender);
    let scheduler = Scheduler {
        live: Arc::clone(live),
        takes_turns: order.is_some(),
        order: order.iter().flat_map(|order| order.0.iter().copied()).collect(),
        waiting: Vec::new(),
        unanswered: None,
        last_turns: BTreeMap::new(),
        since: Instant::now(),
        idle_samples: 0,
        waited: Duration::ZERO,
    };
    tokio::spawn(scheduler.run(events));
}

/// Handles a request that a server has announced.
pub fn on_arrival(live: &Arc<Live>, link: Link, arrival: Arrival) {
    if !live.faults().containers.are_removed {
        return schedule(live, link, arrival);
    }

    // A connection has one held request at a time, so its requests keep their order.
    let live = Arc::clone(live);
    tokio::spawn(async move {
        containers::await_removal(&live).await;
        schedule(&live, link, arrival);
    });
}

fn schedule(live: &Arc<Live>, link: Link, arrival: Arrival) {
    if arrival.request.is_on_session() {
        firing::admit(live, link, arrival);
        return;
    }

    let scheduler = live.faults().search.scheduler.clone();
    match scheduler.zip(arrival.session) {
        // The scheduler ends only with its run.
        Some((sender, session)) => {
            drop(sender.send(SchedulerEvent::Arrived(link, session, arrival)))
        }
        None => drop(firing::admit(live, link, arrival)),
    }
}

struct Waiting {
    link: Link,
    session: i64,
    name: Option<SessionName>,
    arrival: Arrival,
}

struct Scheduler {
    live: Arc<Live>,
    takes_turns: bool,
    /// The rest of the order.
    order: VecDeque<SessionName>,
    waiting: Vec<Waiting>,
    /// The request whose reply the next one in the order waits for.
    unanswered: Option<RequestId>,
    last_turns: BTreeMap<i64, Instant>,
    /// The start of the current wait.
    since: Instant,
    idle_samples: u32,
    /// The total time spent waiting for busy threads.
    waited: Duration,
}

impl Scheduler {
    async fn run(mut self, mut events: mpsc::UnboundedReceiver<SchedulerEvent>) {
        let mut sampled = Instant::now();
        loop {
            while let Some(index) = self.waiting.iter().position(|it| self.may_pass(it)) {
                self.admit(index);
            }
            let interval = if self.waits_for_order() { SAMPLE_INTERVAL } else { SETTLE_INTERVAL };
            let due = sampled.max(self.since) + interval;
            tokio::select! {
                biased;
                event = events.recv() => match event {
                    Some(event) => self.handle(event),
                    None => return,
                },
                () = sleep_until(due), if !self.waiting.is_empty() => {
                    self.sample();
                    sampled = Instant::now();
                }
            }
        }
    }

    fn handle(&mut self, event: SchedulerEvent) {
        self.idle_samples = 0;
        match event {
            SchedulerEvent::Answered(id) => drop(self.unanswered.take_if(|it| *it == id)),
            SchedulerEvent::Arrived(link, session, arrival) => {
                if self.waiting.is_empty() {
                    self.since = Instant::now();
                }
                let mut state = self.live.faults();
                if !self.takes_turns && state.search.opened.len() <= state.sessions.ids().len() + 1
                {
                    // No other session competes for the next name.
                    firing::name_session(&self.live, &mut state, session);
                }
                let name = state.sessions.name(session);
                self.waiting.push(Waiting { link, session, name, arrival });
            }
        }
    }

    fn waits_for_order(&self) -> bool {
        !self.order.is_empty() && self.waiting.iter().all(|it| it.name.is_some())
    }

    fn may_pass(&self, request: &Waiting) -> bool {
        let Some(name) = request.name else { return false };
        if !self.takes_turns || request.arrival.request.marker().is_some() {
            return true;
        }
        if let Some(next) = self.order.front() {
            return *next == name && self.unanswered.is_none();
        }
        let state = self.live.faults();
        self.waited >= WAIT_MAX
            || state.search.opened.len() == 1
            || state.rules.preferred_session() == Some(name)
    }

    fn admit(&mut self, index: usize) {
        let Waiting { link, session, arrival, .. } = self.waiting.remove(index);
        let is_marker = arrival.request.marker().is_some();
        let executing = firing::admit(&self.live, link, arrival);
        if !is_marker {
            self.last_turns.insert(session, Instant::now());
            if self.order.pop_front().is_some() {
                self.unanswered = executing;
                self.since = Instant::now();
            }
        }
    }

    fn sample(&mut self) {
        let is_idle = !activity::is_busy(&self.live);
        let elapsed = self.since.elapsed();
        if self.waits_for_order() {
            self.idle_samples += u32::from(is_idle);
            let idle_time = self.live.faults().activity.idle_time();
            if SAMPLE_INTERVAL * self.idle_samples >= idle_time || elapsed >= WAIT_MAX {
                let note = "the next session in the order sends no request, so the order ends here";
                self.live.faults().log(LogEntry::Note(note.into()));
                self.order.clear();
                self.since = Instant::now();
            }
            return;
        }

        self.idle_samples = if is_idle { self.idle_samples + 1 } else { 0 };
        let limit = if self.takes_turns { SETTLE_TIME_MAX } else { NAMING_TIME_MAX };
        let is_overdue = elapsed >= limit || self.waited >= WAIT_MAX;
        if self.idle_samples < SETTLED_SAMPLES && !is_overdue {
            return;
        }

        self.waited += elapsed;
        self.since = Instant::now();
        self.idle_samples = 0;
        if self.waiting.iter().any(|it| it.name.is_none()) {
            return self.name_sessions();
        }

        let rank = |it: &Waiting| (self.last_turns.get(&it.session).copied(), it.name);
        if let Some(next) = (0..self.waiting.len()).min_by_key(|it| rank(&self.waiting[*it])) {
            self.admit(next);
        }
    }

    /// Orders simultaneous first requests by their content, and then by the age of their sessions.
    fn name_sessions(&mut self) {
        let mut state = self.live.faults();
        self.waiting.sort_by_cached_key(|Waiting { session, arrival, .. }| {
            // A name with a digit may be random.
            let is_fixed = |name: &&str| !name.contains(|c: char| c.is_ascii_digit());
            let path: String = arrival.request.path().split('/').filter(is_fixed).collect();
            (
                arrival.request.operation.name(),
                path,
                state.search.opened.iter().position(|it| it == session),
            )
        });
        for request in &mut self.waiting {
            request.name = Some(firing::name_session(&self.live, &mut state, request.session));
        }
    }
}
