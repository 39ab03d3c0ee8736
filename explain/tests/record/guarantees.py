"""Decides with clients whether an ensemble has broken a guarantee."""

from client import Client
from ensemble import Ensemble

TWO_LEADERS = "two-leaders"
DATA_LOST = "data-lost"


def broken_guarantee(zk: Ensemble) -> str | None:
    """Returns the guarantee that is broken now. Without a leader, no client can observe one."""
    leaders = [host for host in zk.live() if zk.observe(host) in ("leader", "standalone")]
    clients = [Client(host) for host in leaders]

    # A deposed leader also reports that it leads, but cannot commit a write.
    if len(clients) > 1:
        first, second = clients[:2]
        first.create("first")
        second.create("second")
        if "second" not in first.children() and "first" not in second.children():
            return TWO_LEADERS

    if any(zk.acknowledged - client.children() for client in clients):
        return DATA_LOST
    return None
