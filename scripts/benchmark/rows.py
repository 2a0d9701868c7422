"""The table of the benchmark: a row for each subcommand, for the testkit, and for the requests of the page."""

import shutil
import socket
from collections.abc import Callable
from dataclasses import dataclass

from .build import Cost, Server, timed
from .case import Case

BOTH = ("swarm", "kubernetes")
SWARM = ("swarm",)
LESSONS = [str(number) for number in range(1, 11)]


@dataclass(frozen=True)
class Row:
    """`grows` says what the size multiplies; it is empty if the work has only one size."""

    name: str
    grows: str
    measure: Callable[[Case], Cost]
    orchestrators: tuple[str, ...] = BOTH


def command(name: str, grows: str, line: Callable[[Case], str], orchestrators: tuple[str, ...] = BOTH) -> Row:
    return Row(name, grows, lambda case: case.run(line(case)), orchestrators)


def client(name: str, line: Callable[[Case], str]) -> Row:
    """A command for the served cluster."""

    def measure(case: Case) -> Cost:
        program, _, rest = line(case).partition(" ")
        return case.run_beside_served(f"{program} --control {case.served.address('http')} {rest}")

    return Row(name, "cluster", measure)


def page(name: str, requests: Callable[[Case, Server], object], orchestrators: tuple[str, ...] = BOTH) -> Row:
    return Row("page: " + name, "cluster", lambda case: case.served.measure(lambda: requests(case, case.served)), orchestrators)


def tries(name: str, swarm: str, kubernetes: str, grows: str = "tries") -> Row:
    """A property in a JVM with no options, as in a user's build."""

    def measure(case: Case) -> Cost:
        java = [str(case.build.jdk / "bin/java"), "-cp", case.build.testkit, "dev.swarmsim.testkit.PropertyBenchmark"]
        return timed([*java, case.either(swarm, kubernetes), str(10 * case.size if grows else 100)], case.directory)

    return Row("testkit: " + name, grows, measure)


def compose(case: Case) -> str:
    services = "".join(f"      s{i}: {{image: nginx}}\n" for i in range(30 * case.size))
    step = "{at: 5s, on: m1, shell: docker compose up -d && docker compose ps && docker compose down}"
    text = f"scenario: 1\nname: compose\ncluster: {{managers: 1}}\nends: 1h\nsteps: [{step}]\nfiles:\n  compose.yml: |\n    services:\n"
    return f"run {case.write('compose.yaml', text + services)}"


def hours(case: Case) -> str:
    faults = "".join(f"  - {{at: {10 * i + 1}m, crash: leader, for: 1m}}\n" for i in range(3 * case.size))
    head = f"scenario: 1\nname: long\ncluster: {{orchestrator: {case.orchestrator}, managers: 3, workers: 3}}\nends: {30 * case.size}m\n"
    return "run " + str(case.write("long.yaml", f"{head}steps:\n{faults}"))


def exercise(case: Case, ending: str, goal: str) -> str:
    return f"run {case.write('exercise.yaml', case.exercise(ending, goal))}"


def answers(case: Case) -> str:
    links = "".join(case.link(case.exercise(case.wrong_answer(110 + i))) + "\n" for i in range(3))
    return f"run {case.write('task.yaml', case.exercise(''))} --answers {case.write('links.txt', links)}"


def validate(case: Case) -> str:
    for i in range(10):
        case.write(f"valid/{i}.yaml", case.passing.read_text())
    return "validate valid"


def replay(case: Case) -> Cost:
    shutil.rmtree(case.directory / "recorded", ignore_errors=True)
    case.run(f"run {case.passing} --record recorded")
    return case.run("replay recorded", (0,))


def sweep(case: Case) -> str:
    create = case.either("docker config create a /dev/stdin", "kubectl create configmap a --from-file a=/dev/stdin")
    exists = case.either("docker config inspect a", "kubectl get configmap a")
    case.write("swept/install.sh", f"{exists} || echo 1 | {create}\n")
    text = f"scenario: 1\nname: swept\ncluster: {{orchestrator: {case.orchestrator}, managers: 3, workers: {6 * case.size}}}\n"
    return f"sweep {case.write('swept/swept.yaml', text)} --project . --script -- sh swept/install.sh"


def start_serving(case: Case) -> Cost:
    server = case.serve(f"--orchestrator {case.orchestrator} --managers 3 --workers {6 * case.size}")
    server.stop()
    return server.start


def resume(case: Case) -> Cost:
    shutil.rmtree(case.directory / "session", ignore_errors=True)
    first = case.serve_workloads("session")
    first.request("POST", "/skip?for=10m")
    first.stop()
    second = case.serve("--resume session")
    second.stop()
    return second.start


def follow(case: Case, server: Server) -> None:
    """Fetches the drawing each second of a minute, during which a workload restarts and a worker fails."""
    server.request("POST", "/step", "{crash: w2, for: 40s}")
    state = server.json("GET", "/stage")
    for _ in range(60):
        server.request("POST", "/skip?for=1s")
        state = server.json("GET", f"/stage?world={state['world']}&after={state['last']}&wait=0")


def type_lines(case: Case, server: Server) -> None:
    server.request("POST", "/resume")
    swarm = ["docker node ls", "docker service ls", "docker service ps web0"]
    kubernetes = ["kubectl get nodes", "kubectl get pods -o wide", "kubectl describe deployment web0"]
    for line in 10 * (swarm if case.is_swarm else kubernetes):
        server.request("POST", f"/shell?on={case.either('m1', 'cp1')}", line)
    server.request("POST", "/pause")


def go_back(case: Case, server: Server) -> None:
    branch = server.json("POST", "/branches?at=110s")["id"]
    server.request("GET", f"/nodes?branch={branch}")
    server.request("DELETE", f"/branches?branch={branch}")


def repair(case: Case) -> Cost:
    server = case.served
    server.request("POST", "/step", "{crash: [m2, m3], for: 1m}")
    server.request("POST", "/skip?for=30s")
    cost = server.measure(lambda: [server.request("GET", "/repair") for _ in range(10)])
    server.request("POST", "/skip?for=2m")
    return cost


def raft(case: Case, operation: str) -> Cost:
    """Runs a member of the key-value store, and measures its start, a client's request, or reading its log."""
    with socket.create_server(("127.0.0.1", 0)) as one, socket.create_server(("127.0.0.1", 0)) as other:
        peers, clients = (f"127.0.0.1:{free.getsockname()[1]}" for free in (one, other))
    shutil.rmtree(case.directory / "member", ignore_errors=True)
    member = case.start(f"raft-node --id 1 --data member --member 1={peers}/{clients}", clients)
    put = case.run(f"raft-client --nodes {clients} put key {'x' * min(100_000, 5_000 * case.size)}", (0,))
    member.stop()
    return case.run("wal member", (0,)) if operation == "wal" else put if operation == "put" else member.start


ROWS = [
    command("version", "", lambda _: "version", SWARM),
    command("help", "", lambda _: "help all", SWARM),
    command("completion", "", lambda _: "completion", SWARM),
    command("list", "", lambda _: "list scenarios", SWARM),
    command("demo", "", lambda _: "demo quorum-loss --no-pause", SWARM),
    command("lesson", "lessons", lambda case: f"lesson {' '.join(LESSONS[: case.size])} -o site", SWARM),
    command("quorum", "", lambda case: f"quorum --simulate 5 --orchestrator {case.orchestrator}"),
    command("validate", "cluster", validate),
    command("run", "cluster", lambda case: f"run {case.passing}"),
    command("run: long", "time", hours),
    command("run: failing", "cluster", lambda case: f"run {case.failing}"),
    command("run: Compose", "services", compose, SWARM),
    command("run: exercise", "cluster", lambda case: exercise(case, "solution: [{on: m1, shell: restart w1}]", "ends: healthy")),
    command("run: ends healthy", "cluster", lambda case: exercise(case, case.wrong_answer(110), "ends: healthy")),
    command("run: if writable", "cluster", lambda case: exercise(case, case.wrong_answer(110), "if: writable")),
    command("run: answers", "cluster", answers),
    command("fuzz", "seeds", lambda case: f"fuzz {case.either('leader-crash', 'k8s-leader-lost')} --seeds 1..{10 * case.size}"),
    command("explain", "cluster", lambda case: f"explain {case.passing} web0"),
    command("inspect", "cluster", lambda case: f"inspect {case.passing} --at 5m"),
    Row("step", "cluster", lambda case: case.run(f"step {case.passing}", stdin="\n" * 20)),
    command("report", "cluster", lambda case: f"report {case.passing} -o report.html"),
    Row("replay", "cluster", replay),
    command("compare", "cluster", lambda case: f"compare {case.passing}", SWARM),
    command("shrink", "cluster", lambda case: f"shrink {case.failing} --wall 10m -o shrunk.yaml"),
    command("cause", "cluster", lambda case: f"cause {case.failing} --wall 10m --points 4 --rolls 5"),
    command("sweep", "cluster", sweep),
    Row("serve", "cluster", start_serving),
    Row("serve --resume", "cluster", resume),
    Row("import", "cluster", lambda case: case.imported[1]),
    command("import --events", "cluster, events", lambda case: f"import --events {case.events()} {case.cluster} -o outage.yaml", SWARM),
    command("check", "cluster", lambda case: f"check {case.cluster}"),
    command("plan", "cluster", lambda case: f"plan --on {case.cluster} -- {case.client} {case.restart}"),
    command("diff", "cluster", lambda case: f"diff {case.cluster} {case.cluster}"),
    command("survive", "cluster", lambda case: f"survive {case.cluster}"),
    command("safe", "cluster", lambda case: f"safe {case.cluster} w1"),
    command("reboots", "cluster", lambda case: f"reboots {case.cluster}"),
    command("rebalance", "cluster", lambda case: f"rebalance {case.cluster}", SWARM),
    command("recover", "cluster", lambda case: f"recover {case.cluster} --down {case.either('m2,m3', 'cp2,cp3')}"),
    client("docker, kubectl", lambda case: case.either("docker service ps web0", "kubectl get pods")),
    client("fault", lambda _: "fault pause w1 --for 1s"),
    client("live", lambda _: "live"),
    page("open", lambda _, server: [server.request("GET", path) for path in 10 * ["/", "/stage", "/state", "/task"]]),
    page("a minute", follow),
    page("terminal", type_lines),
    page("explain", lambda _, server: [server.request("GET", path) for path in 10 * ["/explain?what=web0", "/reasons?of=service:web0"]]),
    page("go back", go_back),
    page("share", lambda _, server: server.request("GET", "/scenario")),
    page("compare", lambda _, server: server.request("GET", "/kubernetes"), SWARM),
    Row("page: repair", "cluster", repair),
    tries("recovery", "serviceRecovers", "rolloutCompletes"),
    tries("durability", "acknowledgedServicesExist", "acknowledgedDeploymentsExist"),
    tries("failure", "taskNeverRunsTwice", "podNeverRunsTwice", ""),
    Row("raft-node", "", lambda case: raft(case, "start"), SWARM),
    Row("raft-client", "value", lambda case: raft(case, "put"), SWARM),
    Row("wal", "value", lambda case: raft(case, "wal"), SWARM),
]
