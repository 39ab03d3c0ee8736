"""The servers of one test."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from servers import Servers


@pytest.fixture
def zk(tmp_path: Path) -> Iterator[Servers]:
    servers = Servers(tmp_path)
    yield servers
    servers.close()
