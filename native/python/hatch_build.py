"""Adds the programs that `cargo xtask package` has built to the wheel.

ZABLAB_WHEEL_PREFIX names a directory with `bin` and, optionally, `share`. ZABLAB_WHEEL_PLATFORM is
the platform tag of these programs. Without them, the wheel contains only the Python code.
"""

import os
from pathlib import Path
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface


class ProgramsHook(BuildHookInterface):  # type: ignore[type-arg]
    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        repository = Path(self.root).parents[1]
        build_data["extra_metadata"][str(repository / "LICENSE")] = "LICENSE"

        if "ZABLAB_WHEEL_PREFIX" not in os.environ:
            return
        prefix = Path(os.environ["ZABLAB_WHEEL_PREFIX"])

        # Python does not load the programs, so they work with any interpreter.
        build_data["tag"] = f"py3-none-{os.environ['ZABLAB_WHEEL_PLATFORM']}"
        build_data["pure_python"] = False

        for program in (prefix / "bin").iterdir():
            build_data["shared_scripts"][str(program)] = program.name
        if (prefix / "share").exists():
            build_data["shared_data"][str(prefix / "share")] = "share"
