"""Standalone containers: create, inspect, start, inspect, then perhaps connect, update, rename or kill.

A real container shares the kernel of its host. So a case is only created, and not started, if it is
privileged, has its own cgroup parent, or has a log driver without a loopback address.
"""
import re

from ..compare import Listed
from ..draw import Exactly, Field, Items, always
from ..swarm import map_texts

MB = 1 << 20
SECOND = 10**9
LOOPBACK = "udp://127.0.0.1:12201"


def exactly(*values):
    return [Exactly(value) for value in values]


def logs(driver, *options):
    return [Exactly({"Type": driver, "Config": one}) for one in options]


def ports(*bindings):
    return [Exactly({"80/tcp": list(one)}) for one in bindings]


CONFIG = {
    "Image": always("$IMAGE", wrong=["missing.invalid/image:1"]),
    "Cmd": always(["sleep", "600"], ["/bin/sleep", "600"], wrong=[None, [], "missing", ["/missing"], ["/tmp"], [""], 5]),
    "Entrypoint": Field([], [""], None, wrong=[["missing"]]),
    "Hostname": Field("box", "a_b.c", "", wrong=["h" * 65, 1]),
    "Domainname": Field("example.test"),
    "User": Field("root", "1000", "1000:50", "0:0", ":7", wrong=["missing", "0:missing", "-1", "4294967296"]),
    "AttachStdin": Field(True), "AttachStdout": Field(True), "AttachStderr": Field(True, wrong=["yes"]),
    "Tty": Field(True), "OpenStdin": Field(True), "StdinOnce": Field(True),
    "ExposedPorts": Field(*exactly({"80/tcp": {}}, {"80/tcp": {}, "53/udp": {}}, {"80": {}}, {}), wrong=[["80/tcp"]], chance=0.4),
    "Env": Field(["A=1"], ["A=", "B", "A=2"], [], wrong=[["=1"], [""], "A=1"]),
    "Healthcheck": {
        "Test": Field(["NONE"], ["CMD", "true"], ["CMD-SHELL", "exit 0"], []),
        "Interval": Field(0, 60 * SECOND, wrong=[1000, -SECOND, "1s"]),
        "Timeout": Field(SECOND, wrong=[1]),
        "Retries": Field(0, 2, wrong=[-1]),
        "StartPeriod": Field(SECOND, wrong=[5]),
    },
    "ArgsEscaped": Field(True),
    "Volumes": Field(*exactly({"/anonymous": {}}, {"/data": {}}, {"/data/": {}, "/b": {}}, {}), wrong=[["/data"]]),
    "WorkingDir": Field("/tmp", "/new/dir/", "/a/../b", wrong=["app", "/etc/passwd"]),
    "NetworkDisabled": Field(True, False, chance=0.05),
    "MacAddress": Field("02:00:00:00:00:0a", "02-00-00-00-00-0B", wrong=["02:00"]),
    "OnBuild": Field(["RUN true"], []),
    "Labels": Field(*exactly({"team": "shop"}, {"": "x"}, {}), wrong=exactly({"n": 1})),
    "StopSignal": Field("SIGINT", "usr1", "9", "RTMIN+3", wrong=["SIG", "0", "RTMIN+20", "HALT"]),
    "StopTimeout": Field(0, 1, -1, wrong=[1.5]),
    "Shell": Field(["/bin/sh", "-c"]),
    "Unknown": Field(1),
}
MOUNT = Field(
    {"Type": always("volume"), "Source": always("data", "", wrong=["d", "/data"]), "Target": always("/data", "/m/", wrong=["", "/", "m", "/proc/m"]),
     "ReadOnly": Field(True), "Consistency": Field("cached"),
     "VolumeOptions": {"NoCopy": Field(True), "Labels": Exactly({"a": "b"}), "DriverConfig": {"Name": Field("local")}}},
    {"Type": always("bind"), "Source": always("/usr/share", "/usr/share/", wrong=["", "tmp", "/missing/dir"]), "Target": always("/host"),
     "ReadOnly": always(True), "BindOptions": {"Propagation": Field("rprivate", "private", wrong=["public"]), "NonRecursive": Field(True)}},
    {"Type": always("tmpfs"), "Target": always("/run", "/data"), "ReadOnly": Field(True),
     "TmpfsOptions": {"SizeBytes": Field(MB, wrong=[-1]), "Mode": Field(0o700, wrong=[-1])}},
    wrong=exactly(
        {"Type": "Volume", "Target": "/m"}, {"Target": "/m"}, {"Type": "npipe", "Source": "p", "Target": "/m"},
        {"Type": "tmpfs", "Source": "t", "Target": "/m"}, {"Type": "volume", "Target": "/m", "BindOptions": {}},
        {"Type": "bind", "Source": "/usr/share", "Target": "/m", "VolumeOptions": {}}))
LOG_CONFIG = Field(
    *logs("json-file", {}, None, {"max-size": "1m", "max-file": "3", "compress": "true"}, {"tag": "{{.Name}}/{{.ID}}", "labels": "team"}),
    *logs("", {"max-file": "2"}, {"mode": "non-blocking", "max-buffer-size": "4m"}),
    *logs("none", {}, {"any": "x"}), *logs("local", {"max-size": "1k"}), *logs("journald", {"tag": "t"}),
    *logs("syslog", {"syslog-address": LOOPBACK, "syslog-facility": "local3", "syslog-format": "rfc5424"}),
    *logs("gelf", {"gelf-address": LOOPBACK, "gelf-compression-level": "3"}, {"gelf-address": LOOPBACK, "cache-disabled": "true"}),
    *logs("fluentd", {"fluentd-async": "true", "fluentd-retry-wait": "2s"}), *logs("awslogs", {"awslogs-group": "g"}),
    *logs("splunk", {"splunk-url": "http://127.0.0.1:1"}), *logs("gcplogs", {"gcp-project": "p"}),
    wrong=[
        *logs("json-file", {"max_size": "1m"}, {"max-size": "big"}, {"max-size": "0"}, {"max-file": "0"}, {"max-file": "x"}, {"compress": "true"},
              {"compress": "yes"}, {"tag": "{{.Missing}}"}, {"mode": "fast"}, {"max-buffer-size": "1m"}, {"cache-disabled": "no"}),
        *logs("local", {"tag": "t"}, {"max-file": "1"}, {"max-file": "-1"}, {"max-size": "x"}, {"compress": "x"}), *logs("missing", {}),
        *logs("syslog", {"syslog-address": "127.0.0.1:514"}, {"syslog-address": "udp://127.0.0.1:x"}, {"syslog-facility": "24"}, {"syslog-format": "x"}),
        *logs("gelf", {}, {"gelf-address": "udp://127.0.0.1"}, {"gelf-address": LOOPBACK, "gelf-tcp-max-reconnect": "1"},
              {"gelf-address": LOOPBACK, "gelf-compression-type": "xz"}, {"gelf-address": LOOPBACK, "x": "y"},
              {"gelf-address": LOOPBACK, "cache-max-file": "1"}),
        *logs("fluentd", {"fluentd-address": "127.0.0.1:x"}, {"fluentd-retry-wait": "2"}, {"fluentd-max-retries": "-1"}, {"fluentd-async": "x"}),
        *logs("awslogs", {}, {"awslogs-group": "g", "awslogs-create-group": "x"}), *logs("logentries", {}), *logs("splunk", {"url": "x"}),
        *logs("gcplogs", {"tag": "t"}), *logs("journald", {"max-size": "1m"})],
    chance=0.25)
HOST = {
    "Binds": Field(Items(Field(
        "data:/data", "data:/b:ro", "/usr/share:/host:ro,rprivate", "/anonymous", "data:/c/:nocopy,z", "/usr/share:/d:cached,ro",
        wrong=["data:b", "/b:ro", "data:/b:fast", "data:/b:ro,rw", ":/b", "a:b:c:d", "data:/", "data:/b:shared", "/usr/share:/b:nocopy", "d:/b"])), chance=0.2),
    "ContainerIDFile": Field("/tmp/id"),
    "LogConfig": LOG_CONFIG,
    "NetworkMode": Field("default", "", "bridge", "host", "none", "front", "front", "plain", "overlay", "container:peer",
                         wrong=["missing", "container:", "container:missing", "container:idle"], chance=0.45),
    "PortBindings": Field(
        *ports([{"HostPort": "18080"}], [{}], [{"HostIp": "127.0.0.1", "HostPort": "18080"}, {"HostIp": "127.0.0.2", "HostPort": "18080"}],
               [{"HostPort": "18081-18083"}], [{"HostIp": "0.0.0.0"}], [{"HostIp": "any", "HostPort": "18080"}]),
        *exactly({"53/udp": [{"HostPort": "18081"}]}, {"80": [{}]}, {}),
        wrong=[*ports([{"HostPort": "18081"}], [{"HostPort": "70000"}], [{"HostPort": "9-8"}], [{"HostPort": 80}],
                      [{"HostIp": "127.0.0.1", "HostPort": "18081"}], [{"HostIp": "192.0.2.1", "HostPort": "18080"}]),
               *exactly({"http/tcp": [{}]})], chance=0.3),
    "RestartPolicy": {"Name": Field("", "no", "always", "unless-stopped", "on-failure", wrong=["never"]), "MaximumRetryCount": Field(0, wrong=[2, -1])},
    "AutoRemove": Field(True),
    "VolumeDriver": Field("local"),
    "VolumesFrom": Field(["peer"], ["peer:ro"], wrong=[["missing"], [""], ["peer:shared"]]),
    "Mounts": Field(Items(MOUNT), chance=0.25),
    "CapAdd": Field(["NET_RAW"], ["cap_chown", "KILL"], "CHOWN", wrong=[["FLY"], ["CAP_ALL"]]),
    "CapDrop": Field(["ALL"], ["mknod"], wrong=[[""]]),
    "CgroupnsMode": Field("host", "private", wrong=["own"]),
    "Dns": Field(["127.0.0.1"], []), "DnsOptions": Field(["ndots:2"]), "DnsSearch": Field(["example.test"], ["."]),
    "ExtraHosts": Field(["db:192.0.2.9"], ["six:fd00::9", "host:host-gateway"], wrong=[["db"], ["db:192.0.2"], [":192.0.2.9"]]),
    "GroupAdd": Field(["50", "60"], wrong=[["staff"], ["-1"]]),
    "IpcMode": Field("private", "shareable", "none", "host", "container:peer", wrong=["own", "container:missing", "container:idle"]),
    "Cgroup": Field("container:peer"),
    "Links": Field(["peer:db"], ["peer"], ["/peer:/box/db"], wrong=[["missing:db"], ["idle:db"], ["a:b:c"], [""]]),
    "OomScoreAdj": Field(500, wrong=[1001]),
    "PidMode": Field("container:peer", "own", wrong=["container:missing", "container:idle"]),
    "Privileged": Field(True, chance=0.03),
    "PublishAllPorts": Field(True),
    "ReadonlyRootfs": Field(True),
    "SecurityOpt": Field(["no-new-privileges"], ["no-new-privileges:true", "label=user:u"], wrong=[["strict"], ["a=b"], ["no-new-privileges=x"], ["seccomp=x"]]),
    "StorageOpt": Field(Exactly({}), wrong=exactly({"size": "1G"}, {"speed": "1"})),
    "Tmpfs": Field(*exactly({"/run": ""}, {"/t": "size=1m,exec,mode=700"}, {"/data": "ro"}),
                   wrong=exactly({"t": ""}, {"/": ""}, {"/t": "fast"}, {"/t": "size=big"}, {"/t": "exec,mode=9"})),
    "UTSMode": Field("host", "own"),
    "UsernsMode": Field("host"),
    "ShmSize": Field(MB, wrong=[-1]),
    "Sysctls": Field(*exactly({"net.core.somaxconn": "512"}, {"net/ipv4/tcp_syncookies": "0"}, {"kernel.msgmax": "4096"}),
                     wrong=exactly({"vm.max_map_count": "1"}, {"net.missing": "1"}, {"net.core.somaxconn": "x"}, {"kernel.hostname": "h"})),
    "Runtime": Field("runc", "io.containerd.runc.v2", wrong=["missing"]),
    "ConsoleSize": Field([24, 80], [1], wrong=[[-1, 0]]),
    "Isolation": Field("default", "Default", wrong=["hyperv"]),
    "MaskedPaths": Field([], ["/proc/keys"]), "ReadonlyPaths": Field(["/proc/sys"]),
    "Init": Field(False),
    "CpuShares": Field(512, wrong=[1, -1, 300000]),
    "Memory": Field(64 * MB, wrong=[MB, -1, "64m"], chance=0.2),
    "NanoCpus": Field(SECOND // 2, wrong=[5000 * SECOND, -1, SECOND // 200]),
    "CgroupParent": Field("/shop", chance=0.03),
    "BlkioWeight": Field(0, wrong=[70000]),
    "BlkioWeightDevice": Field([]),
    **{f"BlkioDevice{limit}": Field([], wrong=[[{"Path": "/missing", "Rate": 1}]], chance=0.03)
       for limit in ("ReadBps", "WriteBps", "ReadIOps", "WriteIOps")},
    "CpuPeriod": Field(50000, wrong=[10]), "CpuQuota": Field(50000, -1, wrong=[10]),
    "CpuRealtimePeriod": Field(0), "CpuRealtimeRuntime": Field(0),
    "CpusetCpus": Field("0", "0-0", wrong=["4000", "9000", "1-0", "a"]), "CpusetMems": Field("0", wrong=["63"]),
    "Devices": Field([{"PathOnHost": "/dev/null", "PathInContainer": "/dev/sink", "CgroupPermissions": "rw"}],
                     wrong=[[{"PathOnHost": "/missing", "PathInContainer": "/dev/sink", "CgroupPermissions": "rw"}]]),
    "DeviceCgroupRules": Field(["c 1:3 rw"], wrong=[["c 1 rw"]]),
    "DeviceRequests": Field([], wrong=[[{"Driver": "missing", "Count": 1, "Capabilities": [["a", "b"], ["c"]]}]]),
    "KernelMemory": Field(64 * MB, wrong=[MB]), "KernelMemoryTCP": Field(64 * MB),
    "MemoryReservation": Field(32 * MB, wrong=[MB, 128 * MB]),
    "MemorySwap": Field(-1, 256 * MB, wrong=[32 * MB]),
    "MemorySwappiness": Field(0, 60, -1, wrong=[101]),
    "OomKillDisable": Field(True, False),
    "PidsLimit": Field(100, 0, -1, wrong=[5000000]),
    "Ulimits": Field([{"Name": "nofile", "Soft": 512, "Hard": 1024}], [{"Name": "core"}],
                     wrong=[[{"Name": "files", "Soft": 1, "Hard": 1}], [{"Name": "nofile", "Soft": 900, "Hard": 800}], [{"Name": "nofile", "Soft": -1, "Hard": -1}]]),
    "CpuCount": Field(1), "CpuPercent": Field(50),
    "IOMaximumIOps": Field(0, wrong=[1]), "IOMaximumBandwidth": Field(0, wrong=[1]),
}
ENDPOINT = {
    "IPAMConfig": {
        "IPv4Address": Field("172.30.5.9", "", wrong=["172.30.5.1", "172.31.0.9", "172.30.5"]),
        "IPv6Address": Field("", wrong=["fd00:5::9", "172.30.5.9"]),
        "LinkLocalIPs": Field(["169.254.8.8"], wrong=[["192.0.2.8"], ["near"]]),
    },
    "Aliases": Field(["web"], ["web", "www"], []),
    "Links": Field(["peer:db"]),
    "DriverOpts": Field(Exactly({"a": "b"})),
}
NETWORK = always("front", "front", "plain", "overlay", "bridge", wrong=["missing", "host", "none"])
NETWORKS = {
    "front": {"IPAM": {"Config": [{"Subnet": "172.30.0.0/16", "IPRange": "172.30.5.0/24", "Gateway": "172.30.5.1"}]}},
    "plain": {},
    "overlay": {"Driver": "overlay", "Attachable": True},
}
UPDATE = {key: HOST[key] for key in ("Memory", "MemorySwap", "MemoryReservation", "NanoCpus", "CpuQuota", "CpusetCpus", "RestartPolicy")}
THEN = Field(
    {"connect": NETWORK, "endpoint": Field(ENDPOINT)}, {"disconnect": NETWORK}, {"update": always(UPDATE)},
    {"kill": always(True)}, {"rename": always("other", wrong=["peer", "a b"])})

LISTED = [
    Listed("shows the paths of its generated files and its sandbox after any attempt to start",
           r".*\.((ResolvConf|Hostname|Hosts|Log)Path|NetworkSettings\.Sandbox(ID|Key))", real=r'^(""|false)$'),
    Listed("at the start of one container, another one may be reported first", "start.outcome", real="^\"500 Unable to find", served="(?i)^\"500 invalid link.local"),
    Listed("gets its own aliases on an overlay when it joins", r"then\..*Networks\.overlay\.Aliases", real="<short id>"),
    Listed("A failed `network connect` leaves nothing", r"then.*\.NetworkSettings\.Networks\.\w+", real='"NetworkID": ""', served="<absent>"),
    Listed("get the lowest free host port of a range", r".*Ports\..*HostPort", real="1808[123]", served="1808[12]"),
]


def generate(draw):
    # With two wrong values, the order of Go's maps may decide on the error.
    spec = draw.with_one_wrong(CONFIG | {"HostConfig": always(HOST)}, 0.4)
    if draw.chance(0.3):
        network = spec["HostConfig"]["NetworkMode"] = draw.value(NETWORK)
        spec["NetworkingConfig"] = {"EndpointsConfig": {network: draw.value(ENDPOINT)}}
    steps = [draw.value(THEN) for _ in range(draw.randint(0, 3))]
    return {"spec": spec, "then": [step for step in steps if not hits_bug(step, spec, steps)]}


def hits_bug(step, spec, steps):
    """dockerd 20.10 cannot rename on an overlay, and a rejected connect can leak what no request deletes."""
    if "rename" in step:
        return "overlay" in str([spec, steps])
    exclusive = {spec["HostConfig"].get("NetworkMode"), *(other.get("connect") for other in steps)} & {"host", "none"}
    return "connect" in step and (spec.get("NetworkDisabled") or step["connect"] == "overlay" and exclusive)


def may_start(spec):
    host = spec.get("HostConfig", {})
    log = host.get("LogConfig", {})
    local = log.get("Type", "") in ("", "json-file", "local", "none") or LOOPBACK in (log.get("Config") or {}).values()
    # In a namespace of the host, a sysctl is rejected before it is written.
    return local and not host.get("Privileged") and not host.get("CgroupParent")


def create_what_it_names(swarm, case):
    engine, text = swarm.manager, str(case)
    for name, spec in NETWORKS.items():
        if f"'{name}'" in text:
            engine.post("/networks/create", {"Name": name, **spec})
    peer = {"Image": swarm.image, "Cmd": ["sleep", "600"], "ExposedPorts": {"5432/tcp": {}}}
    if "idle" in text:
        engine.post("/containers/create", peer, name="idle")
    if re.search("peer|18081", text):
        host = {"Binds": ["shared:/data"], "IpcMode": "shareable", "PortBindings": {"5432/tcp": [{"HostPort": "18081"}]}}
        engine.post("/containers/create", peer | {"HostConfig": host}, name="peer")
        engine.post("/containers/peer/start")


def inspected(engine, path):
    """Returns the container without what depends on the host or on earlier cases."""
    response = engine.request("GET", path + "/json")
    if not response.ok:
        return response.outcome
    found = response.json
    del found["GraphDriver"]
    found["State"]["Pid"] = found["State"]["Pid"] > 0
    found["Mounts"].sort(key=lambda mount: mount["Destination"])
    settings = found["NetworkSettings"]
    settings["SandboxKey"] = bool(settings["SandboxKey"])
    for bindings in (settings["Ports"] or {}).values():
        (bindings or []).sort(key=lambda binding: binding["HostIp"])
        for binding in bindings or []:
            binding["HostPort"] = "<chosen>" if int(binding["HostPort"]) >= 32768 else binding["HostPort"]
    for name, endpoint in settings["Networks"].items():
        if name in ("plain", "overlay"):
            endpoint.update({key: bool(endpoint[key]) for key in ("IPAddress", "IPPrefixLen", "Gateway", "MacAddress", "IPAMConfig")})
    return found


def neutral(text):
    """Removes short ids, and the cgroup of the daemon."""
    return re.sub(r"(/sys/fs/cgroup/\w+)/(\S+/)?", r"\1/", re.sub(r"\b[0-9a-f]{12}\b", "<short id>", text))


def act(engine, path, step):
    member = {"Container": path.split("/")[-1]}
    if "connect" in step:
        return engine.post(f"/networks/{step['connect']}/connect", member | {"EndpointConfig": step.get("endpoint")})
    if "disconnect" in step:
        return engine.post(f"/networks/{step['disconnect']}/disconnect", member)
    if "update" in step:
        return engine.post(path + "/update", step["update"])
    if "rename" in step:
        return engine.post(path + "/rename", name=step["rename"])
    return engine.post(path + "/kill")


def observe(swarm, case):
    engine, spec = swarm.manager, case["spec"]
    create_what_it_names(swarm, case)
    created = engine.post("/containers/create", spec, name="box")
    seen = {"create": created.outcome}
    if created.ok:
        path = f"/containers/{created.json['Id']}"
        seen |= {"Warnings": created.json["Warnings"], "created": inspected(engine, path)}

        def settled(response, ends):
            if ends and spec["HostConfig"].get("AutoRemove"):
                swarm.wait(lambda: not engine.request("GET", path + "/json").ok, 5)
            return {"outcome": response.outcome, "inspect": inspected(engine, path)}

        if may_start(spec):
            started = engine.post(path + "/start")
            seen["start"] = settled(started, not started.ok)
        for number, step in enumerate(case.get("then", []), 1):
            seen["then" + " then" * (number - 1)] = settled(act(engine, path, step), "kill" in step)
    return map_texts(seen, neutral)
