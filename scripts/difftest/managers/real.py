"""Five real daemons, each on a machine made of namespaces. It needs root, and reaches neither the host's network nor its Docker."""
import contextlib
import os
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from ..advice.family import PROCESSORS, THRIFTY, pause
from ..engine import Engine, Failure
from ..swarm_advice import images
from ..swarm_advice.lab import Namespaces, remove_control_groups, until
from .model import HANGS, MACHINES, Outcome, Reply
from .operations import COMMAND_SECONDS, IMAGE, Swarm

# The machine runs each line of its input, and ends with it. So it cannot outlive the test.
BOOT = """set -e
hostname "$1"; mount -t tmpfs tmpfs /run; mkdir -p /etc/docker; mount --bind etc /etc/docker
echo booted; set +e
while read -r line; do eval "$line" </dev/null >>machine.log 2>&1; echo $?; done
"""
DOCKERD = """dockerd --data-root "$PWD/data" -H "unix://$PWD/docker.sock" --cgroup-parent /{} --exec-opt native.cgroupdriver=cgroupfs &"""
ON_A_STOPPED_DAEMON = {"backup": "rm -rf ../{0}.backup && cp -a data/swarm ../{0}.backup",
                       "restore": "rm -rf data/swarm && cp -a ../{0}.backup data/swarm",
                       "move-state": "mv data/swarm data/swarm.old && mv data/swarm.old data/swarm"}


class Machine:
    def __init__(self, lab: Path, name: str, switch: Namespaces) -> None:
        self.name, self.directory, self.switch = name, lab / name, switch
        self.engine = Engine(f"unix://{self.directory}/docker.sock")
        self.running: Namespaces | None = None
        self.bridge = "rest"

    def shell(self, line: str) -> None:
        assert self.running and self.running.process.stdin and self.running.process.stdout
        self.running.process.stdin.write(line.encode() + b"\n")
        if self.running.process.stdout.readline().strip() != b"0":
            raise Failure(f"{self.name}: {line} has failed")

    def cable(self, setting: str) -> None:
        if self.running:
            self.switch.ip(f"link set v{self.running.process.pid} {setting}")

    def start(self, address: str) -> None:
        is_new = not self.directory.exists()
        if not self.running:
            (self.directory / "etc").mkdir(parents=True, exist_ok=True)
            self.running = Namespaces(self.directory, "--uts", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc", "tini", "--",
                                      "sh", "-c", BOOT, "boot", self.name)
            pid = self.running.process.pid
            self.switch.ip(f"link add v{pid} type veth peer name eth0 address 02:00:00:00:00:0{self.name[1]} netns {pid}")
            self.cable(f"master {self.bridge} up")
            self.shell(f"ip link set lo up && ip address add {address}/24 dev eth0 && ip link set eth0 up")
        self.shell(DOCKERD.format(self.directory.parent.name))
        until(f"dockerd on {self.name}", lambda: self.engine.request("GET", "/_ping").ok)
        if is_new:
            self.engine.post("/images/load", images.archive([name for name in images.IMAGES if not IMAGE.startswith(name)]))

    def stop_daemon(self) -> None:
        self.shell("kill $!; wait; true")

    def cut_power(self) -> None:
        """The cable goes first, so that no connection is closed."""
        self.cable("down")
        if self.running:
            self.running.end()
            self.running = None


class Lab(Swarm):
    def __init__(self, directory: Path) -> None:
        super().__init__()
        self.directory = directory
        self.switch = Namespaces(directory, "sh", "-c", "echo booted; read -r end")
        self.machines = {name: Machine(directory, name, self.switch) for name in MACHINES}

    def version(self) -> str:
        return str(self.machines["n1"].engine.get("/version")["Version"]).partition("+")[0]

    def run(self, machine: str, words: list[str], stdin: str) -> Reply:
        # Nothing else is inherited, so docker finds neither the user's contexts nor credentials.
        environment = {"PATH": os.environ["PATH"], "HOME": str(self.directory), **THRIFTY}
        try:
            done = subprocess.run(["docker", "-H", self.machines[machine].engine.address, *words], env=environment, input=stdin + "\n",
                                  capture_output=True, text=True, timeout=COMMAND_SECONDS, start_new_session=True, check=False)
        except subprocess.TimeoutExpired:
            return HANGS
        return Reply(done.returncode, done.stdout, done.stderr)

    def fault(self, verb: str, machines: list[str]) -> None:
        if verb in ("partition", "heal"):
            for one in self.machines.values():
                one.bridge = "apart" if one.name in machines else "rest"
                one.cable(f"master {one.bridge}")
            return
        machine = self.machines[machines[0]]
        address = self.addresses[machine.name]
        if verb in ON_A_STOPPED_DAEMON:
            machine.shell(ON_A_STOPPED_DAEMON[verb].format(machine.name))
        if verb == "stop":
            machine.stop_daemon()
        if verb in ("crash", "wipe", "readdress"):
            machine.cut_power()
        if verb == "wipe":
            machine.directory.rename(self.directory / f"{machine.name}.{time.monotonic_ns()}")
        if verb in ("start", "wipe", "readdress"):
            machine.start(address)

    def sleep(self, seconds: float) -> None:
        pause(seconds)

    def on_each(self, look: Callable[[str], Outcome]) -> list[Outcome]:
        with ThreadPoolExecutor(len(MACHINES)) as pool:
            return list(pool.map(look, MACHINES))


@contextlib.contextmanager
def fresh(logs: Path | None) -> Iterator[Lab]:
    """Starts five empty machines. At the end, `logs` gets the commands with their output, and what each daemon has logged."""
    with tempfile.TemporaryDirectory(prefix="swarmsim-lab-") as name:
        directory = Path(name)
        lab = Lab(directory)
        try:
            with PROCESSORS:
                pause(0)
                lab.switch.ip(*(f"link add {bridge} up type bridge" for bridge in ("rest", "apart")))
                for machine in MACHINES:
                    lab.fault("start", [machine])
            yield lab
        finally:
            for one in lab.machines.values():
                one.cut_power()
            lab.switch.end()
            remove_control_groups(directory.name)
            if logs:
                logs.mkdir(parents=True, exist_ok=True)
                (logs / "docker").write_text("\n".join(lab.log))
                for log in directory.glob("*/machine.log"):
                    (logs / log.parent.name).write_bytes(log.read_bytes())
