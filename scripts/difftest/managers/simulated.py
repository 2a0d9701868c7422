"""The same five machines as a paused branch of a served swarmsim. Only this module moves its clock, so a seed always gives the same run."""
import contextlib
import json
import re
import select
import shlex
import subprocess
import tempfile
import time
from collections.abc import Iterator
from http.client import HTTPConnection
from pathlib import Path

from ..engine import Failure
from ..swarm import SWARMSIM
from .model import HANGS, MACHINES, Reply
from .operations import COMMAND_SECONDS, Swarm

# In real seconds. A whole sequence usually takes less than one.
TIMEOUT_SECONDS = 60
START_SECONDS = 20
STATE = "/var/lib/docker/swarm"
STEPS = {"start": ["restart {0}"], "wipe": ["replace {0}"], "backup": ["{{backup: {0}, name: {0}}}"],
         "restore": ["{{restore: {0}, name: {0}}}"], "readdress": ["crash {0}", "{{readdress: {0}, ip: {1}}}", "restart {0}"]}


class Refused(Failure):
    """swarmsim has rejected a request, or its world has failed."""


@contextlib.contextmanager
def served() -> Iterator[int]:
    """Yields the control port of a new server."""
    with tempfile.NamedTemporaryFile("w") as output:
        server = subprocess.Popen([SWARMSIM, "serve", "--nodes", "1", "--speed", "0", "--no-record", "--control-port", "0", "--port", "0"],
                                  stdin=subprocess.DEVNULL, stdout=output, stderr=subprocess.STDOUT)
        try:
            while "Ctrl-C" not in (text := Path(output.name).read_text()):
                if server.poll() is not None:
                    raise Failure(f"swarmsim has not started:\n{text}")
                time.sleep(0.05)
            yield int(re.findall(r"http://127\.0\.0\.1:(\d+)", text)[0])
        finally:
            server.kill()
            server.wait()


class Simulated(Swarm):
    def __init__(self, port: int, seed: int) -> None:
        super().__init__()
        self.control, self.terminal = (HTTPConnection("127.0.0.1", port, timeout=TIMEOUT_SECONDS) for _ in range(2))
        self.branch = 1
        scenario = {"scenario": 1, "name": "managers", "seed": seed, "cluster": {"managers": 0, "spare": len(MACHINES)},
                    "steps": [{"at": "0s", "on": "n1", "docker": "version"}]}
        self.branch = json.loads(self.ask("scenario?paused=true", json.dumps(scenario)))["id"]

    def close(self) -> None:
        self.control.close()
        self.terminal.close()

    def send(self, connection: HTTPConnection, method: str, path: str, body: str | None) -> None:
        connection.request(method, f"/{path}{'&' if '?' in path else '?'}branch={self.branch}", body)

    @staticmethod
    def receive(connection: HTTPConnection) -> str:
        response = connection.getresponse()
        text = response.read().decode()
        if response.status >= 400:
            raise Refused(text.strip())
        return text

    def ask(self, path: str, body: str | None = "", method: str = "POST") -> str:
        self.send(self.control, method, path, body)
        return self.receive(self.control)

    def shell(self, machine: str, line: str) -> Reply:
        self.send(self.terminal, "POST", f"shell?on={machine}&id=a", line)
        waited, step = 0.0, 0.25
        while not select.select([self.terminal.sock], [], [], 0.0005)[0]:
            if not json.loads(self.ask("shell?id=a", None, "GET")):
                continue
            if waited >= COMMAND_SECONDS:
                self.ask(f"shell?on={machine}", "^C")
                self.receive(self.terminal)
                return HANGS
            self.sleep(step)
            waited, step = waited + step, min(2 * step, 1)
        reply = json.loads(self.receive(self.terminal))
        return Reply(reply["exit"], reply["out"], reply["err"])

    def run(self, machine: str, words: list[str], stdin: str) -> Reply:
        return self.shell(machine, f"echo {shlex.quote(stdin)} | " * bool(stdin) + shlex.join(["docker", *words]))

    def fault(self, verb: str, machines: list[str]) -> None:
        if verb == "move-state":
            self.shell(machines[0], f"mv {STATE} {STATE}.old && mv {STATE}.old {STATE}")
        elif verb == "partition":
            self.ask("step", json.dumps({verb: [machines, [machine for machine in MACHINES if machine not in machines]]}))
        elif verb == "heal":
            self.ask("step", verb)
        else:
            self.on_machine(verb, machines[0])

    def on_machine(self, verb: str, machine: str) -> None:
        try:
            for step in STEPS.get(verb, [verb + " {0}"]):
                self.ask("step", step.format(machine, self.addresses[machine]))
        except Refused as error:
            # A hasty backup may find a worker, of which swarmsim keeps no copy. Restoring it then fails.
            if verb != "backup" or "is not a manager" not in str(error):
                raise
        # The real lab waits for the API, which dockerd serves only when its node is ready, or after 20 s.
        for _ in range(START_SECONDS if verb in ("start", "readdress") else 0):
            if not self.state(machine).startswith("pending"):
                break
            self.sleep(1)

    def sleep(self, seconds: float) -> None:
        self.ask(f"skip?for={round(seconds * 1000)}ms")
