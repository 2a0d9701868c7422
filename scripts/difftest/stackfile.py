"""Random stack files as people write them, changes to them, and their text."""
import copy
import json
import re

from .draw import Exactly, Field, Items, always

SECOND_IMAGE = "swarmsim-differential:2"
MISSING_IMAGE = "127.0.0.1:1/missing:1"
FILES = {"one.txt": "one\n", "two.txt": "two\n", "app.env": "# settings\nFROM_FILE=1\nMODE=file\n"}


def exactly(*values):
    return list(map(Exactly, values))


LABELS = Field(*exactly({"team": "shop"}, {"team": "", "tier": 1}), ["team=shop"], ["b=2", "a", "c=${TAG}"])
HEALTH = {
    "test": always(["CMD", "true"], "true", ["CMD-SHELL", "test -f /etc/hosts || exit 1"], ["NONE"], wrong=[["CMD", "false"]]),
    "interval": always("1s", "500ms", wrong=["1"]),
    "timeout": Field("2s", "30s"),
    "retries": always(1, 2, "${ONE}"),
    "start_period": Field("0s", "1s", chance=0.2),
    "start_interval": Field("1s", chance=0.2),
}
UPDATE = {
    "parallelism": Field(0, 1, 2, chance=0.4),
    "delay": Field("0s", "1s", chance=0.2),
    "failure_action": Field("pause", "continue", "rollback", wrong=["stop"]),
    "monitor": Field("1s", "2s", "5s", chance=0.8),
    "max_failure_ratio": Field(0, 0.3, chance=0.15),
    "order": Field("start-first", "stop-first", wrong=["start_first"]),
}
DEPLOY = {
    "mode": Field("replicated", "global", "global", "replicated-job", "global-job", wrong=["daemon"], chance=0.3),
    "replicas": Field(0, 1, 2, 2, 3, "${ONE}", wrong=["two"], chance=0.5),
    "labels": LABELS,
    "endpoint_mode": Field("vip", "dnsrr", wrong=["rr"], chance=0.1),
    "update_config": Field(UPDATE, Exactly({}), UPDATE, UPDATE, chance=0.6),
    "rollback_config": Field(UPDATE, chance=0.15),
    "restart_policy": Field({
        "condition": Field("any", "on-failure", "none", wrong=["always"]),
        "delay": Field("1s", "5s", "0s"),
        "max_attempts": Field(0, 3),
        "window": Field("0s", "2m"),
    }, chance=0.4),
    "resources": Field({
        "limits": {"cpus": Field("0.5", "1", wrong=[0.5]), "memory": Field("64M", "1g", wrong=["1M", "much"]), "pids": Field(100, chance=0.1)},
        "reservations": {"cpus": Field("0.1", "0.25", wrong=["999"]), "memory": Field("32M", wrong=["9000G"])},
    }, chance=0.3),
    "placement": Field({
        "constraints": Field(
            ["node.role == manager"], ["node.hostname==$NODE2"], ["node.platform.os == linux", "node.labels.gpu != yes"], [],
            wrong=[["node.labels.disk == none"], ["node.role = manager"]]),
        "preferences": Field([{"spread": "node.labels.zone"}], chance=0.2),
        "max_replicas_per_node": Field(1, 2, chance=0.3),
    }, chance=0.35),
}
PORT = Field(
    "8001:80", "8002:80/udp", 80, "8003-8004:80-81", "${PORT:-8005}:443", "127.0.0.1:8006:80",
    {"target": always(80, 53), "published": Field(8001, 8007, "8008", chance=0.8), "protocol": Field("tcp", "udp", wrong=["http"]), "mode": Field("host", "ingress", wrong=["mesh"])},
    wrong=["80:http", "70000:80"])
MOUNT = Field(
    "data:/data", "data:/backup:ro", "cache:/cache:nocopy", "/anonymous", "/usr/share:/host:ro", "/usr/share:/shared:ro,rprivate",
    *exactly({"type": "volume", "source": "cache", "target": "/long", "volume": {"nocopy": True}},
             {"type": "volume", "source": "data", "target": "/plain", "read_only": False},
             {"type": "bind", "source": "/usr/share", "target": "/bound", "read_only": True, "bind": {}},
             {"type": "bind", "source": "/usr/share", "target": "/cached", "read_only": True, "consistency": "cached"},
             {"type": "tmpfs", "target": "/scratch"}, {"type": "tmpfs", "target": "/small", "tmpfs": {"size": 1000000}}),
    wrong=["undefined:/data", "data:relative"])


def reference(name):
    return Field(
        [name], Items({"source": always(name), "target": Field("renamed", "/etc/" + name), "uid": Field("0", "65534"), "mode": Field(0o400, 0o444)}, 1),
        wrong=[["undefined"]], chance=0.2)


SERVICE = {
    "image": always(*["$IMAGE"] * 4, "${REPOSITORY}:${TAG:-2}", SECOND_IMAGE, wrong=["Busybox", MISSING_IMAGE, MISSING_IMAGE]),
    "command": always(["sleep", "100000"], "sleep 99999", "sh -c 'while true; do sleep 1; done'", ["sh", "-c", "echo $$HOSTNAME; exec sleep 99999"],
                      wrong=["sh -c 'exit 3'"]),
    # Without an init process, sleep ignores SIGTERM and takes the whole grace period.
    "init": Field(True, chance=0.6),
    "stop_grace_period": Field("1s", "0s", "500ms", "10s", chance=0.3),
    "deploy": Field(DEPLOY, chance=0.9),
    "environment": Field(
        ["A=1"], ["B=2", "A=${TAG}", "UNSET", "ONE"], ["TASK={{.Task.Slot}}"], *exactly({"A": 1, "B": "two words"}, {"A": None, "ONE": None, "E": ""}, {}),
        wrong=[["A=${TAG"], Exactly({"A": True})], chance=0.5),
    "env_file": Field("app.env", ["./app.env"], wrong=["missing.env"]),
    "networks": Field(
        ["front"], ["front", "back"], ["default"], ["outside"], ["hostnet"],
        *exactly({"front": {"aliases": ["www", "api"]}, "back": None}, {"back": {}}, {"front": {"ipv4_address": "10.55.0.9"}}),
        wrong=[["undefined"]], chance=0.5),
    "ports": Field(Items(PORT), chance=0.25),
    "volumes": Field(Items(MOUNT), chance=0.35),
    "secrets": reference("password"),
    "configs": reference("settings"),
    "healthcheck": Field(HEALTH, HEALTH, Exactly({"disable": True}), chance=0.25),
    "labels": LABELS,
    "logging": Field(*exactly({"driver": "json-file"}, {"driver": "json-file", "options": {"max-size": "1m", "max-file": "2"}},
                              {"options": {"max-size": "1m"}}, {"driver": "none"}, {}), wrong=exactly({"driver": "json-file", "options": {"max_size": "1m"}})),
    "entrypoint": Field("env", ["env", "X=1"], "", []),
    "hostname": Field("box", "{{.Service.Name}}-{{.Task.Slot}}", wrong=["{{.Nope}}"]),
    "user": Field("0", "65534:65534", "root"),
    "working_dir": Field("/tmp", "/"),
    "read_only": Field(True, False),
    "tty": Field(True, False),
    "stdin_open": Field(True),
    "stop_signal": Field("SIGINT", "SIGKILL"),
    "cap_add": Field(["NET_RAW"], ["net_bind_service", "CAP_CHOWN"]),
    "cap_drop": Field(["ALL"], ["MKNOD", "CHOWN"]),
    "dns": Field("127.0.0.53", ["127.0.0.54", "127.0.0.53"], []),
    "dns_search": Field("shop.invalid"),
    "extra_hosts": Field(["b.invalid:127.0.0.2", "a.invalid:127.0.0.3"], Exactly({"a.invalid": "127.0.0.2"})),
    "sysctls": Field(["net.ipv4.tcp_keepalive_time=60"], Exactly({"net.core.somaxconn": 1024})),
    "ulimits": Field(*exactly({"nofile": 1024}, {"nproc": 500, "nofile": {"soft": 512, "hard": 1024}})),
    "tmpfs": Field("/run", ["/run"]),
    "isolation": Field("default"),
    "oom_score_adj": Field(100),
    "restart": Field("always", "no", "on-failure:2", "unless-stopped"),
    "container_name": Field("ignored"),
    "depends_on": Field(["web"]),
    "expose": Field(["80"]),
}
NETWORK = Field(None, {
    "driver": Field("overlay", wrong=["overay"]), "attachable": Field(True), "internal": Field(True, False), "labels": Field(LABELS, chance=0.2),
    "driver_opts": Field(Exactly({"com.docker.network.driver.mtu": "1400"}), chance=0.15)})
VOLUME = Field(None, {
    "driver": Field("local"), "labels": LABELS,
    "driver_opts": Field(*exactly({}, *({"type": "tmpfs", "device": "tmpfs", "o": f"size={size}m"} for size in (1, 2))))})


def payload(name):
    """Docker rejects other data under an old name."""
    labels = Field(LABELS, chance=0.2)
    return always({"file": always("./one.txt", wrong=["two.txt", "missing.txt"]), "labels": labels},
                  {"file": always("two.txt"), "name": always(name + "-new", name + "-${TAG}"), "labels": labels})


TOP = {
    "version": Field("3.9", "3.13", "3", wrong=["2.4"], chance=0.6),
    "networks": always({
        "front": always(NETWORK, Exactly({"ipam": {"config": [{"subnet": "10.55.0.0/24"}]}})), "back": always(NETWORK),
        "default": Field(NETWORK, chance=0.1),
        "outside": always(*exactly({"external": True, "name": "outside"}, {"external": {"name": "outside"}}), wrong=exactly({"external": True, "name": "gone"}, {"name": "outside"})),
        "hostnet": always(Exactly({"external": True, "name": "host"}))}),
    "volumes": always({"data": always(VOLUME), "cache": always(VOLUME, *exactly({"name": "cache"}, {"external": True}))}),
    "secrets": Field({"password": payload("password")}, chance=0.9),
    "configs": Field({"settings": payload("settings")}, chance=0.9),
}
VARIABLES = {"REPOSITORY": SECOND_IMAGE.split(":")[0], "TAG": "2", "ONE": "1"}


def first(draw):
    """Returns a stack. Its services may merge the keys of `x-common`."""
    stack = {"x-common": {key: value for key, value in draw.value(SERVICE).items() if key != "ports"}} if draw.chance(0.4) else {}
    stack |= draw.value(TOP) | {"services": {}}
    for name in ["web", "api", "db"][:draw.randint(1, 3)]:
        add_service(draw, stack, name)
    return plausible(draw, stack, {})


def add_service(draw, stack, name):
    service = draw.value(SERVICE)
    if "x-common" in stack and draw.chance(0.7):
        service = {"<<": "*common"} | {key: value for key, value in service.items() if draw.chance(0.3)}
    stack["services"][name] = service


def changed(draw, stack):
    """Returns the stack after one to four edits."""
    modes = {name: merged(stack, service).get("deploy", {}).get("mode") for name, service in stack["services"].items()}
    stack = copy.deepcopy(stack)
    for _ in range(draw.randint(1, 4)):
        services, edit = stack["services"], draw.random()
        name = draw.choice(list(services))
        if edit < 0.08:
            add_service(draw, stack, draw.choice(["worker", "agent"]))
        elif edit < 0.14 and len(services) > 1:
            del services[name]
        elif edit < 0.3:
            section = draw.choice(["networks", "volumes", "secrets", "configs"])
            for key, value in draw.value(TOP[section]).items():
                if key not in stack.setdefault(section, {}) or draw.chance(0.5):
                    stack[section][key] = value
        elif edit < 0.55:
            redraw(draw, own(stack, services[name], "deploy", {}), DEPLOY, ["replicas", "placement", "replicas"])
        else:
            redraw(draw, stack["x-common"] if "<<" in services[name] and draw.chance(0.5) else services[name], SERVICE, ["image", "environment"] * 6)
    return plausible(draw, stack, modes)


def redraw(draw, part, table, frequent):
    key = draw.choice([*table, *part, *frequent])
    if key in part and key not in ("image", "command", "<<") and draw.chance(0.3):
        del part[key]
    elif key in table:
        part[key] = draw.value(table[key])


def merged(stack, service):
    return (stack["x-common"] if "<<" in service else {}) | service


def own(stack, service, key, default):
    """Returns a setting of a service for editing, which overrides a merged one."""
    service[key] = copy.deepcopy(merged(stack, service).get(key, default))
    return service[key]


def plausible(draw, stack, modes):
    """Removes most of the contradictions that independent draws make, and that people rarely write.

    `modes` has the modes of the deployed services, which Docker cannot change.
    """
    published = set()
    for name, service in stack["services"].items():
        whole, careless = merged(stack, service), draw.chance(draw.wrong_chance / 2)
        deploy = copy.deepcopy(whole.get("deploy", {}))
        if not careless:
            if name in modes and modes[name] != deploy.get("mode"):
                deploy = {key: value for key, value in (deploy | {"mode": modes[name]}).items() if value is not None}
            mode = deploy.get("mode", "")
            for key in ["replicas"] * mode.startswith("global") + ["update_config", "rollback_config"] * mode.endswith("job"):
                deploy.pop(key, None)
            ports = [] if deploy.get("endpoint_mode") == "dnsrr" else distinct(whole.get("ports", []), r"800\d", published)
            fixed = {"ports": ports, "volumes": distinct(whole.get("volumes", []), r'(?<=[: "])/(?!usr)\w+', set())}
            fixed |= {kind: [] for kind in ("secrets", "configs") if kind not in stack}
            service |= {key: value for key, value in fixed.items() if value != whole.get(key, [])}
        if deploy != whole.get("deploy", {}):
            service["deploy"] = deploy
        if not whole.get("init") and whole.get("stop_grace_period", "10s") == "10s":
            service["stop_grace_period"] = "1s"
        if deploy.get("mode", "").endswith("job"):
            service["command"] = "true"
        elif whole.get("command") == "true":
            service["command"] = "sleep 99999"
    if stack.get("version") == "3.9" and re.search("oom_score_adj|start_interval", json.dumps(stack)) and not draw.chance(draw.wrong_chance):
        stack["version"] = "3.13"
    return stack


def distinct(items, pattern, seen):
    """Returns the items in whose text the pattern finds nothing that was seen before."""
    kept = []
    for item in items:
        if not seen & (found := set(re.findall(pattern, json.dumps(item)))):
            seen |= found
            kept.append(item)
    return kept


def text(stack):
    """Returns YAML in block style, with short lists in flow style and plain scalars where they are safe."""
    def scalar(value):
        plain = isinstance(value, str) and (value == "*common" or re.fullmatch(r"[A-Za-z/][\w ./=:$-]*\w", value) and ": " not in value)
        return value if plain and value not in ("no", "yes", "true", "false") else "" if value is None else json.dumps(value)

    def lines(node, indent):
        for key, value in node.items() if isinstance(node, dict) else ((None, item) for item in node):
            start = indent + ("-" if key is None else f"{key}:") + (" &common" if key == "x-common" else "")
            if isinstance(value, (dict, list)) and value and not (isinstance(value, list) and len(json.dumps(value)) < 20):
                yield start
                yield from lines(value, indent + "  ")
            else:
                yield f"{start} {scalar(value)}".rstrip()

    return "\n".join(lines(stack, "")) + "\n"
