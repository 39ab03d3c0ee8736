"""A run, and the basic faults.

Each fault states the finding that names its cause, what else it makes true, and the kinds that may
head the report. A symptom is among those kinds only if the fault consists of it.
"""

import random
import shutil
import signal

from client import Client
from ensemble import Ensemble, shell


class NotStaged(Exception):
    """The servers did not reach the state that the fault describes."""


def require(condition: bool, expectation: str) -> None:
    if not condition:
        raise NotStaged(f"expected that {expectation}")


class Run:
    def __init__(self, ensemble: Ensemble, choices: random.Random) -> None:
        self.zk = ensemble
        self.random = choices
        self.cause = ""
        # "KIND SERVER", or "KIND" for any server. Ports refuse connections during startup.
        self.true = {"port-refused"}
        # The worst incident, or its cause, must have one of these kinds.
        self.trouble: list[str] = []
        # The guarantee that the fault sets out to break. Clients must confirm it.
        self.breaks: str | None = None
        # The seconds by which a server's clock was stepped during the run.
        self.clock_steps: dict[int, int] = {}

    def expect(self, cause: str, *consequences: str) -> None:
        self.cause = cause
        self.true |= {cause, *consequences}

    def expect_broken(self, guarantee: str, *consequences: str) -> None:
        self.expect(guarantee, *consequences)
        self.breaks = guarantee
        self.trouble = [guarantee]

    def followers(self) -> list[int]:
        others = [host for host in self.zk.processes if host != self.zk.leader]
        return self.random.sample(others, len(others))

    def write(self) -> None:
        self.zk.write(self.random.choice([0, 1, 3, 8]))

    def write_some(self, through: int | None = None) -> None:
        self.zk.write(self.random.choice([3, 8, 20]), through=through)

    def establish(self, members: list[int] | None = None) -> None:
        members = members or self.zk.hosts
        hosts = self.random.sample(members, len(members))
        first = self.random.randint(len(hosts) // 2 + 1, len(hosts))
        for group in (hosts[:first], hosts[first:]):
            self.zk.start(*group)
            self.zk.settle()
            self.write()

    def maybe_restart_leader(self) -> None:
        if self.random.random() < 0.25:
            self.restart_leader()

    def lose(self, host: int) -> None:
        """Notes what the other servers see when this one closes its connections."""
        if host == self.zk.leader:
            self.true |= {f"leader-stopped {host}", f"leader-lost {host}"}
        else:
            self.true.add(f"learner-lost {host}")

    def lose_quorum(self) -> None:
        leader = self.zk.leader
        self.true |= {"no-quorum", f"quorum-lost {leader}", f"leader-lost {leader}"}

    def stop(self, host: int) -> None:
        self.lose(host)
        self.zk.stop(host, self.random.choice([signal.SIGKILL, signal.SIGTERM]))

    def stop_all(self) -> None:
        self.lose_quorum()
        hosts = self.zk.live()
        for host in self.random.sample(hosts, len(hosts)):
            self.stop(host)

    def stop_follower(self) -> int:
        host = self.followers()[0]
        self.zk.stop(host)
        self.true.add(f"learner-lost {host}")
        return host

    def restart_leader(self) -> None:
        self.trouble = ["leader-stopped", "failover", "restart"]
        host = self.zk.leader
        self.expect(f"leader-stopped {host}", f"leader-lost {host}")
        self.zk.stop(host, self.random.choice([signal.SIGKILL, signal.SIGTERM]))
        self.zk.settle()
        self.write()
        self.zk.start(host)
        self.zk.settle()

    def expect_silent_leader(self) -> int:
        host = self.zk.leader
        self.expect(f"leader-timed-out {host}", f"quorum-lost {host}", f"leader-lost {host}")
        self.true |= {"learner-lost", "learner-timed-out"}
        return host

    def pause_leader(self) -> None:
        self.trouble = ["pause", "leader-timed-out"]
        host = self.expect_silent_leader()
        self.true.add(f"pause {host}")
        for _ in range(2):
            self.zk.toggle_pause(host)
            self.zk.settle()
            self.write()

    def isolate_leader(self) -> None:
        self.trouble = ["leader-timed-out", "port-unreachable"]
        client = Client(self.zk.leader)
        self.zk.watch(0.5)
        host = self.expect_silent_leader()
        self.true |= {f"no-quorum {host}", "port-unreachable"}
        self.zk.firewall(host, "ip saddr != 10.0.0.100 ip daddr != 10.0.0.100 drop")
        client.send_create("pending")
        epoch = self.zk.leaderships[-1].epoch
        self.zk.histories.add((host, epoch, self.zk.zxids[host] + 1))
        self.zk.settle(without=host)
        self.zk.watch(2)
        self.write()
        self.zk.firewall(host, "accept")
        self.zk.settle()

    def pause_follower(self) -> None:
        self.trouble = ["pause", "learner-timed-out"]
        host = self.followers()[0]
        self.expect(f"learner-timed-out {host}", f"pause {host}", f"disconnected {host}")
        self.true.add(f"leader-lost {self.zk.leader}")
        self.zk.toggle_pause(host)
        self.zk.watch(4)
        self.zk.toggle_pause(host)
        self.zk.watch(1)
        self.zk.settle()

    def isolate_follower(self) -> None:
        self.trouble = ["learner-timed-out", "port-unreachable"]
        host = self.followers()[0]
        self.expect(f"learner-timed-out {host}", f"disconnected {host}", f"no-quorum {host}")
        self.true |= {f"leader-lost {self.zk.leader}", "port-unreachable"}
        self.zk.firewall(host, "ip saddr != 10.0.0.100 ip daddr != 10.0.0.100 drop")
        self.zk.watch(5)
        self.zk.firewall(host, "accept")
        self.zk.settle()

    def stop_majority(self) -> None:
        self.trouble = ["no-quorum", "quorum-lost", "outage"]
        self.expect("no-quorum", f"quorum-lost {self.zk.leader}", f"leader-lost {self.zk.leader}")
        for _ in range(len(self.zk.hosts) // 2 + 1):
            self.stop_follower()
        self.zk.watch(9)

    def lagging_follower(self) -> None:
        self.trouble = ["restart", "server-out", "sync"]
        host = self.stop_follower()
        self.expect(f"sync {host}")
        self.zk.write(self.random.choice([2, 600]))
        self.zk.start(host)
        self.zk.settle()

    def unlisted_myid(self) -> None:
        self.trouble = ["wrong-myid"]
        host = self.stop_follower()
        self.expect("wrong-myid", "startup-failed 9")
        self.zk.path(host, "myid").write_text("9")
        self.zk.start(host)
        self.zk.watch(2)

    def repeated_myid(self) -> None:
        self.trouble = ["wrong-myid"]
        host = self.stop_follower()
        other = self.followers()[0]
        self.expect(f"wrong-myid {other}", f"no-quorum {other}", f"cannot-bind {other}")
        self.true |= {f"learner-lost {other}", f"listener-stopped {other}", "no-callback"}
        self.zk.path(host, "myid").write_text(str(other))
        if self.random.random() < 0.5:
            shell(f"echo quorumListenOnAllIPs=true >> {self.zk.path(host, 'zoo.cfg')}")
        self.zk.start(host)
        self.zk.watch(6)

    def later_epoch(self) -> None:
        self.trouble = ["epoch-conflict"]
        host = self.stop_follower()
        self.expect(f"epoch-conflict {host}")
        self.zk.path(host, "version-2/acceptedEpoch").write_text(str(self.random.randint(7, 40)))
        self.zk.start(host)
        self.zk.watch(2)

    def slow_sync(self) -> None:
        self.trouble = ["sync-timed-out"]
        host = self.stop_follower()
        self.expect(f"sync-timed-out {host}", f"learner-timed-out {host}", f"disconnected {host}")
        self.true |= {f"leader-lost {self.zk.leader}", f"data-reset {host}"}
        shutil.rmtree(self.zk.path(host, "version-2"))
        self.zk.write(1, 60_000)
        shell(f"tc qdisc add dev v{host} root tbf rate 56kbit burst 4kb latency 10s")
        self.zk.start(host)
        self.zk.paused.add(host)  # Observing it would take too long.
        self.zk.watch(20)

    def slow_disk(self) -> None:
        self.trouble = ["slow-fsync"]
        host = self.random.choice(self.zk.hosts)
        self.expect(f"slow-fsync {host}")
        self.zk.path(host, "slow").touch()
        Client(self.zk.leader)
        self.zk.watch(3)

    def client_ahead(self) -> None:
        self.trouble = ["client-ahead"]
        host = self.random.choice(self.zk.hosts)
        self.expect(f"client-ahead {host}")
        Client(host, zxid=self.random.randint(5, 30) << 32 | 7)

    def silent_client(self) -> None:
        self.trouble = ["session-expired"]
        self.expect(f"session-expired {self.zk.leader}")
        Client(self.random.choice(self.zk.hosts), timeout_ms=1000)
        self.zk.watch(3)

    def block_port(self, port: int) -> str:
        """Starts all servers behind a firewall, and returns its verdict."""
        verdict = self.random.choice(["drop", "reject with tcp reset"])
        for host in self.zk.hosts:
            self.zk.firewall(host, f"iifname eth0 tcp dport {port} {verdict}")
        self.zk.start(*self.zk.hosts)
        self.zk.watch(13)
        return verdict

    def block_election_port(self) -> None:
        self.expect("no-quorum", "port-unreachable")
        verdict = self.block_port(3888)
        self.trouble = ["port-unreachable" if verdict == "drop" else "port-refused"]

    def block_quorum_port(self) -> None:
        self.trouble = ["quorum-port"]
        self.expect("quorum-port", "not-established", "no-quorum")
        self.block_port(2888)

    def unresolved_name(self) -> None:
        self.trouble = ["unresolved-name"]
        missing = self.random.choice(self.zk.hosts)
        self.expect(f"unresolved-name {missing}")
        others = [host for host in self.zk.hosts if host != missing]
        self.zk.resolve(others)
        self.zk.start(*others)
        self.zk.settle()


AT_STARTUP = [Run.block_election_port, Run.block_quorum_port, Run.unresolved_name]
FAULTS = [
    *AT_STARTUP,
    Run.restart_leader,
    Run.pause_leader,
    Run.isolate_leader,
    Run.pause_follower,
    Run.isolate_follower,
    Run.stop_majority,
    Run.lagging_follower,
    Run.unlisted_myid,
    Run.repeated_myid,
    Run.later_epoch,
    Run.slow_sync,
    Run.slow_disk,
    Run.client_ahead,
    Run.silent_client,
]
