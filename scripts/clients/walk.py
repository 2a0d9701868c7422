"""Walks a served swarm with the Docker SDK for Python: walk.py MANAGER_PORT SPARE_PORT.

Wants: python3-docker (Debian), and `swarmsim serve --managers 3 --workers 2 --nodes 1`.
"""
import datetime
import sys
import time

import docker
from docker.types import (
    ConfigReference, EndpointSpec, Healthcheck, Resources, RestartPolicy, RollbackConfig,
    SecretReference, ServiceMode, TaskTemplate, UpdateConfig, ContainerSpec)

failed = []


def step(name):
    def run(action):
        try:
            shown = action()
            print("ok   ", name, "" if shown is None else str(shown)[:150])
        except Exception as mistake:  # each failure is told, and the walk goes on
            failed.append(name)
            print("FAIL ", name, type(mistake).__name__, str(mistake)[:400])
    return run


def until(what, seconds=30):
    end = time.time() + seconds
    while time.time() < end:
        found = what()
        if found:
            return found
        time.sleep(0.2)
    raise AssertionError("did not come to pass")


def retried(node, spec):
    try:
        node.reload()
        return node.update(spec)
    except docker.errors.APIError as stale:
        if "out of sequence" not in str(stale):
            raise
        return False


client = docker.DockerClient(base_url="tcp://127.0.0.1:" + sys.argv[1], version="auto")
low = client.api
spare = docker.DockerClient(base_url="tcp://127.0.0.1:" + sys.argv[2])
kept = {}


@step("ping, version, info, df")
def _():
    assert client.ping() is True
    client.version()["ApiVersion"]
    assert client.info()["Swarm"]["LocalNodeState"] == "active"
    return sorted(client.df())


@step("events live")
def _():
    kept["events"] = client.events(decode=True)


@step("join and leave")
def _():
    tokens = client.swarm.attrs["JoinTokens"]
    address = client.info()["Swarm"]["RemoteManagers"][0]["Addr"]
    assert spare.swarm.join([address], tokens["Worker"])
    until(lambda: len(client.nodes.list()) == 6)
    assert spare.swarm.leave()
    node = until(lambda: [n for n in client.nodes.list() if n.attrs["Status"]["State"] == "down"])[0]
    assert low.remove_node(node.id)


@step("init, update, rotate, unlock key, leave")
def _():
    spare.swarm.init(advertise_addr="eth0", listen_addr="0.0.0.0:2377", force_new_cluster=False,
                     snapshot_interval=5000, log_entries_for_slow_followers=1200)
    before = spare.swarm.attrs["JoinTokens"]["Worker"]
    spare.swarm.update(rotate_worker_token=True, name="default", task_history_retention_limit=3)
    spare.swarm.reload()
    assert spare.swarm.attrs["JoinTokens"]["Worker"] != before
    assert spare.swarm.attrs["Spec"]["Orchestration"]["TaskHistoryRetentionLimit"] == 3
    key = spare.swarm.get_unlock_key()
    assert spare.swarm.leave(force=True)
    return key


@step("network create")
def _():
    kept["network"] = client.networks.create("py-net", driver="overlay", attachable=True, labels={"a": "b"},
                                             ipam=docker.types.IPAMConfig(pool_configs=[docker.types.IPAMPool("10.77.0.0/24")]))
    assert client.networks.list(names=["py-net"], filters={"driver": "overlay"})
    assert kept["network"].attrs["IPAM"]["Config"][0]["Subnet"] == "10.77.0.0/24", kept["network"].attrs
    return client.networks.get("py-net", verbose=True).attrs["Name"]


@step("secret and config")
def _():
    kept["secret"] = client.secrets.create(name="py-secret", data=b"hush", labels={"k": "v"})
    kept["config"] = client.configs.create(name="py-config", data=b"tune", labels={"k": "v"})
    assert client.secrets.list(filters={"name": "py-secret"})[0].name == "py-secret"
    assert client.configs.get(kept["config"].id).name == "py-config"


@step("service create")
def _():
    kept["service"] = client.services.create(
        "nginx:alpine", name="py-web", args=["sleep", "1000"], env=["A=b"], labels={"l": "m"}, networks=["py-net"],
        mode=ServiceMode("replicated", 3), endpoint_spec=EndpointSpec(ports={8099: (80, "tcp")}),
        healthcheck=Healthcheck(test=["CMD", "true"], interval=10**9),
        secrets=[SecretReference(kept["secret"].id, "py-secret")], configs=[ConfigReference(kept["config"].id, "py-config")],
        resources=Resources(cpu_limit=10**8, mem_limit=10**7), restart_policy=RestartPolicy("any", 10**9),
        update_config=UpdateConfig(parallelism=2, delay=1, order="start-first"),
        constraints=["node.role==worker"], preferences=[("spread", "node.labels.zone")], hostname="h-{{.Task.Slot}}",
        mounts=["vol:/data:rw"], stop_grace_period=10**9, user="1000", log_driver="json-file")
    until(lambda: [t["Status"]["State"] for t in kept["service"].tasks(filters={"desired-state": "running"})] == ["running"] * 3)
    return kept["service"].name


@step("service list, filters, tasks")
def _():
    assert client.services.list(filters={"name": "py-web", "label": "l=m", "mode": "replicated"})
    task = low.tasks(filters={"service": "py-web", "node": kept["service"].tasks()[0]["NodeID"]})[0]
    assert low.inspect_task(task["ID"])["Status"]["ContainerStatus"]["ContainerID"]


@step("service scale, update, force")
def _():
    kept["service"].reload()
    assert kept["service"].scale(5)
    until(lambda: len([t for t in kept["service"].tasks() if t["Status"]["State"] == "running"]) == 5)
    kept["service"].reload()
    kept["service"].update(image="nginx:1.25", labels={"l": "n"})
    kept["service"].reload()
    assert kept["service"].attrs["Spec"]["TaskTemplate"]["ContainerSpec"]["Image"].startswith("nginx:1.25")
    assert kept["service"].force_update()


@step("service logs")
def _():
    echo = client.services.create("alpine", name="py-echo", args=["sh", "-c", "echo hello; sleep 1000"])
    until(lambda: [t for t in echo.tasks() if t["Status"]["State"] == "running"])
    lines = b"".join(echo.logs(stdout=True, stderr=True, tail="all"))
    assert b"hello" in lines, lines
    live = echo.logs(stdout=True, follow=True)
    assert b"hello" in next(live)
    echo.remove()


@step("node update, drain, promote, demote")
def _():
    node = [n for n in client.nodes.list(filters={"role": "worker"})][0]
    spec = dict(node.attrs["Spec"], Availability="drain", Labels={"zone": "a"})
    assert node.update(spec)
    node.reload()
    assert node.attrs["Spec"]["Availability"] == "drain"
    assert node.update(dict(spec, Availability="active", Role="manager"))
    until(lambda: node.reload() or node.attrs.get("ManagerStatus"))
    until(lambda: retried(node, dict(spec, Availability="active", Role="worker")))


@step("containers of tasks")
def _():
    for port in range(int(sys.argv[1]), int(sys.argv[1]) + 5):
        here = docker.DockerClient(base_url="tcp://127.0.0.1:%d" % port)
        for container in here.containers.list():
            container.attrs["Config"]["Image"], container.status, container.labels, container.logs(tail=3)
            container.image


@step("own container: run, output, exit code")
def _():
    out = spare.containers.run("alpine:3.19", ["echo", "hi there"], remove=True)
    assert out == b"hi there\n", out
    try:
        spare.containers.run("alpine:3.19", "sh -c 'exit 3'", remove=True)
        raise AssertionError("no error")
    except docker.errors.ContainerError as error:
        assert error.exit_status == 3


@step("own container: life")
def _():
    container = spare.containers.run("nginx", name="py-own", detach=True, labels={"x": "y"}, ports={"80/tcp": 8070},
                                     environment={"A": "b"}, mem_limit="64m", restart_policy={"Name": "on-failure", "MaximumRetryCount": 2})
    container.reload()
    assert container.status == "running", container.status
    assert container.ports["80/tcp"][0]["HostPort"] == "8070", container.ports
    assert container.attrs["NetworkSettings"]["IPAddress"]
    container.top(), container.stats(stream=False), next(container.stats(stream=True)), container.diff()
    container.pause(); container.reload(); assert container.status == "paused"; container.unpause()
    container.rename("py-renamed"); container.update(mem_limit="128m")
    container.stop(timeout=2); container.reload()
    assert container.status == "exited" and container.wait()["StatusCode"] == 0, container.attrs["State"]
    container.start(); container.restart(timeout=1); container.kill(signal="SIGKILL"); container.wait(); container.reload()
    assert container.attrs["State"]["ExitCode"] == 137
    container.remove(v=True)
    spare.containers.prune()


@step("own container: refusals")
def _():
    try:
        spare.containers.get("nobody")
        raise AssertionError("found")
    except docker.errors.NotFound as error:
        assert "No such container: nobody" in str(error)
    container = spare.containers.create("nginx", name="py-twice")
    try:
        spare.containers.create("nginx", name="py-twice")
        raise AssertionError("made twice")
    except docker.errors.APIError as error:
        assert error.status_code == 409, error
    container.remove(force=True)


@step("own container: exec")
def _():
    container = spare.containers.run("nginx", name="py-exec", hostname="h-1", detach=True)
    assert container.exec_run(["sh", "-c", "echo $HOSTNAME; exit 3"]) == (3, b"h-1\n")
    code, (out, err) = container.exec_run("sh -c 'echo a; echo b >&2'", demux=True)
    assert (code, out, err) == (0, b"a\n", b"b\n"), (code, out, err)
    assert b"".join(container.exec_run("sh -c 'echo 1; sleep 1; echo 2'", stream=True).output) == b"1\n2\n"
    assert container.exec_run("nosuch").exit_code == 126
    container.remove(force=True)


@step("images")
def _():
    image = spare.images.pull("redis", tag="7")
    assert "redis:7" in image.tags, image.tags
    assert spare.images.get("redis:7").id == image.id
    image.tag("mine", "v1")
    assert "mine:v1" in spare.images.get("mine:v1").tags
    [i.tags for i in spare.images.list()]
    image.history()
    spare.images.remove("mine:v1"); spare.images.remove("redis:7")
    try:
        spare.images.get("redis:7")
        raise AssertionError("still there")
    except docker.errors.ImageNotFound:
        pass
    spare.images.prune()
    client.images.get_registry_data("nginx:alpine").id


@step("volumes")
def _():
    volume = spare.volumes.create("py-vol", labels={"a": "b"})
    assert spare.volumes.get("py-vol").attrs["Mountpoint"] and [v.name for v in spare.volumes.list()] == ["py-vol"]
    volume.remove()
    spare.volumes.create(); spare.volumes.prune(filters={"all": True})


@step("local networks")
def _():
    network = spare.networks.create("py-bridge", driver="bridge")
    container = spare.containers.run("nginx", detach=True, network="py-bridge", name="py-n")
    network.reload()
    assert [c.name for c in network.containers] == ["py-n"]
    other = spare.networks.create("py-other")
    other.connect(container, aliases=["x"]); container.reload()
    assert sorted(container.attrs["NetworkSettings"]["Networks"]) == ["py-bridge", "py-other"]
    other.disconnect(container); other.remove()
    container.remove(force=True); network.remove(); spare.networks.prune()


@step("removals")
def _():
    kept["service"].remove()
    until(lambda: not low.tasks())
    kept["secret"].remove(); kept["config"].remove(); kept["network"].remove()


@step("events seen")
def _():
    events = kept["events"]
    seen = [next(events) for _ in range(8)]
    events.close()
    now = datetime.datetime.fromisoformat(client.info()["SystemTime"][:19] + "+00:00").timestamp()
    past = list(client.events(since=int(now) - 300, until=int(now), filters={"type": "service"}, decode=True))
    assert past and all(e["Type"] == "service" for e in past)
    return [e["Type"] + " " + e["Action"] for e in seen]


print(len(failed), "failed:", failed)
sys.exit(1 if failed else 0)
