"""Draws the cases that compare responses. Each family is one function and one row in `FAMILIES`."""
import copy
from collections.abc import Callable, Iterator
from typing import Any

from .cluster import KINDS
from .disks import disks
from .objects import METADATA, NAMES, OBJECTS, STATUSES, UNSTORED_METADATA
from .security import security
from .sequences import on_nodes, sequence
from .tables import UID, Json, KubeDraw, Some, must, one, rare, word

Place = tuple[str | int, ...]
WITH_PODS = ["Pod", "Pod", "Pod", "Deployment", "Deployment", "StatefulSet", "DaemonSet", "Job", "CronJob", "Service", "Service"]
# A stored one would be called, would change the cluster, or would change what later cases may create.
UNSTORED = ["ValidatingWebhookConfiguration", "MutatingWebhookConfiguration", "CustomResourceDefinition", "Namespace", "Node",
            "LimitRange", "ResourceQuota"]
STORED = [kind for kind in OBJECTS if kind not in UNSTORED]
SCALED = ["Deployment", "ReplicaSet", "StatefulSet", "ReplicationController", "Widget"]
MERGE_KEYS = {"containers": "name", "initContainers": "name", "env": "name", "volumes": "name", "volumeMounts": "mountPath",
              "imagePullSecrets": "name", "hostAliases": "ip"}
DELETION = {"propagationPolicy": word("Background Foreground Orphan"), "gracePeriodSeconds": one(0, 5, -1),
            "orphanDependents": rare(True, False),
            "preconditions": rare(must(uid=UID), must(resourceVersion="1"))}


def thing(draw: KubeDraw, kind: str, wrong: float = 0, metadata: Json = METADATA) -> Json:
    """Draws an object. With the chance `wrong` it has one wrong value of its table; a valid one can still be a wrong mix."""
    name = one(NAMES.get(kind, "thing"), wrong=["Thing", "a.b", "1st", "a" * 60, "a" * 64, "a/b", "system-a"] * (metadata is not METADATA))
    body, meta = draw.with_one_wrong([OBJECTS[kind], must(name=name) | metadata], wrong)
    return copy.deepcopy({"apiVersion": KINDS[kind].version, "kind": kind, "metadata": meta, **body})


def places(value: Any, path: Place = ()) -> Iterator[tuple[Place, Any]]:
    """Yields each part of an object but its kind and name, with its path."""
    for key, inner in value.items() if isinstance(value, dict) else enumerate(value) if isinstance(value, list) else ():
        if (*path, key) not in [("kind",), ("apiVersion",), ("metadata", "name")]:
            yield (*path, key), inner
            yield from places(inner, (*path, key))


def parent(value: Any, path: Place) -> Any:
    for step in path[:-1]:
        value = value[step]
    return value


def damaged(draw: KubeDraw, whole: Json) -> Json:
    """Changes one part blindly, so that the cases do not depend on which mistakes the tables foresee."""
    path, value = draw.choice(list(places(whole)))
    holder, key = parent(whole, path), path[-1]
    how = draw.choice(["remove", "remove", "zero", "zero", "odd", "odd", "odd", "type"])
    if how == "remove":
        del holder[key]
    elif how == "zero":
        holder[key] = draw.choice([None, type(value)()])
    elif how == "type":
        holder[key] = draw.choice([other for other in ("1", 1, 1.5, True, ["a"], {"a": "b"}) if type(other) is not type(value)])
    elif isinstance(value, dict):
        value["unknownField"] = "a"
    elif isinstance(value, list):
        value += value[:1]
    elif isinstance(value, str):
        holder[key] = draw.choice(["Odd Value!", value.upper(), value + "-", "x" * 300])
    else:
        holder[key] = not value if isinstance(value, bool) else draw.choice([-1, 100_000, 2**31])
    return whole


def step(do: str, kind: str, body: Any = None, **more: Any) -> Json:
    named = {} if do in ("list", "deletecollection") or do == "create" and "sub" not in more else {"name": NAMES.get(kind, "thing")}
    return {"do": do, "kind": kind, **named, **({} if body is None else {"body": body}), **more}


def creation(draw: KubeDraw) -> list[Json]:
    if draw.chance(0.004):
        return [step("create", "ServiceAccount", {"metadata": {"name": "thing"}, "secrets": [{"name": "$LARGE"}]}, store=True)]
    kind = draw.choice([*OBJECTS, *WITH_PODS * 2])
    body = damaged(draw, thing(draw, kind)) if draw.chance(0.3) else thing(draw, kind, 0.65, UNSTORED_METADATA)
    return [step("create", kind, body, query=draw.value({"fieldValidation": one("Strict", "Ignore", "Warn", chance=0.2)}))]


def part(draw: KubeDraw, whole: Json) -> Json:
    """Returns one branch of an object, which keeps the keys of its lists' items."""
    def branch(value: Any, path: Place, key: str | None) -> Any:
        if not path or isinstance(value, list) and key is None:
            return value
        inner = branch(value[path[0]], path[1:], key if isinstance(value, list) else MERGE_KEYS.get(str(path[0])))
        return [inner] if isinstance(value, list) else ({key: value[key]} if key in value else {}) | {path[0]: inner}
    return dict(copy.deepcopy(branch(whole, draw.choice(list(places(whole)))[0], None)))


def with_directive(draw: KubeDraw, patch: Json, strategic: bool) -> Json:
    holder = draw.choice([patch, *(value for _, value in places(patch) if isinstance(value, dict) and value)])
    key = draw.choice(list(holder))
    value, merge_key = holder[key], MERGE_KEYS.get(key)
    if not strategic or draw.chance(0.3):
        holder[key] = None
    elif isinstance(value, dict):
        value |= draw.choice([{"$patch": "replace"}, {"$patch": "delete"}, {"$retainKeys": list(value)}])
    elif merge_key and value:
        ids = [{merge_key: item.get(merge_key)} for item in value]
        holder |= draw.choice([{key: [*value, {"$patch": "replace"}]}, {key: [ids[0] | {"$patch": "delete"}]},
                               {"$setElementOrder/" + key: [{merge_key: "side"}, *ids]}, {"$setElementOrder/" + key: ids[::-1]}])
    elif key == "finalizers":
        holder["$deleteFromPrimitiveList/finalizers"] = holder.pop(key)
    return patch


def operation(draw: KubeDraw, old: Json, new: Json) -> Json:
    def pointer(path: Place) -> str:
        return "".join("/" + str(key).replace("/", "~1") for key in path)
    op = draw.choice(["add", "add", "replace", "replace", "remove", "remove", "test", "copy", "move"])
    path, value = draw.choice(list(places(old if op in ("remove", "test") or draw.chance(0.3) else new)))
    if op in ("copy", "move"):
        alike = [other for other, inner in places(old) if type(inner) is type(value)] or [path]
        return {"op": op, "from": pointer(draw.choice(alike)), "path": pointer(path)}
    if op == "add" and isinstance(path[-1], int):
        ends: list[str | int] = [path[-1], "-", -1]
        path = (*path[:-1], draw.choice(ends))
    return {"op": op, "path": pointer(path)} | ({} if op == "remove" else {"value": value})


def edit(draw: KubeDraw, kind: str, old: Json) -> Json:
    new, do = thing(draw, kind, 0.3), draw.choice(["merge", "strategic", "strategic", "json", "update"])
    if do == "json":
        body: Any = [operation(draw, old, new) for _ in range(draw.randint(1, 2))]
    elif draw.chance(0.3):
        body = with_directive(draw, part(draw, draw.choice([old, new])), do == "strategic")
    else:
        body = part(draw, new)
    return step(do, kind, body, store=draw.chance(0.5), query=draw.value({"fieldManager": "editor"}))


def patches(draw: KubeDraw) -> list[Json]:
    kind = draw.choice(STORED + WITH_PODS * 2)
    old = thing(draw, kind)
    return [step("create", kind, old, store=True), *(edit(draw, kind, old) for _ in range(draw.randint(1, 4)))]


def applies(draw: KubeDraw) -> list[Json]:
    kind = draw.choice(STORED + WITH_PODS * 2)
    first = thing(draw, kind)
    head = {"apiVersion": first["apiVersion"], "kind": kind}
    steps = [step(draw.choice(["apply", "apply", "create"]), kind, first, store=True, query={"fieldManager": "a"})]
    for _ in range(draw.randint(1, 4)):
        body, how = copy.deepcopy(first), draw.choice(["same", "less", "less", "part", "part", "other", "edit", "scale"])
        if how == "less":
            path = draw.choice(list(places(body)))[0]
            del parent(body, path)[path[-1]]
        elif how in ("part", "other"):
            body = thing(draw, kind, 0.2) if how == "other" else part(draw, thing(draw, kind, 0.2))
        body |= head | {"metadata": body.get("metadata", {}) | {"name": "thing"}}
        query = {"fieldManager": draw.choice("aab"), **({"force": "true"} if draw.chance(0.3) else {})}
        steps.append(edit(draw, kind, first) if how == "edit"
                     else step("merge", kind, {"spec": {"replicas": 3}}, sub="scale", store=True) if how == "scale" and kind in SCALED
                     else step("apply", kind, body, store=True, query=query))
    return steps


def statuses(draw: KubeDraw) -> list[Json]:
    kind = draw.choice([*STATUSES, "Pod", "Pod"])
    old = thing(draw, kind)
    if kind == "Job":  # The rules of its status depend on the old one, which no controller may therefore write.
        old["spec"]["managedBy"] = "example.com/queue"
    if kind == "ResourceQuota":  # It must limit nothing that another case creates.
        old["spec"] = {"hard": {"count/podtemplates": 5}}
    more = draw.value({"metadata": rare(must(labels=must(tier="c")), must(annotations=must(note="c"))), "spec": rare(must(replicas=7))})
    return [step("create", kind, old, store=True),
            *(step("json", kind, [{"op": "add", "path": "/status", "value": draw.with_one_wrong(STATUSES[kind], 0.6)},
                                  *({"op": "add", "path": f"/{key}/{inner}", "value": more[key][inner]} for key in more
                                    for inner in more[key])],
                   sub="status") for _ in range(2))]


def scales(draw: KubeDraw) -> list[Json]:
    kind = draw.choice([*SCALED, *SCALED, "DaemonSet"])
    steps = [step("create", kind, thing(draw, kind), store=True)]
    for do in draw.choices(["get", "merge", "strategic", "update", "apply"], k=2):
        body = draw.with_one_wrong(must(spec=must(replicas=one(0, 1, 3, wrong=[-1, "3", None]))), 0.3)
        head = {"apiVersion": "autoscaling/v1", "kind": "Scale", "metadata": {"name": "thing"}} if do == "apply" else {}
        query = {"fieldManager": "scaler", **({"force": "true"} if do == "apply" and draw.chance(0.5) else {})}
        steps.append(step(do, kind, None if do == "get" else head | body, sub="scale", store=True, query=query))
    return [*steps, step("get", kind)]


def deletions(draw: KubeDraw) -> list[Json]:
    kind = draw.choice(STORED + ["Pod"] * 12)
    steps = [step("create", kind, thing(draw, kind), store=True)]
    meta = must(name=one("thing", wrong=["other"]))
    if kind == "Pod" and draw.chance(0.6):
        target = must(name=one("absent", wrong=[""])) | {"kind": one("Node", wrong=["Pod"])}
        binding = draw.with_one_wrong(must(apiVersion="v1", kind="Binding", target=target, metadata=meta | {"uid": rare(UID)}), 0.3)
        steps += [step("create", kind, binding, sub="binding", store=True)] * draw.randint(1, 2)
    options = draw.with_one_wrong(DELETION, 0.15)
    if kind == "Pod" and draw.chance(0.4):
        eviction = draw.with_one_wrong(must(apiVersion="policy/v1", kind="Eviction", metadata=meta), 0.2)
        return [*steps, step("create", kind, eviction | {"deleteOptions": options}, sub="eviction", store=True)]
    return [*steps, step("delete", kind, options, store=True)]


LIST_OPTIONS = {
    "labelSelector": one("tier=a", "tier!=a", "tier==b,app", "tier in (a, b)", "tier notin (a)", "!tier", "size>1", "tier=", "tier in ()",
                         wrong=["tier in a", "tier=a b", "=a", "tier in (a", "size>a", "no/such/key", "tier=-a", "tier=a,", "!tier=a"]),
    "fieldSelector": one("metadata.name=a", "metadata.name!=a", "metadata.namespace==$NS,metadata.name=b", "status.phase=Pending",
                         "spec.nodeName=", "type=Opaque", wrong=["spec.size=1", "metadata.name", "metadata.name in (a)"]),
    "limit": one(1, 2, 10, 0, wrong=[-1, "some"]), "resourceVersion": one("$VERSION", wrong=["new", "-1"], chance=0.25),
    "resourceVersionMatch": one("Exact", "NotOlderThan", wrong=["Newest"], chance=0.25), "sendInitialEvents": rare("true"),
    "continue": one("$CONTINUE", wrong=["nonsense!"], chance=0.15), "timeoutSeconds": rare(5, wrong=["soon"])}


def lists(draw: KubeDraw) -> list[Json]:
    kind = draw.choice(["Secret", "Pod", "Lease", "Widget"])
    bodies: dict[str, Json] = {"Pod": {"spec": {"schedulerName": "none", "containers": [{"name": "main", "image": "nginx"}]}},
                               "Widget": {"spec": {"color": "red"}}}
    body = bodies.get(kind, {})
    labels = {"tier": one("a", "b", ""), "app": "thing", "size": one("1", "2")}
    steps = [step("create", kind, {"apiVersion": KINDS[kind].version, "kind": kind, **body,
                                   "metadata": {"name": name, "labels": draw.value(labels)}}, store=True)
             for name in draw.value(Some(*"abcd", most=4))]
    steps += [step("list", kind, query=draw.with_one_wrong(LIST_OPTIONS, 0.3)) for _ in range(3)]
    if draw.chance(0.3):
        steps += [step("deletecollection", kind, store=True,
                       query=draw.with_one_wrong({"labelSelector": LIST_OPTIONS["labelSelector"]}, 0.2)),
                  step("list", kind)]
    return steps


# With the share of each in 100 cases.
FAMILIES: dict[str, tuple[int, Callable[[KubeDraw], list[Json]]]] = {
    "create": (40, creation), "patch": (15, patches), "apply": (10, applies), "status": (6, statuses), "scale": (3, scales),
    "delete": (5, deletions), "list": (5, lists), "sequence": (11, sequence), "disks": (2, disks), "security": (2, security),
    "nodes": (1, on_nodes)}


def generate(seed: int, families: list[str]) -> tuple[str, list[Json]]:
    """Returns the family and the case of a seed. Fewer families give a seed another case only if its own is not among them."""
    family = KubeDraw(f"family {seed}").choices(list(FAMILIES), [share for share, _ in FAMILIES.values()])[0]
    family = family if family in families else families[seed % len(families)]
    return family, copy.deepcopy(FAMILIES[family][1](KubeDraw(f"{family} {seed}")))
