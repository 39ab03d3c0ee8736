//! Snapshots take time where ZooKeeper 3.9.5 spends it, and race the same timeouts.

use zablab_sim::script;

/// With the default initLimit of 20 s, a snapshot of 200 MB fits the link.
const SPEEDS: &str = "given link-speed 80Mbit/s; given disk-speed 100MB/s";
/// S1 needs SNAP, and S2 needs S1 for a quorum.
const FAILOVER: &str = "given established 2,3; crash 3; start 1";

fn play(size: &str, lines: &str) {
    let text = format!("zablab script 2; given data-size {size}; {SPEEDS}; {lines}");
    crate::support::play(&text.replace("; ", "\n"));
}

fn commands(script: &script::Script) -> Vec<String> {
    script.lines.iter().map(|line| line.command.to_string()).collect()
}

#[test]
fn a_server_loads_its_snapshot_before_it_votes() {
    play(
        "500MB",
        "given established; expect time() < 1000; crash 1; start 1; advance 4900ms; \
         expect count(RoleChanged server=1) == 0; advance 500ms; expect serving(1)",
    );
}

#[test]
fn a_standalone_server_loads_and_writes_a_snapshot_before_it_serves() {
    play(
        "500MB",
        "given standalone; start 0; advance 9900ms; expect not serving(0); \
         advance 200ms; expect serving(0)",
    );
}

#[test]
fn a_new_leader_writes_one_snapshot_while_its_followers_wait() {
    play(
        "1900MB",
        "given established; crash 3; advance 19s; expect role(2) == LEADING and not serving(2); advance 1s; \
         expect serving(1); advance 30s; expect count(SnapshotWorkBegan) == 1",
    );
    play("2100MB", "given established; crash 3; advance 3m; expect count(Established) == 0");
}

#[test]
fn a_new_leader_needs_the_whole_transfer_within_init_limit() {
    play("170MB", &format!("{FAILOVER}; advance 60s; expect serving(1) and serving(2)"));
    play("210MB", &format!("{FAILOVER}; advance 5m; expect count(Established) == 0"));
    play("210MB", &format!("given init-limit 15; {FAILOVER}; advance 60s; expect serving(1)"));
}

#[test]
fn an_established_leader_limits_only_the_learners_write() {
    let join = "given established 2,3; start 1";
    play(
        "1GB",
        &format!(
            "{join}; advance 109s; expect not serving(1); advance 2s; \
             expect serving(1) and count(RoleLeft) == 0"
        ),
    );
    // The learner keeps the snapshot that it wrote too slowly, so its next attempt is short.
    play(
        "2500MB",
        &format!(
            "{join}; advance 280s; expect serving(1) and count(LearnerRefused why=TooSlow) == 1; \
             expect count(SnapshotWorkBegan work=Receive) == 1"
        ),
    );
}

#[test]
fn a_fault_interrupts_the_work_without_undoing_it() {
    let faults = ["pause 1", "pause 3", "partition 1 from 3", "firewall 1->3", "firewall 3->1"];
    for fault in faults {
        play(
            "100MB",
            &format!(
                "given established 2,3; start 1; advance 5s; {fault} for 3s; advance 8900ms; \
                 expect not serving(1); advance 1s; expect serving(1) and count(RoleLeft) == 0"
            ),
        );
    }
    play(
        "500MB",
        "given established; crash 1; start 1; advance 3s; pause 1 for 4s; advance 5900ms; \
         expect not serving(1); advance 500ms; expect serving(1)",
    );
}

#[test]
fn a_transfer_ends_with_its_sender() {
    for (fault, wait) in [("crash 3", "1s"), ("reset 1 3", "1s"), ("power-off 3", "21s")] {
        play(
            "1GB",
            &format!(
                "given established 2,3; start 1; advance 5s; {fault}; advance {wait}; \
                 expect count(RoleLeft server=1) == 1 and count(SnapshotInstalled) == 0"
            ),
        );
    }
}

#[test]
fn trunc_loads_and_writes_a_snapshot() {
    play(
        "300MB",
        "given log all: 1:1..1:3; given log 1: 1:4; given established 2,3; start 1; \
         advance 8900ms; expect count(Truncated) == 1 and not serving(1); advance 600ms; \
         expect serving(1) and count(SnapshotWorkBegan) == 3",
    );
}

#[test]
fn settings_print_as_they_are_read() {
    for line in [
        "data-size 0B",
        "data-size 1500MB",
        "data-size 1TB",
        "link-speed 100Mbit/s",
        "link-speed 7B/s",
        "disk-speed 2GB/s",
    ] {
        let parsed = script::parse(&format!("zablab script 2\ngiven {line}")).expect(line);
        assert_eq!(commands(&parsed).last(), Some(&format!("given {line}")));
    }
}

#[test]
fn everyday_spellings_are_read() {
    for (written, printed) in [
        ("given data-size 1.2 GB # a comment", "given data-size 1200MB"),
        ("given data-size ２G", "given data-size 2GB"),
        ("given link-speed 1 Gbps", "given link-speed 1Gbit/s"),
        ("given disk-speed 0.5 GB/s", "given disk-speed 500MB/s"),
        ("given tickTime=1.5 s", "given tick 1500ms"),
        ("advance 1 min 30 s", "advance 90s"),
        ("advance 1.5 秒", "advance 1500ms"),
        ("slow-disk 1,2 5,980 ms", "slow-disk 1,2 5980ms"),
    ] {
        let parse = |line: &str| script::parse(&format!("zablab script 2\n{line}")).expect(line);
        assert_eq!(commands(&parse(written)), commands(&parse(printed)));
    }
}

#[test]
fn an_ambiguous_unit_is_refused_with_both_readings() {
    for (line, readings) in [
        ("data-size 2Gb", "2GB for bytes or 2Gbit for bits"),
        ("link-speed 100 mb/s", "100MB/s for bytes or 100Mbit/s for bits"),
    ] {
        let error = script::parse(&format!("zablab script 2\ngiven {line}")).expect_err(line);
        assert_eq!(error.expected, readings);
    }
}

#[test]
fn a_bad_value_is_refused_with_an_example() {
    let sizes = ["", "500", "1,5GB", "-1MB", "2TB", "5MB5", "18446744073709551615GB"];
    let speeds = ["", "100", "0MB/s", "100MB", "100Mbit/m", "-1kB/s", "2TB/s"];
    let sizes = sizes.map(|it| (format!("data-size {it}"), "such as 500MB"));
    let speeds = speeds.map(|it| (format!("link-speed {it}"), "such as 100Mbit/s"));
    for (line, example) in sizes.into_iter().chain(speeds) {
        let error = script::parse(&format!("zablab script 2\ngiven {line}")).expect_err(&line);
        assert!(error.to_string().contains(example), "{line}: {error}");
    }
}
