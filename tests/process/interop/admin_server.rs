//! Compares the AdminServers of ZooKeeper and Zablab, running as two followers in one ensemble.

use std::collections::BTreeSet;
use std::process::{Command, Stdio};

use serde_json::Value;
use zablab_harness::{
    ChildProcess, Ensemble, STARTUP_TIMEOUT, four_letter, free_ports, wait_for, wait_until, zablab,
};

use super::commands::zookeeper;
use crate::monitoring::http::{command, curl, url};

/// The commands whose responses must be identical.
const EQUAL: &str =
    "ruok isro lead obsr wchs hash dump gtmk stmk stmk?traceMask=x crst srst nonsense";
/// The commands whose responses must have the same fields.
const SAME_FIELDS: &str = "conf cons dirs envi lsnp srvr stat voting_view wchp zabstate";
const EQUAL_METRICS: &str = "znode_count ephemerals_count watch_count global_sessions peer_state \
    quorum_size approximate_data_size";
/// The ZooKeeper fields that Zablab does not report.
const UNSUPPORTED_FIELDS: &str = "all_reachable_addresses all_reachable_addresses_or_all \
    auth_failed_count \
    empty fsync_threshold_exceed_count non_mtlslocal_conn_count non_mtlsremote_conn_count \
    provider_null reachable_address reachable_or_one wildcard_addresses";

/// Returns the path and type of every field in `value`.
fn shape(value: &Value, path: &str) -> BTreeSet<String> {
    let kind = match value {
        Value::Object(fields) => {
            let kept =
                fields.iter().filter(|(key, _)| UNSUPPORTED_FIELDS.split(' ').all(|it| it != *key));
            return kept.flat_map(|(key, value)| shape(value, &format!("{path}.{key}"))).collect();
        }
        Value::Array(items) => {
            return items.iter().flat_map(|item| shape(item, &format!("{path}[]"))).collect();
        }
        Value::Null => "null",
        Value::Bool(_) => "boolean",
        Value::Number(number) if number.is_f64() => "fraction",
        Value::Number(_) => "integer",
        Value::String(_) => "text",
    };
    BTreeSet::from([format!("{path}: {kind}")])
}

/// Restarts follower `id` with its AdminServer, and returns the admin port.
fn enable_admin_server(ensemble: &mut Ensemble, id: u16) -> u16 {
    let port = free_ports(1);
    let address = format!("admin.serverAddress=127.0.0.1\nadmin.serverPort={port}\n");
    ensemble.spawn_with(id, &format!("admin.enableServer=true\n{address}"));
    ensemble.wait_for_mode(id, "follower");
    port
}

/// Starts a long-running client with an ephemeral znode and a watch, and writes enough to record a
/// digest.
fn client(ensemble: &Ensemble, id: u16, admin: u16) -> ChildProcess {
    let mut cli = Command::new(zablab());
    cli.args(["cli", "-server", &ensemble.hosts([id])]).stdin(Stdio::piped());
    let mut client = ChildProcess::start(cli.stdout(Stdio::null()).stderr(Stdio::null()));
    let writes = format!("set /{id} x\n").repeat(70);
    client.send(format!("create -e /{id}\n{writes}get /zookeeper watch\n"));
    let watches = || command(admin, "wchs")["num_paths"] == 1;
    assert!(wait_until(STARTUP_TIMEOUT, watches), "the watch is set");
    client
}

#[test]
fn admin_server_matches_zookeeper() {
    let mut ensemble = Ensemble::start(3);
    let leader = ensemble.leader();
    let ids: Vec<u16> = ensemble.ids().filter(|id| *id != leader).collect();
    let ours = enable_admin_server(&mut ensemble, ids[0]);
    ensemble.set_program(ids[1], zookeeper());
    let javas = enable_admin_server(&mut ensemble, ids[1]);
    let _clients = [client(&ensemble, ids[0], ours), client(&ensemble, ids[1], javas)];
    let both = |name| (command(ours, name), command(javas, name));
    let agree = || Some(both("zabstate")).filter(|(a, b)| a["last_zxid"] == b["last_zxid"]);
    wait_for(STARTUP_TIMEOUT, agree).expect("both servers should catch up");

    for name in SAME_FIELDS.split(' ') {
        let (ours, javas) = both(name);
        assert_eq!(shape(&ours, name), shape(&javas, name));
    }
    let views = both("voting_view");
    let voter = |view: &Value, id: u16| view["current_config"][id.to_string()].clone();
    assert_eq!(voter(&views.0, leader), voter(&views.1, leader));
    assert_eq!(voter(&views.0, ids[0])["client_address"], ensemble.hosts([ids[0]]));
    let monitors = both("mntr");
    let (our_shape, java_shape) = (shape(&monitors.0, ""), shape(&monitors.1, ""));
    assert_eq!(our_shape.difference(&java_shape).next(), None);
    for key in EQUAL_METRICS.split(' ') {
        assert_eq!(monitors.0[key], monitors.1[key], "{key}");
    }
    for name in EQUAL.split(' ') {
        let (ours, javas) = both(name);
        assert_eq!(ours, javas, "{name}");
    }
    assert_eq!(curl(&url(ours, "ruok"), &[]), curl(&url(javas, "ruok"), &[]));
    let digests = |id| four_letter(ensemble.port(id), "hash").filter(|text| !text.is_empty());
    assert_eq!(digests(ids[0]).expect("Zablab hash"), digests(ids[1]).expect("Java hash"));
}
