//! Differential tests that compare every reply, watch event and disconnect between ZooKeeper and
//! Zablab.
//!
//! Both run as standalone servers in separate processes and receive the same random requests from
//! several clients. Their responses must match, except for the entries in [`ALLOWED`]. Zablab must
//! also match the [reference model](zablab_tests::model). Features that the model lacks are tested
//! one request at a time on a [pair](pair) of servers. `ZABLAB_OPERATIONS` sets the number of
//! requests and `ZABLAB_SEED` sets the seed.

mod avoided;
mod cluster;
mod heartbeat;
mod overload;
mod pair;
mod quotas;
mod reaping;
mod reconfig;
mod sasl;
mod sockets;
mod stalled_commits;

use std::collections::BTreeMap;

use sockets::{Implementation, ServerProcess};
use zablab_core::wire::client::{OpCode, Request};
use zablab_tests::allowed::{self, ALLOWED};
use zablab_tests::workload::ClientMessage;
use zablab_tests::workload::driver::ServerMessage;
use zablab_tests::workload::runner::{Expected, Round, WorkloadRunner};

/// The default number of operations.
const OPERATIONS: u64 = 10_000;
const CLIENTS: usize = 5;
/// The index of each server's responses in a round.
const OURS: usize = 0;
const THEIRS: usize = 1;

/// Effectively disables the deletion of containers and TTL znodes during a test.
const NO_CONTAINER_CLEANUP: &str = "znode.container.checkIntervalMs=2000000000";

/// The number of times that each allowed difference occurred.
type DifferenceCounts = BTreeMap<&'static str, u64>;

#[test]
fn responses_match_zookeeper() {
    let seed = given("ZABLAB_SEED", 1);
    let operations = given("ZABLAB_OPERATIONS", zablab_tests::sweep::cases(OPERATIONS));
    let servers = [Implementation::Zablab, Implementation::ZooKeeper]
        .map(|program| ServerProcess::start(program, &[NO_CONTAINER_CLEANUP]));
    let avoids = |client, ask: &_, world: &_| avoided::is_avoided(client, ask, world);
    let play = WorkloadRunner::new(seed, CLIENTS, servers.into(), avoids);
    // ZooKeeper checks pipelined requests against the old ACL until a setAcl is applied.
    let mut play =
        play.ending_batch_on(|ask| matches!(ask, ClientMessage::Request(Request::SetAcl(_))));
    let mut met = DifferenceCounts::new();
    let mut differences = Vec::new();
    check(&play.begin(), &mut met, &mut differences);
    while play.request_count() < operations && differences.is_empty() {
        check(&play.step(), &mut met, &mut differences);
    }
    println!("{}", play.table());
    for (name, times) in &met {
        println!("{name:<22}{times:>9}");
    }
    assert!(differences.is_empty(), "seed {seed}:\n{}", differences.join("\n"));
    for (op, count) in &play.counts {
        let may_fail = matches!(op, None | Some(OpCode::Check));
        assert!(
            may_fail || 2 * count.succeeded >= count.all,
            "too many {op:?} failures: {count:?}"
        );
    }
}

/// Returns the number in the environment variable `name`, or `default` if it is not set.
fn given(name: &str, default: u64) -> u64 {
    match std::env::var(name) {
        Ok(given) => given.parse().unwrap_or_else(|_| panic!("{name}={given}")),
        Err(_) => default,
    }
}

/// Compares both servers' responses in `round` and records any differences.
fn check(round: &Round, met: &mut DifferenceCounts, differences: &mut Vec<String>) {
    round.check(OURS);
    for client in 0..CLIENTS {
        let expected = &round.expected[client];
        if let Err(what) = compare(expected, round, client, met) {
            differences
                .push(format!("client {client}: {what}\nin the round {}", round.description));
        }
    }
}

fn compare(
    expected: &[Expected],
    round: &Round,
    client: usize,
    met: &mut DifferenceCounts,
) -> Result<(), String> {
    let mut ours = round.received[OURS][client].iter();
    let mut theirs = round.received[THEIRS][client].iter().peekable();
    for expected in expected {
        // Some 3.8 builds include the fix that withholds the event.
        if expected.withheld
            && !theirs.peek().is_some_and(|item| allowed::is_expected_event(expected, item))
        {
            continue;
        }
        let our = if expected.withheld { None } else { ours.next() };
        let their = theirs.next();
        if our == their {
            continue;
        }
        let row = ALLOWED.iter().find(|row| (row.covers)(expected, our, their));
        let Some(row) = row else {
            return Err(format!("\n  ours {our:?}\ntheirs {their:?}"));
        };
        *met.entry(row.name).or_default() += 1;
    }
    let rest: Vec<&ServerMessage> = theirs.collect();
    if rest.is_empty() { Ok(()) } else { Err(format!("ZooKeeper only: {rest:?}")) }
}
