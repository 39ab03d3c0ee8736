//! Learners rejoin a busy leader, and none may take its history for a foreign one.
//!
//! ZooKeeper's leader computes wrong digests for some changes of the root, and for non-ASCII paths
//! in an ASCII locale. Under load, it also truncates transactions that it has committed.

use std::io;
use std::net::SocketAddr;
use std::process::Command;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;

use zablab_core::tree::acl_cache::{ALL, world_anyone};
use zablab_core::wire::client::{CreateMode, DeleteRequest, MultiOp, Request, SetAclRequest};
use zablab_harness::requests::{create, new_data, new_znode, set_data};
use zablab_harness::{Ensemble, Fault, RawSession, SetOnDrop, Timeouts};

use super::commands::zookeeper;

const SETTINGS: &str = "extendedTypesEnabled=true\nznode.container.checkIntervalMs=200\n";
const RECONFIG: &str = "reconfigEnabled=true\nstandaloneEnabled=false\nskipACL=yes\n";

/// Returns three stopped servers. Those in `java` are ZooKeeper with the default charset `charset`.
fn servers(java: &[u16], charset: &str, settings: &str) -> Ensemble {
    let mut ensemble = Ensemble::stopped(3, &format!("{SETTINGS}{settings}"));
    for id in java {
        let mut launcher = Command::new("env");
        launcher.env("_JAVA_OPTIONS", format!("-Dfile.encoding={charset}"));
        ensemble.set_program(*id, zookeeper());
        ensemble.set_launcher(*id, launcher);
    }
    ensemble
}

/// Returns requests after which ZooKeeper's digest is wrong until its pipeline is empty.
fn root_changes() -> Vec<Request> {
    let delete = |path: &str| Request::Delete(DeleteRequest { path: path.into(), version: -1 });
    let child = MultiOp::Create(new_znode("/a", None, CreateMode::Persistent));
    let acl = SetAclRequest { path: "/".into(), acl: vec![world_anyone(ALL)], version: -1 };
    vec![
        Request::Multi(vec![MultiOp::SetData(new_data("/", 1)), child]),
        Request::SetAcl(acl),
        create("/b"),
        delete("/a"),
        delete("/b"),
    ]
}

/// Repeats `requests` on the leader, server 3, in a new session after each failure.
fn repeat(server: SocketAddr, requests: &[Request], is_done: &AtomicBool) {
    let run = || -> io::Result<()> {
        let mut session = RawSession::open(server, Timeouts::DEFAULT)?;
        while !is_done.load(Ordering::Relaxed) {
            session.pipeline(requests)?;
        }
        Ok(())
    };
    while run().is_err() && !is_done.load(Ordering::Relaxed) {
        thread::sleep(std::time::Duration::from_millis(100));
    }
}

/// Runs `disturb` `rounds` times under load, and checks that all servers still serve one tree.
fn check_rejoins(ensemble: &mut Ensemble, rounds: u32, disturb: impl Fn(&mut Ensemble, u32)) {
    ensemble.start_in_order("");
    ensemble.cli(3, "create /配置\ncreate /hot\ncreate /wide\nsetquota -N 100000 /wide\n");
    let wide: Vec<_> = (0..rounds * 1000).map(|n| create(&format!("/wide/{n}"))).collect();
    for chunk in wide.chunks(500) {
        ensemble.connect(3).pipeline(chunk).expect("the leader serves");
    }

    // Long replies delay the leader's commits on their way to its tree.
    let reads = vec![Request::GetChildren { path: "/wide".into(), watch: false }; 30];
    let writes = [root_changes(), vec![set_data("/hot", 10); 400]].concat();
    let leader = ensemble.address(3);
    let is_done = AtomicBool::new(false);
    thread::scope(|scope| {
        let _stop = SetOnDrop(&is_done);
        scope.spawn(|| repeat(leader, &writes, &is_done));
        scope.spawn(|| repeat(leader, &reads, &is_done));
        for round in 0..rounds {
            disturb(ensemble, round);
            ensemble.wait_until_all_serve();
            let changes =
                format!("create -t 100 /ttl-{round}\ndelete /wide/{round}\nset /配置 {round}\n");
            ensemble.cli(3, &changes);
        }
    });

    ensemble.wait_until_all_serve();
    ensemble.write(3, 1);
    ensemble.assert_all_replicated();
    let state = |id| ensemble.cli(id, "sync /\nget -s /hot\nget -s /配置\nstat /wide\n");
    let stats = |id| state(id).lines().filter(|it| it.contains(" = ")).collect::<String>();
    assert_eq!([stats(1), stats(2)], [stats(3), stats(3)]);
}

/// Alternates between the followers, and between a lost connection and a restart.
fn reset_or_restart(ensemble: &mut Ensemble, round: u32) {
    let follower = if round.is_multiple_of(2) { 1 } else { 2 };
    if round % 4 == 3 || round.is_multiple_of(8) {
        ensemble.crash(follower);
        ensemble.spawn(follower);
    } else {
        ensemble.inject(Fault::Reset, &[follower]);
    }
}

#[test]
fn followers_count_the_wrong_digests_of_a_zookeeper_leader_and_keep_serving() {
    let mut ensemble = servers(&[3], "US-ASCII", "");
    ensemble.enable_proxies();
    check_rejoins(&mut ensemble, 2, reset_or_restart);
    assert!(ensemble.metric(1, "zk_digest_mismatches_count") > 0);
}

#[test]
#[ignore = "keeps Java busy for minutes"]
fn no_learner_stops_under_either_kind_of_leader() {
    for (java, charset) in [(&[3][..], "UTF-8"), (&[3], "US-ASCII"), (&[1], "US-ASCII")] {
        let mut ensemble = servers(java, charset, "");
        ensemble.enable_proxies();
        check_rejoins(&mut ensemble, 20, reset_or_restart);
    }
}

#[test]
#[ignore = "keeps Java busy for minutes"]
fn no_learner_stops_while_its_role_is_reconfigured() {
    for java in [3, 1] {
        check_rejoins(&mut servers(&[java], "UTF-8", RECONFIG), 6, |ensemble, round| {
            let role = if round.is_multiple_of(2) { "observer" } else { "participant" };
            ensemble.cli(3, &format!("reconfig -add {}\n", ensemble.member(2, role)));
            ensemble.wait_for_mode(2, if role == "observer" { role } else { "follower" });
            ensemble.crash(2);
            ensemble.spawn(2);
        });
    }
}
