"""Runs steps on real etcd processes on loopback."""
import http.client
import json
import os
import re
import socket
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

from .model import WAIT, State, Step, error_of, member, peer_url

PORTS = 8
# A follower starts an election after at most 2 s, and a leader without a quorum steps down as soon.
WAIT_SECONDS = 3
REQUEST_SECONDS = 2
# etcd adds or removes a voter only if it has been connected to its peers for 5 s.
HEALTH_SECONDS = 7
# A member serves once it has published its name. It retries a lost proposal after 7 s.
PUBLISH_SECONDS = 10


class Cluster:
    """Four machines with `PORTS` ports from `first_port`. Each keeps its flags, as a static pod does."""

    def __init__(self, names: list[str], directory: Path, first_port: int) -> None:
        self.names, self.directory = names, directory
        # A joining member asks its peers in the order of their URLs, so the ports have that order. The peer port is one higher.
        self.ports = {name: first_port + 2 * i for i, name in enumerate(sorted(names, key=peer_url))}
        self.flags: dict[str, dict[str, str]] = {}
        self.processes: dict[str, subprocess.Popen[bytes]] = {}
        self.last_start = 0.0
        # etcd and etcdctl also take options from the environment.
        self.environment = {"PATH": os.environ["PATH"], "GOMAXPROCS": "2"}
        for port in range(first_port, first_port + PORTS):
            try:
                socket.create_server(("127.0.0.1", port)).close()
            except OSError as error:
                raise OSError(f"port {port} is in use; choose others with --port") from error

    def url(self, machine: str, peer: bool = False) -> str:
        return f"http://127.0.0.1:{self.ports[machine] + peer}"

    def words(self, machine: str, text: str) -> list[str]:
        """Splits a command, and replaces its URLs and data directories with local ones."""
        for name in self.names:
            text = text.replace(peer_url(name), self.url(name, peer=True))
        return text.replace("/var/lib/", f"{machine}-").split()

    def run(self, step: Step) -> str:
        """Returns the error of a command, or an empty text."""
        if step == WAIT:
            time.sleep(WAIT_SECONDS)
        elif "kill" in step:
            self.kill(step["kill"])
        elif "restart" in step:
            self.start(step["restart"], "")
        elif "etcd" in step:
            self.start(step["on"], step["etcd"])
        else:
            return self.etcdctl(step["on"], step.get("etcdctl") or step["etcdutl"])
        return ""

    def start(self, machine: str, changes: str) -> None:
        self.kill(machine)
        client, peer = self.url(machine), self.url(machine, peer=True)
        # Pre-vote is the default since 3.5.
        flags = self.flags.setdefault(machine, {
            "--name": machine, "--data-dir": f"{machine}-etcd", "--pre-vote": "true",
            "--listen-client-urls": client, "--advertise-client-urls": client,
            "--listen-peer-urls": peer, "--initial-advertise-peer-urls": peer})
        for word in self.words(machine, changes):
            flag, _, value = word.partition("=")
            flags[flag] = value or "true"
        with open(self.directory / f"{machine}.log", "wb") as log:
            self.processes[machine] = subprocess.Popen(["etcd", *map("=".join, flags.items())], cwd=self.directory,
                                                       env=self.environment, stdout=log, stderr=log)
        deadline = time.monotonic() + 30
        while machine in self.running() and "starting server..." not in self.log(machine) and time.monotonic() < deadline:
            time.sleep(0.1)
        self.last_start = time.monotonic()

    def log(self, machine: str) -> str:
        return (self.directory / f"{machine}.log").read_text(errors="replace")

    def await_serving(self) -> None:
        """Waits until all running members serve, or have had the time for it."""
        while time.monotonic() < self.last_start + PUBLISH_SECONDS:
            if all(self.call(name, "maintenance/status") for name in self.running()):
                return
            time.sleep(0.25)

    def kill(self, machine: str) -> None:
        if process := self.processes.pop(machine, None):
            process.kill()
            process.wait()

    def close(self) -> None:
        for name in self.names:
            self.kill(name)

    def running(self) -> list[str]:
        return [name for name in self.names if name in self.processes and self.processes[name].poll() is None]

    def exits(self) -> dict[str, str]:
        """Returns the members that have exited by themselves, each with the reason in its log."""
        reasons = {}
        for name in sorted(set(self.processes) - set(self.running())):
            log = self.log(name)
            found = re.findall(r"(?m)(?:^panic: | C \| )(.*)", log) or re.findall("the member has been permanently removed.*cluster", log)
            reasons[name] = found[-1] if found else log.strip().rpartition("\n")[2]
        return reasons

    def etcdctl(self, machine: str, command: str) -> str:
        words = self.words(machine, command)
        if command.startswith(("member add", "member remove")):
            time.sleep(max(0, self.last_start + HEALTH_SECONDS - time.monotonic()))
        if command.startswith(("member remove", "member promote", "move-leader")):
            words[-1] = f"{int(self.members(machine).get(words[-1], {'ID': 1})['ID']):x}"
        done = subprocess.run(["etcdctl", f"--endpoints={self.url(machine)}", *words], cwd=self.directory, env=self.environment,
                              capture_output=True, text=True, timeout=60)
        return error_of(done.returncode, done.stderr)

    def call(self, machine: str, path: str, **body: str) -> dict[str, Any]:
        """Returns the response of etcd's HTTP gateway, which is empty after a failure. This costs much less than a run of etcdctl."""
        connection = http.client.HTTPConnection("127.0.0.1", self.ports[machine], timeout=REQUEST_SECONDS)
        try:
            connection.request("POST", f"/v3/{path}", json.dumps(body))
            response = connection.getresponse()
            return dict(json.load(response)) if response.status == 200 else {}
        except (OSError, http.client.HTTPException):
            return {}
        finally:
            connection.close()

    def members(self, machine: str) -> dict[str, dict[str, Any]]:
        by_url = {self.url(name, peer=True): name for name in self.names}
        return {by_url[found["peerURLs"][0]]: found for found in self.call(machine, "cluster/member/list").get("members", [])}

    def leads(self, machine: str) -> bool:
        status = self.call(machine, "maintenance/status")
        return bool(status) and status.get("leader") == status["header"]["member_id"]

    def state(self, machine: str) -> State:
        if not self.call(machine, "maintenance/status"):
            return State(serves=False, members=[], writes=False)
        # A spare machine has no API server in swarmsim, so both sides make the linearizable read of `endpoint health` there.
        writes = self.call(machine, "kv/put" if machine.startswith("cp") else "kv/range", key="a2V5")
        members = [member(name, "name" in found, "isLearner" in found) for name, found in self.members(machine).items()]
        return State(serves=True, members=sorted(members), writes=bool(writes))

    def states(self) -> dict[str, State]:
        """Observes all machines until two observations in a row are equal, and the members of a cluster agree on writes."""
        earlier = None
        with ThreadPoolExecutor(len(self.names)) as pool:
            for _ in range(8):
                states = dict(zip(self.names, pool.map(self.state, self.names), strict=True))
                # A request that is lost in an election blocks a member's reads for 7 s.
                writable = [state["members"] for state in states.values() if state["writes"]]
                if states == earlier and all(state["writes"] or state["members"] not in writable for state in states.values()):
                    break
                earlier = states
        return states
