import pytest
from conftest import Connect
from kazoo.client import KazooClient
from lock import acquire, release


def test_lock_has_one_holder(admin: KazooClient, connect: Connect) -> None:
    path = admin.create("/lock")
    client = connect()
    release(client, acquire(client, path, timeout=0.2))

    admin.retry(admin.sync, path)
    acquire(admin, path, timeout=0.2)
    with pytest.raises(TimeoutError):
        acquire(client, path, timeout=0.2)
