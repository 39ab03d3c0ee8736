"""Starts and stops `zablab up --temporary`, which owns the servers, their ports and their files."""

import os
import shutil
import subprocess
import tempfile
from functools import cache
from pathlib import Path
from typing import Self

from zablab.ensemble import Ensemble, ZablabError

# `up` cleans up when its command ends. This command ends with the exit code that it reads, or when
# its input closes, so the ensemble is removed even if this process is killed.
_WAIT_FOR_EXIT_CODE = ["/bin/sh", "-c", 'read -r code; exit "${code:-0}"']
_STOP_TIMEOUT_S = 60


class TemporaryEnsemble(Ensemble):
    """A new ensemble in a temporary directory. It is stopped at the end of a `with` block."""

    def __init__(
        self,
        *,
        servers: int = 3,
        observers: int = 0,
        tick_time: str | None = None,
        client_port: int | None = None,
    ) -> None:
        """Starts the servers, and returns when they serve. The options are those of `zablab up`."""
        command = [_find_program(), "up", "--temporary", "--json", "--fail-on-unfired"]
        command += [f"--servers={servers}", f"--observers={observers}"]
        if tick_time is not None:
            command.append(f"--tick-time={tick_time}")
        if client_port is not None:
            command.append(f"--client-port={client_port}")

        # `up` creates this file only if its command fails.
        self._recording = Path(tempfile.gettempdir(), f"zablab-{os.urandom(8).hex()}.zrec")
        command += [f"--save-if-failed={self._recording}", "--", *_WAIT_FOR_EXIT_CODE]

        # A pipe could fill up, and block `up`.
        self._messages = tempfile.TemporaryFile()  # noqa: SIM115 (`_end` closes it)
        # In its own session, `up` gets no Ctrl-C, so clients can still close after one.
        self._process = subprocess.Popen(
            command,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=self._messages,
            start_new_session=True,
        )
        super().__init__(self._wait_until_serving())

    def __enter__(self) -> Self:
        return self

    def __exit__(self, error_type: type[BaseException] | None, *details: object) -> None:
        self.stop(check=error_type is None)

    def stop(self, *, check: bool = True) -> None:
        """Stops the servers and removes their files, unless that has been done.

        With `check`, raises `ZablabError` if a rule such as `lose_reply` never fired, because the
        test has then passed without its fault.
        """
        if self._messages.closed:
            return

        messages = self._end(exit_code=0)
        if check and self._process.returncode != 0:
            raise ZablabError(self._describe_exit(messages))

    def stop_and_save(self, recording: Path) -> None:
        """Like `stop`, and saves the recording, which has all data and credentials of the run."""
        if self._messages.closed:
            raise ZablabError("cannot save the recording: the ensemble has been stopped")

        messages = self._end(exit_code=1)
        if not self._recording.exists():
            raise ZablabError(self._describe_exit(messages))

        try:
            recording.parent.mkdir(parents=True, exist_ok=True)
            shutil.move(self._recording, recording)
        except OSError as error:
            self._recording.unlink(missing_ok=True)
            raise ZablabError(f"cannot save the recording as {recording}: {error}") from None

    def _wait_until_serving(self) -> str:
        """Returns the line of JSON that `up` prints. `up` limits the time for this."""
        assert self._process.stdout is not None
        try:
            line: bytes = self._process.stdout.readline()
        except BaseException:
            self._process.terminate()
            self._end(exit_code=0)
            raise

        if not line:
            raise ZablabError(self._describe_exit(self._end(exit_code=0)))
        return line.decode()

    def _end(self, exit_code: int) -> str:
        """Ends the command of `up`, waits for `up`, and returns its messages."""
        try:
            self._process.communicate(b"%d\n" % exit_code, timeout=_STOP_TIMEOUT_S)
        except subprocess.TimeoutExpired:
            # The servers exit with `up`.
            self._process.kill()
            self._process.communicate()

        with self._messages:
            self._messages.seek(0)
            return self._messages.read().decode(errors="replace")

    def _describe_exit(self, messages: str) -> str:
        # The lines up to `ready` describe the start, which has then succeeded.
        _, ready, rest = messages.partition("\nready ")
        if ready:
            messages = rest.partition("\n")[2]
        return f"`zablab up` exited with code {self._process.returncode}:\n{messages.strip()}"


@cache
def _find_program() -> str:
    """Returns this wheel's `zablab`, even if its virtual environment has not been activated."""
    # A slow import, which test runs without the fixture should not pay for.
    from importlib import metadata

    for distribution in metadata.distributions(name="zablab"):
        for file in distribution.files or []:
            if file.name == "zablab" and os.path.isfile(file.locate()):
                return str(file.locate())

    program = shutil.which("zablab")
    if program is None:
        raise ZablabError("cannot find the program zablab: install the wheel, or add it to PATH")
    return program
