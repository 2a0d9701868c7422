"""What the stored cases say about swarmsim and about advisors that do not think."""
import os
import subprocess
import sys
import tempfile
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from ....advice import store
from ....advice.main import replayed
from ....advice.score import Scored
from ...cluster import SCRIPTS
from ..harm import Comparison
from ..main import FAMILY

STORED = Path(__file__).with_name("stored")


def replay_with_exit_code(code: int, path: Path = STORED) -> "subprocess.CompletedProcess[str]":
    with tempfile.TemporaryDirectory() as directory:
        advisor = Path(directory, "advisor")
        advisor.write_text(f'#!/bin/sh\ncase $1 in import | --version) ;; *) echo "{{}}"; exit {code} ;; esac\n')
        advisor.chmod(0o700)
        return subprocess.run([sys.executable, "-B", SCRIPTS.parent / "kubernetes-differential", "--family", "advice", "--replay", path],
                              env=os.environ | {"SWARMSIM": str(advisor)}, capture_output=True, text=True)


class StoredCasesTest(unittest.TestCase):
    def test_an_advisor_that_always_says_the_same_fails(self) -> None:
        for code, verdict in ((0, "missed harm"), (8, "false alarm"), (6, "undecided"), (2, "no answer")):
            with self.subTest(verdict):
                done = replay_with_exit_code(code)
                self.assertEqual(1, done.returncode, done.stderr)
                self.assertRegex(done.stdout, f"The advice fails: .*{verdict} in ")

    def test_a_file_that_is_no_stored_case_gives_no_verdict(self) -> None:
        done = replay_with_exit_code(0, Path(__file__))
        self.assertEqual(2, done.returncode)
        self.assertIn(f"cannot read a stored case from {__file__}", done.stdout)

    def test_the_stored_harms_follow_from_the_stored_readings(self) -> None:
        for record in (store.read(FAMILY, file) for file in STORED.iterdir()):
            for run in record["runs"]:
                self.assertEqual(run["harms"], Comparison(record["action"], run).harms(record["control"]))

    def test_no_answer_of_swarmsim_is_worse_than_the_stored_one(self) -> None:
        files = sorted(STORED.iterdir())
        with ThreadPoolExecutor(os.cpu_count()) as pool:
            answers = list(pool.map(lambda file: Scored.of(FAMILY, replayed(FAMILY, file)), files))
        for file, now in zip(files, answers, strict=True):
            with self.subTest(file.name):
                record = store.read(FAMILY, file)
                then = Scored.of(FAMILY, record).verdict if "answer" in record else "right"
                self.assertIn(now.verdict, ("right", then), now.describe(file.stem))
