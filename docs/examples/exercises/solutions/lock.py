"""The replacement for create_node in lock.py."""

import uuid

from kazoo.client import KazooClient


def create_node(client: KazooClient, path: str) -> str:
    prefix = f"{uuid.uuid4().hex}-lock-"
    may_exist = False

    def find_or_create() -> str:
        nonlocal may_exist
        if may_exist:
            # The new server may not have applied the create yet.
            client.sync(path)
            for child in client.get_children(path):
                if child.startswith(prefix):
                    return f"{path}/{child}"
        may_exist = True
        return client.create(f"{path}/{prefix}", ephemeral=True, sequence=True)

    return client.retry(find_or_create)
