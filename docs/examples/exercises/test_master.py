from conftest import Connect
from kazoo.client import KazooClient
from master import Master


def test_one_master_at_a_time(admin: KazooClient, connect: Connect) -> None:
    path = admin.create("/election")
    old, new = Master(connect(), path), Master(admin, path)
    assert old.campaign()
    new.campaign()
    assert not (old.is_master and new.is_master), "there are two masters"


def test_old_master_cannot_write(admin: KazooClient, connect: Connect) -> None:
    path = admin.create("/fencing")
    admin.create(f"{path}/log")
    old, new = Master(connect(), path), Master(admin, path)
    assert old.campaign()

    def take_over(event: object) -> None:
        if admin.connected and new.campaign():
            new.append("new")

    admin.retry(admin.sync, path)
    admin.retry(admin.exists, f"{path}/master", watch=take_over)
    old.append("old")

    admin.retry(admin.sync, path)
    log = sorted(admin.retry(admin.get_children, f"{path}/log"), key=lambda name: name[-10:])
    writers = " ".join(name[:3] for name in log)
    assert "new old" not in writers, "the old master wrote after the new one"
    assert "old" in writers or not old.is_master, "the entry is missing"
