"""A copy of a lab's objects that watches keep current, so that no short change is overlooked."""
import http.client
import json
import threading
import time
from typing import Any

from ...engine import Failure
from ..cluster import KINDS, Cluster
from ..tables import Json
from .clusters import WORKLOADS
from .provided import Objects, routes, serving, shared

WATCHED = (*WORKLOADS, "Node", "Namespace", "Service", "EndpointSlice", "Ingress", "PersistentVolumeClaim", "PersistentVolume",
           "VolumeAttachment", "ResourceQuota", "HorizontalPodAutoscaler")


def substance(one: Json) -> list[Any]:
    return [one.get(key) for key in ("spec", "status", "endpoints", "ports")] \
        + [one.get("metadata", {}).get(key) for key in ("labels", "finalizers", "deletionTimestamp")]


class Mirror:
    """Its threads end with the API server."""

    def __init__(self, api: Cluster) -> None:
        self.api, self.lock = api, threading.RLock()
        self.by_uid: dict[str, dict[str, Json]] = {}
        self.changed = time.monotonic()
        self.uninterrupted: set[str] = set()  # A workload leaves this set when it has no ready pod.
        self.shared: set[str] = set()  # A database joins this set when two of its pods run on one directory.
        self.failing_since: dict[str, float | None] = {}  # The services that are timed; None while requests to one succeed.
        self.route_gaps: dict[str, float] = {}  # For how many seconds requests to each have failed, in gaps that have ended.
        self.broken = ""
        versions = {}
        for kind in WATCHED:
            listed = api.must("list", KINDS[kind].path())
            self.by_uid[kind] = {one["metadata"]["uid"]: one | {"kind": kind} for one in listed["items"]}
            versions[kind] = listed["metadata"]["resourceVersion"]
        for start in versions.items():
            threading.Thread(target=self.watch, args=start, daemon=True).start()

    def objects(self) -> Objects:
        if self.broken:
            raise Failure(self.broken)
        with self.lock:
            return {kind: list(found.values()) for kind, found in self.by_uid.items()}

    def time_routes(self) -> None:
        """Starts timing the gaps of the services that work now."""
        with self.lock:
            self.failing_since = {name: None for name, route in routes(self.objects()).items()
                                  if name.startswith("Service ") and not route["dead"]}
            self.route_gaps = {}

    def sample_routes(self) -> None:
        found, now = routes(self.objects()), time.monotonic()
        for name, since in self.failing_since.items():
            if name not in found or found[name]["dead"]:
                self.failing_since[name] = since or now
            elif since:
                self.route_gaps[name] = round(self.route_gaps.get(name, 0) + now - since, 1)
                self.failing_since[name] = None

    def watch(self, kind: str, version: str) -> None:
        connection = http.client.HTTPSConnection(self.api.url.netloc, context=self.api.tls)
        try:
            while True:
                connection.request("GET", f"{KINDS[kind].path()}?watch=1&resourceVersion={version}",
                                   headers={"Authorization": "Bearer " + self.api.token})
                response = connection.getresponse()
                if response.status == 429:  # The server is still filling its cache.
                    response.read()
                for line in response:
                    event = json.loads(line)
                    version = event["object"]["metadata"]["resourceVersion"]
                    self.receive(kind, event["object"], event["type"] == "DELETED")
                time.sleep(0.2)
        except (OSError, ValueError, KeyError, Failure, http.client.HTTPException) as error:
            self.broken = self.broken or f"the watch of the kind {kind} has ended: {error!r}"
        finally:
            connection.close()

    def receive(self, kind: str, one: Json, deleted: bool) -> None:
        with self.lock:
            old = self.by_uid[kind].pop(one["metadata"]["uid"], {})
            if not deleted:
                self.by_uid[kind][one["metadata"]["uid"]] = one
            if deleted or substance(old) != substance(one):
                self.changed = time.monotonic()
            if kind == "Pod" and self.uninterrupted:
                self.uninterrupted &= serving(self.objects())
            if kind == "Pod":
                self.shared |= shared(self.objects())
            if kind in ("Pod", "Service", "EndpointSlice") and self.failing_since:
                self.sample_routes()
