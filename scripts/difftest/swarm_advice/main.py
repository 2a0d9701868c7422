"""Describes the family to the shared runner, and reads its options."""
import argparse
import shlex
import signal
import sys

from ..advice import main as advice
from ..advice.family import Family, Json
from ..engine import Failure
from . import cases, lab, trial


def question(action: Json) -> list[str]:
    words = shlex.split(action["steps"][0])
    if action["kind"] in ("drain", "reboot"):
        return [words[-1], "--to", action["kind"]]
    return words[3:] if action["kind"] == "deploy" else ["--", *words[1:]]


FAMILY = Family("swarmsim swarm advice case 1", lab.PROGRAMS, false_alarms=3, undecided=8, repeats=False, of_seed=trial.of_seed,
                of_case=trial.of_case, require_valid=cases.require_valid, question=question, harms=lambda run: run["harms"])


def terminate(number: int, frame: object) -> None:
    """Removes the labs as after Ctrl-C. timeout sends its signal twice, and the second must not interrupt that."""
    signal.signal(number, signal.SIG_IGN)
    raise KeyboardInterrupt


def main(description: str | None) -> int:
    parser = argparse.ArgumentParser(description=description, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--family", choices=["advice"], required=True)
    parser.add_argument("--parallel", type=int, default=4, metavar="N", help="labs at the same time (default: %(default)s)")
    advice.add_options(parser)
    parser.add_argument("--record", action="store_true", help="store the outcomes without asking or scoring; a fix still needs check")
    chosen = parser.parse_args()
    advice.check_options(parser, chosen, "record")
    signal.signal(signal.SIGTERM, terminate)
    try:
        return advice.record_all(FAMILY, chosen) if chosen.record else advice.run(FAMILY, chosen)
    except (Failure, OSError, KeyboardInterrupt) as error:
        print(f"differential: {str(error) or 'interrupted'}", file=sys.stderr)
        return 2
