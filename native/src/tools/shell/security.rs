//! The TLS and SASL options of the commands that connect as `zkCli.sh` does.

use std::path::PathBuf;
use std::sync::Arc;

use clap::Args;
use zablab_core::config::Login;

use crate::server::config_file;
use crate::server::net::{ClientFiles, Connector};

/// The arguments that select TLS and credentials.
#[derive(Debug, Default, PartialEq, Eq, Args)]
pub struct SecurityArgs {
    /// Connect with TLS and verify the server's certificate against --ca.
    #[arg(long, requires = "ca")]
    pub tls: bool,
    /// Trusted CA certificates, in PEM format.
    #[arg(long, value_name = "FILE", requires = "tls")]
    pub ca: Option<PathBuf>,
    /// Client certificate in PEM format, optionally with its private key.
    #[arg(long, value_name = "FILE", requires = "tls")]
    pub cert: Option<PathBuf>,
    /// Private key for --cert, if it is in a separate file.
    #[arg(long, value_name = "FILE", requires = "cert")]
    pub key: Option<PathBuf>,
    /// Java client properties file, for zookeeper.client.secure and zookeeper.ssl.*.
    #[arg(long, value_name = "FILE")]
    pub client_configuration: Option<PathBuf>,
    /// Directory that contains zookeeper-env.sh and java.env. Default: $ZOOCFGDIR.
    #[arg(long, value_name = "DIR")]
    pub config: Option<PathBuf>,
}

/// How a client secures its connections.
#[derive(Clone, Debug, Default)]
pub struct Security {
    /// The TLS connector, if TLS is enabled.
    pub tls: Option<Arc<Connector>>,
    /// The SASL credentials that each connection logs in with.
    pub login: Option<Arc<Login>>,
}

impl SecurityArgs {
    /// Loads the TLS and SASL settings that the arguments and the environment select.
    ///
    /// # Errors
    /// Fails if a file is unreadable or invalid.
    pub fn load(self) -> Result<Security, String> {
        // `--ca` is only accepted together with `--tls`.
        let files = self.ca.map(|ca| ClientFiles { ca, cert: self.cert, key: self.key });
        let properties = self.client_configuration.as_deref();
        let security = config_file::client::load(self.config, properties, files.is_some())?;
        let connector = match (&files, &security.tls) {
            (Some(files), _) => Some(Connector::load(files)?),
            (None, Some(tls)) => Some(Connector::from_properties(tls)?),
            (None, None) => None,
        };
        Ok(Security { tls: connector.map(Arc::new), login: security.login.map(Arc::new) })
    }
}
