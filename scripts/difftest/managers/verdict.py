"""Plays a stored sequence on swarmsim, and judges the first difference. After it the two swarms have diverged."""
import contextlib
import itertools
import re
from dataclasses import dataclass, field
from pathlib import Path

from .model import MACHINES, Outcome, Sequence
from .operations import REST
from .simulated import Refused, Simulated

# From the best to the worst.
EQUAL, TIMING, LISTED, DIFFERENT = VERDICTS = ["equal", "timing", "listed", "different"]
FIRST_ADDRESS = "a node of Docker 20.10 joins the Raft group only through the address in its `swarm join`"
MOVED_AGENT = "A manager's agent always connects to its own manager. In Docker, it is faster than that manager"
STAYS_DOWN = "Docker 20.10 sometimes lists a restarted manager as down although it works"
FIXED_VERSION = 23
RESTARTS = ("start", "restart", "wipe", "backup", "restore", "move-state", "readdress")


@dataclass(frozen=True)
class Finding:
    """`agreeing` operations had the same outcome on both sides. `text` describes the next."""
    verdict: str
    agreeing: int
    text: str = ""
    seeds: list[int] = field(default_factory=list, compare=False)


def first_managers(operations: list[str]) -> dict[str, str]:
    """Returns the machine through which each machine has joined, unless its daemon has restarted since."""
    through = dict.fromkeys(MACHINES[1:], MACHINES[0])
    for words in map(str.split, operations):
        if words[0] == "join":
            through[words[1]] = words[3]
        elif words[0] in RESTARTS:
            through.pop(words[1], None)
    return through


def listed(sequence: Sequence, number: int, ours: Outcome) -> str:
    """Returns the line of docs/reference/differences.md that explains a difference; empty if there is none."""
    run, done = sequence["runs"][0], sequence["operations"][:number + 1]
    real, through = run["outcomes"][number], first_managers(done)
    if int(sequence["docker"].partition(".")[0]) < FIXED_VERSION:
        for machine, error in run["errors"][number].items():
            if "can't initialize raft node" in error and machine in through and not real[through[machine]].endswith("writes"):
                return FIRST_ADDRESS
    for moved in (operation.split()[1] for operation in done if operation.startswith("readdress")):
        if (real.get(moved), ours.get(moved)) == ("active manager, no write", "pending manager, no write"):
            return MOVED_AGENT
    return STAYS_DOWN if stays_down(done, real, ours) else ""


def stays_down(done: list[str], real: Outcome, ours: Outcome) -> bool:
    """Returns whether a manager that has just restarted takes writes, but is down in Docker's list, and nothing else differs."""
    since_rest = [done[-1], *itertools.takewhile(lambda operation: " +" in operation, reversed(done[:-1]))]
    for machine in (words[1] for words in map(str.split, since_rest) if words[0] in RESTARTS):
        as_ready = {key: re.sub(rf"({machine}\.\d+) Down Reachable", r"\1 Ready Reachable", text) for key, text in real.items()}
        # A node that is down loses its task of the global service.
        as_ready["agents"] = " ".join(sorted({*real.get("agents", "").split(), machine}))
        if real.get(machine) == "active manager, writes" and as_ready == ours and as_ready | {"agents": real["agents"]} != real:
            return True
    return False


def describe(real: Outcome, ours: Outcome) -> str:
    keys = [key for key in real | ours if real.get(key) != ours.get(key)]
    return "".join(f"\n    {key}: Docker [{real.get(key, '')}], swarmsim [{ours.get(key, '')}]" for key in keys)


def first_difference(swarm: Simulated, sequence: Sequence) -> Finding:
    swarm.begin(sequence["managers"])
    runs = sequence["runs"]
    for number, operation in enumerate(sequence["operations"]):
        real = runs[0]["outcomes"][number]
        try:
            ours = swarm.play(operation)
            # The real swarm may have rested longer, since its commands take time.
            if ours != real and len(ours) > 1:
                ours = {"result": ours["result"]} | swarm.rest(REST)
        except Refused as error:
            return Finding(DIFFERENT, number, f"\n    swarmsim fails: {error}")
        # Timing excuses only the facts in which the real runs differ.
        certain = {key: text for key, text in real.items() if all(run["outcomes"][number].get(key) == text for run in runs)}
        if any(run["outcomes"][number] != real for run in runs) and certain.items() <= ours.items():
            return Finding(TIMING, number, "\n    two runs of Docker differ here")
        if ours != real:
            reason = listed(sequence, number, ours)
            return Finding(LISTED, number, f"\n    {reason}") if reason else Finding(DIFFERENT, number, describe(real, ours))
    return Finding(EQUAL, len(sequence["operations"]))


def findings(port: int, sequence: Sequence, seeds: int, logs: Path | None = None) -> list[Finding]:
    """Returns each distinct finding with the seeds of swarmsim that have it, the worst first."""
    found: list[Finding] = []
    for seed in range(1, seeds + 1):
        with contextlib.closing(Simulated(port, seed)) as swarm:
            finding = first_difference(swarm, sequence)
        if finding not in found:
            found.append(finding)
        found[found.index(finding)].seeds.append(seed)
        if logs:
            logs.mkdir(parents=True, exist_ok=True)
            (logs / f"swarmsim-{seed}").write_text("\n".join(swarm.log))
    return sorted(found, key=lambda one: (-VERDICTS.index(one.verdict), one.agreeing))
