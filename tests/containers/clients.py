"""Uses the servers through their published ports."""

import re
import socket
from collections.abc import Iterator
from contextlib import contextmanager

from engine import WAIT_LIMIT_S, wait_until
from kazoo.client import KazooClient

LOOPBACK = "127.0.0.1"


def four_letter_word(port: int, word: str, host: str = LOOPBACK) -> str:
    """Returns the reply, or an empty text if the server cannot be reached."""
    try:
        with socket.create_connection((host, port), timeout=3) as connection:
            connection.sendall(word.encode())
            return connection.makefile().read()
    except OSError:
        return ""


def mode(port: int, host: str = LOOPBACK) -> str:
    match = re.search(r"Mode: (\w+)", four_letter_word(port, "srvr", host))
    return match[1] if match else "none"


def wait_for_leader(ports: list[int]) -> int:
    """Waits until these servers are one leader and its followers, and returns the leader's port."""
    expected = ["follower"] * (len(ports) - 1) + ["leader"]
    wait_until(lambda: sorted(map(mode, ports)) == expected, f"{ports} have a leader")
    return next(port for port in ports if mode(port) == "leader")


@contextmanager
def session(port: int, *hosts: str) -> Iterator[KazooClient]:
    client = KazooClient([f"{host}:{port}" for host in hosts or [LOOPBACK]], timeout=WAIT_LIMIT_S)
    client.start(timeout=WAIT_LIMIT_S)
    try:
        yield client
    finally:
        client.stop()
        client.close()


def create(port: int, path: str) -> None:
    with session(port) as client:
        client.create(path)


def created_paths(port: int, host: str = LOOPBACK) -> list[str]:
    with session(port, host) as client:
        client.sync("/")
        return sorted(f"/{name}" for name in client.get_children("/") if name != "zookeeper")
