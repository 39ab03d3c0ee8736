//! Where the tasks find their tests.

/// The directories whose Vitest and pytest files a task runs. `tidy` rejects such files elsewhere.
pub const TEST_DIRS: [&str; 8] = [
    "www/tests",
    "tests/browser",
    MANUAL_TESTS,
    ZOOKEEPER_TESTS,
    CONTAINER_TESTS,
    "tests/wheel",
    // The tasks `interop`, `manual` and `wheel` run the manual's examples.
    "docs/examples/client-tests",
    "docs/examples/exercises",
];
/// The directories whose `#[ignore]` tests a task runs: `unit`, `interop` and `upgrade`.
pub const IGNORED_TEST_DIRS: [&str; 3] =
    ["native/src", "tests/process/interop", "tests/process/upgrade"];
pub const CONTAINER_TESTS: &str = "tests/containers";
pub const MANUAL_TESTS: &str = "tests/manual";
pub const ZOOKEEPER_TESTS: &str = "tests/process/departures";
