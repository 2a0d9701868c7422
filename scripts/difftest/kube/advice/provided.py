"""Reads what a cluster provides from its API objects: ready pods, routes and data. The result is JSON, and is stored with a case."""
import collections
import json
import zlib
from pathlib import PurePosixPath

from ..tables import Json
from .clusters import WORKLOADS
from .databases import DIRECTORIES

Objects = dict[str, list[Json]]
KUBELET = "the scripted kubelet does not start it"
WRONG_PORT = "its endpoints have a port that their pods do not declare"
SOME_WRONG = "some of its endpoints have a port that their pods do not declare"


def subject(kind: str, namespace: str, name: str) -> str:
    return f"{kind} {namespace}/{name}" if namespace else f"{kind} {name}"


def named(one: Json) -> str:
    return subject(one["kind"], one["metadata"].get("namespace", ""), one["metadata"]["name"])


def deleting(one: Json) -> bool:
    return "deletionTimestamp" in one["metadata"]


def condition(one: Json, name: str) -> Json:
    return next((found for found in one.get("status", {}).get("conditions", []) if found["type"] == name), {})


def ready(pod: Json) -> bool:
    return condition(pod, "Ready").get("status") == "True" and not deleting(pod)


def ended(pod: Json) -> bool:
    return pod["status"]["phase"] in ("Succeeded", "Failed")


def live_nodes(objects: Objects) -> list[str]:
    return sorted(one["metadata"]["name"] for one in objects["Node"] if condition(one, "Ready").get("status") == "True")


def controller(one: Json) -> str | None:
    return next((owner["uid"] for owner in one["metadata"].get("ownerReferences", []) if owner.get("controller")), None)


def families(objects: Objects) -> dict[str, list[Json]]:
    """Returns each workload that has no controller, followed by all that it controls."""
    children = collections.defaultdict(list)
    for kind in WORKLOADS:
        for one in objects[kind]:
            children[controller(one)].append(one)

    def family(one: Json) -> list[Json]:
        return [one, *(member for child in children[one["metadata"]["uid"]] for member in family(child))]

    return {named(one): family(one) for one in sorted(children[None], key=named)}


def pods(family: list[Json]) -> list[Json]:
    return [one for one in family if one["kind"] == "Pod"]


def serving(objects: Objects) -> set[str]:
    return {name for name, family in families(objects).items() if any(map(ready, pods(family)))}


def claimed(objects: Objects, pod: Json) -> list[Json]:
    """Returns the CSI volumes of a pod."""
    claims = [(pod["metadata"]["namespace"], one["persistentVolumeClaim"]["claimName"])
              for one in pod["spec"].get("volumes", []) if "persistentVolumeClaim" in one]
    bound = [one["spec"].get("volumeName") for one in objects["PersistentVolumeClaim"]
             if (one["metadata"]["namespace"], one["metadata"]["name"]) in claims]
    return [one for one in objects["PersistentVolume"] if "csi" in one["spec"] and one["metadata"]["name"] in bound]


def program(pod: Json) -> str:
    return str(pod["spec"]["containers"][0].get("image", "").partition(":")[0])


def storage(objects: Objects, pod: Json) -> Json:
    """Returns the `place` behind the directory that matters, or "" if nothing is mounted there, and its `claim`."""
    meta, directory = pod["metadata"], PurePosixPath(DIRECTORIES.get(program(pod), "/data"))
    mounts = [one for one in pod["spec"]["containers"][0].get("volumeMounts", []) if directory.is_relative_to(one["mountPath"])]
    found = {"uid": meta["uid"], "place": "", "claim": ""}
    if not mounts:
        return found
    mount = max(mounts, key=lambda one: len(one["mountPath"]))
    inside = PurePosixPath("/", mount.get("subPath", ""), directory.relative_to(mount["mountPath"]))
    source = next(one for one in pod["spec"]["volumes"] if one["name"] == mount["name"])
    if "persistentVolumeClaim" not in source:
        return found | {"place": f"{inside} of a volume in the pod {meta['uid']}"}
    claim = subject("PersistentVolumeClaim", meta["namespace"], source["persistentVolumeClaim"]["claimName"])
    volume = next((one["spec"].get("volumeName") for one in objects["PersistentVolumeClaim"] if named(one) == claim), claim)
    return found | {"place": f"{inside} of the volume {volume}", "claim": claim}


def shared(objects: Objects) -> set[str]:
    """Returns the databases of which two ready pods have one directory."""
    places = collections.Counter((name, storage(objects, pod)["place"]) for name, family in families(objects).items()
                                 for pod in pods(family) if ready(pod) and program(pod) in DIRECTORIES)
    return {name for (name, place), count in places.items() if place and count > 1}


def why_unready(objects: Objects, pod: Json) -> str:
    if not (node := pod["spec"].get("nodeName")):
        return str(condition(pod, "PodScheduled").get("message", "no scheduler places it")).partition(". ")[0]
    if node not in live_nodes(objects):
        return "its node is lost"
    if deleting(pod):
        return "it is being deleted"
    attached = [one["spec"]["source"]["persistentVolumeName"] for one in objects["VolumeAttachment"]
                if one["spec"]["nodeName"] == node and one["status"]["attached"]]
    return KUBELET if all(one["metadata"]["name"] in attached for one in claimed(objects, pod)) else "its disk is not attached"


def why_short(objects: Objects, family: list[Json]) -> str:
    unready = [pod for pod in pods(family) if not ready(pod) and not ended(pod)]
    reasons = {why_unready(objects, pod) for pod in unready if not deleting(pod)}
    reasons |= {failure["message"].rpartition("forbidden: ")[2][:120] for one in family if (failure := condition(one, "ReplicaFailure"))}
    return "; ".join(sorted(reasons or {why_unready(objects, pod) for pod in unready})) or "no pod is created"


def workload(objects: Objects, family: list[Json]) -> Json:
    kind, spec, status = family[0]["kind"], family[0]["spec"], family[0].get("status", {})
    live = live_nodes(objects)
    nodes = sorted(pod["spec"]["nodeName"] for pod in pods(family) if ready(pod) and pod["spec"]["nodeName"] in live)
    desired = spec.get("replicas", 1)
    updated = status.get("updatedReplicas", 0) if kind in ("Deployment", "StatefulSet") else desired
    updated += spec.get("updateStrategy", {}).get("rollingUpdate", {}).get("partition", 0)
    if kind == "DaemonSet":
        # A lost node needs no daemon. The status still counts it if the pod tolerates every taint; otherwise that pod is misscheduled.
        lost = sum(pod["spec"].get("nodeName") not in (*live, None) for pod in pods(family))
        desired = status["desiredNumberScheduled"] - max(0, lost - status["numberMisscheduled"])
        updated = status.get("updatedNumberScheduled", 0)
    manual = spec.get("paused") or spec.get("updateStrategy", {}).get("type") == "OnDelete"
    old_remain = kind == "Deployment" and status.get("replicas", 0) > updated
    surge_waits = kind == "DaemonSet" and any(pod["status"]["phase"] == "Pending" for pod in pods(family))
    complete = len(nodes) >= desired and bool(manual or updated >= desired and not old_remain and not surge_waits)
    # Only these kinds roll out a changed template.
    template = spec["template"] if kind in ("Deployment", "StatefulSet", "DaemonSet") else None
    return {"desired": desired, "ready": len(nodes), "nodes": nodes, "complete": complete, "deleting": deleting(family[0]),
            "storage": {pod["metadata"]["name"]: storage(objects, pod) for pod in pods(family) if ready(pod)},
            "template": zlib.crc32(json.dumps(template, sort_keys=True).encode()), "why": "" if complete else why_short(objects, family)}


def endpoints(objects: Objects, service: Json) -> list[tuple[Json, str]]:
    """Returns the port and the pod's uid for each ready endpoint."""
    meta = service["metadata"]
    return [(port, end.get("targetRef", {}).get("uid")) for one in objects["EndpointSlice"]
            if (one["metadata"]["namespace"], one["metadata"]["labels"]["kubernetes.io/service-name"]) == (meta["namespace"], meta["name"])
            for port in one.get("ports") or [] for end in one.get("endpoints") or [] if end["conditions"].get("ready")]


def declares(pod: Json, port: Json) -> bool:
    return any((declared["containerPort"], declared["protocol"]) == (port["port"], port["protocol"])
               for container in pod["spec"]["containers"] for declared in container.get("ports", []))


def route(objects: Objects, ports: list[tuple[Json, Json] | None]) -> Json:
    """Returns the workloads that respond on these ports of services, and why some or all requests to a port fail."""
    up = {pod["metadata"]["uid"]: (name, pod) for name, family in families(objects).items() for pod in pods(family) if ready(pod)}
    workloads, dead = set(), ["its service or port does not exist"] * ports.count(None)
    for service, port in filter(None, ports):
        ends = [(real, *up[uid]) for real, uid in endpoints(objects, service) if uid in up and real.get("name", "") == port.get("name", "")]
        reached = [name for real, name, pod in ends if declares(pod, real)]
        workloads |= set(reached)
        if not reached:
            dead.append(WRONG_PORT if ends else "it has no ready endpoint")
        elif len(reached) < len(ends):
            dead.append(SOME_WRONG)
    return {"workloads": sorted(workloads), "dead": dead}


def routes(objects: Objects) -> Json:
    ports = {named(one): [(one, port) for port in one["spec"].get("ports", [])] for one in objects["Service"]
             if named(one) != "Service default/kubernetes"}
    found = {name: route(objects, list(own)) for name, own in ports.items()}
    for ingress in objects["Ingress"]:
        backends = [path["backend"]["service"] for rule in ingress["spec"].get("rules", [])
                    for path in rule.get("http", {}).get("paths", [])]
        found[named(ingress)] = route(objects, [
            next(((service, port) for service, port in ports.get(subject("Service", ingress["metadata"]["namespace"], backend["name"]), [])
                  if backend["port"] in ({"number": port["port"]}, {"name": port.get("name")})), None) for backend in backends])
    return found


def stale_services(objects: Objects) -> list[str]:
    """Returns the services that send requests to a pod that no longer exists."""
    uids = {None, *(pod["metadata"]["uid"] for pod in objects["Pod"])}
    return sorted(named(one) for one in objects["Service"] if any(uid not in uids for _, uid in endpoints(objects, one)))


def read(objects: Objects) -> Json:
    """Jobs are not among the workloads, since they end."""
    def claim(one: Json) -> str:
        reference = one["spec"].get("claimRef", one["metadata"])
        return subject("PersistentVolumeClaim", reference.get("namespace", ""), reference["name"])

    return {"nodes": live_nodes(objects), "routes": routes(objects),
            "workloads": {name: workload(objects, family) for name, family in families(objects).items()
                          if not family[0]["kind"].endswith("Job") and not (family[0]["kind"] == "Pod" and ended(family[0]))},
            "data": {named(one): {"uid": one["metadata"]["uid"], "claim": claim(one)}
                     for one in objects["PersistentVolumeClaim"] + objects["PersistentVolume"]
                     if one["status"]["phase"] in ("Bound", "Released") and not deleting(one)}}
