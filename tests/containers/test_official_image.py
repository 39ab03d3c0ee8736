"""Compose files in the styles that the official image's versions need, with only `image:` ours."""

import shutil
from pathlib import Path

import pytest
from clients import create, created_paths, four_letter_word, mode, wait_for_leader
from engine import Project, podman, run, wait_until

FILES = Path(__file__).parent / "official"


def start(name: str, image: str, directory: Path) -> Project:
    shutil.copytree(FILES, directory, dirs_exist_ok=True)
    file = directory / f"{name}.yaml"
    version = name.split("-")[0]
    file.write_text(file.read_text().replace(f"image: zookeeper:{version}", f"image: {image}"))
    project = Project(file)
    project.compose("up", "--detach")
    return project


@pytest.mark.parametrize("name", ["3.4-own-ports", "3.6-extra", "3.9-metrics"])
def test_an_ensemble_serves_and_is_healthy(name: str, image: str, tmp_path: Path) -> None:
    project = start(name, image, tmp_path)
    ports = [2181, 2182, 2183]
    create(wait_for_leader(ports), "/kept")
    assert all(project.is_healthy(f"zoo{id}") for id in (1, 2, 3))

    project.compose("down")
    project.compose("up", "--detach")
    wait_for_leader(ports)
    assert [created_paths(port) for port in ports] == [["/kept"]] * 3


def test_an_ensemble_that_mounts_only_data_keeps_its_writes(image: str, tmp_path: Path) -> None:
    project = start("3.5-only-data", image, tmp_path)
    ports = [2181, 2182, 2183]
    create(wait_for_leader(ports), "/before")

    podman("rm", "--force", project.container("zoo1"))
    project.compose("up", "--detach")
    wait_for_leader(ports)
    assert created_paths(2181) == ["/before"]

    project.compose("down")
    project.compose("up", "--detach")
    wait_for_leader(ports)
    assert [created_paths(port) for port in ports] == [["/before"]] * 3


def test_servers_of_3_4_share_the_network_of_the_host(image: str) -> None:
    servers = " ".join(f"server.{id}=127.0.0.1:288{id}:388{id}" for id in (1, 2, 3))
    for id in (1, 2, 3):
        variables = [f"ZOO_MY_ID={id}", f"ZOO_PORT=218{id}", f"ZOO_SERVERS={servers}"]
        options = ["--detach", "--network=host", f"--name=zoo{id}"]
        podman("run", *options, *(f"--env={it}" for it in variables), image)
    wait_for_leader([2181, 2182, 2183])
    assert "Mode: " in podman("exec", "zoo2", "/zookeeper-3.4.13/bin/zkServer.sh", "status")


@pytest.mark.parametrize("name", ["3.4-standalone", "3.8-mounted-file"])
def test_one_server_serves_and_is_healthy(name: str, image: str, tmp_path: Path) -> None:
    project = start(name, image, tmp_path)
    wait_until(lambda: mode(2181) == "standalone", "the server runs")
    create(2181, "/a")
    assert project.is_healthy("zoo")


@pytest.mark.parametrize(
    ("variable", "allowed"),
    [
        ("ZOO_SERVERS=server.1=localhost:2888:3888", {"ruok", "stat"}),
        ("ZOO_SERVERS=server.1=localhost:2888:3888;2181", set()),
        ("ZOO_MY_ID=2", {"ruok", "stat"}),
        ("ZOO_4LW_COMMANDS_WHITELIST=cons", {"cons"}),
        ("ZOO_CFG_EXTRA=4lw.commands.whitelist=cons", {"cons"}),
        ("SERVER_JVMFLAGS=-Dzookeeper.4lw.commands.whitelist=cons", {"cons"}),
    ],
)
def test_the_four_letter_words_follow_the_version(variable: str, allowed: set, image: str) -> None:
    podman("run", "--detach", "--publish", "127.0.0.1:2181:2181", "--env", variable, image)
    wait_until(lambda: mode(2181) == "standalone", "the server runs")
    replies = {word: four_letter_word(2181, word) for word in ("ruok", "stat", "cons", "wchp")}
    assert {word for word, reply in replies.items() if "whitelist" not in reply} == allowed


@pytest.mark.parametrize(
    ("options", "message", "remedy"),
    [
        (
            "--user 12345:0",
            "cannot write /conf/zoo.cfg as user 12345: Permission denied",
            "-e ZOO_CONF_DIR=/tmp/conf -e ZOO_DATA_DIR=/tmp/data -e ZOO_DATA_LOG_DIR=/tmp/datalog",
        ),
        (
            "--read-only",
            "cannot write /conf/zoo.cfg as user 0: Read-only file system",
            "--tmpfs /conf",
        ),
        (
            "--user 12345:0 --volume {host}/conf:/conf",
            "cannot write /data/myid as user 12345: Permission denied",
            "--volume {host}/data:/data --volume {host}/datalog:/datalog",
        ),
    ],
    ids=["another user", "read-only", "volumes of another user"],
)
def test_a_container_that_cannot_write_says_what_to_do(
    options: str, message: str, remedy: str, image: str, tmp_path: Path
) -> None:
    run("install", "-d", "--owner=12345", *(tmp_path / it for it in ("conf", "data", "datalog")))
    options, remedy = options.format(host=tmp_path), remedy.format(host=tmp_path)
    refused = run("podman", "run", *options.split(), image, check=False)
    assert refused.returncode != 0 and message in refused.stderr
    assert "mount a directory" in refused.stderr and "set ZOO_" in refused.stderr

    options = f"{options} {remedy} --detach --publish 127.0.0.1:2181:2181"
    podman("run", *options.split(), image)
    wait_until(lambda: mode(2181) == "standalone", "the server runs")


def test_a_directory_in_place_of_the_file_is_explained(image: str, tmp_path: Path) -> None:
    refused = run("podman", "run", "--volume", f"{tmp_path}:/conf/zoo.cfg", image, check=False)
    assert refused.returncode == 2 and "/conf/zoo.cfg is a directory" in refused.stderr
