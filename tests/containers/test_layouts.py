"""Each layout of volumes keeps its writes when a container restarts, is recreated or upgraded."""

import shutil
from dataclasses import dataclass
from pathlib import Path
from urllib.request import ProxyHandler, Request, build_opener

import pytest
from clients import create, created_paths, mode
from engine import BUILD_ARGUMENTS, inspect, podman, run, wait_until

PORT = 2181
NAME = "zoo"
FILES = "native/packaging/container"
RELEASES = {"0.6.0": "122f28bb", "0.7.0": "237b6ca97"}
ZOO_CFG = f"dataDir=/data\ndataLogDir=/datalog\nclientPort={PORT}\n"


@dataclass(frozen=True)
class Layout:
    options: str
    # The volume and directory of a new server's logs.
    logs: str
    is_restored: bool = False


LAYOUTS = {
    "only /data": Layout("-v data:/data", "data/datalog"),
    "both volumes": Layout("-v data:/data -v logs:/datalog", "logs"),
    "two directories of one volume": Layout(
        "-v data:/zk -e ZOO_DATA_DIR=/zk/data -e ZOO_DATA_LOG_DIR=/zk/log", "data/log"
    ),
    "a restored snapshot": Layout("-v data:/data", "data/datalog", is_restored=True),
    "read-only": Layout("-v data:/data --read-only --tmpfs /conf", "data/datalog"),
    "read-only with zoo.cfg": Layout(
        "-v data:/data --read-only -v {zoo_cfg}:/conf/zoo.cfg:ro", "data/datalog"
    ),
}
# 0.7.0 does not start in this layout, so it leaves no data.
NEVER_RAN = ("0.7.0", "read-only with zoo.cfg")
# 0.7.0 wrote these logs to the container's own layer.
LOGS_ARE_GONE = ("0.7.0", "a restored snapshot")


def volume(path: str) -> Path:
    """Returns the host's path for a volume's name, which a directory may follow."""
    name, _, directory = path.partition("/")
    return Path(podman("volume", "inspect", "--format={{.Mountpoint}}", name)) / directory


def has_started() -> bool:
    """Waits until the server serves or the container exits."""
    wait_until(
        lambda: mode(PORT) == "standalone" or not inspect(NAME)["State"]["Running"],
        "the server serves or exits",
    )
    return mode(PORT) == "standalone"


def container_log() -> str:
    return run("podman", "logs", NAME).stderr


def remove() -> list[str]:
    """Removes the container. Returns the options with which Compose reuses its /datalog."""
    mounts = inspect(NAME)["Mounts"]
    podman("rm", "--force", NAME)
    anonymous = [it for it in mounts if len(it.get("Name", "")) == 64]
    return [f"-v={it['Name']}:/datalog" for it in anonymous if it["Destination"] == "/datalog"]


class Server:
    """A container with one layout, and the znodes that its clients have created."""

    def __init__(self, layout: Layout, snapshot: Path, directory: Path) -> None:
        (directory / "zoo.cfg").write_text(ZOO_CFG)
        self.options = layout.options.format(zoo_cfg=directory / "zoo.cfg").split()
        self.paths: list[str] = []
        if layout.is_restored:
            podman("volume", "create", "data")
            volume("data/version-2").mkdir()
            shutil.copy(snapshot, volume("data/version-2"))
            self.paths.append("/restored")

    def start(self, image: str, *options: str) -> None:
        podman("run", "-d", "--network=host", f"--name={NAME}", *self.options, *options, image)

    def check_and_write(self, path: str) -> None:
        assert has_started(), container_log()
        assert created_paths(PORT) == sorted(self.paths), container_log()
        create(PORT, path)
        self.paths.append(path)

    def restart_and_recreate(self, image: str) -> None:
        podman("restart", NAME)
        self.check_and_write("/restarted")
        remove()
        self.start(image)
        self.check_and_write("/recreated")


@pytest.fixture(scope="session")
def snapshot(image: str, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A backup over HTTP, which has the znode /restored."""
    setting = "--env=ZOO_CFG_EXTRA=admin.snapshot.enabled=true"
    podman("run", "-d", "--network=host", f"--name={NAME}", setting, image)
    assert has_started(), container_log()
    create(PORT, "/restored")

    headers = {"Authorization": "digest backup:password"}
    request = Request("http://127.0.0.1:8080/commands/snapshot", headers=headers)
    with build_opener(ProxyHandler({})).open(request) as reply:
        zxid = reply.headers["last_zxid"].removeprefix("0x")
        path = tmp_path_factory.mktemp("backup") / f"snapshot.{zxid}"
        path.write_bytes(reply.read())
    remove()
    return path


@pytest.fixture(scope="session")
def earlier_images(image: str, tmp_path_factory: pytest.TempPathFactory) -> dict[str, str]:
    """The Containerfile and scripts of each release, around the current server.

    The official image has the volumes and directories of 0.6.0.
    """
    images = {}
    for version, commit in RELEASES.items():
        context = tmp_path_factory.mktemp("release")
        run("git", "archive", f"--output={context}/files.tar", commit, FILES)
        run("tar", "-C", context, "-xf", context / "files.tar")
        images[version] = f"localhost/zablab:{version}"
        file = f"--file={context}/{FILES}/Containerfile"
        podman("build", *BUILD_ARGUMENTS, file, f"--tag={images[version]}", context)
    return images | {"official": images["0.6.0"]}


def run_earlier(server: Server, origin: str, images: dict[str, str]) -> list[str]:
    """Leaves the data of an earlier image. Returns the options for its anonymous volume."""
    server.start(images[origin])
    server.check_and_write("/earlier")
    reused = remove()
    if origin == "official":
        volumes = volume("data").parents[1]
        for pattern in ("zablab*.lock", "durableZxid", "sessionSecret"):
            for file in volumes.rglob(pattern):
                file.unlink()
    return reused


@pytest.mark.parametrize("name", LAYOUTS)
def test_a_new_server_keeps_its_writes(
    name: str, image: str, snapshot: Path, tmp_path: Path
) -> None:
    server = Server(LAYOUTS[name], snapshot, tmp_path)
    server.start(image)
    server.check_and_write("/first")
    server.restart_and_recreate(image)
    assert list(volume(LAYOUTS[name].logs).glob("version-2/log.*"))


@pytest.mark.parametrize(
    ("origin", "name"),
    [(it, name) for it in ("official", *RELEASES) for name in LAYOUTS if (it, name) != NEVER_RAN],
)
def test_a_switch_keeps_the_writes(
    origin: str,
    name: str,
    image: str,
    earlier_images: dict[str, str],
    snapshot: Path,
    tmp_path: Path,
) -> None:
    server = Server(LAYOUTS[name], snapshot, tmp_path)
    server.start(image, *run_earlier(server, origin, earlier_images))
    if (origin, name) == LOGS_ARE_GONE:
        assert not has_started() and "logs are neither in" in container_log()
        return
    server.check_and_write("/switched")
    server.restart_and_recreate(image)


def test_the_official_layout_finds_the_logs_after_a_switch_back(
    image: str, earlier_images: dict[str, str], snapshot: Path, tmp_path: Path
) -> None:
    server = Server(LAYOUTS["only /data"], snapshot, tmp_path)
    server.start(image, *run_earlier(server, "official", earlier_images))
    server.check_and_write("/switched")
    server.start(earlier_images["official"], *remove())
    server.check_and_write("/back")


def test_a_switch_without_the_anonymous_volume_is_refused_until_it_is_mounted(
    image: str, earlier_images: dict[str, str], snapshot: Path, tmp_path: Path
) -> None:
    server = Server(LAYOUTS["only /data"], snapshot, tmp_path)
    reused = run_earlier(server, "official", earlier_images)
    server.start(image)
    assert not has_started() and "Mount their volume at /datalog" in container_log()

    remove()
    server.start(image, *reused)
    server.check_and_write("/mounted")
