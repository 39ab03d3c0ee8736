"""Faults of disks, ports, hosts, names and clocks, and restarts that break no guarantee."""

import os
import signal
import subprocess
import sys
from pathlib import Path

import storage
from client import CLIENT_PORT, Client
from ensemble import ELECTION_PORT, shell
from faults import Run, require

OCCUPANT = """import signal, socket, sys
listener = socket.create_server(("", int(sys.argv[1])))
print(flush=True)
signal.pause()"""
FAKETIME_SETTINGS = [
    "FAKETIME_DONT_FAKE_MONOTONIC=1",
    # With this workaround for old versions of glibc, Java's timed waits return at once.
    "FAKETIME_FORCE_MONOTONIC_FIX=0",
    "FAKETIME_CACHE_DURATION=1",
]


def power_failure(run: Run) -> None:
    """All servers stop at once during a write, and restart with what they have logged."""
    run.trouble = ["restart", "outage"]
    run.expect("election")
    run.establish()
    run.write_some()

    client = Client(run.zk.leader)
    client.send_create("pending")
    # Pausing first leaves no server the time to log the failure of another.
    for process in run.zk.processes.values():
        process.send_signal(signal.SIGSTOP)
    run.lose_quorum()
    for host in run.zk.hosts:
        run.lose(host)
        run.zk.stop(host)

    run.zk.watch(run.random.choice([1, 10]))
    run.establish()


def rolling_restart(run: Run) -> None:
    run.trouble = ["restart", "failover"]
    run.establish()
    run.expect(f"leader-stopped {run.zk.leader}")

    for host in run.random.sample(run.zk.hosts, len(run.zk.hosts)):
        run.lose(host)
        run.zk.stop(host, signal.SIGTERM)
        run.zk.settle()
        run.zk.start(host)
        run.zk.settle()
        run.write()


def clock_step(run: Run) -> None:
    """The leader's wall clock is stepped. The leader then restarts, with that clock."""
    query = ["faketime", "-m", "-f", "+0", "printenv", "LD_PRELOAD"]
    library = subprocess.check_output(query, text=True).strip()
    for host in run.zk.hosts:
        clock = run.zk.path(host, "clock")
        clock.write_text("+0\n")
        preload = [f"LD_PRELOAD={library}", f"FAKETIME_TIMESTAMP_FILE={clock}"]
        run.zk.environments[host] = preload + FAKETIME_SETTINGS
    run.establish()

    host = run.zk.leader
    run.clock_steps[host] = run.random.choice([-3600, -90, 90, 3600])
    # The server must never read an empty file.
    stepped = run.zk.path(host, "clock.next")
    stepped.write_text(f"{run.clock_steps[host]:+}\n")
    stepped.rename(run.zk.path(host, "clock"))
    run.zk.watch(2)

    run.write_some()
    run.restart_leader()


def long_pause(run: Run) -> None:
    """The leader resumes with a request in its socket, long after another has replaced it."""
    run.trouble = ["pause", "leader-timed-out"]
    run.establish()
    client = Client(run.zk.leader)
    run.zk.watch(0.5)

    host = run.expect_silent_leader()
    run.true.add(f"pause {host}")
    run.zk.toggle_pause(host)
    client.send_create("pending")
    epoch = run.zk.leaderships[-1].epoch
    run.zk.histories.add((host, epoch, run.zk.zxids[host] + 1))
    run.zk.settle()
    for _ in range(3):
        run.write_some()
        run.zk.watch(8)

    run.zk.toggle_pause(host)
    run.zk.settle()
    run.write_some()


def damaged_log(run: Run) -> None:
    """One byte of a follower's transaction log is inverted, in a record before the last."""
    run.establish()
    name = f"/n{len(run.zk.acknowledged)}"
    run.write_some()

    host = expect_unreadable_data(run)
    damage(storage.newest(run.zk.data(host), "log"), name.encode())
    run.zk.start(host)
    run.zk.await_exit(host)


def damaged_snapshot(run: Run) -> None:
    """One byte of a follower's newest snapshot is inverted. An older snapshot may replace it."""
    run.establish()
    run.write_some()

    host = expect_unreadable_data(run)
    damage(storage.newest(run.zk.data(host), "snapshot"), b"/zookeeper/quota")
    run.zk.start(host)
    run.zk.watch(4)


def full_disk(run: Run) -> None:
    for host in run.zk.hosts:
        shell(f"mkdir {run.zk.data(host)}; mount -t tmpfs -o size=1m tmpfs {run.zk.data(host)}")
    run.establish()
    run.write_some()

    host = run.random.choice(run.zk.hosts)
    run.trouble = ["disk-full"]
    run.expect(f"disk-full {host}")
    effects = ("fatal-error", "thread-died", "exit", "disconnected", "learner-lost", "no-quorum")
    run.true |= {f"{kind} {host}" for kind in effects}
    # The log ends with a partial record.
    run.true |= {f"unreadable-data {host}", f"leader-lost {run.zk.leader}"}
    if host == run.zk.leader:
        run.true |= {f"leader-stopped {host}", "not-established", "quorum-port", "learner-lost"}

    client = Client(run.zk.leader)
    run.zk.watch(0.5)
    free = os.statvfs(run.zk.data(host))
    (run.zk.data(host) / "filler").write_bytes(bytes(free.f_bavail * free.f_frsize))
    # The write is larger than the rest of the log's last page.
    client.send_create("pending", 20_000)
    epoch = run.zk.leaderships[-1].epoch
    run.zk.histories |= {(it, epoch, run.zk.zxids[it] + 1) for it in run.zk.hosts}
    run.zk.watch(3)
    require(not run.zk.observe(host), "the server no longer serves")


def read_only_disk(run: Run) -> None:
    run.establish()

    host = run.stop_follower()
    run.trouble = ["system-error", "startup-failed"]
    run.expect(f"startup-failed {host}", f"system-error {host}", f"exit {host}")
    data = run.zk.data(host)
    shell(f"mount --bind {data} {data}; mount -o remount,bind,ro {data}")
    run.zk.start(host)
    run.zk.await_exit(host)


def occupied_port(run: Run) -> None:
    """Another process listens on the client port or election port of a restarting follower."""
    run.establish()

    host = run.stop_follower()
    run.trouble = ["cannot-bind"]
    run.expect(f"cannot-bind {host}", f"startup-failed {host}", f"exit {host}")
    port = run.random.choice([CLIENT_PORT, ELECTION_PORT])
    if port == ELECTION_PORT:
        run.true |= {f"listener-stopped {host}", f"no-quorum {host}", "no-callback"}

    command = ["ip", "netns", "exec", f"zk{host}", sys.executable, "-c", OCCUPANT, str(port)]
    occupant = subprocess.Popen(command, stdout=subprocess.PIPE)
    assert occupant.stdout is not None
    occupant.stdout.readline()
    run.zk.start(host)
    run.zk.await_exit(host)
    occupant.kill()


def vanished_host(run: Run) -> None:
    """A host disappears without closing its connections, and does not return."""
    run.establish()

    host = run.random.choice(run.zk.hosts)
    if host == run.zk.leader:
        run.trouble = ["leader-timed-out", "port-unreachable"]
        run.expect(f"leader-timed-out {host}", f"leader-lost {host}", "port-unreachable")
    else:
        run.trouble = ["learner-timed-out", "port-unreachable", "server-out"]
        run.expect(f"learner-timed-out {host}", f"learner-lost {host}", "port-unreachable")

    run.zk.toggle_pause(host)
    run.zk.firewall(host, "drop")
    run.zk.stop(host)
    run.zk.watch(8)
    run.zk.settle()
    run.write_some()


def lost_names(run: Run) -> None:
    """Names stop resolving, which the running servers survive. A follower then restarts."""
    run.establish()

    host = run.stop_follower()
    run.trouble = ["unresolved-name"]
    run.expect("unresolved-name", f"no-quorum {host}")
    # A container finds its own name without a name server.
    if run.random.random() < 0.5:
        run.zk.resolve([host])
    else:
        run.zk.resolve([])
        run.true |= {f"{kind} {host}" for kind in ("cannot-bind", "listener-stopped", "exit")}

    run.zk.start(host)
    run.zk.await_answer(host)
    run.zk.watch(7)
    require(not run.zk.observe(host), "the server does not join")


def expect_unreadable_data(run: Run) -> int:
    """Stops a follower whose files are about to be damaged."""
    host = run.stop_follower()
    run.trouble = ["unreadable-data"]
    run.expect(f"unreadable-data {host}", f"startup-failed {host}", f"exit {host}")
    return host


def damage(file: Path, text: bytes) -> None:
    """Inverts the last byte of the first occurrence of `text`."""
    with file.open("r+b") as stream:
        # The rest of a preallocated log is empty.
        start = stream.read(1 << 20).index(text)
        stream.seek(start + len(text) - 1)
        stream.write(bytes([text[-1] ^ 0xFF]))


FAULTS = [
    power_failure,
    rolling_restart,
    clock_step,
    long_pause,
    damaged_log,
    full_disk,
    occupied_port,
    vanished_host,
    lost_names,
    damaged_snapshot,
    read_only_disk,
]
