"""Measures when ZooKeeper 3.9.5 ends a connection or a role.

Zablab does the same in `sim/tests/scripts/timers-*`.
"""

import time

import pytest
from network import ACK, FOLLOWERINFO
from servers import Servers, happens


def configure(zk: Servers, *settings: str) -> None:
    for sid in 1, 2, 3:
        zk.configure(sid, [*settings, *map(zk.line, (1, 2, 3))])


def slow_log(seconds: int) -> list[str]:
    """Returns a command that delays each sync of the transaction log."""
    delay = f"-einject=fdatasync:delay_exit={seconds}s"
    return ["strace", "-Df", "--seccomp-bpf", "-etrace=fdatasync", delay, "java"]


def test_ack_deadline(zk: Servers) -> None:
    """syncLimit runs from a proposal, even if an earlier one is acknowledged in the meantime."""
    zk.settings = ["syncLimit=10"]
    client = zk.establish(voters=3)
    zk.kill(1)
    zk.start(1, java=slow_log(7))
    zk.await_serving(1)
    client.create("/a")
    time.sleep(1)
    client.create("/b")
    assert not happens(lambda: zk.count_logged(3, "transaction timeout"), 9.5)
    assert happens(lambda: zk.count_logged(3, "transaction timeout"), 2)


def test_early_pings(zk: Servers) -> None:
    """Pings keep a follower connected until initLimit while its ACK of NEWLEADER is delayed."""
    configure(zk, "syncLimit=3", "initLimit=10")
    zk.start(2, 3)
    zk.await_serving(2, 3)
    ack = zk.network.hold(1, 3, ACK)
    zk.start(1)
    assert happens(ack.reached.is_set)
    assert not happens(lambda: zk.count_logged(1, "Exception when following"), 8)
    assert happens(lambda: zk.count_logged(1, "Exception when following"), 4)


def test_first_tick(zk: Servers) -> None:
    """A leader first checks its quorum one tick after it has established its epoch."""
    configure(zk, "tickTime=6000")
    info = zk.network.hold(2, 3, FOLLOWERINFO)
    zk.start(2, 3)
    assert happens(info.reached.is_set)
    time.sleep(3)
    info.released.set()
    zk.await_serving(3)
    established = time.monotonic()
    zk.kill(2)
    zk.await_not_serving(3)
    assert time.monotonic() - established == pytest.approx(6, abs=1)


def test_closed_connection(zk: Servers) -> None:
    """A follower starts an election if its connection closes before LEADERINFO."""
    configure(zk)
    zk.start(2, 3)
    zk.await_serving(2, 3)
    info = zk.network.hold(1, 3, FOLLOWERINFO)
    zk.start(1)
    assert happens(info.reached.is_set)
    zk.network.disconnect(1, 3)
    zk.await_serving(1)
    assert zk.count_logged(1, "LEADER ELECTION TOOK") == 2


def test_vote_during_shutdown(zk: Servers) -> None:
    """A follower that still syncs its log answers with its old vote, and forgets the new one."""
    zk.settings = ["fastleader.maxNotificationInterval=60000"]
    client = zk.establish(voters=3)
    zk.kill(1)
    zk.start(1, java=slow_log(4))
    zk.await_serving(1)
    client.create("/a")
    time.sleep(0.1)
    zk.kill(3)
    crashed = time.monotonic()
    zk.await_serving(2, epoch=2)
    assert zk.count_logged(2, "n.sid:1, n.state:FOLLOWING, n.leader:3")
    # The follower votes from 4 s to 7 s. Each vote restarts server 2's resend timer of 3.2 s.
    # Its next vote races with that timer, and may restart it once more.
    assert 10 < time.monotonic() - crashed < 15
