//! Writes the servers' `zoo.cfg` and `myid`. A later line overrides an earlier one with its key.

use std::fs;
use std::io;
use std::path::Path;

use super::Servers;
use crate::fault::Fault;
use crate::ports::Ports;

const NO_AUTOCREATE: &str = "db.autocreate=false\n";

impl Servers {
    /// Configures `members` as an ensemble, and starts them.
    ///
    /// # Errors
    /// Fails if a file cannot be written, or a server cannot be spawned.
    pub fn start_ensemble(&mut self, members: &[u16]) -> io::Result<()> {
        members.iter().try_for_each(|id| self.configure(*id, members))?;
        self.inject(Fault::Start, members)
    }

    /// Writes the server's `myid` and a `zoo.cfg` that lists `members`, for use at its next start.
    /// Without members, the server runs standalone.
    ///
    /// # Errors
    /// Fails if the files cannot be written.
    pub fn configure(&self, id: u16, members: &[u16]) -> io::Result<()> {
        self.configure_with(id, members, "")
    }

    /// Like [`Servers::configure`], with further `lines`.
    ///
    /// # Errors
    /// Fails if the files cannot be written.
    pub fn configure_with(&self, id: u16, members: &[u16], lines: &str) -> io::Result<()> {
        let members: Vec<(u16, u16)> = members.iter().map(|member| (*member, *member)).collect();
        self.configure_as(id, id, &members, lines)
    }

    /// Like [`Servers::configure_with`], with any `myid`. Each member is the `N` of a `server.N`
    /// line and the server whose ports that line names.
    ///
    /// # Errors
    /// Fails if the files cannot be written.
    pub fn configure_as(
        &self,
        id: u16,
        myid: u16,
        members: &[(u16, u16)],
        lines: &str,
    ) -> io::Result<()> {
        let data = self.data_dir(id);
        fs::create_dir_all(&data)?;
        fs::write(data.join("myid"), format!("{myid}\n"))?;

        let mut text = base_config(&data, self.address(id).port()) + "4lw.commands.whitelist=*\n";
        for &(sid, member) in members {
            let proxy = self.proxy_ports.get(&(id, member)).copied();
            let Ports { quorum, election, .. } = proxy.unwrap_or(self.ports(member));
            let role = if self.observers.contains(&member) { "observer" } else { "participant" };
            text += &format!("server.{sid}=127.0.0.1:{quorum}:{election}:{role}\n");
        }
        fs::write(self.folder(id).join("zoo.cfg"), text + &self.settings + lines)
    }

    /// Sets `db.autocreate=false`, with which a wiped server does not vote, or restores the
    /// default.
    ///
    /// # Errors
    /// Fails if `zoo.cfg` cannot be changed.
    pub fn set_autocreate(&self, id: u16, autocreate: bool) -> io::Result<()> {
        let path = self.folder(id).join("zoo.cfg");
        let text = fs::read_to_string(&path)?.replace(NO_AUTOCREATE, "");
        fs::write(path, text + if autocreate { "" } else { NO_AUTOCREATE })
    }
}

/// Returns the lines that keep a server in its directory and on its loopback port.
pub(crate) fn base_config(data_dir: &Path, client_port: u16) -> String {
    format!(
        "dataDir={}\nclientPort={client_port}\nclientPortAddress=127.0.0.1\n\
         admin.enableServer=false\n",
        data_dir.display()
    )
}
