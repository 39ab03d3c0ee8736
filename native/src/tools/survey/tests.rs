use zablab_core::config::HostPort;
use zablab_core::types::SessionId;

use super::quorum::Verdict;
use super::target::{as_server_list, client_addresses, read_settings};
use super::*;

const THREE: &str = "server.1=a:1:2\nserver.2=b:1:2\nserver.3=c:1:2\n";

fn srvr(mode: &str, zxid: u64) -> Answer {
    probe::parse(&format!(
        "Zookeeper version: 3.9.5-x, built on y\nZxid: {zxid:#x}\nMode: {mode}\n"
    ))
}

/// Each server is `HOST MODE ZXID`, or `HOST` if it does not answer. The hosts a, b, c… that answer
/// report the ids 1, 2, 3…
fn overview(members: &str, servers: &[&str]) -> Overview {
    let members = read_settings(members).expect("valid members").0;
    let mut findings = Findings { servers: Vec::new(), members, timeouts: None };
    let mut addresses = Vec::new();
    for server in servers {
        let words: Vec<_> = server.split(' ').collect();
        let (answer, id) = match words[..] {
            [host, mode, zxid] => (
                srvr(mode, u64::from_str_radix(zxid, 16).expect("a zxid")),
                Some(ServerId(i64::from(host.as_bytes()[0] - b'a') + 1)),
            ),
            _ => (Answer { state: State::Refused, statistics: None, problem: None }, None),
        };
        addresses.push(HostPort { host: words[0].into(), port: 2181 });
        findings.servers.push(ServerFindings { answer, lag: Some(0), id, login_error: None });
    }
    Overview::new(&addresses, &findings)
}

#[test]
fn a_quorum_needs_a_leader_and_enough_voters() {
    let observer = format!("{THREE}server.4=d:1:2:observer");
    let weighted = format!("{THREE}group.1=1:2:3\nweight.1=3");
    let cases: [(&str, &[&str], Verdict); 14] = [
        (THREE, &["a leader 1", "b follower 1", "c"], Verdict::Serves),
        (THREE, &["a leader 1", "b follower 1"], Verdict::Serves),
        (THREE, &["a leader 1", "b", "c"], Verdict::TooFewFollowers),
        (THREE, &["a", "b follower 1", "c follower 1"], Verdict::NoLeader),
        (THREE, &["tunnel", "b follower 1", "c follower 1"], Verdict::NoLeader),
        (THREE, &["b follower 1", "c follower 1"], Verdict::Unknown),
        (THREE, &["a leader 1", "alias leader 1"], Verdict::Unknown),
        (&observer, &["a leader 1", "b", "c", "d observer 1"], Verdict::TooFewFollowers),
        (&weighted, &["a leader 1", "b", "c"], Verdict::Serves),
        (&weighted, &["a", "b leader 1", "c follower 1"], Verdict::TooFewFollowers),
        ("", &["a leader 1", "b", "c"], Verdict::TooFewFollowers),
        ("", &["a follower 1"], Verdict::Unknown),
        ("", &["a standalone 1"], Verdict::Standalone),
        (THREE, &["a leader 1", "b follower 1", "c standalone 1"], Verdict::NotOneEnsemble),
    ];
    for (members, servers, expected) in cases {
        assert_eq!(overview(members, servers).quorum.verdict, expected, "{members} {servers:?}");
    }
}

#[test]
fn a_learner_with_an_older_zxid_has_neither_epoch_nor_lag() {
    let servers = ["a leader 400000009", "b follower 400000007", "c leader 500000000"];
    let overview = overview(THREE, &servers);

    assert_eq!((overview.leader.as_deref(), overview.epoch), (Some("c:2181"), Some(5)));
    let known: Vec<_> = overview.servers.iter().map(|it| (it.epoch, it.lag)).collect();
    assert_eq!(known, [(Some(4), None), (None, None), (Some(5), None)]);
}

#[test]
fn lag_is_counted_within_an_epoch() {
    let leader = Some(Zxid(0x2_0000_0009));
    assert_eq!(lag(&srvr("follower", 0x2_0000_0004), leader), Some(5));
    assert_eq!(lag(&srvr("observer", 0x2_0000_000b), leader), Some(0));
    assert_eq!(lag(&srvr("follower", 0x1_0000_0004), leader), None);
}

#[test]
fn a_silent_server_gets_an_id_only_from_its_address() {
    let ids = |members, servers| -> Vec<_> {
        overview(members, servers).servers.iter().map(|server| server.id).collect()
    };
    assert_eq!(ids(THREE, &["a leader 1", "b", "typo"]), [Some(1), Some(2), None]);
    assert_eq!(ids("server.1=a:1:2\nserver.2=a:3:4", &["a"]), [None]);
    assert_eq!(ids("server.1=a:1:2;2180\nserver.2=a:3:4;2181", &["a"]), [Some(2)]);
}

#[test]
fn a_session_names_its_server_unless_two_ids_end_alike() {
    let members = Ensemble::parse("server.1=a:1:2\nserver.257=b:1:2\nserver.456=c:1:2");
    let members = members.expect("valid members");
    let creator = |byte: i64| identity::creator_of(SessionId(byte << 56 | 7), Some(&members));
    assert_eq!(creator(200), Some(ServerId(456)));
    assert_eq!(creator(1), None);
}

#[test]
fn a_configuration_gives_the_client_addresses() {
    let addresses = |zoo_cfg: &str, is_secure| {
        let members = read_settings(zoo_cfg).expect("valid settings").0;
        let addresses = client_addresses(zoo_cfg, members.as_ref(), is_secure)?;
        Ok::<_, String>(addresses.iter().map(HostPort::to_string).collect::<Vec<_>>().join(","))
    };
    let zoo_cfg = "clientPort = 7\nsecureClientPort=8\nkerberos.removeHostFromPrincipal=true\n\
                   server.1=a:1:2\nserver.2=b:1:2;5\nserver.3=c:1:2;d:6";

    assert_eq!(addresses(zoo_cfg, false).as_deref(), Ok("a:7,b:5,d:6"));
    assert_eq!(addresses(zoo_cfg, true).as_deref(), Ok("a:8,b:8,d:8"));
    assert_eq!(addresses("clientPort=7", false).as_deref(), Ok("localhost:7"));
    assert!(addresses(THREE, false).is_err_and(|error| error.contains("no client port")));
    let one_host = "clientPort=7\nserver.1=a:1:2\nserver.2=a:3:4";
    assert!(addresses(one_host, false).is_err_and(|error| error.contains("several servers")));
}

#[test]
fn an_argument_with_a_port_or_a_comma_lists_servers() {
    for list in ["zoo1:2181", "zoo1,zoo2", "[::1]:2181/app"] {
        assert_eq!(as_server_list(list.as_ref()), Some(list));
    }
    for file in ["zoo.cfg", "/etc/a:b/zoo.cfg", "./a,b.cfg"] {
        assert_eq!(as_server_list(file.as_ref()), None);
    }
}
