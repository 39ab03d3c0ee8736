"""The replacement for increment in counter.py."""

import uuid
from contextlib import suppress

from kazoo.client import KazooClient
from kazoo.exceptions import BadVersionError, NodeExistsError, NoNodeError, RolledBackError


def increment(client: KazooClient, path: str) -> None:
    receipt = f"{path}/{uuid.uuid4().hex}"

    def try_increment() -> bool:
        data, stat = client.get(path)
        transaction = client.transaction()
        transaction.create(receipt)
        transaction.set_data(path, b"%d" % (int(data) + 1), version=stat.version)
        created, updated = transaction.commit()
        if isinstance(created, NodeExistsError):  # An earlier attempt has counted.
            return True
        if isinstance(updated, BadVersionError):
            return False
        for result in (created, updated):
            if isinstance(result, Exception) and not isinstance(result, RolledBackError):
                raise result
        return True

    while not client.retry(try_increment):
        pass
    with suppress(NoNodeError):
        client.retry(client.delete, receipt)
