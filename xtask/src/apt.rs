//! Installs Debian packages.

use std::process::Command;
use std::sync::Once;

use crate::shell::{Result, run, succeeds};

/// Installs the newest version of Debian packages. Without root or apt, or with
/// `ZABLAB_INSTALLS=no`, fails with the command that installs them.
pub fn apt(packages: &[&str], needed_for: &str) -> Result {
    let list = packages.join(" ");
    let advice = format!(
        "{needed_for} is missing; install it with: \
         apt-get install -y --no-install-recommends {list}"
    );
    let allowed = std::env::var_os("ZABLAB_INSTALLS").is_none_or(|value| value != "no");
    if !allowed || !is_root() || !succeeds(Command::new("apt-get").arg("--version")) {
        return Err(advice);
    }

    // A new machine may have no package lists, or lists that offer outdated versions.
    static UPDATE: Once = Once::new();
    UPDATE.call_once(|| {
        // One unreachable repository need not prevent the installation.
        if let Err(error) = run(apt_get().args(["update", "-qq"])) {
            eprintln!("{error}");
        }
    });

    run(apt_get().args(["install", "-y", "-qq", "--no-install-recommends"]).args(packages))
        .map_err(|error| format!("{advice} ({error})"))
}

fn apt_get() -> Command {
    let mut command = Command::new("apt-get");
    // Another thread may hold the dpkg lock.
    command.env("DEBIAN_FRONTEND", "noninteractive").args(["-o", "DPkg::Lock::Timeout=600"]);
    command
}

/// Returns whether this process runs as root.
pub fn is_root() -> bool {
    let id = Command::new("id").arg("-u").output();
    id.is_ok_and(|output| output.stdout.trim_ascii() == b"0")
}
