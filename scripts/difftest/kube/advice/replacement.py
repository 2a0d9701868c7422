"""Tries whether each workload can still start a pod. They take turns, so that none takes the room that another has just left."""
from ..cluster import KINDS
from ..tables import Json
from . import provided, rest
from .labs import Lab


def family(lab: Lab, name: str) -> list[Json]:
    return provided.families(lab.mirror.objects()).get(name, [])


def ready_pods(lab: Lab, name: str) -> list[Json]:
    return list(filter(provided.ready, provided.pods(family(lab, name))))


def replace_pod(lab: Lab, name: str, nodes: set[str], turn: int) -> str:
    old = sorted(ready_pods(lab, name), key=lambda pod: (pod["spec"]["nodeName"] not in nodes, pod["metadata"]["name"]))
    meta = old[turn % len(old)]["metadata"]
    # A daemon set does not replace a pod on a node that it no longer selects.
    expected = min(len(old), max(1, provided.workload(lab.mirror.objects(), family(lab, name))["desired"]))
    # A pod that has waited for a node may take the free place, and is then the replacement.
    others = {pod["metadata"]["uid"] for pod in provided.pods(family(lab, name)) if "nodeName" in pod["spec"]} - {meta["uid"]}
    lab.api.send("delete", KINDS["Pod"].path(meta["namespace"], meta["name"]))
    if rest.wait(lab, lambda: sum(pod["metadata"]["uid"] != meta["uid"] for pod in ready_pods(lab, name)) >= expected):
        return ""
    return provided.why_short(lab.mirror.objects(), [one for one in family(lab, name) if one["metadata"]["uid"] not in others])


def run_job(lab: Lab, cron_job: Json) -> str:
    """Does what kubectl create job --from does, and deletes the job again."""
    namespace, job = cron_job["metadata"]["namespace"], cron_job["metadata"]["name"] + "-now"
    name = provided.subject("Job", namespace, job)
    created = lab.api.send("create", KINDS["Job"].path(namespace), cron_job["spec"]["jobTemplate"] | {"metadata": {"name": job}})
    if not created.ok:
        return str(created.body["message"])
    started = rest.wait(lab, lambda: any(pod["status"]["phase"] != "Pending" for pod in provided.pods(family(lab, name))))
    why = "" if started else provided.why_short(lab.mirror.objects(), family(lab, name))
    lab.api.send("delete", KINDS["Job"].path(namespace, job), {"propagationPolicy": "Foreground"})
    rest.wait(lab, lambda: not family(lab, name))
    return why


def attempt(lab: Lab, nodes: set[str], turn: int) -> dict[str, str]:
    """Returns why each workload got no new pod, or "". Turn 0 replaces a pod on one of the nodes if it can, and turn 1 the next pod."""
    results = {}
    for name, (top, *_) in provided.families(lab.mirror.objects()).items():
        if provided.deleting(top) or top["kind"] in ("Pod", "Job"):
            continue
        if top["kind"] == "CronJob":
            results[name] = run_job(lab, top)
        elif ready_pods(lab, name):
            results[name] = replace_pod(lab, name, nodes, turn)
    return results
