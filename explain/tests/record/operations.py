"""Reconfigurations, differing settings, observers, standalone servers and foreign data."""

import shutil
from collections.abc import Callable

from client import CLIENT_PORT, Client
from ensemble import ELECTION_PORT, QUORUM_PORT
from faults import Run, require
from guarantees import DATA_LOST
from mistakes import ORIGINAL_MEMBERS, start_and_watch, wipe

RECONFIG_SETTINGS = "reconfigEnabled=true\nskipACL=yes\nstandaloneEnabled=false\n"


def replace_follower(run: Run) -> None:
    add_member(run)
    remove_member(run, min(run.followers()))


def replace_leader(run: Run) -> None:
    add_member(run)
    remove_member(run, run.zk.leader)


def flapping_follower(run: Run) -> None:
    """A follower's timeout is shorter than the time between its leader's pings."""
    run.trouble = ["bad-config"]
    run.expect("bad-config", "disconnected 1", "learner-lost 1", "leader-lost")
    run.establish([2, 3])

    run.zk.configure(1, run.zk.hosts, extra="tickTime=100\ninitLimit=50\nsyncLimit=2\n")
    start_and_watch(run, 1, seconds=6)


def wiped_standalone(run: Run) -> None:
    """A standalone server restarts with an empty data directory, and refuses its client."""
    run.expect_broken(DATA_LOST)
    run.expect("client-ahead")
    run.trouble = ["data-reset"]
    run.zk.configure(1, [])
    start_and_watch(run, 1, seconds=2)
    run.write_some(through=1)
    seen = run.zk.zxids[1]

    run.zk.stop(1)
    wipe(run, 1)
    start_and_watch(run, 1, seconds=2)
    for _ in range(3):
        Client(1, zxid=seen)
        run.zk.watch(0.5)


def lone_restart(run: Run) -> None:
    """All servers stop at once, and only one follower starts again."""
    run.trouble = ["port-refused"]
    run.expect("no-quorum")
    run.establish()
    run.write_some()

    host = run.followers()[0]
    for other in run.zk.hosts:
        run.zk.toggle_pause(other)
    run.zk.paused.clear()
    for other in run.zk.hosts:
        run.lose(other)
        run.zk.stop(other)
    start_and_watch(run, host, seconds=8)


def foreign_data(run: Run) -> None:
    """A server returns with the data of another ensemble, whose later epoch wins an election."""
    zk = run.zk
    zk.configure(1, [1], extra="standaloneEnabled=false\n")
    for _ in range(3):
        zk.start(1)
        zk.settle()
        Client(1)
        zk.stop(1)
    foreign = zk.data(1).rename(zk.path(1, "foreign"))
    zk.path(1, "server.log").unlink()
    zk.leaderships.clear()

    zk.configure(1, zk.hosts)
    run.establish([2, 3])
    zk.start(1)
    zk.settle()
    run.write_some()

    leader = zk.leader
    run.lose_quorum()
    run.stop(1)
    run.stop(leader)
    shutil.rmtree(zk.data(1))
    foreign.rename(zk.data(1))
    for host in (1, leader):
        zk.start(host)
        zk.settle()
    run.expect_broken(DATA_LOST)


def restart_with_observer(run: Run) -> None:
    """A follower and an observer are down together, which leaves a quorum."""
    run.trouble = ["restart"]
    run.expect("sync")
    observer = f"server.4=zk4:{QUORUM_PORT}:{ELECTION_PORT}:observer\n"
    for host in run.zk.hosts:
        peer_type = "peerType=observer\n" if host == 4 else ""
        run.zk.configure(host, ORIGINAL_MEMBERS, extra=observer + peer_type)
    run.establish(ORIGINAL_MEMBERS)
    hosts = [run.followers()[0], 4]
    run.zk.start(4)
    run.zk.settle()

    for host in hosts:
        run.stop(host)
    run.write_some()
    run.zk.start(*hosts)
    run.zk.settle()


def add_member(run: Run) -> None:
    """Starts three servers, and adds a fourth as ZooKeeper's guide describes."""
    run.trouble = ["reconfig"]
    run.expect("reconfig")
    for host in run.zk.hosts:
        run.zk.configure(host, {*ORIGINAL_MEMBERS, host}, extra=RECONFIG_SETTINGS)
    run.establish(ORIGINAL_MEMBERS)
    run.zk.start(4)
    run.zk.settle()

    line = f"server.4=zk4:{QUORUM_PORT}:{ELECTION_PORT};{CLIENT_PORT}"
    Client(run.zk.leader).reconfigure(joining=line)
    run.zk.watch(1)
    run.write_some()


def remove_member(run: Run, host: int) -> None:
    Client(run.zk.leader).reconfigure(leaving=str(host))
    run.zk.watch(3)
    run.zk.settle(without=host)
    require(run.zk.leader != host, "the removed server does not lead")
    run.stop(host)
    run.write_some()


# The number of hosts, where it is not three.
SIZES: dict[Callable[[Run], None], int] = {
    replace_follower: 4,
    replace_leader: 4,
    restart_with_observer: 4,
    wiped_standalone: 1,
}
FAULTS = [
    replace_leader,
    flapping_follower,
    wiped_standalone,
    lone_restart,
    foreign_data,
    replace_follower,
    restart_with_observer,
]
