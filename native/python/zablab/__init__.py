"""A real ZooKeeper ensemble for tests, with faults on request.

With pytest, use the fixture `zookeeper`. Elsewhere, use `with TemporaryEnsemble() as zookeeper`.
"""

from zablab.ensemble import Ensemble, ZablabError
from zablab.temporary import TemporaryEnsemble

__all__ = ["Ensemble", "TemporaryEnsemble", "ZablabError"]
