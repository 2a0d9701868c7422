"""Reads the options, records the real side or reads its stored results, and prints the differences."""
import argparse
import collections
import json
import queue
import re
import signal
import subprocess
import sys
import tempfile
import threading
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from ..compare import Difference, Listed
from . import simulated
from .model import Operation, Sequence, machines
from .real import PORTS, Cluster
from .sequence import Recorder, planes_of


def options(description: str | None) -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=description, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--cases", type=int, default=100, metavar="N", help="the number of sequences (default: 100)")
    parser.add_argument("--seed", type=int, default=1, help="the first seed (default: 1)")
    parser.add_argument("--results", type=Path, metavar="DIR", help="stores the real side's results and the scenarios, and reuses results")
    parser.add_argument("--real-only", action="store_true", help="record the real side, and do not run swarmsim")
    parser.add_argument("--parallel", type=int, default=20, metavar="N", help="real clusters at the same time (default: 20)")
    parser.add_argument("--port", type=int, default=21000, help=f"the first port; each cluster takes {PORTS} (default: 21000)")
    chosen = parser.parse_args()
    if min(chosen.cases, chosen.parallel) < 1 or not 1024 <= chosen.port <= 65536 - PORTS * chosen.parallel:
        parser.error("--cases and --parallel must be at least 1, and the ports must be between 1024 and 65535")
    if chosen.real_only and not chosen.results:
        parser.error("--real-only needs --results")
    return chosen


def record_missing(files: dict[int, Path], parallel: int, first_port: int) -> None:
    ports: queue.SimpleQueue[int] = queue.SimpleQueue()
    for slot in range(parallel):
        ports.put(first_port + PORTS * slot)
    stopped = threading.Event()

    def record(seed: int) -> None:
        port = ports.get()
        try:
            # Not on tmpfs: each start of etcd reserves up to 128 MB for its log.
            with tempfile.TemporaryDirectory(prefix="etcd-differential-") as directory:
                cluster = Cluster(machines(planes_of(seed)), Path(directory), port)
                try:
                    files[seed].write_text(json.dumps(Recorder(seed, cluster).record(stopped), indent=1))
                finally:
                    cluster.close()
        finally:
            ports.put(port)

    with ThreadPoolExecutor(parallel) as pool:
        try:
            list(pool.map(record, [seed for seed, file in files.items() if not file.exists()]))
        finally:
            stopped.set()


def read_known() -> list[Listed]:
    text = re.sub(r"(?m)^#.*\n", "", Path(__file__).with_name("known.txt").read_text())
    blocks = [block.split("\n") for block in text.strip().split("\n\n") if block]
    return [Listed(reason, **dict(line.strip().split(": ", 1) for line in patterns)) for reason, *patterns in blocks]


def differences(real: Operation, ours: simulated.Outcome) -> list[Difference]:
    pairs: list[tuple[str, object, object]] = [("errors", real["errors"], ours.errors)]
    for name, state in real["states"].items():
        own = dict(ours.states[name])
        pairs += [(f"{name}.{key}", value, own[key]) for key, value in state.items()]
    return [Difference(f"{real['title']}: {path}", expected, found) for path, expected, found in pairs if expected != found]


def describe(operation: Operation) -> str:
    errors = "".join(f" [{error}]" for error in operation["errors"] if error)
    exits = "".join(f"\n        exit of {name}: {reason[:120]}" for name, reason in operation["exits"].items())
    states = ", ".join(f"{name} {'writes' if state['writes'] else 'serves'}" for name, state in operation["states"].items()
                       if state["serves"])
    return f"    {operation['title']}{errors} -> {states or 'no member serves'}{exits}"


def first_differences(sequence: Sequence, result: simulated.Result) -> tuple[int, list[Difference]]:
    """Returns the number of compared operations, and the differences of the last. After it, the two clusters have diverged."""
    for count, (operation, outcome) in enumerate(zip(sequence["operations"], result.outcomes, strict=False), 1):
        if found := differences(operation, outcome):
            return count, found
    if result.failures or len(result.outcomes) < len(sequence["operations"]):
        return len(result.outcomes) + 1, [Difference("failed checks", [], result.failures or ["the run has ended early"])]
    return len(result.outcomes), []


def compare(seed: int, file: Path, known: list[Listed]) -> tuple[str, str]:
    """Returns the verdict, and the report of an unlisted difference."""
    sequence: Sequence = json.loads(file.read_text())
    count, found = first_differences(sequence, simulated.run(seed, sequence, file.with_suffix(".yaml")))
    unlisted = [f"  {difference}" for difference in found if not any(entry.covers(difference) for entry in known)]
    if not unlisted:
        return "listed" if found else "equal", ""
    return "unlisted", "\n".join([f"seed {seed}, on the real etcd:", *map(describe, sequence["operations"][:count]), *unlisted, "", ""])


def run(chosen: argparse.Namespace, directory: Path) -> int:
    directory.mkdir(parents=True, exist_ok=True)
    files = {seed: directory / f"seed-{seed}.json" for seed in range(chosen.seed, chosen.seed + chosen.cases)}
    record_missing(files, chosen.parallel, chosen.port)
    if chosen.real_only:
        return 0
    known = read_known()
    counts: collections.Counter[str] = collections.Counter()
    with ThreadPoolExecutor(2) as pool:
        for verdict, report in pool.map(lambda seed: compare(seed, files[seed], known), files):
            counts[verdict] += 1
            print(report, end="", flush=True)
    print(f"{len(files)} sequences: {counts['equal']} equal, {counts['listed']} with a listed difference, "
          f"{counts['unlisted']} with an unlisted one")
    return 1 if counts["unlisted"] else 0


def main(description: str | None) -> int:
    chosen = options(description)
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        with tempfile.TemporaryDirectory(prefix="etcd-differential-") as directory:
            return run(chosen, chosen.results or Path(directory))
    except (OSError, ValueError, subprocess.SubprocessError, KeyboardInterrupt) as error:
        print(f"etcd-differential: {str(error) or 'interrupted'}", file=sys.stderr)
        return 2
