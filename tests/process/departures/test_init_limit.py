"""Measures how ZooKeeper 3.9.5 applies initLimit while it establishes an epoch.

Zablab does the same in `sim/tests/scripts/init-limit-*` and `slow-epoch-writes*`.
"""

import time

import pytest
from network import ACK, ACKEPOCH, FOLLOWERINFO
from servers import Servers, happens

INIT_LIMIT_S = 12


def configure(zk: Servers) -> None:
    """Uses a long tick, so that rounding to half a tick would show."""
    # On a busy machine, the default retries can end before the leader listens.
    settings = ["tickTime=6000", "initLimit=2", "leaderConnectDelayDuringRetryMs=1000"]
    for sid in 2, 3:
        zk.configure(sid, [*settings, *map(zk.line, (1, 2, 3))])


@pytest.mark.parametrize(
    ("lost", "message"),
    [(ACKEPOCH, "waiting for epoch to be acked"), (ACK, "Waiting for a quorum of followers")],
)
def test_init_limit_per_wait(zk: Servers, lost: int, message: str) -> None:
    """The leader steps down initLimit after a wait began, between two half ticks."""
    configure(zk)
    info = zk.network.hold(2, 3, FOLLOWERINFO)
    zk.start(2, 3)
    assert happens(lambda: zk.count_logged(3, "LEADING - LEADER ELECTION TOOK"))
    time.sleep(4.3)
    assert info.reached.is_set()
    reply = zk.network.hold(2, 3, lost)
    info.released.set()
    assert reply.reached.wait(5)
    began = time.monotonic()
    assert happens(lambda: zk.count_logged(3, message))
    waited = time.monotonic() - began
    print(f"stepped down after {waited:.1f} s")
    assert waited == pytest.approx(INIT_LIMIT_S, abs=0.7)


@pytest.mark.parametrize("slow", [{3}, {2, 3}])
def test_slow_epoch_writes(zk: Servers, slow: set[int]) -> None:
    """The first election succeeds, although two epoch writes together exceed initLimit."""
    configure(zk)
    for sid in 2, 3:
        data = zk.directory / f"{sid}/version-2"
        data.mkdir()
        strace = ["strace", "-Df", "--seccomp-bpf", "-etrace=fsync", "-einject=fsync:delay_exit=7s"]
        for name in "acceptedEpoch", "currentEpoch":
            (data / name).write_text("0")
            strace += ["-P", f"{data / name}.tmp"]
        zk.start(sid, java=[*strace, "java"] if sid in slow else ["java"])
    zk.await_serving(2, 3)
    assert (zk.mode(3), zk.epoch(3)) == ("leader", 1)
    for sid in 2, 3:
        assert zk.count_logged(sid, "LEADER ELECTION TOOK") == 1
        assert zk.count_logged(sid, "(DELAYED)") == (2 if sid in slow else 0)
