"""Plays the operations that README.md lists on five machines, and looks at the swarm after each."""
import collections
import json
import re
import shlex
from abc import ABC, abstractmethod
from collections.abc import Callable

from ..engine import Failure
from .model import MACHINES, Outcome, Reply, result

# In seconds. A rest lasts until two looks agree and nothing is on its way.
REST, BETWEEN_LOOKS, MOST_LOOKS = 40, 12, 6
# A healed partition costs one more election. A manager that a forced cluster has removed gives up its role, waits,
# and joins again, which takes Docker up to 106 s. Two looks can agree during that wait.
LONGER_RESTS = {"heal": 70, "force-new-cluster": 110}
# A command that takes longer hangs. Docker's own timeouts are shorter.
COMMAND_SECONDS = 70
IMAGE = "nginx:1.27"
DONE = Reply(0, "", "")


class Swarm(ABC):
    """Five machines, and what their operator remembers."""

    def __init__(self) -> None:
        self.down: set[str] = set()
        self.joins = dict.fromkeys(MACHINES, 0)
        self.addresses = {machine: f"192.168.200.{machine[1]}" for machine in MACHINES}
        self.ids: dict[str, str] = {}
        self.tokens: dict[str, list[str]] = {"manager": [], "worker": []}
        self.keys: list[str] = []
        self.backups: set[str] = set()
        self.errors: dict[str, str] = {}
        self.operations = self.looks = 0
        self.next_rest = REST
        # The number of the operation after which each write was acknowledged.
        self.acknowledged: dict[str, int] = {}
        self.log: list[str] = []

    @abstractmethod
    def run(self, machine: str, words: list[str], stdin: str) -> Reply:
        """Runs docker."""

    @abstractmethod
    def fault(self, verb: str, machines: list[str]) -> None:
        """Does crash, stop, start, wipe, partition, heal or readdress. On a stopped daemon, also backup, restore or move-state."""

    @abstractmethod
    def sleep(self, seconds: float) -> None: ...

    def on_each(self, look: Callable[[str], Outcome]) -> list[Outcome]:
        return [look(machine) for machine in MACHINES]

    def docker(self, machine: str, line: str, stdin: str = "") -> Reply:
        reply = self.run(machine, shlex.split(line), stdin)
        self.log.append(f"{machine}$ docker {line}\n{reply.out}{reply.err}")
        self.keys += re.findall(r"SWMKEY-\S+", reply.out)
        return reply

    def begin(self, managers: int) -> Outcome:
        self.joins["n1"] = 1
        replies = [self.docker("n1", f"swarm init --advertise-addr {self.addresses['n1']}")]
        for role, tokens in self.tokens.items():
            tokens.append(self.docker("n1", f"swarm join-token -q {role}").out.strip())
        for number, machine in enumerate(MACHINES[1:], 2):
            self.sleep(1)
            replies.append(self.act(f"join {machine} {'manager' if number <= managers else 'worker'} n1"))
        for options in ("--name web --replicas 3", "--name agent --mode global"):
            replies.append(self.docker("n1", f"service create -d --no-resolve-image --stop-grace-period 1s {options} {IMAGE}"))
        if any(reply.code for reply in replies):
            raise Failure(f"the swarm did not form: {replies}")
        self.sleep(12)
        return self.look()

    def act(self, operation: str) -> Reply:
        self.log.append(f"=== {operation}")
        match operation.split():
            case ["join", machine, role, via, *old]:
                self.joins[machine] += 1
                reply = self.docker(machine, f"swarm join --token {self.tokens[role][0 if old else -1]} {self.addresses[via]}:2377")
                self.state(machine)
                return reply
            case ["leave", machine, *force]:
                return self.docker(machine, " ".join(["swarm leave", *force]))
            case ["promote" | "demote" | "rm" as verb, node, "on", machine, *force]:
                return self.docker(machine, " ".join(["node", verb, *force, self.ids.get(node, "unknown")]))
            case ["force-new-cluster", machine]:
                return self.docker(machine, f"swarm init --force-new-cluster --advertise-addr {self.addresses[machine]}")
            case ["init", machine]:
                self.joins[machine] += 1
                return self.docker(machine, f"swarm init --advertise-addr {self.addresses[machine]}")
            case ["autolock", value, "on", machine]:
                return self.docker(machine, f"swarm update --autolock={value}")
            case ["rotate-key", "on", machine]:
                return self.docker(machine, "swarm unlock-key --rotate -q")
            case ["rotate-token", role, "on", machine]:
                reply = self.docker(machine, f"swarm join-token --rotate -q {role}")
                self.tokens[role] += re.findall(r"SWMTKN-\S+", reply.out)
                return reply
            case ["unlock", machine, *old]:
                return self.docker(machine, "swarm unlock", (self.keys or ["none"])[0 if old else -1])
            case ["restart" | "backup" | "restore" | "move-state" as verb, machine]:
                self.while_stopped(verb, machine)
            case ["readdress", machine]:
                self.addresses[machine] = f"192.168.200.{10 * self.operations + int(machine[1])}"
                self.fault("readdress", [machine])
            case ["crash" | "stop" | "start" | "wipe" as verb, machine]:
                self.fault(verb, [machine])
                (self.down.add if verb in ("crash", "stop") else self.down.discard)(machine)
            case ["partition" | "heal" as verb, *machines]:
                self.fault(verb, machines)
            case ["wait"]:
                pass
            case _:
                raise Failure(f"unknown operation: {operation}")
        return DONE

    def while_stopped(self, verb: str, machine: str) -> None:
        self.fault("stop", [machine])
        self.sleep(3)
        if verb != "restart":
            self.fault(verb, [machine])
        if verb == "backup":
            self.backups.add(machine)
        self.fault("start", [machine])

    def state(self, machine: str) -> str:
        reply = self.docker(machine, "info --format '{{json .Swarm}}'")
        if reply.code:
            return "no answer"
        swarm = json.loads(reply.out)
        if swarm["NodeID"] and swarm["NodeID"] not in self.ids.values():
            self.ids[f"{machine}.{self.joins[machine]}"] = swarm["NodeID"]
        if swarm["LocalNodeState"] == "error":
            self.errors[machine] = swarm["Error"]
        return str(swarm["LocalNodeState"] + " manager" * swarm["ControlAvailable"])

    def look_at(self, machine: str) -> Outcome:
        if machine in self.down:
            return {machine: "down"}
        state = self.state(machine)
        # Where the replicas of web run is chance. The global service shows what each machine does with its tasks.
        seen = {f"agents of {machine}": str(len(self.docker(machine, "ps -q --filter name=agent").out.split()))}
        if not state.endswith("manager"):
            return seen | {machine: state}
        name = f"{machine}-{self.looks}"
        if self.docker(machine, f"config create {name} -", "x").code:
            return seen | {machine: state + ", no write"}
        self.acknowledged[name] = self.operations
        reports = {"nodes": "node ls --format '{{.ID}} {{.Status}} {{.ManagerStatus}}'",
                   "tasks": "service ps web --filter desired-state=running --format '{{.CurrentState}}'",
                   "lost writes": "config ls --format '{{.Name}}'"}
        return seen | {machine: state + ", writes"} | {f"{what} on {machine}": self.docker(machine, line).out
                                                       for what, line in reports.items()}

    def summary(self, what: str, output: str) -> str:
        """Leaves out what is chance: ids, the choice of the leader, and the order of lines."""
        if what == "nodes":
            names = {node_id: name for name, node_id in self.ids.items()}
            rows = [row.replace("Leader", "Reachable").split() for row in output.splitlines()]
            return ", ".join(sorted(" ".join([names.get(row[0], "?"), *row[1:]]) for row in rows))
        if what == "tasks":
            states = collections.Counter(row.split()[0] for row in output.splitlines())
            return ", ".join(f"{count} {state}" for state, count in sorted(states.items()))
        lost = {after for name, after in self.acknowledged.items() if name not in output.split() and after < self.operations}
        return ", ".join(f"after operation {number}" for number in sorted(lost))

    def look(self) -> Outcome:
        self.looks += 1
        self.errors = {}
        seen = {key: value for part in self.on_each(self.look_at) for key, value in part.items()}
        alike: dict[tuple[str, str], list[str]] = {}
        for key in [key for key in seen if " on " in key]:
            what, _, machine = key.partition(" on ")
            alike.setdefault((what, self.summary(what, seen.pop(key))), []).append(machine)
        agents = " ".join(machine for machine in MACHINES for _ in range(int(seen.pop(f"agents of {machine}", 0))))
        return seen | {"agents": agents} | {f"{what} on {' '.join(machines)}": text for (what, text), machines in alike.items() if text}

    def play(self, operation: str) -> Outcome:
        self.operations += 1
        action, _, seconds = operation.partition(" +")
        outcome = {"result": result(self.act(action))}
        self.next_rest = max(self.next_rest, LONGER_RESTS.get(action.split()[0], REST))
        if seconds:
            self.sleep(int(seconds))
            return outcome
        rest, self.next_rest = self.next_rest, REST
        return outcome | self.rest(rest)

    def rest(self, seconds: float) -> Outcome:
        self.sleep(seconds)
        seen = self.look()
        for _ in range(MOST_LOOKS):
            self.sleep(BETWEEN_LOOKS)
            before, seen = seen, self.look()
            if seen == before and not re.search("Unknown|Preparing|Starting|Assigned", str(seen)):
                break
        return seen
