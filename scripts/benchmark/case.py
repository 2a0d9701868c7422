"""The inputs of the benchmark, which grow in proportion to a size."""

import base64
import json
import shlex
import zlib
from collections.abc import Sequence
from contextlib import ExitStack
from datetime import datetime, timedelta
from functools import cached_property
from pathlib import Path

from .build import VERDICTS, Build, Cost, Server, timed


class Case:
    """One build with one orchestrator and size. For each unit of size, a cluster has six workers and two workloads of ten replicas."""

    def __init__(self, build: Build, orchestrator: str, size: int, servers: ExitStack) -> None:
        self.build = build
        self.orchestrator = orchestrator
        self.is_swarm = orchestrator == "swarm"
        self.client = "docker" if self.is_swarm else "kubectl"
        self.size = size
        self.servers = servers
        self.directory = build.scratch / f"{orchestrator}-{size}"
        self.directory.mkdir()

    def either(self, swarm: str, kubernetes: str) -> str:
        return swarm if self.is_swarm else kubernetes

    def run(self, line: str, codes: Sequence[int] = VERDICTS, stdin: str = "") -> Cost:
        return timed([self.build.launcher, *shlex.split(line)], self.directory, codes, stdin)

    def start(self, line: str, ready: str) -> Server:
        server = Server([self.build.launcher, *shlex.split(line)], self.directory, ready)
        self.servers.callback(server.stop)
        return server

    def write(self, name: str, text: str) -> Path:
        file = self.directory / name
        file.parent.mkdir(exist_ok=True)
        file.write_text(text)
        return file

    def text(self, steps: Sequence[str] = (), rest: str = "") -> str:
        """Returns a scenario that starts the workloads, and continues with these steps and keys."""
        if self.is_swarm:
            create = "docker: service create -d --name {} --replicas 10 nginx"
            publish = "docker: service update -d --publish-add 30080:80 web0"
        else:
            create = "kubectl: create deployment {} --image nginx --replicas 10"
            publish = "kubectl: create service nodeport web0 --tcp 80:80 --node-port 30080"
        start = [f"at: {10_000 + 50 * i}ms, {create.format(f'web{i}')}" for i in range(2 * self.size)]
        workers = f"{{count: {6 * self.size}, zones: [a, b, c]}}"
        lines = [
            "scenario: 1",
            "name: bench",
            "about: A cluster of the benchmark.",
            f"cluster: {{orchestrator: {self.orchestrator}, managers: {{count: 3, zones: [a, b, c]}}, workers: {workers}}}",
            "steps:",
            *(f"  - {{{step}}}" for step in [*start, f"at: {11 + self.size // 10}s, {publish}", *steps]),
        ]
        return "\n".join([*lines, rest])

    @cached_property
    def restart(self) -> str:
        return self.either("service update -d --force web1", "rollout restart deployment/web1")

    @cached_property
    def passing(self) -> Path:
        steps = ["at: 100s, crash: w1, for: 1m", f"at: 3m, {self.client}: {self.restart}", "at: 4m, crash: leader, for: 30s"]
        return self.write("passing.yaml", self.text(steps, "ends: 8m\nexpect: {always: [{from: 90s, that: running(web0) >= 5}]}"))

    @cached_property
    def failing(self) -> Path:
        steps = ["at: 20s, pause: w2, for: 5s", "at: 30s, crash: w1", "at: 40s, crash: m2", "at: 50s, crash: m3"]
        return self.write("failing.yaml", self.text(steps, "ends: 2m\nexpect: {at: [{time: 90s, that: writable}]}"))

    def exercise(self, ending: str, goal: str = "ends: healthy") -> str:
        """Returns an exercise in which a worker must be started, with its solution or its answer."""
        goals = f"[{{text: w1 runs, if: up(w1)}}, {{text: All is well, {goal}}}]"
        return self.text(["at: 90s, crash: w1"], f"exercise:\n  title: A worker is off\n  start: 100s\n  goals: {goals}\n  {ending}\n")

    @staticmethod
    def wrong_answer(second: int) -> str:
        return f"answer: {{until: 200s, lines: [{{at: {second}s, on: m1, shell: hostname}}]}}"

    def link(self, scenario: str) -> str:
        return "live.html#v=1&scenario=" + base64.urlsafe_b64encode(zlib.compress(scenario.encode())).decode()

    def serve(self, line: str) -> Server:
        options = "" if self.is_swarm else "--api-port 0 --kubeconfig kubeconfig"
        return self.start(f"serve {line} --port 0 --control-port 0 {options}", "Ctrl-C")

    def serve_workloads(self, session: str) -> Server:
        """Serves the cluster, and pauses it once its workloads run."""
        server = self.serve(f"{self.write('served.yaml', self.text())} --steps --orchestrator {self.orchestrator} --record {session}")
        server.request("POST", "/pause")
        server.request("POST", "/skip?until=2m")
        return server

    @cached_property
    def served(self) -> Server:
        return self.serve_workloads("shared-session")

    def run_beside_served(self, line: str) -> Cost:
        self.served.request("POST", "/resume")
        cost = self.run(line, (0,))
        self.served.request("POST", "/pause")
        return cost

    @cached_property
    def imported(self) -> tuple[str, Cost]:
        """The file of the served cluster, and the cost of its import."""
        file = self.either("my.swarm", "my.cluster")
        address = self.served.address("tcp") if self.is_swarm else ""
        source = self.either(f"-H tcp://{address}", "--orchestrator kubernetes --kubeconfig kubeconfig")
        return file, self.run_beside_served(f"import {source} --forget-key -o {file}")

    @property
    def cluster(self) -> str:
        return self.imported[0]

    def events(self) -> Path:
        """Returns Docker's events of an outage in which one worker after the other is down for a minute."""
        swarm = json.loads((self.directory / self.cluster).read_text())
        workers = [node for node in swarm["nodes"] if node["Spec"]["Role"] == "worker"]
        began = datetime.fromisoformat(swarm["captured"][:19]) + timedelta(minutes=5)
        lines = []
        for i in range(10 * self.size):
            node = workers[i % len(workers)]
            for seconds, new, old in (0, "down", "ready"), (60, "ready", "down"):
                time = (began + timedelta(seconds=90 * i + seconds)).isoformat()
                name = node["Description"]["Hostname"]
                lines.append(f"{time}.000000000Z node update {node['ID']} (name={name}, state.new={new}, state.old={old})\n")
        return self.write("events.txt", "".join(lines))
