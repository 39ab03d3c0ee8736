"""Reproduces on ZooKeeper 3.9.5 the election livelocks that Zablab shares (decision 10).

Server 1 is real, and the test plays servers 2 and 3. In each case, `finalizeWait` discards the
reply of server 2, and the reply of server 3 ends the wait.
"""

import contextlib
import socket
import struct
import time
from pathlib import Path
from typing import NamedTuple

import pytest
from network import HOST, read_buffer
from servers import Servers, happens

LOOKING, FOLLOWING, LEADING = range(3)
ZXID = 0x100000002


class Vote(NamedTuple):
    state: int
    leader: int
    zxid: int
    round: int
    epoch: int


# The vote of server 2 with which server 1 has a quorum.
QUORUM_VOTE = Vote(LOOKING, leader=2, zxid=ZXID, round=3, epoch=2)
# The replies of servers 2 and 3, by the name of the script in `sim/tests/scripts`.
REPLIES = {
    # Server 2 has joined server 3, with an older zxid in its vote.
    "finalize-wait-livelock": [
        Vote(FOLLOWING, leader=3, zxid=0, round=1, epoch=2),
        Vote(LEADING, leader=3, zxid=ZXID, round=2, epoch=2),
    ],
    # Server 2 has won the election. Server 3 lists only itself, and leads in a later epoch.
    "lone-leader-livelock": [
        QUORUM_VOTE._replace(state=LEADING),
        Vote(LEADING, leader=3, zxid=ZXID, round=1, epoch=3),
    ],
}


def send_vote(stream: socket.socket, vote: Vote) -> None:
    """Sends a notification of version 1, which has no configuration."""
    stream.sendall(struct.pack("!iiqqqqi", 40, *vote, 1))
    # Votes on different connections must arrive in this order, well within finalizeWait.
    time.sleep(0.04)


@pytest.mark.parametrize("case", REPLIES)
def test_livelock(tmp_path: Path, case: str) -> None:
    """A server stays LOOKING for as long as the better reply arrives last."""
    with contextlib.ExitStack() as stack:
        zk = stack.enter_context(contextlib.closing(Servers(tmp_path)))
        zk.configure(1, [zk.line(sid) for sid in (1, 2, 3)])
        zk.start(1)
        assert happens(lambda: zk.has_stored(1, b"Notification time out: 2000", "output"))

        def connect(sid: int) -> socket.socket:
            stream = stack.enter_context(socket.create_connection((HOST, zk.ports(1)[1]), 10))
            stream.sendall(struct.pack("!q", sid))
            return stream

        second, third = connect(2), connect(3)
        replies = list(zip((second, third), REPLIES[case], strict=True))

        def await_resend() -> None:
            while struct.unpack_from("!4xiq", read_buffer(second)) != (LOOKING, 2):
                pass
            time.sleep(0.04)

        send_vote(second, QUORUM_VOTE)
        for _ in range(15):
            await_resend()
            for reply in replies:
                send_vote(*reply)
        await_resend()
        assert not zk.has_stored(1, b"LEADER ELECTION TOOK", "output")

        for reply in reversed(replies):
            send_vote(*reply)
        assert happens(lambda: zk.has_stored(1, b"FOLLOWING - LEADER ELECTION TOOK", "output"), 5)
        leader_port = zk.ports(REPLIES[case][0].leader)[0]
        assert happens(lambda: zk.has_stored(1, f"to /{HOST}:{leader_port}".encode(), "output"))
