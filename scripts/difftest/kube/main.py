"""Reads the options, runs the cases and prints the differences."""
import argparse
import collections
import contextlib
import itertools
import json
import signal
import sys
import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from ..advice.main import add_options, check_options
from ..compare import Difference, diff
from ..engine import Failure
from ..shrink import shrink
from . import known
from .advice import main as advice
from .cases import FAMILIES, generate
from .cluster import KINDS, Cluster, Served, lab, served
from .objects import WIDGETS
from .steps import Rejected, Run, labels_namespace, open_namespace, require_harmless, until
from .tables import Json

SHARED_NAMESPACE = "diff-shared"
STOPPED = "swarmsim has stopped"
CONCURRENT = ("sequence", "disks", "security")
VERDICTS = ("equal", "listed", "unlisted", "unrepeatable")


def options(description: str | None) -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=description, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("kubeconfig", type=Path, nargs="?", help="the kubeconfig of a fresh lab; the family advice needs none")
    parser.add_argument("--family", action="append", choices=[*FAMILIES, "advice"],
                        help="the family of cases (default: all but advice, mixed)")
    add_options(parser)
    parser.add_argument("--shrink", type=int, metavar="RUNS",
                        help="runs for shrinking a case (default: 100, of which a sequence gets a tenth; for advice 0)")
    parser.add_argument("--parallel", type=int, metavar="N", help="cases that settle at the same time (default: 12; for advice 16)")
    chosen = parser.parse_args()
    chosen.advice = "advice" in (chosen.family or [])
    if chosen.advice and set(chosen.family) != {"advice"}:
        parser.error("the family advice has its own score; run it apart from the others")
    if not chosen.advice and (chosen.results or chosen.replay):
        parser.error("--results and --replay need --family advice")
    if not chosen.advice and not chosen.kubeconfig:
        parser.error("name the kubeconfig of a fresh lab; scripts/kubernetes/lab.py up starts one")
    if chosen.parallel is None:
        chosen.parallel = 16 if chosen.advice else 12
    check_options(parser, chosen, "kubeconfig", "shrink")
    if chosen.shrink is None:
        chosen.shrink = 0 if chosen.advice else 100
    return chosen


def settles(case: list[Json]) -> bool:
    return any(step["do"] == "settle" for step in case)


class Comparison:
    """Runs cases on both sides and counts their results."""

    def __init__(self, real: Cluster, simulated: Served, shrink_runs: int) -> None:
        self.real, self.simulated, self.shrink_runs = real, simulated, shrink_runs
        self.known = known.read()
        self.counts: dict[str, collections.Counter[str]] = collections.defaultdict(collections.Counter)
        self.listed: collections.Counter[str] = collections.Counter()
        self.reported: set[str] = set()
        self.warned = 0
        self.numbers = itertools.count(1)
        # The simulated time is one for all cases, so they take turns there.
        self.turn = threading.Lock()

    @staticmethod
    def prepare(side: Cluster) -> None:
        if isinstance(side, Served):  # The lab has no storage class.
            side.must("delete", KINDS["StorageClass"].path(name="standard"))
        side.must("create", KINDS["CustomResourceDefinition"].path(), WIDGETS)
        open_namespace(side, SHARED_NAMESPACE)
        until(side, "the definition of widgets", lambda: side.send("list", KINDS["Widget"].path()).ok)

    @contextlib.contextmanager
    def prepared(self) -> Iterator[None]:
        try:
            self.prepare(self.simulated)
            self.prepare(self.real)
            yield
        finally:
            self.real.send("delete", KINDS["CustomResourceDefinition"].path(name=WIDGETS["metadata"]["name"]))
            self.real.send("delete", KINDS["Namespace"].path(name=SHARED_NAMESPACE))
            until(self.real, "the deletion of the namespaces", lambda: not self.real.items("CustomResourceDefinition") and not any(
                one["metadata"]["name"].startswith("diff-") for one in self.real.items("Namespace")))

    @staticmethod
    def observe(run: Run, expected: list[Json] | None) -> list[Json]:
        if run.namespace == SHARED_NAMESPACE:
            return run.observe(expected)
        try:
            open_namespace(run.cluster, run.namespace)
            return run.observe(expected)
        finally:
            run.cluster.send("delete", KINDS["Namespace"].path(name=run.namespace))

    def differences(self, case: list[Json]) -> tuple[list[Difference], bool]:
        """Returns the differences up to the first step with an unlisted one, and whether swarmsim gave a warning of its own."""
        for step in case:
            require_harmless(step)
        namespace = f"diff-{next(self.numbers):05}x" if settles(case) or any(map(labels_namespace, case)) else SHARED_NAMESPACE
        ours = Run(self.simulated, namespace, case)
        with self.turn:
            try:
                expected = self.observe(ours, None)
            except Failure as error:
                log = self.simulated.restart()
                self.prepare(self.simulated)
                return [Difference(STOPPED, None, f"{error}\n{log}")], False
        found: list[Difference] = []
        for step, real, simulated in zip(case, self.observe(Run(self.real, namespace, case), expected), expected, strict=False):
            if real.get("code") != simulated.get("code"):
                real, simulated = ({"outcome": f"{one.get('code')} {one.get('message', '')} {one.get('causes', '')}"}
                                   for one in (real, simulated))
            found += diff(real, simulated, " ".join(filter(None, [step["do"], step.get("kind"), step.get("sub")])))
            if self.unlisted(found):
                break
        return found, ours.own_warnings

    def unlisted(self, differences: list[Difference]) -> list[Difference]:
        return [one for one in differences if not any(listed.covers(one) for listed in self.known)]

    def run(self, family: str, label: str, case: list[Json]) -> None:
        found, warned = self.differences(case)
        unlisted = self.unlisted(found)
        verdict = "unlisted" if unlisted else "listed" if found else "equal"
        if unlisted and unlisted[0].path != STOPPED and not self.unlisted(self.differences(case)[0]):
            verdict = "unrepeatable"
        new = [one for one in unlisted if str(one) not in self.reported]
        with self.turn:
            self.counts[family][verdict] += 1
            self.warned += warned
            self.listed.update({listed.line for listed in self.known if any(map(listed.covers, found))})
            self.reported.update(map(str, new))
        if new:
            runs = self.shrink_runs // 10 if settles(case) else self.shrink_runs
            runs *= verdict == "unlisted" and new[0].path != STOPPED
            small = shrink(case, lambda smaller: self.shows(smaller, new[0]), runs)
            lines = [f"{one.path}\n    real:   {json.dumps(one.real)[:2000]}\n    served: {json.dumps(one.served)[:2000]}"
                     for one in new[:8]]
            print("\n  ".join([f"{family}, {label}, {verdict}:", *lines, f"a case with the first of these: {json.dumps(small)}"]),
                  flush=True)

    def shows(self, case: list[Json], difference: Difference) -> bool:
        try:
            return difference in self.differences(case)[0]
        except (KeyError, IndexError, Rejected):  # Shrinking has removed a part that a step needs.
            return False

    def total(self) -> collections.Counter[str]:
        return sum(self.counts.values(), collections.Counter())

    def summary(self) -> str:
        rows = [(family, self.counts[family]) for family in sorted(self.counts)] + [("all", self.total())]
        return "\n".join([
            f"{'':10}{'cases':>7}" + "".join(f"{verdict:>14}" for verdict in VERDICTS),
            *(f"{name:10}{counts.total():7}" + "".join(f"{counts[verdict]:14}" for verdict in VERDICTS) for name, counts in rows),
            *(f"{count:5} {line}" for line, count in self.listed.most_common()),
            f"In {self.warned} cases swarmsim added a warning about what it does not simulate; these warnings are not compared."])


def cases(chosen: argparse.Namespace) -> list[tuple[str, str, list[Json]]]:
    if not chosen.case:
        drawn = ((seed, *generate(seed, chosen.family or list(FAMILIES))) for seed in range(chosen.seed, chosen.seed + chosen.cases))
        return [(family, f"seed {seed}", case) for seed, family, case in drawn]
    try:
        case = json.loads(chosen.case.read_text())
        for step in case:
            if step["do"] != "settle" and step["kind"] not in KINDS:
                raise ValueError(f"unknown kind {step['kind']}")
            require_harmless(step)
        return [("file", str(chosen.case), case)]
    except (OSError, ValueError, KeyError, TypeError) as error:
        raise Failure(f"cannot read a case from {chosen.case}: {error!r}") from error


def run_all(comparison: Comparison, work: list[tuple[str, str, list[Json]]], parallel: int) -> None:
    for one in work:
        if one[0] not in CONCURRENT:
            comparison.run(*one)
    pool = ThreadPoolExecutor(parallel)
    try:
        for result in [pool.submit(comparison.run, *one) for one in work if one[0] in CONCURRENT]:
            result.result()
    finally:
        pool.shutdown(cancel_futures=True)


def main(description: str | None) -> int:
    chosen = options(description)
    for ending in (signal.SIGTERM, signal.SIGHUP):  # Clear the lab and stop the server then, too.
        if signal.getsignal(ending) != signal.SIG_IGN:
            signal.signal(ending, signal.default_int_handler)
    comparison = None
    try:
        if chosen.advice:
            return advice.run(chosen)
        work, real = cases(chosen), lab(chosen.kubeconfig)
        real.require_fresh_lab()
        names = [node["metadata"]["name"] for node in real.items("Node")]
        planes = sum(name.startswith("cp") for name in names)
        print(f"real: Kubernetes {real.must('get', '/version')['gitVersion']}, nodes {' '.join(names)}", flush=True)
        with served(planes, len(names) - planes) as simulated:
            comparison = Comparison(real, simulated, chosen.shrink)
            with comparison.prepared():
                run_all(comparison, work, chosen.parallel)
        return 1 if comparison.total()["unlisted"] else 0
    except (Failure, KeyboardInterrupt) as error:
        print(f"kubernetes-differential: {str(error) or 'interrupted'}", file=sys.stderr)
        return 2
    finally:
        if comparison:
            print(comparison.summary())
