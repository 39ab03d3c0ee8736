"""Follows docs/guide/three-hosts.md on three hosts and a workstation.

Besides the options of docs/develop/contributing.md, a block can have `write: FILE`, `append: FILE`
and `with: package` or `compose`. Its `terminal` lists the machines that it is for.
"""

import os
import re
import shutil
import sys
import tomllib
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest
from clients import created_paths, mode, session
from engine import WAIT_LIMIT_S, podman, run, wait_until
from hosts import Host, add_network, remove_network

ROOT = Path(__file__).parents[2]
sys.path.append(str(ROOT / "tests/manual"))
from listings import BLOCK, OPTION, Step, matches, parse_block  # noqa: E402

PAGE = (ROOT / "docs/guide/three-hosts.md").read_text(encoding="utf-8")
PACKAGING = ROOT / "native/packaging"
SERVERS = {"zoo1": "192.0.2.11", "zoo2": "192.0.2.12", "zoo3": "192.0.2.13"}
PRINT_LOG = {"package": "cat /run/zablab.log", "compose": "podman logs --latest"}
# The page gives the id of zoo1, and asks its reader to write each host's own.
FIRST_ID = re.compile(r"(?<=echo )1\b|(?<=ZOO_MY_ID: )1\b")


class Reader:
    """Performs the page's sections, and remembers which it has left out."""

    def __init__(self, hosts: dict[str, Host], method: str) -> None:
        self.hosts = hosts
        self.method = method
        self.sections: dict[str, list[tuple[dict[str, str], str]]] = {}
        terminal = ""
        for section in re.split(r"^#+ ", PAGE, flags=re.MULTILINE)[1:]:
            for comments, _, text in BLOCK.findall(section):
                options = {"terminal": terminal, **dict(OPTION.findall(comments))}
                terminal = options["terminal"]
                self.sections.setdefault(section.splitlines()[0], []).append((options, text))
        self.unread = set(self.sections)

    def follow(self, heading: str, only: str | None = None) -> None:
        self.unread.discard(heading)
        for options, text in self.sections[heading]:
            if "skip" in options or options.get("with", self.method) != self.method:
                continue
            for name in options["terminal"].split():
                if only in (None, name):
                    self.perform(self.hosts[name], options, FIRST_ID.sub(name[-1], text))

    def perform(self, host: Host, options: dict[str, str], text: str) -> None:
        if "write" in options:
            host.path(options["write"]).write_text(text)
        elif "append" in options:
            with host.path(options["append"]).open("a") as file:
                file.write(text)
        else:
            for step in parse_block(text, host.name, options):
                self.type(host, step)

    def type(self, host: Host, step: Step) -> None:
        if step.command.startswith("zablab status "):
            wait_until(lambda: prints(host, step), "the servers are as on the page")
        elif step.command.startswith("zablab watch "):
            watch(host, step)
        else:
            assert prints(host, step), step.command

    def check(self) -> str:
        """Waits until the page's check succeeds, and returns the leader's name."""
        options, text = self.sections["Check from outside"][0]
        workstation = self.hosts["workstation"]
        self.perform(workstation, options, text)
        [leader] = [name for name, address in SERVERS.items() if mode(2181, address) == "leader"]
        return leader


def prints(host: Host, step: Step) -> bool:
    code, output = host.attempt(step.command)
    return code in step.exit_codes and matches("\n".join(step.output), output, step.varies)


def watch(host: Host, step: Step) -> None:
    """Runs the command until it has printed its output, and its address has served the lab."""
    process = host.start(f"echo $$ >watch.pid; exec {step.command} >watch.txt 2>&1")
    file = host.path("watch.txt")
    expected = "\n".join(step.output)
    wait_until(lambda: file.exists() and matches(expected, file.read_text()), expected)

    address = re.findall(r"http://\S+", file.read_text())[-1]
    assert "<html" in host.run(f"curl --silent --show-error --fail '{address}'")
    host.run("kill -INT $(cat watch.pid)")
    process.communicate(timeout=WAIT_LIMIT_S)
    assert process.returncode == 0


def build_package(directory: Path) -> Path:
    """Lays out the tests' server as `cargo xtask package` does."""
    tree = directory / "tree"
    shutil.copytree(PACKAGING / "debian", tree / "DEBIAN")
    for source, target in [
        (os.environ["ZABLAB"], "usr/bin/zablab"),
        (PACKAGING / "zoo.cfg", "etc/zablab/zoo.cfg"),
        (PACKAGING / "systemd/zablab.service", "usr/lib/systemd/system/zablab.service"),
    ]:
        run("install", "-D", source, tree / target)
    run("chmod", "755", *(tree / "DEBIAN").glob("p*"))

    version = tomllib.loads((ROOT / "Cargo.toml").read_text())["workspace"]["package"]["version"]
    architecture = run("dpkg", "--print-architecture").stdout.strip()
    values = {"VERSION": version, "ARCHITECTURE": architecture, "SIZE": "1", "LIBRARIES": "libc6"}
    control = tree / "DEBIAN/control"
    control.write_text(re.sub(r"@([A-Z]+)@", lambda it: values[it[1]], control.read_text()))

    package = directory / f"zablab_{version}_amd64.deb"
    run("dpkg-deb", "-Znone", "--build", tree, package)
    return package


@pytest.fixture
def hosts(image: str, tmp_path: Path) -> Iterator[dict[str, Host]]:
    """The three hosts, and a workstation that has the program, the lab and the image."""
    with ExitStack() as stack:
        run("mount", "-t", "tmpfs", "tmpfs", tmp_path)
        stack.callback(run, "umount", "--lazy", tmp_path)
        add_network("192.0.2.1")
        stack.callback(remove_network)

        hosts = {}
        for name, address in {**SERVERS, "workstation": "192.0.2.2"}.items():
            hosts[name] = Host(name, address, tmp_path / name)
            stack.callback(hosts[name].power_off)

        workstation = hosts["workstation"]
        shutil.copy(os.environ["ZABLAB"], workstation.path("/usr/local/bin/zablab"))
        shutil.copytree(os.environ["ZABLAB_PAGE"], workstation.path("/usr/local/share/zablab/page"))
        yield hosts


def start_with_the_package(reader: Reader, directory: Path) -> None:
    package = build_package(directory)
    servers = [reader.hosts[name] for name in SERVERS]
    for host in servers:
        shutil.copy(package, host.path(package.name))
    reader.follow("With the package")

    # A reader may have tried the packaged configuration first.
    for host in servers:
        host.run("systemctl start zablab")
        host.run(f"zablab cli --wait-for-connection create /only-on-{host.name}")
    reader.follow("Start with empty data")
    reader.follow("Configure and start")


def start_with_compose(reader: Reader, directory: Path) -> None:
    # This stands in for the build.
    podman("save", "--output", directory / "built.tar", "localhost/zablab")
    workstation = reader.hosts["workstation"]
    workstation.run(f"docker load -i {directory}/built.tar")

    reader.follow("With Compose", only="workstation")
    for name in SERVERS:
        shutil.copy(workstation.path("zablab.tar"), reader.hosts[name].path("zablab.tar"))
        reader.follow("With Compose", only=name)


@pytest.mark.parametrize(
    ("method", "start", "unread"),
    [
        ("package", start_with_the_package, {"With Compose"}),
        (
            "compose",
            start_with_compose,
            {"With the package", "Start with empty data", "Configure and start"},
        ),
    ],
)
def test_a_client_keeps_its_session_and_its_data(
    method: str,
    start: Callable[[Reader, Path], None],
    unread: set[str],
    hosts: dict[str, Host],
    tmp_path: Path,
) -> None:
    reader = Reader(hosts, method)
    reader.follow("Before you begin")
    start(reader, tmp_path)
    reader.follow("Check from outside")
    reader.follow("Watch the ensemble")

    with session(2181, *SERVERS.values()) as client:
        client.create("/held", ephemeral=True)

        leader = reader.check()
        for name in sorted(SERVERS, key=lambda name: name == leader):
            reader.follow("Restart the servers", only=name)
            reader.check()
        assert reader.check() != leader

        reader.follow("Replace a disk")
        reader.check()
        log = hosts["zoo3"].run(PRINT_LOG[method])
        assert "no data found" in log.rsplit("starting zablab", 1)[1]
        for address in SERVERS.values():
            assert created_paths(2181, address) == ["/held", "/hello"]
        assert client.retry(client.exists, "/held").ephemeralOwner == client.client_id[0]
    assert reader.unread == unread
