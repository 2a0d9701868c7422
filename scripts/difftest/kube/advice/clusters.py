"""Draws a small cluster from what people use. Its parts mostly fit together, with little room to spare."""
import copy
from typing import Any

from ...draw import Draw
from ..cluster import KINDS
from ..security import COMPLIANT
from ..tables import Json

ZONE, HOST = "topology.kubernetes.io/zone", "kubernetes.io/hostname"
DRIVER = "disks.lab.example"
FINALIZER = "example.com/cleanup"
WORKLOADS = {"Deployment": 50, "StatefulSet": 20, "DaemonSet": 10, "ReplicaSet": 3, "ReplicationController": 3, "Pod": 4, "Job": 3,
             "CronJob": 7}
REPLICATED = ("Deployment", "StatefulSet", "ReplicaSet", "ReplicationController")


def node_terms(key: str, values: list[str], operator: str = "In") -> Json:
    return {"nodeSelectorTerms": [{"matchExpressions": [{"key": key, "operator": operator, "values": values}]}]}


class RandomCluster:
    """`objects` is the result, in an order in which they can be created."""

    def __init__(self, seed: str) -> None:
        self.draw = draw = Draw(seed)
        self.objects: list[Json] = []
        self.zones = draw.choice(["abc", "aab", "aabb", "aabc"])
        self.workers = len(self.zones)
        self.nodes()
        names = draw.sample(["web", "api", "db", "cache", "queue"], draw.randint(2, 4))
        split = draw.choice([len(names), len(names), len(names) - 1])
        for namespace, apps in (("shop", names[:split]), ("office", names[split:])):
            if apps:
                self.tenant(namespace, apps)

    def maybe(self, probability: float, **fields: Any) -> Json:
        return fields if self.draw.chance(probability) else {}

    def add(self, kind: str, name: str, labels: Json | None = None, **fields: Any) -> str:
        meta: Json = {"name": name} | ({"namespace": self.namespace} if KINDS[kind].namespaced else {})
        if not any(one["kind"] == kind and meta.items() <= one["metadata"].items() for one in self.objects):
            meta |= ({"labels": labels} if labels else {}) | self.maybe(0.12 if kind == "Node" else 0.04, finalizers=[FINALIZER])
            self.objects.append(copy.deepcopy({"apiVersion": KINDS[kind].version, "kind": kind, "metadata": meta, **fields}))
        return name

    def nodes(self) -> None:
        draw = self.draw
        fast = draw.sample(range(self.workers), draw.randint(1, 2))
        tainted = draw.choice([at for at in range(self.workers) if at not in fast]) if draw.chance(0.3) else None
        for at, zone in enumerate(self.zones):
            taint = {"key": "dedicated", "value": "batch", "effect": draw.choice(["NoSchedule", "NoExecute", "PreferNoSchedule"])}
            self.add("Node", f"w{at + 1}", {ZONE: zone, "disk": "ssd" if at in fast else "hdd"},
                     spec={"taints": [taint]} if at == tainted else self.maybe(0.03, unschedulable=True))

    def tenant(self, namespace: str, apps: list[str]) -> None:
        draw = self.draw
        self.namespace, self.level = namespace, draw.choice(["", "", "", "baseline", "restricted", "restricted"])
        self.pods = self.millicores = 0
        self.add("Namespace", namespace, {"pod-security.kubernetes.io/enforce": self.level} if self.level else {})
        self.limited, quota = draw.chance(0.3), draw.chance(0.4)
        self.needs_requests = quota and not self.limited
        if self.limited:
            self.add("LimitRange", "limits", spec={"limits": [{
                "type": "Container", "defaultRequest": {"cpu": "100m", "memory": "64Mi"}, "default": {"memory": "1Gi"},
                **self.maybe(0.6, max={"memory": "2Gi"}), **self.maybe(0.4, min={"cpu": "100m"})}]})
        for at, app in enumerate(apps):
            self.workload(app, apps[:at])
        if quota:
            hard = {"pods": str(self.pods + draw.choice([0, 0, 1, 4])), "requests.cpu": f"{self.millicores + draw.choice([0, 200, 2000])}m"}
            self.add("ResourceQuota", "quota", spec={"hard": dict(draw.sample(list(hard.items()), draw.randint(1, 2)))})

    def workload(self, app: str, others: list[str]) -> None:
        draw = self.draw
        kind = draw.choices(list(WORKLOADS), list(WORKLOADS.values()))[0]
        ends, disk = kind.endswith("Job"), draw.chance({"StatefulSet": 0.75, "DaemonSet": 0}.get(kind, 0.22))
        replicas = self.workers if kind == "DaemonSet" else 1
        if kind in REPLICATED:
            replicas = draw.choice([1, 1, 1, 1, 2] if disk and kind != "StatefulSet" else [1, 2, 2, 3])
        labels = {"app": app, "tier": draw.choice(["front", "back"])}
        pod = {"containers": [self.container(app, kind, replicas)], "terminationGracePeriodSeconds": 5} | self.placement(app, kind, others)
        self.configure(app, pod)
        spec: Json = {"template": {"metadata": {"labels": labels}, "spec": pod}}
        if disk:
            self.disk(app, kind, spec)
        if ends:
            pod["restartPolicy"] = "Never"
        else:
            spec["selector"] = {"app": app} if kind == "ReplicationController" else {"matchLabels": {"app": app}}
        spec |= ({"replicas": replicas} if kind in REPLICATED else {}) | self.updates(app, kind)
        # The schedule is for a leap day, so that the cron job does not fire during a case.
        self.add(kind, app, labels, spec={"Pod": pod, "CronJob": {"schedule": "0 3 29 2 *", "jobTemplate": {"spec": spec}}}.get(kind, spec))
        if not ends and draw.chance(0.8):
            self.routes(app, kind, labels)
        if kind in REPLICATED and draw.chance(0.35):
            limit: Json = draw.choice([{"minAvailable": 1}, {"minAvailable": replicas}, {"minAvailable": "50%"}, {"maxUnavailable": 1},
                                       {"maxUnavailable": "25%"}])
            key = draw.choice(["app", "app", "app", "tier"])
            self.add("PodDisruptionBudget", app, spec={"selector": {"matchLabels": {key: labels[key]}}, **limit,
                                                       **self.maybe(0.2, unhealthyPodEvictionPolicy="AlwaysAllow")})
        if kind == "Deployment" and draw.chance(0.1):
            self.add("HorizontalPodAutoscaler", app, spec={"scaleTargetRef": {"apiVersion": "apps/v1", "kind": kind, "name": app},
                                                           "minReplicas": replicas, "maxReplicas": replicas + 3})

    def container(self, app: str, kind: str, replicas: int) -> Json:
        draw = self.draw
        container: Json = {"name": "main", "image": f"example/{app}:{'missing' if draw.chance(0.015) else '1'}"}
        millicores = 100
        if self.needs_requests or draw.chance(0.8):
            millicores = draw.choice([100, 200] if kind == "DaemonSet" else [100, 250, 500, 700, 1100])
            container["resources"] = {"requests": {"cpu": f"{millicores}m", "memory": draw.choice(["128Mi", "512Mi", "1Gi"])}}
        self.pods += replicas
        self.millicores += replicas * millicores
        if self.level == "restricted" or draw.chance(0.1):
            container["securityContext"] = COMPLIANT
        if kind.endswith("Job"):
            return container | {"command": ["sh", "-c", "exit 0"]}
        port = {"name": "http", "containerPort": 8080} | self.maybe(0 if self.level else 0.12, hostPort=draw.choice([80, 8000, 9000]))
        probe = {"exec": {"command": ["false"]}, "failureThreshold": 1, "periodSeconds": 1} if draw.chance(0.02) \
            else {"httpGet": {"path": "/", "port": "http"}}
        return container | {"ports": [port]} | self.maybe(0.75, readinessProbe=probe)

    def placement(self, app: str, kind: str, others: list[str]) -> Json:
        draw, required = self.draw, "requiredDuringSchedulingIgnoredDuringExecution"
        pod = self.maybe(0.2, nodeSelector=draw.choice([{"disk": "ssd"}, {"disk": "ssd"}, {ZONE: "a"}]))
        pod |= self.maybe(0.25, tolerations=[{"key": "dedicated", "operator": "Exists"}])
        if draw.chance(0.3):
            name, value = draw.choice([("high", 1000), ("low", 10)])
            pod["priorityClassName"] = self.add("PriorityClass", name, value=value, **self.maybe(0.15, preemptionPolicy="Never"))
        if kind not in REPLICATED:
            return pod

        def term(of: str) -> Json:
            return {"labelSelector": {"matchLabels": {"app": of}}, "topologyKey": draw.choice([HOST, HOST, ZONE])}

        affinities: list[Json] = [
            {"podAntiAffinity": {required: [term(app)]}}, {"podAntiAffinity": {required: [term(draw.choice([app, *others]))]}},
            {"podAntiAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": [{"weight": 100, "podAffinityTerm": term(app)}]}},
            {"podAffinity": {required: [term(draw.choice(others or [app]))]}},
            {"nodeAffinity": {required: node_terms(ZONE, draw.sample("abc", 2))}},
            {"nodeAffinity": {required: node_terms(ZONE, ["b"], "NotIn")}}]
        spread = term(app) | {"maxSkew": 1, "whenUnsatisfiable": draw.choice(["DoNotSchedule", "DoNotSchedule", "ScheduleAnyway"])}
        return pod | self.maybe(0.1 if "nodeSelector" in pod else 0.4, affinity=draw.choice(affinities)) \
            | self.maybe(0.2, topologySpreadConstraints=[spread | self.maybe(0.4, nodeTaintsPolicy="Honor")])

    @staticmethod
    def mount(pod: Json, name: str, **source: Json) -> None:
        pod["containers"][0].setdefault("volumeMounts", []).append({"name": name, "mountPath": "/" + name})
        if source:
            pod.setdefault("volumes", []).append({"name": name, **source})

    def configure(self, app: str, pod: Json) -> None:
        draw, container = self.draw, pod["containers"][0]
        if draw.chance(0.35):
            pod["serviceAccountName"] = self.add("ServiceAccount", app)
        if draw.chance(0.4):
            reference = {"name": self.add("ConfigMap", app, data={"MODE": "live", "COLOR": "blue"})} | self.maybe(0.2, optional=True)
            if draw.chance(0.35):
                self.mount(pod, "settings", configMap=reference)
            elif draw.chance(0.5):
                container["envFrom"] = [{"configMapRef": reference}]
            else:
                container["env"] = [{"name": "MODE", "valueFrom": {"configMapKeyRef": reference | {"key": "MODE"}}}]
        if draw.chance(0.08):
            container.setdefault("envFrom", []).append({"secretRef": {"name": self.add("Secret", app, stringData={"USER": app})}})
        if draw.chance(0.1):
            self.mount(pod, "scratch", emptyDir={})

    def disk(self, app: str, kind: str, spec: Json) -> None:
        draw, pod = self.draw, spec["template"]["spec"]
        storage = "disks" if kind == "StatefulSet" else draw.choice(["disks", "disks", "local", "files"])
        shape = {"accessModes": ["ReadWriteMany" if storage == "files" else "ReadWriteOnce"], "storageClassName": storage}
        claim = shape | {"resources": {"requests": {"storage": "2Gi"}}}
        if storage == "disks":
            self.add("CSIDriver", DRIVER, spec={"attachRequired": True})
            self.add("StorageClass", storage, provisioner=DRIVER, volumeBindingMode="WaitForFirstConsumer",
                     reclaimPolicy=draw.choice(["Delete", "Delete", "Retain"]), allowVolumeExpansion=draw.chance(0.5))
        else:
            self.add("StorageClass", storage, provisioner="kubernetes.io/no-provisioner", volumeBindingMode="WaitForFirstConsumer")
            source: Json = {"nfs": {"server": "192.0.2.1", "path": "/" + app}} if storage == "files" else {
                "local": {"path": "/mnt/" + app}, "nodeAffinity": {"required": node_terms(HOST, [f"w{draw.randint(1, self.workers)}"])}}
            self.add("PersistentVolume", app, spec=shape | source | {"capacity": {"storage": "2Gi"}})
        if kind == "StatefulSet":
            self.mount(pod, "data")
            spec["volumeClaimTemplates"] = [{"metadata": {"name": "data"}, "spec": claim}]
            spec |= self.maybe(0.3, persistentVolumeClaimRetentionPolicy={"whenDeleted": "Delete",
                                                                          "whenScaled": draw.choice(["Delete", "Retain"])})
        else:
            self.mount(pod, "data", persistentVolumeClaim={"claimName": self.add("PersistentVolumeClaim", app, spec=claim)})

    def updates(self, app: str, kind: str) -> Json:
        if kind == "Deployment":
            strategies: list[Json] = [{"type": "Recreate"}, {"rollingUpdate": {"maxSurge": 0, "maxUnavailable": 1}},
                                      {"rollingUpdate": {"maxSurge": 1, "maxUnavailable": 0}}]
            return self.maybe(0.4, strategy=self.draw.choice(strategies)) | self.maybe(0.1, minReadySeconds=2)
        if kind == "StatefulSet":
            return {"serviceName": app} | self.maybe(0.3, podManagementPolicy="Parallel")
        return self.maybe(0.3 if kind == "DaemonSet" else 0, updateStrategy={"rollingUpdate": {"maxSurge": 1, "maxUnavailable": 0}})

    def routes(self, app: str, kind: str, labels: Json) -> None:
        draw = self.draw
        headless = self.maybe(0.7 if kind == "StatefulSet" else 0, clusterIP="None")
        self.add("Service", app, spec={"selector": draw.choice([{"app": app}, labels]), **(headless or self.maybe(0.2, type="NodePort")),
                                       "ports": [{"name": "web", "port": 80, "targetPort": draw.choice([8080, "http"])}]})
        if not headless and draw.chance(0.35):
            backend = {"service": {"name": app, "port": draw.choice([{"number": 80}, {"name": "web"}])}}
            self.add("Ingress", app, spec={"rules": [{"host": app + ".example.com",
                                                      "http": {"paths": [{"path": "/", "pathType": "Prefix", "backend": backend}]}}]})
