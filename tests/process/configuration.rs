//! Tests with realistic configuration files: various text encodings, and JVM options from
//! `java.env` and the environment.

use std::fs;
use std::net::TcpListener;
use std::time::Duration;

use zablab_harness::{
    Ensemble, STARTUP_TIMEOUT, Standalone, finish, four_letter, free_ports, mode, run_cli,
    run_to_failure, wait_for,
};

const TIMEOUT: Duration = Duration::from_secs(60);

fn utf_16(text: &str) -> Vec<u8> {
    format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect()
}

#[test]
fn reconfig_preserves_comments_in_any_encoding() {
    let (gbk, comment) = (&b"# \xd0\xc4\xcc\xf8\n"[..], "# 心跳\r\n");
    let mut ensemble = Ensemble::configured(3, "");
    let mut saved = Vec::new();
    for id in ensemble.ids() {
        ensemble.crash(id);
        let folder = ensemble.server_dir(id);
        let text = fs::read_to_string(folder.join("zoo.cfg")).expect("zoo.cfg exists");
        let text = text + "reconfigEnabled=true\nskipACL=yes\n";
        let (bytes, kept) = match id {
            1 => ([gbk, text.as_bytes()].concat(), gbk),
            2 => (utf_16(&format!("{comment}{text}")), comment.as_bytes()),
            _ => (format!("\u{feff}{comment}{text}").into_bytes(), comment.as_bytes()),
        };
        fs::write(folder.join("zoo.cfg"), &bytes).expect("file is writable");
        fs::write(folder.join("data/myid"), utf_16(&format!("{id}\r\n"))).expect("write myid");
        saved.push((id, folder, bytes, kept));
    }
    ensemble.ids().for_each(|id| ensemble.spawn(id));
    let change = format!("reconfig -add {}\n", ensemble.member(4, "observer"));
    assert!(run_cli(ensemble.port(ensemble.leader()), &change).contains("server.4="));
    for (id, folder, bytes, kept) in saved {
        let read = |name| fs::read(folder.join(name)).expect("file exists");
        let is_new = |text: &Vec<u8>| String::from_utf8_lossy(text).contains("dynamicConfigFile=");
        let new = wait_for(STARTUP_TIMEOUT, || Some(read("zoo.cfg")).filter(is_new));
        assert!(new.expect("zoo.cfg is rewritten").starts_with(kept), "server {id}");
        assert_eq!(read("zoo.cfg.bak"), bytes);
        ensemble.crash(id);
        ensemble.serve(id);
    }
}

#[test]
fn reads_jvm_options_from_environment_and_java_env() {
    let server = Standalone::new("");
    let script = "export JVMFLAGS=\"$JVMFLAGS -Xmx1g \\\n \
                  -Dzookeeper.DigestAuthenticationProvider.digestAlg=SHA-256\"\n";
    fs::write(server.path("java.env"), script).expect("directory is writable");
    let mut start = server.command("start");
    start.env("SERVER_JVMFLAGS", "-Dzookeeper.4lw.commands.whitelist=ruok");
    start.env("JVMFLAGS", "-Dzookeeper.extendedTypesEnabled=true");
    finish(&mut start, "", TIMEOUT);
    assert_eq!(four_letter(server.port, "ruok").as_deref(), Some("imok"));
    assert!(mode(server.port).is_some(), "srvr should always be allowed");
    let commands = "addauth digest bob:secret\ncreate -t 60000 /a x auth::cdrwa\ngetAcl /a\n";
    let said = run_cli(server.port, commands);
    assert!(said.contains("bob:huAluaVu3uER4LIpielGv9Qqk5x3YVDr6I2R/mXf2wE="), "{said}");
}

#[test]
fn accepts_host_aliases_and_shows_warnings_with_errors() {
    let server = Standalone::new("");
    let text = fs::read_to_string(server.config()).expect("file exists");
    let write = |text: String| fs::write(server.config(), text).expect("file is writable");
    let refusal = |text| {
        write(text);
        run_to_failure(&mut server.command("serve"), TIMEOUT)
    };
    let said = refusal(text.replace("dataDir", "datadir"));
    assert!(said.contains("dataDir is missing\n  warning: line 2: datadir "), "{said}");
    let by_name = text.replace("127.0.0.1", "localhost");
    let with_line = |host| format!("{by_name}server.1=localhost:1:2;{host}:{}\n", server.port);
    assert!(refusal(with_line("127.0.0.2")).contains("conflicting client addresses: localhost"));
    write(with_line("127.0.0.1"));
    server.expect("start", 0);
}

#[test]
fn standalone_server_ignores_ensemble_settings() {
    let server = Standalone::new("initLimit=0\nsyncLimit=0\n");
    let folder = server.path("data/version-2");
    fs::create_dir(&folder).expect("directory is created");
    fs::write(folder.join("acceptedEpoch"), "").expect("directory is writable");
    server.expect("start", 0);
    assert!(run_cli(server.port, "create /a 1\nget /a\n").ends_with("1\n"));
}

#[test]
fn a_server_keeps_voting_while_its_new_client_port_is_in_use() {
    let ensemble = Ensemble::configured(2, "reconfigEnabled=true\nskipACL=yes\n");
    let (leader, follower) = (ensemble.port(ensemble.leader()), ensemble.follower());
    let port = free_ports(1);
    let other_program = TcpListener::bind(("127.0.0.1", port)).expect("the port is free");
    let line = ensemble.member(follower, "participant");
    let (peer_ports, _) = line.split_once(';').expect("the line has a client port");
    run_cli(leader, &format!("reconfig -add {peer_ports};127.0.0.1:{port}\n"));
    ensemble.wait_for_line(follower, "; retrying");
    assert!(run_cli(leader, "create /both voted\nget /both\n").contains("voted"));
    drop(other_program);
    assert_eq!(wait_for(TIMEOUT, || mode(port)).as_deref(), Some("follower"));
}
