//! Debian packages, installed as root or named.

use std::process::Command;

use crate::shell::{Result, run, succeeds};

/// Installs Debian packages as root, or says in one line which ones are missing. The latter also
/// with `ZABLAB_INSTALLS=no`.
pub fn apt(packages: &[&str], needed_for: &str) -> Result {
    let list = packages.join(" ");
    let wanted = format!(
        "{needed_for} is missing; install it with: \
         apt-get install -y --no-install-recommends {list}"
    );
    let may = std::env::var_os("ZABLAB_INSTALLS").is_none_or(|value| value != "no");
    if !may || !is_root() || !succeeds(Command::new("apt-get").arg("--version")) {
        return Err(wanted);
    }
    let apt_get = || {
        let mut command = Command::new("apt-get");
        // Another layer may be installing something, too.
        command.env("DEBIAN_FRONTEND", "noninteractive").args(["-o", "DPkg::Lock::Timeout=600"]);
        command
    };
    let install =
        || run(apt_get().args(["install", "-y", "-qq", "--no-install-recommends"]).args(packages));
    // A machine that was just set up has no package lists yet; others need no update.
    if install().is_err() {
        run(apt_get().args(["update", "-qq"])).map_err(|error| format!("{wanted} ({error})"))?;
        install().map_err(|error| format!("{wanted} ({error})"))?;
    }
    Ok(())
}

/// Returns whether this process runs as root.
pub fn is_root() -> bool {
    let id = Command::new("id").arg("-u").output();
    id.is_ok_and(|output| output.stdout.trim_ascii() == b"0")
}
