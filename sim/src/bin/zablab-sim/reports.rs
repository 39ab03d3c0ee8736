//! The `narrate`, `why` and `vary` lines of a script: their output, and the blocks that hold it.

use std::path::Path;

use clap::Parser;
use zablab_core::sorted::SortedMap;
use zablab_sim::lab::transcript::Transcript;
use zablab_sim::runs;
use zablab_sim::script::{self, Failure, Line, Report, Script};
use zablab_sim::why::Source;

use crate::{Cli, Command, input, narrate, vary, why};

/// Compares the output of each report with its block. Prints that of a report without a block.
pub(crate) fn check(path: &Path, script: &Script) -> Result<(), String> {
    for (line, report) in reports(script) {
        let found = output(path, script, line, report)?;
        let Some(block) = &line.expected else {
            found.iter().for_each(|text| print_line!("{text}"));
            continue;
        };
        if block.lines != found {
            let failure = Failure::Output { expected: block.lines.clone(), found };
            return Err(format!("line {}: {failure}", line.number));
        }
    }
    Ok(())
}

/// Returns a script's text with the current output in the blocks of its reports.
pub(crate) fn rewrite(path: &Path, mut text: String) -> Result<String, String> {
    // Reports cite line numbers, which depend on the lengths of the earlier blocks.
    for index in 0.. {
        let script = input::parse_script(&text)?;
        let Some((line, report)) = reports(&script).nth(index) else { break };
        let mut outputs = SortedMap::new();
        outputs.insert(line.number, output(path, &script, line, report)?);
        text = runs::rewrite(&text, &script, &outputs);
    }
    Ok(text)
}

fn reports(script: &Script) -> impl Iterator<Item = (&Line, &Report)> {
    script.lines.iter().filter_map(|line| match &line.command {
        script::Command::Report(report) => Some((line, report)),
        _ => None,
    })
}

/// Returns a report's lines as a block can hold them: an empty line would end it.
fn output(
    path: &Path,
    script: &Script,
    line: &Line,
    report: &Report,
) -> Result<Vec<String>, String> {
    let mut before = script.clone();
    before.lines.retain(|it| it.number < line.number);
    let lines = describe(path, &before, report);
    let lines = lines.map_err(|error| format!("line {}: {error}", line.number))?;

    let trimmed = lines.iter().map(|text| text.trim_end().to_owned());
    Ok(trimmed.filter(|text| !text.is_empty()).collect())
}

fn describe(path: &Path, script: &Script, report: &Report) -> Result<Vec<String>, String> {
    let source = || Source::play(script).map_err(|error| error.to_string());
    match parse_as_command(path, report)? {
        Command::Why(options) => why::lines(source()?, &options),
        Command::Vary(options) => vary::lines(source()?, &options),
        _ => {
            let transcript = Transcript::from_script(script).map_err(|it| it.message)?;
            Ok(narrate::lines(transcript, None))
        }
    }
}

/// Reads a report as the command line that it stands for, so that both accept the same values.
fn parse_as_command(path: &Path, report: &Report) -> Result<Command, String> {
    let mut words = vec!["zablab-sim".to_owned()];
    match report.keyword {
        "narrate" => words.extend(["run".to_owned(), "--narrate".to_owned()]),
        keyword => words.push(keyword.to_owned()),
    }
    for (name, value) in &report.options {
        words.push(format!("--{name}"));
        words.extend(value.clone());
    }
    words.extend(["--".to_owned(), path.display().to_string()]);

    let cli = Cli::try_parse_from(words).map_err(|error| {
        // The later paragraphs are about the usage in a shell.
        let text = error.to_string();
        let cause = text.split("\n\n").next().unwrap_or_default();
        cause.trim_start_matches("error: ").to_owned()
    })?;
    Ok(cli.command)
}
