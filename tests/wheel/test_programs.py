"""Tests of the programs in the wheel."""

import json
import re
import signal
from collections.abc import Iterator
from urllib.request import ProxyHandler, build_opener

import pytest
from user import TIMEOUT_S, User


def get(url: str) -> bytes:
    with build_opener(ProxyHandler({})).open(url, timeout=TIMEOUT_S) as response:
        return response.read()


@pytest.fixture
def control(user: User) -> Iterator[dict[str, str]]:
    """Runs `zablab up`, and yields its control file. The lab may be embedded in the server."""
    with user.start("zablab", "up", "--temporary", "--json") as up:
        try:
            yield json.loads(next(line for line in up.stdout if line.startswith("{")))
        finally:
            up.send_signal(signal.SIGINT)
            up.communicate(timeout=TIMEOUT_S)
    assert up.returncode == 0


@pytest.mark.parametrize("program", ["zablab", "zablab-sim"])
def test_program_has_the_version_of_the_workspace(
    user: User, cargo_version: str, program: str
) -> None:
    assert user.run(program, "--version") == f"{program} {cargo_version}\n"


def test_wheel_has_the_notices_of_the_programs(user: User) -> None:
    notices = user.venv / "share/doc/zablab/third-party-licenses.txt"
    assert "- tokio v" in notices.read_text(encoding="utf-8")


@pytest.mark.parametrize("name", ["licenses.txt", "zablab.html"])
def test_lab_has_its_notices(control: dict[str, str], name: str) -> None:
    text = get(control["control"] + name).decode()
    # A package, a crate and a font.
    for notice in ["Svelte Contributors", "- talc v", "The Inter Project Authors"]:
        assert notice in text


def test_up_serves_the_lab_and_three_servers(user: User, control: dict[str, str]) -> None:
    lab = control["control"]

    # The service worker lists every file of the lab.
    module = re.search(r'"([^"]+\.wasm)"', get(f"{lab}sw.js").decode())[1]
    assert get(lab + module).startswith(b"\0asm")
    assert b"<script" in get(lab)

    first, _, last = control["servers"].split(",")
    user.run("zablab", "cli", "--server", first, "create", "/greeting", "hello")
    assert user.run("zablab", "cli", "--server", last, "get", "/greeting") == "hello\n"
