"""A lab that belongs to one case. Cases in one cluster would take each other's room, and could not lose nodes side by side."""
import contextlib
import os
import shlex
import socket
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

from ...advice.family import PROCESSORS, THRIFTY, pause
from ...engine import Failure
from ..cluster import KINDS, SCRIPTS, lab
from ..steps import until
from ..tables import Json
from .mirror import Mirror

PROGRAMS = ("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubectl", "openssl")
# What docs/reference/cluster-file.md tells a user to save, without roles and custom resources, which no case has.
SAVED = """pods nodes replicasets.v1.apps controllerrevisions.v1.apps jobs.v1.batch replicationcontrollers deployments.v1.apps
    daemonsets.v1.apps statefulsets.v1.apps cronjobs.v1.batch horizontalpodautoscalers.v2.autoscaling poddisruptionbudgets.v1.policy
    services ingresses.v1.networking.k8s.io ingressclasses.v1.networking.k8s.io networkpolicies.v1.networking.k8s.io configmaps
    serviceaccounts persistentvolumes persistentvolumeclaims storageclasses.v1.storage.k8s.io csinodes.v1.storage.k8s.io
    csidrivers.v1.storage.k8s.io volumeattachments.v1.storage.k8s.io resourcequotas limitranges priorityclasses.v1.scheduling.k8s.io
    runtimeclasses.v1.node.k8s.io namespaces mutatingwebhookconfigurations.v1.admissionregistration.k8s.io
    validatingwebhookconfigurations.v1.admissionregistration.k8s.io validatingadmissionpolicies.v1.admissionregistration.k8s.io""".split()


def reserve_ports() -> socket.socket:
    """Returns a socket on the first of a block of free ports. lab.py does not use that one, so it keeps other runs off the block."""
    for base in range(26000, 32000, 100):
        with contextlib.suppress(OSError), socket.create_server(("127.0.0.1", base)) as first:
            for offset in (1, 11, 21):
                socket.create_server(("127.0.0.1", base + offset)).close()
            return first.dup()
    raise Failure("no ports between 26000 and 32000 are free for another lab; lower --parallel")


class Lab:
    def __init__(self, directory: Path, port: int) -> None:
        self.directory = directory
        # Nothing else is inherited, so kubectl finds neither the user's clusters nor a proxy.
        self.environment = {"PATH": os.environ["PATH"], "HOME": str(directory / "home"), "KUBECONFIG": str(directory / "kubeconfig"),
                            "LAB_DIR": str(directory), "LAB_PORT": str(port), **THRIFTY}
        self.crashed: set[str] = set()

    def command(self, *words: str) -> None:
        done = subprocess.run([sys.executable, "-B", SCRIPTS / "lab.py", *words], env=self.environment, capture_output=True, text=True,
                              start_new_session=True)
        if done.returncode:
            raise Failure(f"lab.py {' '.join(words)} failed: {done.stderr.strip()}")

    def start(self, *words: str) -> None:
        with PROCESSORS:
            pause(0)
            self.command(*words)
        self.api = lab(self.directory / "kubeconfig")
        self.mirror = Mirror(self.api)

    def create(self, one: Json) -> None:
        kind, namespace = KINDS[one["kind"]], one["metadata"].get("namespace", "")
        if kind.name == "Node":
            self.api.must("merge", kind.path(name=one["metadata"]["name"]), one)
            return
        if namespace:
            self.api.send("create", KINDS["Namespace"].path(), {"metadata": {"name": namespace}})
            until(self.api, "the default account", lambda: self.api.send("get", KINDS["ServiceAccount"].path(namespace, "default")).ok)
        self.api.must("create", kind.path(namespace), one)

    def crash(self, node: str) -> None:
        self.command("crash", node)
        self.crashed.add(node)

    @contextlib.contextmanager
    def kubectl(self, step: str) -> Iterator["subprocess.Popen[bytes]"]:
        """Runs a step in the background. Its errors are in `errors`."""
        with open(self.directory / "kubectl.log", "wb") as log, subprocess.Popen(
                shlex.split(step), env=self.environment, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=log,
                cwd=self.directory, start_new_session=True) as process:
            try:
                yield process
            finally:
                process.kill()

    def errors(self) -> str:
        return (self.directory / "kubectl.log").read_text().strip().rpartition("\n")[2]

    def save(self) -> list[Json]:
        """Keeps the state for `restore`, and returns it as the documents that kubectl would print."""
        self.command("save")
        self.crashed_when_saved = set(self.crashed)
        documents = [{"at": time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())}, {"serverVersion": self.api.must("get", "/version")}]
        for resource in SAVED:
            plural, *group = resource.split(".", 2)
            listed = self.api.must("list", f"/apis/{group[1]}/{group[0]}/{plural}" if group else f"/api/v1/{plural}")
            for one in listed["items"]:
                one["metadata"].pop("managedFields", None)
                documents.append({"apiVersion": listed["apiVersion"], "kind": listed["kind"].removesuffix("List")} | one)
            documents.append({"read": resource})
        return documents

    def restore(self) -> None:
        self.start("restore")
        self.crashed = set(self.crashed_when_saved)


@contextlib.contextmanager
def fresh(workers: int) -> Iterator[Lab]:
    with reserve_ports() as ports, tempfile.TemporaryDirectory(prefix="swarmsim-lab-") as directory:
        own = Lab(Path(directory), ports.getsockname()[1])
        try:
            own.start("up", "--quick", "--workers", str(workers))
            own.api.require_fresh_lab()
            yield own
        finally:
            own.command("down")
