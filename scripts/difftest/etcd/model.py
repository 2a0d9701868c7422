"""Steps, states and recorded sequences, and the machines' names and URLs."""
import re
from typing import TypedDict

# A step of a scenario, without its time.
Step = dict[str, str]
# A pause in which elections end, and a member that cannot continue exits.
WAIT: Step = {}


class State(TypedDict):
    """What a client sees of one machine. A member that starts without a quorum runs, but does not serve."""
    serves: bool
    # Such as "cp1 started voter". Empty if the request fails, as on a learner.
    members: list[str]
    writes: bool


class Operation(TypedDict):
    """Steps, and what followed on the real side."""
    title: str
    steps: list[Step]
    # The error of each command in `steps`; empty for a success.
    errors: list[str]
    states: dict[str, State]
    # The last fatal line of each member that has exited by itself. It is printed, and not compared.
    exits: dict[str, str]
    # Transfers of leadership after the observation, which give both sides the same leaders. Their errors are not compared.
    transfers: list[Step]


class Sequence(TypedDict):
    planes: int
    operations: list[Operation]


def machines(planes: int) -> list[str]:
    return [f"cp{i + 1}" for i in range(planes)] + [f"n{i + 1}" for i in range(4 - planes)]


def peer_url(machine: str) -> str:
    """Has swarmsim's default address, as the URLs of the first members do: etcd derives IDs from the text of a URL."""
    return f"https://192.168.{99 if machine.startswith('cp') else 200}.{machine[-1]}:2380"


def initial_cluster(names: list[str]) -> str:
    return ",".join(f"{name}={peer_url(name)}" for name in names)


def member(machine: str, started: bool, learner: bool) -> str:
    return f"{machine} {'started' if started else 'unstarted'} {'learner' if learner else 'voter'}"


def is_command(step: Step) -> bool:
    return "etcdctl" in step or "etcdutl" in step


def error_of(exit_code: int, stderr: str) -> str:
    """Returns etcdctl's error without its log lines, and with no member ID."""
    if exit_code == 0:
        return ""
    found = re.findall(r"(?m)^Error: +(.*)", stderr)
    error = found[-1] if found else stderr.strip() or f"exit code {exit_code}"
    # Without a leader, the server's timeout of a promotion races with the client's.
    return re.sub(r"\b[0-9a-f]{14,16}\b", "ID", error).replace("etcdserver: no leader", "context deadline exceeded")
