"""Real servers, each in its own network namespace. The caller must be in private namespaces."""

import re
import signal
import socket
import subprocess
import time
from collections.abc import Iterable
from pathlib import Path
from typing import NamedTuple

import storage
from client import CLIENT_PORT, Client

ROOT = Path("/mnt")
SETTINGS = "tickTime=500\ninitLimit=10\nsyncLimit=5\nclientPort=2181\n4lw.commands.whitelist=*\n"
QUORUM_PORT = 2888
ELECTION_PORT = 3888


def shell(commands: str) -> None:
    subprocess.run(["sh", "-ec", commands], check=True)


class Leadership(NamedTuple):
    epoch: int
    server: int
    # After a loss of data, a server can lead the same epoch again in a new process.
    pid: int


class Ensemble:
    """Observes its servers through `srvr` and their data directories, never through their logs."""

    def __init__(self, size: int, command: list[str]) -> None:
        self.hosts = list(range(1, size + 1))
        self.command = command
        self.processes: dict[int, subprocess.Popen[bytes]] = {}
        self.environments = {host: [f"LD_PRELOAD={ROOT}/slow.so"] for host in self.hosts}
        self.paused: set[int] = set()
        self.leader = 0
        self.leaderships: list[Leadership] = []
        self.acknowledged: set[str] = set()
        self.zxids: dict[int, int] = {}
        self.histories = {(host, 0, 0) for host in self.hosts}
        self.resolve(self.hosts)
        (ROOT / "nsswitch.conf").write_text("hosts: files\npasswd: files\n")
        shell(f"""hostname localhost; mount -t tmpfs tmpfs /run
            mount --bind {ROOT}/hosts /etc/hosts
            mount --bind {ROOT}/nsswitch.conf /etc/nsswitch.conf
            ip link add hub up type bridge; ip address add 10.0.0.100/24 dev hub""")
        for host in self.hosts:
            shell(f"""mkdir {ROOT}/zk{host}; ip netns add zk{host}
                ip link add v{host} up master hub type veth peer eth0 netns zk{host}
                ip -n zk{host} address add 10.0.0.{host}/24 dev eth0
                ip -n zk{host} link set eth0 up; ip -n zk{host} link set lo up""")
            self.configure(host, self.hosts)
            self.path(host, "myid").write_text(str(host))

    def path(self, host: int, name: str = "") -> Path:
        return ROOT / f"zk{host}" / name

    def data(self, host: int) -> Path:
        return self.path(host, "version-2")

    def myid(self, host: int) -> int:
        return int(self.path(host, "myid").read_text())

    def configure(
        self,
        host: int,
        members: Iterable[int],
        ports: tuple[int, int] = (QUORUM_PORT, ELECTION_PORT),
        extra: str = "",
    ) -> None:
        own = f"dataDir={self.path(host)}\nmaxSessionTimeout=600000\n"
        servers = "".join(f"server.{it}=zk{it}:{ports[0]}:{ports[1]}\n" for it in sorted(members))
        self.path(host, "zoo.cfg").write_text(SETTINGS + own + extra + servers)

    def resolve(self, hosts: list[int]) -> None:
        names = "".join(f"10.0.0.{host} zk{host}\n" for host in hosts)
        (ROOT / "hosts").write_text("127.0.0.1 localhost\n" + names)

    def firewall(self, host: int, rule: str) -> None:
        """Replaces the host's rule for incoming and outgoing packets."""
        chains = "".join(
            f"chain {hook} {{ type filter hook {hook} priority 0; {rule}; }}; "
            for hook in ("input", "output")
        )
        shell(f"ip netns exec zk{host} nft 'flush ruleset; table ip faults {{ {chains} }}'")

    def start(self, *hosts: int) -> None:
        for host in hosts:
            # The first vote has this history, which `srvr` may never have shown.
            data = self.data(host)
            history = (self.myid(host), storage.current_epoch(data), storage.last_zxid(data))
            self.histories.add(history)

            command = ["env", *self.environments[host], *self.command]
            config = self.path(host, "zoo.cfg")
            with self.path(host, "server.log").open("ab") as log:
                self.processes[host] = subprocess.Popen(
                    ["ip", "netns", "exec", f"zk{host}", *command, config],
                    cwd=self.path(host),
                    stdout=log,
                    stderr=log,
                )

    def stop(self, host: int, how: int = signal.SIGKILL) -> None:
        process = self.processes.pop(host)
        process.send_signal(how)
        process.wait()

    def await_exit(self, host: int) -> None:
        self.processes.pop(host).wait(120)

    def live(self) -> list[int]:
        """Returns the servers that have neither exited nor been paused."""
        running = {host for host, it in self.processes.items() if it.poll() is None}
        return sorted(running - self.paused)

    def toggle_pause(self, host: int) -> None:
        self.paused ^= {host}
        self.processes[host].send_signal(signal.SIGSTOP if host in self.paused else signal.SIGCONT)

    def observe(self, host: int) -> str | None:
        """Returns the server's mode, "" if it does not serve, or None if it does not answer."""
        try:
            with socket.create_connection((f"10.0.0.{host}", CLIENT_PORT), 1) as connection:
                connection.sendall(b"srvr")
                status = re.search(r"Zxid: (\w+)\nMode: (\w+)", connection.makefile().read())
            if not status:
                return ""
            epoch = storage.current_epoch(self.data(host))
        except OSError:
            return None

        self.zxids[host] = int(status[1], 16)
        self.histories.add((self.myid(host), epoch, self.zxids[host]))
        if status[2] == "leader":
            self.leader = host
            leadership = Leadership(epoch, self.myid(host), self.processes[host].pid)
            if leadership not in self.leaderships:
                self.leaderships.append(leadership)
        return status[2]

    def watch(self, seconds: float) -> None:
        """Observes for this long, counted from when every live server answers."""
        while seconds > 0:
            modes = [self.observe(host) for host in self.live()]
            time.sleep(0.25)
            seconds -= 0.05 if None in modes else 0.25

    def await_answer(self, host: int) -> None:
        """Waits until a server has started, whether or not it serves."""
        for _ in range(300):
            if self.observe(host) is not None:
                return
            time.sleep(0.25)
        raise TimeoutError(f"server {host} did not start")

    def settle(self, without: int = 0) -> None:
        self.settle_among(self.processes.keys() - self.paused - {without})

    def settle_among(self, hosts: set[int]) -> int:
        """Waits until all these servers serve and one of them leads, and returns that one."""
        for _ in range(300):
            time.sleep(0.25)
            modes = [self.observe(host) for host in hosts]
            if all(modes) and modes.count("leader") == 1:
                return self.leader
        raise TimeoutError("the ensemble did not settle")

    def write(self, count: int, size: int = 1, through: int | None = None) -> None:
        """Creates znodes in a new session, by default on the leader."""
        if count == 0:
            return

        client = Client(through or self.leader)
        for _ in range(count):
            # No name is used twice, so a later write cannot hide the loss of an earlier one.
            name = f"n{len(self.acknowledged)}"
            client.create(name, size)
            self.acknowledged.add(name)
        self.watch(0.5)
