"""Volumes: create, create again, inspect, list with filters, and remove."""
from ..compare import Listed
from ..draw import Exactly, Field, always

LABELS = Field(Exactly({"team": "shop"}), Exactly({"team": "", "tier": "db"}), Exactly({}), None, wrong=[Exactly({"": "x"}), Exactly({"n": 1})])
MOUNTABLE = Field(
    *map(Exactly, [
        {}, {"type": "tmpfs", "device": "tmpfs"}, {"type": "tmpfs", "device": "tmpfs", "o": "size=1m,uid=1000"},
        {"type": "none", "device": "/tmp", "o": "bind"}]),
    wrong=list(map(Exactly, [
        {"type": "none", "device": "/no/such", "o": "bind"}, {"typ": "nfs"}, {"type": "nfs"}, {"device": "/tmp"}, {"o": "bind"}, {"type": "nfs", "o": "addr=127.0.0.1"},
        {"device": "/tmp", "o": "bind"}, {"size": "1g"}, {"size": "much"}, {"size": "0"}, {"Type": "tmpfs", "device": "tmpfs"}])))
OPTIONS = Field(MOUNTABLE, MOUNTABLE, Exactly({"type": "nfs", "device": ":/export", "o": "addr=127.0.0.1,rw"}))
SPEC = {
    "Name": always("data", "data", "shop_db-1.0", "DB", "", wrong=["d", "-data", "da ta", "a/b", "/data", "dätä", "x" * 256, 7]),
    "Driver": Field("local", ""),
    "DriverOpts": OPTIONS,
    "Labels": LABELS,
}
FILTERS = {
    "name": Field(["data"], ["^d", "shop"], ["[[:upper:]]"], wrong=[["("]]),
    "label": Field(["team"], ["team=shop"], ["team", "tier=db"]),
    "driver": Field(["local"], ["loc"]),
    "dangling": Field(["true"], ["0"], wrong=[["yes"], ["true", "false"]]),
    "size": Field(wrong=[["1"]], chance=0.05),
}

LISTED = [
    Listed("A volume without labels or options shows `null`", r"volumes\.\*\.\w+\.(Labels|Options)", real=r"^\{\}$", served="^null$"),
]


def generate(draw):
    return {"specs": [draw.with_one_wrong(SPEC, 0.5) for _ in range(draw.randint(1, 2))], "filters": draw.value(FILTERS)}


def observe(swarm, case):
    engine, seen, names = swarm.manager, {"volumes": []}, []
    for spec in case["specs"]:
        created = engine.post("/volumes/create", spec)
        seen["volumes"].append({"create": created.outcome})
        if created.ok:
            names.append(created.json["Name"])
            seen["volumes"][-1] |= {"response": created.json, "inspect": engine.get(f"/volumes/{names[-1]}")}
    listed = engine.request("GET", "/volumes", filters=case.get("filters", {}))
    # A name filter may match a generated name by chance.
    given = [spec.get("Name") for spec in case["specs"]]
    seen["list"] = sorted(one["Name"] for one in listed.json["Volumes"] if one["Name"] in given) if listed.ok else listed.outcome
    seen["remove"] = [engine.delete(f"/volumes/{name}").outcome for name in names]
    return seen
