//! The arguments of `zablab up`.

use std::ffi::OsString;
use std::path::PathBuf;
use std::time::Duration;

use clap::Args;
use zablab_cli::{DurationParser, Unit};

use super::setting::Setting;
use crate::ensemble::connect::ConnectArgs;
use crate::ensemble::fault::DEFAULT_DATA;

const TICK_TIME: DurationParser = DurationParser::new(Unit::Milliseconds)
    .in_whole(Unit::Milliseconds)
    .at_least(Duration::from_millis(10))
    .at_most(Duration::from_secs(600));

/// Arguments of `up`.
#[derive(Debug, Args)]
pub struct UpArgs {
    /// Number of voting servers. It cannot be changed for existing data.
    #[arg(long, default_value_t = 3, value_parser = clap::value_parser!(u16).range(1..=99))]
    pub servers: u16,
    /// Number of observers; their ids follow those of the voters.
    #[arg(long, default_value_t = 0, value_parser = clap::value_parser!(u16).range(0..=99))]
    pub observers: u16,
    #[command(flatten)]
    pub connect: ConnectArgs,
    /// HTTP port of the web UI.
    #[arg(long, default_value_t = 8080, value_parser = clap::value_parser!(u16).range(1..))]
    pub http: u16,
    /// Directory for configuration, data and logs; reused on the next start.
    #[arg(long, default_value = DEFAULT_DATA)]
    pub data: PathBuf,
    /// Directory of the web UI. Default: `../share/zablab/page` relative to the binary's directory,
    /// then the built-in web UI, then a plain server list.
    #[arg(long)]
    pub page: Option<PathBuf>,
    /// Do not record the servers in `live.zrec`. The live view then shows only their current state.
    #[arg(long)]
    pub no_record: bool,
    /// Use free ports and a temporary directory, which is removed at exit. Otherwise, a server's
    /// quorum port is 1000 higher than its client port, and its election port 2000 higher.
    #[arg(long, conflicts_with_all = ["http", "data"])]
    pub temporary: bool,
    /// The servers' tickTime, such as 200ms. Session timeouts are limited to 2 to 20 ticks. A bare
    /// number means milliseconds.
    #[arg(long, value_name = "DURATION", allow_hyphen_values = true)]
    #[arg(default_value = "2s", value_parser = TICK_TIME)]
    tick_time: Duration,
    /// A line for every server's zoo.cfg, such as syncLimit=2. Can be repeated.
    #[arg(long = "set", value_name = "KEY=VALUE")]
    pub settings: Vec<Setting>,
    /// Print the connect string, control address and token as one line of JSON once the servers
    /// are ready.
    #[arg(long)]
    pub json: bool,
    /// If the command fails, print its requests and save the recording, which contains all data
    /// of the run.
    #[arg(long, value_name = "FILE", requires = "command", conflicts_with = "no_record")]
    pub save_if_failed: Option<PathBuf>,
    /// Exit with 1 if the command succeeds although a rule of `zablab fault` never fired. This is
    /// the default.
    #[arg(long, requires = "command")]
    fail_on_unfired: bool,
    /// Only warn about a rule that never fired.
    #[arg(long, requires = "command", conflicts_with = "fail_on_unfired")]
    pub allow_unfired: bool,
    /// Run this command with ZABLAB_SERVERS and ZABLAB_CONTROL set, and exit with its exit code.
    /// The connect string replaces {servers} in its arguments.
    #[arg(last = true)]
    pub command: Vec<OsString>,
}

impl UpArgs {
    /// Returns the servers' `tickTime`.
    pub fn tick_ms(&self) -> u32 {
        self.tick_time.as_millis().try_into().expect("the parser limits the tick time")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_tick_times() {
        for (text, ms) in [("200ms", 200), ("2s", 2000), ("500", 500), ("0.5s", 500)] {
            assert_eq!(TICK_TIME.parse(text), Ok(Duration::from_millis(ms)));
        }
        for invalid in ["", "s", "9ms", "601s", "10.5", "-1", "4294968s"] {
            assert!(TICK_TIME.parse(invalid).is_err(), "{invalid}");
        }
    }
}
