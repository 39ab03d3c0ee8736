"""Builds the image from the unchanged Containerfile, without a registry."""

import os
import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest
from engine import BUILD_ARGUMENTS, Project, import_image, isolate, podman, run

OUR_COMPOSE_FILE = Path(__file__).parents[2] / "native/packaging/container/compose.yaml"


@pytest.fixture(scope="session")
def image(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    """The image's name. The tests' server and page stand in for the build stage."""
    directory = tmp_path_factory.mktemp("podman")
    isolate(directory)

    output = directory / "output"
    shutil.copytree(os.environ["ZABLAB_PAGE"], output / "out/share/zablab/page")
    (output / "out/bin").mkdir()
    shutil.copy(os.environ["ZABLAB"], output / "out/bin/zablab")
    import_image(output, "localhost/output")
    import_image(Path(os.environ["ZABLAB_BASE"]), "localhost/base")

    Project(OUR_COMPOSE_FILE).compose("build", *BUILD_ARGUMENTS)
    podman("tag", f"{Project.NAME}_zoo1", "localhost/zablab")
    yield "localhost/zablab"
    run("umount", "--lazy", directory)


@pytest.fixture(autouse=True)
def remove_containers(image: str) -> Iterator[None]:
    yield
    podman("rm", "--all", "--force", "--time", "0")
    podman("volume", "rm", "--all", "--force")


@pytest.fixture
def our_project() -> Project:
    project = Project(OUR_COMPOSE_FILE)
    project.compose("up", "--detach")
    return project
