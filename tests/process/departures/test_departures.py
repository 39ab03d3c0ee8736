"""Reproduces on ZooKeeper 3.9.5 the failures that decisions 11 and 15 avoid.

A test passes if ZooKeeper fails as described. The faults are crashes, pauses, delays and closed
connections; no file or packet is edited. `sim/tests/scripts/departure-*` has the same cases for
Zablab, and the scenario `bug-heartbeat-not-forwarded` has the early expiry.
"""

import signal
import time

from network import ACK, COMMITANDACTIVATE, FOLLOWERINFO, PING, PROPOSAL
from servers import Servers, happens

# How long a stall must last, in seconds: more than initLimit, syncLimit and 15 resent votes.
STALL = 35


def test_stale_ack(zk: Servers) -> None:
    """An acknowledged write is lost, although only two of five servers fail."""
    client = zk.establish(voters=5)
    holds = {sid: zk.network.hold(5, sid, PROPOSAL) for sid in (2, 3, 4)}
    ack = zk.network.hold(1, 5, ACK)
    write = client.create_async("/write")
    assert happens(lambda: ack.reached.is_set() and zk.has_stored(1, b"/write"))
    ack.released.set()
    assert not write.wait(1)
    # Server 1 reconnects and truncates the proposal. Its ACK still counts.
    zk.network.disconnect(1, 5)
    zk.network.hold(5, 1, PROPOSAL)
    assert happens(lambda: not zk.has_stored(1, b"/write"))
    holds[2].released.set()
    assert write.get(timeout=20) == "/write"
    zk.kill(2, 5)
    zk.await_serving(1, 3, 4, epoch=2)
    assert zk.znodes(4) == set()


def test_uncommitted_snapshot(zk: Servers) -> None:
    """A snapshot from before discovery keeps a truncated write on one server (ZOOKEEPER-1558)."""
    client = zk.establish(voters=3)
    for sid in 1, 2:
        zk.network.hold(3, sid, PROPOSAL)
    client.create_async("/uncommitted")
    assert happens(lambda: zk.has_stored(3, b"/uncommitted"))
    zk.kill(1, 2)
    zk.await_not_serving(3)
    # Server 3 wins again, but crashes during discovery.
    discovery = zk.network.hold(1, 3, FOLLOWERINFO)
    zk.start(1)
    assert happens(discovery.reached.is_set)
    assert happens(lambda: zk.has_stored(3, b"/uncommitted", "version-2/snapshot.*"))
    zk.kill(3)
    zk.start(2)
    zk.await_serving(1, 2, epoch=2)
    zk.start(3)
    zk.await_serving(3, epoch=2)
    assert (zk.znodes(2), zk.znodes(3)) == (set(), {"uncommitted"})


def test_log_gap(zk: Servers) -> None:
    """A DIFF from the log omits the writes that the leader itself received by SNAP."""
    client = zk.establish(voters=5)
    assert happens(lambda: zk.has_stored(1, b"/first"))
    zk.kill(1)
    for sid in 2, 3, 4:
        zk.network.hold(5, sid, PROPOSAL)
    client.create_async("/uncommitted")
    assert happens(lambda: zk.has_stored(5, b"/uncommitted"))
    zk.network.partition(5)
    zk.await_serving(2, 3, 4, epoch=2)
    zk.client(4).create("/missed")
    zk.network.partition()
    zk.await_serving(5, epoch=2)
    zk.kill(next(sid for sid in (2, 3, 4) if zk.mode(sid) == "leader"))
    zk.await_serving(5, epoch=3)
    assert (zk.mode(5), zk.znodes(5)) == ("leader", {"missed"})
    zk.start(1)
    zk.await_serving(1, epoch=3)
    assert zk.znodes(1) == {"uncommitted"}


def test_early_activation(zk: Servers) -> None:
    """Learners activate an uncommitted configuration, and two leaders accept writes."""
    client = zk.establish(voters=3, joining=2)
    holds = [zk.network.hold(3, sid, PROPOSAL) for sid in (1, 2, 4, 5)]
    client.reconfig_async(None, None, zk.members(3, 4, 5), -1)
    assert happens(lambda: all(hold.reached.is_set() for hold in holds))
    for sid in 4, 5:
        zk.network.disconnect(3, sid)
        assert happens(lambda sid=sid: zk.has_stored(sid, b"server.5"))
    zk.network.partition(4, 5)
    zk.kill(3)
    zk.await_serving(1, 2, 4, 5, epoch=2)
    zk.client(2).create("/old")
    zk.client(5).create("/new")
    assert (zk.znodes(1), zk.znodes(4)) == ({"old"}, {"new"})


def test_locked_out(zk: Servers) -> None:
    """The only server that has seen a proposed configuration cannot rejoin, although all run."""
    client = zk.establish(voters=3, joining=1)
    for sid in 1, 2, 4:
        zk.network.hold(3, sid, PROPOSAL)
    client.reconfig_async(None, None, zk.members(3, 4), -1)
    assert happens(lambda: zk.has_stored(3, b"server.4"))
    zk.kill(3)
    zk.await_serving(1, 2, 4, epoch=2)
    zk.start(3)
    zk.await_not_serving(3)
    assert not happens(lambda: zk.mode(3), STALL)


def test_removed_quorum(zk: Servers) -> None:
    """A proposal waits for removed servers, and blocks the writes of a complete ensemble."""
    client = zk.establish(voters=3, joining=2)
    acks = [zk.network.hold(sid, 3, ACK) for sid in (1, 2)]
    for sid in 1, 2:
        zk.network.hold(3, sid, PROPOSAL, b"/write")
    reconfig = client.reconfig_async(None, None, zk.members(3, 4, 5), -1)
    write = client.create_async("/write")
    assert happens(lambda: all(zk.has_stored(sid, b"/write") for sid in (3, 4, 5)))
    for ack in acks:
        ack.released.set()
    reconfig.get(timeout=20)
    zk.kill(1, 2)
    assert not write.wait(STALL)
    assert [zk.mode(sid) for sid in (3, 4, 5)] == ["leader", "follower", "follower"]


def test_new_voters_ahead(zk: Servers) -> None:
    """Quorums of both configurations elect no leader if the new voters have the longest logs."""
    client = zk.establish(voters=3, joining=2)
    zk.network.hold(3, 1, PROPOSAL)
    zk.network.hold(3, 2, PROPOSAL, b"/write")
    zk.network.hold(2, 3, ACK)
    client.reconfig_async(None, None, zk.members(3, 4, 5), -1)
    client.create_async("/write")
    assert happens(lambda: zk.has_stored(2, b"server.5"))
    assert happens(lambda: all(zk.has_stored(sid, b"/write") for sid in (4, 5)))
    zk.kill(3)
    zk.await_not_serving(1, 2, 4, 5)
    assert not happens(lambda: any(map(zk.mode, (1, 2, 4, 5))), STALL)


def test_new_voter_in_later_round(zk: Servers) -> None:
    """A new voter in a later round ignores the only candidate, until it is started again."""
    client = zk.establish(voters=1, joining=1)
    zk.network.hold(1, 2, PROPOSAL)
    client.reconfig_async(None, None, zk.members(1, 2), -1)
    assert happens(lambda: zk.has_stored(1, b"server.2", "zoo.cfg.dynamic.next"))
    zk.kill(1)
    zk.await_not_serving(2)
    zk.start(1)
    assert happens(lambda: zk.count_logged(1, "for non-cluster member sid"))
    assert not happens(lambda: any(map(zk.mode, (1, 2))), STALL)
    zk.kill(2)
    zk.configure(2, [zk.line(1), zk.line(2)])
    zk.start(2)
    zk.await_serving(1, 2, epoch=2)


def test_old_quorum_epoch(zk: Servers) -> None:
    """The old quorum alone raises its currentEpoch, and later overwrites an acknowledged write."""
    client = zk.establish(voters=3, joining=2)
    commits = [zk.network.hold(3, sid, COMMITANDACTIVATE) for sid in (1, 2, 4)]
    client.reconfig(None, None, zk.members(1, 2, 3, 4, 5))
    assert happens(lambda: all(commit.reached.is_set() for commit in commits))
    assert happens(lambda: all(zk.has_stored(sid, b"server.5") for sid in (1, 2, 4)))
    # Server 2 wins twice with the vote of server 4, but completes discovery without that server.
    zk.network.hold(4, 2, FOLLOWERINFO)
    zk.network.partition(3, 5)
    assert happens(lambda: zk.epoch(1) == zk.epoch(2) == 3)
    zk.network.partition(1, 2)
    zk.await_serving(3, 4, 5, epoch=2)
    assert zk.client(4).create("/write") == "/write"
    leader = next(sid for sid in (3, 4, 5) if zk.mode(sid) == "leader")
    zk.kill(leader)
    zk.network.partition()
    zk.await_serving(*zk.processes, epoch=4)
    assert [zk.znodes(sid) for sid in zk.processes] == [set()] * 4


def test_promoted_observer(zk: Servers) -> None:
    """Not a failure: as in Zablab, an observer completes the quorum of a proposed configuration."""
    client = zk.establish(voters=3, observers=1)
    for sid in 1, 2:
        zk.network.hold(sid, 3, ACK)
    client.reconfig_async(None, None, zk.members(1, 2, 3, 4), -1)
    assert happens(lambda: all(zk.has_stored(sid, b"server.4") for sid in (1, 2)))
    zk.kill(3)
    assert happens(
        lambda: [zk.mode(sid) for sid in (1, 2, 4)] == ["follower", "leader", "follower"]
    )


def test_adopted_proposal(zk: Servers) -> None:
    """Not a failure: as in Zablab, an election does not spread a proposed configuration."""
    client = zk.establish(voters=3, joining=1)
    for sid in 1, 2:
        zk.network.hold(3, sid, PROPOSAL)
    client.reconfig_async(None, None, zk.members(1, 2, 3, 4), -1)
    assert happens(lambda: zk.has_stored(3, b"server.4"))
    zk.kill(1, 2, 3, 4)
    zk.start(1, 3)
    assert happens(lambda: zk.has_stored(1, b"n.zxid:0x100000003", "output"))
    zk.kill(3)
    zk.start(2)
    zk.await_serving(1, 2, epoch=2)


def test_discarded_proposal(zk: Servers) -> None:
    """Not a failure: as in Zablab, a proposal that a later leader has discarded does not return."""
    client = zk.establish(voters=3, joining=2)
    for sid in 1, 2, 4, 5:
        zk.network.hold(3, sid, PROPOSAL)
    client.reconfig_async(None, None, zk.members(4, 5), -1)
    assert happens(lambda: zk.has_stored(3, b"server.5"))
    zk.kill(3)
    zk.await_serving(1, 2, 4, 5, epoch=2)
    follower = next(sid for sid in (1, 2) if zk.mode(sid) == "follower")
    zk.kill(3 - follower)
    zk.await_not_serving(follower, 4, 5)
    zk.start(3)
    assert not happens(lambda: "leader" in (zk.mode(4), zk.mode(5)), STALL)
    assert not zk.has_stored(follower, b"server.5", "zoo.cfg.dynamic.*")


def test_early_expiry(zk: Servers) -> None:
    """A session expires before its timeout if a follower crashes between a reply and a PING."""
    watcher = zk.establish(voters=3)
    owner = zk.client(1, timeout=30)
    owner.create("/lock", ephemeral=True)
    # The client would send its first heartbeat after almost 10 s.
    time.sleep(8)
    ping = zk.network.hold(3, 1, PING)
    assert ping.reached.wait(5)
    owner.get("/lock")
    zk.kill(1)
    assert happens(lambda: not watcher.exists("/lock"), 26)


def test_observer_old_leader(zk: Servers) -> None:
    """LOOKING voters send an observer back to their previous leader, which no longer answers."""
    # Without its random delay of up to 200 ms, the observer always asks during the election.
    zk.settings = ["syncLimit=3", "observer.election.DelayMs=0"]
    zk.establish(voters=3, observers=1)
    zk.processes[3].send_signal(signal.SIGSTOP)
    zk.await_serving(1, 2, epoch=2)
    assert not happens(lambda: zk.mode(4), 20)
    zk.await_serving(4, epoch=2)


def test_sync_loop(zk: Servers) -> None:
    """A follower that cannot read a packet makes the leader resend its history without a pause."""
    client = zk.establish(voters=3)
    zk.kill(1)
    client.create("/large", bytes(500_000))
    zk.start(1, java=["java", "-Djute.maxbuffer=100000"])
    assert happens(lambda: zk.count_logged(1, "Unreasonable length"))
    before = zk.count_logged(3, "Synchronizing with Learner sid: 1")
    time.sleep(10)
    attempts = zk.count_logged(3, "Synchronizing with Learner sid: 1") - before
    print(f"{attempts} synchronizations in 10 s")
    # Zablab's backoff allows five.
    assert attempts > 25
    assert zk.mode(1) is None
