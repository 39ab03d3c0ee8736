//! Real servers whose histories differ: the durable stop, its report, and both remedies.

use std::collections::BTreeMap;
use std::fs;
use std::path::PathBuf;

use zablab_harness::{Ensemble, Fault, capture, contents};

const CAUSE: &str = "this server has committed data that its leader, server 3 in epoch 1, lacks";

/// Returns the snapshots and logs of server `id`.
fn history_files(ensemble: &Ensemble, id: u16) -> BTreeMap<PathBuf, Vec<u8>> {
    let mut files = contents(&ensemble.data_dir(id).join("version-2"));
    files.retain(|path, _| {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        name.starts_with("log.") || name.starts_with("snapshot.")
    });
    files
}

/// Lets servers 2 and 3 form an ensemble without server 1, and write to it.
fn form_other_ensemble(ensemble: &mut Ensemble) {
    ensemble.spawn_with(2, "");
    ensemble.serve_with(3, "");
    ensemble.cli(3, "create /new\ncreate /newer\n");
}

#[test]
fn a_server_that_has_run_alone_stops_until_the_others_give_way() {
    for members in [&[][..], &[1]] {
        let mut ensemble = Ensemble::stopped(3, "");
        ensemble.configure_members(
            1,
            members,
            "standaloneEnabled=false\n".repeat(members.len()).as_str(),
        );
        ensemble.serve(1);
        ensemble.write(1, 1);
        ensemble.crash(1);

        form_other_ensemble(&mut ensemble);
        ensemble.configure(1, "");
        let log = ensemble.expect_start_failure(1);
        assert!(log.contains("lacks: the znode /n-0"), "{log}");
        assert!(log.contains("start this server first"), "{log}");

        // It must not win an election, although the others are gone.
        ensemble.inject(Fault::Crash, &[2, 3]);
        ensemble.inject(Fault::Wipe, &[2, 3]);
        let log = ensemble.expect_start_failure(1);
        assert!(log.contains("lacks: the znode /n-0") && !log.contains("Looking"), "{log}");

        fs::remove_file(ensemble.data_dir(1).join("version-2/diverged")).expect("it has stopped");
        ensemble.spawn(1);
        ensemble.wait_for_line(1, "role: Looking");
        ensemble.spawn(2);
        ensemble.spawn(3);
        ensemble.wait_until_all_serve();
        ensemble.assert_all_replicated();
    }
}

#[test]
fn the_survivor_of_a_wiped_majority_keeps_its_files_until_it_is_resynchronized() {
    let mut ensemble = Ensemble::start(3);
    ensemble.cli(1, "create /old\n");
    ensemble.inject(Fault::Stop, &[1]);
    ensemble.inject(Fault::Crash, &[2, 3]);
    ensemble.inject(Fault::Wipe, &[2, 3]);
    let before = history_files(&ensemble, 1);

    form_other_ensemble(&mut ensemble);
    let log = ensemble.expect_start_failure(1);
    assert!(log.contains("digest mismatch") && log.contains(CAUSE), "{log}");
    assert!(history_files(&ensemble, 1) == before, "{:?}", history_files(&ensemble, 1).keys());

    for command in [&["status"][..], &["dump", "--check"]] {
        let report = capture(ensemble.command(1, command[0]).args(&command[1..]));
        assert_ne!(report.code, Some(0));
        assert!(report.stderr.contains(CAUSE), "{}", report.stderr);
        assert!(report.stderr.contains("To keep the leader's history"), "{}", report.stderr);
    }

    ensemble.inject(Fault::Wipe, &[1]);
    ensemble.serve(1);
    assert!(ensemble.cli(1, "ls /\n").contains("[new, newer, zookeeper]"));
    assert_eq!(ensemble.metric(1, "zk_digest_mismatches_count"), 0);
}

#[test]
fn standalone_servers_without_znodes_form_an_ensemble() {
    let mut ensemble = Ensemble::stopped(3, "");
    for id in ensemble.ids() {
        ensemble.configure_members(id, &[], "");
        ensemble.serve(id);
        ensemble.cli(id, &"create /test\ndelete /test\n".repeat(id.into()));
        ensemble.inject(Fault::Stop, &[id]);
    }

    ensemble.start_all();
    ensemble.write(1, 1);
    ensemble.assert_all_replicated();
}
