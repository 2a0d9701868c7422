"""How answers are counted, and what the stored cases say about swarmsim and about advisors that do not think."""
import os
import subprocess
import sys
import tempfile
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from ...cluster import SCRIPTS
from ...known import Known
from ...tables import Json
from .. import store
from ..harm import Comparison, harm
from ..main import replayed
from ..score import Scored, excess

STORED = Path(__file__).with_name("stored")
LOSS = harm("replicas", "Deployment shop/web", "its pods are gone")


def scored(says: str, *runs: list[Json], kind: str = "lose") -> Scored:
    return Scored.of({"action": {"kind": kind, "steps": ["crash w1"]}, "answer": {"says": says, "code": 0, "text": ""},
                      "runs": [{"harms": one} for one in runs]})


def replay_with_exit_code(code: int, path: Path = STORED) -> "subprocess.CompletedProcess[str]":
    with tempfile.TemporaryDirectory() as directory:
        advisor = Path(directory, "advisor")
        advisor.write_text(f'#!/bin/sh\ncase $1 in import | --version) ;; *) echo "{{}}"; exit {code} ;; esac\n')
        advisor.chmod(0o700)
        return subprocess.run([sys.executable, "-B", SCRIPTS.parent / "kubernetes-differential", "--family", "advice", "--replay", path],
                              env=os.environ | {"SWARMSIM": str(advisor)}, capture_output=True, text=True)


class ScoreTest(unittest.TestCase):
    def test_harm_in_one_run_of_two_counts_and_is_said_to_be_chance(self) -> None:
        self.assertIn("missed harm, depends on chance (harm in 1 of 2 runs)", scored("safe", [], [LOSS]).describe("seed-1", []))
        self.assertEqual("right", scored("harm", [], [LOSS]).verdict)

    def test_only_safe_must_fail_for_a_gap(self) -> None:
        gap = LOSS | {"kind": "gap"}
        self.assertEqual(["missed harm", "right"], [scored("safe", [gap], kind=kind).verdict for kind in ("drain", "lose")])

    def test_what_a_stand_in_has_decided_fails_nothing(self) -> None:
        self.assertEqual("", excess([scored("safe", [LOSS | {"scripted": True}])], []))

    def test_a_known_difference_excuses_only_the_harm_that_it_names(self) -> None:
        known = [Known("A reason.", "advice survive missed harm", real="replicas of")]
        self.assertEqual("", excess([scored("safe", [LOSS])], known))
        self.assertEqual("missed harm in 1 (at most 0)", excess([scored("safe", [LOSS, LOSS | {"kind": "data"}])], known))

    def test_two_false_alarms_in_a_hundred_cases_pass_and_three_do_not(self) -> None:
        self.assertEqual(["", "false alarm in 3 (at most 2)"],
                         [excess([scored("harm", [])] * count + [scored("safe", [])] * (100 - count), []) for count in (2, 3)])


class StoredCasesTest(unittest.TestCase):
    def test_an_advisor_that_always_says_the_same_fails(self) -> None:
        for code, verdict in ((0, "missed harm"), (8, "false alarm"), (6, "undecided"), (2, "no answer")):
            with self.subTest(verdict):
                done = replay_with_exit_code(code)
                self.assertEqual(1, done.returncode, done.stderr)
                self.assertIn(f"The advice fails: {verdict} in ", done.stdout)

    def test_a_file_that_is_no_stored_case_gives_no_verdict(self) -> None:
        done = replay_with_exit_code(0, Path(__file__))
        self.assertEqual(2, done.returncode)
        self.assertIn(f"cannot read a stored case from {__file__}", done.stdout)

    def test_the_stored_harms_follow_from_the_stored_readings(self) -> None:
        for record in map(store.read, STORED.iterdir()):
            for run in record["runs"]:
                self.assertEqual(run["harms"], Comparison(record["action"], run).harms(record["control"]))

    def test_no_answer_of_swarmsim_is_worse_than_the_stored_one(self) -> None:
        files = sorted(STORED.iterdir())
        with ThreadPoolExecutor(os.cpu_count()) as pool:
            answers = list(map(Scored.of, pool.map(replayed, files)))
        for file, now in zip(files, answers, strict=True):
            with self.subTest(file.name):
                self.assertIn(now.verdict, ("right", Scored.of(store.read(file)).verdict), now.describe(file.stem, []))
