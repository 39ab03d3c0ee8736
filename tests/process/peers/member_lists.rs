//! Changes of the `server.N` lines by rolling restarts, with a write after every step.

use zablab_harness::{Ensemble, mode};

use super::{IDS, three_servers};

/// Restarts the servers `ids` one at a time with the extra `zoo.cfg` lines, the leader last.
fn restart_in_turn(trio: &mut Ensemble, ids: &[u16], lines: &str) {
    let leader = trio.wait_until_all_serve();
    let mut ids = ids.to_vec();
    ids.sort_by_key(|id| *id == leader);
    for id in ids {
        trio.serve_with(id, lines);
        trio.write(id, 1);
    }
    trio.assert_all_replicated();
}

/// Returns the `server.N` lines of the servers from 4 to `last`.
fn added(trio: &Ensemble, last: u16) -> String {
    (4..=last).map(|id| trio.line(id, &["127.0.0.1"])).collect()
}

/// Adds two voters at once, which works as long as no server fails.
pub fn grow_to_five(mut trio: Ensemble) {
    trio.start_in_order("");
    trio.write(1, 1);
    let five = added(&trio, 5);
    restart_in_turn(&mut trio, &[4, 5, 1, 2, 3], &five);
    // Only one of the original voters remains.
    trio.crash(1);
    trio.crash(2);
    trio.write(trio.wait_until_all_serve(), 1);
    trio.assert_all_replicated();
}

/// Adds an observer, which serves before any other server lists it.
pub fn add_an_observer(mut trio: Ensemble) {
    trio.start_in_order("");
    trio.write(1, 1);
    let lines = added(&trio, 4).replace('\n', ":observer\n");
    restart_in_turn(&mut trio, &[4], &format!("{lines}peerType=observer\n"));
    restart_in_turn(&mut trio, &IDS, &lines);
    assert_eq!(mode(trio.port(4)).as_deref(), Some("observer"));
}

/// Moves the server with the lowest id, which its peers must call back, and then the highest.
pub fn move_servers(mut trio: Ensemble) {
    trio.start_in_order("");
    let mut lines = String::new();
    for (moved, others) in [(1, [2, 3]), (3, [1, 2])] {
        trio.crash(moved);
        trio.write(trio.wait_until_all_serve(), 1);
        lines += &trio.line(moved, &["127.0.0.2"]);
        restart_in_turn(&mut trio, &[moved], &lines);
        restart_in_turn(&mut trio, &others, &lines);
    }
}

#[test]
fn three_servers_grow_to_five() {
    grow_to_five(three_servers());
}

#[test]
fn an_observer_is_added() {
    add_an_observer(three_servers());
}

#[test]
fn servers_move_to_other_addresses() {
    move_servers(three_servers());
}

#[test]
fn one_voter_is_added_and_removed() {
    let mut trio = three_servers();
    trio.start_in_order("");
    let four = added(&trio, 4);
    trio.serve_with(4, &four);
    trio.wait_for_line(3, "server 4 has the voters {1, 2, 3, 4}, and this server {1, 2, 3}");
    restart_in_turn(&mut trio, &IDS, &four);
    // A server without the line for 4 would not follow it.
    if trio.wait_until_all_serve() == 4 {
        trio.crash(4);
        trio.wait_until_all_serve();
        trio.serve_with(4, &four);
    }
    restart_in_turn(&mut trio, &IDS, "");
    trio.crash(4);
    trio.crash(3);
    trio.write(trio.wait_until_all_serve(), 1);
    trio.assert_all_replicated();
}
