"""Which cases are drawn, and which are let into a lab."""
import json
import unittest

from ....draw import Draw
from ...steps import Rejected
from ..clusters import RandomCluster
from ..guard import APPLY, MANIFESTS, OBJECTS, Step, parse, require_contained
from ..sites import Site


def admit(*setup: object) -> None:
    require_contained({"workers": 3, "setup": list(setup), "action": {"steps": ["crash w1"]}})


class CasesTest(unittest.TestCase):
    def test_the_seed_decides_the_cluster(self, seed: str = "1") -> None:
        self.assertEqual(RandomCluster(seed).objects, RandomCluster(seed).objects)
        self.assertNotEqual(RandomCluster(seed).objects, RandomCluster(seed + "0").objects)

    def test_random_clusters_have_every_kind_and_pass_the_guard(self, seeds: range = range(200)) -> None:
        objects = [one for seed in seeds for one in RandomCluster(str(seed)).objects]
        admit(*objects)
        self.assertEqual(set(OBJECTS), {one["kind"] for one in objects})

    def test_a_step_names_its_objects(self) -> None:
        self.assertEqual(Step("set", "Deployment", "shop", ("web",)), parse("kubectl -n shop set image deployment/web main=example/web:2"))
        self.assertEqual(Step("delete", "Node", "", ("w1", "w2")), parse("kubectl delete node w1 w2"))

    def test_a_step_cannot_name_another_cluster_a_file_or_a_program(self) -> None:
        for step in ("kubectl delete pod web --kubeconfig other", "kubectl delete pod web --context=other",
                     "kubectl delete pod web -sother", "kubectl delete -f web.yaml", "kubectl some plugin",
                     "echo delete pod web", "crash cp1"):
            with self.subTest(step), self.assertRaises(Rejected):
                admit(step)

    def test_applied_manifests_pass_the_same_guard(self, seeds: range = range(20)) -> None:
        for seed in seeds:
            cluster, draw = RandomCluster(str(seed)), Draw(str(seed))
            require_contained({"workers": 3, "setup": cluster.objects, "action": Site(cluster, draw).change(draw)})
        hook = json.dumps({"kind": "List", "items": [{"kind": "ValidatingWebhookConfiguration"}]})
        for files in ({}, {MANIFESTS: hook}, {MANIFESTS: hook, "kubeconfig": ""}):
            with self.subTest(files), self.assertRaises(Rejected):
                require_contained({"workers": 3, "setup": [], "action": {"steps": [APPLY], "files": files}})

    def test_an_object_cannot_make_the_control_plane_call_a_server_or_delete_files(self) -> None:
        for one in ({"kind": "ValidatingWebhookConfiguration"}, {"kind": "PersistentVolume", "spec": {"hostPath": {"path": "/data"}}}):
            with self.subTest(one), self.assertRaises(Rejected):
                admit(one)
