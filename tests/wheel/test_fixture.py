"""Tests of the fixture `zookeeper`, each of which runs pytest in a user's project."""

import os
import re
import signal
from pathlib import Path

import pytest
from user import TIMEOUT_S, User, parallel_tests, wait_until

FIRST_TEST = "docs/examples/client-tests/test_session.py"

OUTCOMES = """
import pytest

@pytest.fixture
def broken(zookeeper):
    raise RuntimeError

def test_passes(zookeeper):
    pass

@pytest.mark.parametrize("path", ["/a/b", "/a-b"])
def test_fails(zookeeper, path, monkeypatch):
    monkeypatch.chdir("/")
    zookeeper.fault(f"mark failing at {path}")
    assert False

def test_setup_fails(broken):
    pass

@pytest.mark.xfail
def test_fails_as_expected(zookeeper):
    zookeeper.lose_reply("create /never")
    assert False

def test_misses_its_fault(zookeeper):
    zookeeper.lose_reply("create /typo")
"""

WAITS_FOREVER = """
import pathlib, threading

def test_waits(zookeeper):
    zookeeper.fault("pause follower")
    pathlib.Path("waiting").touch()
    threading.Event().wait()
"""

LEAVES_FAULTS = """
import pytest
from kazoo.client import KazooClient

@pytest.mark.parametrize("number", range(2))
def test_leaves_faults(zookeeper, number):
    assert "isolated" not in zookeeper.fault("sessions")
    for host in zookeeper.hosts.split(","):
        client = KazooClient(host)
        client.start()
        client.sync("/")

    zookeeper.isolate(client)
    for action in ("lose-reply sync /", "isolate 1", "pause 2", "kill 3"):
        zookeeper.fault(action)
    pytest.skip()
"""

USES_TEMPORARY_ENSEMBLE = """
from kazoo.client import KazooClient
from zablab import TemporaryEnsemble

with TemporaryEnsemble() as zookeeper:
    client = KazooClient(zookeeper.hosts)
    client.start()
    client.create("/a")
"""

USES_INHERITED_ENSEMBLE = """
import os
from kazoo.client import KazooClient

def test_inherits(zookeeper):
    assert zookeeper.hosts == os.environ["ZABLAB_SERVERS"]
    client = KazooClient(zookeeper.hosts)
    client.start()
    client.create("/a")
    assert hex(client.client_id[0]) in zookeeper.fault("sessions")
    client.stop()
"""


def test_first_test_of_the_manual_passes(user: User) -> None:
    user.copy(FIRST_TEST)
    assert "1 passed" in user.run("pytest", "-W", "error::pytest.PytestWarning")


def test_methods_and_options_work_without_an_activated_environment(user: User) -> None:
    user.copy("tests/wheel/api_cases.py")
    user.env["PATH"] = str(user.project)
    user.run(str(user.venv / "bin/pytest"), "--strict-markers", "api_cases.py")


def test_parallel_tests_have_their_own_ensembles(user: User) -> None:
    user.write("test_many.py", parallel_tests(8))
    assert "8 passed" in user.run("pytest", "-n", "2")
    assert not (user.project / "zablab-failures").exists()


def test_failure_keeps_its_recording_and_an_unfired_rule_is_an_error(user: User) -> None:
    user.write("test_outcomes.py", OUTCOMES)
    output = user.run("pytest", "-n", "1", exit_code=1)
    assert "2 failed, 2 passed, 1 xfailed, 2 errors" in output
    assert "the rule 'lose-reply create /typo' never fired" in output

    printed = sorted(map(Path, re.findall(r"^/.+\.zrec$", output, re.MULTILINE)))
    assert printed == sorted((user.project / "zablab-failures").iterdir())
    assert user.recorded_tests() == [
        "test_fails",
        "test_fails",
        "test_misses_its_fault",
        "test_setup_fails",
    ]
    assert all(path.stat().st_mode & 0o777 == 0o600 for path in printed)
    assert b"mark failing at /a" in printed[0].read_bytes()


@pytest.mark.parametrize("name", ["SIGINT", "SIGTERM", "SIGKILL"])
def test_interrupted_run_leaves_no_servers(user: User, name: str) -> None:
    user.write("test_waits.py", WAITS_FOREVER)
    with user.start("pytest") as run:
        wait_until(lambda: (user.project / "waiting").exists() or run.poll() is not None)
        assert run.poll() is None, run.communicate()[0]
        assert user.leftovers()

        os.killpg(run.pid, signal.Signals[name])
        run.communicate(timeout=TIMEOUT_S)
    wait_until(lambda: not user.leftovers())
    assert user.recorded_tests() == ([] if name == "SIGINT" else ["test_waits"])


def test_no_fault_outlives_its_test_under_up(user: User) -> None:
    user.write("test_faults.py", LEAVES_FAULTS)
    user.run("zablab", "up", "--temporary", "--", "pytest", "-n", "2")


def test_temporary_ensemble_is_that_of_explore(user: User) -> None:
    user.write("block.py", USES_TEMPORARY_ENSEMBLE)
    fault = "lose-reply A create /a"
    user.run("zablab", "explore", "--only", fault, "--", "python", "block.py", exit_code=4)


def test_fixture_uses_the_ensemble_of_explore(user: User) -> None:
    user.write("test_inherits.py", USES_INHERITED_ENSEMBLE)
    # With an order, the connect string names a proxy instead of the servers.
    user.run("zablab", "explore", "--order", "A", "--", "pytest")

    fault = "lose-reply A create /a"
    assert "ConnectionLoss" in user.run(
        "zablab", "explore", "--only", fault, "--", "pytest", exit_code=4
    )


def test_stale_control_file_is_explained(user: User) -> None:
    user.copy(FIRST_TEST)
    user.env["ZABLAB_CONTROL"] = str(user.home / "control.json")
    assert "unset ZABLAB_CONTROL" in user.run("pytest", exit_code=1)
