//! Checks the defaults and the durations among a program's options and positional arguments.

use std::any::TypeId;
use std::time::Duration;

use clap::{Arg, ArgMatches, Command};

use crate::duration::{DurationParser, Unit};

/// The words that reveal a duration in the name of an argument or of its value.
const NAMES_OF_DURATIONS: &str = "time timeout duration delay interval period deadline wait ttl \
                                  us ms millis secs seconds minutes hours";
/// The phrases that reveal a duration in an argument's help.
const HELP_OF_DURATIONS: [&str; 6] =
    ["seconds", "minutes", "hours", " in ms", "how long", "duration of"];

/// Checks that every argument of the command and its subcommands accepts its default, and that
/// every duration uses [`DurationParser`] and states the unit of a bare number.
pub fn check_options(command: &Command) {
    for arg in command.get_arguments().filter(|arg| arg.get_action().takes_values()) {
        if let Err(problem) = check_argument(arg) {
            panic!("`{}` of `{command}`: {problem}", arg.get_id());
        }
    }
    command.get_subcommands().for_each(check_options);
}

fn check_argument(arg: &Arg) -> Result<(), String> {
    for default in arg.get_default_values() {
        parse(arg, &default.to_string_lossy())?;
    }
    if is_duration(arg) {
        check_duration(arg)?;
    }
    Ok(())
}

/// Also recognizes a duration that is declared as a number or a string.
fn is_duration(arg: &Arg) -> bool {
    let long = arg.get_long().unwrap_or_default();
    let names = format!("{} {long} {}", arg.get_id(), value_name(arg)).to_lowercase();
    let words: Vec<&str> = names.split([' ', '-', '_']).collect();
    let help = help(arg).to_lowercase();

    arg.get_value_parser().type_id() == TypeId::of::<Duration>()
        || NAMES_OF_DURATIONS.split(' ').any(|name| words.contains(&name))
        || HELP_OF_DURATIONS.iter().any(|phrase| help.contains(phrase))
}

fn check_duration(arg: &Arg) -> Result<(), String> {
    let unit = bare_unit(arg).ok_or("a duration needs a `DurationParser` as its `value_parser`")?;

    let help = help(arg);
    let statement = format!("A bare number means {}", unit.name());
    if !help.contains(&statement) {
        return Err(format!("the help must say \"{statement}\""));
    }
    if value_name(arg) != "DURATION" {
        return Err("expected `value_name = \"DURATION\"`".into());
    }
    // Otherwise, clap reports a negative duration as an unknown option.
    if !arg.is_allow_hyphen_values_set() {
        return Err("expected `allow_hyphen_values = true`".into());
    }

    // The help has examples, and the defaults that depend on the run.
    for word in help.split(' ').map(|word| word.trim_end_matches(['.', ',', ';', ']'])) {
        if word.starts_with(char::is_numeric) && word.ends_with(char::is_alphabetic) {
            parse(arg, word)?;
        }
    }
    Ok(())
}

/// clap hides the type of a parser, so a [`DurationParser`] is identified by its error.
fn bare_unit(arg: &Arg) -> Option<Unit> {
    let error = parse(arg, "soon").err()?;
    Unit::ALL.into_iter().find(|unit| error.contains(&DurationParser::new(*unit).syntax_error()))
}

/// Parses a value without the other arguments that the command requires.
fn parse(arg: &Arg, value: &str) -> Result<ArgMatches, String> {
    let alone = Arg::new("value").value_parser(arg.get_value_parser().clone());
    let matches = Command::new("test").arg(alone).try_get_matches_from(["test", "--", value]);
    matches.map_err(|error| error.to_string())
}

fn help(arg: &Arg) -> String {
    arg.get_help().map(ToString::to_string).unwrap_or_default()
}

fn value_name(arg: &Arg) -> String {
    arg.get_value_names().unwrap_or_default().join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rejects_each_deviation() {
        let valid = Arg::new("grace")
            .value_name("DURATION")
            .allow_hyphen_values(true)
            .value_parser(DurationParser::new(Unit::Seconds))
            .help("A bare number means seconds");
        assert_eq!(check_argument(&valid), Ok(()));

        let own_parser = |text: &str| text.parse().map(Duration::from_secs);
        for (arg, problem) in [
            (Arg::new("connect_timeout"), "needs a `DurationParser`"),
            (Arg::new("grace").help("How long to wait"), "needs a `DurationParser`"),
            (Arg::new("grace").value_parser(own_parser), "needs a `DurationParser`"),
            (valid.clone().help("A bare number means minutes"), "means seconds"),
            (valid.clone().help("A bare number means seconds. Default: 1d"), "'1d'"),
            (valid.clone().default_value("0"), "at least"),
            (valid.clone().value_name("N"), "value_name"),
            (valid.allow_hyphen_values(false), "allow_hyphen_values"),
        ] {
            let error = check_argument(&arg).expect_err(problem);
            assert!(error.contains(problem), "{error}");
        }
    }
}
