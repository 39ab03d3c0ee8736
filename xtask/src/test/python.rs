//! The tasks that check the Python package and its wheel.

use super::rust;
use super::task::Context;
use crate::files::empty_dir;
use crate::release::programs::Programs;
use crate::release::wheel;
use crate::shell::{Result, root};
use crate::{install, page};

/// Builds a wheel from the tests' programs, and tests it in a new virtual environment.
///
/// That server embeds no page, which would take a second compilation, so the page is added as
/// files. The release workflow runs the same tests on the wheels of `cargo xtask package`.
pub fn wheel(context: &mut Context) -> Result {
    let directory = root().join("target/wheel");
    empty_dir(&directory)?;

    let server = rust::server_binary()?.clone();
    let simulator = rust::simulator_binary()?.path.clone();
    let programs = Programs { server, simulator };
    let page = page::output_dir(context.page);
    wheel::build(&programs, Some(&page), &directory.join("stage"), &directory)?;

    context.run_tests([wheel::test_command(&directory)])
}

/// Checks the package's types, with the settings in its `pyproject.toml`.
pub fn types(context: &mut Context) -> Result {
    let mut mypy = install::python_command();
    context.run(mypy.args(["-m", "mypy"]).current_dir(install::python_package_dir()))
}
