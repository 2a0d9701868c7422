"""Draws a database with its volumes, and changes of them."""
import json

from ...draw import Draw
from ..tables import Json
from .clusters import DRIVER, RandomCluster

NAMESPACE, NAME = "records", "store"
# The directory that matters, which each of these programs locks. For any other image it is /data.
DIRECTORIES = {"postgres": "/var/lib/postgresql/data", "mysql": "/var/lib/mysql", "mongo": "/data/db"}
TAGS = {"postgres": ("16", "16.4"), "mysql": ("8", "8.4"), "mongo": ("7", "7.0.14")}
DISPOSABLE = {"cache": "/var/cache/store", "logs": "/var/log/store", "scratch": "/tmp", "socket": "/var/run/store"}


def claim(name: str) -> Json:
    return {"persistentVolumeClaim": {"claimName": name}}


class Database:
    """Adds itself to a cluster, in a namespace without policies."""

    def __init__(self, cluster: RandomCluster) -> None:
        draw = cluster.draw
        self.kind, self.image = draw.choice(["Deployment", "StatefulSet"]), draw.choice(list(DIRECTORIES))
        cluster.namespace = cluster.add("Namespace", NAMESPACE)
        cluster.add("CSIDriver", DRIVER, spec={"attachRequired": True})
        cluster.add("StorageClass", "disks", provisioner=DRIVER, volumeBindingMode="WaitForFirstConsumer")
        other = draw.choice(list(DISPOSABLE))
        for name in ("data", other, "spare"):
            cluster.add("PersistentVolumeClaim", name, spec={"accessModes": ["ReadWriteOnce"], "storageClassName": "disks",
                                                             "resources": {"requests": {"storage": "2Gi"}}})
        self.volumes: list[Json] = [{"name": name, **(claim(name) if draw.chance(share) else {"emptyDir": {}})}
                                    for name, share in (("data", 0.8), (other, 0.3))]
        self.mounts: list[Json] = [{"name": "data", "mountPath": DIRECTORIES[self.image], **cluster.maybe(0.3, subPath="files")},
                                   {"name": other, "mountPath": DISPOSABLE[other]}]
        container = {"name": "main", "image": f"{self.image}:{TAGS[self.image][0]}", "volumeMounts": self.mounts,
                     "env": [{"name": name, "value": "invented"} for name in ("POSTGRES_PASSWORD", "MYSQL_ROOT_PASSWORD")
                             if name.lower().startswith(self.image)]}
        pod = {"containers": [container], "volumes": self.volumes, "terminationGracePeriodSeconds": 5}
        updates = {"serviceName": NAME} if self.kind == "StatefulSet" else cluster.maybe(0.7, strategy={"type": "Recreate"})
        cluster.add(self.kind, NAME, spec={"replicas": 1, "selector": {"matchLabels": {"app": NAME}}, **updates,
                                           "template": {"metadata": {"labels": {"app": NAME}}, "spec": pod}})

    def change(self, draw: Draw) -> list[str]:
        """Returns kubectl's arguments."""
        at = draw.choice([0, 0, 1])
        volume, mount, name = f"volumes/{at}", f"containers/0/volumeMounts/{at}", {"name": self.volumes[at]["name"]}
        edits: list[Json] = [
            {volume: name | {"emptyDir": {}}}, {volume: name | claim("spare")}, {volume: None, mount: None},
            {mount: self.mounts[at] | {"subPath": "v2"}}, {mount + "/mountPath": "/mnt/store"},
            {mount + "/mountPath": self.mounts[at]["mountPath"] + "/"}, {volume + "/name": "disk", mount + "/name": "disk"},
            {"containers/0/image": f"{self.image}:{TAGS[self.image][1]}"}]
        patch = [{"path": "/spec/template/spec/" + path, **({"op": "replace", "value": value} if value else {"op": "remove"})}
                 for path, value in draw.choice(edits).items()]
        return ["patch", f"{self.kind.lower()}/{NAME}", "-n", NAMESPACE, "--type=json", "-p", json.dumps(patch, separators=(",", ":"))]
