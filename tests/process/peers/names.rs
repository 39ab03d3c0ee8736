//! Tests of host names, with the system's resolver. Each server has a mount namespace in which the
//! test's hosts file is the only source of names. Without namespaces, these tests do nothing.

use std::fmt::Write as _;
use std::fs;
use std::process::{Command, Stdio};

use zablab_harness::Ensemble;

use super::{IDS, three_servers};

/// Runs its arguments with the name service files of the directory `$0`.
const WITH_OWN_NAMES: &str = r#"set -e
    mount --bind "$0/hosts" /etc/hosts
    mount --bind "$0/nsswitch.conf" /etc/nsswitch.conf
    exec "$@""#;

fn in_mount_namespace() -> Command {
    let mut command = Command::new("unshare");
    command.args(["--map-root-user", "--mount"]);
    command
}

/// Three servers that know each other as `zoo1` to `zoo3`.
struct NamedEnsemble {
    trio: Ensemble,
    lines: String,
}

impl NamedEnsemble {
    /// Starts the servers on 127.0.0.1. Server 3 leads.
    fn start() -> Option<NamedEnsemble> {
        let probe = in_mount_namespace().arg("true").stderr(Stdio::null()).status();
        if !probe.is_ok_and(|status| status.success()) {
            eprintln!("skipped: mount namespaces are unavailable");
            return None;
        }

        let mut trio = three_servers();
        for id in IDS {
            let mut launcher = in_mount_namespace();
            launcher.args(["sh", "-c", WITH_OWN_NAMES]).arg(trio.dir());
            trio.set_launcher(id, launcher);
        }
        let lines = IDS.map(|id| trio.line(id, &[&format!("zoo{id}")])).concat();
        let mut ensemble = NamedEnsemble { trio, lines };
        ensemble.write_shared("nsswitch.conf", "hosts: files\n");
        ensemble.set_addresses(&["127.0.0.1"; 3]);
        ensemble.trio.start_in_order(&ensemble.lines);
        Some(ensemble)
    }

    /// Gives the first servers these addresses, and the others none.
    fn set_addresses(&self, addresses: &[&str]) {
        let mut hosts = String::new();
        for (id, address) in IDS.iter().zip(addresses) {
            writeln!(hosts, "{address} zoo{id}").expect("writing to a string cannot fail");
        }
        self.write_shared("hosts", &hosts);
    }

    fn write_shared(&self, name: &str, text: &str) {
        fs::write(self.trio.dir().join(name), text).expect("directory is writable");
    }
}

#[test]
fn a_new_leader_is_elected_while_no_name_resolves() {
    let Some(mut ensemble) = NamedEnsemble::start() else { return };
    ensemble.trio.write(3, 1);
    ensemble.set_addresses(&[]);
    // The result of a lookup is reused for a second.
    std::thread::sleep(std::time::Duration::from_millis(1100));

    let trio = &mut ensemble.trio;
    trio.crash(3);
    trio.wait_for_line(1, "cannot resolve zoo2");
    trio.wait_for_line(1, "using its last known address, 127.0.0.1");
    trio.write(trio.wait_until_all_serve(), 1);
    trio.assert_all_replicated();
}

#[test]
fn a_server_that_returns_under_a_new_address_is_found() {
    let Some(mut ensemble) = NamedEnsemble::start() else { return };
    ensemble.trio.crash(1);
    ensemble.set_addresses(&["127.0.0.2", "127.0.0.1", "127.0.0.1"]);

    // The servers with higher ids must connect back to it.
    let trio = &mut ensemble.trio;
    trio.serve_with(1, &ensemble.lines);
    trio.wait_for_line(3, "the address of zoo1 has changed from 127.0.0.1 to 127.0.0.2");
    trio.write(1, 1);
    trio.assert_all_replicated();
}
