"""Which cases are drawn and accepted, and what the stored ones say about swarmsim."""
import os
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from ...advice import store
from ...advice.main import replayed
from ...advice.score import Scored
from ...engine import Failure
from ..cases import KINDS, draw_case, require_valid
from ..harm import Comparison
from ..main import FAMILY

STORED = sorted(Path(__file__).with_name("stored").iterdir())


class CasesTest(unittest.TestCase):
    def test_the_seed_decides_the_case(self, seed: int = 1) -> None:
        self.assertEqual(draw_case(seed), draw_case(seed))
        self.assertNotEqual(draw_case(seed), draw_case(seed + 1))

    def test_random_cases_have_every_kind_and_are_valid(self, seeds: range = range(999)) -> None:
        cases = list(map(draw_case, seeds))
        for case in cases:
            require_valid(case)
        self.assertEqual(set(KINDS), {case["action"]["kind"] for case in cases})

    def test_a_step_cannot_name_another_swarm_a_program_or_a_directory_of_the_host(self) -> None:
        for step in ("docker -H other service rm web", "docker service rm web --context=other", "echo service rm web",
                     "docker service update --mount-add type=bind,source=/home,target=/data web"):
            with self.subTest(step), self.assertRaises(Failure):
                require_valid(draw_case(1) | {"setup": [step]})


class StoredCasesTest(unittest.TestCase):
    def test_the_stored_harms_follow_from_the_stored_readings(self) -> None:
        for record in (store.read(FAMILY, file) for file in STORED):
            for run in record["runs"]:
                self.assertEqual(run["harms"], Comparison(record["action"], run).harms())

    def test_each_answer_of_swarmsim_is_right(self) -> None:
        with ThreadPoolExecutor(os.cpu_count()) as pool:
            answers = list(pool.map(lambda file: Scored.of(FAMILY, replayed(FAMILY, file)), STORED))
        for file, now in zip(STORED, answers, strict=True):
            with self.subTest(file.name):
                self.assertEqual("right", now.verdict, now.describe(file.stem))
