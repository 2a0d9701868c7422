"""The two sides: the real swarm, and a served one of the same shape."""
import contextlib
import json
import os
import re
import subprocess
import tempfile
import time
from datetime import datetime
from pathlib import Path

from .engine import Engine, Failure

ROOT = Path(__file__).resolve().parents[2]
SWARMSIM = os.environ.get("SWARMSIM", str(ROOT / "swarmsim"))
SERVED_SPEED = 10
BUILT_IN_NETWORKS = {"bridge", "host", "none", "docker_gwbridge", "ingress"}
ID = re.compile(r"(?<![0-9a-z])(?:[0-9a-f]{64}|[0-9a-z]{25})(?![0-9a-z])")
TIME = re.compile(r"(?!0001)\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d)")


def map_texts(tree, change):
    """Applies a function to every string of JSON data, keys included."""
    if isinstance(tree, dict):
        return {change(key): map_texts(value, change) for key, value in tree.items()}
    if isinstance(tree, (list, tuple)):
        return [map_texts(item, change) for item in tree]
    return change(tree) if isinstance(tree, str) else tree


class Swarm:
    """The Engines of all nodes, managers first. `speed` is its seconds per real second."""

    def __init__(self, addresses, image, speed=1):
        self.image, self.speed = image, speed
        nodes = [(engine, engine.get("/info")) for engine in map(Engine, addresses)]
        nodes.sort(key=lambda node: not node[1]["Swarm"]["ControlAvailable"])
        self.engines = [engine for engine, _ in nodes]
        self.infos = [info for _, info in nodes]
        self.manager = self.engines[0]
        self.version = self.infos[0]["ServerVersion"]
        self.hostnames = {f"$NODE{number}": info["Name"] for number, info in enumerate(self.infos, 1)}

    def resolve(self, case):
        """Replaces the placeholders of a case; a number beyond the last node means the last."""
        def hostname(match):
            return self.hostnames.get(match[0], self.infos[-1]["Name"])

        return map_texts(case, lambda text: re.sub(r"\$NODE\d+", hostname, text.replace("$IMAGE", self.image)))

    def normalize(self, observation):
        """Replaces what must differ between two swarms: ids, times, host names and the data directory."""
        def neutral(text):
            for placeholder, info in zip(self.hostnames, self.infos):
                text = text.replace(info["DockerRootDir"], "<root>")
                text = re.sub(rf"(?<![\w-]){re.escape(info['Name'])}(?!\w)", placeholder, text)
            return TIME.sub("<time>", ID.sub("<id>", text))

        return map_texts(observation, neutral)

    def seconds(self):
        """Returns the swarm's clock. Only differences have a meaning."""
        if self.speed == 1:
            return time.monotonic()
        whole, fraction = re.match(r"([^.Z]+)(\.\d+|)", self.manager.get("/info")["SystemTime"]).groups()
        return datetime.fromisoformat(whole).timestamp() + float(fraction or 0)

    def wait(self, condition, seconds=30):
        """Polls until the condition is truthy or the swarm's clock has advanced that far; returns its last value."""
        # A served swarm on a busy machine falls behind its speed, so it gets at least a third of the real time.
        deadline = time.monotonic() + seconds / min(self.speed, 3)
        while not (value := condition()) and time.monotonic() < deadline:
            time.sleep(0.1 if self.speed == 1 else 0.03)
        return value

    def contents(self):
        """Returns (engine, API path) of everything that users can have created, dependants first."""
        found = [(self.manager, f"/services/{one['ID']}") for one in self.manager.get("/services")]
        for engine in self.engines:
            found += [(engine, f"/containers/{one['Id']}") for one in engine.get("/containers/json", all=1)]
        for kind in ("secrets", "configs"):
            found += [(self.manager, f"/{kind}/{one['ID']}") for one in self.manager.get(f"/{kind}")]
        for engine in self.engines:
            found += [(engine, f"/volumes/{one['Name']}") for one in engine.get("/volumes")["Volumes"] or []]
            found += [(engine, f"/networks/{one['Id']}") for one in engine.get("/networks")
                      if one["Name"] not in BUILT_IN_NETWORKS]
        return found

    def clear(self):
        """Deletes the contents. Only call this on a swarm that `require_empty` has accepted."""
        def cleared():
            contents = self.contents()
            for engine, path in contents:
                engine.delete(path, force=1, v=1)
            # dockerd 20.10 keeps the tasks of a removed job for ever.
            return not contents and all("JobIteration" in task for task in self.manager.get("/tasks"))

        if not self.wait(cleared, 90):
            raise Failure(f"{self.manager.address}: cannot delete {[path for _, path in self.contents()] or 'its tasks'}")

    def require_empty(self):
        if not self.infos[0]["Swarm"]["ControlAvailable"]:
            raise Failure("none of the Engines is a swarm manager; run docker swarm init on one, and join the rest")
        given = sorted(info["Swarm"]["NodeID"] for info in self.infos)
        if given != sorted(node["ID"] for node in self.manager.get("/nodes")):
            raise Failure("the Engines are not the nodes of one swarm; give -H once for each line of docker node ls")
        if contents := self.contents():
            engine, path = contents[0]
            raise Failure(f"the swarm is not empty: {engine.address} has {path} ({len(contents)} objects in all). "
                          "This test deletes everything that it finds, so use a swarm that was made for it")
        for engine in self.engines:
            if not engine.request("GET", f"/images/{self.image}/json").ok:
                raise Failure(f"{engine.address} has no image {self.image}; load a BusyBox there, or name one with --image")


@contextlib.contextmanager
def served_like(real):
    """Serves a swarm with the managers, workers, resources and image of the real one."""
    managers = sum(info["Swarm"]["ControlAvailable"] for info in real.infos)
    machine = {"cpu": real.infos[0]["NCPU"], "memory": f"{real.infos[0]['MemTotal']}b"}
    cluster = {"managers": {"count": managers, **machine}, "workers": {"count": len(real.infos) - managers, **machine}}
    with tempfile.TemporaryDirectory() as scratch:
        scenario, log = Path(scratch, "swarm.yaml"), Path(scratch, "log")
        scenario.write_text(json.dumps({"scenario": 1, "name": "differential", "cluster": cluster}))
        with log.open("w") as output:
            server = subprocess.Popen(
                [SWARMSIM, "serve", scenario, "--port", "0", "--control-port", "0", "--no-record", "--speed", str(SERVED_SPEED)],
                stdin=subprocess.DEVNULL, stdout=output, stderr=subprocess.STDOUT)
        try:
            while "Ctrl-C" not in log.read_text():
                if server.poll() is not None:
                    raise Failure(f"the served swarm did not start:\n{log.read_text()}")
                time.sleep(0.2)
            served = Swarm(re.findall(r"^[mw]\d+ .*(tcp://\S+)", log.read_text(), re.M), real.image, SERVED_SPEED)
            archive = real.manager.request("GET", f"/images/{real.image}/get").content
            for engine in served.engines:
                engine.post("/images/load", archive)
            served.require_empty()
            yield served
        finally:
            server.terminate()
            server.wait()
