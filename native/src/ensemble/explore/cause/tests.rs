use std::os::unix::process::ExitStatusExt;

use super::*;

fn cause(output: &str) -> Cause {
    Cause::from_output(output, ExitStatus::from_raw(1 << 8))
}

#[test]
fn finds_the_error_of_common_runners() {
    use Kind::{Failure, UnhandledError};
    for (output, message, kind) in [
        ("E   ConnectionLoss\nx\nE   assert 3 == 2\nE    + x\n1 failed", "assert 3 == 2", Failure),
        ("\x1b[1m\x1b[31mE   ConnectionLoss\x1b[0m\r\nx", "ConnectionLoss", UnhandledError),
        ("Traceback (most recent call last):\n  f\nOSError: a\nbye", "OSError: a", Failure),
        (
            "1) t(T)\nAssertionError: connection lost\n\tat",
            "AssertionError: connection lost",
            Failure,
        ),
        ("    => SessionExpiredException\n[1 failed]", "SessionExpiredException", UnhandledError),
        (
            "[ERROR] T <<< FAILURE!\n[ERROR] T.t <<< ERROR!\nConnectionLossException\n[Help 1]",
            "ConnectionLossException",
            UnhandledError,
        ),
        (
            "T > t() FAILED\n    Error at T.java:1\n> Task :test FAILED",
            "Error at T.java:1",
            Failure,
        ),
        (
            "--- FAIL: T (0s)\n    zk: session has been expired\nFAIL",
            "zk: session has been expired",
            UnhandledError,
        ),
        ("Exception in thread \"main\" Error: a\n\tat T", "Error: a", Failure),
        ("thread 'main' panicked at a.rs:1:\ntwo leaders\nnote", "two leaders", Failure),
        ("a.c:1: Assertion `n' failed.\nZOO_INFO", "a.c:1: Assertion `n' failed.", Failure),
        ("starting\nzk: connection loss\n\n", "zk: connection loss", UnhandledError),
        ("", "exit status: 1", Failure),
    ] {
        let found = cause(output);
        assert_eq!((found.message.as_str(), found.kind), (message, kind));
    }
}

#[test]
fn ignores_the_tracebacks_of_a_python_shutdown() {
    let traceback = |error| format!("Traceback (most recent call last):\n  f\n{error}\n");
    let output = [
        &traceback("AssertionError: stuck"),
        "Exception ignored in: <coroutine>\n",
        &traceback("GeneratorExit"),
        "\nDuring handling of the above exception, another exception occurred:\n\n",
        &traceback("RuntimeError: no running event loop"),
    ];
    assert_eq!(cause(&output.concat()).message, "AssertionError: stuck");
}

#[test]
fn source_lines_outside_libraries_distinguish_causes() {
    for (output, location) in [
        (
            "Traceback (most recent call last):\n  File \"/x/t.py\", line 7, in f\n    g()\n  \
             File \"u.py\", line 2, in g\n  File \"/site-packages/k.py\", line 3, in h\nError",
            "u.py:2, from t.py:7",
        ),
        ("a.py:1: x\n___ t ___\nt.py:7: \n_ _ _\nE   assert 0\nu.py:2: E", "u.py:2, from t.py:7"),
        ("1) t(T)\nError\n\tat org.junit.A.f(A.java:1)\n\tat T.t(T.java:7)", "T.java:7"),
        ("thread 'main' panicked at src/a.rs:7:5:\ntwo leaders", "a.rs:7"),
        ("--- FAIL: T (0s)\n    a_test.go:7: 127.0.0.1:2181 is down", "a_test.go:7"),
    ] {
        assert_eq!(cause(output).location.as_deref(), Some(location));
        assert!(!cause(output).is_like(&cause(&output.replace('7', "8"))), "{output}");
    }
}

#[test]
fn numbers_and_random_names_do_not_distinguish_causes() {
    let first = cause("lock-0000000001 waits for /t-3fa9/lock-0000000000");
    assert!(first.is_like(&cause("lock-0000000002 waits for /t-beef/lock-0000000001")));
    assert!(!first.is_like(&cause("lock-0000000001 has two holders")));
}

/// Returns a traceback of the function `main`, which ends at `statement` in `function`.
fn traceback(function: &str, statement: &str, error: &str) -> String {
    format!(
        "Traceback (most recent call last):\n  File \"t.py\", line 1, in main\n    f()\n  \
         File \"t.py\", line 2, in {function}\n    {statement}\n{error}\n"
    )
}

#[test]
fn wrapped_connection_error_is_unhandled_but_a_failed_retry_is_not() {
    use Kind::{Failure, UnhandledError};
    let direct = "The above exception was the direct cause of the following exception:\n";
    let during = "During handling of the above exception, another exception occurred:\n";
    let plain = |joint: &str, function, statement, error| {
        traceback("get", "raise e", "ConnectionLoss")
            + joint
            + &traceback(function, statement, error)
    };
    let pytest = |joint: &str, source: &str| {
        format!("__ t __\nE   ConnectionLoss\n{joint}    {source}\nE   Other\nt.py:2: Other")
    };

    for (output, kind) in [
        (plain(direct, "wrap", "raise exc from e", "Other"), UnhandledError),
        (plain(during, "main", "raise Other()", "Other"), UnhandledError),
        (plain(during, "get", "raise self._exception", "NodeExistsError"), Failure),
        (plain(direct, "main", "raise failure from e", "AssertionError"), Failure),
        (plain("", "main", "raise Other()", "Other"), Failure),
        (pytest(direct, ""), UnhandledError),
        (pytest(during, "finally:\n>       clean_up()"), UnhandledError),
        (pytest(during, "except ConnectionLoss:\n>       raise Other()"), UnhandledError),
        (pytest(during, "except ConnectionLoss:\n>       create()"), Failure),
        ("1) t(T)\nOther\n\tat T\nCaused by: ConnectionLossException".into(), UnhandledError),
        ("1) t(T)\nAssertionError\n\tat T\nCaused by: ConnectionLossException".into(), Failure),
        ("1) t(T)\nOther\n\tat T\nWARN\nCaused by: ConnectionLossException".into(), Failure),
        (
            "Error: a\n    at f {\n  [cause]: Exception: CONNECTION_LOSS[-4]\n      at g\n}".into(),
            UnhandledError,
        ),
        ("E   TimeoutError\naiozk/session.py:1: TimeoutError".into(), UnhandledError),
        ("E   TimeoutError\naiozk/test/t.py:1: TimeoutError".into(), Failure),
        ("panic: cannot lock: zk: connection closed".into(), UnhandledError),
    ] {
        assert_eq!(cause(&output).kind, kind, "{output}");
    }
}

#[test]
fn quotes_the_error_and_its_source_line() {
    let with_margin = |margin: &str, text: String| -> String {
        text.lines().map(|line| format!("{margin}{line}\n")).collect()
    };
    let python = || traceback("f", "g()", "Boom");
    let internal = with_margin("INTERNALERROR> ", python()) + "1 passed in 0.81s";
    let group = "  + Exception Group Traceback (most recent call last):\n  | ExceptionGroup: 1\n";
    let group = group.to_owned() + &with_margin("    | ", python());
    let captured = "__ t __\nE   Boom\nt.py:2: Boom\n-- Captured log call --\nE   other";
    let installed = "__ t __\nE   Boom\nsite-packages/x/tests/t.py:2: Boom";

    for (output, message, location) in [
        (internal.as_str(), "Boom", "t.py:2, from t.py:1"),
        (&group, "Boom", "t.py:2, from t.py:1"),
        (&with_margin("E   ", python()), "Boom", "t.py:2, from t.py:1"),
        (captured, "Boom", "t.py:2"),
        (installed, "Boom", "t.py:2"),
        ("FAILED t.py::test - Boom\n1 failed in 1s", "Boom", ""),
        (
            "--- FAIL: T (0s)\npanic: boom [recovered]\n\tpanic: boom\n\ngoroutine 1 [running]:\n\
             panic()\n\t/go/src/runtime/panic.go:7\nmain.f()\n\t/a/main.go:40 +0x1\n\
             created by main.g\n\t/a/main.go:44 +0x8d\nexit status 2",
            "panic: boom",
            "main.go:40",
        ),
        (
            "=== RUN   T\n    a_test.go:5: starting\n    a_test.go:7: boom\n--- FAIL: T (0s)\nFAIL",
            "a_test.go:7: boom",
            "a_test.go:7",
        ),
        (
            "--- FAIL: T (0s)\n    a_test.go:7: \n  \tError Trace:\t/a_test.go:7\n  \
             \tError:  \tReceived unexpected error:\n  \t  \tboom\nFAIL",
            "Received unexpected error: boom",
            "a_test.go:7",
        ),
        ("boom\nexit status 1", "boom", ""),
        (
            "/a.js:3\n  assert(x);\n  ^\n\nError: boom\n    at f (/a.js:3:9)\n\nNode.js v20.1.0",
            "Error: boom",
            "a.js:3",
        ),
        (
            "  1) t:\n     TypeError: boom\n1 !== 2\n      at f (/a.js:3:9)\n  0 passing",
            "TypeError: boom",
            "a.js:3",
        ),
        ("  ● t\n\n    boom\n    > 3 | f()\n      at f (a.js:3:9)\nTests: 1", "boom", "a.js:3"),
        (
            "not ok 1 - t\n  error: 'boom'\n  stack: |-\n    f (/a.js:3:9)\n  ...\n# fail 1",
            "boom",
            "a.js:3",
        ),
        (
            "a.BoomException: x\n\tat T.f(T.java:7)\nCaused by: b.Error\n\tat U.g(U.java:1)\nbye",
            "a.BoomException: x",
            "T.java:7",
        ),
    ] {
        let found = cause(output);
        let found = (found.message.as_str(), found.location.as_deref().unwrap_or_default());
        assert_eq!(found, (message, location), "{output}");
    }
}

#[test]
fn marks_a_shortened_message() {
    let longest = "锁".repeat(MESSAGE_CHARS_MAX);
    assert_eq!(cause(&longest).message, longest);
    assert_eq!(cause(&format!("{longest}x")).message, format!("{longest}…"));
}
