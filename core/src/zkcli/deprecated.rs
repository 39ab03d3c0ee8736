//! The deprecated `zkCli.sh` syntax of ZooKeeper 3.4 and earlier, which most guides still teach.
//!
//! These forms keep their original meaning. Later ZooKeeper releases accept a version after the
//! path but ignore it. Here it is enforced, because a user who passes one expects a conditional
//! update.

use alloc::borrow::ToOwned;
use alloc::format;
use alloc::string::String;

use super::spec::CommandSpec;
use super::words::Arguments;

/// Removed commands, each with its replacement and the equivalent options.
const RENAMED: [(&str, &str, &[&str]); 2] = [("ls2", "ls", &["s"]), ("rmr", "deleteall", &[])];

/// Returns the current name of a possibly renamed command.
pub(crate) fn current_name(name: &str) -> &str {
    RENAMED.iter().find(|(old, ..)| *old == name).map_or(name, |(_, new, _)| new)
}

/// Rewrites deprecated syntax as options, and returns a deprecation warning if it was used.
pub(crate) fn rewrite_deprecated(
    typed: &str,
    spec: &CommandSpec,
    arguments: &mut Arguments,
) -> Option<String> {
    let mut form = last_word_as_option(spec, arguments).map(|words| format!("{typed} {words}"));
    if let Some((_, _, flags)) = RENAMED.iter().find(|(old, ..)| *old == typed) {
        for flag in *flags {
            arguments.add(flag, String::new());
        }
        form = Some(typed.to_owned());
    }
    Some(format!("'{}' has been deprecated. Please use '{}' instead.", form?, spec.usage_line()))
}

fn last_word_as_option(spec: &CommandSpec, arguments: &mut Arguments) -> Option<&'static str> {
    let [last] = arguments.words.get(*spec.words.end()..)? else { return None };
    let is_version = last.parse::<i32>().is_ok() && !arguments.has("v");
    let (flag, form) = match spec.name {
        // In the old syntax any trailing word set a watch, but a second path is probably a mistake.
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
