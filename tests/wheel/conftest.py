"""Installs the wheel into a new virtual environment outside the repository.

ZABLAB_WHEELS names the directory with the wheel. The default is that of `cargo xtask package`.
"""

import os
import subprocess
import sys
import tomllib
from collections.abc import Iterator
from importlib.metadata import version
from pathlib import Path

import pytest
from user import ROOT, User

WHEELS = Path(os.environ.get("ZABLAB_WHEELS", ROOT / "target/package")).absolute()
# Not in the repository's own environment, where it would slow down every run of `zablab explore`.
XDIST = "pytest-xdist==3.9.0"


@pytest.fixture(scope="session")
def cargo_version() -> str:
    manifest = tomllib.loads((ROOT / "Cargo.toml").read_text(encoding="utf-8"))
    return manifest["workspace"]["package"]["version"]


@pytest.fixture(scope="session")
def venv(tmp_path_factory: pytest.TempPathFactory, cargo_version: str) -> Path:
    home = tmp_path_factory.mktemp("install")
    venv = home / "venv"
    subprocess.run([sys.executable, "-m", "venv", "--without-pip", venv], check=True)

    # pip selects the wheel of this platform, and must not look for one in an index.
    user = User(venv, home)
    install = [sys.executable, "-m", "pip", f"--python={venv}", "install"]
    user.run(*install, "--no-index", f"--find-links={WHEELS}", f"zablab=={cargo_version}")
    pinned = [f"{name}=={version(name)}" for name in ("kazoo", "pytest")]
    user.run(*install, "--disable-pip-version-check", XDIST, *pinned)
    return venv


@pytest.fixture
def user(venv: Path, tmp_path: Path) -> Iterator[User]:
    """Provides a user, and checks that the test leaves no process and no temporary file."""
    user = User(venv, tmp_path)
    yield user
    assert user.leftovers() == []
