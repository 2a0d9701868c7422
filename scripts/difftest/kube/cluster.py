"""One side of the comparison: the lab or a served swarmsim."""
import contextlib
import http.client
import json
import os
import re
import ssl
import subprocess
import tempfile
import threading
import time
import urllib.parse
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from ..engine import Failure
from .tables import Json

SCRIPTS = Path(__file__).resolve().parents[2] / "kubernetes"
TIMEOUT_SECONDS = 90
CONTENT_TYPES = {"merge": "application/merge-patch+json", "strategic": "application/strategic-merge-patch+json",
                 "json": "application/json-patch+json", "apply": "application/apply-patch+yaml"}
METHODS = {"create": "POST", "get": "GET", "list": "GET", "update": "PUT", "delete": "DELETE", "deletecollection": "DELETE"}


@dataclass(frozen=True)
class Kind:
    name: str
    version: str
    namespaced: bool

    @property
    def plural(self) -> str:
        return re.sub("ys$", "ies", re.sub("sss$", "sses", self.name.lower() + "s")).replace("endpointss", "endpoints")

    def path(self, namespace: str = "", name: str = "", sub: str = "") -> str:
        inside = ["namespaces", namespace] if self.namespaced and namespace else []
        steps = [urllib.parse.quote(step, safe="") for step in [*inside, self.plural, name, sub] if step]
        return "/".join(["/api" if self.version == "v1" else "/apis", self.version, *steps])


# A kind with * has no namespace.
KINDS = {name.strip("*"): Kind(name.strip("*"), version, "*" not in name) for version, names in {
    "v1": "Pod Service ConfigMap Secret ServiceAccount PersistentVolumeClaim ResourceQuota LimitRange Endpoints ReplicationController "
          "PersistentVolume* Namespace* Node*",
    "apps/v1": "Deployment ReplicaSet DaemonSet StatefulSet ControllerRevision",
    "batch/v1": "Job CronJob",
    "policy/v1": "PodDisruptionBudget",
    "autoscaling/v2": "HorizontalPodAutoscaler",
    "networking.k8s.io/v1": "NetworkPolicy Ingress",
    "discovery.k8s.io/v1": "EndpointSlice",
    "coordination.k8s.io/v1": "Lease",
    "storage.k8s.io/v1": "StorageClass* CSIDriver* VolumeAttachment*",
    "scheduling.k8s.io/v1": "PriorityClass*",
    "rbac.authorization.k8s.io/v1": "Role RoleBinding ClusterRole* ClusterRoleBinding*",
    "admissionregistration.k8s.io/v1": "ValidatingWebhookConfiguration* MutatingWebhookConfiguration*",
    "apiregistration.k8s.io/v1": "APIService*",
    "apiextensions.k8s.io/v1": "CustomResourceDefinition*",
    "diff.example.com/v1": "Widget",
}.items() for name in names.split()}

# What a fresh lab holds, as NAMESPACE/NAME. It has no object of the other kinds.
FRESH = {
    "Namespace": "/(default|kube-system|kube-public|kube-node-lease)", "Node": r"/(cp|w)\d+", "Service": "default/kubernetes",
    "Endpoints": "default/kubernetes", "EndpointSlice": "default/kubernetes", "ServiceAccount": ".*/default",
    "ConfigMap": ".*/kube-root-ca.crt|"
                 "kube-system/(extension-apiserver-authentication|kube-apiserver-legacy-service-account-token-tracking)",
    "Lease": r"kube-node-lease/(cp|w)\d+|kube-system/(apiserver-\w+|kube-scheduler|kube-controller-manager)",
    "PriorityClass": "/system-(cluster|node)-critical", "ClusterRole": "/(system:.*|cluster-admin|admin|edit|view)",
    "ClusterRoleBinding": "/(system:.*|cluster-admin)", "RoleBinding": "kube-(system|public)/system:.*",
    "Role": "kube-(system|public)/(system:.*|extension-apiserver-authentication-reader)",
    "APIService": r"/v\d\.(|apps|autoscaling|batch|policy|[a-z.]+\.k8s\.io)"}


@dataclass
class Response:
    code: int
    body: Any
    warnings: list[str]

    @property
    def ok(self) -> bool:
        return self.code < 300


class Cluster:
    """A client of one API server, with a connection for each thread."""

    def __init__(self, url: str, token: str = "", authority: str | None = None) -> None:
        self.url, self.token = urllib.parse.urlsplit(url), token
        self.tls = ssl.create_default_context(cafile=authority) if authority else None
        self.local = threading.local()
        self.timeout_seconds: float = TIMEOUT_SECONDS

    def send(self, do: str, path: str, body: Any = None, query: Json | None = None) -> Response:
        headers = {"User-Agent": "differential", "Accept": "application/json", "Content-Type": CONTENT_TYPES.get(do, "application/json")}
        if self.token:
            headers["Authorization"] = "Bearer " + self.token
        # Servers close idle connections, and a write must not be sent twice.
        if time.monotonic() - getattr(self.local, "used", float("-inf")) > 20:
            self.local.connection = (http.client.HTTPSConnection(self.url.netloc, timeout=self.timeout_seconds, context=self.tls)
                                     if self.tls
                                     else http.client.HTTPConnection(self.url.netloc, timeout=self.timeout_seconds))
        self.local.used = float("-inf")
        try:
            self.local.connection.request(METHODS.get(do, "PATCH"), path + ("?" + urllib.parse.urlencode(query) if query else ""),
                                          None if body is None else json.dumps(body).encode(), headers)
            response = self.local.connection.getresponse()
            text = response.read().decode(errors="replace")
        except (OSError, http.client.HTTPException) as error:
            self.local.connection.close()
            if self.tls and do == "strategic" and isinstance(error, http.client.RemoteDisconnected):
                return Response(599, {"kind": "Status", "message": "the handler has panicked"}, [])
            raise Failure(f"{self.url.netloc} did not respond to {do} {path}: {error}") from error
        self.local.used = time.monotonic()
        warnings = [re.sub(r"\\(.)", r"\1", text) for text in re.findall(r'299 - "((?:[^"\\]|\\.)*)"', response.getheader("Warning", ""))]
        return Response(response.status, json.loads(text) if text.startswith("{") else {"text": text}, warnings)

    def must(self, do: str, path: str, body: Any = None, query: Json | None = None) -> Any:
        response = self.send(do, path, body, query)
        if not response.ok:
            raise Failure(f"{self.url.netloc} rejected {do} {path}: {response.body.get('message', response.body)}")
        return response.body

    def items(self, kind: str, namespace: str = "") -> list[Json]:
        return list(self.must("list", KINDS[kind].path(namespace))["items"])

    def wait(self, seconds: float) -> None:
        time.sleep(seconds)

    def require_fresh_lab(self) -> None:
        nodes = self.items("Node")
        if not nodes or any(not node["status"]["nodeInfo"]["containerRuntimeVersion"].startswith("scripted:") for node in nodes):
            raise Failure("this is not the lab with its scripted kubelets, and random pods must not really run; start one with lab.py up")
        for kind in KINDS:
            for one in [] if kind == "Widget" else self.items(kind):
                key = one["metadata"].get("namespace", "") + "/" + one["metadata"]["name"]
                if not re.fullmatch(FRESH.get(kind, ""), key) or kind == "APIService" and one["spec"].get("service"):
                    raise Failure(f"the cluster holds more than a fresh lab, such as the {kind} {key.lstrip('/')}; "
                                  "start a new one with lab.py down and lab.py up")


def lab(kubeconfig: Path) -> Cluster:
    """Returns the current context of a kubeconfig that lab.py has written."""
    try:
        config = json.loads(kubeconfig.read_text())
        context = next(one["context"] for one in config["contexts"] if one["name"] == config["current-context"])
        server = next(one["cluster"] for one in config["clusters"] if one["name"] == context["cluster"])
        token = next(one["user"]["token"] for one in config["users"] if one["name"] == context["user"])
        return Cluster(server["server"], token, server["certificate-authority"])
    except (OSError, ValueError, LookupError, TypeError, StopIteration) as error:
        raise Failure(f"{kubeconfig} is not a kubeconfig as lab.py writes it, in JSON and with a token: {error!r}") from error


class Served(Cluster):
    """A swarmsim in lockstep: its time passes only in requests and in `wait`."""

    def __init__(self, directory: Path, planes: int, workers: int) -> None:
        self.directory, self.size = directory, ("--control-planes", str(planes), "--workers", str(workers))
        self.start()

    def start(self) -> None:
        simulator(self.directory, "up", *self.size)
        self.servers = re.findall(r"server: https?(://\S+)", (self.directory / "kubeconfig").read_text())
        super().__init__("http" + self.servers[0])
        self.control = Cluster("http://" + (self.directory / "control").read_text().strip())

    def restart(self) -> str:
        """Replaces the cluster with a fresh one, and returns what the old one has printed since its start."""
        simulator(self.directory, "down")
        log = (self.directory / "serve.log").read_text().partition("Ctrl-C")[2]
        self.start()
        return log

    def wait(self, seconds: float) -> None:
        self.control.must("create", "/skip", query={"seconds": seconds})

    def now(self) -> float:
        return float(self.control.must("get", "/state")["nanos"]) / 1e9


def simulator(directory: Path, *arguments: str) -> None:
    done = subprocess.run([SCRIPTS / "simulator", *arguments], env=os.environ | {"SIM_DIR": str(directory)},
                          capture_output=True, text=True, start_new_session=True)
    if done.returncode:
        raise Failure(f"scripts/kubernetes/simulator {' '.join(arguments)} failed: {done.stderr}")


@contextlib.contextmanager
def served(planes: int, workers: int) -> Iterator[Served]:
    with tempfile.TemporaryDirectory(prefix="swarmsim-") as name:
        directory = Path(name)
        try:
            yield Served(directory, planes, workers)
        finally:
            if (directory / "pid").exists():
                simulator(directory, "down")
