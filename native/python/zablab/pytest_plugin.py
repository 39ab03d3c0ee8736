"""The pytest plugin, which provides the fixture `zookeeper`."""

import os
from collections.abc import Generator, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest

from zablab.control import ZablabError
from zablab.ensemble import Ensemble
from zablab.scope import Scope, recording_path
from zablab.temporary import TemporaryEnsemble

_SECTION = "ZooKeeper requests"
# The property of a failed test that has the path of its recording, or the reason why there is none.
_RECORDING = "zablab_recording"
# The outcome of the test so far. A failure in any phase or subtest is final.
_OUTCOME = pytest.StashKey[str]()


@pytest.fixture
def zookeeper(request: pytest.FixtureRequest) -> Iterator[Ensemble]:
    """Provides a running ensemble, with its connect string in `zookeeper.hosts`.

    Each test gets new servers, unless `zablab explore` or `zablab up` runs pytest.
    """
    inherited = Ensemble.from_environment()
    try:
        if inherited is None:
            yield from _new_ensemble(request.node)
        else:
            yield from _shared_ensemble(request.node, inherited)
    except ZablabError as error:
        raise pytest.fail.Exception(str(error), pytrace=False) from None


def pytest_configure(config: pytest.Config) -> None:
    # A test may run pytest again in this process.
    outer = Scope.tracked
    config.add_cleanup(lambda: setattr(Scope, "tracked", outer))
    Scope.tracked = []

    config.addinivalue_line(
        "markers",
        "zookeeper(servers=3, observers=0, tick_time='2s', client_port=None): "
        "configure the ensemble of the fixture `zookeeper`",
    )


@pytest.hookimpl(hookwrapper=True, tryfirst=True)
def pytest_runtest_makereport(
    item: pytest.Item, call: pytest.CallInfo[None]
) -> Generator[None, Any, None]:
    report: pytest.TestReport = (yield).get_result()
    if report.when == "setup":
        item.stash[_OUTCOME] = "unfinished"
    if report.failed or (report.when == "call" and item.stash.get(_OUTCOME, None) != "failed"):
        item.stash[_OUTCOME] = report.outcome

    scopes = Scope.tracked or []
    if report.failed:
        for scope in scopes:
            _add_section(report, scope.explain(call.excinfo.value if call.excinfo else None))

    if report.when == "teardown":
        if item.stash.get(_OUTCOME, None) == "failed":
            _keep_recordings(item, report, scopes)
        Scope.tracked = [scope for scope in scopes if not scope.has_ended]


def pytest_terminal_summary(terminalreporter: "pytest.TerminalReporter") -> None:
    recordings = []
    for reports in terminalreporter.stats.values():
        for report in reports:
            if getattr(report, "when", None) == "teardown":
                recordings += [path for name, path in report.user_properties if name == _RECORDING]
    if not recordings:
        return

    terminalreporter.section("recordings of failed tests")
    for recording in recordings:
        terminalreporter.line(recording)
    terminalreporter.line("They contain all data that clients sent.")


def _new_ensemble(test: pytest.Item) -> Iterator[Ensemble]:
    ensemble = TemporaryEnsemble(**_options(test))
    yield ensemble
    ensemble.stop(check=_has_passed(test))


def _shared_ensemble(test: pytest.Item, ensemble: Ensemble) -> Iterator[Ensemble]:
    with _exclude_other_workers():
        scope = Scope(ensemble._control)
        scope.track()
        yield ensemble
        scope.end_and_restore()

    if _has_passed(test):
        scope.require_fired_rules()


@contextmanager
def _exclude_other_workers() -> Iterator[None]:
    """Makes the workers of pytest-xdist take turns, because a fault would hit all their tests."""
    if "PYTEST_XDIST_WORKER" not in os.environ:
        yield
        return

    # Windows lacks this module, and must still be able to load the plugin.
    import fcntl

    directory = os.open(Path(os.environ["ZABLAB_CONTROL"]).parent, os.O_RDONLY)
    try:
        fcntl.flock(directory, fcntl.LOCK_EX)
        yield
    finally:
        # A process that the test has forked would otherwise keep the lock.
        fcntl.flock(directory, fcntl.LOCK_UN)
        os.close(directory)


def _has_passed(test: pytest.Item) -> bool:
    """A test that has failed, or was skipped or interrupted, need not have reached its faults."""
    return test.stash.get(_OUTCOME, None) == "passed"


def _options(test: pytest.Item) -> dict[str, Any]:
    """Merges the markers. A test's own options override those of its class and module."""
    options: dict[str, Any] = {}
    for marker in test.iter_markers("zookeeper"):
        if marker.args:
            raise TypeError("the marker `zookeeper` takes only keywords, such as servers=5")
        options = {**marker.kwargs, **options}
    return options


def _add_section(report: pytest.TestReport, text: str) -> None:
    # A section of the traceback also appears with --show-capture=no, and in JUnit XML.
    if add_to_traceback := getattr(report.longrepr, "addsection", None):
        add_to_traceback(_SECTION, text)
    else:
        report.sections.append((_SECTION, text))


def _keep_recordings(test: pytest.Item, report: pytest.TestReport, scopes: list[Scope]) -> None:
    for number, scope in enumerate(scopes, start=1):
        identity = test.nodeid if number == 1 else f"{test.nodeid} {number}"
        path = recording_path(test.config.invocation_params.dir, test.name, identity)
        # Unlike a variable, a property reaches the main process of pytest-xdist.
        report.user_properties.append((_RECORDING, scope.keep_recording(path)))
