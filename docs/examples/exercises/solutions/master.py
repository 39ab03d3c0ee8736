"""The replacement for master.py. The version of the znode at `path` is the fencing token."""

import uuid
from contextlib import suppress

from kazoo.client import KazooClient, KazooState
from kazoo.exceptions import NoNodeError


class Master:
    def __init__(self, client: KazooClient, path: str) -> None:
        self.client, self.path = client, path
        self.id = uuid.uuid4().hex[:8].encode()
        self.is_master = False
        self.token = 0
        client.add_listener(self.on_state)

    def on_state(self, state: str) -> None:
        # A disconnected client cannot know whether its session is still alive.
        if state != KazooState.CONNECTED:
            self.is_master = False

    def campaign(self) -> bool:
        """Becomes the master, unless there is another one."""
        self.is_master = self.client.retry(self.claim)
        return self.is_master

    def claim(self) -> bool:
        while True:
            transaction = self.client.transaction()
            transaction.create(f"{self.path}/master", self.id, ephemeral=True)
            transaction.set_data(self.path, self.id)
            transaction.commit()
            # Read the token first. If the znode is still ours afterwards, so is the token.
            self.token = self.client.get(self.path)[1].version
            with suppress(NoNodeError):
                return self.client.get(f"{self.path}/master")[0] == self.id

    def append(self, entry: str) -> None:
        if self.is_master and not self.client.retry(self.append_fenced, entry):
            self.is_master = False

    def append_fenced(self, entry: str) -> bool:
        transaction = self.client.transaction()
        transaction.check(self.path, self.token)
        transaction.create(f"{self.path}/log/{entry}-", sequence=True)
        return not any(isinstance(result, Exception) for result in transaction.commit())
