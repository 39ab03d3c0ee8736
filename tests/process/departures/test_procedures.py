"""Runs the procedures of ZooKeeper's reconfiguration manual on ZooKeeper and on Zablab.

All servers are killed and restarted after each step. Both products must then have the same
configuration and roles, one leader, and every acknowledged write. `ZABLAB_BIN` names the binary.
"""

from collections.abc import Iterator
from pathlib import Path

import pytest
from operated import OperatedEnsemble
from servers import happens

VOTER, OBSERVER = "participant", "observer"


@pytest.fixture(params=["zookeeper", "zablab"])
def ensemble(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[OperatedEnsemble]:
    servers = OperatedEnsemble(tmp_path, request.param)
    yield servers
    servers.close()


def without(roles: dict[int, str], gone: int) -> dict[int, str]:
    return {sid: role for sid, role in roles.items() if sid != gone}


@pytest.mark.parametrize("listed_as", [OBSERVER, VOTER])
def test_add(ensemble: OperatedEnsemble, listed_as: str) -> None:
    ensemble.found(1, 2, 3)
    ensemble.join(4, listed_as=listed_as)
    ensemble.restart()
    ensemble.join(4, listed_as=listed_as)
    ensemble.reconfig(ensemble.roles | {4: VOTER})
    ensemble.restart()


@pytest.mark.parametrize("listed_as", [OBSERVER, VOTER])
def test_grow_from_one(ensemble: OperatedEnsemble, listed_as: str) -> None:
    """The manual warns against two joiners as participants, but a restart must not split them."""
    ensemble.found(1)
    ensemble.restart()
    ensemble.join(2, 3, listed_as=listed_as)
    ensemble.restart()
    ensemble.join(2, 3)
    ensemble.reconfig(dict.fromkeys((1, 2, 3), VOTER))
    ensemble.restart()


def test_remove_and_add_again(ensemble: OperatedEnsemble) -> None:
    ensemble.found(1, 2, 3)
    follower = next(sid for sid in ensemble.roles if sid != ensemble.leader())
    ensemble.reconfig(without(ensemble.roles, follower))
    ensemble.restart()
    ensemble.join(follower)
    ensemble.reconfig(ensemble.roles | {follower: VOTER})
    ensemble.restart()


def test_remove_leaders_down_to_one(ensemble: OperatedEnsemble) -> None:
    ensemble.found(1, 2, 3)
    for _ in range(2):
        ensemble.reconfig(without(ensemble.roles, ensemble.leader()))
        ensemble.restart()


def test_change_roles(ensemble: OperatedEnsemble) -> None:
    ensemble.found(1, 2, 3)
    leader = ensemble.leader()
    for role in OBSERVER, VOTER:
        ensemble.reconfig(ensemble.roles | {leader: role})
        ensemble.restart()


def test_change_ports(ensemble: OperatedEnsemble) -> None:
    """Changes the leader's quorum, election and client port in turn."""
    ensemble.found(1, 2, 3)
    for port in range(3):
        ensemble.change_port(ensemble.leader(), port)
        ensemble.reconfig(ensemble.roles)
        ensemble.restart()


def test_non_incremental(ensemble: OperatedEnsemble) -> None:
    ensemble.found(1, 2, 3)
    ensemble.join(4, 5)
    ensemble.restart()
    ensemble.join(4, 5)
    ensemble.reconfig({3: VOTER, 4: VOTER, 5: VOTER, 1: OBSERVER}, incremental=False)
    ensemble.restart()


def test_joiner_stops_before_it_is_added(ensemble: OperatedEnsemble) -> None:
    """A joiner that has missed its reconfig needs an initial list again, and then votes."""
    ensemble.found(1, 2, 3)
    ensemble.join(4)
    ensemble.kill(4)
    ensemble.client(1).reconfig(ensemble.line(4), None, None)
    ensemble.start(4)
    assert ensemble.processes[4].wait(timeout=90) != 0
    ensemble.join(4)
    ensemble.roles[4] = VOTER
    ensemble.check()
    ensemble.restart()


def test_linked_zoo_cfg(ensemble: OperatedEnsemble) -> None:
    """The first configuration replaces the link, and leaves its target unchanged."""
    ensemble.roles = {1: VOTER}
    ensemble.configure(1, ensemble.lines(ensemble.roles))
    link = ensemble.directory / "1/zoo.cfg"
    target = link.rename(ensemble.directory / "target.cfg")
    link.symlink_to(target)
    initial = target.read_text()
    ensemble.start(1)
    assert happens(lambda: not link.is_symlink())
    ensemble.restart()
    assert target.read_text() == initial
