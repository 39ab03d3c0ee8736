"""Uses the Python names that the manual shows. commands.md runs this file with pytest."""

import pytest
import zablab
from kazoo.client import KazooClient
from kazoo.exceptions import ConnectionLoss

RETRY = {"max_tries": -1, "delay": 0.05, "max_delay": 0.2}


@pytest.mark.zookeeper(servers=3, observers=1, tick_time="2s")
def test_faults(zookeeper: zablab.Ensemble) -> None:
    client = KazooClient(zookeeper.hosts, connection_retry=RETRY, command_retry=RETRY)
    client.start()
    client.create("/worker", ephemeral=True)

    zookeeper.disconnect(client)
    assert client.retry(client.exists, "/worker")
    zookeeper.isolate("owner /worker")
    zookeeper.heal()
    zookeeper.expire(client)
    assert not client.retry(client.exists, "/worker")

    for lose, is_executed in ((zookeeper.lose_request, False), (zookeeper.lose_reply, True)):
        lose("create /lock")
        with pytest.raises(ConnectionLoss):
            client.create("/lock")
        client.retry(client.sync, "/")
        assert bool(client.retry(client.exists, "/lock")) == is_executed
    client.stop()

    zookeeper.crash_leader()
    zookeeper.start_servers()
    zookeeper.wait()


def test_without_the_fixture() -> None:
    with zablab.TemporaryEnsemble(servers=1) as zookeeper, pytest.raises(zablab.ZablabError):
        zookeeper.fault("crash 9")
