"""Networks, local and of the swarm: create, inspect, list with filters, and remove."""
from ..compare import Listed
from ..draw import Exactly, Field, always
from ..swarm import map_texts
from .volume import LABELS

POOLS = Field(
    *[[pool] for pool in [
        {"Subnet": "10.40.0.0/24"}, {"Subnet": "10.40.0.0/16", "Gateway": "10.40.0.254"}, {"Subnet": "172.30.0.0/29"},
        {"Subnet": "10.41.0.0/16", "IPRange": "10.41.5.0/24"}, {"Subnet": "10.42.0.0/24", "AuxiliaryAddresses": {"nas": "10.42.0.1"}},
        {"Subnet": "fd00:1::/64"}, {"Subnet": "fd00:2::/64", "Gateway": "fd00:2::9"}]],
    [], [{"Subnet": "10.43.0.0/24"}, {"Subnet": "fd00:3::/64"}], [{"Subnet": "10.44.0.0/24"}, {"Subnet": "10.45.0.0/24"}],
    wrong=[[pool] for pool in [
        {}, {"Subnet": "10.40.0.0"}, {"Subnet": "10.40.0.0/33"}, {"Subnet": "10.40.0.7/24"}, {"Subnet": "10.400.0.0/24"},
        {"Subnet": "10.40.0.0/24", "Gateway": "10.99.0.1"}, {"Subnet": "10.40.0.0/24", "Gateway": "gateway"}, {"Gateway": "10.40.0.1"},
        {"Subnet": "10.40.0.0/24", "IPRange": "10.99.0.0/25"}, {"Subnet": "10.40.0.0/24", "IPRange": "10.40.0.9"},
        {"Subnet": "$UNUSED", "AuxiliaryAddresses": {"nas": "10.99.0.1"}}, {"Subnet": "172.17.0.0/24"}, {"Subnet": "10.0.0.0/16"},
        {"Subnet": "fd00:1::/129"}, {"Subnet": "fd00:1::/64", "Gateway": "fd00:9::1"}]])
OPTIONS = Field(
    *map(Exactly, [
        {}, {"com.docker.network.driver.mtu": "1400"}, {"encrypted": ""}, {"com.docker.network.bridge.enable_icc": "false"},
        {"com.docker.network.driver.overlay.vxlanid_list": "5000"}, {"unknown": "x"}]),
    wrong=list(map(Exactly, [
        {"com.docker.network.driver.mtu": "small"}, {"com.docker.network.bridge.enable_icc": "maybe"},
        {"com.docker.network.bridge.host_binding_ipv4": "here"}, {"com.docker.network.driver.overlay.vxlanid_list": "x"}])))
SPEC = {
    "Name": always("front", "front", "back", "shop_net-1", "Net",
                   wrong=["", " ", "a b", "a.b", "-net", "host", "bridge", "none", "default", "ingress", "n" * 64]),
    "CheckDuplicate": always(True, True, True, False),
    "Driver": Field("overlay", "overlay", "overlay", "bridge", "", "macvlan", wrong=["host", "null"], chance=0.8),
    "Scope": Field("", "local", "swarm", wrong=["global", "world"], chance=0.1),
    "Internal": Field(True, False, chance=0.2),
    "Attachable": Field(True, False, wrong=["yes"], chance=0.3),
    "Ingress": Field(False, wrong=[True], chance=0.2),
    "EnableIPv6": Field(True, False, chance=0.2),
    "ConfigOnly": Field(False, True, chance=0.05),
    "ConfigFrom": Field(Exactly({"Network": ""}), Exactly({"Network": "back"}), chance=0.05),
    "IPAM": {"Driver": Field("default", ""), "Config": Field(POOLS, chance=0.9), "Options": Field(Exactly({}), Exactly({"a": "b"}), chance=0.2)},
    "Options": Field(OPTIONS, chance=0.3),
    "Labels": Field(LABELS, chance=0.3),
}
FILTERS = {
    "name": Field(["front"], ["^[fb]", "shop"], chance=0.2),
    "label": Field(["team"], ["team=shop"], chance=0.2),
    "driver": Field(["overlay"], ["bridge", "macvlan"], chance=0.2),
    "scope": Field(["swarm"], ["local"], chance=0.2),
    "type": Field(["custom"], ["builtin"], wrong=[["mine"]], chance=0.2),
    "dangling": Field(["true"], ["false"], wrong=[["yes"]], chance=0.2),
}

LISTED = [
    Listed("IPAM options that were sent empty show as `null`", r".*\.IPAM\.Options", real=r"^\{\}$", served="^null$"),
    Listed("Inspect of an ambiguous network name", r".*\.by name", real='^"400 .*is ambiguous', served='^"400 .*is ambiguous'),
]


def generate(draw):
    specs = [draw.with_one_wrong(SPEC, 0.5) for _ in range(draw.randint(1, 2))]
    for spec in specs:
        if spec.get("Driver") == "macvlan" and not spec.get("ConfigOnly"):
            spec["Scope"] = "swarm"  # A local one needs a link of the real machine.
    # dockerd never releases the subnet of a request with a wrong auxiliary address.
    unused = f"10.{draw.randrange(100, 200)}.{draw.randrange(256)}.0/24"
    specs = map_texts(specs, lambda text: text.replace("$UNUSED", unused))
    return {"specs": specs, "filters": draw.value(FILTERS), "scope": draw.choice(["", "", "local", "swarm", "global"])}


def without_allocation_order(network, spec):
    """Hides the subnets and VXLAN ids that the Engine chose: they depend on what it allocated before."""
    given = [pool.get("Subnet") for pool in (spec.get("IPAM") or {}).get("Config") or []]
    for pool in network["IPAM"]["Config"] or []:
        if pool["Subnet"] not in given:
            pool.update(dict.fromkeys(pool, "<chosen>"))
    key = "com.docker.network.driver.overlay.vxlanid_list"
    if key in (network["Options"] or {}) and key not in (spec.get("Options") or {}):
        network["Options"][key] = f"<{network['Options'][key].count(',') + 1} chosen>"
    return network


def observe(swarm, case):
    engine, seen, created = swarm.manager, {"networks": []}, []
    for spec in case["specs"]:
        response = engine.post("/networks/create", spec)
        seen["networks"].append({"create": response.outcome})
        if response.ok:
            path = f"/networks/{response.json['Id']}"
            created.append(path)
            swarm.wait(lambda: (now := engine.get(path))["Scope"] != "swarm" or now["Driver"], 1.5)  # allocated
            seen["networks"][-1] |= {
                "warning": response.json.get("Warning"),
                "inspect": without_allocation_order(engine.get(path), spec),
                "by name": engine.request("GET", f"/networks/{spec['Name']}", scope=case.get("scope", "")).outcome,
            }
    listed = engine.request("GET", "/networks", filters=case.get("filters", {}))
    seen["list"] = sorted(one["Name"] for one in listed.json) if listed.ok else listed.outcome
    seen["remove"] = [engine.delete(path).outcome for path in created]
    return seen
