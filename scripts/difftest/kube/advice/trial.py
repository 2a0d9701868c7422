"""Runs one case: builds and saves its cluster, does the action, reads what came of it, and asks swarmsim about the saved cluster."""
from collections import Counter
from typing import Any

from ...advice.advisor import Advisor
from ...advice.family import Family, pause, write_files
from ...advice.score import Scored, counted
from ...compare import diff
from ...draw import Draw
from ...engine import Failure
from ..tables import Json
from . import labs, provided, replacement, rest
from .actions import KINDS, Actions, kubectl, question, resolved
from .clusters import FINALIZER, RandomCluster
from .databases import Database
from .guard import OBJECTS, parse, require_contained
from .harm import FOREIGN_FINALIZER, Comparison
from .labs import Lab
from .sites import Site

# Runs of the action, each from the same saved state. A false alarm gets most, since one run with harm would justify it.
RUNS = {"missed harm": 2, "false alarm": 4}
# Two random actions in three are harmless. With an even seed such an action joins the setup, and another is drawn,
# up to this many in all. The lab alone decides that: swarmsim's answer has no part in it.
DRAWS = 2


def of_seed(family: Family, seed: int) -> Json:
    cluster = RandomCluster(f"cluster {seed}")
    data = Draw(f"database {seed}")
    database = Database(cluster) if data.chance(0.3) else None
    routes = Draw(f"site {seed}")
    site = Site(cluster, routes) if not database and routes.chance(0.25) else None
    setup: list[Any] = list(cluster.objects)
    with labs.fresh(cluster.workers) as lab:
        build(lab, setup)
        if Draw(f"history {seed}").chance(0.25):
            earlier = Actions(lab.api, setup, list).draw(f"earlier {seed}", ["change", "delete", "scale", "rollout", "lose"])["steps"]
            perform(lab, earlier)
            setup += earlier
        for left in reversed(range(1 if seed % 2 else DRAWS)):
            advisor = Advisor(lab.directory, lab.save())
            if site:
                action = site.change(routes)
            elif database and data.chance(0.6):
                action = {"kind": "change"} | kubectl(*database.change(data))
            else:
                action = Actions(lab.api, setup, advisor.fixes).draw(f"action {seed} {left}", list(KINDS))
            database = None  # Its changes fit only the objects as they were drawn.
            trial = Trial(lab, {"workers": cluster.workers, "setup": setup, "action": action})
            # After a control run, the lab no longer shows the action.
            if trial.run() or trial.control or site or not left:
                break
            setup += action["steps"]
            rest.wait(lab)
        return trial.finish(family, advisor)


def of_case(family: Family, case: Json) -> Json:
    require_contained(case)
    with labs.fresh(case["workers"]) as lab:
        build(lab, case["setup"])
        advisor = Advisor(lab.directory, lab.save())
        if "finding" in case["action"]:
            case = case | {"action": advisor.same_fix(case["action"])}
        trial = Trial(lab, case)
        trial.run()
        return trial.finish(family, advisor)


def build(lab: Lab, setup: list[Any]) -> None:
    for one in setup:
        if isinstance(one, dict):
            lab.create(one)
    rest.wait(lab)
    for one in setup:
        if isinstance(one, str):
            perform(lab, [one])


def perform(lab: Lab, steps: list[str]) -> str:
    """Does the steps, and waits until the lab is at rest. Returns why one did not end well, or ""."""
    why = ""
    for step in steps:
        parsed = parse(step)
        if parsed.verb == "crash":
            lab.crash(parsed.names[0])
            continue
        with lab.kubectl(resolved(lab.api, step)) as process:
            if not rest.wait(lab, lambda: process.poll() is not None):
                return why_waiting(lab, parsed.verb)
        if process.returncode:
            why = f"the {parsed.verb} fails: {lab.errors()}"
            break
        if parsed.verb == "drain" and step != steps[-1]:  # The disks must leave before the node does.
            rest.wait(lab)
    rest.wait(lab)
    return why


def why_waiting(lab: Lab, verb: str) -> str:
    if lab.errors().startswith("error"):
        return f"the {verb} does not end: {lab.errors()}"
    finalizers = {name for kind in (OBJECTS if verb == "delete" else ["Pod"]) for one in lab.api.items(kind) if provided.deleting(one)
                  for name in one["metadata"].get("finalizers", [])}
    if any(name.startswith(FINALIZER) for name in finalizers):
        return FOREIGN_FINALIZER
    return f"the {verb} does not end: it waits for {', '.join(sorted(finalizers)) or 'a pod'}"


class Trial:
    """The runs of one action. The lab must have just been saved."""

    def __init__(self, lab: Lab, case: Json) -> None:
        self.lab, self.case = lab, case
        self.action = case["action"] | {"steps": [resolved(lab.api, step) for step in case["action"]["steps"]]}
        self.before = provided.read(lab.mirror.objects())
        self.runs: list[Json] = []
        write_files(lab.directory, self.action.get("files", {}))
        self.control: dict[str, str] = {}

    def run(self) -> list[Json]:
        """Does the action, and returns the harms that count."""
        mirror = self.lab.mirror
        serving = provided.serving(mirror.objects())
        mirror.uninterrupted = set(serving)
        mirror.shared = set()
        mirror.time_routes()
        shared = provided.shared(mirror.objects())
        run = {"before": self.before, "unended": perform(self.lab, self.action["steps"]), "after": provided.read(mirror.objects()),
               "interrupted": sorted(serving - mirror.uninterrupted), "shared": sorted(mirror.shared - shared),
               "route-gaps": dict(mirror.route_gaps), "replacements": self.replacements()}
        comparison = Comparison(self.action, run)
        if untried := comparison.suspects().keys() - self.control.keys():
            self.go_back()
            without = self.replacements()
            self.control |= {name: without.get(name, "it had no ready pod") for name in sorted(untried)}
        self.runs.append({"harms": comparison.harms(self.control)} | run)
        return counted(self.action, self.runs[-1]["harms"])

    def replacements(self) -> dict[str, str]:
        nodes = {name for step in map(parse, self.action["steps"]) if step.kind == "Node" for name in step.names}
        results = replacement.attempt(self.lab, nodes, len(self.runs))
        rest.wait(self.lab, lambda: not provided.stale_services(self.lab.mirror.objects()))
        objects = self.lab.mirror.objects()
        return results | {provided.named(one): "" for one in objects["Service"]} \
            | dict.fromkeys(provided.stale_services(objects), "its endpoints still name the old pod")

    def go_back(self) -> None:
        def differences() -> list[str]:
            return [f"{one.path} was {one.real}, and is {one.served}"
                    for one in diff(self.before, provided.read(self.lab.mirror.objects()), "") if not one.path.endswith("why")]

        self.lab.restore()
        pause(rest.QUIET_SECONDS)
        if not rest.wait(self.lab, lambda: not differences()):
            raise Failure("the restored lab differs from the saved one: " + "; ".join(differences()))

    def finish(self, family: Family, advisor: Advisor) -> Json:
        """Asks about the saved cluster, repeats the run where chance could matter, and returns the case to store."""
        record = {"case": self.case, "action": self.action, "answer": advisor.answer(self.action, question), "runs": self.runs,
                  "control": self.control, "saved": advisor.saved}
        # The scheduler breaks ties at random, so a run that has changed where pods are is repeated whatever the answer was.
        moved = any(Counter(one["nodes"]) - Counter(self.before["workloads"].get(name, {}).get("nodes"))
                    for name, one in self.runs[0]["after"]["workloads"].items())
        while not (scored := Scored.of(family, record)).by_chance and len(self.runs) < RUNS.get(scored.verdict, 2 if moved else 1):
            self.go_back()
            self.run()
        return record
