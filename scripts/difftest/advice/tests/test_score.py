"""How answers are counted."""
import unittest
from dataclasses import replace

from ...compare import Listed
from ...kube.advice.main import FAMILY as KUBERNETES
from ...swarm_advice.main import FAMILY as SWARM
from ..advisor import claims
from ..family import COMMAND, Family, Json, harm
from ..score import Scored, excess


def real(kind: str, subject: str = "service db", **more: object) -> Json:
    return harm(kind, subject, "a reason") | more


def claim(kind: str, subject: str = "db", **more: object) -> Json:
    return {"kind": kind, "subjectKind": "service", "subject": subject, "text": "", "dependsOn": None, "inRuns": 10} | more


def scored(says: str, named: list[Json], *runs: list[Json], kind: str = "update", family: Family = SWARM) -> Scored:
    answer = {"says": says, "code": 0, "text": "", "harms": claims({"runCount": 10, "harms": named})}
    return Scored.of(family, {"action": {"kind": kind, "steps": ["crash w1"]}, "answer": answer, "runs": [{"harms": one} for one in runs]})


class ScoreTest(unittest.TestCase):
    def test_a_failing_answer_with_another_kind_or_subject_misses_the_harm(self) -> None:
        for named in ([], [claim("replicas")], [claim("data-lost", "web")], [claim("data-lost", subjectKind="node")]):
            self.assertEqual("missed harm", scored("harm", named, [real("data-lost")]).verdict)

    def test_a_named_harm_must_also_fail_the_command(self) -> None:
        self.assertEqual(["missed harm", "right"],
                         [scored(says, [claim("data-left")], [real("data-lost")]).verdict for says in ("safe", "harm")])

    def test_missing_replicas_cover_their_routes_but_not_the_reverse(self) -> None:
        self.assertEqual(["right", "missed harm"],
                         [scored("harm", [claim(kind)], [real("replicas"), real("route")]).verdict for kind in ("replicas", "route")])
        self.assertEqual("false alarm", scored("harm", [claim("replicas")], [real("route")]).verdict)

    def test_a_false_claim_beside_a_true_one_is_a_false_alarm(self) -> None:
        self.assertEqual("false alarm", scored("harm", [claim("route"), claim("data-lost")], [real("route")]).verdict)

    def test_a_claim_about_some_runs_is_refuted_only_by_a_lab_that_repeats(self) -> None:
        named = [claim("data-left", inRuns=4)]
        self.assertIn("right, unconfirmed", scored("harm", named, []).describe("seed-1"))
        self.assertEqual("false alarm", scored("harm", named, [], [], family=replace(SWARM, repeats=True)).verdict)

    def test_a_doubt_about_one_harm_does_not_excuse_another(self) -> None:
        named = [claim("data-lost", dependsOn="the directory")]
        self.assertEqual(["undecided", "undecided", "missed harm"],
                         [scored("undecided", named, run).verdict for run in ([], [real("data-lost")], [real("route")])])

    def test_an_optional_harm_may_be_named_or_not(self) -> None:
        for says, named in (("safe", []), ("harm", [claim("route")])):
            self.assertEqual("right", scored(says, named, [real("route", optional=True)]).verdict)

    def test_a_rejected_command_is_a_claim(self) -> None:
        self.assertEqual([("progress", COMMAND)], [(one["kind"], one["subject"]) for one in claims({"error": "in use"})])

    def test_harm_in_one_run_of_two_counts_and_is_said_to_be_chance(self) -> None:
        self.assertIn("missed harm, depends on chance (harm in 1 of 2 runs)", scored("safe", [], [], [real("route")]).describe("seed-1"))
        self.assertEqual("right", scored("harm", [claim("route")], [], [real("route")]).verdict)

    def test_only_safe_must_fail_for_a_gap(self) -> None:
        self.assertEqual(["missed harm", "right"], [scored("safe", [], [real("gap")], kind=kind).verdict for kind in ("drain", "lose")])

    def test_what_a_stand_in_has_decided_fails_nothing(self) -> None:
        self.assertEqual("", excess(SWARM, [scored("safe", [], [real("replicas", scripted=True)])]))

    def test_a_known_difference_excuses_only_the_harm_that_it_names(self) -> None:
        family = replace(SWARM, known=[Listed("A reason.", "advice plan missed harm", real="replicas of")])
        self.assertEqual(["", "missed harm in 1 (at most 0)"],
                         [excess(family, [scored("safe", [], [real("replicas"), *more], family=family)]) for more in ([], [real("data")])])

    def test_each_family_has_its_limit_of_false_alarms(self) -> None:
        cases = [scored("harm", [], [])] * 3 + [scored("safe", [], [])] * 97
        self.assertEqual(["", "false alarm in 3 (at most 2)"], [excess(family, cases) for family in (SWARM, KUBERNETES)])
