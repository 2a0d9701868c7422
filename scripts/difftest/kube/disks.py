"""Draws the cases in which pods compete for a disk. Each pod is pinned to a node, so that no outcome is chance."""
from .sequences import APP, HOSTS, SETTLE, create, write
from .tables import Json, KubeDraw

NODES = ["w1", "w2"]
MODES = [["ReadWriteOnce"]] * 7 + [["ReadWriteOncePod"], ["ReadWriteMany"], ["ReadWriteOnce", "ReadOnlyMany"]]
CSI = {"csi": {"driver": "$NS", "volumeHandle": "disk"}}
SOURCES = [CSI] * 10 + [{"nfs": {"server": "192.0.2.1", "path": "/export"}}, {"hostPath": {"path": "/srv/absent"}}]


def user(node: str, ends: bool = False) -> Json:
    container: Json = {"image": "busybox", "command": ["sh", "-c", "exit 0"]} if ends else {"image": "nginx:1.27"}
    return {"nodeSelector": {HOSTS: node}, "restartPolicy": "Never" if ends else "Always",
            "containers": [container | {"name": "main", "volumeMounts": [{"name": "data", "mountPath": "/data"}]}],
            "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "web"}}]}


def storage(draw: KubeDraw, modes: list[str]) -> list[Json]:
    storage_class = {"metadata": {"name": "$NS"}, "provisioner": "kubernetes.io/no-provisioner", "allowVolumeExpansion": draw.chance(0.6)}
    return [
        *[create("CSIDriver", {"attachRequired": draw.chance(0.6)}, "$NS")] * draw.chance(0.3),
        {"do": "create", "kind": "StorageClass", "store": True, "body": storage_class},
        create("PersistentVolume", {"capacity": {"storage": "2Gi"}, "accessModes": modes, "storageClassName": "$NS",
                                    **draw.choice(SOURCES)}, "$NS"), SETTLE,
        create("PersistentVolumeClaim", {"accessModes": modes[:1], "storageClassName": "$NS",
                                         "resources": {"requests": {"storage": "2Gi"}}}), SETTLE]


def workload(draw: KubeDraw, kind: str, most: int) -> Json:
    if kind == "Pod":
        return user("w1")
    spec = {"replicas": draw.randint(1, most), "selector": {"matchLabels": APP},
            "template": {"metadata": {"labels": APP}, "spec": user("w1")}}
    strategies = [{}, {}, {"type": "Recreate"}, {"rollingUpdate": {"maxSurge": 0, "maxUnavailable": 1}}]
    return spec | ({"strategy": draw.choice(strategies)} if kind == "Deployment" else {})


def disks(draw: KubeDraw) -> list[Json]:
    modes, kind = draw.choice(MODES), draw.choice(["Deployment", "Deployment", "StatefulSet", "Pod", "Pod"])
    alone = modes == ["ReadWriteOncePod"]  # Which of two waiting pods gets such a claim is chance.
    steps = [*storage(draw, modes), create(kind, workload(draw, kind, 1 if alone else 2)), SETTLE]
    resize = write("merge", "PersistentVolumeClaim", {"spec": {"resources": {"requests": {"storage": draw.choice(["1Gi", "3Gi", "5Gi"])}}}})
    rival = create("Pod", user(draw.choice([*NODES, "w2"]), ends=draw.chance(0.25)), "rival")
    removal = write("delete", kind, {"gracePeriodSeconds": 0} if kind == "Pod" and draw.chance(0.4) else {})
    if kind != "Pod" and draw.chance(0.7):
        there, back = (write("merge", kind, {"spec": {"template": {"spec": {"nodeSelector": {HOSTS: node}}}}}) for node in NODES[::-1])
        changes = [there, draw.choice([back, removal, resize, write("merge", kind, {"spec": {"replicas": 0}}, sub="scale")])]
    else:
        changes = [rival, *draw.sample([removal, removal, resize, write("delete", "Pod", {}, "rival")], 2)]
    changes += draw.sample([resize, write("delete", "PersistentVolumeClaim", {}), write("delete", "PersistentVolume", {}, "$NS")],
                           draw.randint(0, 2))
    return steps + [step for change in changes for step in (change, SETTLE)]
