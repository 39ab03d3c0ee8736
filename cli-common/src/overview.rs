//! The top-level help of a program. clap cannot group subcommands, so a template lists them.

use clap::Command;

/// The examples and the groups of commands in a program's help.
#[derive(Debug)]
pub struct Overview {
    /// Two or three command lines for a newcomer.
    pub examples: &'static [Example],
    /// All commands, with the common ones first.
    pub groups: &'static [Group],
}

/// A command line in the help.
#[derive(Debug)]
pub struct Example {
    /// The program's name and its arguments, none of which needs quotes.
    pub line: &'static str,
    /// What the command line does.
    pub purpose: &'static str,
}

/// The commands under one heading.
#[derive(Debug)]
pub struct Group {
    /// The heading, without a colon.
    pub title: &'static str,
    /// The names of the commands.
    pub commands: &'static [&'static str],
}

/// Provides the attribute `#[command(overview = …)]`.
pub trait WithOverview {
    /// Lays out the help. The subcommands must have been added.
    fn overview(self, overview: &Overview) -> Self;
}

impl WithOverview for Command {
    fn overview(self, overview: &Overview) -> Command {
        let examples = overview.format_examples();
        let groups = overview.format_groups(&self);
        let name = self.get_name();
        let template = format!(
            "{{about}}\n\nExamples:\n{examples}\n{{usage-heading}} {{usage}}\n\n{groups}\
             Options:\n{{options}}\n\n\
             Run `{name} help COMMAND` for the options of a command.{{after-help}}"
        );
        self.help_template(template)
    }
}

impl Overview {
    /// Returns the names of the commands, in the order of the help.
    pub(crate) fn commands(&self) -> impl Iterator<Item = &'static str> {
        self.groups.iter().flat_map(|group| group.commands).copied()
    }

    fn format_examples(&self) -> String {
        let width = self.examples.iter().map(|example| example.line.len()).max().unwrap_or(0);

        let mut text = String::new();
        for Example { line, purpose } in self.examples {
            text += &format!("  {line:width$}  # {purpose}\n");
        }
        text
    }

    fn format_groups(&self, program: &Command) -> String {
        let width = self.commands().map(str::len).max().unwrap_or(0);

        let mut text = String::new();
        for group in self.groups {
            text += &format!("{}:\n", group.title);
            for name in group.commands {
                let about = program.find_subcommand(name).and_then(Command::get_about);
                let about = about.expect("a group names only documented commands");
                text += &format!("  {name:width$}  {about}\n");
            }
            text.push('\n');
        }
        text
    }
}
