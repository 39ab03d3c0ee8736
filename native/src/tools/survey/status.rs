//! `zablab status`: a table of an ensemble, or the mode of the server of a `zoo.cfg`.

use std::fmt::Display;
use std::path::PathBuf;

use clap::Args;
use serde_json::json;
use tokio::runtime::Builder;
use zablab_cli::output;

use super::Survey;
use super::overview::{Overview, Server};
use super::quorum::{Quorum, Verdict};
use super::target::{SurveyArgs, Target, as_server_list};
use crate::common::failure::Failure;
use crate::common::report_text::Text;
use crate::common::threads;
use crate::server::script_variables::find_config;
use crate::tools::control;
use crate::tools::shell::security::SecurityArgs;

/// The text after the options in `zablab status --help`.
pub const HELP: &str = "\
With a configuration file, it prints the mode of that server on this host, as zkServer.sh does, or
the reason it would fail to start.

With HOST:PORT,... or --all, it prints a table of the servers, which may be Zablab's or
ZooKeeper's. It needs only their client ports and the word srvr. TLS and SASL are set as for
`zablab cli`. The exit code is 0 if a quorum serves, 1 if none does, 2 for invalid arguments,
and 3 if that depends on servers that were not listed.";

const HEADINGS: [&str; 7] = ["ID", "ADDRESS", "STATE", "ZXID", "LAG", "ZNODES", "CONNECTIONS"];
const UNKNOWN_QUORUM_CODE: u8 = 3;

/// Arguments of `status`.
#[derive(Debug, Args)]
pub struct StatusArgs {
    /// The servers as HOST:PORT,HOST:PORT, or a configuration file. A bare file name is also looked
    /// up in $ZOOCFGDIR. Default: $ZOOCFG or zoo.cfg, in $ZOOCFGDIR.
    #[arg(value_name = "SERVERS|CONFIG")]
    target: Option<PathBuf>,
    /// Ask all servers that the configuration file lists.
    #[arg(long)]
    all: bool,
    /// Print the table as one line of JSON.
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    survey: SurveyArgs,
}

/// Prints the state of an ensemble or of the local server.
///
/// # Errors
/// Fails if the arguments are invalid, or the servers do not serve.
pub fn status(args: StatusArgs) -> Result<(), Failure> {
    let argument = args.target.as_deref();
    let target = match argument.and_then(as_server_list) {
        Some(list) => Target::from_server_list(list, args.survey)?,
        None if args.all => Target::from_config(&find_config(argument)?, args.survey)?,
        None if args.json || args.survey.security != SecurityArgs::default() => {
            return Err(Failure::config("these options need HOST:PORT,... or --all"));
        }
        None => return control::status(&find_config(argument)?),
    };

    let runtime = threads::build_runtime(&mut Builder::new_current_thread())?;
    let overview = runtime.block_on(Survey::take(target)).overview();
    if args.json {
        print_line!("{}", json!(overview));
    } else {
        output::print(format_args!("{}", describe(&overview)));
    }

    match overview.quorum.verdict {
        Verdict::Serves | Verdict::Standalone => Ok(()),
        Verdict::NoLeader | Verdict::TooFewFollowers | Verdict::NotOneEnsemble => {
            Err(Failure::already_reported())
        }
        Verdict::Unknown => Err(Failure { code: UNKNOWN_QUORUM_CODE, message: String::new() }),
    }
}

/// Returns the table, the problem of each server, and the verdict.
pub fn describe(overview: &Overview) -> String {
    let mut text = Text::default();
    write_table(&mut text, &overview.servers);
    text.line("");

    for Server { address, problem, .. } in &overview.servers {
        if let Some(problem) = problem {
            text.line(format_args!("{address}: {problem}"));
        }
    }
    if let Some(error) = &overview.login_error {
        text.line(error);
    }
    for member in overview.members.iter().flatten().filter(|member| !member.listed) {
        let (id, host) = (member.id, &member.host);
        text.line(format_args!("Server {id} ({host}) has not answered at any of these addresses."));
    }

    text.line(verdict(overview));
    text.0
}

fn write_table(text: &mut Text, servers: &[Server]) {
    let mut rows = vec![HEADINGS.map(String::from)];
    rows.extend(servers.iter().map(row));
    let width = |column: usize| rows.iter().map(|row| row[column].len()).max().unwrap_or(0);

    for row in &rows {
        let pad = |(column, cell)| format!("{cell:0$}", width(column));
        text.line(row.iter().enumerate().map(pad).collect::<Vec<_>>().join("  ").trim_end());
    }
}

fn row(server: &Server) -> [String; HEADINGS.len()] {
    [
        cell(server.id),
        server.address.clone(),
        cell(json!(server.state).as_str()),
        cell(server.zxid.as_ref()),
        cell(server.lag),
        cell(server.znodes),
        cell(server.connections),
    ]
}

fn cell(value: Option<impl Display>) -> String {
    value.map_or_else(|| "-".into(), |value| value.to_string())
}

fn verdict(overview: &Overview) -> String {
    let Quorum { verdict, serving, voters } = overview.quorum;
    let counted = if overview.members.is_some() { "voters" } else { "listed servers" };
    let count = format!("{serving} of {voters} {counted}");
    let leads = format!("{} leads epoch {}", cell(overview.leader.as_ref()), cell(overview.epoch));

    match verdict {
        Verdict::Serves => format!("A quorum serves: {leads}, with {count}."),
        Verdict::Standalone => "The server serves in standalone mode.".into(),
        Verdict::NoLeader => "No quorum serves: no server answers as the leader.".into(),
        Verdict::TooFewFollowers => format!("No quorum serves: {leads}, but with only {count}."),
        Verdict::NotOneEnsemble => "These servers are not one ensemble: a standalone server has \
                                    its own data. Check the server.N lines of its zoo.cfg."
            .into(),
        Verdict::Unknown => {
            "Cannot determine whether a quorum serves: list the other servers too.".into()
        }
    }
}
