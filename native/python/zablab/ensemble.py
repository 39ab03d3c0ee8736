"""The faults that a test can inject into a running ensemble."""

import os
from pathlib import Path
from weakref import WeakSet

from zablab.control import Control, ZablabError
from zablab.kazoo_client import KazooSnapshot, is_kazoo, running_clients
from zablab.observer import ClientObserver
from zablab.session import session_selector
from zablab.status import Status


class Ensemble:
    """A running ensemble. Each method returns when its action has taken effect.

    If the action closes a connection or ends a session, its kazoo client has then noticed.

    A `session` is a kazoo or aiozk client, a session id, or a text such as "owner /lock/holder".
    A `request` is an operation and a path, such as "create /lock/lock-" or "2nd getData /app".
    """

    hosts: str
    """The connect string."""

    def __init__(self, control: str) -> None:
        """Takes the text of a `control.json`, which `zablab up --json` also prints."""
        self._attach(Control(control))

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
        if Status(self._control).leader is None:
            self.wait()

        selector = self._select(session)
        try:
            self.fault(f"expire {selector}")
        except ZablabError:
            # An isolated session may have timed out first.
            status = Status(self._control)
            if selector not in status.isolated or not status.has_ended(selector):
                raise

    def disconnect(self, session: object) -> None:
        """Closes the session's connection. The session stays alive."""
        if is_kazoo(session) and Status(self._control).is_reachable(self._select(session)):
            KazooSnapshot(session).wait_until_connected()

        try:
            self.fault(f"disconnect {self._select(session)}")
        except ZablabError as error:
            # A client that cannot reconnect yet has no connection to close.
            if isinstance(session, str | int) or "is not connected" not in str(error):
                raise

    def isolate(self, session: object) -> None:
        """Drops the session's traffic without closing a connection, until `heal`.

        As in a real partition, the client notices only when its heartbeat times out.
        """
        self.fault(f"isolate {self._select(session)}")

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
        observer = ClientObserver(self._control, running_clients().union(self._clients))
        outcome = self._control.execute(action)
        observer.wait_until_noticed(outcome["action"])
        return str(outcome["message"])

    def _attach(self, control: Control) -> None:
        self.hosts = control.hosts
        self._control = control
        # Under gevent or eventlet, a client has no thread through which it could be found.
        self._clients: WeakSet[object] = WeakSet()

    def _select(self, session: object) -> str:
        """Like `session_selector`, but waits for a client that is replacing an expired session."""
        if is_kazoo(session):
            self._clients.add(session)
            snapshot = KazooSnapshot(session)
            if not snapshot.session_id:
                snapshot.wait_until_connected()
        return session_selector(session)
