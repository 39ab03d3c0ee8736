"""A distributed lock with a bug."""

import threading
from contextlib import suppress

from kazoo.client import KazooClient
from kazoo.exceptions import NoNodeError


def create_node(client: KazooClient, path: str) -> str:
    return client.retry(client.create, f"{path}/lock-", ephemeral=True, sequence=True)


def acquire(client: KazooClient, path: str, timeout: float) -> str:
    """Waits for the lock, and returns the znode that holds it."""
    node = create_node(client, path)
    while True:
        name = node.rsplit("/", 1)[1]
        # The last ten characters are the sequence number.
        queue = sorted(client.retry(client.get_children, path), key=lambda child: child[-10:])
        if name not in queue:  # The session has expired.
            node = create_node(client, path)
        elif name == queue[0]:
            return node
        else:
            predecessor = queue[queue.index(name) - 1]
            if not wait_for_change(client, f"{path}/{predecessor}", timeout):
                release(client, node)
                raise TimeoutError(f"{name} is still waiting for {predecessor}")


def release(client: KazooClient, node: str) -> None:
    with suppress(NoNodeError):
        client.retry(client.delete, node)


def wait_for_change(client: KazooClient, node: str, timeout: float) -> bool:
    changed = threading.Event()
    exists = client.retry(client.exists, node, watch=lambda event: changed.set())
    return not exists or changed.wait(timeout)
