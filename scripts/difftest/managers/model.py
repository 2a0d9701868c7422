"""What is stored of a sequence, and the classes of errors that are compared."""
import re
from typing import NamedTuple, TypedDict

FORMAT = "swarmsim swarm managers case 1"
MACHINES = [f"n{number}" for number in range(1, 6)]
# The first pattern that is found counts.
ERRORS = {
    "no quorum": "does not have a leader|[Dd]eadline ?[Ee]xceeded|lost leader|no elected cluster leader",
    "join goes on": "Timeout was reached",
    "no connection": "connection refused|no route to host|connection error|i/o timeout",
    "would lose quorum": "Removing this node leaves|could result in a loss of quorum|would result in a loss of quorum",
    "last manager": "last manager",
    "lost consensus": "has lost consensus",
    "is a manager": "participating as a manager",
    "demote first": "must be demoted",
    "not down": "is not down",
    "locked": "Swarm is encrypted",
    "wrong key": "invalid key",
    "wrong token": "valid join token is necessary",
    "not locked": "not locked",
    "in a swarm": "already part of a swarm",
    "in no swarm": "not part of a swarm",
    "no manager": "not a swarm manager",
    "no such node": "not found|No such node",
}

# What is compared after an operation. "result" is its exit code and class of error. A machine's name leads to its state. A key such as
# "nodes on n1 n2" leads to what these managers report.
Outcome = dict[str, str]


class Run(TypedDict):
    """One run on the real swarm. `errors` is what docker info said after each operation. It explains, and is not compared."""
    outcomes: list[Outcome]
    errors: list[dict[str, str]]


class Sequence(TypedDict):
    format: str
    docker: str
    managers: int
    operations: list[str]
    runs: list[Run]


class Reply(NamedTuple):
    code: int
    out: str
    err: str


HANGS = Reply(124, "", "hangs")


def result(reply: Reply) -> str:
    if not reply.code:
        return "0"
    known = (name for name, pattern in ERRORS.items() if re.search(pattern, reply.err))
    without_ids = re.sub(r"\b[0-9a-z]{25}\b|[\d.]{7,}(:\d+)?|/\S+/\S+", "_", reply.err.strip())
    return f"{reply.code} {next(known, without_ids[-120:])}"
