"""Streams of a container: exec, attach and logs, with and without a TTY and standard input."""
import json
import re
import socket
import struct
import time
import urllib.parse

from ..compare import Listed
from ..draw import Exactly, Field, always
from ..engine import API, Response
from ..swarm import map_texts

# A stream that has been silent for this long counts as open. A TTY needs time between inputs.
QUIET_SECONDS = 1.5
PAUSE_SECONDS = 0.4

SCRIPT = always(
    "echo out", "echo out; sleep 0.2; echo err >&2; exit 3", "printf 'no end'", "printf '%s=%03d\\n' a 1 b 22; echo -n x >&2",
    "echo 1; echo 2; echo; echo 4", "pwd", "echo $A-$TERM-$DB_NAME-$DB_PORT_80_TCP_PROTO", "id -u", "mkdir /tmp/a /tmp/a", "mkdir /no/where",
    "read x; echo got $x", "cat", "cat")
INPUT = Field(["one\n"], ["one\n", "two\n"], ["one\n", "\x10", "\x11"], ["\x18", "x"], [], chance=1)
KEYS = Field("ctrl-x,x", "", wrong=["ctrl-1", "xy"], chance=0.25)
PROCESS = {
    "Env": Field(["A=1"], ["A=1", "A=2"], ["A"]),
    "WorkingDir": Field("/tmp", "/", wrong=["/missing", "tmp"]),
    "User": Field("root", "1000", "7:8", wrong=["missing"], chance=0.25),
    "Tty": Field(True, chance=0.4),
}
EXEC = {
    "script": SCRIPT,
    "program": always("sh", "/bin/sh", wrong=["missing", "/missing", "/tmp"]),
    "create": always(PROCESS | {
        "AttachStdin": Field(True, chance=0.5), "AttachStdout": Field(True, chance=0.9), "AttachStderr": Field(True, wrong=["yes"], chance=0.8),
        "DetachKeys": KEYS}),
    "start": always({"Tty": Field(True, chance=0.4), "Detach": Field(True, chance=0.15)}),
    "container": always({"Env": Field(["A=0"]), "WorkingDir": Field("/app"), "User": Field("5")}),
    "link": Field(True, chance=0.15),
    "before start": Field("pause", "kill", chance=0.08),
    "input": INPUT, "close": Field(True, chance=0.7), "again": Field(True, chance=0.15),
}
ATTACH = {
    "script": SCRIPT,
    "container": always(PROCESS | {"OpenStdin": Field(True, chance=0.6), "StdinOnce": Field(True, chance=0.5)}),
    "query": always({"stream": Field(1, chance=0.9), "stdin": Field(1, chance=0.6), "stdout": Field(1, chance=0.9),
                     "stderr": Field(1, chance=0.7), "logs": Field(1, chance=0.3), "detachKeys": KEYS}),
    "input": INPUT, "close": Field(True, chance=0.7),
}
LOGS = {
    "script": SCRIPT,
    "container": always(PROCESS | {"Labels": Field(Exactly({"team": "a b", "tier": "db"}))}),
    "log": Field(*map(Exactly, [
        {"Type": "none"}, {"Type": "local"}, {"Config": {"labels": "team", "env": "A,B"}}, {"Config": {"tag": "{{.Name}}", "labels-regex": "^t"}}])),
    "query": always({
        "stdout": Field(1, chance=0.85), "stderr": Field(1, chance=0.7), "timestamps": Field(1, chance=0.3), "details": Field(1, chance=0.3),
        "tail": Field("1", "0", "all", "-1", wrong=["x"], chance=0.3), "since": Field("1", "0", "4102444800", wrong=["x"], chance=0.2),
        "until": Field("1", "0", "4102444800.5", wrong=["x"], chance=0.2)}),
    "attach": Field(True, chance=0.2),
}

LISTED = [
    Listed("Input is read in lines, so the last one gets a line end", r"\w+\.\w+\.output\.\w+", real=r'(\\u0011|\\u0018x)(\\n)?"$'),
    Listed("A TTY ignores control characters other than", r"\w+\.\w+\.output\.\w+", real=r"\^[PQX]"),
    Listed("An attach or exec with standard input alone ends with its process", r".*\.ended without output", real="false"),
    Listed("An exec with a TTY and standard error alone", r".*\.ended with a TTY and stderr alone", real="true"),
    Listed("There are no owners or modes", r".*output\.\w+", real="Permission denied"),
]


def generate(draw):
    kind, table = draw.choice([("exec", EXEC), ("exec", EXEC), ("attach", ATTACH), ("logs", LOGS)])
    case = draw.value(table)
    if case["script"] not in ("cat", "read x; echo got $x") and "input" in case:
        case["input"] = []  # It would race with the exit.
    if case.get("attach"):
        case.pop("log", None)  # dockerd 20.10 never ends an attach that asks for the log of the driver none.
    return {kind: case}


def split_frames(data):
    """Returns the text of each stream, or the raw text if the data is not a sequence of frames."""
    streams, rest = {}, data
    while len(rest) >= 8 and rest[0] in (1, 2, 3) and rest[1:4] == b"\0\0\0":
        stream, size = struct.unpack(">BxxxI", rest[:8])
        name = {1: "stdout", 2: "stderr", 3: "system"}[stream]
        streams[name], rest = streams.get(name, "") + rest[8:8 + size].decode(), rest[8 + size:]
    return streams | ({"raw": rest.decode(errors="replace")} if rest else {})


class Hijacked:
    """A request that takes over its connection."""

    def __init__(self, engine, path, body=None, **query):
        self.socket, self.data, self.ended = engine.connect(), b"", False
        content = b"" if body is None else json.dumps(body).encode()
        self.socket.sendall((f"POST {API}{path}?{urllib.parse.urlencode(query)} HTTP/1.1\r\nHost: docker\r\nConnection: Upgrade\r\nUpgrade: tcp\r\n"
                             f"Content-Type: application/json\r\nContent-Length: {len(content)}\r\n\r\n").encode() + content)
        while b"\r\n\r\n" not in self.data and self.receive():
            pass
        head, _, self.data = self.data.partition(b"\r\n\r\n")
        self.status = int(head.split()[1])
        self.socket.settimeout(QUIET_SECONDS)

    def receive(self):
        try:
            chunk = self.socket.recv(65536)
        except ConnectionError:
            chunk = b""
        except TimeoutError:
            return False
        self.data += chunk
        self.ended = not chunk
        return bool(chunk)

    def converse(self, inputs, close):
        """Sends the inputs, and returns the output until the stream ends or is silent."""
        with self.socket:
            try:
                for text in inputs if self.status == 101 else []:
                    time.sleep(PAUSE_SECONDS)
                    self.socket.sendall(text.encode())
                if close:
                    time.sleep(2 * PAUSE_SECONDS)
                    self.socket.shutdown(socket.SHUT_WR)
            except OSError:
                pass  # The other side has closed the connection, which the output shows.
            while self.receive():
                pass
        if self.status != 101:
            return {"outcome": Response(self.status, self.data).outcome}
        return {"outcome": "101", "output": split_frames(self.data), "ended": self.ended}


def create(swarm, command, config, **host):
    spec = {"Image": swarm.image, "Cmd": command, **config, "HostConfig": {"NetworkMode": "none"} | host}
    return swarm.manager.post("/containers/create", spec, name="box")


def state(swarm):
    found = swarm.manager.get("/containers/box/json")
    return {"Status": found["State"]["Status"], "ExitCode": found["State"]["ExitCode"], "execs": len(found["ExecIDs"] or [])}


def run_exec(swarm, case):
    engine, host = swarm.manager, {}
    if case.get("link"):
        engine.post("/containers/create", {"Image": swarm.image, "Cmd": ["sleep", "600"], "ExposedPorts": {"80/tcp": {}}}, name="peer")
        engine.post("/containers/peer/start")
        host = {"NetworkMode": "bridge", "Links": ["peer:db"]}
    create(swarm, ["sleep", "600"], case["container"], **host)
    engine.post("/containers/box/start")
    created = engine.post("/containers/box/exec", case["create"] | {"Cmd": [case["program"], "-c", case["script"]]})
    if not created.ok:
        return {"create": created.outcome}
    path, seen = f"/exec/{created.json['Id']}", {"created": state(swarm)}
    if "before start" in case:
        engine.post(f"/containers/box/{case['before start']}")
    for attempt in ["start", "again"][:1 + case.get("again", False)]:
        if case["start"].get("Detach") or "before start" in case:
            seen[attempt] = engine.post(path + "/start", case["start"]).outcome
            time.sleep(2 * PAUSE_SECONDS)
        else:
            inputs = case["input"] if case["create"].get("AttachStdin") else []
            seen[attempt] = Hijacked(engine, path + "/start", case["start"]).converse(inputs, case.get("close"))
            if "ended" in seen[attempt] and not (case["create"].get("AttachStdout") or case["create"].get("AttachStderr")):
                seen[attempt]["ended without output"] = seen[attempt].pop("ended")
            elif "ended" in seen[attempt] and case["create"].get("Tty") and not case["create"].get("AttachStdout"):
                seen[attempt]["ended with a TTY and stderr alone"] = seen[attempt].pop("ended")
            time.sleep(2 * PAUSE_SECONDS)  # The connection is closed now, which may end the process.
    if "before start" in case:
        return seen
    time.sleep(2 * PAUSE_SECONDS)
    found = engine.get(path + "/json")
    del found["CanRemove"]  # A timer of dockerd sets it every five minutes.
    return seen | {"inspect": found | {"Pid": found["Pid"] > 0}, "container": state(swarm)}


def run_attach(swarm, case):
    engine = swarm.manager
    if not (created := create(swarm, ["sh", "-c", case["script"]], case["container"])).ok:
        return {"create": created.outcome}
    attached = Hijacked(engine, "/containers/box/attach", **case["query"])
    time.sleep(PAUSE_SECONDS)
    started = engine.post("/containers/box/start")
    seen = {"start": started.outcome, "attach": attached.converse(case["input"] if case["query"].get("stdin") else [], case.get("close"))}
    if "ended" in seen["attach"] and not case["query"].keys() & {"stdout", "stderr"}:
        seen["attach"]["ended without output"] = seen["attach"].pop("ended")
    time.sleep(2 * PAUSE_SECONDS)
    return seen | {"container": state(swarm)}


def run_logs(swarm, case):
    engine = swarm.manager
    if not (created := create(swarm, ["sh", "-c", case["script"]], case["container"], LogConfig=case.get("log"))).ok:
        return {"create": created.outcome}
    engine.post("/containers/box/start")
    swarm.wait(lambda: state(swarm)["Status"] != "running", 2)
    if case.get("attach"):
        return {"attach": Hijacked(engine, "/containers/box/attach", logs=1, **case["query"]).converse([], False)}
    response = engine.request("GET", "/containers/box/logs", **case["query"])
    return {"logs": response.outcome, "output": split_frames(response.content) if response.ok else None}


def observe(swarm, case):
    (kind, details), = case.items()
    seen = {"exec": run_exec, "attach": run_attach, "logs": run_logs}[kind](swarm, details)
    return map_texts({kind: seen}, lambda text: re.sub(r"(Exited \(\d+\)) .* ago", r"\1", text))
