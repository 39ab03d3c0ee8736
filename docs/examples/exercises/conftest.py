"""kazoo sessions for the fixture `zookeeper`, which Zablab's pytest plugin provides."""

from collections.abc import Callable, Iterator

import pytest
from kazoo.client import KazooClient
from zablab import Ensemble

Connect = Callable[[], KazooClient]
# client.retry(call) repeats a call after a connection loss or a session expiry.
RETRY = {"max_tries": -1, "delay": 0.05, "max_delay": 0.5}


@pytest.fixture
def connect(zookeeper: Ensemble) -> Iterator[Connect]:
    """Provides a function that opens a session for the code under test."""
    clients = []

    def open_session() -> KazooClient:
        client = KazooClient(zookeeper.hosts, connection_retry=RETRY, command_retry=RETRY)
        clients.append(client)
        client.start()
        return client

    yield open_session
    for client in clients:
        client.stop()
        client.close()


@pytest.fixture
def admin(connect: Connect, request: pytest.FixtureRequest) -> KazooClient:
    """Provides a session for set-up and assertions, which gets no faults."""
    client = connect()
    client.exists("/zablab/exempt")
    client.exists(f"/zablab/mark/{request.node.originalname}")
    return client
