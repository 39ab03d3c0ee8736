"""Reads without a leader: read_only.py write|read|return HOSTS

write: a znode is made. read: HOSTS is a server without a leader, which serves reads to a client
that asks for no more, and nothing to another one. return: such a client is connected, says so,
and writes when there is a leader again.
"""
import socket
import struct
import sys
import time

from checks import raises
from kazoo.client import KazooClient
from kazoo.exceptions import NotReadOnlyCallError
from kazoo.handlers.threading import KazooTimeoutError
from kazoo.protocol.states import KeeperState

WAIT_SECONDS = 60
REFUSED_SECONDS = 5
SESSION_SECONDS = 6


def connect(hosts, read_only=False, seconds=WAIT_SECONDS):
    client = KazooClient(hosts=hosts, timeout=SESSION_SECONDS, read_only=read_only)
    client.start(timeout=seconds)
    return client


def write(hosts):
    zk = connect(hosts)
    zk.create("/read-only", b"one")
    zk.stop()


def wait_for_idle_session_to_expire(address: str) -> None:
    """Opens a read-only session that sends no pings, and waits until the server closes it."""
    host, port = address.rsplit(":", 1)
    request = struct.pack(">iqiqi16s?", 0, 0, SESSION_SECONDS * 1000, 0, 16, b"", True)
    with socket.create_connection((host, int(port)), timeout=WAIT_SECONDS) as connection:
        connection.sendall(struct.pack(">i", len(request)) + request)
        response = connection.makefile("rb").read()
    assert struct.unpack_from(">iii", response)[2] == SESSION_SECONDS * 1000, response


def read(hosts):
    zk = connect(hosts, read_only=True)
    assert zk.client_state == KeeperState.CONNECTED_RO, zk.client_state
    data, stat = zk.get("/read-only")
    assert (data, stat.version) == (b"one", 0), (data, stat)
    assert "read-only" in zk.get_children("/", watch=lambda event: None)
    assert zk.exists("/missing") is None
    raises(NotReadOnlyCallError, zk.create, "/refused")
    raises(NotReadOnlyCallError, zk.set, "/read-only", b"two")
    raises(NotReadOnlyCallError, zk.delete, "/read-only")
    raises(NotReadOnlyCallError, zk.sync, "/")
    # Pings keep this session alive while a newer one with the same timeout expires.
    session = zk.client_id
    wait_for_idle_session_to_expire(hosts)
    assert zk.client_state == KeeperState.CONNECTED_RO, zk.client_state
    assert zk.client_id == session and zk.get("/read-only")[0] == b"one"
    zk.stop()
    try:
        connect(hosts, seconds=REFUSED_SECONDS)
    except KazooTimeoutError:
        return
    raise AssertionError("a client that may write was taken")


def come_back(hosts):
    zk = connect(hosts, read_only=True)
    assert zk.client_state == KeeperState.CONNECTED_RO, zk.client_state
    print("read-only", flush=True)
    end = time.monotonic() + WAIT_SECONDS
    while zk.client_state != KeeperState.CONNECTED:
        assert time.monotonic() < end, zk.client_state
        time.sleep(0.1)
    zk.retry(zk.set, "/read-only", b"two")
    assert zk.get("/read-only")[0] == b"two"
    zk.stop()


{"write": write, "read": read, "return": come_back}[sys.argv[1]](sys.argv[2])
