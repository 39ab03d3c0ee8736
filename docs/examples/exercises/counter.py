"""A counter with a bug. Its value is the data of a znode, as a decimal number."""

from contextlib import suppress

from kazoo.client import KazooClient
from kazoo.exceptions import BadVersionError


def increment(client: KazooClient, path: str) -> None:
    while True:
        data, stat = client.retry(client.get, path)
        # If another client has written since that read, start again.
        with suppress(BadVersionError):
            client.retry(client.set, path, b"%d" % (int(data) + 1), version=stat.version)
            return
