//! `cargo xtask tidy`: checks the repository rules that no compiler or standard linter covers.
//!
//! It reports each problem with its location and changes no source file.

mod crates;
mod cycles;
mod layers;
mod module_graph;
mod no_std;
mod packages;
mod platform;
mod products;
mod revisions;
mod sources;
mod unreached_tests;

use std::path::PathBuf;
use std::{fmt, fs};

use crate::shell::{Result, root};
use crate::{licenses, limits};

/// A violation of a rule.
#[derive(Clone, PartialEq, Eq, Debug)]
struct Problem {
    /// The file, relative to the workspace.
    path: PathBuf,
    /// The 1-based line number, or 0 for the whole file.
    line: usize,
    message: String,
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let path = self.path.display();
        match self.line {
            0 => write!(f, "{path}: {}", self.message),
            line => write!(f, "{path}:{line}: {}", self.message),
        }
    }
}

/// Runs all checks and prints every problem.
pub fn tidy() -> Result {
    let mut problems = crates::check()?;
    problems.extend(cycles::check(&root())?);
    problems.extend(layers::check(&root())?);
    problems.extend(packages::check(&root())?);
    problems.extend(products::check(&root())?);
    problems.extend(sources::check(&root())?);
    let page = root().join(limits::PAGE);
    if fs::read_to_string(&page).unwrap_or_default() != limits::render_page(&root())? {
        let message = "out of date; run `cargo xtask limits`".to_owned();
        problems.push(Problem { path: limits::PAGE.into(), line: 0, message });
    }

    for problem in &problems {
        println!("{problem}");
    }
    no_std::check()?;
    licenses::PROGRAMS.check()?;
    licenses::MODULES.check()?;
    match problems.len() {
        0 => Ok(()),
        count => Err(format!("tidy found {count} problems")),
    }
}
