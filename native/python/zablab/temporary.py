"""An ensemble for the duration of a test or a `with` block."""

import os
from contextlib import suppress
from pathlib import Path
from types import TracebackType
from typing import ClassVar, Self

from zablab.control import ZablabError
from zablab.ensemble import Ensemble
from zablab.scope import Scope, recording_path
from zablab.up_process import UpProcess


class TemporaryEnsemble(Ensemble):
    """A new ensemble in a temporary directory. It is stopped at the end of a `with` block.

    Under `zablab explore`, it is that command's ensemble, unless another instance is using that.
    """

    _explored: ClassVar[Scope | None] = None

    def __init__(
        self,
        *,
        servers: int = 3,
        observers: int = 0,
        tick_time: str | None = None,
        client_port: int | None = None,
    ) -> None:
        """Starts the servers, and returns when they serve. The options are those of `zablab up`."""
        self._process: UpProcess | None = None
        if self._join_explore():
            return

        options = [f"--servers={servers}", f"--observers={observers}"]
        if tick_time is not None:
            options.append(f"--tick-time={tick_time}")
        if client_port is not None:
            options.append(f"--client-port={client_port}")

        test = os.environ.get("PYTEST_CURRENT_TEST", "ensemble").removesuffix(" (setup)")
        self._directory = Path.cwd()
        recording = recording_path(self._directory, test.rpartition("::")[2], test)
        self._process = UpProcess(options, recording)
        super().__init__(self._process.wait_until_serving())
        self._scope = Scope(self._control)
        self._scope.track()

    def __enter__(self) -> Self:
        return self

    def __exit__(
        self,
        error_type: type[BaseException] | None,
        error: BaseException | None,
        traceback: TracebackType | None,
    ) -> None:
        try:
            if isinstance(error, Exception) and traceback is not None:
                self._add_evidence(error, traceback.tb_frame.f_code.co_name)
        finally:
            self.stop(check=error_type is None)

    def stop(self, *, check: bool = True) -> None:
        """Stops the servers and removes their files, unless that has been done.

        With `check`, raises `ZablabError` if a rule such as `lose_reply` never fired, because the
        test has then passed without its fault.
        """
        if self._scope.has_ended:
            return
        if self._process is None:
            self._scope.end_and_restore()
            return

        self._scope.end_before_stop()
        self._process.stop(check=check)
        if check:
            try:
                self._scope.require_fired_rules()
            except ZablabError as error:
                self._add_evidence(error, "unfired-rule")
                raise

    def _join_explore(self) -> bool:
        """Uses the ensemble of `zablab explore` if there is one, and returns whether it does."""
        if self._explored is not None and not self._explored.has_ended:
            return False

        # A stale control file does not prevent starting new servers.
        with suppress(ZablabError):
            inherited = Ensemble.from_environment()
            if inherited is not None and (scope := Scope(inherited._control)).is_exploring:
                self._attach(inherited._control)
                self.hosts = inherited.hosts
                self._scope = TemporaryEnsemble._explored = scope
                return True
        return False

    def _add_evidence(self, error: Exception, name: str) -> None:
        """Adds the trace and the recording to an error, unless pytest or `explore` reports them."""
        # A slow import, which only a failure needs.
        from unittest import SkipTest

        if Scope.tracked is not None or self._scope.is_exploring or isinstance(error, SkipTest):
            return

        error.add_note(self._scope.explain(error))
        path = recording_path(self._directory, name, os.urandom(8).hex())
        error.add_note(f"  Recording: {self._scope.keep_recording(path)}")
