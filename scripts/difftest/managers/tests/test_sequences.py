"""swarmsim repeats the stored runs of a real swarm, and the comparison notices when it does not."""
import copy
import json
import tempfile
import unittest
from pathlib import Path

from ...engine import Failure
from .. import simulated, verdict
from ..draw import Draw
from ..main import read
from ..model import MACHINES

STORED = Path(__file__).parent / "stored"
DIFFERENCES = Path(__file__).parents[4] / "docs/reference/differences.md"
SEEDS = 2


class StoredSequences(unittest.TestCase):
    port: int

    @classmethod
    def setUpClass(cls) -> None:
        server = simulated.served()
        cls.port = server.__enter__()
        cls.addClassCleanup(server.__exit__, None, None, None)

    def test_each_agrees_unless_its_name_says_that_it_is_listed(self) -> None:
        for file in sorted(STORED.glob("*.json")):
            with self.subTest(file.stem):
                found = verdict.findings(self.port, read(file), SEEDS)[0]
                self.assertEqual(verdict.LISTED if file.stem.startswith("listed-") else verdict.EQUAL, found.verdict, found)

    def test_another_state_of_one_machine_is_a_difference(self) -> None:
        sequence = read(STORED / "moved-aside-and-back.json")
        sequence["runs"][0]["outcomes"][0]["n5"] = "error"
        self.assertEqual(verdict.Finding(verdict.DIFFERENT, 0, "\n    n5: Docker [error], swarmsim [active]"),
                         verdict.findings(self.port, sequence, 1)[0])

    def test_old_bug_excuses_nothing_in_a_version_that_has_the_fix(self) -> None:
        sequence = read(STORED / "listed-first-address.json")
        sequence["docker"] = "26.1.5"
        self.assertEqual(verdict.DIFFERENT, verdict.findings(self.port, sequence, 1)[0].verdict)

    def test_real_runs_that_differ_count_as_timing(self) -> None:
        sequence = read(STORED / "moved-aside-and-back.json")
        sequence["runs"].append(copy.deepcopy(sequence["runs"][0]))
        sequence["runs"][-1]["outcomes"][0]["n5"] = "pending"
        self.assertEqual(verdict.TIMING, verdict.findings(self.port, sequence, 1)[0].verdict)
        for run in sequence["runs"]:
            run["outcomes"][0]["n4"] = "error"
        self.assertEqual(verdict.DIFFERENT, verdict.findings(self.port, sequence, 1)[0].verdict, "what both show must agree")


class Rules(unittest.TestCase):
    def test_the_manual_lists_each_accepted_difference(self) -> None:
        for line in (verdict.FIRST_ADDRESS, verdict.MOVED_AGENT, verdict.STAYS_DOWN):
            self.assertIn(line, DIFFERENCES.read_text())

    def test_a_working_manager_that_is_down_is_excused_only_after_its_restart_and_only_alone(self) -> None:
        ours = {"n1": "active manager, writes", "agents": "n1 n2", "nodes on n1": "n1.1 Ready Reachable, n2.1 Ready"}
        real = ours | {"agents": "n2", "nodes on n1": "n1.1 Down Reachable, n2.1 Ready"}
        self.assertTrue(verdict.stays_down(["restart n1 +3", "wait"], real, ours))
        self.assertFalse(verdict.stays_down(["restart n1", "wait"], real, ours))
        self.assertFalse(verdict.stays_down(["restart n2"], real, ours))
        self.assertFalse(verdict.stays_down(["restart n1"], real | {"n2": "error"}, ours))
        self.assertFalse(verdict.stays_down(["restart n1"], ours | {"agents": "n2"}, ours))

    def test_a_file_with_nothing_to_compare_is_refused(self) -> None:
        whole = read(STORED / "moved-aside-and-back.json")
        longer = [*whole["operations"], "wait"]
        changes: list[dict[str, object]] = [{"runs": []}, {"operations": []}, {"operations": longer}, {"runs": [{}]}]
        for change in changes:
            with self.subTest(change), tempfile.TemporaryDirectory() as directory, self.assertRaises(Failure):
                file = Path(directory, "case.json")
                file.write_text(json.dumps({**whole, **change}))
                read(file)

    def test_a_seed_draws_the_same_operations_and_starts_only_what_is_down(self) -> None:
        seen = dict.fromkeys(MACHINES, "active manager, writes")
        drawn = [Draw(seed).next(seen, {"n5"}, set()) for seed in range(300)]
        self.assertEqual(drawn, [Draw(seed).next(seen, {"n5"}, set()) for seed in range(300)])
        self.assertEqual({"n5"}, {operation.split()[1] for operation in drawn if operation.startswith("start")})
