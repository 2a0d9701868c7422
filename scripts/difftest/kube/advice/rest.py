"""Waits until a lab is at rest: no timer of Kubernetes is running, and nothing has changed for longer than its retries take."""
import calendar
import time
from collections.abc import Callable, Iterator

from ...advice.family import pause
from ...engine import Failure
from ..cluster import KINDS
from ..steps import OBSERVING
from ..tables import Json
from . import provided
from .labs import Lab
from .provided import Objects, deleting, named

QUIET_SECONDS = 4
# If something is unfinished. The scheduler retries within 10 s, a namespace's deletion within 8 s, and a drain within 5 s.
PATIENT_SECONDS = 13
# The slowest timers in a row: a deleted node's pods go after 1 minute, and its disks 6 minutes later.
MAX_SECONDS = 600


def evicts(taint: Json, pod: Json) -> bool:
    tolerations = [one for one in pod["spec"].get("tolerations", [])
                   if one.get("key") in (None, taint["key"]) and one.get("effect") in (None, "NoExecute")
                   and (one.get("operator") == "Exists" or one.get("value") == taint.get("value"))]
    return taint["effect"] == "NoExecute" and (not tolerations or "tolerationSeconds" in tolerations[0])


def timers(objects: Objects, crashed: set[str]) -> Iterator[str]:
    """Yields what Kubernetes will still do, although nothing may change for a long time."""
    taints = {one["metadata"]["name"]: one["spec"].get("taints", []) for one in objects["Node"]}
    for node in crashed & set(taints):
        if not any((one["key"], one["effect"]) == ("node.kubernetes.io/unreachable", "NoExecute") for one in taints[node]):
            yield f"the loss of {node} is not yet noticed"
    placed = [(pod, pod["spec"]["nodeName"]) for pod in objects["Pod"] if "nodeName" in pod["spec"] and not provided.ended(pod)]
    for pod, node in placed:
        meta = pod["metadata"]
        if node not in taints or not deleting(pod) and any(evicts(taint, pod) for taint in taints[node]):
            yield f"{named(pod)} will be deleted"
        elif deleting(pod) and time.time() < (calendar.timegm(time.strptime(meta["deletionTimestamp"], "%Y-%m-%dT%H:%M:%SZ"))
                                              + meta["deletionGracePeriodSeconds"]):
            yield f"{named(pod)} still counts for a quota"
    used = {(volume["metadata"]["name"], node) for pod, node in placed for volume in provided.claimed(objects, pod)}
    for one in objects["VolumeAttachment"]:
        volume = one["spec"]["source"]["persistentVolumeName"]
        if (volume, one["spec"]["nodeName"]) not in used and volume in dict(used):
            yield f"the volume {volume} will be detached"
    workloads = {named(one): one for kind in OBSERVING for one in objects[kind] if not deleting(one)}
    for name, one in workloads.items():
        if one["status"].get("readyReplicas", 0) > one["status"].get("availableReplicas", 0) and one["spec"].get("minReadySeconds"):
            yield f"{name} waits for minReadySeconds"
    for one in objects["HorizontalPodAutoscaler"]:
        spec, target = one["spec"], one["spec"]["scaleTargetRef"]
        scaled = workloads.get(provided.subject(target["kind"], one["metadata"]["namespace"], target["name"]))
        if scaled and provided.condition(one, "AbleToScale").get("status") != "False" \
                and scaled["spec"]["replicas"] not in (0, *range(spec["minReplicas"], spec["maxReplicas"] + 1)):
            yield f"{named(one)} will scale"


def unfinished(objects: Objects) -> bool:
    return any(deleting(one) for found in objects.values() for one in found) \
        or not all(provided.ready(pod) or provided.ended(pod) for pod in objects["Pod"]) \
        or not all(one["complete"] for one in provided.read(objects)["workloads"].values()) \
        or any(one["status"].get("observedGeneration") != one["metadata"]["generation"] for kind in OBSERVING for one in objects[kind])


def retry_now(lab: Lab) -> None:
    """A controller whose pod was rejected waits for up to 1,000 s. A write to its object ends that wait."""
    for kind in ("ReplicaSet", "ReplicationController", "StatefulSet", "DaemonSet", "Job"):
        for one in lab.mirror.objects()[kind]:
            for value in ("now", None):
                lab.api.send("merge", KINDS[kind].path(one["metadata"]["namespace"], one["metadata"]["name"]),
                             {"metadata": {"annotations": {"example.com/retry": value}}})


def wait(lab: Lab, done: Callable[[], bool] | None = None) -> bool:
    """Waits for `done`, or else until the lab is at rest. Returns whether `done` came true."""
    began = active = time.monotonic()
    retried = 0.0
    while not (done and done()):
        pause(0.25)
        objects, now = lab.mirror.objects(), time.monotonic()
        timer = next(timers(objects, lab.crashed), None)
        active = now if timer else max(active, lab.mirror.changed)
        if now - began > MAX_SECONDS:
            raise Failure(f"the lab is not at rest after {MAX_SECONDS} s: {timer or 'its objects keep changing'}")
        if now - active >= QUIET_SECONDS and retried < active:
            if not done and not unfinished(objects):
                return False
            retry_now(lab)
            retried = time.monotonic()
        elif retried >= active and now - retried >= PATIENT_SECONDS - QUIET_SECONDS:
            return False
    return True
