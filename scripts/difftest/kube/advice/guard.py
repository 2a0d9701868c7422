"""Keeps a case inside its lab, whether it was drawn, read from a file, or has a fix that swarmsim printed."""
import json
import re
import shlex
from dataclasses import dataclass

from ..steps import Rejected
from ..tables import Json
from .clusters import WORKLOADS

# None of these makes a control plane call another server.
OBJECTS = (*WORKLOADS, "Node", "Namespace", "Service", "Ingress", "ConfigMap", "Secret", "ServiceAccount", "PodDisruptionBudget",
           "HorizontalPodAutoscaler", "ResourceQuota", "LimitRange", "PriorityClass", "StorageClass", "CSIDriver", "PersistentVolume",
           "PersistentVolumeClaim")
SHORT = {"pdb": "PodDisruptionBudget", "pvc": "PersistentVolumeClaim", "hpa": "HorizontalPodAutoscaler"}
VERBS = ("patch", "delete", "scale", "label", "taint", "rollout", "set", "drain", "cordon", "uncordon")
WITH_VALUE = ("-n", "-p", "-c", "--type", "--replicas", "--requests", "--limits", "--grace-period", "--to-revision", "--containers")
SWITCHES = ("--ignore-daemonsets", "--delete-emptydir-data", "--force", "--overwrite")
# The only step that names a file. The action has that file, whose objects are checked like those of the setup.
MANIFESTS = "change.json"
APPLY = "kubectl apply -f " + MANIFESTS


@dataclass(frozen=True)
class Step:
    """What a step does, and to which objects."""
    verb: str
    kind: str
    namespace: str
    names: tuple[str, ...]


def parse(step: str) -> Step:
    """Rejects every flag and verb that is not listed above, since others name servers, files or plug-ins."""
    if re.fullmatch(r"crash w\d", step):
        return Step("crash", "Node", "", (step[-2:],))
    if step == APPLY:
        return Step("apply", "", "", (MANIFESTS,))
    plain, flags, words = [], {}, iter(shlex.split(step))
    for word in words:
        flag, equals, value = word.partition("=")
        if flag in WITH_VALUE:
            flags[flag] = value if equals else next(words, "")
        elif not word.startswith("-"):
            plain.append(word)
        elif word not in SWITCHES:
            raise Rejected(f"the test does not pass {flag} to kubectl; remove it from: {step}")
    if len(plain) < 3 or plain[0] != "kubectl" or plain[1] not in VERBS:
        raise Rejected(f"a step is \"crash WORKER\", or kubectl with one of {', '.join(VERBS)}; this is neither: {step}")
    verb = plain[1]
    targets = ["node", *plain[2:]] if verb in ("drain", "cordon", "uncordon") else plain[3 if verb in ("rollout", "set") else 2:]
    resource, *names = [part for word in targets if "=" not in word and not word.endswith("-") for part in word.split("/")] or [""]
    kind = ({one.lower(): one for one in OBJECTS} | SHORT).get(resource)
    if not kind or not names or any("/" in word and "=" not in word and not word.endswith("-") for word in targets[1:]):
        raise Rejected(f"a step names KIND/NAME or KIND NAME..., with a kind that a case may create; this does not: {step}")
    return Step(verb, kind, flags.get("-n", ""), tuple(names))


def require_contained(case: Json) -> None:
    if case["workers"] not in range(1, 10):
        raise Rejected("a case has 1 to 9 workers")
    files = case["action"].get("files", {})
    if set(files) != ({MANIFESTS} if APPLY in case["action"]["steps"] else set()) or APPLY in case["setup"]:
        raise Rejected(f"only the action may be \"{APPLY}\", and only then has it a file, {MANIFESTS}")
    applied = json.loads(files[MANIFESTS]) if files else {"kind": "List", "items": []}
    if applied["kind"] != "List" or not all(isinstance(one, dict) and "items" not in one for one in applied["items"]):
        raise Rejected(f"{MANIFESTS} is one List of objects")
    for one in case["setup"] + case["action"]["steps"] + applied["items"]:
        if isinstance(one, str):
            parse(one)
        elif one["kind"] not in OBJECTS:
            raise Rejected(f"a case cannot create a {one['kind']}; it can create {', '.join(OBJECTS)}")
        elif one["kind"] == "PersistentVolume" and not {"csi", "nfs", "local"} & {key for key, value in one["spec"].items() if value}:
            raise Rejected("a volume is of the type csi, nfs or local; for others the real controllers delete files or call servers")
