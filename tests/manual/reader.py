"""Performs the steps of a page in a directory that stands for the reader's clone.

Only builds, ports, and the leader's id and pid are replaced.
"""

import os
import random
import re
import shlex
import shutil
import socket
import subprocess
import sys
from pathlib import Path

from listings import Step, matches
from terminal import Terminal

ROOT = Path(__file__).resolve().parents[2]
# zablab-sim must be in the same directory.
ZABLAB = Path(os.environ.get("ZABLAB", ROOT / "target/ci/zablab")).absolute()
PATH = os.pathsep.join([str(ZABLAB.parent), str(Path(sys.executable).parent), os.environ["PATH"]])

# `cargo xtask test all` has built the page, and is running this test.
ALREADY_RUN = ("cargo xtask test", "cargo xtask page")
OWN_CONFIG = "path/to/zoo.cfg"
ZK_CLI = "/usr/share/zookeeper/bin/zkCli.sh"
DEFAULT_PORT = re.compile(
    r":218\d\b|^zablab (cli(?! --?server)|up(?! --temporary| --client-port 3\d{4} --http 3\d{4}))"
)


def free_ports() -> range:
    """Returns five ports that are also free 1000 and 2000 higher, as `zablab up` requires."""
    # Above the ports of `up --temporary` and of the process tests, and below the ephemeral ports.
    for first in random.sample(range(30000, 30750, 5), 100):
        ports = range(first, first + 5)
        if all(is_free(port + offset) for port in ports for offset in (0, 1000, 2000)):
            return ports
    raise OSError("no free ports between 30000 and 32750")


def is_free(port: int) -> bool:
    try:
        socket.create_server(("127.0.0.1", port)).close()
    except OSError:
        return False
    return True


class Reader:
    def __init__(self, directory: Path) -> None:
        self.directory = directory
        self.terminals: dict[str, Terminal] = {}
        *self.client_ports, self.http_port, own_port = free_ports()
        self.replacements = {"cargo zablab": "zablab"}
        if class_path := os.environ.get("ZK_JARS"):
            main = "org.apache.zookeeper.ZooKeeperMain"
            self.replacements[ZK_CLI] = shlex.join(["java", "-cp", class_path, main])

        for name in ("lessons", "www"):
            (directory / name).symlink_to(ROOT / name)
        shutil.copytree(ROOT / "docs/examples", directory / "docs/examples")
        # The files that the tutorial on client bugs asks its reader to save.
        shutil.copytree(ROOT / "docs/examples/exercises", directory, dirs_exist_ok=True)
        # `up` prints its `live` line only if it has a page. No listing opens that page.
        (directory / "page").mkdir()
        (directory / "page/index.html").write_text("<!doctype html>")
        config = directory / OWN_CONFIG
        config.parent.mkdir(parents=True)
        config.write_text(f"dataDir=data\nclientPort={own_port}\nclientPortAddress=127.0.0.1\n")

    def follow(self, steps: list[Step]) -> None:
        for step in steps:
            if step.command not in ALREADY_RUN:
                print(f"terminal {step.terminal}: {step.prompt} {step.command}")
                self.perform(step)
        for terminal in reversed(self.terminals.values()):
            terminal.interrupt()

    def perform(self, step: Step) -> None:
        if step.terminal not in self.terminals:
            self.terminals[step.terminal] = Terminal(self.directory, PATH)
        terminal = self.terminals[step.terminal]
        if step.prompt == "$":
            terminal.interrupt()
        if step.command == "cargo xtask up":
            self.start_ensemble(terminal, step)
            return

        command = self.replace(step.command)
        assert not DEFAULT_PORT.search(command), f"'{command}' could reach a server of someone else"
        if not command:
            terminal.clear()
        elif command.startswith("zablab serve "):
            terminal.enter(command)
            terminal.wait_until(lambda: self.succeeds("status", command.split()[-1]), "a server")
        elif command.startswith("kill "):
            assert command != step.command, "expected the pid of the sample's leader"
            # Unlike a reader, the test could be faster than the process's exit.
            terminal.enter(f"{command} && tail --pid={command.split()[-1]} -f /dev/null")
            terminal.wait_until(terminal.has_prompt, "the end of the process")
        else:
            terminal.enter(command)
            terminal.wait_until(terminal.has_prompt, "a prompt")
        self.compare(terminal, step)

    def compare(self, terminal: Terminal, step: Step) -> None:
        expected = self.replace("\n".join(step.output))
        terminal.wait_until(lambda: matches(expected, terminal.output(), step.varies), expected)
        code = terminal.exit_code()
        assert code in (None, *step.exit_codes), f"exit code {code}:\n{terminal.output()}"

    def start_ensemble(self, terminal: Terminal, step: Step) -> None:
        """Runs the command that `cargo xtask up` ends with."""
        ports, http = self.client_ports, self.http_port
        terminal.enter(f"zablab up --page page --client-port {ports[0]} --http {http}")
        ready = f"ready http://127.0.0.1:{http}/"
        terminal.wait_until(lambda: ready in terminal.output(), ready)
        self.replacements |= {f":{2181 + index}": f":{port}" for index, port in enumerate(ports)}
        self.replacements[":8080"] = f":{http}"
        self.compare(terminal, step)

        # The listings assume that server 3 leads, with pid 4103.
        [(leader, pid)] = re.findall(r"server (\d): leader +pid (\d+)", terminal.output())
        self.replacements["kill -9 4103"] = f"kill -9 {pid}"
        for printed, actual in ((3, int(leader)), (int(leader), 3)):
            self.replacements[f"server-{printed}"] = f"server-{actual}"
            self.replacements[f":{2180 + printed}"] = f":{ports[actual - 1]}"

    def replace(self, text: str) -> str:
        pattern = "|".join(map(re.escape, self.replacements))
        return re.sub(pattern, lambda found: self.replacements[found[0]], text)

    def succeeds(self, *arguments: str) -> bool:
        command = [ZABLAB, *arguments]
        run = subprocess.run(command, cwd=self.directory, env={}, capture_output=True, check=False)
        return run.returncode == 0

    def close(self) -> None:
        for terminal in self.terminals.values():
            terminal.close()
        # A failure between `start` and `stop` would leave a daemon behind.
        self.succeeds("stop", OWN_CONFIG)
