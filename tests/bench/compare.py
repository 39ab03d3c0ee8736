"""Compares three Zablab servers with three ZooKeeper servers, and prints a Markdown table.

usage: compare.py ZABLAB ZOOKEEPER...

ZABLAB is a release build. ZOOKEEPER is a command that runs one server in the foreground, given
the path of its zoo.cfg, such as `bin/zkServer.sh start-foreground`.
"""

import json
import socket
import subprocess
import sys
import tempfile
import time
from contextlib import ExitStack
from pathlib import Path
from statistics import median
from typing import Any

ROUNDS = 3
WARM_UP = "mixed --size 1024 --duration 20", "set --size 1024 --duration 40"
# The arguments of `zablab bench`, and the rows that are read from its report.
WORKLOADS = {
    "set --size 1024": {
        "Sets/s, 1 KiB": "ops_per_second",
        "CPU per set, all servers (µs)": "server_cpu_us_per_op",
    },
    "get --size 1024": {"Gets/s, 1 KiB": "ops_per_second"},
    "set --rate 1000": {
        "Median latency at 1,000 sets/s (ms)": "p50",
        "p99 latency at 1,000 sets/s (ms)": "p99",
    },
    "set --connections 1 --depth 1 --znodes 1": {"Sequential sets/s": "ops_per_second"},
}


def free_ports(count: int) -> list[int]:
    with ExitStack() as stack:
        listeners = [socket.create_server(("127.0.0.1", 0)) for _ in range(count)]
        return [stack.enter_context(listener).getsockname()[1] for listener in listeners]


def wait_for_mode(port: int) -> str:
    for _ in range(300):
        try:
            with socket.create_connection(("127.0.0.1", port), timeout=5) as connection:
                connection.sendall(b"srvr")
                for line in connection.makefile():
                    if line.startswith("Mode: "):
                        return line.split()[1]
        except OSError:
            pass
        time.sleep(0.2)
    sys.exit(f"the server on port {port} did not start serving")


def start_ensemble(stack: ExitStack, command: list[str]) -> list[str]:
    """Returns the options that point `zablab bench` at the servers, followers first."""
    root = Path(stack.enter_context(tempfile.TemporaryDirectory()))
    ports = free_ports(9)
    members = [f"server.{n + 1}=127.0.0.1:{ports[n + 3]}:{ports[n + 6]}" for n in range(3)]
    pids = []
    for myid, port in enumerate(ports[:3], 1):
        data = root / str(myid)
        data.mkdir()
        (data / "myid").write_text(str(myid))
        settings = ["tickTime=2000", "initLimit=10", "syncLimit=5", "admin.enableServer=false"]
        settings += ["maxClientCnxns=0"]
        settings += [f"dataDir={data}", f"clientPort={port}", "clientPortAddress=127.0.0.1"]
        (data / "zoo.cfg").write_text("\n".join(settings + members))
        log = stack.enter_context((data / "server.log").open("w"))
        server = subprocess.Popen([*command, data / "zoo.cfg"], stdout=log, stderr=log)
        stack.enter_context(server)
        stack.callback(server.kill)
        pids.append(str(server.pid))
    servers = [f"127.0.0.1:{port}" for port in sorted(ports[:3], key=wait_for_mode)]
    return ["--server", ",".join(servers), "--pids", ",".join(pids)]


def bench(zablab: str, ensemble: list[str], workload: str) -> dict[str, Any]:
    command = [zablab, "bench", *workload.split(), *ensemble, "--json"]
    report: dict[str, Any] = json.loads(subprocess.check_output(command))
    return report | report["latency_ms"]


def rounded(value: float) -> str:
    return f"{float(f'{value:.3g}'):,.10g}"


def main(zablab: str, zookeeper: list[str]) -> None:
    with ExitStack() as stack:
        ours, theirs = start_ensemble(stack, [zablab, "serve"]), start_ensemble(stack, zookeeper)
        for workload in WARM_UP:
            bench(zablab, theirs, workload)
        print("| Three servers | Zablab | ZooKeeper | Ratio (range) |\n| --- | ---: | ---: | --- |")
        for workload, rows in WORKLOADS.items():
            rounds = [
                [bench(zablab, ensemble, f"{workload} --duration 4") for ensemble in (ours, theirs)]
                for _ in range(ROUNDS)
            ]
            for label, field in rows.items():
                medians = [rounded(median(pair[side][field] for pair in rounds)) for side in (0, 1)]
                ratios = [a[field] / b[field] for a, b in rounds]
                ratio = f"{median(ratios):.2g} ({min(ratios):.2g} to {max(ratios):.2g})"
                print(f"| {label} | {' | '.join(medians)} | {ratio} |", flush=True)


if __name__ == "__main__":
    if len(sys.argv) < 3:
        sys.exit(__doc__)
    main(sys.argv[1], sys.argv[2:])
