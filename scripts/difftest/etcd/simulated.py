"""Runs a recorded sequence on swarmsim as one scenario, and reads the commands' output from the log."""
import json
import re
import subprocess
import tempfile
from dataclasses import dataclass
from pathlib import Path

from ..swarm import SWARMSIM
from .model import WAIT, Sequence, State, Step, error_of, is_command, machines, member, peer_url

WAIT_SECONDS = 30
# Longer than a command that fails for lack of a quorum.
COMMAND_SECONDS = 10
# A command in the log, and the indented lines of its output. The log repeats a command whose output comes later.
COMMAND = re.compile(r"(?m)^ *([\d:]+)\.\d+ +(\w+) +\$ (\w+) (.*?)(?:  \(typed .*)?\n((?: {12}.*\n)*)")


@dataclass
class Command:
    """A step of the scenario. `code` stays None if the run ends before it."""
    seconds: int
    step: Step
    code: int | None = None
    output: str = ""


@dataclass
class Outcome:
    errors: list[str]
    states: dict[str, State]


@dataclass
class Result:
    """The outcomes of the operations that have run to their end, and the checks that have failed."""
    outcomes: list[Outcome]
    failures: list[str]


class Scenario:
    def __init__(self, seed: int, sequence: Sequence) -> None:
        planes = sequence["planes"]
        self.names, self.now = machines(planes), 0
        self.header = ["scenario: 1", f"name: etcd-{seed}", f"seed: {seed}",
                       f"cluster: {{orchestrator: kubernetes, control-planes: {planes}, workers: 0, spare: {4 - planes}}}", "steps:"]
        self.commands: list[Command] = []
        # For each operation, its own commands, and the three commands that observe each machine.
        self.operations: list[tuple[list[Command], dict[str, list[Command]]]] = []
        for number, operation in enumerate(sequence["operations"]):
            self.operations.append((self.play(operation["steps"]), self.observe(number)))
            self.play(operation["transfers"])

    def add(self, step: Step) -> Command:
        self.commands.append(Command(self.now, step))
        return self.commands[-1]

    def play(self, steps: list[Step]) -> list[Command]:
        added = []
        for step in steps:
            if step != WAIT:
                added.append(self.add(step))
            self.now += WAIT_SECONDS if step == WAIT else COMMAND_SECONDS if is_command(step) else 1
        return [command for command in added if is_command(command.step)]

    def observe(self, number: int) -> dict[str, list[Command]]:
        probes = {}
        for name in self.names:
            write = {"kubectl": f"create namespace n{number}-{name}"} if name.startswith("cp") else {"etcdctl": "endpoint health"}
            steps = [{"etcdctl": "endpoint status"}, {"etcdctl": "member list --consistency=s"}, write]
            probes[name] = [self.add({"on": name, **step}) for step in steps]
        self.now += WAIT_SECONDS
        return probes

    def text(self) -> str:
        lines = list(self.header)
        for command in self.commands:
            keys = "".join(f", {key}: {json.dumps(value)}" for key, value in command.step.items())
            may_fail = ", may-fail: true" * (is_command(command.step) or "kubectl" in command.step)
            lines.append(f"  - {{at: {command.seconds}s{keys}{may_fail}}}")
        return "\n".join(lines) + "\n"

    def read_log(self, log: str) -> None:
        for clock, machine, program, words, output in COMMAND.findall(log):
            seconds = sum(int(part) * 60 ** power for power, part in enumerate(reversed(clock.split(":"))))
            for command in reversed(self.commands):
                if command.seconds <= seconds and command.step.get("on") == machine and command.step.get(program) == words:
                    command.output += re.sub(r"(?m)^ +", "", output)
                    break

    def state(self, status: Command, members: Command, write: Command) -> State:
        by_url = {peer_url(name): name for name in self.names}
        rows = re.findall(r"(?m)^\w+, (started|unstarted), [^,]*, ([^,]*), .*(true|false)$", members.output)
        listed = [member(by_url.get(url, url), started == "started", learner == "true") for started, url, learner in rows]
        return State(serves=status.code == 0, members=sorted(listed), writes=write.code == 0)

    def outcomes(self) -> list[Outcome]:
        outcomes = []
        for commands, probes in self.operations:
            if any(probe.code is None for three in probes.values() for probe in three):
                break
            errors = [error_of(command.code or 0, command.output) for command in commands]
            outcomes.append(Outcome(errors, {name: self.state(*three) for name, three in probes.items()}))
        return outcomes


def run(seed: int, sequence: Sequence, file: Path) -> Result:
    scenario = Scenario(seed, sequence)
    file.write_text(scenario.text())
    with tempfile.TemporaryDirectory(prefix="etcd-differential-") as directory:
        result = Path(directory, "run", "result.json")
        done = subprocess.run([SWARMSIM, "run", str(file), "-v", "--record", str(result.parent), "--trace", "off"],
                              capture_output=True, text=True, timeout=300)
        if not result.exists():
            raise OSError(f"swarmsim has not run {file}:\n{(done.stderr or done.stdout)[:2000]}")
        checks = json.loads(result.read_text())["checks"]
    scenario.read_log(done.stdout)
    by_line = dict(enumerate(scenario.commands, len(scenario.header) + 1))
    for check in checks:
        if check["line"] in by_line and check["outcome"] == "held":
            by_line[check["line"]].code = 1 if check["detail"].startswith(("exit code", "still unfinished")) else 0
    return Result(scenario.outcomes(), [f"{check['name']}: {check['detail']}" for check in checks if check["outcome"] == "broken"])
