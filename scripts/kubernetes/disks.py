"""The lab's storage driver, and what its scripted kubelets do about disks. No data is stored anywhere.

The real attach/detach controller decides where a disk goes. `Driver` only confirms that, for every CSI driver, as the sidecars
external-attacher and external-resizer would. It never rejects a second node, so the controller alone keeps a disk on one.
For classes of the provisioner disks.lab.example, it also creates and deletes volumes, each in the zone of its first pod.
"""
import re
import threading
import time
from typing import Any, Protocol

Json = dict[str, Any]
STORAGE = "/apis/storage.k8s.io/v1/"
VOLUMES = "/api/v1/persistentvolumes"
PROVISIONER = "disks.lab.example"
ZONE = "topology.kubernetes.io/zone"
MANAGED = {"volumes.kubernetes.io/controller-managed-attach-detach": "true"}


class Api(Protocol):
    def call(self, method: str, path: str, body: Json | None = None) -> Json | None: ...


def claim_path(namespace: str, name: str) -> str:
    return f"/api/v1/namespaces/{namespace}/persistentvolumeclaims/{name}"


class Driver:
    def __init__(self, api: Api) -> None:
        self.api = api

    def start(self) -> None:
        threading.Thread(target=self.work, daemon=True).start()

    def work(self) -> None:
        while True:
            time.sleep(0.5)
            volumes = {one["metadata"]["name"]: one for one in (self.api.call("GET", VOLUMES) or {}).get("items", [])
                       if "csi" in one["spec"]}
            claims = (self.api.call("GET", "/api/v1/persistentvolumeclaims") or {}).get("items", [])
            for claim in claims:
                if "volumeName" not in claim["spec"]:
                    self.provision(claim)
                elif claim["spec"]["volumeName"] in volumes and claim["status"]["phase"] == "Bound":
                    self.resize(claim)
            if not volumes or not (attachments := self.api.call("GET", STORAGE + "volumeattachments")):
                continue
            for name, volume in volumes.items():
                self.attach(volume, [one for one in attachments["items"] if one["spec"]["source"].get("persistentVolumeName") == name])
                if volume["spec"]["csi"]["driver"] == PROVISIONER and volume["status"]["phase"] == "Released" \
                        and volume["spec"]["persistentVolumeReclaimPolicy"] == "Delete":
                    self.api.call("DELETE", f"{VOLUMES}/{name}")

    def provision(self, claim: Json) -> None:
        meta, spec = claim["metadata"], claim["spec"]
        notes = meta.get("annotations", {})
        if notes.get("volume.kubernetes.io/storage-provisioner") != PROVISIONER:
            return
        storage_class = self.api.call("GET", STORAGE + "storageclasses/" + spec["storageClassName"])
        node = self.api.call("GET", "/api/v1/nodes/" + notes.get("volume.kubernetes.io/selected-node", "w1"))
        if not storage_class or not node:
            return
        prefix, zone = f"{meta['namespace']}-{meta['name']}-", node["metadata"].get("labels", {}).get(ZONE)
        terms = [{"matchExpressions": [{"key": ZONE, "operator": "In", "values": [zone]}]}]
        # The name follows from the claim, so a second attempt creates no second volume.
        self.api.call("POST", VOLUMES, {
            "metadata": {"name": prefix + meta["uid"][:5], "generateName": prefix,
                         "annotations": {"pv.kubernetes.io/provisioned-by": PROVISIONER}},
            "spec": {"capacity": spec["resources"]["requests"], "accessModes": spec["accessModes"],
                     "storageClassName": spec["storageClassName"], "persistentVolumeReclaimPolicy": storage_class["reclaimPolicy"],
                     "claimRef": {"apiVersion": "v1", "kind": "PersistentVolumeClaim"}
                     | {key: meta[key] for key in ("namespace", "name", "uid")},
                     "csi": {"driver": PROVISIONER, "volumeHandle": meta["uid"]},
                     "nodeAffinity": {"required": {"nodeSelectorTerms": terms}} if zone else None}})

    def attach(self, volume: Json, attachments: list[Json]) -> None:
        finalizer = "external-attacher/" + re.sub("[^a-zA-Z0-9-]", "-", volume["spec"]["csi"]["driver"])
        hold, release = ({"metadata": {key: [finalizer]}} for key in ("finalizers", "$deleteFromPrimitiveList/finalizers"))
        meta = volume["metadata"]
        deleted = "deletionTimestamp" in meta
        if deleted and not attachments and finalizer in meta.get("finalizers", []):
            self.api.call("PATCH", f"{VOLUMES}/{meta['name']}", release)
        for one in attachments:
            path = STORAGE + "volumeattachments/" + one["metadata"]["name"]
            if "deletionTimestamp" in one["metadata"]:
                self.api.call("PATCH", path, release)
            elif not one["status"]["attached"] and not deleted:
                if self.api.call("PATCH", f"{VOLUMES}/{meta['name']}", hold) and self.api.call("PATCH", path, hold):
                    self.api.call("PATCH", path + "/status", {"status": {"attached": True}})

    def resize(self, claim: Json) -> None:
        """Grows a volume whose sizes are whole Gi, as those of the cases are."""
        requested = claim["spec"]["resources"]["requests"]
        sizes = [int(size[1]) for one in (requested, claim["status"]["capacity"]) if (size := re.fullmatch(r"(\d+)Gi", one["storage"]))]
        if len(sizes) == 2 and sizes[0] > sizes[1]:
            self.api.call("PATCH", f"{VOLUMES}/{claim['spec']['volumeName']}", {"spec": {"capacity": requested}})
            self.api.call("PATCH", claim_path(claim["metadata"]["namespace"], claim["metadata"]["name"]) + "/status",
                          {"status": {"capacity": requested}})


class NodeDisks:
    """Reports the disks of a node's pods as in use, and finds the pods whose disks are attached."""

    def __init__(self, node: str, api: Api) -> None:
        self.path, self.api = f"/api/v1/nodes/{node}", api
        self.needed: dict[str, set[str] | None] = {}  # by a pod's uid; None until its claims are bound
        self.mounted: set[str] = set()
        self.reported: list[str] | None = None
        self.next_look = 0.0

    def disks(self, pod: Json) -> set[str] | None:
        names = set()
        for source in filter(None, (one.get("persistentVolumeClaim") for one in pod["spec"].get("volumes", []))):
            claim = self.api.call("GET", claim_path(pod["metadata"]["namespace"], source["claimName"]))
            if not claim or "volumeName" not in claim["spec"] \
                    or not (volume := self.api.call("GET", f"{VOLUMES}/{claim['spec']['volumeName']}")):
                return None
            if csi := volume["spec"].get("csi"):
                driver = self.api.call("GET", STORAGE + "csidrivers/" + csi["driver"])
                if not driver or driver["spec"]["attachRequired"]:
                    names.add(f"kubernetes.io/csi/{csi['driver']}^{csi['volumeHandle']}")
        return names

    def update(self, pods: dict[str, Json]) -> None:
        self.needed = {uid: self.disks(pod) if self.needed.get(uid) is None else self.needed[uid] for uid, pod in pods.items()
                       if pod["status"]["phase"] not in ("Succeeded", "Failed")}
        self.mounted = {uid for uid, names in self.needed.items() if uid in self.mounted or names == set()}
        used = sorted({name for names in self.needed.values() for name in names or ()})
        if used != self.reported and self.api.call("PATCH", self.path + "/status", {"status": {"volumesInUse": used or None}}):
            self.reported = used
        if used == self.reported and len(self.mounted) < len(self.needed) and time.time() >= self.next_look:
            self.next_look = time.time() + 0.5
            attached = {one["name"] for one in (self.api.call("GET", self.path) or {}).get("status", {}).get("volumesAttached", [])}
            self.mounted |= {uid for uid, names in self.needed.items() if names is not None and names <= attached}
