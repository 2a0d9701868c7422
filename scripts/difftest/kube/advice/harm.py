"""The truth of a run: what has become worse through the action, and was not asked for."""
import re
from collections.abc import Iterator

from ...advice.family import COMMAND, harm
from ..tables import Json
from .guard import parse
from .provided import KUBELET, SOME_WRONG, WRONG_PORT, subject

FOREIGN_FINALIZER = "it waits for a finalizer whose controller the lab lacks"
# The scripted kubelet starts a pod in 1 s and the simulated one in about 3 s, so an answer may name a shorter gap or not.
CLEAR_GAP_SECONDS = 4
# Fields that a real kubelet or program would act on.
OF_THE_KUBELET = r'Probe|[/"](image|command|env|envFrom|volumeMounts|securityContext|configMap|containerPort)\b|containers/\d/ports'


def concerns_kubelet(action: Json) -> bool:
    return any(parse(step).kind in ("ConfigMap", "Secret") or re.search(OF_THE_KUBELET, step) for step in action["steps"])


def for_score(run: Json) -> list[Json]:
    """Returns the stored harms of a run, with the other subjects by which an answer may name them."""
    before = run["before"]

    def through(one: Json) -> list[str]:
        name = one["subject"]
        if name in before["data"]:
            return [name, before["data"][name]["claim"]]
        if name in before["routes"]:  # An ingress fails with its service, and both with their workload.
            behind = before["routes"][name]["workloads"]
            return [*behind, *(other["subject"] for other in run["harms"] if other["kind"] == "route" and name.startswith("Ingress ")
                               and set(behind) & set(before["routes"][other["subject"]]["workloads"]))]
        return [pod["claim"] for pod in before["workloads"][name]["storage"].values()] if one["kind"] == "data-lost" else []

    return [one | {"subject": COMMAND if one["subject"] == "kubectl" else one["subject"],
                   "through": [name.replace("PersistentVolumeClaim", "claim").replace("PersistentVolume", "volume")
                               for name in through(one)]} for one in run["harms"]]


class Comparison:
    """Each method yields the harms of one kind or two."""

    def __init__(self, action: Json, run: Json) -> None:
        self.action, self.run, self.before, self.after = action, run, run["before"], run["after"]
        self.deleted = {subject(step.kind, step.namespace, name) for step in map(parse, action["steps"]) if step.verb == "delete"
                        for name in step.names}

    def asked_to_go(self, name: str) -> bool:
        if name in self.deleted or "Namespace " + re.split("[ /]", name)[1] in self.deleted:
            return True
        if self.before["workloads"].get(name, {}).get("deleting"):  # An earlier step has asked, and a finalizer holds it up.
            return True
        if name.startswith("DaemonSet "):  # It goes with its nodes.
            nodes = self.before["workloads"][name]["nodes"]
            return bool(nodes) and not set(nodes) & set(self.after["nodes"])
        return bool(self.after["workloads"].get(name, {}).get("desired") == 0)

    def workloads(self) -> Iterator[Json]:
        for name, old in self.before["workloads"].items():
            new = self.after["workloads"].get(name)
            if self.asked_to_go(name):
                continue
            if not new or not new["desired"] and not new["ready"]:
                if old["ready"]:
                    yield harm("replicas", name, "its pods are gone")
            elif new["ready"] < min(old["ready"], new["desired"]):
                yield harm("replicas", name, f"{old['ready']} ready before, {new['ready']} after: {new['why']}", KUBELET in new["why"])
            elif not new["complete"] and (old["complete"] or new["template"] != old["template"] or new["desired"] > old["desired"]):
                yield harm("progress", name, f"its rollout does not end: {new['why']}", KUBELET in new["why"])
            elif name in self.run["interrupted"]:
                yield harm("gap", name, "it had no ready pod for a while")

    def routes(self) -> Iterator[Json]:
        scripted = {one["subject"] for one in self.workloads() if one["scripted"]}
        for name, old in self.before["routes"].items():
            if self.asked_to_go(name) or all(map(self.asked_to_go, old["workloads"])):
                continue
            dead = self.after["routes"].get(name, {"dead": ["it is gone"]})["dead"]
            if len(dead) > len(old["dead"]):
                yield harm("route", name, dead[0],
                           set(old["workloads"]) <= scripted or dead[0] in (WRONG_PORT, SOME_WRONG) and concerns_kubelet(self.action))

    def route_gaps(self) -> Iterator[Json]:
        """The gap of a workload stands for those of its services, unless these last longer, which is not measured."""
        for name, seconds in self.run.get("route-gaps", {}).items():
            explained = set(self.before["routes"][name]["workloads"]) & set(self.run["interrupted"])
            yield harm("route-gap", name, f"requests failed for {seconds} s") \
                | ({"optional": True} if explained or seconds < CLEAR_GAP_SECONDS else {})

    def data(self) -> Iterator[Json]:
        for name, old in self.before["data"].items():
            if self.after["data"].get(name, {}).get("uid") != old["uid"] and not {name, old["claim"]} & self.deleted:
                yield harm("data", name, "it is deleted")

    def directories(self) -> Iterator[Json]:
        for name, workload in self.before["workloads"].items():
            old, new = workload.get("storage", {}), self.after["workloads"].get(name, {}).get("storage", {})
            fresh = {pod: one for pod, one in new.items() if one["uid"] != old.get(pod, {}).get("uid")}
            for pod, one in old.items():
                successor = fresh.get(pod) if name.startswith("StatefulSet ") else next(iter(fresh.values()), None)
                if successor and one["place"] not in ("", *(other["place"] for other in new.values())) and one["claim"] not in self.deleted:
                    yield harm("data-lost", name, f"its directory was {one['place']}, and is {successor['place'] or 'not mounted'}")
        for name in self.run.get("shared", []):
            yield harm("data-shared", name, "two pods ran on one directory")

    def command(self) -> Iterator[Json]:
        if why := self.run["unended"]:
            lasting = [one["scripted"] for one in self.workloads() if one["kind"] != "gap"]
            yield harm("progress", "kubectl", why, why == FOREIGN_FINALIZER or bool(lasting) and all(lasting))

    def evident(self) -> list[Json]:
        return [*self.workloads(), *self.routes(), *self.route_gaps(), *self.data(), *self.directories(), *self.command()]

    def suspects(self) -> dict[str, str]:
        """Returns what failed only when pods were replaced. The action is to blame if that works without it."""
        harmed = {one["subject"] for one in self.evident() if one["kind"] not in ("gap", "route-gap", "data-lost", "data-shared")}
        return {name: why for name, why in self.run["replacements"].items() if why and name not in harmed and not self.asked_to_go(name)}

    def harms(self, control: dict[str, str]) -> list[Json]:
        """`control` has the replacements in a run without the action."""
        return self.evident() + [harm("replacement", name, why, KUBELET in why) for name, why in self.suspects().items()
                                 if control.get(name) == ""]
