"""Runs the programs of one checkout, and measures them as whole processes."""

import json
import os
import re
import resource
import subprocess
import time
import urllib.request
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]
# The exit codes of a verdict, as opposed to an error: passed, failed, undecided, changes, and harm.
VERDICTS = (0, 1, 6, 7, 9)


class Failed(Exception):
    """A program has not done the work that was to be measured."""


@dataclass(frozen=True)
class Cost:
    """Seconds of real time and of processor time, and the trace hashes that the work has printed."""

    real: float
    cpu: float
    hashes: tuple[str, ...] = ()


def timed(command: Sequence[str | Path], directory: Path, codes: Sequence[int] = (0,), stdin: str = "") -> Cost:
    environment = os.environ | {"XDG_STATE_HOME": str(directory), "XDG_DATA_HOME": str(directory), "XDG_CONFIG_HOME": str(directory)}
    before, began = resource.getrusage(resource.RUSAGE_CHILDREN), time.monotonic()
    end = subprocess.run(command, cwd=directory, env=environment, input=stdin, text=True, capture_output=True, check=False)
    real, after = time.monotonic() - began, resource.getrusage(resource.RUSAGE_CHILDREN)
    if end.returncode not in codes:
        raise Failed(f"{' '.join(map(str, command))[:300]} ended with exit code {end.returncode}:\n{(end.stdout + end.stderr)[-1000:]}")
    cpu = after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime
    return Cost(real, cpu, tuple(re.findall(r"trace ([0-9a-f]{16})", end.stdout)))


class Build:
    """A checkout, which is built if necessary."""

    def __init__(self, checkout: Path, scratch: Path) -> None:
        self.checkout = checkout
        self.launcher = checkout / "swarmsim"
        self.scratch = scratch
        scratch.mkdir()
        # The launcher prepares the start of a served Kubernetes separately.
        for line in (["version"], ["serve", "--orchestrator", "kubernetes", "--help"]):
            subprocess.run([self.launcher, *line], check=True, stdout=subprocess.DEVNULL)
        self.jdk = Path(subprocess.check_output([self.launcher], env=os.environ | {"SWARMSIM_PRINT_JDK": "1"}, text=True).strip())

    @cached_property
    def testkit(self) -> str:
        """The class path of its testkit, with the properties of this script's checkout."""
        maven = ["env", f"JAVA_HOME={self.jdk}", "mvn", "-q", "-B", "-Pquick", "-pl", "testkit", "-am", "compile"]
        timed([*maven, "dependency:build-classpath", "-Dmdep.outputFile=target/bench-classpath"], self.checkout)
        target = self.checkout / "testkit/target"
        path = f"{self.scratch}:{target}/classes:{(target / 'bench-classpath').read_text()}"
        tests = ROOT / "testkit/src/test/java"
        program = tests / "dev/swarmsim/testkit/PropertyBenchmark.java"
        timed([self.jdk / "bin/javac", "-proc:none", "-d", self.scratch, "-cp", path, "-sourcepath", tests, program], self.scratch)
        return path


class Server:
    """A process that runs until it is stopped. It has started once it prints a text."""

    def __init__(self, command: Sequence[str | Path], directory: Path, ready: str) -> None:
        log, began = directory / f"server-{time.monotonic_ns()}.log", time.monotonic()
        with log.open("w") as output:
            self.process = subprocess.Popen(command, cwd=directory, stdin=subprocess.DEVNULL, stdout=output, stderr=output)
        while ready not in log.read_text():
            if self.process.poll() is not None:
                raise Failed(f"{command[1]} did not start:\n{log.read_text()[-1000:]}")
            time.sleep(0.02)
        self.start = Cost(time.monotonic() - began, self.cpu())
        self.output = log.read_text()

    def cpu(self) -> float:
        """Returns its processor seconds so far: fields 14 and 15 in proc_pid_stat(5)."""
        fields = Path(f"/proc/{self.process.pid}/stat").read_text().rpartition(")")[2].split()
        return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")

    def address(self, scheme: str) -> str:
        """Returns the first host and port that it has printed after a scheme."""
        return str(re.findall(scheme + r"://([\d.]+:\d+)", self.output)[0])

    def request(self, method: str, path: str, body: str = "") -> str:
        """Sends a request to the control port."""
        request = urllib.request.Request(f"http://{self.address('http')}{path}", body.encode() or None, method=method)
        try:
            with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request) as response:
                return str(response.read().decode())
        except OSError as error:
            raise Failed(f"{method} {path}: {error}") from error

    def json(self, method: str, path: str, body: str = "") -> Any:
        return json.loads(self.request(method, path, body))

    def measure(self, work: Callable[[], object]) -> Cost:
        """Returns the real time of some requests, and the processor time of the server meanwhile."""
        before, began = self.cpu(), time.monotonic()
        work()
        return Cost(time.monotonic() - began, self.cpu() - before)

    def stop(self) -> None:
        self.process.terminate()
        self.process.wait()
