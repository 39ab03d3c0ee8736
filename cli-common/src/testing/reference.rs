//! Generates a program's section of the manual's command reference.

use clap::{Arg, Command};

use super::pinned;
use crate::overview::Overview;

const PAGE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/reference/commands.md");

/// Checks the text under the program's heading.
pub fn check_reference(program: &str, section: &str) {
    pinned::check_section(PAGE, program, section);
}

/// Returns the Markdown for a program and its commands, in the order of the help.
pub fn render_reference(program: &Command, overview: &Overview) -> String {
    let mut text = about(program) + &argument_table(&argument_rows(program));

    let mut tables: Vec<(String, String)> = Vec::new();
    for name in overview.commands() {
        let command = program.find_subcommand(name).expect("a group names only commands");
        let title = format!("{program} {name}");
        text += &format!("\n### {title}\n{}", about(command));

        let table = argument_table(&argument_rows(command));
        match tables.iter().find(|(_, earlier)| *earlier == table) {
            Some((other, _)) => text += &format!("\nIt takes the arguments of `{other}`.\n"),
            None => text += &table,
        }
        tables.push((title, table));

        text += &subcommand_tables(command);
        if let Some(notes) = command.get_after_help() {
            text.extend(notes.to_string().split("\n\n").map(paragraph));
        }
    }
    text
}

fn about(command: &Command) -> String {
    paragraph(&format!("{}.", command.get_about().unwrap_or_default()))
}

/// A paragraph with indented lines keeps its layout.
fn paragraph(text: &str) -> String {
    if text.lines().any(|line| line.starts_with(' ')) {
        return format!("\n```text\n{text}\n```\n");
    }
    format!("\n{}\n", to_markdown(text))
}

/// Lists the subcommands, and then each of their arguments once, with those that take it.
fn subcommand_tables(command: &Command) -> String {
    if !command.has_subcommands() {
        return String::new();
    }
    let heading = command.get_subcommand_help_heading().unwrap_or("Commands");

    let mut text = format!("\n| {heading} | Description |\n| --- | --- |\n");
    let mut rows: Vec<(String, Vec<&str>)> = Vec::new();
    for subcommand in command.get_subcommands() {
        let name = subcommand.get_name();
        text += &format!("| `{name}` | {} |\n", about(subcommand).trim());
        for row in argument_rows(subcommand) {
            match rows.iter_mut().find(|(earlier, _)| *earlier == row) {
                Some((_, names)) => names.push(name),
                None => rows.push((row, vec![name])),
            }
        }
    }

    text += &format!("\n| Argument | Default | Description | {heading} |\n");
    text += "| --- | --- | --- | --- |\n";
    for (row, names) in rows {
        text += &format!("{row} `{}` |\n", names.join("`, `"));
    }
    text
}

fn argument_table(rows: &[String]) -> String {
    if rows.is_empty() {
        return String::new();
    }
    format!("\n| Argument | Default | Description |\n| --- | --- | --- |\n{}\n", rows.join("\n"))
}

fn argument_rows(command: &Command) -> Vec<String> {
    command.get_arguments().filter(|arg| !arg.is_hide_set()).map(argument_row).collect()
}

fn argument_row(arg: &Arg) -> String {
    let help = arg.get_long_help().or(arg.get_help()).unwrap_or_default().to_string();
    let (description, described_default) = split_default(&help);

    let default = match arg.get_default_values() {
        [value] if !arg.is_hide_default_value_set() => format!("`{}`", value.display()),
        _ if arg.is_required_set() => "required".to_owned(),
        _ => to_markdown(described_default),
    };

    let mut description = format!("{}.", description.trim_end_matches('.'));
    for value in arg.get_possible_values() {
        if let Some(help) = value.get_help() {
            description += &format!(" `{}`: {help}.", value.get_name());
        }
    }

    let cells = [format!("`{}`", syntax(arg)), default, to_markdown(&description)];
    format!("| {} |", cells.map(|cell| cell.replace('|', "\\|")).join(" | "))
}

/// Splits off a default that the help describes in words.
fn split_default(help: &str) -> (&str, &str) {
    match help.split_once(" Default: ").or(help.split_once(" [default: ")) {
        Some((description, default)) => (description, default.trim_end_matches(']')),
        None => (help, ""),
    }
}

fn syntax(arg: &Arg) -> String {
    let mut words = Vec::new();
    words.extend(arg.get_short().map(|short| format!("-{short},")));
    words.extend(arg.get_long().map(|long| format!("--{long}")));
    if arg.is_last_set() {
        words.push("--".to_owned());
    }
    if arg.get_action().takes_values() {
        words.extend(arg.get_value_names().unwrap_or_default().iter().map(ToString::to_string));
    }

    let is_list = arg.get_num_args().is_some_and(|count| count.max_values() > 1);
    words.join(" ") + if is_list { "..." } else { "" }
}

/// Joins the lines, and formats as code the options and the words that Markdown would interpret.
fn to_markdown(text: &str) -> String {
    let mut words = Vec::new();
    let mut is_in_code = false;
    for word in text.split_whitespace() {
        let backticks = word.matches('`').count();
        let bare = word.trim_start_matches('(').trim_end_matches(['.', ',', ';', ')']);
        let is_code = bare.starts_with('-') || bare.contains(['*', '<', '$', '_']);

        if is_code && !is_in_code && backticks == 0 {
            words.push(word.replacen(bare, &format!("`{bare}`"), 1));
        } else {
            words.push(word.to_owned());
        }
        if backticks % 2 == 1 {
            is_in_code = !is_in_code;
        }
    }
    words.join(" ")
}
