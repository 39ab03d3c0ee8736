"""Checks that the commands, scripts and keys in the manuals of earlier releases still work.

extract.py has recorded what each manual shows, and `released` has the cases that exercise it.
"""

import shutil
import subprocess
from contextlib import closing
from pathlib import Path

import pytest
from extract import sections
from listings import parse
from reader import ROOT, ZABLAB, Reader
from usages import command_usages, script_usage

RELEASES = ROOT / "tests/released"
CASES = Path(__file__).parent / "released"
COMMAND_CASES = sections((CASES / "commands.md").read_text(encoding="utf-8"))
SCRIPT_CASES = sorted(CASES.glob("scripts/**/*.txt"))
MANUAL_SCRIPTS = sorted(RELEASES.glob("*/manual-scripts/*.txt"))
# The scripts that the manual shows because they violate an invariant.
VIOLATIONS = {"lost-write.txt"}
INVALID_ARGUMENTS = 2


def recorded(name: str) -> list[str]:
    """Returns the lines of a file, from all releases that have it."""
    lines = {line for path in RELEASES.glob(f"*/{name}") for line in read_lines(path)}
    assert lines, f"no release has {name}"
    return sorted(lines)


def read_lines(path: Path) -> list[str]:
    return path.read_text(encoding="utf-8").splitlines()


def run(*command: str | Path, cwd: Path) -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        command, cwd=cwd, env={}, input="", capture_output=True, text=True, check=False
    )


@pytest.mark.parametrize("heading", COMMAND_CASES)
def test_commands_work(heading: str, tmp_path: Path) -> None:
    shutil.copytree(CASES, tmp_path, dirs_exist_ok=True)
    shutil.copytree(ROOT / "tests/vectors/stores", tmp_path / "stores")
    for scripts in RELEASES.glob("*/manual-scripts"):
        shutil.copytree(scripts, tmp_path / "manual", dirs_exist_ok=True)

    with closing(Reader(tmp_path)) as reader:
        reader.replacements["HTTP_PORT"] = str(reader.http_port)
        reader.replacements["PORT"] = str(reader.client_ports[0])
        reader.follow(parse(COMMAND_CASES[heading]))


def test_every_documented_command_has_a_case() -> None:
    steps = [step for text in COMMAND_CASES.values() for step in parse(text)]
    accepted = [step.command for step in steps if INVALID_ARGUMENTS not in step.exit_codes]
    cases = [usage for command in accepted for usage in command_usages(command)]

    def has_case(words: list[str]) -> bool:
        return any(case[:2] == words[:2] and set(words) <= set(case) for case in cases)

    assert [line for line in recorded("manual-commands.txt") if not has_case(line.split())] == []


@pytest.mark.parametrize(
    "script", MANUAL_SCRIPTS + SCRIPT_CASES, ids=lambda path: str(path.relative_to(ROOT / "tests"))
)
def test_scripts_run(script: Path, tmp_path: Path) -> None:
    result = run(ZABLAB.with_name("zablab-sim"), "run", script, cwd=tmp_path)
    assert result.returncode == int(script.name in VIOLATIONS), result.stdout + result.stderr


def test_every_documented_keyword_has_a_case() -> None:
    cases = [set(script_usage(line)) for script in SCRIPT_CASES for line in read_lines(script)]

    def has_case(words: list[str]) -> bool:
        return any(set(words) <= case for case in cases)

    lines = recorded("manual-script-words.txt")
    assert [line for line in lines if not has_case(line.split())] == []


def test_configuration_keys_are_known(tmp_path: Path) -> None:
    def is_unknown(key: str) -> bool:
        name = key.replace(".N", ".1").replace("*", "example")
        # The server prints its warnings, and then rejects the tick or the key's value.
        (tmp_path / "zoo.cfg").write_text(f"{name}=1\ndataDir=data\nclientPort=1\ntickTime=0\n")
        return f"{name} is unknown" in run(ZABLAB, "serve", "zoo.cfg", cwd=tmp_path).stderr

    assert is_unknown("noSuchKey")
    assert [key for key in recorded("manual-config-keys.txt") if is_unknown(key)] == []
