"""Draws a case, and rejects steps and mounts that do not belong in a lab."""
import json
import re
import shlex

from ..advice.family import Json
from ..draw import Draw
from ..engine import Failure
from .changes import ANY, EARLIER, change
from .stacks import STACK, RandomStack

# With the share of each in 100 cases.
KINDS = {"deploy": 27, "update": 22, "rollback": 8, "scale": 4, "delete": 3, "node": 10, "drain": 8, "reboot": 9, "fix": 9}
STEP = (r"reboot [@\w]+|docker stack deploy (--prune )?-c \w+\.yml \w+"
        r"|docker (service (update|rollback|scale|rm)|node (update|promote|demote)|(secret|config) rm) .+")
# Each machine has its own of these.
BIND_SOURCE = r"/srv/[\w-]+|/var/run/docker\.sock"


def draw_case(seed: int) -> Json:
    """A fix has no steps yet, since check supplies them."""
    draw = Draw(f"stack {seed}")
    kind = draw.choices(list(KINDS), list(KINDS.values()))[0]
    stack = RandomStack(draw, 1 if draw.chance({"reboot": 0.4, "fix": 0.25, "drain": 0, "node": 0}.get(kind, 0.15)) else 3)
    files, setup = stack.files | {"first.yml": stack.text()}, [f"docker stack deploy -c first.yml {STACK}"]
    name = f"{STACK}_{draw.choice(list(stack.services))}"
    if kind == "rollback" or draw.chance(0.12):
        name, _ = change(stack, EARLIER)
        files["second.yml"] = stack.text()
        setup.append(f"docker stack deploy -c second.yml {STACK}")
        unused = json.loads(files["first.yml"])["secrets"].keys() - json.loads(files["second.yml"])["secrets"].keys()
        setup += [f"docker secret rm {STACK}_{secret}" for secret in unused if draw.chance(0.7)]
    return {"nodes": stack.nodes, "programs": stack.programs, "files": files, "setup": setup,
            "action": {"kind": kind} | action(stack, kind, name)}


def action(stack: RandomStack, kind: str, name: str) -> Json:
    draw = stack.draw
    if kind in ("deploy", "update"):
        edits = [change(stack, ANY) for _ in range(draw.choice([1, 1, 2, 3]) if kind == "deploy" else 1)]
        name, flags = edits[0]
        if kind == "update" and flags:
            return {"steps": [shlex.join(["docker", "service", "update", *flags, name])]}
        return deployment(stack, "", [f"{name} {' '.join(flags) or '(an alias, secret or config)'}" for name, flags in edits])
    if kind == "delete" and draw.chance(0.5):
        del stack.services[name.removeprefix(STACK + "_")]
        return deployment(stack, "--prune ", [f"{name} is removed"])
    node = "@" + name if draw.chance(0.7) else f"node{draw.randint(1, len(stack.nodes))}"
    edit = draw.choice(["--availability drain"] * 4
                       + ["--availability pause", "--label-rm disk", "--label-rm rack", "--label-add disk=hdd"])
    return {"steps": {"rollback": [f"docker service rollback {name}"], "scale": [f"docker service scale {name}={draw.choice([0, 2, 3])}"],
                      "delete": [f"docker service rm {name}"], "node": [f"docker node update {edit} {node}"],
                      "drain": [f"docker node update --availability drain {node}"], "reboot": [f"reboot {node}"], "fix": []}[kind]}


def deployment(stack: RandomStack, flags: str, edits: list[str]) -> Json:
    return {"kind": "deploy", "steps": [f"docker stack deploy {flags}-c new.yml {STACK}"], "edits": edits,
            "files": stack.files | {"new.yml": stack.text()}}


def require_step(step: str) -> None:
    if not re.fullmatch(STEP, step) or any(re.match("-H|--(host|context)(=|$)", word) for word in shlex.split(step)):
        raise Failure(f"a step reboots a node of the lab, deploys a stack there, or changes a service or node; this does not: {step}")


def require_valid(case: Json) -> None:
    """Catches mistakes in a case that was edited. It is no sandbox: the containers of a case run as root."""
    chosen = case["action"]
    if len(case["nodes"]) not in range(1, 10) or case["nodes"][0]["role"] != "manager" or not case["programs"]:
        raise Failure("a case has programs, and 1 to 9 nodes of which the first is a manager")
    if chosen["kind"] not in KINDS or chosen["kind"] != "fix" and len(chosen["steps"]) != 1:
        raise Failure(f"an action has one of the kinds {', '.join(KINDS)}, and one step unless it is a fix")
    steps = case["setup"] + chosen["steps"]
    for step in steps:
        require_step(step)
    for text in (*steps, *case["files"].values(), *chosen.get("files", {}).values()):
        for source in re.findall(r'(?:source|src)"?[=:] ?"?(/[^\s",]*)', text):
            if not re.fullmatch(BIND_SOURCE, source):
                raise Failure(f"{source} belongs to the host; bind a directory in /srv, which each node has for itself")
