//! The forms of commands that `zkCli.sh` had up to ZooKeeper 3.4, and that most guides teach.
//!
//! They mean what they meant then. Later releases take a version behind the path and ignore it;
//! here it counts, since whoever gives one wants no other version changed.

use super::spec::Spec;
use super::words::Arguments;

/// Names that are gone, each with today's command and its options.
const RENAMED: [(&str, &str, &[&str]); 2] = [("ls2", "ls", &["s"]), ("rmr", "deleteall", &[])];

/// What the command of this name is called today.
pub fn name_today(name: &str) -> &str {
    RENAMED.iter().find(|(old, ..)| *old == name).map_or(name, |(_, new, _)| new)
}

/// Turns what an older form says into options; gives the remark for the user if it was one.
pub fn bring_up_to_date(typed: &str, spec: &Spec, arguments: &mut Arguments) -> Option<String> {
    let mut form = last_word_as_option(spec, arguments).map(|words| format!("{typed} {words}"));
    if let Some((_, _, flags)) = RENAMED.iter().find(|(old, ..)| *old == typed) {
        for flag in *flags {
            arguments.add(flag, String::new());
        }
        form = Some(typed.to_owned());
    }
    Some(format!("'{}' has been deprecated. Please use '{}' instead.", form?, spec.line()))
}

fn last_word_as_option(spec: &Spec, arguments: &mut Arguments) -> Option<&'static str> {
    let [last] = arguments.words.get(*spec.words.end()..)? else { return None };
    let is_version = last.parse::<i32>().is_ok() && !arguments.has("v");
    let (flag, form) = match spec.name {
        // Any word asked for a watch, but a second path is rather a mistake.
        "get" | "ls" | "stat" if !last.starts_with('/') => ("w", "path [watch]"),
        "delete" if is_version => ("v", "path [version]"),
        "set" if is_version => ("v", "path data [version]"),
        "setAcl" if is_version => ("v", "path acl [version]"),
        _ => return None,
    };
    let value = arguments.words.pop()?;
    arguments.add(flag, value);
    Some(form)
}
