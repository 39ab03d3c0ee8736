"""A master with two bugs. Only the current master may append to the log."""

import uuid
from contextlib import suppress

from kazoo.client import KazooClient, KazooState
from kazoo.exceptions import NodeExistsError, NoNodeError


class Master:
    def __init__(self, client: KazooClient, path: str) -> None:
        self.client, self.path = client, path
        self.id = uuid.uuid4().hex[:8].encode()
        self.is_master = False
        client.add_listener(self.on_state)

    def on_state(self, state: str) -> None:
        if state == KazooState.LOST:
            self.is_master = False

    def campaign(self) -> bool:
        """Becomes the master, unless there is another one."""
        self.is_master = self.client.retry(self.claim)
        return self.is_master

    def claim(self) -> bool:
        while True:
            with suppress(NodeExistsError):
                self.client.create(f"{self.path}/master", self.id, ephemeral=True)
            # After a lost reply, the existing znode may be this master's own.
            with suppress(NoNodeError):
                return self.client.get(f"{self.path}/master")[0] == self.id

    def append(self, entry: str) -> None:
        if self.is_master:
            self.client.retry(self.client.create, f"{self.path}/log/{entry}-", sequence=True)
