"""Measures what ZooKeeper 3.9.5 waits for while it establishes an epoch, and for how long.

Zablab does the same in `sim/tests/scripts/init-limit-*`, `slow-epoch-writes*` and
`observer-raises-epoch.txt`.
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


def slow_java(zk: Servers, sid: int) -> list[str]:
    """Creates a server's epoch files, and returns a command that delays each update by 7 s."""
    data = zk.directory / f"{sid}/version-2"
    data.mkdir()
    strace = ["strace", "-Df", "--seccomp-bpf", "-etrace=fsync", "-einject=fsync:delay_exit=7s"]
    for name in "acceptedEpoch", "currentEpoch":
        (data / name).write_text("0")
        strace += ["-P", f"{data / name}.tmp"]
    return [*strace, "java"]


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
        zk.start(sid, java=slow_java(zk, sid) if sid in slow else ["java"])
    zk.await_serving(2, 3)
    assert (zk.mode(3), zk.epoch(3)) == ("leader", 1)
    for sid in 2, 3:
        assert zk.count_logged(sid, "LEADER ELECTION TOOK") == 1
        assert zk.count_logged(sid, "(DELAYED)") == (2 if sid in slow else 0)


def test_crash_during_epoch_write(zk: Servers) -> None:
    """A follower synchronizes while the leader writes currentEpoch, and wins after a crash."""
    configure(zk)
    zk.start(3, java=slow_java(zk, 3))
    zk.start(2)
    assert happens(lambda: zk.count_logged(2, "Learner received NEWLEADER") and zk.epoch(2) == 1)
    assert (zk.mode(2), zk.mode(3)) == (None, None)
    zk.kill(3)
    assert zk.epoch(3) == 0
    zk.start(3)
    zk.await_serving(2, 3, epoch=2)
    assert zk.mode(2) == "leader"


def test_synchronized_follower_leaves(zk: Servers) -> None:
    """After its ACK of NEWLEADER, a follower waits only syncLimit for the rest of the quorum."""
    for sid in 3, 4, 5:
        zk.configure(sid, ["syncLimit=3", *map(zk.line, range(1, 6))])
    ack = zk.network.hold(3, 5, ACK)
    zk.start(3, 4, 5)
    assert happens(lambda: ack.reached.is_set() and zk.epoch(4) == 1)
    assert not happens(lambda: zk.count_logged(4, "Read timed out"), 2)
    assert happens(lambda: zk.count_logged(4, "Read timed out"), 3)


def test_observer_raises_epoch(zk: Servers) -> None:
    """The new epoch exceeds the acceptedEpoch of an observer that connects before the quorum."""
    for sid in 2, 3, 4:
        zk.configure(sid, [*map(zk.line, (1, 2, 3)), zk.line(4, "observer")])
    (zk.directory / "4/version-2").mkdir()
    (zk.directory / "4/version-2/acceptedEpoch").write_text("7")
    info = zk.network.hold(2, 3, FOLLOWERINFO)
    zk.start(2, 3, 4)
    assert happens(lambda: zk.count_logged(3, "Follower sid: 4"))
    assert not happens(lambda: zk.epoch(3), 1)
    info.released.set()
    zk.await_serving(2, 3, 4)
    assert zk.epoch(3) == 8
