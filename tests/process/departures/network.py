"""The network between the servers of one test: a SOCKS proxy on loopback for each JVM.

A reconfiguration gives all servers the same addresses, so port forwarding could not separate their
connections. The proxy only delays, drops or closes; it never changes or reorders data.
"""

import contextlib
import socket
import struct
import threading
from collections.abc import Callable
from dataclasses import dataclass, field

HOST = "127.0.0.1"
PROPOSAL, ACK, PING, COMMITANDACTIVATE, FOLLOWERINFO, SNAP, ACKEPOCH = 2, 3, 5, 9, 11, 15, 18


def read(stream: socket.socket, count: int) -> bytes:
    data = b""
    while len(data) < count:
        chunk = stream.recv(count - len(data))
        if not chunk:
            raise ConnectionError("end of stream")
        data += chunk
    return data


def read_buffer(stream: socket.socket) -> bytes:
    length = read(stream, 4)
    return length + read(stream, max(int.from_bytes(length, signed=True), 0))


def read_packet(stream: socket.socket) -> bytes:
    """Reads a QuorumPacket: type, zxid, data and identities, and the snapshot after SNAP."""
    packet = read(stream, 12) + read_buffer(stream) + read(stream, 4)
    for _ in range(2 * int.from_bytes(packet[-4:], signed=True)):
        packet += read_buffer(stream)
    while int.from_bytes(packet[:4]) == SNAP and not packet.endswith(b"BenWasHere"):
        packet += read(stream, 1)
    return packet


def spawn(task: Callable[[], None]) -> None:
    def run() -> None:
        with contextlib.suppress(OSError):
            task()

    threading.Thread(target=run, daemon=True).start()


def shut_down(*streams: socket.socket) -> None:
    for stream in streams:
        with contextlib.suppress(OSError):
            stream.shutdown(socket.SHUT_RDWR)


@dataclass
class Hold:
    """Stalls one direction of a link at the first packet of type `kind` that contains `text`."""

    kind: int
    text: bytes
    reached: threading.Event = field(default_factory=threading.Event)
    released: threading.Event = field(default_factory=threading.Event)


class Network:
    def __init__(self, quorum_ports: dict[int, int], election_ports: dict[int, int]) -> None:
        """Both arguments map ports to server ids. The proxy connects to no other port."""
        self.quorum_ports = quorum_ports
        self.owners = quorum_ports | election_ports
        self.isolated: set[int] = set()
        self.holds: dict[tuple[int, int], Hold] = {}
        self.links: list[tuple[set[int], socket.socket, socket.socket]] = []
        self.listeners: list[socket.socket] = []

    def listen(self, source: int) -> int:
        """Starts a proxy for the connections that server `source` opens, and returns its port."""
        listener = socket.create_server((HOST, 0))
        self.listeners.append(listener)

        def accept() -> None:
            client, _ = listener.accept()
            spawn(accept)
            with client:
                self.serve(source, client)

        spawn(accept)
        return listener.getsockname()[1]

    def serve(self, source: int, client: socket.socket) -> None:
        # RFC 1928: no authentication, then CONNECT with an IPv4 address.
        read(client, read(client, 2)[1])
        client.sendall(b"\5\0")
        (port,) = struct.unpack("!8xH", read(client, 10))
        target = self.owners[port]
        if self.is_cut({source, target}):
            return
        with socket.create_connection((HOST, port)) as server:
            self.links.append(({source, target}, client, server))
            client.sendall(b"\5\0\0\1" + bytes(6))
            spawn(lambda: self.forward((target, source), port, server, client))
            self.forward((source, target), port, client, server)

    def forward(
        self, link: tuple[int, int], port: int, sender: socket.socket, receiver: socket.socket
    ) -> None:
        is_quorum = port in self.quorum_ports
        try:
            while data := read_packet(sender) if is_quorum else sender.recv(4096):
                hold = self.holds.get(link) if is_quorum else None
                if hold and hold.kind == int.from_bytes(data[:4]) and hold.text in data:
                    hold.reached.set()
                    hold.released.wait()
                receiver.sendall(data)
        finally:
            shut_down(sender, receiver)

    def hold(self, source: int, target: int, kind: int, text: bytes = b"") -> Hold:
        self.holds[source, target] = Hold(kind, text)
        return self.holds[source, target]

    def disconnect(self, *servers: int) -> None:
        """Closes the connections that involve all of `servers`. Held packets are lost."""
        for ends, *streams in list(self.links):
            if ends >= set(servers):
                shut_down(*streams)
        for link in [link for link in self.holds if set(link) >= set(servers)]:
            self.holds.pop(link).released.set()

    def is_cut(self, ends: set[int]) -> bool:
        return len(ends & self.isolated) == 1

    def partition(self, *side: int) -> None:
        """Separates `side` from the other servers. No argument heals the partition."""
        self.isolated = set(side)
        for ends, *_ in list(self.links):
            if self.is_cut(ends):
                self.disconnect(*ends)

    def close(self) -> None:
        self.disconnect()
        shut_down(*self.listeners)
