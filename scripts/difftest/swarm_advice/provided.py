"""Reads what a swarm provides, from inside its containers. The result is JSON, and is stored with a case."""
import base64
import re
import shlex
from collections.abc import Iterator

from ..advice.family import Json, pause
from . import rest
from .lab import Lab

SERVICE, TASK = "com.docker.swarm.service.name", "com.docker.swarm.task.name"
PUBLISHED = "published port"
ATTEMPTS = 4
# A virtual IP needs IPVS, which not every kernel has. So a name is followed to the addresses of its tasks.
FUNCTIONS = """resolve() { nslookup -type=a "tasks.$1." 127.0.0.11 | sed -n 's/^Address: \\([0-9.]*\\)$/\\1/p'; }
reach() { port=$1; shift; for address; do timeout 3 wget -qO- "http://$address:$port/" && return; done; echo "none of $# addresses"; }
"""


def containers(lab: Lab) -> list[Json]:
    """Returns those that have started, including the stopped ones of the task history."""
    found = []
    for name, machine in lab.machines.items():
        for listed in machine.engine.get("/containers/json", all=1):
            response = machine.engine.request("GET", f"/containers/{listed['Id']}/json")
            if response.ok and not response.json["State"]["StartedAt"].startswith("0001"):
                found.append(response.json | {"node": name, "service": listed["Labels"][SERVICE], "id": listed["Id"][:12]})
    return found


def peers(text: str, settings: dict[str, int]) -> Iterator[tuple[str, str, int]]:
    """Yields the setting, host and port for each line such as DB_HOST=db, --db=db:5432 or db_url: postgres://app@db/shop."""
    for setting, default in settings.items():
        if found := re.search(rf"(?m)^{re.escape(setting)}(?:=|: )(?:\w+://)?(?:\S*@)?([\w.-]+)(?::(\d+))?", text):
            yield setting, found[1], int(found[2] or default)


def connections(lab: Lab, one: Json, running: list[Json], specs: Json, program: Json) -> Iterator[tuple[str, str]]:
    """Yields the name of each route that this container tries, and the arguments of `reach`."""
    name = one["service"]
    task = lab.get("/tasks/" + one["Config"]["Labels"]["com.docker.swarm.task.id"])["Spec"]["ContainerSpec"]
    configs = [base64.b64decode(lab.get("/configs/" + config["ConfigID"])["Spec"]["Data"]).decode() for config in task.get("Configs", [])]
    for setting, host, port in peers("\n".join([*task.get("Env", []), *task.get("Args", []), *configs]), program["peers"]):
        yield f"{setting} of {name}", f"{port} $(resolve {host})"
    for published in specs[name].get("EndpointSpec", {}).get("Ports", []):
        yield f"{PUBLISHED} {published.get('PublishedPort')}/{published['Protocol']}", f"{published['TargetPort']} 127.0.0.1"
    for backend, spec in specs.items() if task["Image"].startswith("traefik:") else ():
        labels = spec["Labels"]
        ports = [int(value) for key, value in labels.items() if key.endswith(".loadbalancer.server.port")]
        if labels.get("traefik.enable") == "true":
            networks = [other["NetworkSettings"]["Networks"].get(labels.get("traefik.docker.network")) for other in running
                        if other["service"] == backend]
            yield f"{name} to {backend}", " ".join([str(min(ports, default=0)), *(network["IPAddress"] for network in networks if network)])


def routes(lab: Lab, running: list[Json], specs: Json, programs: Json) -> Json:
    """Returns for each route the service that responds, or "". A route works if it does from any container."""
    owners = {one["id"]: one["service"] for one in running}
    found: Json = {}
    for one in running:
        tried = {name: words for name, words in connections(lab, one, running, specs, programs[one["service"]]) if not found.get(name)}
        if tried:
            replies = lab.machines[one["node"]].execute(one["id"], FUNCTIONS + "\n".join("reach " + words for words in tried.values()))
            found |= {name: owners.get(reply, "") for name, reply in zip(tried, replies, strict=True)}
    return found


def container(lab: Lab, one: Json, program: Json, mark: bool) -> Json:
    state = one["State"]
    mounts = {mount["Destination"]: mount.get("Name") or mount["Source"] for mount in one["Mounts"]
              if mount["RW"] and mount["Destination"] in program["directories"]}
    script = [f"touch {shlex.quote(path)}/marker-{one['id']}" for path in mounts if mark]
    script += [f"ls {shlex.quote(path)}/marker-*" for path in program["directories"]]
    return {"node": one["node"], "slot": one["Config"]["Labels"][TASK].split(".")[1], "mounts": mounts, "started": state["StartedAt"],
            "stopped": None if state["Running"] else state["FinishedAt"],
            "markers": lab.machines[one["node"]].execute(one["id"], "\n".join(script)) if script and state["Running"] else []}


def errors(tasks: list[Json]) -> list[list[str]]:
    """Returns the distinct pairs of a node's id and an error."""
    return sorted(map(list, {(task.get("NodeID", ""), task["Status"]["Err"]) for task in tasks if "Err" in task["Status"]}))


def service(one: Json, tasks: list[Json]) -> Json:
    current = [task for task in tasks if task["DesiredState"] in ("ready", "running")]
    replicas = one["Spec"]["Mode"].get("Replicated", {}).get("Replicas")
    template = one["Spec"]["TaskTemplate"]
    return {"id": one["ID"], "global": replicas is None, "update": one.get("UpdateStatus", {}),
            "desired": len({task["NodeID"] for task in current}) if replicas is None else replicas,
            "restart": template.get("RestartPolicy", {}).get("Condition", "any"), "placement": template.get("Placement", {}),
            "ports": one["Spec"].get("EndpointSpec", {}).get("Ports", []), "pending": errors(list(filter(rest.unplaceable, current)))}


def read(lab: Lab, programs: Json, before: Json | None = None) -> Json:
    """Without an earlier reading, each container first writes a marker into its mounted directories."""
    listed, tasks = lab.get("/services"), lab.get("/tasks")
    specs = {one["Spec"]["Name"]: one["Spec"] for one in listed}
    started = [one for one in containers(lab) if one["service"] in specs]
    services = {one["Spec"]["Name"]: service(one, [task for task in tasks if task["ServiceID"] == one["ID"]]) for one in listed}
    for name, found in services.items():
        found["containers"] = {one["id"]: container(lab, one, programs[name], not before) for one in started if one["service"] == name}
    running = [one for one in started if one["State"]["Running"]]
    serving = {one["service"] for one in running}
    reached: Json = {}
    for attempt in range(ATTEMPTS):  # Names and addresses spread by gossip.
        pause(2 * attempt)
        reached = {name: reply or reached.get(name, "") for name, reply in routes(lab, running, specs, programs).items()}
        if all(reply or before and before["routes"].get(name) not in serving for name, reply in reached.items()):
            break
    return {"services": services, "routes": reached}
