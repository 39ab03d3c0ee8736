//! Tests of the files that a reconfiguration leaves behind: restarts, links and restores.

use std::fs;
use std::os::unix::fs::symlink;
use std::path::Path;

use zablab_harness::{
    Ensemble, STARTUP_TIMEOUT, cli, cli_command, finish, four_letter, run_to_failure, wait_for,
};

const LINES: &str = "reconfigEnabled=true\nstandaloneEnabled=false\nskipACL=yes\n";

fn read(path: impl AsRef<Path>) -> String {
    fs::read_to_string(path).expect("the file exists")
}

fn write(path: impl AsRef<Path>, text: &str) {
    fs::write(path, text).expect("the directory is writable");
}

/// Starts an ensemble of one voter.
fn single_voter() -> Ensemble {
    let mut ensemble = Ensemble::stopped(1, LINES);
    ensemble.serve_with(1, &format!("{}\n", ensemble.member(1, "participant")));
    ensemble
}

/// Waits until server `id` has rewritten its `zoo.cfg`, and returns the dynamic file's path.
fn dynamic_file(ensemble: &Ensemble, id: u16) -> String {
    let named = || {
        let zoo_cfg = read(ensemble.server_dir(id).join("zoo.cfg"));
        Some(zoo_cfg.split_once("dynamicConfigFile=")?.1.trim().to_owned())
    };
    wait_for(STARTUP_TIMEOUT, named).expect("zoo.cfg is rewritten")
}

#[test]
fn a_joiner_does_not_vote_with_its_initial_list_again() {
    let mut ensemble = single_voter();
    cli(&ensemble.hosts([1]), "create /kept");
    ensemble.join();
    let joiner = ensemble.join();
    ensemble.wait_for_mode(joiner, "follower");
    dynamic_file(&ensemble, joiner);
    ensemble.crash(joiner);
    let zoo_cfg = ensemble.server_dir(joiner).join("zoo.cfg");
    let why = ensemble.expect_start_failure(joiner);
    assert!(why.contains("stopped before a reconfig added it"), "{why}");

    // The active configuration has one voter, but the joiner must not run standalone.
    write(&zoo_cfg, &read(&zoo_cfg).replace("standaloneEnabled=false\n", ""));
    let why = ensemble.expect_start_failure(joiner);
    assert!(why.contains("stopped before a reconfig added it"), "{why}");

    // In the initial file, the joiners are two of three voters.
    let initial = read(zoo_cfg.with_extension("cfg.bak"));
    write(&zoo_cfg, &initial);
    let why = ensemble.expect_start_failure(joiner);
    assert!(why.contains("could elect a second leader"), "{why}");

    let mut corrected = initial;
    for id in [2, joiner] {
        let election = ensemble.ports(id).election;
        corrected = corrected
            .replace(&format!(":{election}:participant"), &format!(":{election}:observer"));
    }
    write(&zoo_cfg, &corrected);
    ensemble.serve(joiner);
    assert!(cli(&ensemble.hosts([joiner]), "ls /").contains("kept"));
}

#[test]
fn a_server_that_is_restored_with_a_new_id_restarts_before_it_has_a_quorum() {
    let mut ensemble = single_voter();
    cli(&ensemble.hosts([1]), "create /kept");
    // A restart takes a snapshot, which has the configuration.
    ensemble.crash(1);
    ensemble.serve(1);
    let former = dynamic_file(&ensemble, 1);
    let home = ensemble.server_dir(1);
    let has_snapshot = wait_for(STARTUP_TIMEOUT, || {
        let files = fs::read_dir(home.join("data/version-2")).ok()?;
        let mut names = files.flatten().map(|file| file.file_name().display().to_string());
        names.find(|name| name.starts_with("snapshot.") && name != "snapshot.0")
    });
    assert!(has_snapshot.is_some(), "{}", ensemble.log(1));
    ensemble.crash(1);

    let members =
        format!("{}\n{}\n", ensemble.member(2, "participant"), ensemble.member(3, "participant"));
    let settings = format!(
        "initLimit=10\nsyncLimit=5\ndataDir={}\nadmin.enableServer=false\n{LINES}",
        home.join("data").display()
    );
    write(home.join("zoo.cfg"), &format!("{settings}{members}"));
    write(home.join("data/myid"), "2\n");

    // The former ensemble's dynamic file is there only if the backup is restored in place.
    for is_in_place in [true, true, false] {
        if !is_in_place {
            fs::remove_file(&former).expect("the dynamic file exists");
        }
        ensemble.spawn(1);
        let answers = wait_for(STARTUP_TIMEOUT, || four_letter(ensemble.port(2), "srvr"));
        let log = ensemble.log(1);
        assert!(answers.is_some() && log.contains("could elect a second leader"), "{log}");
        ensemble.crash(1);
    }
}

#[test]
fn a_proposal_next_to_the_target_of_a_link_counts_until_it_is_discarded() {
    let mut ensemble = Ensemble::configured(3, LINES);
    let id = ensemble.follower();
    let active = dynamic_file(&ensemble, id);
    ensemble.crash(id);
    let home = ensemble.server_dir(id);
    fs::create_dir(home.join("real")).expect("the directory is writable");
    fs::rename(home.join("zoo.cfg"), home.join("real/zoo.cfg")).expect("zoo.cfg exists");
    symlink("real/zoo.cfg", home.join("zoo.cfg")).expect("the directory is writable");
    let proposal = format!("{}\nversion=ff00000001", read(active));
    write(home.join("real/zoo.cfg.dynamic.next"), &proposal);

    // The leader does not have this proposal, so its NEWLEADER discards it.
    ensemble.serve(id);
    assert!(ensemble.log(id).contains("the proposed configuration is now in"));
    assert_eq!(read(home.join("real/zoo.cfg.dynamic.next.moved")), proposal);
    for place in ["zoo.cfg.dynamic.next", "real/zoo.cfg.dynamic.next"] {
        assert!(!home.join(place).exists(), "{place}");
    }
}

#[test]
fn reconfig_is_refused_while_the_version_is_ahead_of_the_data() {
    let mut ensemble = single_voter();
    let mut active = dynamic_file(&ensemble, 1);
    let zoo_cfg = ensemble.server_dir(1).join("zoo.cfg");
    let mut restart_with = |ensemble: &mut Ensemble, suffix: &str| {
        ensemble.crash(1);
        let renamed = format!("{}{suffix}", zoo_cfg.display());
        fs::rename(&active, &renamed).expect("the dynamic file exists");
        write(&zoo_cfg, &read(&zoo_cfg).replace(&active, &renamed));
        active = renamed;
        ensemble.serve(1);
    };
    let observer = ensemble.member(2, "observer");
    let mut add = cli_command(&ensemble.hosts([1]));
    add.args(["reconfig", "-add", &observer]);

    // This is the state after the restore of a backup from an earlier epoch.
    restart_with(&mut ensemble, ".dynamic.900000000");
    run_to_failure(&mut add, STARTUP_TIMEOUT);
    assert!(ensemble.log(1).contains("refused a reconfig"), "{}", ensemble.log(1));

    restart_with(&mut ensemble, ".dynamic");
    finish(&mut add, "", STARTUP_TIMEOUT);
    let conf = four_letter(ensemble.port(1), "conf").expect("the server answers");
    assert!(conf.contains(&observer), "{conf}");
}
