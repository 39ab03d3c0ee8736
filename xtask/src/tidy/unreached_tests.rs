//! Finds the tests that `cargo xtask test all` would not run.

use std::path::Path;

use crate::test::{IGNORED_TEST_DIRS, TEST_DIRS};

/// The one file that selects among the page's tests.
const SELECTOR: &str = "www/tests/support/part.ts";
/// The benchmarks use Vitest too, but assert nothing.
const BENCHMARKS: &str = "tests/browser/bench";
const RUST_TEST_DIRS: [&str; 6] =
    ["core/tests", "explain/tests", "sim/tests", "tests/integration", "tests/process", "tests/src"];
/// The packages outside the workspace, whose tests cargo does not build.
const OTHER_WORKSPACES: [&str; 3] = ["tests/fuzz", "tests/process/clients", "xtask/bindgen"];
/// The ways to skip a test in Vitest.
const SKIPS: [&str; 6] = [".skip(", ".skipIf(", ".runIf(", ".only(", ".todo(", "skip: "];
/// What precedes the name of an environment variable where it is read.
const READS: [&str; 4] = ["process.env[\"", "process.env.", "env::var(\"", "env::var_os(\""];
/// The environment variables that tests may read. None turns a test on: each names a path or an
/// output, narrows a sweep, or gives it other seeds.
const PARAMETERS: &str = "\
    CHROMIUM FIREFOX KAZOO_PYTHON PATH WEBKIT_DRIVER ZABLAB ZABLAB_PAGE ZABLAB_PORT ZK_JARS \
    ZABLAB_PREVIOUS ZABLAB_TEST_PART ZABLAB_TEST_ROTATION \
    PICTURES PICTURES_DIR RANDOM_LOG REWRITE ZABLAB_KEEP_RECORDINGS \
    IDS LESSON STORY \
    CLASSES LOG_CUTS LOG_RUNS LONG_RUNS RANDOM_ACTIONS RANDOM_SEED SEED STUDENTS TRUTH_RUNS \
    TRUTH_SEED ZABLAB_RECORDINGS ZABLAB_ROUNDS ZABLAB_RUNS ZABLAB_SEED";

/// Reports a test file that no task runs, and each line that keeps a test from running.
pub fn check(path: &Path, text: &str, report: &mut impl FnMut(usize, &str)) {
    let is_within = |dirs: &[&str]| dirs.iter().any(|dir| path.starts_with(dir));
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    let is_pytest = name.ends_with(".py") && name.starts_with("test_");
    if (is_pytest || name.contains(".test.")) && !is_within(&TEST_DIRS) {
        report(0, "no task runs this test; see xtask/src/test/directories.rs");
    }

    let is_page_test =
        name.ends_with(".ts") && is_within(&TEST_DIRS) && !is_within(&[SELECTOR, BENCHMARKS]);
    for (line, code) in (1..).zip(text.lines().map(str::trim_start)) {
        if code.starts_with("#[ignore") && !is_within(&IGNORED_TEST_DIRS) {
            report(line, "no task runs ignored tests here; shorten it with tests/src/sweep.rs");
        }
        if code == "#[test]" && is_within(&OTHER_WORKSPACES) {
            report(line, "no task runs the tests of a package outside the workspace");
        }
        if is_page_test && SKIPS.iter().any(|skip| code.contains(skip)) {
            report(line, &format!("only {SELECTOR} may skip a test"));
        }
        if (is_page_test || is_within(&RUST_TEST_DIRS))
            && let Some(variable) = unknown_variable(code)
        {
            let advice = "if it turns no test on, list it in xtask/src/tidy/unreached_tests.rs";
            report(line, &format!("no task sets {variable}; {advice}"));
        }
    }
}

fn unknown_variable(code: &str) -> Option<&str> {
    let starts = READS.iter().flat_map(|read| code.split(read).skip(1));
    let is_separator = |it: char| !it.is_ascii_alphanumeric() && it != '_';
    let mut names = starts.filter_map(|rest| rest.split(is_separator).next());
    names.find(|name| !PARAMETERS.split_whitespace().any(|known| known == *name))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn is_reported(path: &str, text: &str) -> bool {
        let mut is_reported = false;
        check(Path::new(path), text, &mut |_, _| is_reported = true);
        is_reported
    }

    #[test]
    fn reports_each_way_to_lose_a_test() {
        for (path, text) in [
            ("www/src/stage/ring.test.ts", ""),
            ("tests/bench/test_memory.py", ""),
            ("sim/tests/fuzz.rs", "#[test]\n    #[ignore = \"slow\"]"),
            ("sim/tests/fuzz.rs", "if env::var_os(\"SLOW\").is_some() {"),
            ("tests/fuzz/src/lib.rs", "#[test]"),
            ("www/tests/twin.test.ts", "test.skip(\"slow\", () => {});"),
            ("tests/browser/lab.test.ts", "process.env.ZABLAB && process.env[\"WHOLE\"]"),
        ] {
            assert!(is_reported(path, text), "{path}: {text}");
        }
    }

    #[test]
    fn accepts_the_tests_that_a_task_runs() {
        for (path, text) in [
            ("tests/manual/test_tutorials.py", ""),
            ("tests/process/interop/mixed_ensemble.rs", "#[ignore = \"slow\"]"),
            ("tests/browser/lab.test.ts", "process.env[\"PICTURES\"]"),
            (SELECTOR, "export const LONG = { skip: true };"),
        ] {
            assert!(!is_reported(path, text), "{path}: {text}");
        }
    }
}
