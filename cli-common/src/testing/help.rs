//! Checks a program's top-level help.

use clap::Command;

use crate::overview::Overview;

/// Checks that the help begins with valid examples, and has each command in exactly one group.
pub fn check_overview(program: &Command, overview: &Overview) {
    let name = program.get_name();

    for command in program.get_subcommands().filter(|command| !command.is_hide_set()) {
        let groups = overview.commands().filter(|grouped| *grouped == command.get_name()).count();
        assert_eq!(groups, 1, "`{name} {command}` must be in one group of the overview");
    }

    assert!((2..=3).contains(&overview.examples.len()), "expected two or three examples");
    for example in overview.examples {
        let words: Vec<&str> = example.line.split(' ').collect();
        assert_eq!(words[0], name);
        if let Err(error) = program.clone().try_get_matches_from(words) {
            panic!("invalid example `{}`: {error}", example.line);
        }
    }

    for words in [&[name][..], &[name, "-h"], &[name, "--help"], &[name, "help"]] {
        let help = program.clone().try_get_matches_from(words).expect_err("the help").to_string();
        assert_eq!(help.lines().nth(2), Some("Examples:"), "{help}");
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    #[should_panic(expected = "`program new` must be in one group")]
    fn rejects_an_ungrouped_command() {
        let program = Command::new("program").subcommand(Command::new("new"));
        check_overview(&program, &Overview { examples: &[], groups: &[] });
    }
}
