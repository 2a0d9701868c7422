"""Waits until a swarm is at rest. Work in progress shows in the states of its objects, so a slow lab does not seem to be at rest."""
import time
from collections import Counter
from collections.abc import Iterator

from ..advice.family import Json, pause
from ..engine import Failure
from .lab import Lab

POLL_SECONDS = 0.8
QUIET_POLLS = 4
TIMEOUT_SECONDS = 300
# The scheduler avoids a node after five failures of a service there. After more, it has no better node.
ENDLESS_FAILURES = 7
ENDED = ("complete", "shutdown", "failed", "rejected", "orphaned")


def unplaceable(task: Json) -> bool:
    return task["Status"]["State"] == "pending" and "Err" in task["Status"]


def unfinished(nodes: list[Json], services: list[Json], tasks: list[Json], off: set[str]) -> Iterator[str]:
    for node in nodes:
        name, state = node["Description"]["Hostname"], node["Status"]["State"]
        if state != ("down" if name in off else "ready"):
            yield f"{name} is {state}"
    live = {node["ID"] for node in nodes if node["Status"]["State"] == "ready"}
    for task in tasks:
        state, desired = task["Status"]["State"], task["DesiredState"]
        abandoned = desired not in ("ready", "running") and task.get("NodeID") not in live
        if not (state in ENDED or state == desired == "running" or unplaceable(task) or abandoned):
            yield f"a task is {state}, and should be {desired}"
    blocked = {task["ServiceID"] for task in tasks if unplaceable(task) and task["DesiredState"] in ("ready", "running")}
    for service in services:
        if service.get("UpdateStatus", {}).get("State") in ("updating", "rollback_started") and service["ID"] not in blocked:
            yield f"{service['Spec']['Name']} is being updated"


def failed(tasks: list[Json]) -> dict[str, Json]:
    return {task["ID"]: task for task in tasks if task["Status"]["State"] in ("failed", "rejected")}


def wait(lab: Lab) -> dict[str, Json]:
    """Returns the failed tasks that it has seen, by id. The swarm keeps only the last few."""
    failures: dict[str, Json] = {}
    earlier: set[str] | None = None
    last, quiet, reasons = None, 0, ["it keeps changing"]
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while quiet < QUIET_POLLS:
        if time.monotonic() > deadline:
            raise Failure(f"the swarm is not at rest after {TIMEOUT_SECONDS} s: {'; '.join(reasons)}")
        pause(POLL_SECONDS)
        try:
            nodes, services, tasks = lab.get("/nodes"), lab.get("/services"), lab.get("/tasks")
        except Failure as error:  # An election.
            quiet, reasons = 0, [str(error)]
            continue
        failures |= failed(tasks)
        earlier = set(failures) if earlier is None else earlier
        counts = Counter((task["ServiceID"], task.get("NodeID")) for key, task in failures.items() if key not in earlier)
        endless = {service for (service, _), count in counts.items() if count >= ENDLESS_FAILURES}
        tasks = [task for task in tasks if task["ServiceID"] not in endless or task["Status"]["State"] == "running"]
        off = {name for name, machine in lab.machines.items() if not machine.running}
        reasons = list(unfinished(nodes, [one for one in services if one["ID"] not in endless], tasks, off))
        state = {(task["ID"], task["Status"]["State"], task["DesiredState"]) for task in tasks}
        last, quiet = state, quiet + 1 if state == last and not reasons else 0
    return failures
