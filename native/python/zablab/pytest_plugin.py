"""The pytest plugin, which provides the fixture `zookeeper`."""

import re
import zlib
from collections.abc import Generator, Iterator
from pathlib import Path
from typing import Any

import pytest

from zablab.ensemble import Ensemble, ZablabError
from zablab.temporary import TemporaryEnsemble

# The directory that `zablab explore` uses too.
_FAILURES = "zablab-failures"
_NAME_LENGTH_MAX = 100
# The property of a failed test that has the path of its recording, or the reason why there is none.
_RECORDING = "zablab_recording"
# The outcome of the test's last phase before the teardown.
_OUTCOME = pytest.StashKey[str]()


@pytest.fixture
def zookeeper(request: pytest.FixtureRequest) -> Iterator[Ensemble]:
    """Provides a running ensemble, with its connect string in `zookeeper.hosts`.

    Each test gets new servers, unless `zablab explore` or `zablab up` runs pytest.
    """
    inherited = Ensemble.from_environment()
    if inherited is not None:
        yield inherited
        return

    ensemble = TemporaryEnsemble(**_options(request.node))
    yield ensemble

    outcome = request.node.stash.get(_OUTCOME, None)
    if outcome == "failed":
        # Unlike a variable, a property reaches the main process of pytest-xdist.
        request.node.user_properties.append((_RECORDING, _keep_recording(ensemble, request.node)))
        return

    # A test that was skipped or interrupted need not have reached its faults.
    try:
        ensemble.stop(check=outcome == "passed")
    except ZablabError as error:
        raise pytest.fail.Exception(str(error), pytrace=False) from None


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line(
        "markers",
        "zookeeper(servers=3, observers=0, tick_time='2s', client_port=None): "
        "configure the ensemble of the fixture `zookeeper`",
    )


@pytest.hookimpl(hookwrapper=True, tryfirst=True)
def pytest_runtest_makereport(item: pytest.Item) -> Generator[None, Any, None]:
    report: pytest.TestReport = (yield).get_result()
    if report.when == "call" or (report.when == "setup" and report.failed):
        item.stash[_OUTCOME] = report.outcome


def pytest_terminal_summary(terminalreporter: "pytest.TerminalReporter") -> None:
    recordings = []
    for reports in terminalreporter.stats.values():
        for report in reports:
            properties = dict(getattr(report, "user_properties", []))
            if _RECORDING in properties and report.when == "teardown":
                recordings.append(properties[_RECORDING])
    if not recordings:
        return

    terminalreporter.section("recordings of failed tests")
    for recording in recordings:
        terminalreporter.line(recording)
    terminalreporter.line("Open one in the lab. It has the data and credentials that clients sent.")


def _options(test: pytest.Item) -> dict[str, Any]:
    """Merges the markers. A test's own options override those of its class and module."""
    options: dict[str, Any] = {}
    for marker in test.iter_markers("zookeeper"):
        if marker.args:
            raise TypeError("the marker `zookeeper` takes only keywords, such as servers=5")
        options = {**marker.kwargs, **options}
    return options


def _keep_recording(ensemble: TemporaryEnsemble, test: pytest.Item) -> str:
    """Stops the ensemble. Returns the path of its recording, or why it could not be saved."""
    path = _recording_path(test)
    try:
        ensemble.stop_and_save(path)
    except ZablabError as error:
        return f"{test.nodeid}: {error}"
    return str(path)


def _recording_path(test: pytest.Item) -> Path:
    name = re.sub(r"[^A-Za-z0-9_]+", "-", test.name)[:_NAME_LENGTH_MAX].strip("-")
    # Tests in different files can have the same name.
    checksum = zlib.crc32(test.nodeid.encode())
    return test.config.invocation_params.dir / _FAILURES / f"{name}-{checksum:08x}.zrec"
