//! A pause during a write is also logged as a slow disk, which is then not the cause.

use crate::{explain, topics};

const PAUSE: &str = "this server did not run for about 13000 ms: its process or machine was paused";
const JAVA_PAUSE: &str =
    "Detected pause in JVM or host machine (eg GC): pause of approximately 12600 ms";

/// Returns a log in Zablab's layout. Each line begins with its minute and second.
pub fn own_log(id: u32, lines: &[&str]) -> String {
    let start =
        ["00:00 starting zablab 1.0 with zoo.cfg", &format!("00:00 this server's id is {id}")];
    let line = |it: &&str| format!("2031-03-04T09:{}.000000Z  INFO{}\n", &it[..5], &it[5..]);
    start.iter().chain(lines).map(line).collect()
}

/// The lines with which S3 begins to lead epoch 1.
pub const LEADS: [&str; 2] =
    ["00:01 role: Leading, the leader is server 3", "00:01 established leadership in epoch 1"];

/// Returns the log of S2, which follows S3 until this time, and then leads.
pub fn successor(time: &str, reason: &str) -> String {
    own_log(
        2,
        &[
            "00:01 role: Following, the leader is server 3",
            "00:01 synchronized with the leader of epoch 1, last zxid 0x0",
            "00:01 phase: Broadcast",
            &format!("{time} no longer Following: {reason}"),
            &format!("{time} role: Looking"),
            &format!("{time} role: Leading, the leader is server 2"),
            &format!("{time} established leadership in epoch 2"),
        ],
    )
}

/// Returns the topic of the cause if S3 falls silent, logs these lines, and steps down at 05:03.
fn cause(lines: &[&str]) -> &'static str {
    let end = ["05:03 no longer Leading: no quorum responded within", "05:03 role: Looking"];
    let leader = own_log(3, &[&LEADS, lines, &end].concat());
    let follower = successor("05:00", "the leader, server 3, sent nothing within syncLimit=5");

    let summary = explain(&[follower, leader]).summary;
    assert_eq!(summary.incidents[0].kind, "failover");
    let cause = &summary.findings[summary.incidents[0].cause.expect("a cause")];
    assert_eq!(cause.server, Some(3));
    cause.topic
}

fn slow(operation: &str, ms: u32) -> String {
    format!("{operation} took {ms} ms, more than 1000 ms; this server's disk is slow")
}

#[test]
fn a_pause_during_a_write_is_the_cause() {
    for wait in [
        slow("syncing log.1", 13_004),
        slow("writing log.1", 13_004),
        slow("syncing snapshot.0", 15_000),
        "fsync-ing the write ahead log in SyncThread:3 took 13004ms which".to_owned(),
        "this server's own disk has completed no write for 13004 ms".to_owned(),
    ] {
        for pause in [PAUSE, JAVA_PAUSE] {
            assert_eq!(cause(&[&format!("05:02 {wait}"), &format!("05:03 {pause}")]), "pause");
            assert_eq!(cause(&[&format!("05:02 {pause}"), &format!("05:03 {wait}")]), "pause");
        }
    }
}

#[test]
fn the_disk_is_the_cause_unless_a_pause_fills_the_wait() {
    let wait = |ms| format!("05:03 {}", slow("syncing log.1", ms));
    assert_eq!(cause(&[&wait(13_004)]), "slow-fsync");
    assert_eq!(cause(&[&format!("04:55 {PAUSE}"), &wait(40_000)]), "slow-fsync");
}

#[test]
fn only_a_pause_of_the_same_server_at_that_time_excuses_a_disk() {
    let wait = format!("05:03 {}", slow("syncing log.1", 13_004));
    let pause = format!("05:03 {PAUSE}");

    let together = explain(&[own_log(1, &[&wait, &pause])]);
    assert_eq!(Vec::from_iter(together.summary.incidents.iter().map(|it| it.kind)), ["pause"]);
    assert!(topics(&together).contains(&"slow-fsync.paused 1".into()));

    let earlier = explain(&[own_log(1, &[&format!("04:50 {PAUSE}"), &wait])]);
    let elsewhere = explain(&[own_log(1, &[&wait]), own_log(2, &[&pause])]);
    for report in [earlier, elsewhere] {
        assert!(topics(&report).contains(&"slow-fsync 1".into()), "{:?}", topics(&report));
    }
}
