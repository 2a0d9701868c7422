"""A real swarm that belongs to one case. It needs root.

Each machine has its own namespaces for the network, mounts, processes and host name, and its own /run and /srv. The machines share a
bridge in one more namespace, so they reach neither the host's network nor its Docker.
"""
import contextlib
import json
import os
import shlex
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

from ..advice.family import PROCESSORS, THRIFTY, Json, pause
from ..engine import Engine, Failure
from . import images

PROGRAMS = ("docker", "dockerd", "containerd", "runc", "busybox", "tini", "ip", "iptables", "unshare", "nsenter")
BIND_PATHS = [f"/srv/{name}{suffix}" for name in ("db", "sessions", "uploads", "logs", "cache", "static") for suffix in ("", "-new")]
TIMEOUT_SECONDS = 120
# The machine runs until its input ends, so it cannot outlive the test. A line of input shuts it down in order.
BOOT = """set -e
hostname "$1"; mount -t tmpfs tmpfs /run; mount --bind srv /srv; mkdir -p /etc/docker; mount --bind etc /etc/docker
echo booted; read -r connected
ip link set lo up; ip address add "$2/24" dev eth0; ip link set eth0 up
dockerd --data-root "$PWD/data" -H "unix://$PWD/docker.sock" -H unix:///run/docker.sock --cgroup-parent "$3" \
  --exec-opt native.cgroupdriver=cgroupfs >>dockerd.log 2>&1 &
read -r shutdown; kill $!; wait
"""


def until(what: str, condition: Callable[[], object]) -> None:
    deadline, cause = time.monotonic() + TIMEOUT_SECONDS, ""
    while time.monotonic() < deadline:
        try:
            if condition():
                return
        except Failure as error:
            cause = f": {error}"
        pause(0.3)
    raise Failure(f"waited {TIMEOUT_SECONDS} s in vain for {what}{cause}")


class Namespaces:
    """A shell script in a new network namespace, and any others. It prints a line when it is ready."""

    def __init__(self, directory: Path, *words: str) -> None:
        self.process = subprocess.Popen(["unshare", "--net", *words], cwd=directory, env={"PATH": os.environ["PATH"], **THRIFTY}, bufsize=0,
                                        stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, start_new_session=True)
        assert self.process.stdout
        if (line := self.process.stdout.readline().decode().strip()) != "booted":
            self.end()
            raise Failure(f"cannot create the namespaces of a lab, which needs root: {line}")

    def proceed(self) -> None:
        assert self.process.stdin
        self.process.stdin.write(b"\n")

    def ip(self, *commands: str) -> None:
        done = subprocess.run(["nsenter", "-t", str(self.process.pid), "--net", "ip", "-batch", "-"], input="\n".join(commands),
                              capture_output=True, text=True)
        if done.returncode:
            raise Failure(f"cannot build the network of a lab: {done.stderr.strip()}")

    def end(self) -> None:
        if self.process.returncode is None:
            self.process.communicate()


class Machine:
    def __init__(self, directory: Path, number: int, manager: bool) -> None:
        self.name, self.number, self.address, self.manager = f"node{number}", number, f"192.0.2.{number}", manager
        self.directory = directory / self.name
        self.engine = Engine(f"unix://{self.directory}/docker.sock")
        self.running: Namespaces | None = None
        for name in ("etc", "srv"):
            (self.directory / name).mkdir(parents=True)

    def start(self, switch: Namespaces) -> None:
        self.running = Namespaces(self.directory, "--uts", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc", "tini", "--",
                                  "sh", "-c", BOOT, "boot", self.name, self.address, "/" + self.directory.parent.name)
        pid = self.running.process.pid
        switch.ip(f"link add v{pid} type veth peer name eth0 address 02:00:00:00:00:0{self.number} netns {pid}",
                  f"link set v{pid} master switch up")
        self.running.proceed()
        until(f"dockerd on {self.name}", lambda: self.engine.request("GET", "/_ping").ok)

    def stop(self, orderly: bool = False) -> None:
        if self.running:
            if orderly:
                self.running.proceed()
            self.running.end()
            self.running = None

    def post(self, path: str, body: object = None, **query: object) -> bytes:
        response = self.engine.post(path, body, **query)
        if not response.ok:
            raise Failure(f"{self.name}: POST {path}: {response.outcome}")
        return bytes(response.content)

    def execute(self, container: str, script: str) -> list[str]:
        created = json.loads(self.post(f"/containers/{container}/exec", {"Cmd": ["sh", "-c", script + "\necho end"], "AttachStdout": True}))
        frames, output = self.post(f"/exec/{created['Id']}/start", {}), b""
        while frames:
            end = 8 + int.from_bytes(frames[4:8], "big")
            output, frames = output + frames[8:end], frames[end:]
        if not output.endswith(b"end\n"):
            raise Failure(f"a script in a container on {self.name} did not end: {output.decode()}")
        return output.decode().splitlines()[:-1]


class Lab:
    def __init__(self, directory: Path, nodes: list[Json]) -> None:
        self.directory = directory
        machines = [Machine(directory, at + 1, node["role"] == "manager") for at, node in enumerate(nodes)]
        self.machines = {one.name: one for one in machines}
        self.switch = Namespaces(directory, "sh", "-c", "echo booted; read -r end")

    def start(self, nodes: list[Json]) -> None:
        self.switch.ip("link add switch type bridge", "link set switch up")
        first = self.machines["node1"]
        for machine, node in zip(self.machines.values(), nodes, strict=True):
            for path in set(BIND_PATHS) - set(node["lacks"]):
                (machine.directory / path[1:]).mkdir()
            machine.start(self.switch)
            machine.post("/images/load", images.archive(node["lacks"]))
            addresses = {"ListenAddr": "0.0.0.0:2377", "AdvertiseAddr": machine.address}
            if machine is first:
                machine.post("/swarm/init", addresses)
            else:
                token = self.get("/swarm")["JoinTokens"][node["role"].title()]
                machine.post("/swarm/join", addresses | {"RemoteAddrs": [first.address + ":2377"], "JoinToken": token})
            self.label(machine.name, node["labels"])

    def label(self, name: str, labels: Json) -> None:
        def updated() -> bool:
            node = self.get(f"/nodes/{name}")
            self.managers()[0].post(f"/nodes/{node['ID']}/update", node["Spec"] | {"Labels": labels}, version=node["Version"]["Index"])
            return True

        until(f"the labels of {name}", updated)

    def managers(self) -> list[Machine]:
        return [one for one in self.machines.values() if one.manager and one.running]

    def get(self, path: str) -> Any:
        return self.managers()[0].engine.get(path)

    def docker(self, *words: str) -> "subprocess.CompletedProcess[str]":
        # Nothing else is inherited, so docker finds neither the user's contexts nor credentials.
        environment = {"PATH": os.environ["PATH"], "HOME": str(self.directory), **THRIFTY}
        try:
            return subprocess.run(["docker", "-H", self.managers()[0].engine.address, *words], cwd=self.directory, env=environment,
                                  stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=TIMEOUT_SECONDS, start_new_session=True)
        except subprocess.TimeoutExpired as error:
            raise Failure(f"docker {shlex.join(words)} did not end") from error

    def save(self) -> list[Json]:
        """Returns what docs/reference/swarm-file.md tells a user to save."""
        documents = [json.loads(self.docker("info", "--format", "{{json .}}").stdout)]
        for of_this_machine in ("ClientInfo", "IndexServerAddress", "RegistryConfig", "KernelVersion"):
            documents[0].pop(of_this_machine, None)
        for kind in ("node", "service", "network", "secret", "config"):
            if ids := [one.get("ID") or one["Id"] for one in self.get(f"/{kind}s")]:
                documents += json.loads(self.docker(kind, "inspect", *ids).stdout)
        return [*documents, *self.get("/tasks")]  # docker inspect prints the same, but failing tasks vanish while it runs.

    def stop(self) -> None:
        for machine in self.machines.values():
            machine.stop()
        self.switch.end()
        remove_control_groups(self.directory.name)


def remove_control_groups(name: str) -> None:
    root = Path("/sys/fs/cgroup")
    for group in (root / name, *root.glob(f"*/{name}")):
        for path, _, _ in os.walk(group, topdown=False):
            with contextlib.suppress(OSError):
                os.rmdir(path)


@contextlib.contextmanager
def fresh(nodes: list[Json]) -> Iterator[Lab]:
    with tempfile.TemporaryDirectory(prefix="swarmsim-lab-") as directory:
        lab = Lab(Path(directory), nodes)
        try:
            with PROCESSORS:
                pause(0)
                lab.start(nodes)
            yield lab
        finally:
            lab.stop()
