"""Assertions that the kazoo scripts share."""

from collections.abc import Callable


def raises(error: type[Exception], call: Callable, *arguments: object, **options: object) -> None:
    try:
        call(*arguments, **options)
    except error:
        return
    raise AssertionError(f"{call.__name__}{arguments} does not raise {error.__name__}")
