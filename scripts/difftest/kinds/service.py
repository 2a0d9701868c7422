"""Services: create, then updates and rollbacks. Compares the service, its tasks, and which of them are replaced."""
import copy
import json
import re

from ..compare import Listed
from ..draw import Exactly, Field, Items, always
from ..swarm import map_texts
from .volume import LABELS, MOUNTABLE

MS, SECOND, MIB = 10**6, 10**9, 2**20
FINISHED = ("complete", "failed", "rejected", "shutdown")
QUIET_SECONDS = 0.8


def exactly(*values):
    return [Exactly(value) for value in values]


def duration(*valid, chance=None):
    return Field(*valid, wrong=[-1, "1s", 1.5], chance=chance)


def payload(kind):
    """Returns the table of a reference to the secret or config of a case."""
    file = {"Name": always("key", "/etc/app/key", "dir/key", wrong=["", "../key"]), "UID": always("0", "1000", wrong=["", "root"]),
            "GID": always("0", wrong=["", "staff"]), "Mode": Field(0o444, 0o400, 0, wrong=[-1])}
    return {f"{kind}ID": always(f"${kind}", wrong=["", "unknown"]), f"{kind}Name": always("key", wrong=["", "other"]),
            "File": always(file, wrong=[None]), "Runtime": Field(None, wrong=exactly({}), chance=0.2)}


TARGET = always("/data", "/mnt/a", "/mnt/b/", wrong=["", "data", "/"])
MOUNT = Field(
    {"Type": always("volume", wrong=["Volume", "disk", "", "npipe"]), "Target": TARGET, "ReadOnly": Field(True, False),
     "Source": Field("data", "data-{{.Task.Slot}}", wrong=["/data", "d", "da ta", "{{.Nothing}}"], chance=0.8),
     "VolumeOptions": {"NoCopy": Field(True, False), "Labels": LABELS, "DriverConfig": {"Name": Field("local", ""), "Options": MOUNTABLE}},
     "BindOptions": Field(None, wrong=exactly({})), "Consistency": Field("default", "cached", wrong=["fast"], chance=0.2)},
    {"Type": always("bind"), "Target": TARGET, "ReadOnly": Field(True, False), "Source": always("/opt", wrong=["", "opt", "/no/such"]),
     "BindOptions": {"Propagation": Field("rprivate", "private", "", wrong=["RPRIVATE", "none"]), "NonRecursive": Field(True, False)},
     "VolumeOptions": Field(None, wrong=exactly({})), "TmpfsOptions": Field(None, wrong=exactly({}))},
    {"Type": always("tmpfs"), "Target": TARGET, "Source": Field("", wrong=["tmp"]), "ReadOnly": Field(True, False),
     "TmpfsOptions": {"SizeBytes": Field(MIB, 0), "Mode": Field(0o700, 0o1777, wrong=[-1])}})
CONTAINER = {
    "Image": always("$IMAGE", wrong=["", "BusyBox", "a b", "busybox:", "$IMAGE@sha256:12"]),
    "Command": always(["sleep"], wrong=[["nosuch"], ["/tmp"], "sleep"]), "Args": always(["1000"], ["2000"]),
    "StopGracePeriod": always(100 * MS, 100 * MS, 0, wrong=["1s"]),
    "Labels": Field(LABELS, wrong=exactly({"com.docker.swarm.task": "mine"})),
    "Hostname": Field("web", "{{.Service.Name}}-{{.Task.Slot}}", "{{.Node.Hostname}}", "", wrong=["{{.Nothing}}", "{{", "h" * 65, "a_b c"]),
    "Env": Items(Field("A=1", "B=", "C", "SLOT={{.Task.Slot}}", 'J={{join "-" .Node.ID .Task.ID}}', wrong=["", "=1", "T={{.Task", "N={{.No}}"])),
    "Dir": Field("/tmp", "/new", "", wrong=["tmp", "/bin/busybox"]),
    "User": Field("root", "1000", "1000:1000", "", wrong=["alice", "0:staff", "-1"]),
    "Groups": Items(Field("10", "0", wrong=["staff"])),
    "Privileges": {
        "CredentialSpec": Field(None, wrong=exactly({}, {"File": "f", "Registry": "r"}, {"File": "f"}, {"Config": "$Config"})),
        "SELinuxContext": {"Disable": Field(True, False), "User": "u", "Role": "r", "Type": "t", "Level": "s0"}},
    "Init": Field(True, False), "TTY": Field(True, False, wrong=["true"]), "OpenStdin": Field(True, False), "ReadOnly": Field(True, False),
    "StopSignal": Field("SIGINT", "KILL", "9", "term", wrong=["SIGNO", "0"]),
    "Mounts": Field(Items(MOUNT), chance=0.35),
    "Healthcheck": {
        "Test": always(["CMD", "true"], ["CMD-SHELL", "exit 0"], ["NONE"], [], wrong=[["true"], "true"]),
        "Interval": always(200 * MS, wrong=[1, -1]), "Timeout": Field(5 * SECOND, 0, wrong=[1]),
        "Retries": Field(0, 3, wrong=[-1]), "StartPeriod": Field(0, SECOND, wrong=[1])},
    "Hosts": Items(Field("10.9.0.1 db", "10.9.0.2 a b", "::1 six", wrong=["db:10.9.0.1", "db 10.9.0.1", ""])),
    "DNSConfig": {"Nameservers": Field(["127.0.0.53"], [], wrong=[["dns"]]), "Search": ["shop.test"], "Options": Field(["ndots:2"], wrong=[["ndots:x"]])},
    "Secrets": Items(payload("Secret")), "Configs": Items(payload("Config")),
    "Isolation": Field("default", "", wrong=["process", "hyperv", "HyperV", "strong"]),
    "Sysctls": Field(*exactly({"net.core.somaxconn": "512"}, {"kernel.shmmax": "1000000"}, {}),
                     wrong=exactly({"vm.max_map_count": "262144"}, {"kernel.hostname": "x"})),
    "CapabilityAdd": Items(Field("CAP_NET_RAW", "chown", wrong=["CAP_FLY"])),
    "CapabilityDrop": Items(Field("ALL", "CAP_MKNOD", wrong=["FLY"])),
    "Ulimits": Items(Field(*exactly({"Name": "nofile", "Soft": 512, "Hard": 1024}, {"Name": "core"}),
                           wrong=exactly({"Name": "files", "Soft": 1, "Hard": 1}, {"Name": "nofile", "Soft": 2048, "Hard": 1024}))),
}
CPUS, MEMORY = Field(SECOND // 10, 0, wrong=[1, -1, 900 * SECOND]), Field(64 * MIB, 0, wrong=[MIB, 5 * MIB, 2**50, "64m"])
NETWORKS = Items({"Target": always("front", "back", wrong=["", "none", "host", "bridge", "ingress", "lost", "docker_gwbridge"]),
                  "Aliases": Field(["www"], []), "DriverOpts": Field(Exactly({"a": "b"}), chance=0.2)})
TASK = {
    "ContainerSpec": always(CONTAINER, wrong=[None]),
    "Resources": Field({
        "Limits": {"NanoCPUs": CPUS, "MemoryBytes": MEMORY, "Pids": Field(100, 0, -1)},
        "Reservations": {"NanoCPUs": CPUS, "MemoryBytes": MEMORY, "GenericResources": Field([], wrong=[
            [{"DiscreteResourceSpec": {"Kind": "gpu", "Value": 1}}], [{"NamedResourceSpec": {"Kind": "gpu", "Value": "a"}}]])}}, chance=0.3),
    # Delays are long, so that a failed task is not replaced while the case looks at it.
    "RestartPolicy": {"Condition": Field("any", "on-failure", "none", "", wrong=["always", "Any"]), "Delay": duration(20 * SECOND),
                      "MaxAttempts": Field(0, 3, wrong=[-1]), "Window": duration(0, 60 * SECOND)},
    "Placement": Field({
        "Constraints": Items(Field("node.role==manager", "node.hostname != $NODE1", "node.platform.os==linux", "node.labels.disk!=ssd",
                                   wrong=["node.role=manager", "node.labels.disk==ssd", "role==manager", "node.role==", "==x", ""])),
        "Preferences": Items(Field(Exactly({"Spread": {"SpreadDescriptor": "node.labels.zone"}}), wrong=exactly({}, {"Spread": {}}))),
        "MaxReplicas": Field(0, 1, wrong=[-1]),
        "Platforms": Items(Field(*exactly({"OS": "linux"}, {}), wrong=exactly({"OS": "windows"}, {"Architecture": "s390x", "OS": "linux"})))},
        chance=0.3),
    "Networks": Field(NETWORKS, chance=0.25),
    "LogDriver": Field({"Name": Field("json-file", "local", "none", "", wrong=["paper"], chance=0.8),
                        "Options": Field(*exactly({}, {"max-size": "1m"}), wrong=exactly({"max_size": "1m"}, {"max-file": "0"}))}, chance=0.2),
    "ForceUpdate": Field(0, 1, 2, wrong=[-1], chance=0.2),
    "Runtime": Field("container", "", wrong=["attachment", "vm"], chance=0.2),
    "PluginSpec": Field(None, wrong=exactly({}), chance=0.1),
    "NetworkAttachmentSpec": Field(None, wrong=exactly({"ContainerID": "c"}), chance=0.1),
}
UPDATE = {
    "Parallelism": Field(0, 1, 2, wrong=[-1]), "Delay": duration(0, 100 * MS), "Monitor": duration(200 * MS, 0, chance=0.9),
    "FailureAction": Field("pause", "continue", "rollback", "", wrong=["stop"]), "MaxFailureRatio": Field(0, 0.1, 1, wrong=[1.5, -0.5]),
    "Order": Field("stop-first", "start-first", "", wrong=["start_first"]),
}
PORT = {
    "Name": Field("http", chance=0.2), "Protocol": Field("tcp", "udp", "", wrong=["TCP", "http"]),
    "TargetPort": Field(80, 443, wrong=[0, 70000, -1, "80"], chance=0.95), "PublishedPort": Field(8080, 8443, 0, wrong=[70000], chance=0.8),
    "PublishMode": Field("ingress", "host", "", wrong=["Host", "mesh"]),
}
COUNT = Field(1, 1, 2, 0, wrong=[-1, "2"], chance=0.8)
SPEC = {
    "Name": always("web", "shop_web-1", wrong=["a.b", "-web", "w" * 64, "a b", 1]),
    "Labels": Field(LABELS, chance=0.3),
    "TaskTemplate": always(TASK),
    "Mode": Field(*[{"Replicated": always({"Replicas": COUNT})}] * 4, *exactly({"Global": {}}, {}, {"GlobalJob": {}}),
                  {"ReplicatedJob": always({"MaxConcurrent": COUNT, "TotalCompletions": COUNT})},
                  wrong=exactly({"Replicated": {}, "Global": {}}, "global")),
    "UpdateConfig": Field(UPDATE, chance=0.6), "RollbackConfig": Field(UPDATE, chance=0.4),
    "Networks": Field(NETWORKS, chance=0.05),
    "EndpointSpec": Field({"Mode": Field("vip", "dnsrr", "", wrong=["VIP", "rr"], chance=0.3), "Ports": Items(PORT)}, chance=0.3),
}

LISTED = [
    Listed("An unknown network of a service gives 404", r"create|.*\.update", real='^"500 network .* not found', served='^"404 network'),
    Listed("Of several errors in one service spec", r".*\.errors\.\*", real="^.rejected: create", served="^.rejected: invalid mount"),
    Listed("An empty name of a network", r"create|.*\.update", real="network  is ambiguous", served="network  not found"),
    Listed("Of several errors in one service spec", r"create|.*\.update", real='^"400 .*conflicting target', served='^"400 .*expanding'),
    Listed("A network that a service names twice has one virtual address", r".*\.Endpoint\.VirtualIPs", real=r"Addr.*Addr", served="Addr"),
]


def generate(draw):
    spec = draw.with_one_wrong(SPEC, 0.6)  # Of several errors in one request, swarmsim may report another one first.
    updates = []
    for _ in range(draw.choice([0, 0, 1, 1, 2])):
        if draw.chance(0.25):
            updates.append({"rollback": True})
            continue
        # One field changes, or is left out; the rest stays as it is.
        table, path = draw.choice([(SPEC, []), (TASK, ["TaskTemplate"]), (CONTAINER, ["TaskTemplate", "ContainerSpec"])])
        key = draw.choice([key for key in table if key not in ("TaskTemplate", "ContainerSpec")])
        updates.append({"set": [*path, key], "to": draw.with_one_wrong(table[key], 0.3), "from inspect": draw.chance(0.5)})
    return {"spec": spec, "updates": updates}


def changed(spec, update):
    spec = place = copy.deepcopy(spec)
    *parents, key = update["set"]
    for parent in parents:
        place = place[parent] or {}
    place[key] = update["to"]
    return spec


def create_what_it_names(swarm, case):
    """Creates the networks, secret and config of a case, and returns the case with their ids."""
    text, ids = json.dumps(case), {}
    for name in ("front", "back"):
        if f'"{name}"' in text:
            swarm.manager.post("/networks/create", {"Name": name, "Driver": "overlay"})
    for kind in ("Secret", "Config"):
        if f"${kind}" in text:
            ids[f"${kind}"] = swarm.manager.post(f"/{kind.lower()}s/create", {"Name": "key", "Data": "a2V5"}).json["ID"]
    return map_texts(case, lambda value: ids.get(value, value))


def is_changing(task):
    state, desired = task["Status"]["State"], task["DesiredState"]
    if state in FINISHED or state in ("new", "pending") and (task["Status"].get("Err") or desired in ("shutdown", "remove")):
        return False
    return state != ("running" if desired == "complete" else desired)


def settled_tasks(swarm, service_id):
    """Returns the tasks once none is starting or stopping and nothing has happened for a moment."""
    last = {"states": None}

    def quiet():
        now, last["tasks"] = swarm.seconds(), swarm.manager.get("/tasks", filters={"service": [service_id]})
        states = {(task["ID"], task["Status"]["State"], task["DesiredState"]) for task in last["tasks"]}
        if states != last["states"] or any(map(is_changing, last["tasks"])):
            last.update(states=states, since=now)
        return now - last["since"] > QUIET_SECONDS

    swarm.wait(quiet, 15)
    return last["tasks"]


def inspected(swarm, path):
    """Returns the service without what depends on timing or on earlier cases."""
    service = swarm.manager.get(path)
    del service["Version"]
    status = service.pop("UpdateStatus", {})
    # An update completes a monitor period after its last task. The case does not wait for that.
    service["UpdateStatus"] = re.sub("updating|completed|started", "done", status.get("State", "completed"))
    for address in service["Endpoint"].get("VirtualIPs", []):
        address["Addr"] = "Addr" in address
    for port in service["Endpoint"].get("Ports", []):
        if 30000 <= port.get("PublishedPort", 0) < 32768:
            port["PublishedPort"] = "<chosen>"
    service["WithDefaults"] = swarm.manager.get(path, insertDefaults=1)["Spec"]
    return service


def first_task(swarm, tasks):
    """Returns the running task of the lowest slot and its container, without what depends on the node or on timing."""
    running = [task for task in tasks if task["Status"]["State"] == "running"]
    if not running:
        return {}
    task = min(running, key=lambda one: one.get("Slot", 0))
    engine = swarm.engines[[info["Swarm"]["NodeID"] for info in swarm.infos].index(task["NodeID"])]
    container = engine.get(f"/containers/{task['Status']['ContainerStatus']['ContainerID']}/json")
    config = container["Config"]
    config["Hostname"] = re.sub("^[0-9a-f]{12}$", "<id>", config["Hostname"]).replace(engine.get("/info")["Name"], "<node>")
    return {"Spec": task["Spec"], "Message": task["Status"]["Message"], "Config": config, "HostConfig": container["HostConfig"],
            "Networks": [(one["Network"]["Spec"], len(one.get("Addresses", []))) for one in task.get("NetworksAttachments", [])]}


def observe(swarm, case):
    case = create_what_it_names(swarm, case)
    if any("Placement" in update.get("set", []) for update in case.get("updates", [])):
        case["spec"]["TaskTemplate"].setdefault("Placement", {})  # dockerd 20.10 panics on a rollback to no placement.
    response = swarm.manager.post("/services/create", case["spec"])
    seen = {"create": response.outcome}
    if not response.ok:
        return seen
    service_id = response.json["ID"]
    path, sent, ran, known = f"/services/{service_id}", case["spec"], set(), set()

    def result():
        nonlocal ran
        tasks = settled_tasks(swarm, service_id)
        running = {task["ID"] for task in tasks if task["Status"]["State"] == "running"}
        new = [task for task in tasks if task["ID"] not in known]
        found = {
            "service": inspected(swarm, path),
            "errors": sorted({f"{task['Status']['State']}: {without_slot(swarm.normalize(task['Status']['Err']))}"
                              for task in new if task["Status"].get("Err")}),
            "running": len(running),
            # Whether a new constraint on the node keeps a task depends on where that was placed.
            "kept": "by chance" if re.search("node.(role|hostname)", json.dumps(case.get("updates"))) else len(running & ran),
            "task": {} if known else first_task(swarm, tasks),
        }
        ran = running
        known.update(task["ID"] for task in tasks)
        return found

    seen["created"] = result()
    for number, update in enumerate(case.get("updates", []), 1):
        # Whether a failing task is between two attempts when the update comes is a matter of chance.
        if any(not error.startswith("pending") for error in list(seen.values())[-1]["errors"]):
            break
        stored = swarm.manager.get(path)
        if update.get("rollback"):
            spec, query = stored["Spec"], {"rollback": "previous"}
        else:
            spec, query = changed(stored["Spec"] if update.get("from inspect") else sent, update), {}
        response = swarm.manager.post(path + "/update", spec, version=stored["Version"]["Index"], **query)
        sent = spec if response.ok else sent
        seen["then" + " then" * (number - 1)] = {"update": response.outcome} | (result() if response.ok else {"errors": []})
    return seen


def without_slot(error):
    """Removes the slot, which depends on the order of an update."""
    return re.sub(r"\b(web|shop_web-1)\.[\w<>]+\.", r"\1.<slot>.", error)
