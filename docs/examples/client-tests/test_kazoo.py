"""Tests that place faults by hand, with the fixture `zookeeper` of Zablab's pytest plugin."""

import queue
import uuid
from collections.abc import Callable, Iterator

import pytest
from kazoo.client import KazooClient, KazooState
from kazoo.exceptions import ConnectionLoss
from kazoo.protocol.states import EventType
from zablab import Ensemble

# Only a failing test waits this long.
TIMEOUT = 30
Connect = Callable[..., KazooClient]


@pytest.fixture
def connect(zookeeper: Ensemble) -> Iterator[Connect]:
    """Provides a function that opens a session, and cleans up after the test."""
    clients = []

    def open_session(chroot: str = "") -> KazooClient:
        client = KazooClient(zookeeper.hosts + chroot)
        clients.append(client)
        client.start(TIMEOUT)
        return client

    yield open_session
    for client in clients:
        client.stop()
        client.close()


@pytest.fixture
def client(connect: Connect) -> KazooClient:
    return connect()


@pytest.fixture
def path(client: KazooClient) -> str:
    """Provides an empty znode that no other test uses."""
    return client.create(f"/test-{uuid.uuid4().hex[:8]}")


@pytest.mark.parametrize(("loss", "children"), [("lose-request", []), ("lose-reply", ["a"])])
def test_connection_loss_hides_the_outcome(
    zookeeper: Ensemble, client: KazooClient, path: str, loss: str, children: list[str]
) -> None:
    session = client.client_id
    zookeeper.fault(f"{loss} create {path}")
    with pytest.raises(ConnectionLoss):
        client.create(f"{path}/a")
    client.sync(path)
    assert client.get_children(path) == children
    assert client.client_id == session


def test_rule_names_the_path_with_its_chroot(
    zookeeper: Ensemble, connect: Connect, path: str
) -> None:
    client = connect(chroot=path)
    zookeeper.lose_reply(f"create {path}/b")
    transaction = client.transaction()
    transaction.create("/a")
    transaction.create("/b")
    with pytest.raises(ConnectionLoss):
        transaction.commit()
    client.sync("/")
    assert sorted(client.get_children("/")) == ["a", "b"]


def test_kazoo_lock_survives_a_lost_reply(
    zookeeper: Ensemble, client: KazooClient, path: str
) -> None:
    zookeeper.lose_reply(f"create {path}")
    lock = client.Lock(path)
    assert lock.acquire(timeout=TIMEOUT)
    assert len(client.get_children(path)) == 1
    lock.release()
    assert client.get_children(path) == []


def test_session_survives_a_disconnect(zookeeper: Ensemble, client: KazooClient, path: str) -> None:
    client.create(f"{path}/member", ephemeral=True)
    states = queue.Queue()
    client.add_listener(states.put)
    zookeeper.disconnect(client)
    assert states.get(timeout=TIMEOUT) == KazooState.SUSPENDED
    assert states.get(timeout=TIMEOUT) == KazooState.CONNECTED
    assert client.exists(f"{path}/member")


def test_expiry_deletes_ephemeral_znodes(
    zookeeper: Ensemble, client: KazooClient, connect: Connect, path: str
) -> None:
    owner = connect()
    master = owner.create(f"{path}/master", ephemeral=True)
    states, events = queue.Queue(), queue.Queue()
    owner.add_listener(states.put)
    client.sync(path)
    assert client.exists(master, watch=events.put)
    zookeeper.expire(f"owner {master}")
    assert events.get(timeout=TIMEOUT).type == EventType.DELETED
    while states.get(timeout=TIMEOUT) != KazooState.LOST:
        pass


def test_write_survives_a_leader_crash(zookeeper: Ensemble, client: KazooClient, path: str) -> None:
    client.set(path, b"committed")
    states = queue.Queue()
    client.add_listener(states.put)
    zookeeper.crash_leader()
    assert states.get(timeout=TIMEOUT) == KazooState.SUSPENDED
    zookeeper.start_servers()
    zookeeper.wait()
    assert client.get(path)[0] == b"committed"
