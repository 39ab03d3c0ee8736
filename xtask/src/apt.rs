//! Installs Debian packages.

use std::process::Command;
use std::sync::{Mutex, Once, PoisonError};

use crate::shell::{Result, run, succeeds};

/// Installs the newest version of Debian packages. Without root or apt, or with
/// `ZABLAB_INSTALLS=no`, fails with advice on installing them.
pub fn apt(packages: &[&str], needed_for: &str) -> Result {
    let has_apt = is_available();
    let advice = advice(packages, needed_for, has_apt);
    let allowed = std::env::var_os("ZABLAB_INSTALLS").is_none_or(|value| value != "no");
    if !allowed || !is_root() || !has_apt {
        return Err(advice);
    }

    // One task at a time installs packages: `apt-get update` does not wait for its lock.
    static APT: Mutex<()> = Mutex::new(());
    let _guard = APT.lock().unwrap_or_else(PoisonError::into_inner);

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

/// Returns whether this system has apt.
pub fn is_available() -> bool {
    succeeds(Command::new("apt-get").arg("--version"))
}

fn advice(packages: &[&str], needed_for: &str, has_apt: bool) -> String {
    let list = packages.join(" ");
    let how = if has_apt {
        format!("with: apt-get install -y --no-install-recommends {list}")
    } else {
        format!("with your system's package manager (Debian's packages are: {list})")
    };
    format!("{needed_for} is missing; install it {how}")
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_system_with_apt_is_advised_to_use_it() {
        let with_apt = advice(&["a", "b"], "Curl", true);
        assert!(with_apt.ends_with("apt-get install -y --no-install-recommends a b"), "{with_apt}");
        let without = advice(&["a", "b"], "Curl", false);
        assert!(without.contains("a b") && !without.contains("apt"), "{without}");
    }
}
