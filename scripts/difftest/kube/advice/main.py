"""Runs the cases of the family side by side, stores and prints each as it ends, and then prints the score."""
import argparse
import functools
import shutil
import tempfile
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor, as_completed
from pathlib import Path
from typing import Any

from ...engine import Failure
from ...shrink import shrink
from .. import known
from ..cluster import SCRIPTS, lab
from ..tables import Json
from . import labs, score, store, trial
from .advisor import Advisor, swarmsim
from .score import Scored

Work = dict[Path, Callable[[], Json]]


def replayed(file: Path) -> Json:
    record = store.read(file)
    with tempfile.TemporaryDirectory(prefix="swarmsim-") as directory:
        return record | {"answer": Advisor(Path(directory), record["saved"]).answer(record["action"])}


def stored(file: Path, play: Callable[[], Json]) -> Json:
    if not file.exists():
        store.write(file, play())
    return store.read(file)


def shrunk(file: Path, small: Path, max_runs: int) -> Json:
    """Removes parts of the setup while the answer stays wrong in the same way."""
    record = store.read(file)
    store.write(small, record)

    def still_wrong(setup: list[Any]) -> bool:
        labs.pause(0)
        try:
            smaller = trial.of_case(record["case"] | {"setup": setup})
        except (Failure, KeyError):  # Shrinking has removed a part that an object needs.
            return False
        # Without its object a command fails, which is another matter.
        same = Scored.of(smaller).signature == Scored.of(record).signature \
            and smaller["runs"][0]["unended"].partition(":")[0] == record["runs"][0]["unended"].partition(":")[0]
        if same:
            store.write(small, smaller)
        return same

    setup = shrink(record["case"]["setup"], still_wrong, max_runs)
    print(f"{small} has {len(setup)} of the {len(record['case']['setup'])} objects and steps of {file.name}", flush=True)
    return store.read(small)


def replays(paths: list[Path]) -> Work:
    work: Work = {}
    for path in paths:
        if not (files := sorted(path.glob("*.json")) if path.is_dir() else [path]):
            raise Failure(f"{path} has no stored case; name a directory that --results has filled")
        work |= {file: functools.partial(replayed, file) for file in files}
    return work


def trials(chosen: argparse.Namespace) -> Work:
    plays: dict[str, Callable[[], Json]] = {
        f"seed-{seed}": functools.partial(trial.of_seed, seed) for seed in range(chosen.seed, chosen.seed + chosen.cases)}
    if chosen.case:
        plays = {chosen.case.stem: functools.partial(trial.of_case, store.read_case(chosen.case))}
    if chosen.kubeconfig:
        lab(chosen.kubeconfig).require_fresh_lab()
        print(f"The lab of {chosen.kubeconfig} stays as it is: each case of this family starts its own.")
    if missing := [program for program in labs.PROGRAMS if not shutil.which(program)]:
        raise Failure(f"a lab needs {', '.join(missing)} on the PATH; without them, only --replay works")
    directory = chosen.results or SCRIPTS.parents[1] / "target"
    directory.mkdir(parents=True, exist_ok=True)
    directory = chosen.results or Path(tempfile.mkdtemp(prefix="advice-", dir=directory))
    files = {directory / f"{name}.json": play for name, play in plays.items()}
    print(f"To continue this run after a stop, repeat it with --results {directory}")
    if earlier := sum(file.exists() for file in files):
        print(f"Stored already, and counted with the answers of that time: {earlier} of {len(files)} cases. --replay asks again.")
    return {file: functools.partial(stored, file, play) for file, play in files.items()}


def run_all(work: Work, parallel: int, results: dict[Path, Scored]) -> None:
    listed = known.read()
    with ThreadPoolExecutor(parallel) as pool:
        try:
            futures = {pool.submit(lambda play: Scored.of(play()), play): file for file, play in work.items()}
            for future in as_completed(futures):
                file = futures[future]
                try:
                    results[file] = future.result()
                    print(results[file].describe(file.stem, listed), flush=True)
                except Failure as error:
                    print(f"{file.stem}, no outcome: {error}", flush=True)
        except BaseException:
            labs.STOP.set()
            pool.shutdown(cancel_futures=True)
            raise


def shrinkings(results: dict[Path, Scored], max_runs: int) -> Work:
    """Takes one case for each way of being wrong."""
    work: Work = {}
    for file in {one.signature: file for file, one in sorted(results.items(), reverse=True)
                 if one.verdict != "right" and not one.listed(known.read())}.values():
        small = file.parent / "shrunk" / file.name
        small.parent.mkdir(exist_ok=True)
        work[small] = functools.partial(shrunk, file, small, max_runs)
    return work


def run(chosen: argparse.Namespace) -> int:
    results: dict[Path, Scored] = {}
    try:
        work = replays(chosen.replay) if chosen.replay else trials(chosen)
        code, version = swarmsim("--version")  # This also builds it.
        if code:
            raise Failure(f"swarmsim does not start: {version.strip()}")
        print(version.strip(), flush=True)
        run_all(work, chosen.parallel, results)
        if chosen.shrink:
            run_all(shrinkings(results, chosen.shrink), chosen.parallel, {})
    except OSError as error:
        raise Failure(str(error)) from error
    finally:
        if results:
            print(score.summary(list(results.values()), known.read()))
    if len(results) < len(work):
        print(f"The score lacks {len(work) - len(results)} of {len(work)} cases, which have no outcome.")
    if score.excess(list(results.values()), known.read()):
        return 1
    return 0 if len(results) == len(work) and not all(one.scripted for one in results.values()) else 2
