"""Draws an action from the objects that a lab has. Nothing here knows which actions do harm."""
import json
import re
import shlex
from collections.abc import Callable, Iterator
from typing import Any

from ...advice.advisor import command
from ...draw import Draw
from ..cluster import KINDS as API
from ..cluster import Cluster
from ..tables import Json
from .clusters import REPLICATED, WORKLOADS, ZONE, RandomCluster
from .databases import TAGS
from .guard import OBJECTS, parse
from .provided import ready

Place = tuple[str | int, ...]
SYSTEM = r"cp\d|default|kube-.*|system-.*"
# An object of another kind has the weight 2, and one that a controller has created 1/2.
WEIGHTS = {**dict.fromkeys(WORKLOADS, 3), "Service": 3, "Namespace": 3, "ResourceQuota": 4, "Node": 1, "CSIDriver": 1, "StorageClass": 1}


def target(one: Json) -> list[str]:
    """Returns kubectl's words for an object, without the random part of its name."""
    meta = one["metadata"]
    prefix = meta.get("generateName", "")
    name = prefix + "*" if prefix and len(meta["name"]) == len(prefix) + 5 else meta["name"]
    return [f"{one['kind'].lower()}/{name}", *(["-n", meta["namespace"]] if "namespace" in meta else [])]


def resolved(api: Cluster, step: str) -> str:
    parsed = parse(step)
    for pattern in (name for name in parsed.names if name.endswith("*")):
        names = [one["metadata"]["name"] for one in api.items(parsed.kind, parsed.namespace)
                 if one["metadata"].get("generateName") == pattern[:-1]]
        step = step.replace(pattern, min(names, default=pattern[:-1] + "absent"))
    return step


def kubectl(*words: str) -> Json:
    return {"steps": [shlex.join(["kubectl", *words])]}


def question(action: Json) -> list[str]:
    names = [parse(step).names[0] for step in action["steps"]]
    if command(action) == "safe":
        return [names[0], "--to", action["kind"]]
    if command(action) == "survive":
        return ["--only", f"zone={action['zone']}" if "zone" in action else ",".join(names)]
    return ["--", *shlex.split(action["steps"][0])]


def fields(value: Any, place: Place = ()) -> Iterator[tuple[Place, Any]]:
    """Yields each field at each depth. Of the metadata, only labels and finalizers count."""
    entries: list[tuple[Any, Any]] = sorted(value.items()) if isinstance(value, dict) else []
    for key, inner in enumerate(value) if isinstance(value, list) else entries:
        if not place and key in ("apiVersion", "kind", "status") or place == ("metadata",) and key not in ("labels", "finalizers"):
            continue
        if (*place, key) != ("metadata",):
            yield (*place, key), inner
        yield from fields(inner, (*place, key))


def varied(draw: Draw, value: Any) -> Any:
    if isinstance(value, bool):
        return not value
    if isinstance(value, int):
        return draw.choice([0, value // 2, value - 1, value + 1, value * 2, value * 4])
    if quantity := re.fullmatch(r"(\d+)(m|Mi|Gi|%|)", value):
        return f"{varied(draw, int(quantity[1]))}{quantity[2]}"
    return value + "s"


class Actions:
    """Each kind of action is a method, which returns None if the cluster or the drawn value does not allow it."""

    def __init__(self, api: Cluster, setup: list[Any], fixes: Callable[[], list[Json]]) -> None:
        self.api, self.fixes = api, fixes
        self.written = {tuple(target(one)): one for one in setup if isinstance(one, dict)}
        found = [one | {"kind": kind} for kind in OBJECTS for one in api.items(kind)
                 if not any(re.fullmatch(SYSTEM, one["metadata"].get(key, "")) for key in ("name", "namespace"))]
        self.objects = sorted(found, key=target)

    def draw(self, seed: str, kinds: list[str]) -> Json:
        for choice in range(20):
            kind = Draw(f"{seed} {choice}").choices(kinds, [KINDS[kind][0] for kind in kinds])[0]
            for attempt in range(40):
                if action := KINDS[kind][1](self, Draw(f"{seed} {choice} {attempt}")):
                    return {"kind": kind} | action
        return {"kind": "change"} | kubectl("cordon", "cp1")  # Earlier steps have deleted all else.

    def pick(self, draw: Draw, kinds: tuple[str, ...] = OBJECTS) -> Json | None:
        found = [one for one in self.objects if one["kind"] in kinds]
        weights = [WEIGHTS.get(one["kind"], 2) if tuple(target(one)) in self.written else 0.5 for one in found]
        return draw.choices(found, weights)[0] if found else None

    def change(self, draw: Draw) -> Json | None:
        """Removes or varies a field, or copies one from an object of another random cluster."""
        if not (one := self.pick(draw)):
            return None
        present, how = dict(fields(one)), draw.choice(["remove", "replace", "replace", "add", "add"])
        if how == "add":
            options = [(place, value) for donor in RandomCluster(str(draw.random())).objects if donor["kind"] == one["kind"]
                       for place, value in fields(donor) if present.get(place) != value and isinstance(place[-1], str)
                       and not isinstance(present.get(place), dict | list) and place[:-1] in (*present, (), ("metadata",))]
        else:
            options = [(place, value) for place, value in present.items() if how == "remove" or isinstance(value, str | int)]
        if not options:
            return None
        # People edit what their manifest says more often than what the server has filled in.
        written = dict(fields(self.written.get(tuple(target(one)))))
        place, value = draw.choices(options, [1 if place in present and place not in written else 8 for place, _ in options])[0]
        operation = {"op": how, "path": "".join("/" + str(key).replace("/", "~1") for key in place)}
        if how != "remove":
            operation["value"] = value if how == "add" else varied(draw, value)
        # The other families test what the server rejects.
        tried = self.api.send("json", API[one["kind"]].path(one["metadata"].get("namespace", ""), one["metadata"]["name"]),
                              [operation], {"dryRun": "All"})
        if not tried.ok or dict(fields(tried.body)) == present:
            return None
        return kubectl("patch", *target(one), "--type=json", "-p", json.dumps([operation], separators=(",", ":")))

    def delete(self, draw: Draw) -> Json | None:
        one = self.pick(draw)
        return one and kubectl("delete", *target(one))

    def rollout(self, draw: Draw) -> Json | None:
        one = self.pick(draw, ("Deployment", "StatefulSet", "DaemonSet"))
        if not one:
            return None
        image = one["spec"]["template"]["spec"]["containers"][0]["image"].partition(":")[0]
        return draw.choice([kubectl("rollout", "restart", *target(one)),
                            kubectl("set", "image", *target(one), f"main={image}:{TAGS[image][1] if image in TAGS else 2}")])

    def scale(self, draw: Draw) -> Json | None:
        one = self.pick(draw, REPLICATED)
        return one and kubectl("scale", *target(one), f"--replicas={draw.choice([n for n in range(7) if n != one['spec']['replicas']])}")

    def drain(self, draw: Draw) -> Json | None:
        node = self.pick(draw, ("Node",))
        return node and kubectl("drain", node["metadata"]["name"], "--ignore-daemonsets", "--delete-emptydir-data")

    def remove(self, draw: Draw) -> Json | None:
        if not (drain := self.drain(draw)):
            return None
        node = parse(drain["steps"][0]).names[0]
        return {"steps": [*drain["steps"], f"crash {node}", f"kubectl delete node/{node}"]}

    def lose(self, draw: Draw) -> Json | None:
        if not (node := self.pick(draw, ("Node",))) or not ready(node):
            return None
        if draw.chance(0.6) or not (zone := node["metadata"].get("labels", {}).get(ZONE)):
            return {"steps": ["crash " + node["metadata"]["name"]]}
        return {"zone": zone, "steps": ["crash " + one["metadata"]["name"] for one in self.objects
                                        if one["kind"] == "Node" and one["metadata"].get("labels", {}).get(ZONE) == zone]}

    def fix(self, draw: Draw) -> Json | None:
        return draw.choice(self.fixes()) if self.fixes() else None


# With the share of each in 100 cases.
KINDS: dict[str, tuple[int, Callable[[Actions, Draw], Json | None]]] = {
    "change": (30, Actions.change), "delete": (21, Actions.delete), "rollout": (7, Actions.rollout), "scale": (7, Actions.scale),
    "drain": (11, Actions.drain), "remove": (3, Actions.remove), "lose": (11, Actions.lose), "fix": (10, Actions.fix)}
