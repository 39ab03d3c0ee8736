from conftest import Connect
from counter import increment
from kazoo.client import KazooClient, KazooState


def test_each_increment_counts_once(admin: KazooClient, connect: Connect) -> None:
    path = admin.create("/counter", b"0")
    client = connect()
    increments = 1

    def compete(state: str) -> None:
        """Another client counts whenever this one is disconnected."""
        nonlocal increments
        if state == KazooState.SUSPENDED:
            increments += 1
            increment(admin, path)

    client.add_listener(compete)
    increment(client, path)

    admin.retry(admin.sync, path)
    value = int(admin.retry(admin.get, path)[0])
    assert value == increments, f"the value is {value} after {increments} increments"
