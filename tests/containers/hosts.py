"""Machines on one network, each with its own processes, /etc, /usr, /var and Podman storage."""

import os
import subprocess
from pathlib import Path

from engine import COMMAND_TIMEOUT_S, configure, run

BRIDGE = "hosts"
STAND_INS = Path(__file__).parent / "stand-ins"
# Bash reaps the servers that have lost their parents, as any init does.
BOOT = """
set -e
hostname "$1"
for tree in etc usr var; do
    mkdir "$2/$tree" "$2/$tree.work"
    mount -t overlay overlay -o "lowerdir=/$tree,upperdir=$2/$tree,workdir=$2/$tree.work" "/$tree"
done
mount -t tmpfs tmpfs /run
mount -t tmpfs tmpfs /dev/shm
printf '127.0.0.1 localhost\\n127.0.1.1 %s\\n' "$1" >/etc/hosts
echo 'nameserver 127.0.0.1' >"$2/resolv.conf"
cp --remove-destination "$2/resolv.conf" /etc/resolv.conf
echo booted
while true; do sleep infinity & wait; done
"""


class Host:
    """A machine whose own name maps to 127.0.1.1, as after an installation of Debian."""

    def __init__(self, name: str, address: str, directory: Path) -> None:
        self.name = name
        self.home = directory / "home"
        self.home.mkdir(parents=True)
        self.environment = {
            "PATH": f"{STAND_INS}:/usr/local/bin:/usr/sbin:/usr/bin",
            "HOME": str(self.home),
            **configure(directory),
        }

        namespaces = ["--net", "--mount", "--uts", "--pid", "--mount-proc", "--kill-child"]
        boot = ["unshare", *namespaces, "bash", "-c", BOOT, "boot", name, directory]
        self.unshare = subprocess.Popen(boot, stdout=subprocess.PIPE, text=True)
        assert self.unshare.stdout and self.unshare.stdout.readline() == "booted\n"
        self.init = run("pgrep", "--parent", str(self.unshare.pid)).stdout.strip()

        run("ip", "link", "add", name, "type", "veth", "peer", "eth0", "netns", self.init)
        run("ip", "link", "set", name, "master", BRIDGE, "up")
        self.run(f"ip address add {address}/24 dev eth0; ip link set eth0 up; ip link set lo up")

    def start(self, command: str) -> subprocess.Popen[str]:
        """Starts a shell command in the home directory, with both its outputs in one pipe."""
        enter = ["nsenter", "--target", self.init, "--net", "--mount", "--uts", "--pid"]
        return subprocess.Popen(
            [*enter, "bash", "-e", "-o", "pipefail", "-c", f"cd; {command}"],
            env=self.environment,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )

    def attempt(self, command: str) -> tuple[int, str]:
        """Returns the exit code and the output."""
        process = self.start(command)
        output, _ = process.communicate(timeout=COMMAND_TIMEOUT_S)
        print(f"{self.name}$ {command}\n{output}")
        return process.returncode, output

    def run(self, command: str) -> str:
        code, output = self.attempt(command)
        assert code == 0, f"{self.name}$ {command}\n{output}"
        return output

    def path(self, name: str) -> Path:
        """Returns the path under which this process sees a file of the host."""
        return Path(f"/proc/{self.init}/root{self.home / name}")

    def power_off(self) -> None:
        # The end of a process would leave its container's cgroup behind.
        self.attempt("podman rm --all --force --time 0")
        run("ip", "link", "delete", self.name)
        self.unshare.kill()
        self.unshare.communicate()


def add_network(address: str) -> None:
    """Creates the hosts' network, on which this process has `address`."""
    assert os.getpid() == 1, "run these tests with `cargo xtask test containers`"
    run("ip", "link", "add", BRIDGE, "type", "bridge")
    run("ip", "address", "add", f"{address}/24", "dev", BRIDGE)
    run("ip", "link", "set", BRIDGE, "up")


def remove_network() -> None:
    run("ip", "link", "delete", BRIDGE)
