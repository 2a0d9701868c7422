"""Deployments: import, plan, deploy for real, compare; then a second plan, which must be empty.

A case has several versions of one stack. The served swarm takes no part: its side is the plan.
"""
import collections
import json
import os
import re
import subprocess
import tempfile
from pathlib import Path

from .. import stackfile
from ..compare import Difference, Listed
from ..engine import Failure
from ..swarm import SWARMSIM

VERSIONS = 4
STACK_LABELS = re.compile(r'"com\.docker\.stack\.image": "[^"]*"')
LIVE = ("ready", "running", "complete")
FAILED = ("failed", "rejected")
NEWER_WORDS = "failed to create task for container: "

LISTED = [
    Listed("Of several errors in a stack file", "error.order"),
    Listed("A plan gives the errors of tasks in the words of 20.10", "reason.wording"),
]

counts = collections.Counter()
uncounted = []


def generate(draw):
    # A version with errors is followed by one without, as a revert with or without further edits.
    draw.wrong_chance = 0
    versions = [good := stackfile.first(draw)]
    while len(versions) < VERSIONS:
        if versions[-1] is good and draw.chance(0.4):
            draw.wrong_chance = 0.4
            versions.append(stackfile.changed(draw, good))
        else:
            draw.wrong_chance = 0
            versions.append(good := good if versions[-1] is not good and draw.chance(0.4) else stackfile.changed(draw, good))
    uncounted[:] = [{"versions": versions, "prune": draw.chance(0.5), "saved": draw.chance(0.3)}]
    return uncounted[0]


def differences(real, served, case):
    tally = counts if uncounted and uncounted.pop() is case else collections.Counter()  # Shrinking does not count.
    repository, tag = stackfile.SECOND_IMAGE.split(":")
    with tempfile.TemporaryDirectory() as scratch:
        try:
            for engine in real.engines:
                engine.post(f"/images/{real.image}/tag", repo=repository, tag=tag)
            real.manager.post("/networks/create", {"Name": "outside", "Driver": "overlay"})
            deployer = Deployer(real, Path(scratch), case)
            for number, stack in enumerate(real.resolve(case["versions"])):
                if found := list(deployer.compare(stack, tally, "first" if number == 0 else "later")):
                    return [Difference(one.path, *real.normalize([one.real, one.served])) for one in found]
            return []
        finally:
            real.clear()
            for engine in real.engines:
                engine.delete(f"/images/{stackfile.SECOND_IMAGE}")


def summary():
    return [f"  {counts['first'] + counts['later']:5} deployments, {counts['later']} of them after an earlier version",
            *(f"  {count:5} {what}" for what, count in sorted(counts.items()) if what not in ("first", "later"))]


class Deployer:
    """Plans and deploys the versions of one stack in a scratch directory."""

    def __init__(self, real, directory, case):
        self.real, self.directory, self.saved = real, directory, case.get("saved")
        self.command = ["stack", "deploy", "--detach", "--resolve-image", "never", "-c", "stack.yml", *["--prune"] * case.get("prune", False), "app"]
        for name, content in stackfile.FILES.items():
            (directory / name).write_text(content)
        self.imported()

    def swarmsim(self, *words, exit_codes=(0,)):
        done = subprocess.run([SWARMSIM, *words], cwd=self.directory, env=os.environ | stackfile.VARIABLES, capture_output=True, text=True)
        if done.returncode not in exit_codes:
            raise Failure(f"swarmsim {' '.join(words)} exits with {done.returncode}: {done.stderr}")
        return done.stdout

    def imported(self):
        source = ["-H", self.real.manager.address]
        if self.saved:  # What the commands in docs/reference/swarm-file.md print.
            get, source = self.real.manager.get, ["saved.json"]
            documents = [get("/info"), *map(get, ["/nodes", "/networks", "/secrets", "/configs", "/tasks"]),
                         [get(f"/services/{one['ID']}", insertDefaults=True) for one in get("/services")]]
            (self.directory / "saved.json").write_text("\n".join(map(json.dumps, documents)))
        self.swarmsim("import", *source, "-o", "real.swarm")

    def plan(self):
        return json.loads(self.swarmsim("plan", "--on", "real.swarm", "--with-values", "--format", "json", "--", *self.command, exit_codes=(0, 7, 8)))

    def deploy(self):
        """Returns the last line of docker's error; None if there is none."""
        done = self.real.manager.docker(*self.command, cwd=self.directory, env=stackfile.VARIABLES)
        return done.stderr.strip().splitlines()[-1] if done.returncode else None

    def compare_error(self, error, plan):
        planned = [one["error"].splitlines()[-1] for one in plan["errors"]]
        possible = self.real.normalize(planned + [None] * (sum(one["inRuns"] for one in plan["errors"]) < plan["runCount"]))
        if self.real.normalize(error) not in possible:
            # An error of the docker command itself comes before any service, so the command can be repeated.
            varies = error and not error.startswith("failed to") and any(self.deploy() in planned for _ in range(40))
            yield Difference("error.order" if varies else "error", error, possible)

    def compare(self, stack, tally, position):
        (self.directory / "stack.yml").write_text(stackfile.text(stack))
        plan = self.plan()
        before = State(self.real).inspected(self.real)
        error = self.deploy()
        after = State.settled(self.real, before).inspected(self.real)
        self.imported()
        tally.update([position, "plans that were exact" if plan["exact"] else "plans that gave a range"])

        if error and "failed to update secret" in error and "only updates to Labels" in error and "data of secret" in str(plan["assumptions"]):
            tally["rejected for a secret's new data, which the plan had named as its assumption"] += 1
            return
        yield from self.compare_error(error, plan)
        yield from compare_changes(self.real, before, after, plan)
        if error:
            tally["rejected by docker, so without a second plan"] += 1
            return
        again = self.plan()
        repeated = [change for change in again["changes"] if after.repeats(change)]
        tally["second plans with only a job or an unfinished update, which docker runs again" if repeated else "second plans that were empty"] += 1
        if again["error"]:
            yield Difference("second.error", None, again["error"])
        for change in again["changes"]:
            if change not in repeated:
                yield Difference("second.change", None, {key: change[key] for key in ("name", "operation", "settings")})


class State:
    """The objects and tasks of the real swarm at one time."""

    def __init__(self, real):
        get = real.manager.get
        self.objects = {("network", one["Name"]): {"Spec": one["Id"]} for one in get("/networks") if one["Scope"] == "swarm"}
        self.objects |= {(kind, one["Spec"]["Name"]): one for kind in ("secret", "config", "service") for one in get(f"/{kind}s")}
        self.all_tasks = get("/tasks")
        self.with_defaults = {}

    def inspected(self, real):
        """Adds the specs as docker service inspect shows them."""
        self.with_defaults = {key: real.manager.get(f"/services/{one['ID']}", insertDefaults=True)["Spec"]
                              for key, one in self.objects.items() if key[0] == "service"}
        return self

    @staticmethod
    def settled(real, before):
        """Returns the state once every service has finished, is stuck, or has shown a restart loop."""
        since, last = None, None

        def quiet():
            nonlocal since, last
            last = State(real)
            busy = any(last.is_busy(key, before) for key in last.objects if key[0] == "service")
            since = None if busy else since or real.seconds()
            return since and real.seconds() - since > 1.5

        real.wait(quiet, 120)
        return last

    def spec(self, key):
        return STACK_LABELS.sub("", json.dumps(self.objects[key]["Spec"], sort_keys=True)) if key in self.objects else None

    def update_state(self, key):
        return self.objects.get(key, {}).get("UpdateStatus", {}).get("State")

    def tasks(self, key, *states, desired=None):
        return [task for task in self.all_tasks if task["ServiceID"] == self.objects.get(key, {}).get("ID")
                and (not states or task["Status"]["State"] in states) and (not desired or task["DesiredState"] in desired)]

    def running(self, key):
        return {task["ID"] for task in self.tasks(key, "running", desired=LIVE)}

    def pending(self, key):
        return [task for task in self.tasks(key, "pending", desired=LIVE) if task["Status"].get("Err")]

    def failures(self, key, before):
        earlier = {task["ID"] for task in before.tasks(key, *FAILED)}
        return sorted((task for task in self.tasks(key, *FAILED) if task["ID"] not in earlier), key=lambda task: task["Status"]["Timestamp"])

    def loops(self, key, before):
        """Returns whether the tasks that should run have the spec of one that failed."""
        failed = [task["Spec"] for task in self.tasks(key, *FAILED)]
        return any(task["Spec"] in failed for task in self.tasks(key, desired=LIVE))

    def is_busy(self, key, before):
        if self.update_state(key) in ("updating", "rollback_started") and not self.pending(key):
            return True
        stopping = self.tasks(key, "preparing", "ready", "starting", "running", desired=("shutdown", "remove"))
        job = "JobStatus" in self.objects[key]
        starting = [task for task in self.tasks(key, desired=LIVE) if task not in self.pending(key)
                    and task["Status"]["State"] not in (*FAILED, "complete", *["running"] * (not job))]
        return bool(stopping or starting) and not self.loops(key, before)

    def ending(self, key, before):
        """Returns how the rollout has ended, in the words of a plan, and why."""
        failures, state = self.failures(key, before), self.update_state(key)
        reason = failures[-1]["Status"].get("Err", "") if failures else ""
        if self.pending(key):
            return "pending", self.pending(key)[0]["Status"]["Err"]
        if state in ("updating", "rollback_started"):
            return "unfinished", reason
        if failures and state in ("paused", "rollback_paused", "rollback_completed"):
            return "rolled-back" if state == "rollback_completed" else "paused", reason
        given_up = failures and failures[-1]["Spec"] == self.task_spec(key) and not self.tasks(key, "running", "complete", desired=LIVE)
        if self.loops(key, before) or given_up:
            return "failing", self.tasks(key, *FAILED)[-1]["Status"].get("Err", "") if not failures else reason
        return "converged", ""

    def task_spec(self, key):
        return {name: value for name, value in self.objects[key]["Spec"]["TaskTemplate"].items() if name != "Runtime"}

    def operation(self, key, before):
        """Returns what has happened to an object since, in the words of a plan; None for nothing."""
        if key not in before.objects or key not in self.objects:
            return "add" if key in self.objects else "remove"
        old, new = before.objects[key], self.objects[key]
        rolled_back = (self.update_state(key) or "").startswith("rollback") and old.get("UpdateStatus") != new["UpdateStatus"]
        if before.spec(key) != self.spec(key) or rolled_back:
            return "change"
        moved = before.running(key) != self.running(key) and not before.loops(key, before)
        return "reschedule" if moved or old.get("JobStatus") != new.get("JobStatus") else None

    def repeats(self, change):
        """Returns whether deploying the same file again has this effect in Docker too."""
        key = change["kind"], change["name"]
        state = self.update_state(key) or ""
        return state.startswith("rollback") or change["operation"] == "reschedule" and ("JobStatus" in self.objects[key] or state == "paused")


def compare_changes(real, before, after, plan):
    planned = {(change["kind"], change["name"]): change for change in plan["changes"]}
    for key in sorted({*before.objects, *after.objects, *planned}):
        change = planned.get(key, {})
        operation = after.operation(key, before) if key in before.objects | after.objects else None
        if operation is None and change.get("inRuns", 0) < plan["runCount"]:
            continue
        only_defaults = key in before.with_defaults and before.with_defaults[key] == after.with_defaults.get(key)
        if only_defaults and not change and before.running(key) == after.running(key) and "omitting a default" in str(plan["notes"]):
            continue  # The plan has said that saved output does not show this.
        if operation != change.get("operation"):
            yield Difference("operation", [*key, operation], {name: change.get(name) for name in ("operation", "settings", "inRuns")})
        elif key[0] == "service" and operation != "remove":
            yield from compare_tasks(real, key, before, after, change)


def compare_tasks(real, key, before, after, change):
    tasks, (ending, reason) = change["tasks"], after.ending(key, before)
    endings, ranges = tasks["endings"], tasks["range"]
    if "No such image" in reason and any("can be pulled" in text for text in change["assumptions"]):
        # The plan has named its assumption. For an update, it also says what happens otherwise.
        if not (tasks := change.get("tasksWithoutImage")):
            return
        endings, ranges = [tasks["ending"]], {name: [tasks[name]] * 2 for name in ranges}
    if ending not in endings:
        yield Difference("ending", [key[1], ending, reason], [endings, tasks["reason"]])
        return
    if ending == tasks["ending"] and not gives_reason(*real.normalize([reason, tasks["reason"]])):
        same = gives_reason(*real.normalize([reason.replace(NEWER_WORDS, ""), tasks["reason"]]))
        yield Difference("reason.wording" if same else "reason", [key[1], reason], tasks["reason"])
    # A task in a restart loop runs for a moment, or not, whenever one looks.
    seen = {} if before.loops(key, before) else {"stopped": len(before.running(key) - after.running(key))}
    seen |= {} if after.loops(key, before) else {"runningAfter": len(after.running(key)), "pending": len(after.pending(key))}
    for name, number in seen.items():
        if not ranges[name][0] <= number <= ranges[name][1]:
            yield Difference("tasks." + name.lower(), [key[1], ending, number], ranges[name])


def gives_reason(reason, planned):
    """Docker lists the filters that reject equally many nodes in any order, and a plan adds details."""
    return all(part in planned for part in re.split(r"[();]\s*", reason))
