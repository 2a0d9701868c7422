"""Runs one case: builds and saves its swarm, does the action, and reads what came of it. Only a fix needs swarmsim."""
import re
import shlex

from ..advice.advisor import Advisor
from ..advice.family import Json, write_files
from ..draw import Draw
from ..engine import Failure
from . import cases, provided, rest
from .harm import Comparison, running
from .lab import Lab, fresh, until

# Whether a task is complete or has failed after a reboot depends on timing. So a reboot is repeated where that matters.
REBOOTS = 3
# Other rules have the weight 4. Nearly every service lacks a health check, and few have a restart condition to fix.
RULE_WEIGHTS = {"no-health-check": 1, "no-replacement": 30}


def of_seed(seed: int) -> Json:
    return of_case(cases.draw_case(seed))


def of_case(case: Json) -> Json:
    with fresh(case["nodes"]) as lab:
        trial = Trial(lab, case["programs"])
        write_files(lab.directory, case["files"])
        for step in case["setup"]:
            if (why := trial.perform([step])) and not lab.get("/services"):
                raise Failure(f"the setup fails: {why}")
        before, saved = provided.read(lab, case["programs"]), lab.save()
        if case["action"]["kind"] == "fix":
            case = case | {"action": fix(case, Advisor(lab.directory, saved))}
        action = case["action"] | {"steps": [resolved(step, before) for step in case["action"]["steps"]]}
        return {"case": case, "action": action, "runs": [trial.run(action, before, saved)], "saved": saved}


def fix(case: Json, advisor: Advisor) -> Json:
    if "finding" in case["action"]:
        return advisor.same_fix(case["action"])
    if "findings" not in (report := advisor.check()[1]):
        raise Failure(f"check fails: {report.get('verdict')}")
    if not (fixes := [one for one in advisor.fixes() if one["steps"] and all(re.fullmatch(cases.STEP, step) for step in one["steps"])]):
        return {"kind": "update", "steps": [f"docker service update --force {min(case['programs'])}"]}
    weights = [RULE_WEIGHTS.get(one["finding"].partition(":")[0], 4) for one in fixes]
    return {"kind": "fix"} | Draw(str(case["files"])).choices(fixes, weights)[0]


def resolved(step: str, reading: Json) -> str:
    def node(found: re.Match[str]) -> str:
        return str(max((one["node"] for one in running(reading["services"][found[1]]).values()), default="node1"))

    return re.sub(r"(?<= )@(\w+)$", node, step)


class Trial:
    def __init__(self, lab: Lab, programs: Json) -> None:
        self.lab, self.programs = lab, programs
        self.failures: dict[str, Json] = {}
        self.leaderless = False

    def wait(self) -> None:
        self.failures |= rest.wait(self.lab)

    def alive(self, name: str | None = None) -> list[Json]:
        return [one for one in provided.containers(self.lab) if one["State"]["Running"] and name in (None, one["service"])]

    def perform(self, steps: list[str]) -> str:
        """Does the steps, and waits until the swarm is at rest. Returns the error of one that fails, or ""."""
        for step in steps:
            cases.require_step(step)
            program, *words = shlex.split(step)
            if program == "reboot":
                self.reboot(words[0])
                continue
            if words[0] == "service" and words[1] != "rm":
                words.insert(2, "--detach")
            done = self.lab.docker(*words)
            if "update out of sequence" in done.stderr:
                raise Failure("the command has raced with the orchestrator; run the case again")
            self.wait()
            if done.returncode:
                return done.stderr.strip().rpartition("\n")[2]
        return ""

    def reboot(self, node: str) -> None:
        """Stops dockerd with SIGTERM and without a drain. The machine stays off until the others have dealt with its loss."""
        lab, machine = self.lab, self.lab.machines[node]
        fragile = {one["Spec"]["Name"] for one in lab.get("/services") if provided.service(one, [])["restart"] == "on-failure"}

        def exposed() -> list[str]:
            return sorted(one["service"] for one in self.alive() if one["node"] == node and one["service"] in fragile)

        def reported() -> bool:
            """Until the agent reports, the manager still has the states from before."""
            tasks = {task["ID"] for task in lab.get("/tasks") if task["Status"]["State"] == "running"}
            return tasks <= {one["Config"]["Labels"]["com.docker.swarm.task.id"] for one in self.alive()}

        first = exposed()
        for _ in range(REBOOTS):
            machine.stop(orderly=True)
            self.leaderless = not lab.managers()
            if not self.leaderless:
                self.wait()
            machine.start(lab.switch)
            until(f"the report of {node}", reported)
            self.wait()
            if not first or exposed() != first:
                break

    def run(self, action: Json, before: Json, saved: list[Json]) -> Json:
        history = [one for one in saved if "DesiredState" in one]
        earlier = {*self.failures, *rest.failed(history)}
        if {one["id"] for one in self.alive()} != {key for one in before["services"].values() for key in running(one)}:
            raise Failure("the swarm has changed while it was saved; run the case again")
        write_files(self.lab.directory, action.get("files", {}))
        self.leaderless = False
        run: Json = {"programs": self.programs, "before": before, "history": provided.errors(history),
                     "unended": self.perform(action["steps"]), "leaderless": self.leaderless,
                     "after": provided.read(self.lab, self.programs, before)}
        run["unreplaced"] = self.unreplaced(action, before["services"], run["after"]["services"])
        failures = [task for key, task in self.failures.items() if key not in earlier]
        run["errors"] = {name: provided.errors([task for task in failures if task["ServiceID"] == one["id"]])
                         for name, one in run["after"]["services"].items()}
        names = [step.split()[-1] for step in action["steps"] if action["kind"] == "fix" and "--restart-" in step]
        run["defeated"] = [name for name in names if not self.survives_reboot(name)]
        return {"harms": Comparison(action, run).harms()} | run

    def unreplaced(self, action: Json, before: Json, after: Json) -> list[str]:
        """Kills a container of each sound service whose next task may now be placed differently, and returns those that stay short."""
        counts = {}
        for name in sorted(before.keys() & after.keys()):
            old, new = before[name], after[name]
            sound = len(running(old)) == old["desired"] and old["update"].get("State", "completed").endswith("completed")
            affected = action["steps"][0].startswith("docker node") or old["placement"] != new["placement"]
            if sound and affected and new["restart"] != "none" and running(new) and running(new).keys() <= running(old).keys():
                key, one = min(running(new).items())
                self.lab.machines[one["node"]].post(f"/containers/{key}/kill")
                counts[name] = 1 if new["global"] else len(running(new))
        if counts:
            self.wait()
        return [name for name, count in counts.items() if len(self.alive(name)) < count]

    def survives_reboot(self, name: str) -> bool:
        if containers := self.alive(name):
            self.reboot(containers[0]["node"])
        return len(self.alive(name)) >= len(containers)
