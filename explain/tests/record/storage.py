"""Reads the `version-2` directory of a stopped server."""

import struct
from pathlib import Path

LOG_HEADER_SIZE = 16
# The checksum and length of a record, and the session id, cxid and zxid of its transaction.
RECORD_START = struct.Struct(">qiqiq")
# The checksum, the length, and the byte that ends a record.
RECORD_OVERHEAD = 13


def zxid_in_name(file: Path) -> int:
    return int(file.suffix[1:], 16)


def newest(directory: Path, kind: str) -> Path:
    """Returns the newest "log" or "snapshot"."""
    return max(directory.glob(f"{kind}.*"), key=zxid_in_name)


def current_epoch(directory: Path) -> int:
    file = directory / "currentEpoch"
    if not file.exists():
        return 0
    return int(file.read_text())


def last_zxid(directory: Path) -> int:
    in_snapshots = [zxid_in_name(file) for file in directory.glob("snapshot.*")]
    in_logs = [last_logged_zxid(file) for file in directory.glob("log.*")]
    return max(in_snapshots + in_logs, default=0)


def last_logged_zxid(file: Path) -> int:
    last = 0
    offset = LOG_HEADER_SIZE
    with file.open("rb") as log:
        while True:
            log.seek(offset)
            start = log.read(RECORD_START.size)
            if len(start) < RECORD_START.size:
                return last

            _, length, _, _, zxid = RECORD_START.unpack(start)
            # The preallocated rest of a log is zero.
            if length == 0:
                return last
            last = zxid
            offset += length + RECORD_OVERHEAD
