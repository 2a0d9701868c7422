"""Draws a site behind a service, and manifests that change both at once. Its pods take some seconds to become ready."""
import copy
import json

from ...draw import Draw
from ..tables import Json
from .clusters import RandomCluster
from .guard import APPLY, MANIFESTS

NAMESPACE, NAME = "front", "site"
READY_SECONDS = 6
LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"


def deployment(name: str, labels: Json, image: str, port: Json) -> Json:
    container = {"name": "main", "image": image, "ports": [port],
                 "readinessProbe": {"exec": {"command": ["true"]}, "initialDelaySeconds": READY_SECONDS, "periodSeconds": 1}}
    template = {"metadata": {"labels": labels | {"part": name}}, "spec": {"containers": [container], "terminationGracePeriodSeconds": 5}}
    return {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": name, "namespace": NAMESPACE},
            "spec": {"replicas": 2, "selector": {"matchLabels": {"part": name}}, "template": template}}


class Site:
    """Adds itself to a cluster, in a namespace without policies."""

    def __init__(self, cluster: RandomCluster, draw: Draw) -> None:
        cluster.add("Namespace", NAMESPACE)
        self.selector: Json = draw.choice([{"app": NAME, "part": NAME}, {"app": NAME, "version": "v1"}, {"app": NAME, "version": "v1"}])
        self.named = draw.chance(0.4)
        board = deployment("board", {"app": NAME}, "example/board:1", {"containerPort": 3000})
        for one in (board, *self.manifests()):
            recorded = copy.deepcopy(one)  # Without this record, kubectl apply would remove nothing.
            recorded["metadata"]["annotations"] = {LAST_APPLIED: json.dumps(one)}
            cluster.objects.append(recorded)

    def manifests(self, version: str = "v1", number: int = 8080, name: str = "http", selector: Json | None = None) -> list[Json]:
        selected = {key: version if key == "version" else value for key, value in self.selector.items()}
        service = {"apiVersion": "v1", "kind": "Service", "metadata": {"name": NAME, "namespace": NAMESPACE},
                   "spec": {"selector": selector or selected, "ports": [{"port": 80, "targetPort": name if self.named else number}]}}
        labels = {"app": NAME, "version": version}
        return [deployment(NAME, labels, "example/site:" + version, {"name": name, "containerPort": number}), service]

    def change(self, draw: Draw) -> Json:
        """Returns an action. Each of these does harm to some sites, and none to others."""
        labels = {"app": NAME, "version": "v1"}
        objects = draw.choice([
            self.manifests(version="v2"), self.manifests(version="v2"), self.manifests(number=9090), self.manifests(name="web"),
            self.manifests(selector={"app": NAME}), [deployment("admin", labels, "example/admin:1", {"containerPort": 3000})],
            [deployment("canary", labels, "example/site:v2", {"name": "http", "containerPort": 8080})]])
        listed = {"apiVersion": "v1", "kind": "List", "items": objects}
        return {"kind": "change", "steps": [APPLY], "files": {MANIFESTS: json.dumps(listed)}}
