"""What counts as harm, from readings before and after an action."""
import unittest

from ...advice.family import Json
from .. import provided, rest
from ..harm import Comparison

PORT, CLIENT = "published port 8000/tcp", "DB_HOST of web"
MARKERS = ["/data/marker-old", "/cache/marker-old"]
OLD = {"node": "node1", "slot": "1", "mounts": {"/data": "books"}, "started": "1", "stopped": None, "markers": MARKERS}


def swarm(routes: Json | None = None, **fields: object) -> Json:
    service = {"global": False, "desired": 1, "update": {}, "pending": [], "containers": {"old": OLD},
               "ports": [{"PublishedPort": 8000, "TargetPort": 80, "Protocol": "tcp"}]}
    return {"services": {"db": service | fields}, "routes": {PORT: "db", CLIENT: "db"} if routes is None else routes}


def replaced(**new: object) -> Json:
    return swarm(containers={"old": OLD | {"stopped": "3", "markers": []}, "new": OLD | {"started": "4"} | new})


def harms(after: Json, step: str = "docker service update db", **run: object) -> list[str]:
    run = {"programs": {"db": {"directories": {"/data": True, "/cache": False}, "exclusive": True}}, "before": swarm(), "after": after,
           "history": [], "errors": {}, "unended": "", "leaderless": False, "unreplaced": [], "defeated": []} | run
    return [one["kind"] + " (apart)" * one["scripted"] for one in Comparison({"steps": [step]}, run).harms() if "optional" not in one]


class HarmTest(unittest.TestCase):
    def test_a_missing_marker_is_lost_data_only_where_it_matters(self) -> None:
        self.assertEqual(["gap"], harms(replaced(markers=MARKERS[:1])))
        self.assertEqual(["gap", "data-lost"], harms(replaced(markers=MARKERS[1:])))

    def test_two_writers_need_the_same_time_node_and_volume(self) -> None:
        self.assertEqual(["data-shared"], harms(replaced(started="2")))
        self.assertEqual([], harms(replaced(started="2", node="node2")))
        self.assertEqual([], harms(replaced(started="2", mounts={"/data": "other"})))

    def test_a_dead_route_is_harm_unless_it_was_dead_before(self) -> None:
        dead = swarm({PORT: "db", CLIENT: ""})
        self.assertEqual([["route"], []], [harms(dead), harms(dead, before=dead)])

    def test_a_port_may_go_only_if_the_command_names_it(self) -> None:
        self.assertEqual(["route"], harms(swarm({CLIENT: "db"})))
        self.assertEqual([], harms(swarm({CLIENT: "db"}), "docker service update --publish-rm 80 db"))

    def test_scaling_to_zero_is_no_harm(self) -> None:
        self.assertEqual([], harms(swarm({CLIENT: ""}, desired=0, containers={})))

    def test_a_rollback_is_harm_unless_it_was_requested(self) -> None:
        after = swarm(update={"State": "rollback_completed", "StartedAt": "2"})
        self.assertEqual([["progress"], []], [harms(after), harms(after, "docker service rollback db")])

    def test_a_missing_image_counts_only_if_a_saved_task_of_that_node_shows_it(self) -> None:
        error = "No such image: mailer:1"
        self.assertEqual([["replicas"], ["replicas (apart)"]],
                         [harms(swarm(containers={}), errors={"db": [["a", error]]}, history=[[node, error]]) for node in "ab"])

    def test_a_peer_is_read_from_a_variable_an_argument_or_a_config(self) -> None:
        self.assertEqual([("A", "db", 1), ("--b", "shop_db", 2), ("c", "db.internal", 3)],
                         list(provided.peers("A=db\n--b=shop_db:2\nc: mysql://u:p@db.internal:3/0", {"A": 1, "--b": 1, "c": 1, "D": 1})))


class RestTest(unittest.TestCase):
    def test_an_update_is_awaited_unless_its_task_has_no_node(self) -> None:
        services = [{"ID": "s", "Spec": {"Name": "db"}, "UpdateStatus": {"State": "updating"}}]
        task = {"ServiceID": "s", "DesiredState": "running", "Status": {"State": "pending", "Err": "no suitable node"}}
        self.assertEqual([["db is being updated"], []], [list(rest.unfinished([], services, tasks, set())) for tasks in ([], [task])])
