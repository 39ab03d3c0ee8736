//! Scripted regression tests for failures found by fuzzing and for options that no lesson covers.

use zablab_sim::{runs, script};

fn play(text: &str) {
    let script = script::parse(text).expect("script parses");
    if let Err(error) = runs::play(&script, true) {
        panic!("{error}");
    }
}

#[test]
fn reused_xid_gets_its_own_result_on_the_same_server() {
    play(include_str!("scripts/reused-xid.txt"));
}

#[test]
fn hierarchical_groups_form_quorums() {
    play(include_str!("scripts/groups.txt"));
}

#[test]
fn server_with_replaced_disk_ignores_lone_leader() {
    play(include_str!("scripts/empty-server-and-lone-leader.txt"));
}

#[test]
fn follower_warns_about_the_member_list_in_newleader() {
    play(include_str!("scripts/lone-leader-at-elected-address.txt"));
}

#[test]
fn lone_leader_can_stall_the_election_of_the_majority() {
    play(include_str!("scripts/lone-leader-livelock.txt"));
}

#[test]
fn new_voter_in_a_later_round_stalls_the_election() {
    play(include_str!("scripts/reconfig-new-voter-in-later-round.txt"));
}

#[test]
fn joiner_does_not_get_ahead_by_adopting_a_configuration() {
    play(include_str!("scripts/reconfig-joiner-restarts-rounds.txt"));
}

#[test]
fn server_follows_only_a_listed_leader() {
    play(include_str!("scripts/join-needs-own-quorum.txt"));
}

#[test]
fn pause_is_distinguished_from_a_silent_leader() {
    play(include_str!("scripts/pauses.txt"));
}

#[test]
fn firewall_blocks_only_connections_to_the_port() {
    play(include_str!("scripts/blocked-ports.txt"));
}

#[test]
fn one_way_firewall_rule_stalls_both_directions() {
    play(include_str!("scripts/firewall.txt"));
}

#[test]
fn stuck_leader_keeps_its_followers_and_holds_all_requests() {
    play(include_str!("scripts/stuck-leader.txt"));
}

#[test]
fn zero_weight_server_is_not_elected() {
    play(include_str!("scripts/weights.txt"));
}

#[test]
fn invariants_apply_again_when_lone_server_returns() {
    play(include_str!("scripts/short-list-not-wiped.txt"));
}

#[test]
fn lagging_follower_gets_diff_from_disk_log() {
    play(include_str!("scripts/log-diff.txt"));
}

#[test]
fn long_diff_is_sent_in_batches() {
    play(include_str!("scripts/history-in-parts.txt"));
}

#[test]
fn snapshot_includes_committed_transactions() {
    play(include_str!("scripts/snap-behind-commit.txt"));
}

#[test]
fn failed_truncation_falls_back_to_snap() {
    play(include_str!("scripts/cut-behind-snapshot.txt"));
}

#[test]
fn truncates_log_to_snapshot_zxid() {
    play(include_str!("scripts/cut-to-snapshot.txt"));
}

#[test]
fn leader_remembers_learner_that_failed_to_truncate() {
    play(include_str!("scripts/cut-without-quorum.txt"));
}

#[test]
fn read_only_mode_serves_reads_without_leader() {
    play(include_str!("scripts/read-only.txt"));
}

#[test]
fn read_only_client_searches_for_writable_server() {
    play(include_str!("scripts/read-only-search.txt"));
}

#[test]
fn local_sessions_are_not_replicated() {
    play(include_str!("scripts/local-sessions.txt"));
}

#[test]
fn local_session_upgrades_to_global() {
    play(include_str!("scripts/local-session-upgrade.txt"));
}

#[test]
fn ack_timeout_applies_per_proposal() {
    play(include_str!("scripts/late-acks.txt"));
}

#[test]
fn rejects_late_request_from_old_connection() {
    play(include_str!("scripts/late-request.txt"));
}

#[test]
fn follower_starts_an_election_if_leader_closes_before_handshake() {
    play(include_str!("scripts/timers-closed-connection.txt"));
}

#[test]
fn follower_tries_unreachable_leader_five_times() {
    play(include_str!("scripts/unreachable-leader.txt"));
}

#[test]
fn a_server_joins_as_an_observer_and_becomes_a_voter() {
    play(include_str!("scripts/reconfig-join.txt"));
}

#[test]
fn removed_follower_does_not_count_toward_quorum() {
    play(include_str!("scripts/reconfig-remove-follower.txt"));
}

#[test]
fn removed_leader_transfers_leadership() {
    play(include_str!("scripts/reconfig-remove-leader.txt"));
}

#[test]
fn replicated_reconfig_commits_after_leader_crash() {
    play(include_str!("scripts/reconfig-leader-dies-kept.txt"));
}

#[test]
fn unreplicated_reconfig_is_discarded_after_leader_crash() {
    play(include_str!("scripts/reconfig-leader-dies-lost.txt"));
}

#[test]
fn ack_of_a_truncated_proposal_does_not_count() {
    play(include_str!("scripts/departure-stale-ack.txt"));
}

#[test]
fn leader_does_not_snapshot_uncommitted_writes() {
    play(include_str!("scripts/departure-uncommitted-snapshot.txt"));
}

#[test]
fn leader_sends_no_diff_across_a_received_snapshot() {
    play(include_str!("scripts/departure-log-gap.txt"));
}

#[test]
fn newleader_does_not_activate_a_pending_config() {
    play(include_str!("scripts/departure-early-activation.txt"));
}

#[test]
fn only_server_with_a_proposed_config_rejoins() {
    play(include_str!("scripts/departure-locked-out.txt"));
}

#[test]
fn proposal_does_not_wait_for_removed_servers() {
    play(include_str!("scripts/departure-removed-quorum.txt"));
}

#[test]
fn new_voters_with_the_longest_logs_wait_for_the_old_leader() {
    play(include_str!("scripts/reconfig-new-voters-ahead.txt"));
}

#[test]
fn joining_server_cannot_restart_before_it_is_added() {
    play(include_str!("scripts/joiner-restart.txt"));
}

#[test]
fn servers_with_and_without_a_proposal_elect_a_leader() {
    play(include_str!("scripts/reconfig-interrupted-twice.txt"));
}

#[test]
fn discarded_proposal_is_not_adopted_from_a_vote() {
    play(include_str!("scripts/reconfig-discarded-proposal.txt"));
}

#[test]
fn observer_completes_the_quorum_of_a_proposed_config() {
    play(include_str!("scripts/departure-promoted-observer.txt"));
}

#[test]
fn proposal_before_a_reconfig_needs_only_the_old_quorum() {
    play(include_str!("scripts/reconfig-earlier-proposal.txt"));
}

#[test]
fn late_learned_config_does_not_change_leader() {
    play(include_str!("scripts/reconfig-learned-late.txt"));
}

#[test]
fn disk_log_is_not_read_within_committed_log_range() {
    play(include_str!("scripts/snap-inside-window.txt"));
}

#[test]
fn session_closed_while_disconnected_is_cleaned_up() {
    play(include_str!("scripts/closed-while-away.txt"));
}

#[test]
fn acks_of_a_lost_connection_do_not_count() {
    play(include_str!("scripts/acks-of-a-lost-connection.txt"));
}

#[test]
fn repeated_ackepoch_does_not_count_toward_quorum() {
    play(include_str!("scripts/repeated-promise.txt"));
}

#[test]
fn a_server_refuses_a_client_that_has_seen_a_later_zxid() {
    play(include_str!("scripts/client-ahead-of-server.txt"));
}

#[test]
fn diff_has_no_gap_between_disk_log_and_committed_log() {
    play(include_str!("scripts/window-passes-log-read.txt"));
}

#[test]
fn a_power_failure_closes_no_connection() {
    play(include_str!("scripts/power-failure.txt"));
}

#[test]
fn servers_start_with_holes_in_their_last_unsynced_batch() {
    play(include_str!("scripts/lost-sectors.txt"));
}

#[test]
fn dropped_vote_is_resent_after_the_backoff() {
    play(include_str!("scripts/dropped-vote.txt"));
}

#[test]
fn former_leader_of_an_idle_epoch_wins_again() {
    play(include_str!("scripts/idle-leader-wins-again.txt"));
}

#[test]
fn late_joiner_of_an_idle_epoch_wins() {
    play(include_str!("scripts/late-joiner-wins.txt"));
}

#[test]
fn diff_from_one_log_file_has_no_size_limit() {
    play(include_str!("scripts/diff-from-one-log-file.txt"));
}

#[test]
fn only_the_leader_reports_the_start_of_an_epoch() {
    play(include_str!("scripts/zxids-of-a-new-epoch.txt"));
}

#[test]
fn removed_server_does_not_undo_a_shrink() {
    play(include_str!("scripts/removed-server-restarts.txt"));
}

#[test]
fn slow_disks_do_not_time_out() {
    play(include_str!("scripts/slow-disks-keep-their-roles.txt"));
}

#[test]
fn unidentified_learner_is_printed_as_none_and_stored_output_still_matches() {
    let text = "zablab script 2\ngiven established 2,3\nhold 1->3 FOLLOWERINFO\nstart 1\n\
                run until event LearnerRefused learner=none within 25s\n----\n\n";
    let script = script::parse(text).expect("script parses");
    let text = runs::rewrite(text, &script, &runs::play(&script, false).expect("script runs"));
    assert!(text.contains("S3 LearnerRefused learner=none "), "{text}");
    play(&text.replace("=none", &format!("={}", i64::MIN)));
}

#[test]
fn each_wait_of_a_new_leader_lasts_exactly_init_limit() {
    play(include_str!("scripts/init-limit-epoch-ack.txt"));
    play(include_str!("scripts/init-limit-newleader-ack.txt"));
}

#[test]
fn epoch_writes_do_not_share_one_init_limit() {
    play(include_str!("scripts/slow-epoch-writes.txt"));
    play(include_str!("scripts/slow-epoch-writes-on-both.txt"));
}

#[test]
fn old_quorum_alone_does_not_raise_current_epoch() {
    play(include_str!("scripts/departure-old-quorum-epoch.txt"));
}

#[test]
fn election_does_not_spread_a_proposed_config() {
    play(include_str!("scripts/reconfig-proposal-not-spread.txt"));
}

#[test]
fn damaged_end_of_an_older_log_prevents_startup() {
    play(include_str!("scripts/damaged-end-of-an-epoch.txt"));
}

#[test]
fn observer_does_not_return_to_the_previous_leader() {
    play(include_str!("scripts/departure-observer-old-leader.txt"));
}

#[test]
fn observer_raises_the_new_epoch() {
    play(include_str!("scripts/observer-raises-epoch.txt"));
}

#[test]
fn synchronized_follower_waits_only_sync_limit() {
    play(include_str!("scripts/init-limit-synchronized-follower.txt"));
}

#[test]
fn follower_synchronizes_during_the_leaders_epoch_write() {
    play(include_str!("scripts/slow-epoch-writes-crash.txt"));
}

#[test]
fn replaced_leader_does_not_define_the_checked_quorums() {
    play(include_str!("scripts/replaced-leader-with-longer-list.txt"));
}

#[test]
fn sync_limit_runs_from_the_proposal() {
    play(include_str!("scripts/timers-ack-deadline.txt"));
}

#[test]
fn leader_pings_before_the_ack_of_newleader() {
    play(include_str!("scripts/timers-early-pings.txt"));
}

#[test]
fn ticks_count_from_the_start_of_broadcast() {
    play(include_str!("scripts/timers-first-tick.txt"));
}

#[test]
fn server_with_pending_writes_answers_with_its_old_vote() {
    play(include_str!("scripts/timers-vote-during-shutdown.txt"));
}

#[test]
fn leader_checks_its_quorum_before_it_drops_slow_followers() {
    play(include_str!("scripts/timers-quorum-check-first.txt"));
}

#[test]
fn joining_follower_reports_its_hung_disk() {
    play(include_str!("scripts/hung-disk-after-newleader.txt"));
}

#[test]
fn observer_may_join_one_resend_interval_after_a_long_election() {
    play(include_str!("scripts/observer-asks-late.txt"));
}

#[test]
fn resumed_server_does_not_count_waiting_votes() {
    play(include_str!("scripts/waiting-votes.txt"));
}

#[test]
fn resumed_server_logs_waiting_writes() {
    play(include_str!("scripts/waiting-writes.txt"));
}

#[test]
fn server_without_power_sends_nothing() {
    play(include_str!("scripts/power-failure-behind-partition.txt"));
}

#[test]
fn moving_session_does_not_overtake_its_waiting_writes() {
    play(include_str!("scripts/queue-session-moves.txt"));
}

#[test]
fn expiry_does_not_overtake_waiting_requests() {
    play(include_str!("scripts/queue-session-ends.txt"));
}

#[test]
fn reaper_does_not_overtake_waiting_writes() {
    play(include_str!("scripts/queue-expiring-znodes.txt"));
}
