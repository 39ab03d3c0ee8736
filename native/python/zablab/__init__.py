"""A real ZooKeeper ensemble for tests, with faults on request.

With pytest, use the fixture `zookeeper`. Elsewhere, use `with TemporaryEnsemble() as zookeeper`.
"""

from zablab.control import ZablabError
from zablab.ensemble import Ensemble
from zablab.temporary import TemporaryEnsemble

__all__ = ["Ensemble", "TemporaryEnsemble", "ZablabError"]
