"""What the lab's scripted kubelets do about config maps and secrets: a pod waits for those that it requires."""
from collections.abc import Iterator

from disks import Api, Json


def references(spec: Json) -> Iterator[tuple[str, str, Json]]:
    """Yields the reason with which a container would wait, the kind in the plural, and the reference."""
    for kind in ("configMap", "secret"):
        yield from (("ContainerCreating", kind.lower() + "s", one[kind]) for one in spec.get("volumes", []) if kind in one)
    for kind in ("configMap", "secret"):
        for container in spec["containers"]:
            found = [one.get(kind + "Ref") for one in container.get("envFrom", [])]
            found += [one.get("valueFrom", {}).get(kind + "KeyRef") for one in container.get("env", [])]
            yield from (("CreateContainerConfigError", kind.lower() + "s", one) for one in found if one)


def waiting(api: Api, pod: Json) -> Json | None:
    """Returns the state of a pod's containers if an object or key is missing."""
    for reason, plural, reference in references(pod["spec"]):
        if reference.get("optional"):
            continue
        name = reference.get("name") or reference.get("secretName")
        found = api.call("GET", f"/api/v1/namespaces/{pod['metadata']['namespace']}/{plural}/{name}")
        keys = [one["key"] for one in [reference, *reference.get("items", [])] if "key" in one]
        absent = [key for key in keys if found and key not in found.get("data", {}) | found.get("binaryData", {})]
        if not found or absent:
            kind = "Secret" if plural == "secrets" else "ConfigMap"
            message = (f"couldn't find key {absent[0]} in {kind} {pod['metadata']['namespace']}/{name}" if absent
                       else f'{kind.lower()} "{name}" not found')
            return {"reason": reason} if reason == "ContainerCreating" else {"reason": reason, "message": message}
    return None
