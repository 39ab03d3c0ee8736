//! Tests for the part of invariant Q1 that limits how long a commit may stay unapplied.

use zablab_core::types::MonoTime;

use super::*;

/// Returns a run in which leader 3 has committed (1,1) at time 0, and has not applied it.
fn run_with_unapplied_commit() -> TestRun {
    let mut run = TestRun::new();
    run.checker.has_extended_faults = true;
    run.elect(3, 1, 1, Zxid::ZERO);
    for server in [1, 3] {
        run.append(server, z(1, 1));
        run.acked(3, server, z(1, 1));
    }
    run.commit(3, z(1, 1));
    run
}

/// Returns the violations after `now_s` seconds, if timers have been on time since `on_time_s`.
fn violations_at(mut run: TestRun, now_s: u64, on_time_s: u64) -> Vec<Invariant> {
    let time = |seconds| MonoTime(0).plus_ms(1000 * seconds);
    run.next().on_time(time(now_s), time(on_time_s));
    run.next().on_stable(time(now_s));
    run.checker.violations().iter().map(|violation| violation.invariant).collect()
}

#[test]
fn q1_detects_serving_with_an_old_unapplied_commit() {
    assert_eq!(violations_at(run_with_unapplied_commit(), 15, 0), []);
    assert_eq!(violations_at(run_with_unapplied_commit(), 16, 0), [Invariant::Q1]);
}

#[test]
fn q1_detects_an_old_commit_although_the_disk_completes_writes() {
    let with_writes_until = |now_s: u64| {
        let mut run = run_with_unapplied_commit();
        for second in 1..now_s {
            run.next().on_time(MonoTime(0).plus_ms(1000 * second), MonoTime(0));
            run.event(3, Event::Synced { through: WriteSeq(1), last_logged: z(1, 1) });
        }
        violations_at(run, now_s, 0)
    };
    assert_eq!(with_writes_until(28), []);
    assert_eq!(with_writes_until(29), [Invariant::Q1]);
}

#[test]
fn q1_allows_a_pause_a_late_apply_and_leaving_the_role() {
    assert_eq!(violations_at(run_with_unapplied_commit(), 60, 50), []);
    let mut applied = run_with_unapplied_commit();
    applied.apply(3, z(1, 1));
    assert_eq!(violations_at(applied, 60, 0), []);
    let mut left = run_with_unapplied_commit();
    left.role(3, Role::Settling);
    assert_eq!(violations_at(left, 60, 0), []);
}
