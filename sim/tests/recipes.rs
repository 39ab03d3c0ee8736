//! Tests every recipe with 50 contending clients while lock holders, other clients and servers
//! crash.
//!
//! The session timeout exceeds the duration of each fault, so a client loses a lock only if it
//! crashes. The scripts run with all invariants enabled, and each recipe's guarantees are checked
//! against the notices in the trace.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;

use zablab_core::recipes::Notice;
use zablab_core::types::ServerId;
use zablab_sim::runs::CompletedRun;
use zablab_sim::{EventKind, Fault, Host};

use crate::support;

const CLIENTS: u32 = 50;
/// How long a lock is held, in ms.
const HOLD_MS: u64 = 200;

/// Connects the clients to three servers and runs `act` on each. Then crashes and restarts a
/// follower and the leader, crashes two clients, and runs the script `rest`.
fn play(act: impl Fn(u32) -> String, rest: &str) -> CompletedRun {
    let mut text = String::from(
        "zablab script 2\ngiven servers 3\ngiven seed 5\ngiven jitter 3ms\ngiven clients",
    );
    (1..=CLIENTS).for_each(|n| write!(text, " c{n}").expect("infallible"));
    text += "\nstart 1..3\nrun until leads(3) and all(s in 1..3: serving(s)) within 20s\n";
    for n in 1..=CLIENTS {
        let first = n % 3 + 1;
        let (second, third) = (first % 3 + 1, (first + 1) % 3 + 1);
        let _infallible = writeln!(text, "c{n}: connect {first},{second},{third} timeout 30s");
    }
    let _infallible = writeln!(text, "run until count(ClientConnected) == {CLIENTS} within 30s");
    for n in 1..=CLIENTS {
        let _infallible = writeln!(text, "c{n}: {}", act(n));
    }
    text += "run for 1s\ncrash 1\nrun for 3s\nstart 1\nrun for 2s\nc7: crash\nc20: crash\n\
             run for 2s\ncrash 3\nrun for 8s\nstart 3\nrun for 5s\n";
    text += rest;
    support::play(&text)
}

/// Returns the recipe notices as (time in ms, client, notice).
fn notices(played: &CompletedRun) -> Vec<(u64, u32, Notice)> {
    let reported = played.events.iter().filter_map(|event| match (&event.what, event.host) {
        (EventKind::RecipeTold { notice, .. }, Some(Host::Client(id))) => {
            Some((event.at.as_ms(), id.0, notice.clone()))
        }
        _ => None,
    });
    reported.collect()
}

/// Returns the crash time in ms of each crashed client.
fn crash_times(played: &CompletedRun) -> BTreeMap<u32, u64> {
    let crashes = played.events.iter().filter_map(|event| match event.what {
        EventKind::FaultInjected(Fault::CrashClient { client }) => {
            Some((client.0, event.at.as_ms()))
        }
        _ => None,
    });
    crashes.collect()
}

/// Returns each holding period as (start, end, client, fencing token). A period ends on release or
/// crash.
fn holding_periods(played: &CompletedRun) -> Vec<(u64, u64, u32, i64)> {
    let crashed = crash_times(played);
    let mut held = Vec::new();
    for (at, client, notice) in notices(played) {
        if let Notice::Held { fence } = notice {
            let end = (at + HOLD_MS).min(crashed.get(&client).copied().unwrap_or(u64::MAX));
            held.push((at, end, client, fence));
        }
    }
    held
}

/// Asserts that every surviving client acquired the lock once, with at most `limit` concurrent
/// holders.
fn assert_max_holders(played: &CompletedRun, limit: usize) {
    let held = holding_periods(played);
    let holders: Vec<u32> = held.iter().map(|(_, _, client, _)| *client).collect();
    let unique: BTreeSet<u32> = holders.iter().copied().collect();
    assert_eq!(holders.len(), unique.len(), "a client acquired the lock twice");
    let crashed = crash_times(played);
    let waiting: Vec<u32> = (1..=CLIENTS)
        .filter(|client| !unique.contains(client) && !crashed.contains_key(client))
        .collect();
    assert_eq!(waiting, Vec::<u32>::new(), "these clients never acquired the lock");
    for (at, _, client, _) in &held {
        let same = held.iter().filter(|(from, to, ..)| from <= at && at < to).count();
        assert!(same <= limit, "{same} holders at {at} ms, when client {client} acquires");
    }
}

/// Asserts that fencing tokens increase in acquisition order.
fn assert_fencing_tokens_increase(played: &CompletedRun) {
    let fences: Vec<i64> = holding_periods(played).iter().map(|(.., fence)| *fence).collect();
    assert!(fences.is_sorted(), "{fences:?}");
}

#[test]
fn herd_lock_is_mutually_exclusive() {
    let played = play(|_| format!("herd-lock /lock for {HOLD_MS}ms"), "run for 90s\n");
    assert_max_holders(&played, 1);
    assert_fencing_tokens_increase(&played);
}

#[test]
fn fair_lock_is_exclusive_and_fifo() {
    let played = play(|_| format!("lock /lock for {HOLD_MS}ms"), "run for 90s\n");
    assert_max_holders(&played, 1);
    assert_fencing_tokens_increase(&played);
}

#[test]
fn fair_lock_supports_try_and_timeout() {
    let act = |n: u32| match n % 3 {
        0 => "lock /lock try for 200ms".to_owned(),
        1 => "lock /lock within 2s for 200ms".to_owned(),
        _ => "lock /lock for 200ms".to_owned(),
    };
    let played = play(act, "run for 90s\nexpect children(2, /lock) == 0\n");
    let ends: BTreeSet<u32> = notices(&played).iter().map(|(_, client, _)| *client).collect();
    let crashed = crash_times(&played);
    assert!((1..=CLIENTS).all(|client| ends.contains(&client) || crashed.contains_key(&client)));
    let count = |wanted: &Notice| notices(&played).iter().filter(|(.., n)| n == wanted).count();
    assert!(count(&Notice::Busy) > 0 && count(&Notice::TimedOut) > 0);
    for (at, _, client, _) in holding_periods(&played) {
        let same = holding_periods(&played)
            .iter()
            .filter(|(from, to, ..)| *from <= at && at < *to)
            .count();
        assert_eq!(same, 1, "client {client} shares the lock at {at} ms");
    }
}

#[test]
fn write_lock_is_exclusive_and_read_lock_is_shared() {
    let is_writer = |client: u32| client.is_multiple_of(5);
    let act = |n: u32| {
        let verb = if n.is_multiple_of(5) { "write-lock" } else { "read-lock" };
        format!("{verb} /lock for {HOLD_MS}ms")
    };
    let played = play(act, "run for 90s\n");
    assert_max_holders(&played, CLIENTS as usize);
    let held = holding_periods(&played);
    let mut most = 0;
    for (at, _, client, _) in &held {
        let others = held.iter().filter(|(from, to, ..)| from <= at && at < to);
        let others: Vec<u32> = others.map(|(_, _, other, _)| *other).collect();
        most = most.max(others.len());
        let has_writer = others.iter().any(|other| is_writer(*other));
        assert!(!has_writer || others.len() == 1, "client {client} overlaps with {others:?}");
    }
    assert!(most > 1, "readers never shared the lock");
}

#[test]
fn semaphore_limits_concurrent_leases() {
    let act = |_| format!("acquire /leases number 3 for {HOLD_MS}ms");
    let played = play(act, "run for 90s\n");
    assert_max_holders(&played, 3);
}

#[test]
fn elects_one_master_at_a_time() {
    let played = play(|_| format!("run-for-master /master for {HOLD_MS}ms"), "run for 90s\n");
    assert_max_holders(&played, 1);
    assert_fencing_tokens_increase(&played);
}

#[test]
fn deleting_barrier_releases_all_waiters() {
    let act = |n: u32| if n == 1 { "create /barrier" } else { "await /barrier" }.to_owned();
    let rest = "expect count(RecipeTold since start notice=Passed) == 0\n\
                c1: delete /barrier\nrun for 60s\n";
    // The barrier must exist before the other clients wait on it.
    let act = |n: u32| if n == 1 { act(1) } else { format!("sync /{n}") };
    let waits: String = (2..=CLIENTS).map(|n| format!("c{n}: await /barrier\n")).collect();
    let rest = format!("{waits}run for 5s\n{}", rest.replace(" since start", ""));
    let played = play(act, &rest);
    let passed: BTreeSet<u32> = notices(&played).iter().map(|(_, client, _)| *client).collect();
    assert_eq!(passed.len() as u32, CLIENTS - 1 - crash_times(&played).len() as u32);
}

#[test]
fn double_barrier_synchronizes_enter_and_leave() {
    // Two of the early clients crash, so the barrier needs the four late ones.
    let size = CLIENTS - 2;
    let act = |n: u32| match n {
        1..=4 => format!("sync /{n}"),
        _ => format!("enter /gate number {size}"),
    };
    let enter: String = (1..=4).map(|n| format!("c{n}: enter /gate number {size}\n")).collect();
    let leave: String = (2..=CLIENTS).map(|n| format!("c{n}: leave /gate\n")).collect();
    let rest = format!(
        "run for 40s\nexpect count(RecipeTold notice=Passed) == 0\n{enter}\
         run until count(RecipeTold notice=Passed) == {size} within 30s\n\
         {leave}run for 60ms\ncrash 2\nrun for 10s\nstart 2\nrun for 5s\n\
         expect count(RecipeTold notice=Left) == 0\nc1: leave /gate\n\
         run until count(RecipeTold notice=Left) == {size} within 60s\n\
         run until children(2, /gate) == 0 within 1s\n"
    );
    play(act, &rest);
}

/// Asserts that no item was taken twice or lost, and that no consumer waits on a non-empty queue.
fn assert_no_lost_or_duplicate_items(played: &CompletedRun) {
    let reported = notices(played);
    let count = |is: fn(&Notice) -> bool| reported.iter().filter(|(.., notice)| is(notice)).count();
    let taken = reported.iter().filter_map(|(.., notice)| match notice {
        Notice::Taken { text, .. } => Some(text),
        _ => None,
    });
    let taken: Vec<&String> = taken.collect();
    let unique: BTreeSet<&String> = taken.iter().copied().collect();
    assert_eq!(unique.len(), taken.len(), "an item was taken twice");
    let server = played.timeline.world().node(ServerId(1)).and_then(|node| node.process());
    let queue = server.and_then(|server| server.database().tree.get("/queue"));
    let left = queue.expect("the server is up and has the queue").children as usize;
    let stored = count(|notice| *notice == Notice::Stored);
    let unknown = count(|notice| *notice == Notice::Unknown);
    let crashed = crash_times(played).len();
    // An item may be missing if its outcome is unknown or its consumer crashed.
    assert!(taken.len() + left + unknown + crashed >= stored, "{} of {stored}", taken.len());
    // Every surviving client got a result, except for consumers that wait on an empty queue.
    let answered = stored + unknown + taken.len();
    assert!(answered + 2 * crashed >= 100 || left == 0, "{answered} answers, {left} are left");
    assert!(taken.len() > crashed && unknown > 0, "{} taken, {unknown} unknown", taken.len());
}

#[test]
fn every_item_of_a_queue_is_taken_once() {
    let act = |n: u32| {
        if n.is_multiple_of(2) { "take /queue".to_owned() } else { format!("put /queue \"{n}-a\"") }
    };
    let more: String = (1..=CLIENTS)
        .map(|n| match n % 2 {
            0 => format!("c{n}: take /queue\n"),
            _ => format!("c{n}: put /queue \"{n}-b\"\n"),
        })
        .collect();
    let played =
        play(act, &format!("{more}run for 60ms\ncrash 2\nrun for 10s\nstart 2\nrun for 60s\n"));
    assert_no_lost_or_duplicate_items(&played);
    let mut of: BTreeMap<u32, Vec<i32>> = BTreeMap::new();
    for (_, client, notice) in notices(&played) {
        if let Notice::Taken { name, .. } = notice {
            let number = name.rsplit('-').next().and_then(|number| number.parse().ok());
            of.entry(client).or_default().push(number.expect("items are numbered"));
        }
    }
    assert!(of.values().all(|numbers| numbers.is_sorted()), "{of:?}");
}

#[test]
fn bounded_queue_respects_capacity() {
    let act = |n: u32| match n % 2 {
        0 => "take /queue".to_owned(),
        _ => format!("put /queue \"{n}-a\" number 3"),
    };
    let more: String = (1..=CLIENTS)
        .map(|n| match n % 2 {
            0 => format!("c{n}: take /queue\n"),
            _ => format!("c{n}: put /queue \"{n}-b\" number 3\n"),
        })
        .collect();
    let played =
        play(act, &format!("{more}run for 60ms\ncrash 2\nrun for 10s\nstart 2\nrun for 90s\n"));
    assert_no_lost_or_duplicate_items(&played);
    // Find the largest number of children that any client observed.
    let most = played.timeline.world().clients().flat_map(|(_, client)| client.history());
    let seen = most.filter_map(|call| match &call.returned {
        Some((_, outcome)) => match &outcome.result {
            Ok(zablab_core::wire::client::Response::Children2 { children, .. }) => {
                Some(children.len())
            }
            _ => None,
        },
        None => None,
    });
    assert_eq!(seen.max(), Some(3));
}

#[test]
fn config_watchers_converge_on_latest_value() {
    let act = |n: u32| if n == 1 { "create /config \"0\"" } else { "follow /config" }.to_owned();
    let rest = "c1: set /config \"1\"\nrun for 1s\ncrash 2\nc1: set /config \"2\"\nrun for 10s\n\
                start 2\nc1: set /config \"3\"\nc1: set /config \"4\"\nrun for 60s\n";
    let played = play(act, rest);
    let crashed = crash_times(&played);
    let mut last = BTreeMap::new();
    for (_, client, notice) in notices(&played) {
        if let Notice::Value { text, version } = notice {
            let before = last.insert(client, (text, version));
            assert!(before.is_none_or(|(_, before)| before < version), "version did not increase");
        }
    }
    for client in (2..=CLIENTS).filter(|client| !crashed.contains_key(client)) {
        let newest = last.get(&client).map(|(text, _)| text.as_str());
        assert_eq!(newest, Some("4"), "client {client}");
    }
}

#[test]
fn group_members_discover_each_other() {
    let act = |n: u32| format!("register /group \"address {n}\"");
    let watch: String = (1..=CLIENTS)
        .map(|n| {
            format!("c{n}: {} /group\n", if n.is_multiple_of(2) { "members" } else { "discover" })
        })
        .collect();
    let rest = format!("{watch}run for 5s\nc9: crash\nc30: unregister /group\nrun for 60s\n");
    let played = play(act, &rest);
    let crashed = crash_times(&played);
    let mut last = BTreeMap::new();
    for (_, client, notice) in notices(&played) {
        if let Notice::Members { names } = notice {
            last.insert(client, names);
        }
    }
    let living = CLIENTS as usize - crashed.len();
    assert_eq!(last.len(), living + usize::from(last.contains_key(&9)));
    for (client, names) in last.iter().filter(|(client, _)| !crashed.contains_key(client)) {
        assert_eq!(names.len(), living - 1, "client {client} knows {names:?}");
        let addresses = names.iter().filter(|name| name.starts_with("address ")).count();
        assert_eq!(addresses, if client.is_multiple_of(2) { 0 } else { living - 1 });
    }
}

/// kazoo calls every watch when it loses a connection: see `_reset_watchers` in its `client.py`.
#[test]
fn a_waiter_that_reconnects_gets_the_lock_unless_its_watch_is_dropped_silently() {
    for (added, holders) in [("wake-watches", 2), ("drop-watches", 1)] {
        let text = format!(
            "zablab script 2\ngiven servers 3\ngiven established\n\
             a: connect 1 timeout 30s\nb: connect 2,1 timeout 30s\nb: on-reconnect {added}\n\
             a: lock /l\nadvance 1s\nb: lock /l\nadvance 1s\nreset b 2\nadvance 3s\n\
             expect count(RecipeTold notice=Held) == 1\na: unlock /l\nadvance 60s\n\
             expect count(RecipeTold notice=Held) == {holders} and state(b) == CONNECTED"
        );
        support::play(&text);
    }
}
