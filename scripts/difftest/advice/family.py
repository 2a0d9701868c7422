"""What an orchestrator supplies to the test, and what its concurrent cases share."""
import os
import threading
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from ..compare import Listed
from ..engine import Failure

Json = dict[str, Any]
# Held while a lab starts or swarmsim runs. More of these at a time would starve the other labs, which would then seem to be at rest.
PROCESSORS = threading.Semaphore((os.cpu_count() or 1) + 1)
# With these, Go's programs take less processor time and more memory.
THRIFTY = {"GOMAXPROCS": "1", "GOGC": "300"}
STOP = threading.Event()
# The subject of the harm that a command fails or does not end.
COMMAND = "the command"


def pause(seconds: float) -> None:
    if STOP.wait(seconds):
        raise Failure("interrupted")


def harm(kind: str, subject: str, why: str, scripted: bool = False) -> Json:
    """Returns a real harm. It is `scripted` if the lab has decided it in a way that no advice can know.

    A family may add `optional`, if an answer is right with or without it, and `through`: other subjects by which an answer may name it.
    """
    return {"kind": kind, "subject": subject, "why": why, "scripted": scripted}


@dataclass(frozen=True)
class Family:
    format: str  # Of its stored cases.
    programs: tuple[str, ...]  # Those that its lab needs.
    false_alarms: int  # Allowed in 100 cases.
    undecided: int
    repeats: bool  # Whether its lab can repeat an action from the saved state.
    of_seed: Callable[[int], Json]  # These two run a case on a lab, and return what is stored.
    of_case: Callable[[Json], Json]
    require_valid: Callable[[Json], None]  # Rejects a case from a file.
    question: Callable[[Json], list[str]]  # swarmsim's arguments for an action, after the cluster.
    harms: Callable[[Json], list[Json]]  # The real harms of one run.
    scripted: Callable[[Json], bool] = lambda action: False  # Whether an action may be harmless only because of a stand-in.
    known: Sequence[Listed] = ()


def write_files(directory: Path, files: dict[str, str]) -> None:
    for name, content in files.items():
        if Path(name).name != name:
            raise Failure(f"a file of a case has a name without a directory; correct {name}")
        (directory / name).write_text(content)
