"""Reads the options, records the sequences that are not stored yet, and prints the differences."""
import argparse
import collections
import json
import shutil
import signal
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from ..advice.family import STOP
from ..engine import Failure
from ..swarm_advice.lab import PROGRAMS
from ..swarm_advice.main import terminate
from . import real, simulated, verdict
from .draw import Draw, managers_of
from .model import FORMAT, Run, Sequence

DESCRIPTION = """Runs the same joins, leaves, repairs and faults on a real swarm and on swarmsim, and compares.

It starts five daemons for each sequence, which needs root and takes five to ten minutes. A stored sequence needs neither.
scripts/difftest/README.md lists the operations.
Exit codes: 0 no difference, or only listed ones and timing; 1 another difference; 2 no verdict.
"""


def options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=DESCRIPTION, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--family", choices=["managers"], required=True)
    source = parser.add_mutually_exclusive_group()
    source.add_argument("--cases", type=int, default=8, metavar="N", help="draw this many sequences (default: %(default)s)")
    source.add_argument("--write", nargs="+", metavar="TEXT", help='run sequences such as "NAME: MANAGERS: crash n1; start n1"')
    source.add_argument("--replay", type=Path, nargs="+", metavar="PATH", help="compare stored sequences, or a directory of them")
    source.add_argument("--repeat", type=Path, nargs="+", metavar="FILE", help="add another real run to stored sequences, to reveal timing")
    parser.add_argument("--seed", type=int, default=1, help="of the first drawn sequence (default: %(default)s)")
    parser.add_argument("--results", type=Path, metavar="DIR", help="stores new sequences; one that is there does not run again")
    parser.add_argument("--record", action="store_true", help="run only the real swarm")
    parser.add_argument("--runs", type=int, default=5, metavar="N", help="seeds of swarmsim for each sequence (default: %(default)s)")
    parser.add_argument("--parallel", type=int, default=8, metavar="N", help="labs at the same time (default: %(default)s)")
    parser.add_argument("--logs", type=Path, metavar="DIR", help="stores all commands with their output, and the daemons' logs")
    chosen = parser.parse_args()
    if min(chosen.cases, chosen.runs, chosen.parallel) < 1:
        parser.error("--cases, --runs and --parallel must be at least 1")
    if chosen.record and (chosen.replay or not (chosen.results or chosen.repeat)):
        parser.error("--record needs --results or --repeat, and cannot go with --replay")
    if chosen.results and (chosen.replay or chosen.repeat):
        parser.error("--results is for new sequences; --replay and --repeat use the files that they name")
    return chosen


def read(file: Path) -> Sequence:
    try:
        sequence: Sequence = json.loads(file.read_text())
        if sequence["format"] == FORMAT:
            lengths = {len(part) for run in sequence["runs"] for part in (run["outcomes"], run["errors"])}
            results = all("result" in outcome for run in sequence["runs"] for outcome in run["outcomes"])
            count = len(sequence["operations"])
            if sequence["docker"] and sequence["managers"] and count and results and lengths == {count}:
                return sequence
            raise Failure(f"{file} is incomplete: it needs operations, and a real run with an outcome for each; record it again")
    except (ValueError, KeyError, TypeError):
        pass
    raise Failure(f"{file} is no sequence of the family managers")


def record(file: Path, sequence: Sequence, draw: Draw | None, logs: Path | None) -> None:
    """Adds a real run to the sequence, and stores it. With `draw`, the operations are drawn as it goes."""
    run = Run(outcomes=[], errors=[])
    with real.fresh(logs and logs / file.stem) as lab:
        if sequence["docker"] not in ("", lab.version()):
            raise Failure(f"{file} is of dockerd {sequence['docker']}; put that version first on the PATH")
        sequence["docker"] = lab.version()
        seen = lab.begin(sequence["managers"])
        for number in range(draw.length if draw else len(sequence["operations"])):
            if draw:
                sequence["operations"].append(draw.next(seen, lab.down, lab.backups))
            seen = lab.play(sequence["operations"][number])
            run["outcomes"].append(seen)
            run["errors"].append(dict(lab.errors))
    sequence["runs"].append(run)
    file.write_text(json.dumps(sequence, indent=1) + "\n")


def new_sequence(managers: int, operations: list[str]) -> Sequence:
    return Sequence(format=FORMAT, docker="", managers=managers, operations=operations, runs=[])


def planned(chosen: argparse.Namespace, directory: Path) -> dict[Path, tuple[Sequence, Draw | None]]:
    if chosen.repeat:
        return {file: (read(file), None) for file in chosen.repeat}
    if not chosen.write:
        return {directory / f"seed-{seed}.json": (new_sequence(managers_of(seed), []), Draw(seed))
                for seed in range(chosen.seed, chosen.seed + chosen.cases)}
    parts = [text.split(": ") for text in chosen.write]
    if any(len(three) != 3 or not three[0].replace("-", "").isalnum() or three[1] not in list("12345") for three in parts):
        raise Failure('--write takes a name, 1 to 5 managers, and operations, as in "lost-leader: 3: crash n1; start n1"')
    return {directory / f"{name}.json": (new_sequence(int(managers), text.split("; ")), None) for name, managers, text in parts}


def record_all(chosen: argparse.Namespace, directory: Path) -> tuple[list[Path], int]:
    """Returns the stored sequences, and the number of labs that have failed."""
    plan = planned(chosen, directory)
    missing = [file for file in plan if chosen.repeat or not file.exists()]
    if missing and (absent := [program for program in PROGRAMS if not shutil.which(program)]):
        raise Failure(f"the lab needs {', '.join(absent)} on the PATH")
    directory.mkdir(parents=True, exist_ok=True)

    def fails(file: Path) -> bool:
        try:
            record(file, *plan[file], chosen.logs)
            return False
        except Failure as error:
            print(f"{file.stem}: {error}", file=sys.stderr, flush=True)
            return True

    with ThreadPoolExecutor(chosen.parallel) as pool:
        try:
            failed = sum(pool.map(fails, missing))
        finally:
            STOP.set()
    return [file for file in plan if file.exists()], failed


def compare(files: list[Path], runs: int, logs: Path | None) -> int:
    counts: collections.Counter[str] = collections.Counter()
    sequences = {file: read(file) for file in files}
    with simulated.served() as port:
        for file, sequence in sequences.items():
            found = verdict.findings(port, sequence, runs, logs and logs / file.stem)
            counts[found[0].verdict] += 1
            counts["operations"] += found[0].agreeing
            for one in found:
                if one.verdict != verdict.EQUAL:
                    print(f"{file.stem}, {one.verdict} for seeds {one.seeds}, dockerd {sequence['docker']}, "
                          f"{sequence['managers']} managers: {'; '.join(sequence['operations'][:one.agreeing + 1])}{one.text}", flush=True)
    print(f"{len(files)} sequences, each with {runs} seeds: " + ", ".join(f"{counts[name]} {name}" for name in verdict.VERDICTS)
          + f"; {counts['operations']} operations agree")
    return 1 if counts[verdict.DIFFERENT] else 0


def run(chosen: argparse.Namespace, directory: Path) -> int:
    failed = 0
    if chosen.replay:
        files = [file for path in chosen.replay for file in (sorted(path.glob("*.json")) if path.is_dir() else [path])]
    else:
        files, failed = record_all(chosen, directory)
    if not files:
        raise Failure("there is no sequence to compare")
    code = 0 if chosen.record else compare(files, chosen.runs, chosen.logs)
    return code or (2 if failed else 0)


def main() -> int:
    chosen = options()
    signal.signal(signal.SIGTERM, terminate)
    try:
        with tempfile.TemporaryDirectory(prefix="differential-") as directory:
            return run(chosen, chosen.results or Path(directory))
    except (Failure, OSError, KeyboardInterrupt) as error:
        print(f"differential: {str(error) or 'interrupted'}", file=sys.stderr)
        return 2
