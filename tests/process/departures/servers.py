"""Runs up to five unmodified ZooKeeper servers from the class path in `ZK_JARS`."""

import os
import re
import socket
import subprocess
import time
from collections.abc import Callable, Sequence
from pathlib import Path

from kazoo.client import KazooClient
from network import HOST, Network

IDS = range(1, 6)
# syncLimit is long, so that a held packet causes no timeout. Votes are resent within 2 s.
SETTINGS = """tickTime=1000
initLimit=30
syncLimit=30
maxSessionTimeout=600000
fastleader.maxNotificationInterval=2000
reconfigEnabled=true
standaloneEnabled=false
skipACL=yes
admin.enableServer=false
"""


def happens(condition: Callable[[], object], seconds: float = 90) -> bool:
    deadline = time.monotonic() + seconds
    while time.monotonic() < deadline:
        if condition():
            return True
        time.sleep(0.2)
    return False


def reserve_port() -> socket.socket:
    """Binds a port without listening. Only a server that asks for this port can then get it."""
    reservation = socket.socket()
    reservation.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    reservation.bind((HOST, 0))
    return reservation


def zookeeper_command(java: Sequence[str]) -> list[str]:
    options = ["-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"]
    main = "org.apache.zookeeper.server.quorum.QuorumPeerMain"
    return [*java, *options, "-cp", os.environ["ZK_JARS"], main]


class Servers:
    def __init__(self, directory: Path) -> None:
        self.directory = directory
        self.reservations = {sid: [reserve_port() for _ in range(3)] for sid in IDS}
        self.network = Network(*({self.ports(sid)[at]: sid for sid in IDS} for at in (0, 1)))
        self.processes: dict[int, subprocess.Popen[bytes]] = {}
        self.clients: list[KazooClient] = []
        # Lines that override SETTINGS.
        self.settings: list[str] = []

    def ports(self, sid: int) -> list[int]:
        """Returns the quorum port, the election port and the client port."""
        return [reservation.getsockname()[1] for reservation in self.reservations[sid]]

    def line(self, sid: int, role: str = "participant") -> str:
        quorum, election, client = self.ports(sid)
        return f"server.{sid}={HOST}:{quorum}:{election}:{role};{HOST}:{client}"

    def members(self, *voters: int) -> str:
        return ",".join(map(self.line, voters))

    def configure(self, sid: int, lines: list[str]) -> None:
        home = self.directory / str(sid)
        home.mkdir(exist_ok=True)
        (home / "myid").write_text(str(sid))
        config = [SETTINGS, *self.settings, f"dataDir={home}", *lines]
        (home / "zoo.cfg").write_text("\n".join(config))

    def establish(self, voters: int, joining: int = 0, observers: int = 0) -> KazooClient:
        """Starts an ensemble that the highest voter leads, and returns a client of the leader."""
        ids = IDS[: voters + observers + joining]
        lines = [self.line(sid) for sid in ids[:voters]]
        lines += [self.line(sid, "observer") for sid in ids[voters : voters + observers]]
        for sid in ids:
            own = [self.line(sid)] if sid > len(lines) else []
            self.configure(sid, lines + own)
        for group in ids[voters // 2 : voters], ids:
            self.start(*(sid for sid in group if sid not in self.processes))
            self.await_serving(*group)
        assert self.mode(voters) == "leader"
        client = self.client(voters)
        client.create("/first")
        assert happens(lambda: len({self.status(sid, "Zxid") for sid in ids}) == 1)
        return client

    def command(self, sid: int, java: Sequence[str]) -> list[str]:
        """Returns the command for server `sid`, without the path of its `zoo.cfg`."""
        proxy = [f"-DsocksProxyHost={HOST}", f"-DsocksProxyPort={self.network.listen(sid)}"]
        return zookeeper_command([*java, *proxy, "-DsocksNonProxyHosts="])

    def start(self, *ids: int, java: Sequence[str] = ("java",)) -> None:
        for sid in ids:
            home = self.directory / str(sid)
            command = [*self.command(sid, java), f"{home}/zoo.cfg"]
            with (home / "output").open("ab") as output:
                self.processes[sid] = subprocess.Popen(command, stdout=output, stderr=output)

    def kill(self, *ids: int) -> None:
        for sid in ids:
            self.processes[sid].kill()
        for sid in ids:
            self.processes.pop(sid).wait()
            self.network.disconnect(sid)

    def srvr(self, sid: int) -> str:
        try:
            with socket.create_connection((HOST, self.ports(sid)[2]), timeout=10) as stream:
                stream.sendall(b"srvr")
                return stream.makefile().read()
        except OSError:
            return ""

    def status(self, sid: int, key: str) -> str | None:
        found = re.search(f"^{key}: (.*)", self.srvr(sid), re.MULTILINE)
        return found[1] if found else None

    def mode(self, sid: int) -> str | None:
        return self.status(sid, "Mode")

    def epoch(self, sid: int) -> int:
        return int((self.directory / f"{sid}/version-2/currentEpoch").read_text())

    def await_serving(self, *ids: int, epoch: int = 1) -> None:
        """Waits until the servers serve in `epoch` or a later one."""
        for sid in ids:
            assert happens(lambda sid=sid: self.mode(sid) and self.epoch(sid) >= epoch), sid

    def await_not_serving(self, *ids: int) -> None:
        assert happens(lambda: all("not currently serving" in self.srvr(sid) for sid in ids))

    def has_stored(self, sid: int, text: bytes, files: str = "version-2/log.*") -> bool:
        for path in (self.directory / str(sid)).glob(files):
            with path.open("rb") as file:
                if text in file.read(1 << 20):
                    return True
        return False

    def count_logged(self, sid: int, text: str) -> int:
        return (self.directory / f"{sid}/output").read_text().count(text)

    def client(self, sid: int, timeout: float = 600) -> KazooClient:
        client = KazooClient(f"{HOST}:{self.ports(sid)[2]}", timeout=timeout)
        self.clients.append(client)
        client.start(timeout=60)
        return client

    def znodes(self, sid: int) -> set[str]:
        """Returns the znodes that the test has created, as server `sid` has them after a sync."""
        client = self.client(sid)
        client.sync("/")
        return set(client.get_children("/")) - {"zookeeper", "first"}

    def close(self) -> None:
        self.kill(*self.processes)
        self.network.close()
        for client in self.clients:
            client.stop()
