"""Draws a small stack as people write them, and the nodes that it runs on."""
import json

from ..advice.family import Json
from ..draw import Draw
from .images import IMAGES

STACK = "shop"
FILES = {"key.txt": "invented\n"}
SCHEMES = {"postgres": "postgres", "mysql": "mysql", "mariadb": "mysql", "mongo": "mongodb", "redis": "redis"}
SOCKETS = {"postgres": "/var/run/postgresql", "mysql": "/var/run/mysqld", "mariadb": "/run/mysqld"}
PASSWORDS = {"postgres": "POSTGRES_PASSWORD", "mysql": "MYSQL_ROOT_PASSWORD", "mariadb": "MARIADB_ROOT_PASSWORD"}


def repository(service: Json) -> str:
    return str(service["image"].partition(":")[0])


class RandomStack:
    def __init__(self, draw: Draw, nodes: int) -> None:
        self.draw = draw
        managers = draw.choice([1, 1, 1, 3])
        fast = draw.sample(range(nodes), min(nodes, draw.choice([1, 1, 2])))
        self.nodes: list[Json] = [{"role": "manager" if at < managers else "worker", "lacks": [],
                                   "labels": {"disk": "ssd" if at in fast else "hdd", "rack": f"r{at + 1}"}} for at in range(nodes)]
        self.services: Json = {}
        self.programs: Json = {}
        self.files = dict(FILES)
        backends = [self.database()] if draw.chance(0.85) else []
        if not backends or draw.chance(0.35):
            backends.append(self.cache())
        app = self.app(backends)
        if draw.chance(0.45):
            self.proxy(app)
        elif draw.chance(0.75):
            self.publish(app, 8000)
        if len(self.services) < 4 and draw.chance(0.3):
            self.worker(draw.choice([app, *backends]))
        if nodes > 1 and draw.chance(0.25):
            self.scarcity()

    def text(self) -> str:
        """Returns the stack file, which declares what its services use. JSON is YAML."""
        def sources(key: str) -> list[str]:
            return [one["source"] for service in self.services.values() for one in service.get(key, [])
                    if "source" in one and one.get("type") != "bind"]

        return json.dumps({"version": "3.8", "services": self.services, "networks": {"front": {}, "back": {}},
                           "volumes": {name: {} for name in sources("volumes")},
                           "secrets": {name: {"file": "key.txt"} for name in sources("secrets")},
                           "configs": {name: {"file": name + ".yml"} for name in sources("configs")}})

    def program(self, name: str) -> Json:
        return dict(self.programs[f"{STACK}_{name}"])

    def constraint(self) -> str:
        node = self.draw.randint(1, len(self.nodes))
        return self.draw.choice([f"node.hostname==node{node}", f"node.labels.rack==r{node}", "node.labels.disk==ssd", "node.role==manager"])

    def add(self, name: str, image: str, networks: list[str], pinned: float, exclusive: bool = False) -> Json:
        draw = self.draw
        # Short delays keep a case cheap.
        deploy = {"replicas": 1, "labels": {}, "placement": {"constraints": [self.constraint()] if draw.chance(pinned) else []},
                  "restart_policy": {"condition": draw.choices(["any", "on-failure", "none"], [72, 22, 6])[0], "delay": "1s"},
                  "update_config": {"order": "start-first" if draw.chance(0.2 if exclusive else 0.35) else "stop-first", "monitor": "3s",
                                    "failure_action": draw.choice(["pause", "pause", "rollback"])}, "rollback_config": {"monitor": "3s"}}
        service: Json = {"image": f"{image}:{IMAGES[image].tags[0]}", "environment": {}, "volumes": [], "stop_grace_period": "5s",
                         "networks": {network: {} for network in networks}, "deploy": deploy}
        if draw.chance(0.3):
            service["secrets"] = [{"source": f"{name}_key", "target": "key"}]
        self.services[name] = service
        self.programs[f"{STACK}_{name}"] = {"directories": {}, "exclusive": exclusive, "peers": {}}
        return service

    def mount(self, name: str, path: str, purpose: str, matters: bool, **weights: int) -> None:
        """The weights are of the types of mount. With `image`, there is only the VOLUME that the image may declare."""
        self.program(name)["directories"][path] = matters
        source = f"{name}-{self.draw.choice(['data', 'vol']) if purpose in ('db', 'sessions') else purpose}"
        mounts = {"named": {"type": "volume", "source": source}, "anonymous": {"type": "volume"},
                  "bind": {"type": "bind", "source": "/srv/" + purpose}, "tmpfs": {"type": "tmpfs"}}
        if mount := mounts.get(self.draw.choices(list(weights), list(weights.values()))[0]):
            self.services[name]["volumes"].append(mount | {"target": path})

    def database(self) -> str:
        draw = self.draw
        name = draw.choice(["db", "db", "store", "records"])
        image = draw.choice(["postgres", "postgres", "postgres", "mysql", "mariadb", "mongo", "mongo", "acme/ledger"])
        service = self.add(name, image, ["back"], 0.7, exclusive=True)
        path = (*IMAGES[image].volumes, "/var/lib/ledger")[0]
        if image in PASSWORDS:
            service["environment"][PASSWORDS[image]] = "invented"
        self.mount(name, path, "db", True, named=65, bind=20, anonymous=7, image=8 if IMAGES[image].volumes else 0)
        if image in SOCKETS and draw.chance(0.25):
            self.mount(name, SOCKETS[image], "socket", False, named=2, tmpfs=1)
        if draw.chance(0.2):
            self.mount(name, "/var/log/" + image.rpartition("/")[2], "logs", False, named=2, bind=1, anonymous=1)
        if draw.chance(0.35):
            service["networks"]["back"] = {"aliases": [draw.choice(["database", "primary", "db.internal"])]}
        return name

    def cache(self) -> str:
        draw = self.draw
        if draw.chance(0.3):
            self.add("queue", "redis", ["back"], 0.6, exclusive=True)["command"] = ["redis-server", "--appendonly", "yes"]
            self.mount("queue", "/data", "sessions", True, named=4, bind=1)
            return "queue"
        image = draw.choice(["redis", "redis", "memcached"])
        service = self.add("cache", image, ["back"], 0.1)
        if image == "redis":
            self.mount("cache", "/data", "cache", False, image=4, tmpfs=1)
            if draw.chance(0.5):
                service["command"] = ["redis-server", "--maxmemory", "64mb", "--maxmemory-policy", "allkeys-lru"]
        return "cache"

    def app(self, backends: list[str]) -> str:
        draw = self.draw
        name, image = draw.choice(["web", "api", "app"]), draw.choice(["acme/storefront", "acme/orders"] * 2 + ["nginx", "ghost"])
        uploads = image == "ghost" or draw.chance(0.25)
        service = self.add(name, image, ["front", "back"], 0.6 if uploads else 0.15)
        if uploads:
            path = (*IMAGES[image].volumes, draw.choice(["/app/uploads", "/var/www/media", "/app/storage", "/data"]))[0]
            self.mount(name, path, "uploads", True, named=7, bind=2, anonymous=1)
        else:
            service["deploy"]["replicas"] = draw.choice([1, 2, 2])
        if draw.chance(0.35):
            path = "/var/cache/nginx" if image == "nginx" else draw.choice(["/app/cache", "/app/.cache", "/var/cache/app"])
            self.mount(name, path, "cache", False, named=3, anonymous=2, tmpfs=1, bind=1)
        if draw.chance(0.25):
            self.mount(name, draw.choice(["/var/log/app", "/app/logs"]), "logs", False, named=2, bind=2, anonymous=1)
        if draw.chance(0.2):
            self.mount(name, draw.choice(["/tmp", "/app/tmp", "/scratch"]), "work", False, named=1, anonymous=1, tmpfs=2)
        if draw.chance(0.2):
            service["volumes"].append({"type": "bind", "source": "/srv/static", "target": "/var/www/static", "read_only": True})
        for backend in backends:
            self.connect(name, backend)
        return name

    def worker(self, peer: str) -> None:
        deploy = self.add("worker", "mailer", ["back"], 0.15)["deploy"]
        if self.draw.chance(0.25):
            del deploy["replicas"]
            deploy["mode"] = "global"
        self.connect("worker", peer)

    def connect(self, name: str, peer: str) -> None:
        draw, service, image = self.draw, self.services[name], repository(self.services[peer])
        host = draw.choice([peer, peer, peer, f"{STACK}_{peer}", *self.services[peer]["networks"]["back"].get("aliases", []) * 6])
        port, how = IMAGES[image].port, draw.choices(["HOST", "ADDR", "URL", "argument", "config"], [30, 10, 35, 15, 10])[0]
        url = f"{SCHEMES[image]}://shop:invented@{host}:{port}/0" if image in SCHEMES else f"tcp://{host}:{port}"
        if how == "argument":
            setting = f"--{peer}-address"
            service.setdefault("command", ["serve"]).append(f"{setting}={host}:{port}")
        elif how == "config":
            setting = f"{peer}_url"
            self.files[f"{name}_{peer}.yml"] = f"{setting}: {url}\n"
            service.setdefault("configs", []).append({"source": f"{name}_{peer}", "target": f"/etc/app/{peer}.yml"})
        else:
            setting = f"{peer.upper()}_{how}"
            service["environment"][setting] = {"HOST": host, "ADDR": f"{host}:{port}", "URL": url}[how]
        self.program(name)["peers"][setting] = port

    def publish(self, name: str, port: int) -> None:
        service = self.services[name]
        host = service["deploy"]["replicas"] <= 1 and self.draw.chance(0.3)
        service["ports"] = [{"published": port, "target": IMAGES[repository(service)].port, "mode": "host" if host else "ingress"}]

    def proxy(self, app: str) -> None:
        service = self.add("proxy", "traefik", ["front"], 0)
        service["command"] = ["--providers.swarm.exposedbydefault=false", "--entrypoints.web.address=:80"]
        service["volumes"].append({"type": "bind", "source": "/var/run/docker.sock", "target": "/var/run/docker.sock", "read_only": True})
        service["deploy"]["placement"]["constraints"] = ["node.role==manager"]
        self.publish("proxy", 80)
        self.services[app]["deploy"]["labels"] = {
            "traefik.enable": "true", "traefik.docker.network": f"{STACK}_front",
            f"traefik.http.routers.{app}.rule": "Host(`shop.example`)",
            f"traefik.http.services.{app}.loadbalancer.server.port": str(IMAGES[repository(self.services[app])].port)}

    def scarcity(self) -> None:
        """Takes a home-made image or a bind path from some nodes."""
        free = [one for one in self.services.values()
                if not one["deploy"]["placement"]["constraints"] and one["deploy"]["restart_policy"]["condition"] != "none"]
        things = [repository(one) for one in free if one["image"].startswith(("acme/", "mailer"))]
        things += [mount["source"] for one in free for mount in one["volumes"] if mount["type"] == "bind"]
        for thing in self.draw.sample(things, min(1, len(things))):
            for node in self.draw.sample(self.nodes, self.draw.choice([1, 2, 2])):
                node["lacks"].append(thing)
