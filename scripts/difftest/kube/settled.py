"""What controllers and the scheduler have made of a namespace, without what is chance."""
import json
import re
from typing import Any

from .cluster import Cluster
from .tables import Json

DEPENDENTS = {"Deployment": ["ReplicaSet"], "StatefulSet": ["ControllerRevision", "PersistentVolumeClaim"],
              "DaemonSet": ["ControllerRevision"], "Service": ["EndpointSlice", "Endpoints"]}
HASH_LABELS = ("pod-template-hash", "controller-revision-hash", "controller.kubernetes.io/hash")
# Only the real controllers write these, or their values are times.
ANNOTATIONS = r"endpoints\.kubernetes\.io/last-change-trigger-time"


def kinds_of(case: list[Json]) -> list[str]:
    named = {step["kind"] for step in case if "kind" in step} - {"Node", "Namespace", "StorageClass", "CSIDriver"}
    return sorted({"Pod", *named, *(dependent for kind in named for dependent in DEPENDENTS.get(kind, []))})


def metadata(one: Json) -> Json:
    meta = one["metadata"]
    return {"name": meta["generateName"] + "*" if "generateName" in meta and not re.search(r"-\d$", meta["name"]) else meta["name"],
            "labels": meta.get("labels", {}), "deleting": "deletionTimestamp" in meta, "finalizers": sorted(meta.get("finalizers", [])),
            "annotations": {key: value for key, value in meta.get("annotations", {}).items() if not re.fullmatch(ANNOTATIONS, key)},
            "owners": [{key: value for key, value in owner.items() if key != "uid"} for owner in meta.get("ownerReferences", [])]}


def pod(one: Json) -> Json:
    """The lab's kubelet is scripted, so of its work only the phase and the readiness count."""
    spec, status = one["spec"], one["status"]
    conditions = {condition["type"]: condition for condition in status.get("conditions", [])}
    scheduled = conditions.get("PodScheduled", {})
    return metadata(one) | {
        "phase": status["phase"], "ready": conditions.get("Ready", {}).get("status") == "True", "placed": "nodeName" in spec,
        "unscheduled": [scheduled.get("reason"), scheduled.get("message")],
        "disrupted": conditions.get("DisruptionTarget", {}).get("reason"),
        "containers": [{key: container.get(key) for key in ("image", "resources", "env")} for container in spec["containers"]],
        "tolerations": spec.get("tolerations"), "hostname": [spec.get("hostname"), spec.get("subdomain")], "qos": status.get("qosClass")}


def pods(cluster: Cluster, namespace: str) -> list[str]:
    """Returns the names of the pods, in an order in which the same place has an equal pod on both sides."""
    def rank(one: Json) -> list[Any]:
        seen = pod(one)
        return [seen["labels"].get("app"), json.dumps(seen["containers"], sort_keys=True), not seen["ready"], not seen["placed"],
                "" if "pod-template-hash" in seen["labels"] else seen["name"], one["spec"].get("nodeName", "")]
    return [one["metadata"]["name"] for one in sorted(cluster.items("Pod", namespace), key=rank)]


def summary(kind: str, one: Json) -> Json:
    if kind == "Pod":
        return pod(one)
    seen = metadata(one)
    if kind == "EndpointSlice":
        return seen | {"ports": one.get("ports") or [], "endpoints": in_order(
            [{"conditions": end["conditions"], "hostname": end.get("hostname")} for end in one.get("endpoints") or []])}
    if kind == "Endpoints":
        return seen | {"subsets": in_order([{key: value if key == "ports" else len(value) for key, value in subset.items()}
                                            for subset in one.get("subsets", [])])}
    status = dict(one.get("status", {}))
    # How many steps a controller took is chance, but it must have seen the last.
    if "observedGeneration" in status:
        status["observedGeneration"] = status["observedGeneration"] == one["metadata"]["generation"]
    status["conditions"] = {condition["type"]: {key: condition.get(key, "") for key in ("status", "reason", "message")}
                            for condition in status.get("conditions") or []}
    return seen | {"status": status, "revision": one.get("revision"),
                   "spec": {key: value for key, value in one.get("spec", {}).items()
                            if key in ("replicas", "selector", "volumeName", "capacity")}}


def in_order(items: list[Any]) -> list[Any]:
    return sorted(items, key=lambda item: json.dumps(item, sort_keys=True))


def attachments(cluster: Cluster, namespace: str) -> list[Json]:
    """The driver of a case has the name of its namespace."""
    return [one for one in cluster.items("VolumeAttachment") if one["spec"]["attacher"] == namespace]


def disks(cluster: Cluster, namespace: str, pods: list[Json]) -> Json:
    """Returns where the disks of a case are, and the events of the pods that still wait for one."""
    waiting = {one["metadata"]["uid"] for one in pods if one["status"]["phase"] == "Pending"}
    events = cluster.must("list", f"/api/v1/namespaces/{namespace}/events",
                          query={"fieldSelector": "reason=FailedAttachVolume"})["items"] if waiting else []
    # Which pods had the disk at the time of an event is chance, and so is how many of a node's pods get one.
    messages = {re.sub(r"(?<=pod\(s\) )web-.*", "web-*", one["message"]) for one in events if one["involvedObject"]["uid"] in waiting}
    return {"VolumeAttachment": [metadata(one) | {"spec": one["spec"], "status": one["status"]} for one in attachments(cluster, namespace)],
            "Node": [[node["metadata"]["name"], field, disk] for node in cluster.items("Node")
                     for field in ("volumesAttached", "volumesInUse") for disk in node["status"].get(field, []) if namespace in str(disk)],
            "Event": list(messages)}


def state(cluster: Cluster, namespace: str, kinds: list[str]) -> Json:
    found = {kind: [one for one in cluster.items(kind, namespace) if one["metadata"].get("namespace", one["metadata"]["name"]) == namespace]
             for kind in kinds}
    text = json.dumps({kind: [summary(kind, one) for one in objects] for kind, objects in found.items()}
                      | (disks(cluster, namespace, found["Pod"]) if "PersistentVolume" in kinds else {}))
    hashes = {one["metadata"].get("labels", {}).get(label, "").rpartition("-")[2]
              for objects in found.values() for one in objects for label in HASH_LABELS}
    for value in hashes - {""}:
        text = text.replace(value, "$HASH")
    text = re.sub(r'(Revision": "web-)\w+', r"\1$HASH", text)
    return dict(json.loads(re.sub(r'((?:pods|Pod) \\"web-[^"]*?)\w{5}\\"', r'\1*\\"', text)))
