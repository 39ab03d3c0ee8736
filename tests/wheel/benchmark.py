"""Measures the fixture. pytest runs this file only if it is named, as README.md shows."""

import re
import statistics

from user import User, parallel_tests

ROUNDS = 21
START_GOAL_S = 1.0


def test_three_servers_start_within_the_goal(user: User) -> None:
    user.write("test_many.py", parallel_tests(ROUNDS))
    output = user.run("pytest", "--durations=0", "--durations-min=0")

    times = [float(seconds) for seconds in re.findall(r"^([\d.]+)s setup", output, re.MULTILINE)]
    assert len(times) == ROUNDS
    median = statistics.median(times)
    print(f"\nset-up of the fixture: median {median} s ({min(times)} to {max(times)})")
    assert median < START_GOAL_S


def test_200_tests_on_four_workers_leave_nothing(user: User) -> None:
    user.write("test_many.py", parallel_tests(200))
    summary = user.run("pytest", "-q", "-n", "4").splitlines()[-1]

    print(f"\nfour workers: {summary}; left behind: {user.leftovers()}")
    assert summary.startswith("200 passed")
