"""Describes the family to the shared runner."""
import argparse

from ...advice import main as advice
from ...advice.advisor import command
from ...advice.family import Family
from .. import known
from ..cluster import lab
from ..tables import Json
from . import harm, labs, trial
from .actions import KINDS, question
from .guard import require_contained


def require_valid(case: Json) -> None:
    require_contained(case)
    action = case["action"]
    if action["kind"] not in KINDS or not action["steps"] or command(action) == "plan" and len(action["steps"]) > 1:
        raise ValueError(f"an action has one of the kinds {', '.join(KINDS)}, and steps; plan takes only one")


# The advice reports its worst run, and the lab's few runs can miss that one: so a few false alarms are not the advice's fault.
FAMILY: Family = Family("swarmsim advice case 1", labs.PROGRAMS, false_alarms=2, undecided=5, repeats=True,
                        of_seed=lambda seed: trial.of_seed(FAMILY, seed), of_case=lambda case: trial.of_case(FAMILY, case),
                        require_valid=require_valid, question=question, harms=harm.for_score, scripted=harm.concerns_kubelet,
                        known=known.read())


def run(chosen: argparse.Namespace) -> int:
    if chosen.kubeconfig:
        lab(chosen.kubeconfig).require_fresh_lab()
        print(f"The lab of {chosen.kubeconfig} stays as it is: each case of this family starts its own.")
    return advice.run(FAMILY, chosen, chosen.shrink)
