"""Measures quiet clients beside busy ones, on Zablab and ZooKeeper, and prints a Markdown table.

usage: quiet_clients.py ZABLAB ZOOKEEPER...

The arguments are those of compare.py. A lost connection or an expired session ends the run.
"""

import json
import subprocess
import sys
import time
from contextlib import ExitStack
from statistics import median

from compare import ROUNDS, WARM_UP, bench, rounded, start_ensemble

QUIET = "get --connections 5 --rate 100 --znodes 1 --timeout 4000 --warmup 0 --duration 6"
BUSY = "--depth 1000 --znodes 1 --warmup 0 --duration 12 --json"
# The time that the busy clients get to connect.
HEAD_START_S = 3


def measure(zablab: str, server: str, workload: str, connections: int) -> float:
    """Returns the quiet clients' p99 latency in milliseconds."""
    options = ["--server", server]
    command = [zablab, "bench", workload, *BUSY.split(), f"--connections={connections}", *options]
    with subprocess.Popen(command, stdout=subprocess.PIPE) as busy:
        time.sleep(HEAD_START_S)
        quiet = bench(zablab, options, QUIET)
        if busy.poll() is not None:
            sys.exit("the busy clients ended before the quiet ones")
        if json.loads(busy.communicate()[0])["errors"]:
            sys.exit("the busy clients had errors")
    return float(quiet["p99"])


def main(zablab: str, zookeeper: list[str]) -> None:
    with ExitStack() as stack:
        ensembles = start_ensemble(stack, [zablab, "serve"]), start_ensemble(stack, zookeeper)
        for workload in WARM_UP:
            bench(zablab, ensembles[1], workload)
        followers = [options[1].split(",")[0] for options in ensembles]

        print("| Busy connections | Zablab | ZooKeeper |\n| --- | ---: | ---: |")
        for workload in "set", "get":
            for connections in 40, 400:
                rounds = [
                    [measure(zablab, server, workload, connections) for server in followers]
                    for _ in range(ROUNDS)
                ]
                cells = [
                    f"{rounded(median(side))} ({rounded(min(side))} to {rounded(max(side))})"
                    for side in zip(*rounds, strict=True)
                ]
                print(f"| {connections}, `{workload}` | {' | '.join(cells)} |", flush=True)


if __name__ == "__main__":
    if len(sys.argv) < 3:
        sys.exit(__doc__)
    main(sys.argv[1], sys.argv[2:])
