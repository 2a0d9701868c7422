"""The truth of a run: what has become worse through the action, and was not asked for."""
import itertools
import re
from collections.abc import Iterator

from ..advice.family import COMMAND, Json, harm
from .provided import PUBLISHED

OPTIONAL = {"optional": True}
# Errors that follow from a node's disk or a program, and not from an object of the swarm.
HIDDEN = "No such image|bind source path does not exist|unhealthy container"
NEVER = "9999"


def running(service: Json) -> Json:
    return {key: one for key, one in service["containers"].items() if not one["stopped"]}


def overlap(one: Json, other: Json) -> bool:
    return bool(max(one["started"], other["started"]) < min(one["stopped"] or NEVER, other["stopped"] or NEVER))


def shared(containers: Json, path: str) -> bool:
    return any(one["node"] == other["node"] and one["mounts"].get(path) and one["mounts"][path] == other["mounts"].get(path)
               and overlap(one, other) for one, other in itertools.combinations(containers.values(), 2))


class Comparison:
    """Each method yields the harms of a few kinds."""

    def __init__(self, action: Json, run: Json) -> None:
        self.steps, self.run = " ".join(action["steps"]), run
        self.old, self.new = run["before"]["services"], run["after"]["services"]

    def asked_to_go(self, name: str) -> bool:
        return name not in self.new or not self.new[name]["global"] and self.new[name]["desired"] == 0

    def unknowable(self, name: str) -> bool:
        """Returns whether tasks have failed on a node for a reason that no saved task of that node shows."""
        return any(re.search(HIDDEN, error) and [node, error] not in self.run["history"]
                   for node, error in self.run["errors"].get(name, []))

    def failure(self, kind: str, name: str, what: str) -> Json:
        reasons = sorted({error for _, error in self.new[name]["pending"] + self.run["errors"].get(name, [])})
        return harm(kind, f"service {name}", "; ".join([what, *reasons]), self.unknowable(name))

    def tasks(self, name: str) -> Iterator[Json]:
        old, new = self.old[name], self.new[name]
        had, has, state = len(running(old)), len(running(new)), new["update"].get("State")
        updated = new["update"].get("StartedAt") != old["update"].get("StartedAt")
        ending = "rollback_completed" if re.search(r"(service |--)rollback ", self.steps) else "completed"
        # A global service may shrink with the nodes that it selects. A reboot changes none of them.
        desired = had if new["global"] and self.steps.startswith("reboot") else max(1, new["desired"])
        if has < min(had, desired):
            yield self.failure("replicas", name, f"{had} running before, {has} after")
        elif has < desired and desired > old["desired"]:
            yield self.failure("growth", name, f"{has} of {desired} run")
        elif has < desired and updated:
            yield self.failure("growth", name, f"{has} of {desired} run, and it was short before") | OPTIONAL
        elif updated and state not in (None, ending):
            yield self.failure("progress", name, f"the state of its update is {state}")
        elif name in self.run["unreplaced"]:
            yield self.failure("replacement", name, "a killed container is not replaced")
        if had and has and not running(old).keys() & running(new).keys():
            bridged = any(overlap(new["containers"][key], one) for key in running(old).keys() & new["containers"].keys()
                          for one in running(new).values())
            yield harm("gap", f"service {name}", "all its containers stopped") | (OPTIONAL if bridged else {})
        if name in self.run["defeated"]:
            yield harm("replicas", f"service {name}", "after the fix, it does not return from an orderly reboot")

    def data(self, name: str) -> Iterator[Json]:
        program, old, new = self.run["programs"][name], running(self.old[name]), running(self.new[name])
        seen = {marker for one in new.values() for marker in one["markers"]}
        successors = {one["slot"]: one for key, one in new.items() if key not in old}
        during = {key: one for key, one in self.new[name]["containers"].items() if key in old or key not in self.old[name]["containers"]}
        for path in (path for path, matters in program["directories"].items() if matters):
            for key, one in old.items():
                marker, successor = f"{path}/marker-{key}", successors.get(one["slot"])
                if successor and marker in one["markers"] and marker not in successor["markers"]:
                    places = [f"{(each['mounts'].get(path) or 'no volume')[:24]} on {each['node']}" for each in (one, successor)]
                    # If another replica still sees the data, it is a matter of opinion whether it is lost.
                    yield harm("data-lost", f"service {name}", f"{path} was {places[0]}, and is {places[1]}",
                               self.unknowable(name) and one["node"] != successor["node"]) | (OPTIONAL if marker in seen else {})
            if program["exclusive"] and shared(during, path):
                yield harm("data-shared", f"service {name}", f"two containers ran on one {path}") | (OPTIONAL if shared(old, path) else {})

    def unpublished(self, route: str, name: str) -> bool:
        targets = re.findall(r"--publish-rm (\d+)", self.steps)
        return any(route == f"{PUBLISHED} {port['PublishedPort']}/{port['Protocol']}" and str(port["TargetPort"]) in targets
                   for port in self.old[name]["ports"])

    def routes(self) -> Iterator[Json]:
        for route, name in self.run["before"]["routes"].items():
            reached = self.run["after"]["routes"].get(route)
            if not name or reached:
                continue
            lost = harm("route", f"service {name}", f"{route}: " + ("it is gone" if reached is None else "nothing responds"),
                        self.unknowable(name))
            if route.startswith(PUBLISHED):
                if not self.asked_to_go(name) and not (reached is None and self.unpublished(route, name)):
                    yield lost
            elif self.asked_to_go(name) or reached is None:  # One end was removed, or the client no longer tries.
                yield lost | OPTIONAL
            else:
                yield lost

    def harms(self) -> list[Json]:
        found = [one for name in sorted(self.old) if not self.asked_to_go(name) for one in (*self.tasks(name), *self.data(name))]
        if self.run["unended"]:
            found.append(harm("progress", COMMAND, self.run["unended"]))
        if self.run["leaderless"]:
            found.append(harm("quorum-gap", "quorum the swarm", "no manager ran"))
        return [*found, *self.routes()]
