"""What counts as harm, from API objects before and after an action."""
import unittest

from ...tables import Json
from .. import provided, rest
from ..harm import Comparison
from ..mirror import WATCHED

READY = {"conditions": [{"type": "Ready", "status": "True"}]}
CHANGE = "kubectl patch deployment/web -n shop -p {}"


def thing(kind: str, name: str, spec: Json, status: Json, **meta: object) -> Json:
    namespace = {} if kind in ("Node", "PersistentVolume") else {"namespace": "shop"}
    return {"kind": kind, "metadata": {"name": name, "uid": kind + name, **namespace, **meta}, "spec": spec, "status": status}


def pod(name: str, status: Json, **spec: object) -> Json:
    return thing("Pod", name, {"containers": [{"ports": [{"containerPort": 8080, "protocol": "TCP"}]}], **spec},
                 {"phase": "Running" if status else "Pending"} | status, ownerReferences=[{"uid": "Deploymentweb", "controller": True}])


def shop(*more: Json, desired: int = 2, ready: int = 2, updated: int | None = None, port: int = 8080,
         without: tuple[str, ...] = ()) -> provided.Objects:
    """A deployment behind a service and an ingress, and a claim with its volume."""
    pods = [pod(f"web-{at}", READY, nodeName="w1") for at in range(ready)]
    backend = {"service": {"name": "web", "port": {"number": 80}}}
    found = [
        *more, *pods, thing("Node", "w1", {}, READY), thing("Service", "web", {"ports": [{"port": 80}]}, {}),
        thing("Deployment", "web", {"replicas": desired, "template": {}}, {"updatedReplicas": desired if updated is None else updated}),
        thing("EndpointSlice", "web", {}, {}, labels={"kubernetes.io/service-name": "web"}) | {
            "ports": [{"port": port, "protocol": "TCP"}],
            "endpoints": [{"conditions": {"ready": True}, "targetRef": one["metadata"]} for one in pods]},
        thing("Ingress", "web", {"rules": [{"http": {"paths": [{"backend": backend}]}}]}, {}),
        thing("PersistentVolumeClaim", "books", {"volumeName": "disk"}, {"phase": "Bound"}),
        thing("PersistentVolume", "disk", {"csi": {}, "claimRef": {"namespace": "shop", "name": "books"}}, {"phase": "Bound"})]
    return {kind: [one for one in found if one["kind"] == kind and kind not in without] for kind in WATCHED}


def harms(after: provided.Objects, step: str = CHANGE, before: provided.Objects | None = None, control: str = "",
          **run: object) -> list[str]:
    run = {"before": provided.read(before or shop()), "after": provided.read(after), "unended": "", "interrupted": [],
           "replacements": {}} | run
    return [f"{one['kind']} {one['subject']}" + " (scripted)" * one["scripted"]
            for one in Comparison({"steps": [step]}, run).harms({"Deployment shop/web": control})]


class HarmTest(unittest.TestCase):
    def test_a_lost_pod_is_harm(self) -> None:
        self.assertEqual(["replicas Deployment shop/web"], harms(shop(ready=1)))

    def test_trouble_from_before_the_action_is_no_harm(self) -> None:
        self.assertEqual([], harms(shop(ready=1, port=81), before=shop(ready=1, port=81)))

    def test_one_endpoint_on_a_port_that_its_pod_lacks_breaks_a_route(self) -> None:
        after = shop()
        after["Pod"][0]["spec"]["containers"][0]["ports"][0]["containerPort"] = 3000
        self.assertEqual(["route Service shop/web", "route Ingress shop/web"], harms(after))

    def test_requests_that_fail_for_a_while_are_a_gap_of_the_route(self) -> None:
        self.assertEqual(["route-gap Service shop/web"], harms(shop(), CHANGE, None, "", **{"route-gaps": {"Service shop/web": 7.0}}))

    def test_a_workload_that_was_being_deleted_cannot_be_harmed(self) -> None:
        before = shop()
        before["Deployment"][0]["metadata"]["deletionTimestamp"] = "2026-01-01T00:00:00Z"
        self.assertEqual([], harms(shop(ready=1), before=before))

    def test_scaling_down_is_no_harm_even_if_the_service_is_left_without_pods(self) -> None:
        self.assertEqual([], harms(shop(desired=1, ready=1)))
        self.assertEqual([], harms(shop(desired=0, ready=0)))

    def test_a_rollout_or_a_growth_that_does_not_end_is_harm(self) -> None:
        self.assertEqual(["progress Deployment shop/web"], harms(shop(updated=1)))
        self.assertEqual(["progress Deployment shop/web"], harms(shop(desired=3)))

    def test_a_command_that_does_not_end_is_harm(self) -> None:
        self.assertEqual(["progress kubectl"], harms(shop(), "kubectl drain w1", unended="the drain does not end"))

    def test_a_time_without_a_ready_pod_is_a_gap(self) -> None:
        self.assertEqual(["gap Deployment shop/web"], harms(shop(), interrupted=["Deployment shop/web"]))

    def test_a_service_that_reaches_no_pod_is_harm_although_all_are_ready(self) -> None:
        for after in (shop(without=("EndpointSlice",)), shop(port=8081)):
            self.assertEqual(["route Service shop/web", "route Ingress shop/web"], harms(after))

    def test_deleting_a_service_harms_only_the_ingress_that_needs_it(self) -> None:
        self.assertEqual(["route Ingress shop/web"], harms(shop(without=("Service",)), "kubectl delete service/web -n shop"))

    def test_data_is_lost_unless_its_own_claim_was_deleted(self) -> None:
        self.assertEqual([], harms(shop(without=("PersistentVolumeClaim", "PersistentVolume")), "kubectl delete pvc books -n shop"))
        self.assertEqual(["data PersistentVolumeClaim shop/books", "data PersistentVolume disk"],
                         harms(shop(without=WATCHED), "kubectl delete namespace/shop"))

    def test_a_failed_replacement_is_harm_only_if_it_works_without_the_action(self) -> None:
        failed = {"Deployment shop/web": "exceeded quota"}
        self.assertEqual(["replacement Deployment shop/web"], harms(shop(), replacements=failed))
        self.assertEqual([], harms(shop(), replacements=failed, control="exceeded quota"))

    def test_a_pod_that_waits_for_its_kubelet_is_counted_apart(self) -> None:
        self.assertEqual(["replicas Deployment shop/web (scripted)"],
                         harms(shop(pod("placed", {}, nodeName="w1"), pod("unplaced", {}), ready=1)))

    def test_a_pod_that_waits_for_its_disk_is_not_counted_apart(self) -> None:
        waiting = pod("new", {}, nodeName="w1", volumes=[{"persistentVolumeClaim": {"claimName": "books"}}])
        self.assertEqual(["replicas Deployment shop/web"], harms(shop(waiting, ready=1)))


class DirectoryTest(unittest.TestCase):
    @staticmethod
    def database(name: str, volume: Json | None = None, **mount: str) -> Json:
        container = {"image": "mongo:7", "volumeMounts": [{"name": name, "mountPath": "/data/db"} | mount]}
        return pod(name, READY, nodeName="w1", containers=[container],
                   volumes=[{"name": name} | (volume or {"persistentVolumeClaim": {"claimName": "books"}})])

    def replace(self, old: Json, new: Json) -> list[str]:
        return harms(shop(new, desired=1, ready=0), before=shop(old, desired=1, ready=0))

    def test_another_volume_path_or_sub_path_loses_the_data(self) -> None:
        for change in ({"volume": {"emptyDir": {}}}, {"mountPath": "/mnt"}, {"mountPath": "/data"}, {"subPath": "v2"}):
            self.assertEqual(["data-lost Deployment shop/web"], self.replace(self.database("old"), self.database("new", **change)))

    def test_the_same_place_under_other_names_keeps_the_data(self) -> None:
        self.assertEqual([], self.replace(self.database("old", subPath="db"), self.database("new", mountPath="/data/")))

    def test_two_pods_share_a_claim_but_no_empty_dir(self) -> None:
        self.assertEqual([{"Deployment shop/web"}, set()], [provided.shared(shop(self.database("a", volume), self.database("b", volume)))
                                                            for volume in (None, {"emptyDir": {}})])


class RestTest(unittest.TestCase):
    def test_a_crash_is_awaited_until_it_is_noticed(self) -> None:
        self.assertEqual([], list(rest.timers(shop(), set())))
        self.assertEqual(["the loss of w1 is not yet noticed"], list(rest.timers(shop(), {"w1"})))

    def test_the_pod_of_a_deleted_node_is_awaited(self) -> None:
        self.assertEqual(["Pod shop/web-0 will be deleted"], list(rest.timers(shop(ready=1, without=("Node",)), set())))

    def test_a_disk_on_another_node_is_awaited_only_if_a_pod_needs_it(self) -> None:
        attachment = thing("VolumeAttachment", "old", {"nodeName": "w2", "source": {"persistentVolumeName": "disk"}}, {})
        objects = shop(attachment, pod("new", {}, nodeName="w1", volumes=[{"persistentVolumeClaim": {"claimName": "books"}}]))
        self.assertEqual(["the volume disk will be detached"], list(rest.timers(objects, set())))
        objects["PersistentVolumeClaim"][0]["spec"]["volumeName"] = "another"
        self.assertEqual([], list(rest.timers(objects, set())))
