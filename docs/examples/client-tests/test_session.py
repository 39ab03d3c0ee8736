from kazoo.client import KazooClient
from zablab import Ensemble


def test_ephemeral_znode_ends_with_its_session(zookeeper: Ensemble) -> None:
    client = KazooClient(zookeeper.hosts, command_retry={"max_tries": -1})
    client.start()
    client.create("/worker", ephemeral=True)

    zookeeper.expire(client)

    assert client.retry(client.exists, "/worker") is None
    client.stop()
