"""Runs the steps of a case on one side, and removes what they have left."""
import json
import re
import time
from collections.abc import Callable
from typing import Any

from ..engine import Failure
from . import settled, steady
from .cluster import KINDS, Cluster, Response, Served
from .tables import Json

# More than a pod's grace period and a job's first back-off.
SIMULATED_SECONDS = 45
# The lab has settled if it stays unchanged this long in the expected state, or that long in another. Its slowest timer has 15 s.
QUIET_SECONDS = 3
PATIENT_SECONDS = 18
MAX_WAIT_SECONDS = 120
CALLED = ("ValidatingWebhookConfiguration", "MutatingWebhookConfiguration", "APIService")
OBSERVING = ("Deployment", "ReplicaSet", "StatefulSet", "DaemonSet", "ReplicationController")


class Rejected(Failure):
    """The case asks for something that the test does not do to a real cluster."""


def labels_namespace(step: Json) -> bool:
    """Returns whether a step only labels the namespace of its case, which is deleted with it."""
    return (step["do"], step.get("kind"), step.get("name")) == ("merge", "Namespace", "$NS") and "sub" not in step \
        and list(step["body"]) == ["metadata"] and list(step["body"]["metadata"]) == ["labels"]


def require_harmless(step: Json) -> None:
    if step["do"] in ("settle", "get", "list") or not step.get("store") or labels_namespace(step):
        return
    kind, name = step["kind"], step.get("name", "")
    if kind in CALLED or kind == "CustomResourceDefinition":
        raise Rejected(f"a {kind} goes only as a dry run, since a real server could call what it names; remove \"store\" from the step")
    if kind == "Namespace" or kind == "Node" and (step["do"] != "merge" or "sub" in step) or not KINDS[kind].namespaced and (
            step["do"] == "deletecollection" or re.match("system[:-]|(cluster-)?admin$|edit$|view$", name)):
        raise Rejected(f"{step['do']} of the {kind} {name} could not be undone; remove \"store\" from the step")


def merged(old: Any, patch: Any) -> Any:
    if not isinstance(patch, dict):
        return patch
    whole = dict(old) if isinstance(old, dict) else {}
    return {key: value for key, value in (whole | {key: merged(whole.get(key), value) for key, value in patch.items()}).items()
            if value is not None}


def until(cluster: Cluster, what: str, done: Callable[[], object]) -> None:
    deadline, pause = time.monotonic() + MAX_WAIT_SECONDS, 0.02
    while not done():
        if time.monotonic() > deadline:
            raise Failure(f"{cluster.url.netloc}: waited {MAX_WAIT_SECONDS} s in vain for {what}")
        cluster.wait(pause)
        pause = min(2 * pause, 1)


def open_namespace(cluster: Cluster, namespace: str) -> None:
    cluster.must("create", KINDS["Namespace"].path(), {"metadata": {"name": namespace}})
    until(cluster, "the default service account", lambda: cluster.send("get", KINDS["ServiceAccount"].path(namespace, "default")).ok)


def remove(cluster: Cluster, path: str) -> None:
    """Deletes an object, whatever finalizers it has."""
    def gone() -> bool:
        cluster.send("delete", path, {"gracePeriodSeconds": 0, "propagationPolicy": "Background"})
        return cluster.send("merge", path, {"metadata": {"finalizers": None}}).code == 404
    until(cluster, "the deletion of " + path, gone)


class Run:
    """One case on one side."""

    def __init__(self, cluster: Cluster, namespace: str, case: list[Json]) -> None:
        self.cluster, self.namespace, self.case = cluster, namespace, case
        self.settles = any(step["do"] == "settle" for step in case)
        self.created: list[str] = []
        self.nodes: dict[str, Json] = {}
        self.own_warnings = False

    def observe(self, expected: list[Json] | None = None) -> list[Json]:
        """Returns what each step has seen. With the other side's observations, it stops where the two have diverged."""
        seen: list[Json] = []
        try:
            for at, step in enumerate(self.case):
                other = expected[at] if expected else None
                seen.append(self.settle(other) if step["do"] == "settle" else self.steady(self.request(step)))
                if other is not None and (seen[-1] != other if step["do"] == "settle" else seen[-1].get("code") != other.get("code")):
                    break
                if at == 0 and step.get("store") and seen[0].get("code", 0) >= 300:
                    return seen + [{}] * (len(self.case) - 1) * (expected is None)
            return seen
        finally:
            self.clean_up()

    def steady(self, seen: Json) -> Json:
        return dict(steady.without_chance(seen, self.namespace, json.dumps(self.case)))

    def state(self) -> Json:
        seen = self.steady(settled.state(self.cluster, self.namespace, settled.kinds_of(self.case)))
        return {"settled": {kind: settled.in_order(objects) for kind, objects in seen.items()}}

    def settle(self, expected: Json | None) -> Json:
        if isinstance(self.cluster, Served):
            self.cluster.wait(SIMULATED_SECONDS)
            return self.state()
        last, began = self.state(), time.monotonic()
        since = began
        while time.monotonic() - since < (QUIET_SECONDS if last == expected else PATIENT_SECONDS) \
                and time.monotonic() - began < MAX_WAIT_SECONDS:
            self.cluster.wait(1.5)
            if (now := self.state()) != last:
                last, since = now, time.monotonic()
        return last

    def request(self, given: Json) -> Json:
        text, pod = json.dumps(given).replace("$NS", self.namespace).replace("$LARGE", "x" * 1_600_000), ""
        if place := re.search(r"\$POD(\d)", text):
            names = settled.pods(self.cluster, self.namespace) or ["absent"]
            pod = names[int(place[1]) % len(names)]
        step = json.loads(re.sub(r"\$POD\d", pod, text))
        response = self.send(step)
        self.own_warnings |= any(map(steady.is_own, response.warnings))
        seen = steady.observed(response, step, not self.settles)
        if step["kind"] == "Namespace":  # Its warnings name one of the pods.
            seen["warnings"] = sorted(re.sub(r"^web-[\w-]{5,}", "web-*", one) for one in seen["warnings"])
        return dict(json.loads(json.dumps(seen).replace(pod, "$POD"))) if pod else seen

    def send(self, step: Json) -> Response:
        kind, do, body = KINDS[step["kind"]], step["do"], step.get("body")
        path = kind.path(self.namespace, step.get("name", ""), step.get("sub", ""))
        query = {key: value for key, value in step.get("query", {}).items() if key != "dryRun"}
        if "$VERSION" in query.values() or "$CONTINUE" in query.values():
            page = self.cluster.must("list", path, query={"limit": 1})["metadata"]
            known = {"$VERSION": page["resourceVersion"], "$CONTINUE": page.get("continue", "")}
            query = {key: known.get(value, value) for key, value in query.items()}
        if do not in ("get", "list") and not step.get("store"):
            query["dryRun"] = "All"
            if do.startswith("delete"):  # Options in the body replace those of the query.
                body = (body if isinstance(body, dict) else {}) | {"dryRun": ["All"]}
        if kind.name == "Node" and step.get("store") and path not in self.nodes:
            self.nodes[path] = self.cluster.must("get", path)
        response = self.replace(path, body, query) if do == "update" else self.cluster.send(do, path, body, query)
        if step.get("store") and response.ok and do in ("create", "apply") and "sub" not in step and response.code == 201:
            self.created.append(kind.path(self.namespace, response.body["metadata"]["name"]))
        if step.get("store") and response.ok and kind.name in OBSERVING and not self.settles and do != "delete":
            self.await_controller(kind.path(self.namespace, response.body["metadata"]["name"]))
        return response

    def await_controller(self, path: str) -> None:
        """Gives the controller a moment, so that its first writes do not race with the next step."""
        for pause in (0.02, 0.05, 0.1, 0.2, 0.4):
            one = self.cluster.send("get", path).body
            if not isinstance(one.get("status"), dict) or one["status"].get("observedGeneration") == one["metadata"].get("generation"):
                return
            self.cluster.wait(pause)

    def replace(self, path: str, patch: Any, query: Json) -> Response:
        for _ in range(10):
            response = self.cluster.send("get", path)
            if response.ok:
                response = self.cluster.send("update", path, merged(response.body, patch), query)
            if "has been modified" not in response.body.get("message", ""):
                break
        return response

    def clean_up(self) -> None:
        for path in dict.fromkeys(reversed(self.created)):
            if self.settles and "/persistentvolumes/" in path:  # Its driver needs it in order to detach it.
                until(self.cluster, "the detaching of " + path, lambda: not settled.attachments(self.cluster, self.namespace))
            remove(self.cluster, path)
        if self.created and any(step.get("kind") == "Service" for step in self.case):  # A controller may have been too late to see it go.
            remove(self.cluster, KINDS["Endpoints"].path(self.namespace, "thing"))
        for path, node in self.nodes.items():
            self.cluster.must("json", path, [{"op": "add", "path": "/spec", "value": node["spec"]},
                                             *({"op": "add", "path": "/metadata/" + key, "value": node["metadata"].get(key)}
                                               for key in ("labels", "annotations", "finalizers"))])
        # What a deleted workload leaves would be seen by the next case in this namespace.
        for kind in {"Pod", *settled.kinds_of(self.case)} if self.settles or self.has_pods() else ():
            for one in self.cluster.items(kind, self.namespace) if KINDS[kind].namespaced else ():
                remove(self.cluster, KINDS[kind].path(self.namespace, one["metadata"]["name"]))

    def has_pods(self) -> bool:
        return bool(self.created) and any(step.get("kind") in (*OBSERVING, "Job") for step in self.case)
