//! Tests dynamic reconfiguration under continuous write load.

use std::fs;
use std::time::Duration;

use zablab_harness::{Ensemble, cli};

use super::clients::kazoo;
use super::crashes::{Writer, check_numbers};

const TIMEOUT: Duration = Duration::from_secs(120);
const NUMBERS: usize = 3000;
const LINES: &str = "reconfigEnabled=true\nskipACL=yes\n";

/// Runs `reconfig.py` and returns the active configuration that it reads afterwards.
fn reconfigure(ensemble: &Ensemble, verb: &str, what: &str) -> String {
    kazoo("reconfig.py", &[&ensemble.all_hosts(), verb, what], TIMEOUT)
}

/// A server joins as an observer and becomes a voter. Then a follower and the leader are removed.
/// No acknowledged write is lost, and killed servers restart from the rewritten config files.
#[test]
fn members_join_change_their_role_and_leave_under_load() {
    let mut ensemble = Ensemble::configured(3, LINES);
    let mut writer = Writer::start(&ensemble.all_hosts(), NUMBERS);
    writer.until_acknowledged(NUMBERS / 10);

    let joiner = ensemble.join();
    let config = reconfigure(&ensemble, "joining", &ensemble.member(joiner, "observer"));
    assert!(config.contains(&ensemble.member(joiner, "observer")), "{config}");
    ensemble.wait_for_mode(joiner, "observer");
    writer.until_acknowledged(NUMBERS / 5);

    let config = reconfigure(&ensemble, "joining", &ensemble.member(joiner, "participant"));
    assert!(config.contains(&ensemble.member(joiner, "participant")), "{config}");
    ensemble.wait_for_mode(joiner, "follower");
    writer.until_acknowledged(NUMBERS / 3);

    let gone = ensemble.ids().find(|id| *id != joiner && *id != ensemble.leader());
    let gone = gone.expect("another follower exists");
    let config = cli(&ensemble.all_hosts(), &format!("reconfig -remove {gone}"));
    let (said, config) = config.split_once('\n').expect("multi-line output");
    assert_eq!(said, "Committed new configuration:");
    assert!(!config.contains(&format!("server.{gone}=")), "{config}");
    ensemble.crash(gone);
    writer.until_acknowledged(NUMBERS / 2);

    // The departing leader designates its successor.
    let old = ensemble.leader();
    let config = reconfigure(&ensemble, "leaving", &old.to_string());
    assert!(!config.contains(&format!("server.{old}=")), "{config}");
    ensemble.crash(old);
    let leader = ensemble.leader();
    assert!(leader != old && leader != gone, "removed server {leader} is the leader");
    writer.finish();

    let members: Vec<u16> = ensemble.ids().filter(|id| *id != gone && *id != old).collect();
    assert_eq!(members.len(), 2);
    check_numbers(&ensemble.hosts(members.iter().copied()), NUMBERS);
    for id in &members {
        ensemble.crash(*id);
    }
    for id in &members {
        let zoo_cfg = fs::read_to_string(ensemble.server_dir(*id).join("zoo.cfg"));
        let zoo_cfg = zoo_cfg.expect("zoo.cfg exists");
        let is_there = |text| zoo_cfg.contains(text);
        assert!(is_there("dynamicConfigFile=") && !is_there("server."), "{zoo_cfg}");
        ensemble.spawn(*id);
    }
    check_numbers(&ensemble.hosts(members), NUMBERS);
    // A removed server no longer finds itself in its own configuration.
    let why = ensemble.expect_start_failure(old);
    assert!(why.contains(&format!("server.{old} is not configured")), "{why}");
}
