"""Draws the cases of Pod Security: labels on a namespace, before or after its pods exist, and pods that break a few rules."""
from .sequences import APP, SETTLE, create, write
from .tables import Json, KubeDraw, Some, must, one, rare

PREFIX = "pod-security.kubernetes.io/"
LEVEL = one("privileged", "baseline", "baseline", "restricted", "restricted", "restricted", wrong=["Restricted", ""])
# Those in which a rule changes, and the one before each.
VERSION = one("latest", *(f"v1.{minor - back}" for minor in (8, 19, 22, 23, 25, 27, 29, 31, 32, 34, 99) for back in (0, 1)),
              wrong=["1.25", "v1.025", "v2.0"], chance=0.4)
LABELS = {PREFIX + key: value for key, value in {
    "enforce": one(LEVEL, chance=0.85), "enforce-version": VERSION, "warn": one(LEVEL, chance=0.3), "warn-version": rare(VERSION),
    "audit": rare(LEVEL)}.items()}
PROFILE = one(must(type="RuntimeDefault"), must(type="Unconfined"), must(type="Localhost", localhostProfile="profile"))
SHARED = {"runAsUser": one(0, 1000, chance=0.2), "appArmorProfile": one(PROFILE, chance=0.15),
          "seLinuxOptions": one({"type": one("container_t", "container_engine_t", "spc_t"), "user": rare("u"), "role": rare("r"),
                                 "level": "s0"}, chance=0.2)}
CONTEXT = SHARED | {
    "runAsNonRoot": one(True, False, chance=0.2), "seccompProfile": one(PROFILE, chance=0.2),
    "allowPrivilegeEscalation": one(False, False, False, True, chance=0.85),
    "capabilities": one({"drop": one(["ALL"], ["ALL"], ["all"], ["KILL", "ALL"], chance=0.9),
                         "add": one(Some("NET_BIND_SERVICE", "CHOWN", "NET_RAW", "SYS_TIME"), chance=0.3)}, chance=0.85)}
HOST = one("192.0.2.1", "192.0.2.2")
VOLUMES = Some(*(must({"name": name.lower(), name: source}) for name, source in {
    "emptyDir": {}, "hostPath": must(path="/srv"), "nfs": must(server="192.0.2.1", path="/"), "configMap": must(name="one"),
    "csi": must(driver="example.com"), "persistentVolumeClaim": must(claimName="one")}.items()), most=3)
SYSCTLS = Some(*(must(name=name, value="1") for name in (
    "kernel.shm_rmid_forced", "kernel.msgmax", "net.core.somaxconn", "net.ipv4.ip_local_reserved_ports", "net.ipv4.tcp_fin_timeout",
    "net.ipv4.tcp_rmem")))
COMPLIANT = {"runAsNonRoot": True, "runAsUser": 1000, "allowPrivilegeEscalation": False, "capabilities": {"drop": ["ALL"]},
             "seccompProfile": {"type": "RuntimeDefault"}}


def container(name: str, port: int) -> Json:
    return must(name=name, image="nginx:1.27") | {
        "securityContext": one(*[CONTEXT] * 8, must(privileged=True), chance=0.9),
        "ports": one([must(containerPort=port) | {"hostPort": port}], chance=0.25)}


HANDLERS = {"readinessProbe": rare(must(tcpSocket=must(port=80, host=HOST))),
            "lifecycle": rare(must(preStop=must(httpGet=must(port=80, host=HOST))))}
LINUX = must(containers=Some(container("main", 9000) | HANDLERS, container("side", 10000) | HANDLERS)) | {
    "initContainers": one([container("setup", 80)], chance=0.2), "volumes": VOLUMES,
    "hostNetwork": rare(True), "hostPID": rare(True), "hostIPC": rare(True),
    "securityContext": one(SHARED | {"runAsNonRoot": one(True, True, True, False, chance=0.8), "seccompProfile": one(PROFILE, chance=0.8),
                                     "sysctls": one(SYSCTLS, chance=0.25)}, chance=0.9)}
PLAIN = must(name="main", image="nginx:1.27")
WINDOWS = must(containers=[PLAIN], os=must(name="windows"))
POD = one(*[LINUX] * 15, WINDOWS, WINDOWS | must(hostNetwork=True, securityContext=must(windowsOptions=must(hostProcess=True))),
          must(hostUsers=False, containers=[PLAIN | must(securityContext=must(procMount="Unmasked"))]))


def holder(kind: str, pod: Json, name: str = "web") -> Json:
    template = {"metadata": {"labels": APP}, "spec": pod | ({"restartPolicy": "Never"} if "Job" in kind else {})}
    specs = {"Pod": pod, "Job": {"template": template}, "ReplicationController": {"template": template},
             "CronJob": {"schedule": "0 0 1 1 *", "jobTemplate": {"spec": {"template": template}}}}
    return create(kind, specs.get(kind, {"selector": {"matchLabels": APP}, "template": template}), name)


def labelling(draw: KubeDraw) -> Json:
    return write("merge", "Namespace", {"metadata": {"labels": draw.with_one_wrong(LABELS, 0.1)}}, "$NS")


def security(draw: KubeDraw) -> list[Json]:
    kinds = ["Pod", "Deployment", "ReplicaSet", "StatefulSet", "DaemonSet"]
    kind = draw.choice(kinds)
    context = draw.choice([COMPLIANT, {}, {}, {"privileged": True}])
    running = holder(kind, {"containers": [{"name": "main", "image": "nginx:1.27", "securityContext": context}]})
    image = {"spec": {"containers": [{"name": "main", "image": "nginx:1.28"}]}}
    changes = [write("delete", "Pod", {}, "$POD0"), write("merge", "Pod", {"metadata": {"labels": {"tier": "a"}}}, "$POD0"),
               write("strategic", kind, image if kind == "Pod" else {"spec": {"template": image}})]
    trials = [holder(draw.choice([*kinds, *["Pod"] * 6, "Job", "CronJob", "ReplicationController"]), draw.with_one_wrong(POD, 0), "trial")
              | {"store": False} for _ in range(10)]
    first, second = draw.sample([running, labelling(draw)], 2)
    return [first, SETTLE, second, SETTLE, *trials, draw.choice(changes), SETTLE, labelling(draw) | {"store": False}]
