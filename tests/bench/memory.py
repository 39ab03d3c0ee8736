"""Measures the memory of three servers for several trees, and prints a Markdown table.

usage: memory.py ZABLAB

ZABLAB is a release build. The script needs kazoo and Linux.
"""

import math
import random
import sys
from contextlib import ExitStack
from pathlib import Path

from compare import start_ensemble
from kazoo.client import KazooClient

# The total size of the values, and the size of the largest one.
TREES = [(100_000_000, 1_000_000), (100_000_000, 50_000), (4_000_000, 100)]
SMALLEST_VALUE = 10
IN_FLIGHT = 100
OVERWRITES = 3


def draw_sizes(total: int, largest: int) -> list[int]:
    sizes = []
    while total > 0:
        sizes.append(round(math.exp(random.uniform(math.log(SMALLEST_VALUE), math.log(largest)))))
        total -= sizes[-1]
    return sizes


def write_all(client: KazooClient, sizes: list[int], is_new: bool) -> None:
    write = client.create_async if is_new else client.set_async
    for start in range(0, len(sizes), IN_FLIGHT):
        batch = enumerate(sizes[start : start + IN_FLIGHT], start)
        for result in [write(f"/n{number}", bytes(size)) for number, size in batch]:
            result.get()


def peak_mb(pid: str) -> int:
    status = Path(f"/proc/{pid}/status").read_text()
    return int(status.split("VmHWM:")[1].split()[0]) * 1024 // 1_000_000


def measure(zablab: str, sizes: list[int]) -> tuple[int, int]:
    """Returns the peak memory after creating the znodes, and after overwriting them."""
    with ExitStack() as stack:
        _, servers, _, pids = start_ensemble(stack, [zablab, "serve"])
        client = KazooClient(servers.split(",")[0])
        client.start()
        stack.callback(client.stop)

        write_all(client, sizes, is_new=True)
        created = max(map(peak_mb, pids.split(",")))
        for _ in range(OVERWRITES):
            write_all(client, random.sample(sizes, len(sizes)), is_new=False)
        return created, max(map(peak_mb, pids.split(",")))


def main(zablab: str) -> None:
    random.seed(1)
    print("| Values (MB) | Largest value (bytes) | Znodes | Created (MB) | Overwritten (MB) |")
    print("| ---: | ---: | ---: | ---: | ---: |")
    for total, largest in TREES:
        sizes = draw_sizes(total, largest)
        row = total // 1_000_000, largest, len(sizes), *measure(zablab, sizes)
        print(f"| {' | '.join(f'{number:,}' for number in row)} |", flush=True)


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    main(sys.argv[1])
