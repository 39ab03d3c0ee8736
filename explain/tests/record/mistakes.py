"""An operator's mistakes with member lists, data directories, ids and ports."""

import contextlib
import shutil
from collections.abc import Callable

from client import Client
from ensemble import ELECTION_PORT, QUORUM_PORT, shell
from faults import Run, require
from guarantees import DATA_LOST, TWO_LEADERS

ORIGINAL_MEMBERS = [1, 2, 3]


def grow_with_separate_starts(run: Run) -> None:
    """Two servers list three members, and three list five. Both groups establish epoch 1."""
    for host in (1, 2):
        run.zk.configure(host, ORIGINAL_MEMBERS)

    groups = run.random.sample([{1, 2}, {3, 4, 5}], 2)
    for group in groups:
        run.zk.start(*group)
        run.write_some(through=run.zk.settle_among(group))
    write_on_both_sides(run, groups)


def grow_with_moved_member(run: Run) -> None:
    """A follower restarts with the list of five, and leads the two new servers in a new epoch."""
    establish_original_members(run)
    run.write_some()

    moved = run.stop_follower()
    run.zk.configure(moved, run.zk.hosts)
    groups = [set(ORIGINAL_MEMBERS) - {moved}, {moved, 4, 5}]
    run.zk.start(*groups[1])
    run.zk.settle_among(groups[1])
    write_on_both_sides(run, groups)


def list_of_one(run: Run) -> None:
    """A follower restarts with only itself in its list, and accepts writes alone."""
    run.establish()
    run.write_some()

    host = run.stop_follower()
    is_standalone = run.random.random() < 0.5
    run.zk.configure(host, [host], extra=f"standaloneEnabled={str(is_standalone).lower()}\n")
    run.zk.start(host)
    run.zk.await_answer(host)
    run.zk.watch(3)

    write_on_both_sides(run, [set(run.zk.hosts) - {host}, {host}])
    run.true.add("ensemble-size")
    if is_standalone:
        run.true.add("standalone")
        run.trouble.append("standalone")


def unlisted_server(run: Run) -> None:
    """A fourth server lists all four, but the other three do not list it."""
    run.trouble = ["member-lists"]
    run.expect("member-lists", "ensemble-size")
    establish_original_members(run)

    start_and_watch(run, 4, seconds=4)
    run.write_some()


def shortened_list(run: Run) -> None:
    """A follower restarts with a list that lacks the leader or the other follower."""
    run.trouble = ["member-lists"]
    run.expect("member-lists", "ensemble-size")
    run.establish()

    host = run.stop_follower()
    other = run.random.choice(run.zk.live())
    run.zk.configure(host, [host, other])
    start_and_watch(run, host, seconds=7)
    if not run.zk.observe(host):
        run.true.add(f"no-quorum {host}")
    run.write_some()


def wiped_server(run: Run) -> None:
    """One server restarts with an empty data directory, and the leader restores its data."""
    run.establish()
    run.write_some()

    host = run.random.choice(run.zk.hosts)
    run.trouble = ["data-reset"]
    run.expect(f"data-reset {host}")
    run.stop(host)
    run.zk.settle()
    run.write()

    wipe(run, host)
    run.zk.start(host)
    run.zk.settle()
    run.write()


def wiped_majority(run: Run) -> None:
    """Two servers restart with empty data directories, and elect a leader before the third."""
    run.establish()
    run.maybe_restart_leader()
    run.write_some()
    run.stop_all()

    complete, *wiped = run.random.sample(run.zk.hosts, 3)
    for host in wiped:
        wipe(run, host)
    restart_before(run, complete)


def restored_majority(run: Run) -> None:
    """Two servers restart from an old backup, and elect a leader before the third."""
    run.establish()
    run.write_some()
    complete, *restored = run.random.sample(run.zk.hosts, 3)
    for host in restored:
        shell(f"cp -a {run.zk.data(host)} {run.zk.path(host, 'backup')}")

    run.maybe_restart_leader()
    run.write_some()
    run.stop_all()

    for host in restored:
        shutil.rmtree(run.zk.data(host))
        run.zk.path(host, "backup").rename(run.zk.data(host))
        run.true.add(f"data-reset {host}")
    restart_before(run, complete)


def wiped_and_stale(run: Run) -> None:
    """A wiped server and a stale one elect a leader while the only complete copy is down."""
    run.establish()
    run.maybe_restart_leader()
    run.write_some()

    run.stop_follower()
    run.write_some()
    complete, wiped = run.random.sample(run.zk.live(), 2)
    run.stop_all()

    wipe(run, wiped)
    restart_before(run, complete)


def swapped_myids(run: Run) -> None:
    """Two servers restart with each other's id, and so with each other's address."""
    run.trouble = ["wrong-myid"]
    run.expect("wrong-myid")
    run.establish()

    first, second = run.random.sample(run.zk.hosts, 2)
    run.lose_quorum()
    for host in (first, second):
        run.stop(host)
        run.true |= {f"{kind} {host}" for kind in ("cannot-bind", "listener-stopped", "exit")}
    run.zk.path(first, "myid").write_text(str(second))
    run.zk.path(second, "myid").write_text(str(first))

    # Until its listener gives up, a server can still take part in an election.
    run.true |= {"learner-lost", "leader-lost", "quorum-lost", "quorum-port", "no-callback"}
    run.zk.start(first, second)
    run.zk.watch(8)
    require(len(run.zk.live()) == 1, "both servers exit")


def swapped_ports(run: Run) -> None:
    """One server's file has the election port before the quorum port in every line."""
    run.establish()

    host = run.stop_follower()
    run.trouble = ["foreign-protocol"]
    run.expect("foreign-protocol", f"no-quorum {host}", "no-callback")
    run.zk.configure(host, run.zk.hosts, ports=(ELECTION_PORT, QUORUM_PORT))
    start_and_watch(run, host, seconds=8)
    require(not run.zk.observe(host), "the server does not join")


def client_on_election_port(run: Run) -> None:
    run.trouble = ["foreign-protocol"]
    run.expect("foreign-protocol")
    run.establish()

    hosts = run.random.sample(run.zk.hosts, run.random.choice([1, 3]))
    for attempt in range(run.random.randint(3, 9)):
        # The server closes the connection with unread bytes, which resets it.
        with contextlib.suppress(ConnectionResetError):
            Client(hosts[attempt % len(hosts)], timeout_ms=30_000, port=ELECTION_PORT)
        run.zk.watch(0.5)


def establish_original_members(run: Run) -> None:
    for host in ORIGINAL_MEMBERS:
        run.zk.configure(host, ORIGINAL_MEMBERS)
    run.establish(ORIGINAL_MEMBERS)


def write_on_both_sides(run: Run, groups: list[set[int]]) -> None:
    run.expect_broken(TWO_LEADERS, "member-lists")
    for _ in range(2):
        for group in groups:
            run.write_some(through=run.random.choice(sorted(group)))


def start_and_watch(run: Run, host: int, seconds: float) -> None:
    """Starts a server that may be unable to join."""
    run.zk.start(host)
    run.zk.await_answer(host)
    run.zk.watch(seconds)


def wipe(run: Run, host: int) -> None:
    run.true.add(f"data-reset {host}")
    shutil.rmtree(run.zk.data(host))


def restart_before(run: Run, complete: int) -> None:
    """Starts the only server that has every write after the others have elected a leader."""
    run.expect_broken(DATA_LOST)
    run.zk.start(*(host for host in run.zk.hosts if host != complete))
    run.zk.settle()
    run.write()

    # The server cannot join if it has accepted a later epoch. If the new leader has reused its
    # zxids, it can join with a different tree.
    run.true |= {f"inconsistent {complete}"}
    start_and_watch(run, complete, seconds=2)
    accepted = int(run.zk.path(complete, "version-2/acceptedEpoch").read_text())
    if accepted > run.zk.leaderships[-1].epoch:
        run.true |= {f"{kind} {complete}" for kind in ("epoch-conflict", "learner-lost")}
    else:
        run.zk.settle()
    run.write()


# The number of hosts, where it is not three.
SIZES: dict[Callable[[Run], None], int] = {
    grow_with_separate_starts: 5,
    grow_with_moved_member: 5,
    unlisted_server: 4,
}
FAULTS = [
    grow_with_separate_starts,
    grow_with_moved_member,
    wiped_majority,
    restored_majority,
    wiped_and_stale,
    swapped_ports,
    wiped_server,
    unlisted_server,
    shortened_list,
    list_of_one,
    swapped_myids,
    client_on_election_port,
]
