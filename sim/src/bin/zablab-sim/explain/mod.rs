//! `zablab-sim explain`: prints the incidents in the logs of servers and clients.

mod json;
mod text;
mod wording;

use std::fs::File;
use std::io;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::Args;
use zablab_explain::{BYTES_MAX, Error, Reader, Report};

use self::wording::Wording;

#[derive(Debug, Args)]
pub(crate) struct Options {
    /// Logs of one ensemble and its clients, as text, gzip or ZIP, or `-` for standard input.
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    /// Print the incidents, epochs and findings as JSON.
    #[arg(long)]
    json: bool,
    /// Print every incident and every finding, with its lines.
    #[arg(long)]
    details: bool,
}

pub(crate) fn main(options: &Options) -> Result<ExitCode, String> {
    let mut reader = Reader::default();
    let mut names = Vec::new();
    for path in &options.files {
        let name = path.display().to_string().replace(char::is_control, "?");
        read(&mut reader, path).map_err(|error| format!("cannot read {name}: {error}"))?;
        names.push(name);
    }

    let report = Report::new(reader).map_err(|error| error.to_string())?;
    let wording = Wording::new(report, names).map_err(|error| error.to_string())?;
    if options.json {
        print_line!("{:#}", json::report(&wording));
    } else {
        text::print(&wording, options.details);
    }
    Ok(ExitCode::SUCCESS)
}

fn read(reader: &mut Reader, path: &Path) -> Result<(), Error> {
    if path == Path::new("-") {
        return reader.add(&mut io::stdin());
    }
    let mut file = File::open(path)?;
    if file.metadata()?.len() > BYTES_MAX {
        return Err(Error::TooLarge);
    }
    reader.add(&mut file)
}
