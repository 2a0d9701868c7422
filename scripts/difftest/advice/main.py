"""Runs the cases of a family side by side, stores and prints each as it ends, and then prints the score."""
import argparse
import functools
import shutil
import tempfile
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor, as_completed
from pathlib import Path
from typing import Any

from ..engine import Failure
from ..shrink import shrink
from ..swarm import ROOT
from . import score, store
from .advisor import Advisor, swarmsim
from .family import STOP, Family, Json, pause
from .score import Scored

Work = dict[Path, Callable[[], Json]]


def add_options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--seed", type=int, default=1, help="the seed of the first case; the next has the next (default: 1)")
    parser.add_argument("--cases", type=int, default=100, help="how many (default: %(default)s)")
    parser.add_argument("--case", type=Path, metavar="FILE", help="run this printed or stored case instead")
    group = parser.add_argument_group("only for --family advice")
    group.add_argument("--results", type=Path, metavar="DIR",
                       help="store each case here, and skip the seeds that are stored already (default: a new directory in target/)")
    group.add_argument("--replay", type=Path, nargs="+", metavar="PATH",
                       help="ask swarmsim again about these stored cases, or directories of them, without a lab")


def check_options(parser: argparse.ArgumentParser, chosen: argparse.Namespace, *for_labs: str) -> None:
    for name in (*for_labs, "case", "results", "seed", "cases") if chosen.replay else ():
        if getattr(chosen, name) != parser.get_default(name):
            parser.error(f"--replay only reads stored cases; leave out {'the ' if name == 'kubeconfig' else '--'}{name}")
    if chosen.cases < 1 or chosen.parallel < 1:
        parser.error("--cases and --parallel must be at least 1")


def replayed(family: Family, file: Path) -> Json:
    record = store.read(family, file)
    with tempfile.TemporaryDirectory(prefix="swarmsim-") as directory:
        return record | {"answer": Advisor(Path(directory), record["saved"]).answer(record["action"], family.question)}


def stored(family: Family, file: Path, play: Callable[[], Json], ask: bool) -> Json:
    if not file.exists():
        store.write(family, file, play())
    if ask and "answer" not in store.read(family, file):
        store.write(family, file, replayed(family, file))
    return store.read(family, file)


def shrunk(family: Family, file: Path, small: Path, max_runs: int) -> Json:
    """Removes parts of the setup while the answer stays wrong in the same way."""
    record = store.read(family, file)
    store.write(family, small, record)

    def still_wrong(setup: list[Any]) -> bool:
        pause(0)
        try:
            smaller = family.of_case(record["case"] | {"setup": setup})
        except (Failure, KeyError):  # Shrinking has removed a part that an object needs.
            return False
        # Without its object a command fails, which is another matter.
        same = Scored.of(family, smaller).signature == Scored.of(family, record).signature \
            and smaller["runs"][0]["unended"].partition(":")[0] == record["runs"][0]["unended"].partition(":")[0]
        if same:
            store.write(family, small, smaller)
        return same

    setup = shrink(record["case"]["setup"], still_wrong, max_runs)
    print(f"{small} has {len(setup)} of the {len(record['case']['setup'])} objects and steps of {file.name}", flush=True)
    return store.read(family, small)


def replays(family: Family, paths: list[Path]) -> Work:
    work: Work = {}
    for path in paths:
        if not (files := sorted(path.glob("*.json")) if path.is_dir() else [path]):
            raise Failure(f"{path} has no stored case; name a directory that --results has filled")
        work |= {file: functools.partial(replayed, family, file) for file in files}
    return work


def trials(family: Family, chosen: argparse.Namespace, ask: bool = True) -> Work:
    plays: dict[str, Callable[[], Json]] = {
        f"seed-{seed}": functools.partial(family.of_seed, seed) for seed in range(chosen.seed, chosen.seed + chosen.cases)}
    if chosen.case:
        plays = {chosen.case.stem: functools.partial(family.of_case, store.read_case(family, chosen.case))}
    if missing := [program for program in family.programs if not shutil.which(program)]:
        raise Failure(f"a lab needs {', '.join(missing)} on the PATH; without them, only --replay works")
    directory = chosen.results or ROOT / "target"
    directory.mkdir(parents=True, exist_ok=True)
    directory = chosen.results or Path(tempfile.mkdtemp(prefix="advice-", dir=directory))
    files = {directory / f"{name}.json": play for name, play in plays.items()}
    print(f"To continue this run after a stop, repeat it with --results {directory}")
    if earlier := sum(file.exists() for file in files):
        print(f"Stored already, and counted with the answers of that time: {earlier} of {len(files)} cases. --replay asks again.")
    return {file: functools.partial(stored, family, file, play, ask) for file, play in files.items()}


def run_all(work: Work, parallel: int, describe: Callable[[Path, Json], str]) -> None:
    with ThreadPoolExecutor(parallel) as pool:
        try:
            futures = {pool.submit(play): file for file, play in work.items()}
            for future in as_completed(futures):
                file = futures[future]
                try:
                    print(describe(file, future.result()), flush=True)
                except Failure as error:
                    print(f"{file.stem}, no outcome: {error}", flush=True)
        except BaseException:
            STOP.set()
            pool.shutdown(cancel_futures=True)
            raise


def shrinkings(family: Family, results: dict[Path, Scored], max_runs: int) -> Work:
    """Takes one case for each way of being wrong."""
    work: Work = {}
    for file in {one.signature: file for file, one in sorted(results.items(), reverse=True)
                 if one.verdict != "right" and not one.listed}.values():
        small = file.parent / "shrunk" / file.name
        small.parent.mkdir(exist_ok=True)
        work[small] = functools.partial(shrunk, family, file, small, max_runs)
    return work


def record_all(family: Family, chosen: argparse.Namespace) -> int:
    """Prints nothing about the cases, so that they stay unseen until they are scored."""
    work = trials(family, chosen, ask=False)
    run_all(work, chosen.parallel, lambda file, record: f"{file.stem}, recorded")
    return 0 if all(file.exists() for file in work) else 2


def run(family: Family, chosen: argparse.Namespace, shrink_runs: int = 0) -> int:
    results: dict[Path, Scored] = {}

    def count(file: Path, record: Json) -> str:
        results[file] = Scored.of(family, record)
        return results[file].describe(file.stem)

    try:
        work = replays(family, chosen.replay) if chosen.replay else trials(family, chosen)
        code, version = swarmsim("--version")  # This also builds it.
        if code:
            raise Failure(f"swarmsim does not start: {version.strip()}")
        print(version.strip(), flush=True)
        run_all(work, chosen.parallel, count)
        if shrink_runs:
            run_all(shrinkings(family, results, shrink_runs), chosen.parallel,
                    lambda file, record: Scored.of(family, record).describe(file.stem))
    except OSError as error:
        raise Failure(str(error)) from error
    finally:
        if results:
            print(score.summary(family, list(results.values())))
    if len(results) < len(work):
        print(f"The score lacks {len(work) - len(results)} of {len(work)} cases, which have no outcome.")
    if score.excess(family, list(results.values())):
        return 1
    return 0 if len(results) == len(work) and not all(one.scripted for one in results.values()) else 2
