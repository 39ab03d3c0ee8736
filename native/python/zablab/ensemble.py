"""A client for the control API of a running ensemble. The ensemble executes every action."""

import json
import os
from contextlib import closing
from http.client import HTTPConnection, HTTPException
from pathlib import Path
from urllib.parse import urlsplit

from zablab.session import session_selector

_CONTROL_VERSION = 1
# The ensemble gives up on an action earlier, and then says why.
_RESPONSE_TIMEOUT_S = 60


class ZablabError(Exception):
    """The ensemble cannot be started or reached, or it rejects an action."""


class Ensemble:
    """A running ensemble. Each method returns when its action has taken effect.

    A `session` is a kazoo or aiozk client, a session id, or a text such as "owner /lock/holder".
    A `request` is an operation and a path, such as "create /lock" or "2nd getData /config".
    """

    hosts: str
    """The connect string."""

    def __init__(self, control: str) -> None:
        """Takes the text of a `control.json`, which `zablab up --json` also prints."""
        fields = json.loads(control)
        if fields["v"] != _CONTROL_VERSION:
            raise ValueError(f"expected version {_CONTROL_VERSION}, found {fields['v']}")

        self.hosts = fields["servers"]
        self._port = urlsplit(fields["control"]).port
        self._token = fields["token"]

    def __repr__(self) -> str:
        return f"<{type(self).__name__} {self.hosts}>"

    @staticmethod
    def from_environment() -> "Ensemble | None":
        """Returns the ensemble of the `zablab explore` or `zablab up` that runs this process."""
        path = os.environ.get("ZABLAB_CONTROL")
        if not path:
            return None

        try:
            ensemble = Ensemble(Path(path).read_text(encoding="utf-8"))
        except (OSError, ValueError, KeyError, TypeError) as error:
            raise ZablabError(
                f"cannot use the control file {path}: {error}; "
                "unset ZABLAB_CONTROL to get a new ensemble"
            ) from None

        # `explore` may put a proxy in front of the servers.
        ensemble.hosts = os.environ.get("ZABLAB_SERVERS") or ensemble.hosts
        return ensemble

    def expire(self, session: object) -> None:
        """Ends the session, which deletes its ephemeral znodes."""
        self.fault(f"expire {session_selector(session)}")

    def disconnect(self, session: object) -> None:
        """Closes the session's connection. The session stays alive."""
        self.fault(f"disconnect {session_selector(session)}")

    def isolate(self, session: object) -> None:
        """Drops the session's traffic without closing a connection, until `heal`."""
        self.fault(f"isolate {session_selector(session)}")

    def heal(self) -> None:
        """Ends all partitions and the isolation of all sessions."""
        self.fault("heal")

    def lose_request(self, request: str) -> None:
        """Drops the next matching request and its connection."""
        self.fault(f"lose-request {request}")

    def lose_reply(self, request: str) -> None:
        """Executes the next matching request, but drops its reply and its connection."""
        self.fault(f"lose-reply {request}")

    def crash_leader(self) -> None:
        """Kills the leader. `wait` waits for the next one."""
        self.fault("kill leader")

    def start_servers(self) -> None:
        """Starts the killed servers again, with their data."""
        self.fault("start all")

    def wait(self) -> None:
        """Waits until a leader serves, and all running servers that reach it have caught up."""
        self.fault("wait")

    def fault(self, action: str) -> str:
        """Executes any action of `zablab fault --help`, and returns what happened."""
        body = json.dumps({"action": action})
        headers = {"Authorization": f"Bearer {self._token}", "Content-Type": "application/json"}

        # The host is fixed, so that the token never leaves this machine.
        connection = HTTPConnection("127.0.0.1", self._port, timeout=_RESPONSE_TIMEOUT_S)
        try:
            with closing(connection):
                connection.request("POST", "/live/action", body, headers)
                reply = json.load(connection.getresponse())
        except (OSError, HTTPException, ValueError) as error:
            raise ZablabError(f"'{action}' failed: cannot reach the ensemble: {error}") from None

        if "error" in reply:
            raise ZablabError(f"'{action}' failed: {reply['message']}")
        return str(reply["message"])
