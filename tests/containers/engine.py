"""Runs Podman with its own storage, networks and name server."""

import json
import os
import subprocess
import time
from collections.abc import Callable
from pathlib import Path

COMMAND_TIMEOUT_S = 600
WAIT_LIMIT_S = 60
BUILD_ARGUMENTS = [
    "--build-arg=BASE_IMAGE=localhost/base",
    "--build-arg=BUILD_OUTPUT=localhost/output",
]
# Containers inherit the host's name servers, and each lookup would wait for one that cannot be
# reached. Nothing listens on this address, so it refuses at once.
NAME_SERVER = "10.99.0.53"


def run(*command: str | Path, check: bool = True) -> subprocess.CompletedProcess[str]:
    result = subprocess.run(
        command, capture_output=True, text=True, timeout=COMMAND_TIMEOUT_S, check=False
    )
    assert not check or result.returncode == 0, f"{command}\n{result.stdout}\n{result.stderr}"
    return result


def podman(*arguments: str | Path) -> str:
    return run("podman", *arguments).stdout.strip()


def inspect(container: str) -> dict:
    return json.loads(podman("container", "inspect", container))[0]


def wait_until(condition: Callable[[], object], description: str) -> None:
    """Fails with the log of every container unless the condition becomes true."""
    deadline = time.monotonic() + WAIT_LIMIT_S
    while not condition():
        if time.monotonic() > deadline:
            names = podman("ps", "--all", "--format", "{{.Names}}").split()
            logs = [f"{name}:\n{run('podman', 'logs', name).stderr[-3000:]}" for name in names]
            raise AssertionError(f"timed out waiting until {description}\n" + "\n".join(logs))
        time.sleep(0.3)


def isolate(directory: Path) -> None:
    """Keeps all of Podman's state in `directory`, and in this process's namespaces."""
    assert os.getpid() == 1, "run these tests with `cargo xtask test containers`"
    for state in (directory, "/run", "/dev/shm"):
        run("mount", "-t", "tmpfs", "tmpfs", state)
    run("ip", "link", "set", "lo", "up")
    run("ip", "address", "add", f"{NAME_SERVER}/32", "dev", "lo")
    (directory / "resolv.conf").write_text(f"nameserver {NAME_SERVER}\n")
    run("mount", "--bind", directory / "resolv.conf", "/etc/resolv.conf")
    os.environ.update(configure(directory))


def configure(directory: Path) -> dict[str, str]:
    """Returns the variables with which Podman keeps its state in `directory`."""
    (directory / "containers.conf").write_text(f"""
        [containers]
        default_ulimits = ["nofile=4096:4096", "nproc=4096:4096"]
        log_driver = "k8s-file"
        [engine]
        cgroup_manager = "cgroupfs"
        events_logger = "none"
        runtime = "runc"
        tmp_dir = "{directory}/engine"
        [network]
        network_backend = "netavark"
        network_config_dir = "{directory}/networks"
    """)
    (directory / "storage.conf").write_text(f"""
        [storage]
        driver = "overlay"
        graphroot = "{directory}/storage"
        runroot = "{directory}/run"
    """)
    return {
        "CONTAINERS_CONF": str(directory / "containers.conf"),
        "CONTAINERS_STORAGE_CONF": str(directory / "storage.conf"),
    }


def import_image(directory: Path, name: str) -> None:
    """Makes an image from the files in a directory."""
    script = 'tar -C "$1" -c . | podman import - "$2"'
    run("bash", "-o", "pipefail", "-c", script, "import", directory, name)


class Project:
    """The services of one Compose file."""

    NAME = "test"

    def __init__(self, file: Path) -> None:
        self.file = file

    def compose(self, *arguments: str) -> None:
        result = run("podman-compose", "--project-name", self.NAME, "--file", self.file, *arguments)
        # podman-compose succeeds even if Podman fails. pytest shows this output after a failure.
        print(result.stdout, result.stderr)

    def container(self, service: str) -> str:
        label = f"label=com.docker.compose.service={service}"
        return podman("ps", "--all", "--filter", label, "--format", "{{.Names}}")

    def address(self, service: str) -> str:
        [network] = inspect(self.container(service))["NetworkSettings"]["Networks"].values()
        return network["IPAddress"]

    def is_healthy(self, service: str) -> bool:
        """Runs the health check, which Podman would schedule only through systemd."""
        result = run("podman", "healthcheck", "run", self.container(service), check=False)
        return result.returncode == 0
