//! `cargo xtask limits`: generates the table of the limits that an operator can reach.
//!
//! Each limit is documented at its constant. A doc comment with a paragraph like
//!
//! ```text
//! /// Runtime limit (clients, bytes): What is limited. What happens beyond the limit.
//! ```
//!
//! becomes a row, with the section and the unit in the parentheses. `cargo xtask tidy` checks that
//! the page is up to date.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use crate::shell::{Result, root};

/// The page, relative to the workspace.
pub const PAGE: &str = "docs/run/limits.md";
/// The directories that are searched.
const SOURCES: [&str; 2] = ["core/src", "native/src"];
/// The start of a paragraph that describes a limit.
const MARK: &str = "Runtime limit (";
/// The introduction of the page.
const HEAD: &str = "\
# Limits

What a server allows, and what it does beyond that. A key in the first column is one of `zoo.cfg`, \
which changes the limit; the value is then the default.
This page is made from the sources by `cargo xtask limits`.
";

/// Writes the page.
pub fn limits() -> Result {
    let path = root().join(PAGE);
    fs::write(&path, page(&root())?).map_err(|error| format!("{}: {error}", path.display()))?;
    println!("{}", path.display());
    Ok(())
}

/// Renders the page from the sources.
pub fn page(root: &Path) -> Result<String> {
    let mut sections: BTreeMap<String, Vec<Row>> = BTreeMap::new();
    for directory in SOURCES {
        let mut paths = Vec::new();
        collect(&root.join(directory), &mut paths)?;
        paths.sort();
        for path in paths {
            let text = fs::read_to_string(&path);
            let text = text.map_err(|error| format!("{}: {error}", path.display()))?;
            for row in rows(&text).map_err(|error| format!("{}: {error}", path.display()))? {
                sections.entry(row.section.clone()).or_default().push(row);
            }
        }
    }
    let mut page = HEAD.to_owned();
    for (section, rows) in sections {
        page += &format!(
            "\n## {}\n\n| Limit | Value | Beyond it |\n| --- | --- | --- |\n",
            capitalize(&section)
        );
        for Row { what, value, then, .. } in rows {
            page += &format!("| {what} | {value} | {then} |\n");
        }
    }
    Ok(page)
}

/// One limit.
#[derive(Clone, PartialEq, Eq, Debug)]
struct Row {
    section: String,
    what: String,
    value: String,
    then: String,
}

fn rows(text: &str) -> Result<Vec<Row>> {
    let mut rows = Vec::new();
    let (mut values, mut comment) = (BTreeMap::new(), Vec::new());
    let lines = text.lines().map(str::trim);
    for (number, line) in (1..).zip(lines) {
        if let Some(words) = line.strip_prefix("///") {
            comment.push(words.trim());
            continue;
        }
        let doc = comment.join(" ");
        comment.clear();
        let constant = line.strip_prefix("pub ").unwrap_or(line).strip_prefix("const ");
        let parts = constant.and_then(|rest| rest.strip_suffix(';')?.split_once(": "));
        let Some((name, (_, expression))) =
            parts.and_then(|(name, rest)| Some((name, rest.split_once(" = ")?)))
        else {
            if doc.contains(MARK) {
                return Err(format!("line {number}: a limit must be a constant on a single line"));
            }
            continue;
        };
        let value = evaluate(expression, &values);
        if let Some(value) = value {
            values.insert(name.to_owned(), value);
        }
        let Some((_, marked)) = doc.split_once(MARK) else { continue };
        let row = value.and_then(|value| row(marked, value));
        rows.push(
            row.ok_or(format!("line {number}: cannot parse the value or description of {name}"))?,
        );
    }
    Ok(rows)
}

/// Parses `section, unit): Limit. Consequence.`
fn row(marked: &str, value: u64) -> Option<Row> {
    let (place, words) = marked.split_once("): ")?;
    let (section, unit) = place.split_once(", ").unwrap_or((place, ""));
    let (what, then) = words.split_once(". ")?;
    let value = match unit {
        "bytes" => format_bytes(value),
        "ms" => format_duration(value),
        "s" => format_duration(value * 1000),
        "%" => format!("{value} %"),
        "" => with_thousands_separators(value),
        _ => return None,
    };
    let then = then.trim_end_matches('.');
    Some(Row { section: section.into(), what: what.into(), value, then: then.into() })
}

/// Evaluates literals, earlier constants and binary operators, strictly from left to right.
fn evaluate(expression: &str, values: &BTreeMap<String, u64>) -> Option<u64> {
    let inner = expression
        .strip_prefix("Duration::from_secs(")
        .or(expression.strip_prefix("Duration::from_millis("));
    let expression = inner.map_or(expression, |inner| inner.trim_end_matches(')'));
    let mut words = expression.split_whitespace();
    let number = |word: &str| {
        let plain = word.replace('_', "");
        match plain.strip_prefix("0x") {
            Some(digits) => u64::from_str_radix(digits, 16).ok(),
            None => plain.parse().ok().or_else(|| values.get(word).copied()),
        }
    };
    let mut value = number(words.next()?)?;
    while let Some(operator) = words.next() {
        let right = words.next()?;
        if operator == "as" {
            continue;
        }
        let right = number(right)?;
        value = match operator {
            "<<" => value.checked_shl(u32::try_from(right).ok()?)?,
            "*" => value.checked_mul(right)?,
            "+" => value.checked_add(right)?,
            "-" => value.checked_sub(right)?,
            _ => return None,
        };
    }
    Some(value)
}

fn format_bytes(value: u64) -> String {
    let units = [(1 << 30, "GiB"), (1 << 20, "MiB"), (1 << 10, "KiB")];
    let unit = units.into_iter().find(|(size, _)| value.is_multiple_of(*size));
    unit.map_or_else(
        || format!("{} bytes", with_thousands_separators(value)),
        |(size, unit)| format!("{} {unit}", with_thousands_separators(value / size)),
    )
}

fn format_duration(ms: u64) -> String {
    let units = [(3_600_000, "h"), (60_000, "min"), (1000, "s")];
    let unit = units.into_iter().find(|(size, _)| ms.is_multiple_of(*size));
    unit.map_or_else(|| format!("{ms} ms"), |(size, unit)| format!("{} {unit}", ms / size))
}

/// Formats a number with thousands separators.
fn with_thousands_separators(value: u64) -> String {
    let digits = value.to_string();
    let mut text = String::new();
    for (at, digit) in digits.chars().enumerate() {
        if at > 0 && (digits.len() - at).is_multiple_of(3) {
            text.push(',');
        }
        text.push(digit);
    }
    text
}

fn capitalize(word: &str) -> String {
    let mut letters = word.chars();
    letters.next().map_or_else(String::new, |first| {
        first.to_uppercase().collect::<String>() + letters.as_str()
    })
}

fn collect(directory: &Path, paths: &mut Vec<PathBuf>) -> Result {
    let unreadable = |error: std::io::Error| format!("{}: {error}", directory.display());
    for entry in fs::read_dir(directory).map_err(unreadable)? {
        let path = entry.map_err(unreadable)?.path();
        if path.is_dir() {
            collect(&path, paths)?;
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            paths.push(path);
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_marked_constant_is_a_row() {
        let text = "/// Something.\nconst SIZE: usize = 0x10_0000;\n\
            /// Bytes that wait.\n///\n/// Runtime limit (clients, bytes): Bytes that wait for a\n\
            /// client. It is not read until half\n/// are sent.\n\
            pub const MAX: u64 = 3 * SIZE as u64;\n\
            /// Runtime limit (servers): Servers (`x`). No start.\nconst N: usize = 10_000;\n\
            /// Runtime limit (servers, s): Time. It ends.\n\
            const T: Duration = Duration::from_secs(90);\n";
        let expected = [
            [
                "clients",
                "Bytes that wait for a client",
                "3 MiB",
                "It is not read until half are sent",
            ],
            ["servers", "Servers (`x`)", "10,000", "No start"],
            ["servers", "Time", "90 s", "It ends"],
        ];
        let rows = rows(text).expect("the constants are well formed");
        let rows: Vec<_> =
            rows.into_iter().map(|it| [it.section, it.what, it.value, it.then]).collect();
        assert_eq!(rows, expected);
    }

    #[test]
    fn a_malformed_limit_is_an_error() {
        let mark = "/// Runtime limit (clients): What. Then.\n";
        for wrong in ["const A: &str = \"a\";\n", "const A: u8 =\n    1;\n", "fn a() {}\n"] {
            assert!(rows(&format!("{mark}{wrong}")).is_err(), "{wrong}");
        }
        assert!(rows("/// Runtime limit (clients): What\nconst A: u8 = 1;\n").is_err());
    }

    #[test]
    fn values_use_the_largest_exact_unit() {
        assert_eq!(
            (format_duration(1500), format_duration(10_000)),
            ("1500 ms".into(), "10 s".into())
        );
        assert_eq!(format_bytes(1_048_575), "1,048,575 bytes");
    }
}
