"""Differences between two observations, and the list of those that are explained."""
import json
import re
from dataclasses import dataclass

from .engine import Failure
from .swarm import ROOT

ABSENT = "<absent>"


@dataclass
class Difference:
    """`path` names the place in the observation, with * for the index of a list."""
    path: str
    real: object
    served: object

    def __str__(self):
        return f"{self.path}\n    real:   {json.dumps(self.real)[:600]}\n    served: {json.dumps(self.served)[:600]}"


@dataclass
class Listed:
    """A known difference: words of its line in docs/reference/differences.md, and patterns for the path and the JSON of both values."""
    line: str
    path: str
    real: str = ""
    served: str = ""

    def covers(self, difference):
        return bool(re.fullmatch(self.path, difference.path)
                    and re.search(self.real, json.dumps(difference.real))
                    and re.search(self.served, json.dumps(difference.served)))

    def require_documented(self):
        if self.line not in " ".join((ROOT / "docs/reference/differences.md").read_text().split()):
            raise Failure(f'docs/reference/differences.md has no line with "{self.line}", so that difference is not listed')


def diff(real, served, path=""):
    """Yields the innermost places in which two pieces of JSON data differ."""
    if isinstance(real, dict) and isinstance(served, dict):
        for key in {**real, **served}:
            yield from diff(real.get(key, ABSENT), served.get(key, ABSENT), f"{path}.{key}" if path else key)
    elif isinstance(real, list) and isinstance(served, list) and len(real) == len(served):
        for one, other in zip(real, served):
            yield from diff(one, other, path + ".*")
    elif real != served or isinstance(real, bool) != isinstance(served, bool):
        yield Difference(path, real, served)


def causes(differences):
    """Yields the differences up to the first in an outcome, since the later ones usually follow from it.

    An outcome has a key of the test, in lower case. Docker's own fields are capitalized.
    """
    for difference in differences:
        yield difference
        if difference.path.islower():
            return
