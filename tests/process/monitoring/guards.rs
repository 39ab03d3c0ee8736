//! Tests the AdminServer's access control, and that its failures do not affect clients.

use std::fs;
use std::net::{TcpListener, TcpStream};

use zablab_harness::{STARTUP_TIMEOUT, Standalone, TempDir, four_letter, free_ports, wait_for};

use super::http::{PROMETHEUS, curl, url};
use crate::certificates::Certificates;

/// Starts a server and returns it with its AdminServer port.
fn started(lines: &str) -> (Standalone, u16) {
    let port = free_ports(1);
    let server =
        Standalone::started(&format!("admin.enableServer=true\nadmin.serverPort={port}\n{lines}"));
    (server, port)
}

#[test]
fn commands_that_list_sessions_or_paths_need_the_whitelist() {
    let (_server, port) = started("4lw.commands.whitelist=wchp\n");
    let names = ["dump", "connections", "wchc", "watches_by_path", "ruok", "stats"];
    let statuses = names.map(|name| curl(&url(port, name), &[]).0);
    assert_eq!(statuses, [403, 403, 403, 200, 200, 200]);
}

#[test]
fn server_runs_if_admin_server_cannot_start() {
    let other = TcpListener::bind("127.0.0.1:0").expect("a port is free");
    let taken = other.local_addr().expect("socket is bound").port();
    for lines in [
        &format!("admin.serverPort={taken}\n{PROMETHEUS}metricsProvider.httpPort={taken}\n"),
        "admin.forceHttps=true\nssl.quorum.keyStore.location=/nowhere.pem\n",
        "admin.needClientAuth=true\n",
    ] {
        let (server, port) = started(lines);
        server.expect("status", 0);
        assert!(TcpStream::connect(("127.0.0.1", port)).is_err(), "{lines}");
        let log = fs::read_to_string(server.path("data/zablab.log"));
        assert!(log.expect("log exists").contains("AdminServer port is disabled"), "{lines}");
    }
}

#[test]
fn enforces_https_and_client_certificates() {
    let (ours, foreign) = (Certificates::new(), Certificates::new());
    ours.add("server");
    foreign.add("server");
    let file = |of: &Certificates, name| of.path().join(name).display().to_string();
    let (root, known, unknown) =
        (file(&ours, "root.crt"), file(&ours, "server.pem"), file(&foreign, "server.pem"));
    let stores = ours.server_lines().replace("ssl.", "ssl.quorum.");
    for (lines, expected) in [
        ("admin.portUnification=true\n", [200, 200, 200, 200]),
        ("admin.forceHttps=true\n", [0, 200, 200, 200]),
        ("admin.forceHttps=true\nadmin.needClientAuth=true\n", [0, 0, 0, 200]),
        ("admin.portUnification=true\nadmin.needClientAuth=true\n", [0, 0, 0, 200]),
    ] {
        let (_server, port) = started(&format!("{lines}{stores}"));
        let plain = url(port, "ruok");
        let secure = plain.replace("http:", "https:");
        let answers = [
            curl(&plain, &[]),
            curl(&secure, &["--cacert", &root]),
            curl(&secure, &["--cacert", &root, "--cert", &unknown]),
            curl(&secure, &["--cacert", &root, "--cert", &known]),
        ];
        assert_eq!(answers.map(|(status, _)| status), expected, "{lines}");
    }
}

#[test]
fn snapshot_requires_root_acl_and_is_restorable() {
    let (server, port) = started("admin.snapshot.enabled=true\n");
    let large = "x".repeat(500_000);
    server.cli(&format!(
        "create /a {large}\naddauth digest root:secret\nsetAcl / auth::cdrwa,world:anyone:cdrw\n"
    ));
    let folder = TempDir::new();
    let file = folder.path().join("download").display().to_string();
    let download = |auth: &str| {
        let header = format!("Authorization:{auth}");
        curl(&url(port, "snapshot"), &["-H", &header, "-o", &file, "-D", "-"])
    };
    let rejected_auth = ["", "digest", "x509", "super", "ip", "digest root:wrong"];
    assert_eq!(rejected_auth.map(|auth| download(auth).0), [401, 401, 401, 401, 403, 403]);
    let (status, head) = download("digest root:secret");
    assert_eq!(status, 200);
    let zxid = head.lines().find_map(|line| line.strip_prefix("last_zxid: 0x")).expect(&head);
    let restored = Standalone::new("");
    let data = restored.path("data/version-2");
    fs::create_dir(&data).expect("directory is writable");
    fs::copy(&file, data.join(format!("snapshot.{zxid}"))).expect("directory is writable");
    restored.expect("start", 0);
    assert!(restored.cli("get /a\n").contains(&large));
    assert_eq!(download("digest root:secret").0, 429);
}

#[test]
fn snapshot_of_an_idle_leader_has_the_first_zxid_of_its_epoch() {
    let port = free_ports(3);
    let server = Standalone::new(&format!(
        "admin.enableServer=true\nadmin.serverPort={port}\nadmin.snapshot.enabled=true\n\
         standaloneEnabled=false\ninitLimit=10\nsyncLimit=5\nserver.1=127.0.0.1:{}:{}\n",
        port + 1,
        port + 2
    ));
    fs::write(server.path("data/myid"), "1").expect("directory is writable");
    let run_until_leading = |command| {
        server.expect(command, 0);
        let leads = || four_letter(server.port, "srvr").filter(|it| it.contains("Mode: leader"));
        wait_for(STARTUP_TIMEOUT, leads).expect("the only voter leads");
    };
    run_until_leading("start");
    server.cli("create /a kept\n");
    run_until_leading("restart");
    let restored = Standalone::new("");
    let file = restored.path("data/version-2/snapshot.200000000");
    let (file, auth) = (file.display().to_string(), "Authorization:digest a:b");
    let options = ["--create-dirs", "-H", auth, "-o", &file, "-D", "-"];
    let (_, head) = curl(&url(port, "snapshot"), &options);
    assert!(head.contains("last_zxid: 0x200000000"), "{head}");
    restored.expect("start", 0);
    assert!(restored.cli("get /a\n").contains("kept"));
}

#[test]
fn x509_auth_uses_client_trust_store() {
    let (servers, clients) = (Certificates::new(), Certificates::new());
    servers.add("server");
    let file = |of: &Certificates, name| of.path().join(name).display().to_string();
    let (root, identity) = (file(&servers, "root.crt"), file(&servers, "server.pem"));
    let common = servers.server_lines().replace("ssl.", "ssl.quorum.")
        + "admin.snapshot.enabled=true\nadmin.forceHttps=true\nadmin.needClientAuth=true\n\
           authProvider.1=org.apache.zookeeper.server.auth.X509AuthenticationProvider\n";
    let trusting = |of| format!("ssl.trustStore.location={}\n", file(of, "root.crt"));
    for (lines, expected) in [
        (String::new(), 401),
        (trusting(&clients), 401),
        (trusting(&servers) + "ssl.crl=true\n", 401),
        (trusting(&servers), 200),
    ] {
        let (_server, port) = started(&format!("{common}{lines}"));
        let url = url(port, "snapshot").replace("http:", "https:");
        let options = ["--cacert", &root, "--cert", &identity, "-I", "-H", "Authorization: x509"];
        assert_eq!(curl(&url, &options).0, expected, "{lines}");
    }
}

#[test]
fn snapshot_is_denied_if_sasl_is_required() {
    let (_server, port) = started("admin.snapshot.enabled=true\nsessionRequireClientSASLAuth=true");
    assert_eq!(curl(&url(port, "snapshot"), &["-H", "Authorization: digest a:b"]).0, 401);
}

#[test]
fn rejects_unsupported_requests_and_tolerates_idle_connections() {
    let (_server, port) = started("");
    let call = |_| TcpStream::connect(("127.0.0.1", port)).expect("server is listening");
    let _crowd: Vec<TcpStream> = (0..100).map(call).collect();
    let status = |name, options: &[&str]| curl(&url(port, name), options).0;
    assert_eq!(status("snapshot", &["-H", "Authorization: ip"]), 503);
    assert_eq!(status("restore", &["-d", "bytes"]), 501);
    assert_eq!(status("initial_configuration", &[]), 501);
    assert_eq!(status("ruok", &["-X", "TRACE"]), 405);
    let long = format!("Long: {}", "x".repeat(100_000));
    assert_eq!(status("ruok", &["-H", &long, "-H", &long]), 431);
    assert_eq!(status("ruok", &[]), 200);
}
