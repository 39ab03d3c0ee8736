"""An ensemble of ZooKeeper or Zablab servers, and the steps of an operator who reconfigures it.

The servers connect directly, because Zablab uses no proxy and the tests change ports.
"""

import os
from collections.abc import Sequence
from pathlib import Path

from kazoo.exceptions import ConnectionLoss, NewConfigNoQuorumError
from servers import Servers, happens, reserve_port, zookeeper_command


class OperatedEnsemble(Servers):
    def __init__(self, directory: Path, product: str) -> None:
        super().__init__(directory)
        self.product = product
        self.settings = ["initLimit=10", "syncLimit=5"]
        # The role of each server in the committed configuration.
        self.roles: dict[int, str] = {}
        self.acknowledged: set[str] = set()

    def command(self, sid: int, java: Sequence[str]) -> list[str]:
        if self.product == "zablab":
            return [os.environ["ZABLAB_BIN"], "serve"]
        return zookeeper_command(java)

    def lines(self, roles: dict[int, str]) -> list[str]:
        return [self.line(sid, role) for sid, role in sorted(roles.items())]

    def found(self, *voters: int) -> None:
        self.roles = dict.fromkeys(voters, "participant")
        for sid in voters:
            self.configure(sid, self.lines(self.roles))
        self.start(*voters)
        self.check()

    def join(self, *ids: int, listed_as: str = "observer") -> None:
        """Starts servers with an initial list of the members and all of `ids`."""
        for sid in ids:
            self.configure(sid, self.lines(self.roles | dict.fromkeys(ids, listed_as)))
            self.start(sid)
            assert happens(lambda sid=sid: self.mode(sid) == "follower"), sid

    def change_port(self, sid: int, index: int) -> None:
        """Gives `sid` another quorum, election or client port in the lines made from now on."""
        self.reservations[sid][index] = reserve_port()

    def leader(self) -> int:
        assert happens(lambda: "leader" in map(self.mode, self.roles))
        return next(sid for sid in self.roles if self.mode(sid) == "leader")

    def reconfig(self, roles: dict[int, str], *, incremental: bool = True) -> None:
        """Changes the configuration to `roles`, and checks the result."""
        lines = ",".join(self.lines(roles))
        leaving = ",".join(str(sid) for sid in self.roles if sid not in roles) or None
        arguments = (lines, leaving, None) if incremental else (None, None, lines)
        client = self.client(next(sid for sid in self.roles if self.mode(sid)))

        def is_requested() -> bool:
            try:
                client.reconfig(*arguments)
            except NewConfigNoQuorumError:
                return False
            except ConnectionLoss:
                # A change of leader or role closes the connection. `check` reads the result.
                return True
            return True

        assert happens(is_requested)
        client.stop()
        self.roles = roles
        self.check()

    def has_settled(self) -> bool:
        """Returns whether all members serve in their roles, and have stored the configuration."""
        modes = {sid: self.mode(sid) for sid in self.roles}
        expected = {"participant": ("leader", "follower"), "observer": ("observer",)}
        return all(
            modes[sid] in expected[role] and self.stored_lines(sid) == self.lines(self.roles)
            for sid, role in self.roles.items()
        )

    def stored_lines(self, sid: int) -> list[str]:
        zoo_cfg = (self.directory / f"{sid}/zoo.cfg").read_text()
        _, _, rest = zoo_cfg.partition("dynamicConfigFile=")
        return Path(rest.splitlines()[0]).read_text().splitlines() if rest else []

    def write_and_read(self) -> bool:
        """Writes once, and checks every member. Returns false if an election interrupts it."""
        try:
            name = self.client(self.leader()).create("/write-", sequence=True)
            self.acknowledged.add(name.removeprefix("/"))
            for sid in self.roles:
                assert self.acknowledged <= self.znodes(sid), sid
        except ConnectionLoss:
            return False
        finally:
            while self.clients:
                self.clients.pop().stop()
        return True

    def check(self) -> None:
        """Asserts that the members have the configuration, every write, and the only leader."""
        assert happens(lambda: self.has_settled() and self.write_and_read())
        assert happens(lambda: [*map(self.mode, self.processes)].count("leader") == 1, 20)

    def restart(self) -> None:
        """Kills all servers. Those outside the configuration start first, and must refuse to."""
        outsiders = [sid for sid in self.processes if sid not in self.roles]
        for sid in outsiders:
            assert happens(lambda sid=sid: self.stored_lines(sid) == self.lines(self.roles)), sid
        self.kill(*self.processes)

        self.start(*outsiders)
        for sid in outsiders:
            assert self.processes[sid].wait(timeout=90) != 0, sid
            assert self.count_logged(sid, self.refusal(sid)), sid
        self.kill(*outsiders)

        self.start(*self.roles)
        self.check()

    def refusal(self, sid: int) -> str:
        if self.product == "zablab":
            return f"server.{sid} is not configured"
        return f"My id {sid} not in the peer list"
