//! Replays recorded client sessions from ZooKeeper 3.8.0, standalone and in an ensemble. The
//! requests of all connections are sent in the order of the recorded zxids. Every reply and watch
//! event must match the recording byte for byte and in the same order.
//!
//! The servers use the recorded clocks for session ids and for the transaction times that appear in
//! stats. Lists of children and paths are sorted, because ZooKeeper returns them in hash order.
//! Every other difference must be an entry in [`ALLOWED`].

mod play;
mod recording;
mod servers;

use std::collections::BTreeMap;
use std::fs;

use bytes::Bytes;
use play::Replay;
use recording::vector;
use servers::Servers;
use zablab_core::config::FilesConfig;
use zablab_core::config::ServerConfig;
use zablab_core::storage::{FileId, ReadError, Recovered, StorageDir, recover, slice_at};
use zablab_core::tree::Database;
use zablab_core::types::{ServerId, WallMs, Zxid};
use zablab_core::wire::client::Stat;
use zablab_tests::allowed::ALLOWED;

/// The recordings of each run of the standalone server. Each run starts with the database of the
/// previous one.
const STANDALONE: [&[&str]; 3] = [
    &[
        "01-basic-crud",
        "01b-after-unknown-op",
        "02-watches",
        "02-watches-writer",
        "02-watches-eph",
        "03-auth-acl-multi",
        "03-noauth",
        "03-noauth2",
        "03-super",
        "04-sess-min",
        "04-reattach",
        "04-sess-max",
    ],
    &["06-after-restart", "06-throwaway", "06-ooo"],
    &["07-final"],
];
/// The recordings of a server that deletes empty containers and expired TTL znodes.
const REAPING: [&[&str]; 1] = [&["08-container-ttl"]];
/// The recordings of a server whose data directory was saved, before and after a restart.
const DATA_DIR: [&[&str]; 2] =
    [&["20-datadir-build", "20-second-session", "20-third-session"], &["20-after-restart"]];
/// The ensemble recordings, with the server id of each. Server 2 is the leader and 4 is an
/// observer.
const ENSEMBLE: [(&str, i64); 5] = [
    ("10-follower", 1),
    ("10-observer", 4),
    ("10-moved", 3),
    ("10-leader", 2),
    ("10-unknown-session", 3),
];
/// The recordings of server 1 in read-only mode.
const READ_ONLY: [(&str, i64); 2] =
    [("11-readonly-local-session", 1), ("11-rw-client-on-ro-server", 1)];

/// The maximum number of allowed differences.
const ALLOWED_MAX: usize = 20;

/// The configuration of the servers that made the recordings.
const COMMON_CFG: &str = "defaults=zookeeper\ndataDir=/data\n\
                    DigestAuthenticationProvider.superDigest=super:xQJmxLMiHGwaqBvst5y6rkB6HQs=\n";
const STANDALONE_CFG: &str = "clientPort=2181\ntickTime=2000\nextendedTypesEnabled=true\n\
                     znode.container.checkIntervalMs=2000\n";
const ENSEMBLE_CFG: &str = "tickTime=1000\ninitLimit=10\nsyncLimit=5\nreconfigEnabled=true\n\
                        server.1=127.0.0.1:23281:23381:participant;127.0.0.1:23181\n\
                        server.2=127.0.0.1:23282:23382:participant;127.0.0.1:23182\n\
                        server.3=127.0.0.1:23283:23383:participant;127.0.0.1:23183\n\
                        server.4=127.0.0.1:23284:23384:observer;127.0.0.1:23184\n";
const READ_ONLY_CFG: &str = "readonlymode.enabled=true\nlocalSessionsEnabled=true\n";

/// Returns the standalone configuration. A standalone ZooKeeper server uses server id 1.
fn standalone_config() -> ServerConfig {
    let mut config =
        ServerConfig::parse(&format!("{COMMON_CFG}{STANDALONE_CFG}"), None).expect("valid cfg");
    config.membership.me = ServerId(1);
    config
}

fn member_config(me: i64, more: &str) -> ServerConfig {
    let zoo_cfg = format!("{COMMON_CFG}{ENSEMBLE_CFG}{more}");
    ServerConfig::parse(&zoo_cfg, Some(&me.to_string())).expect("valid cfg")
}

/// Recovers the state from a recorded data directory.
fn recover_data_dir(folder: &str) -> Recovered {
    let mut files = BTreeMap::new();
    for entry in fs::read_dir(vector(folder)).expect("directory is readable") {
        let entry = entry.expect("an entry");
        let name = entry.file_name().into_string().expect("UTF-8 name");
        if !name.ends_with(".txt") {
            let content = Bytes::from(fs::read(entry.path()).expect("file is readable"));
            files.insert(FileId { folder: StorageDir::for_file_name(&name), name }, content);
        }
    }
    let list: Vec<FileId> = files.keys().cloned().collect();
    let mut read = |file: &FileId, at, len| {
        let missing = || ReadError { message: "no such file".into() };
        files.get(file).map(|content| slice_at(content, at, len)).ok_or_else(missing)
    };
    recover(&list, &mut read, FilesConfig::default()).expect("recovery succeeds").recovered
}

/// Replays the runs of a standalone server and returns its final database.
fn standalone(runs: &[&[&'static str]], play_on: impl Fn(&mut Replay)) -> Database {
    let mut database = Replay::genesis();
    for names in runs {
        let config = standalone_config();
        let me = config.membership.me;
        let mut servers = Servers::default();
        servers.start(config, Recovered::from_snapshot(database));
        let clients: Vec<_> = names.iter().map(|name| (*name, me)).collect();
        let mut play = Replay::new(servers, "client", &clients);
        play_on(&mut play);
        database = play.compare().clone();
    }
    database
}

#[test]
fn a_standalone_server_answers_as_recorded() {
    standalone(&STANDALONE, |play| while play.step() {});
}

/// The gaps between the recorded zxids are the server's own container and TTL deletions.
#[test]
fn containers_are_reaped_as_recorded() {
    let database = standalone(&REAPING, |play| while play.step_or_wait() {});
    assert!(database.tree.get("/cont").is_none() && database.tree.get("/ttl2").is_none());
    assert!(database.tree.get("/cont2").is_some() && database.tree.get("/ttl").is_some());
}

/// The resulting znodes must match ZooKeeper's saved data directory.
#[test]
fn database_matches_recorded_data_dir() {
    let database = standalone(&DATA_DIR, |play| while play.step() {});
    let recorded = recover_data_dir("datadir-standalone/version-2").database;
    assert_eq!(database.last_zxid, recorded.last_zxid);
    // Timestamps that appear in no recorded stat are unknown.
    let timeless = |stat: Stat| Stat { ctime: WallMs(0), mtime: WallMs(0), ..stat };
    let znodes = |database: &Database| -> Vec<_> {
        let znodes = database.tree.walk();
        znodes.map(|(path, it)| (path.clone(), it.data.clone(), timeless(it.stat()))).collect()
    };
    assert_eq!(znodes(&database), znodes(&recorded));
}

#[test]
fn an_ensemble_answers_as_recorded() {
    let mut servers = Servers::default();
    let mut start =
        |me| servers.start(member_config(me, ""), Recovered::from_snapshot(Replay::genesis()));
    start(1);
    start(2);
    servers.run_until_serving();
    assert_eq!(servers.leader(), Some(ServerId(2)));
    for me in [3, 4] {
        servers.start(member_config(me, ""), Recovered::from_snapshot(Replay::genesis()));
    }
    servers.run_until_serving();
    let clients = ENSEMBLE.map(|(name, at)| (name, ServerId(at)));
    let mut play = Replay::new(servers, "client-ensemble", &clients);
    while play.step() {}
    assert_eq!(play.compare().last_zxid, Zxid(0x1_0000_000e));
    assert!(play.is_open("10-moved"), "the moved session's new connection should stay open");
}

#[test]
fn a_server_without_a_quorum_answers_as_recorded() {
    let mut servers = Servers::default();
    servers.start(member_config(1, READ_ONLY_CFG), recover_data_dir("datadir-ensemble-trunc"));
    servers.run_until_serving();
    let clients = READ_ONLY.map(|(name, at)| (name, ServerId(at)));
    let mut play = Replay::new(servers, "client-ensemble", &clients);
    while play.step() {}
    assert_eq!(play.compare().last_zxid, Zxid(0x3_0000_0002));
}

/// Also checks that the number of allowed differences stays small.
#[test]
fn every_recording_is_played() {
    assert!(ALLOWED.len() <= ALLOWED_MAX);
    let runs = STANDALONE.iter().chain(&REAPING).chain(&DATA_DIR);
    let standalone = runs.flat_map(|names| names.iter().copied());
    let ensemble = ENSEMBLE.iter().chain(&READ_ONLY).map(|(name, _)| *name);
    for (folder, played) in
        [("client", standalone.collect::<Vec<_>>()), ("client-ensemble", ensemble.collect())]
    {
        let entries = fs::read_dir(vector(folder)).expect("directory is readable");
        let names = entries.map(|entry| entry.expect("an entry").file_name());
        let names = names.map(|name| name.into_string().expect("UTF-8 name"));
        for name in names.filter_map(|name| name.strip_suffix(".c2s.bin").map(String::from)) {
            assert!(played.contains(&&*name), "{folder}/{name}");
        }
    }
}
