"""Draws a change of one service. Nothing here knows which changes do harm."""
import re
from collections.abc import Callable

from ..advice.family import Json
from .images import IMAGES
from .stacks import STACK, RandomStack, repository

Flags = list[str] | None


def mount_flags(mount: Json) -> list[str]:
    source = {"source": f"{STACK}_{mount['source']}"} if mount["type"] == "volume" and "source" in mount else {}
    return ["--mount-add", ",".join("readonly" if key == "read_only" else f"{key}={value}" for key, value in (mount | source).items())]


class Change:
    """Each method edits the stack, and returns the same edit as flags of docker service update.

    It returns no flags if only a stack file can make the edit, and None if the service does not allow it.
    """

    def __init__(self, stack: RandomStack, name: str) -> None:
        self.stack, self.name, self.draw = stack, name, stack.draw
        self.service = stack.services[name]
        self.deploy = self.service["deploy"]

    def image(self) -> Flags:
        name = repository(self.service)
        self.service["image"] = f"{name}:{IMAGES[name].tags[1]}"
        return ["--image", self.service["image"]]

    def setting(self) -> Flags:
        service, deploy = self.service, self.deploy
        order, condition = self.draw.choice(["start-first", "stop-first"]), self.draw.choice(["any", "on-failure"])
        options: list[tuple[Json, str, object, str]] = [
            (service["environment"], "TZ", "UTC", "--env-add TZ=UTC"), (deploy["labels"], "team", "sales", "--label-add team=sales"),
            (service, "labels", {"tier": "1"}, "--container-label-add tier=1"), (service, "working_dir", "/", "--workdir /"),
            (service, "stop_grace_period", "8s", "--stop-grace-period 8s"), (service, "cap_drop", ["NET_RAW"], "--cap-drop NET_RAW"),
            (service, "logging", {"driver": "local"}, "--log-driver local"), (deploy, "endpoint_mode", "dnsrr", "--endpoint-mode dnsrr"),
            (service, "healthcheck", {"test": "true", "interval": "3s"}, "--health-cmd true --health-interval 3s"),
            (deploy, "resources", {"limits": {"memory": "1G"}}, "--limit-memory 1G"),
            (deploy["update_config"], "order", order, f"--update-order {order}"),
            (deploy["update_config"], "parallelism", 2, "--update-parallelism 2"),
            (deploy["restart_policy"], "condition", condition, f"--restart-condition {condition}")]
        if "replicas" in deploy:
            options.append((deploy["placement"], "max_replicas_per_node", 1, "--replicas-max-per-node 1"))
        owner, key, value, flags = self.draw.choice(options)
        owner[key] = value
        return flags.split()

    def reservation(self) -> Flags:
        memory = self.draw.choice(["512M", "512G"])
        self.deploy["resources"] = {"reservations": {"memory": memory}}
        return ["--reserve-memory", memory]

    def replicas(self) -> Flags:
        if "replicas" not in self.deploy:
            return None
        self.deploy["replicas"] += self.draw.choice([-1, 1, 1]) if self.deploy["replicas"] else 1
        return ["--replicas", str(self.deploy["replicas"])]

    def constraint(self) -> Flags:
        old = self.deploy["placement"]["constraints"]
        new = self.draw.choice([[self.stack.constraint()]] * 3 + [[], [*old, "node.platform.os==linux"], ["node.labels.disk==nvme"]])
        if set(new) == set(old) or self.name == "proxy":  # The real Traefik needs a manager, and its stand-in does not.
            return None
        self.deploy["placement"]["constraints"] = new
        return [f"--constraint-rm={one}" for one in old if one not in new] + [f"--constraint-add={one}" for one in new if one not in old]

    def mount(self) -> Flags:
        mounts = self.service["volumes"]
        if not mounts or self.name == "proxy":
            return None
        old = mounts.pop(self.draw.randrange(len(mounts)))
        target = {"target": old["target"]}
        options = [{}, old | {"target": old["target"] + "-files"}, target | {"type": "volume"}, target | {"type": "tmpfs"},
                   target | {"type": "volume", "source": f"{self.name}-{len(old['target'])}"}]
        if "source" in old:
            options += [old | {"source": old["source"].removesuffix("-new") + "-new"}] * 3
        new = self.draw.choice([one for one in options if one != old])
        if new:
            mounts.append(new)
        return ["--mount-rm", old["target"]] * (new.get("target") != old["target"]) + (mount_flags(new) if new else [])

    def new_mount(self) -> Flags:
        path = self.draw.choice([*self.stack.program(self.name)["directories"], "/var/tmp"])
        if any(one["target"] == path for one in self.service["volumes"]):
            return None
        self.service["volumes"].append({"type": "volume", "source": f"{self.name}-{path.rpartition('/')[2]}", "target": path})
        return mount_flags(self.service["volumes"][-1])

    def network(self) -> Flags:
        networks, name = self.service["networks"], self.draw.choice(["front", "back"])
        if name not in networks:
            networks[name] = {}
            return ["--network-add", f"{STACK}_{name}"]
        del networks[name]
        return ["--network-rm", f"{STACK}_{name}"]

    def alias(self) -> Flags:
        if not (network := self.service["networks"].get("back")):
            return None
        network["aliases"] = self.draw.choice([[], ["main"], [*network["aliases"], "main"]])
        return []

    def peer(self) -> Flags:
        environment = self.service["environment"]
        if not (settings := [one for one in self.stack.program(self.name)["peers"] if one in environment]):
            return None
        setting = self.draw.choice(settings)
        peer = setting.partition("_")[0].lower()
        host = self.draw.choice([peer, f"{STACK}_{peer}", f"{STACK}-{peer}", peer + "1"])
        environment[setting] = re.sub(r"^(.*@|\w+://|)[\w.-]+", rf"\g<1>{host}", environment[setting])
        return ["--env-add", f"{setting}={environment[setting]}"]

    def port(self) -> Flags:
        old = self.service.get("ports", [])
        new = [{"published": self.draw.choice([9000, 9001, 8000]), "target": IMAGES[repository(self.service)].port, "mode": "ingress"}]
        if old:
            new = self.draw.choice([[], [old[0] | {"published": 8088}], [old[0] | {"target": 8081}], [*old, old[0] | {"published": 8443}]])
        elif self.draw.chance(0.7):
            return None
        self.service["ports"] = new
        return [word for one in old if one not in new for word in ("--publish-rm", str(one["target"]))] \
            + ["--publish-add=" + ",".join(f"{key}={value}" for key, value in one.items()) for one in new if one not in old]

    def proxy_label(self) -> Flags:
        if "traefik.enable" not in self.deploy["labels"]:
            return None
        key, value = self.draw.choice([(f"traefik.http.services.{self.name}.loadbalancer.server.port", "8081"),
                                       ("traefik.docker.network", f"{STACK}_back"), (f"traefik.http.routers.{self.name}.priority", "10")])
        self.deploy["labels"][key] = value
        return ["--label-add", f"{key}={value}"]

    def secret(self) -> Flags:
        if "secrets" not in self.service:
            return None
        self.service["secrets"][0]["source"] += "2"
        return []

    def config(self) -> Flags:
        if "configs" not in self.service:
            return None
        config, files = self.service["configs"][0], self.stack.files
        content = files[config["source"] + ".yml"]
        config["source"] += self.draw.choice(["2", "2", "2", ""])
        files[config["source"] + ".yml"] = content + "# reviewed\n"
        return []


Weights = dict[Callable[[Change], Flags], int]
ANY: Weights = {Change.image: 10, Change.setting: 12, Change.reservation: 3, Change.replicas: 4, Change.constraint: 10, Change.mount: 28,
                Change.new_mount: 5, Change.network: 15, Change.alias: 25, Change.peer: 16, Change.port: 14, Change.proxy_label: 30,
                Change.secret: 5, Change.config: 15}
EARLIER: Weights = {Change.image: 3, Change.mount: 3, Change.new_mount: 1, Change.constraint: 1, Change.secret: 14, Change.alias: 2}


def change(stack: RandomStack, weights: Weights) -> tuple[str, list[str]]:
    """Edits one service, and returns its name and the flags."""
    while True:
        name = stack.draw.choice(list(stack.services))
        flags = stack.draw.choices(list(weights), list(weights.values()))[0](Change(stack, name))
        if flags is not None:
            return f"{STACK}_{name}", flags
