"""Prints the saved output of a large cluster, with 30 pods on each node.

Usage: multiply.py NODES < LIST. It repeats the node w1 and the namespace "app" of that list.
"""

import json
import re
import sys
import uuid
from collections.abc import Iterator
from typing import Any

Object = dict[str, Any]
PODS_PER_NODE = 30
UID = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")


def address(prefix: str, number: int) -> str:
    return f"{prefix}.{number // 250}.{number % 250 + 1}"


def pod_range(node: int) -> str:
    return f"10.{128 + node // 256}.{node % 256}"


def copy(objects: list[Object], old: str, new: str) -> list[Object]:
    text = UID.sub(lambda uid: str(uuid.uuid5(uuid.UUID(uid.group()), new)), json.dumps(objects))
    return list(json.loads(text.replace(f': "{old}"', f': "{new}"')))


def nodes(saved: list[Object], count: int) -> Iterator[Object]:
    for number in range(count):
        (node,) = copy([one for one in saved if one["metadata"]["name"] == "w1"], "w1", f"n{number}")
        node["metadata"]["labels"]["topology.kubernetes.io/zone"] = "abc"[number % 3]
        node["spec"] = {"podCIDR": pod_range(number) + ".0/24"}
        node["status"]["addresses"][0]["address"] = address("172.20", number)
        for part in ("capacity", "allocatable"):
            node["status"][part].update(cpu="16", memory="64Gi")
        yield node


def namespaces(saved: list[Object], count: int) -> Iterator[Object]:
    own = [
        one
        for one in saved
        if one["metadata"].get("namespace", one["metadata"]["name"]) == "app" or one["kind"] == "PersistentVolume"
    ]
    pods = services = 0
    for number in range(count * PODS_PER_NODE // sum(one["kind"] == "Pod" for one in own)):
        for one in copy(own, "app", f"app{number}"):
            spec = one.get("spec", {})
            spec.pop("nodeAffinity", None)
            if one["kind"] == "Pod":
                node = (pods + pods // count) % count
                ip, host = f"{pod_range(node)}.{pods // count + 2}", address("172.20", node)
                spec["nodeName"] = f"n{node}"
                one["status"].update(podIP=ip, podIPs=[{"ip": ip}], hostIP=host, hostIPs=[{"ip": host}])
                pods += 1
            elif one["kind"] == "Service" and spec.get("clusterIP", "None") != "None":
                ports = [{**port, "nodePort": 0} for port in spec["ports"]]
                one["spec"] = {"clusterIP": address("10.97", services), "selector": spec.get("selector"), "ports": ports}
                services += 1
            yield one


def main() -> None:
    saved, count = json.load(sys.stdin)["items"], int(sys.argv[1])
    classes = (one for one in saved if one["kind"] == "StorageClass")
    for objects in (nodes(saved, count), classes, namespaces(saved, count)):
        for one in objects:
            print(json.dumps(one))


if __name__ == "__main__":
    main()
