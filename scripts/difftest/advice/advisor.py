"""Asks swarmsim as a user would, and reads its answer from the exit code and the JSON field `harms`."""
import functools
import json
import os
import re
import subprocess
from collections.abc import Callable
from pathlib import Path

from ..engine import Failure
from ..swarm import ROOT
from .family import COMMAND, PROCESSORS, Json, pause, write_files

SAYS = {0: "safe", 7: "safe", 6: "undecided", 8: "harm", 9: "harm"}
COMMANDS = {"drain": "safe", "remove": "safe", "reboot": "safe", "lose": "survive", "fix": "check"}
TIMEOUT_SECONDS = 600


def command(action: Json) -> str:
    return COMMANDS.get(action["kind"], "plan")


def swarmsim(*words: str) -> tuple[int, str]:
    """Returns the exit code, and the output or else the error."""
    program = os.environ.get("SWARMSIM") or str(ROOT / "swarmsim")
    with PROCESSORS:
        pause(0)
        try:
            done = subprocess.run([program, *words], stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=TIMEOUT_SECONDS,
                                  start_new_session=True)
        except subprocess.TimeoutExpired:
            return -1, f"no answer within {TIMEOUT_SECONDS} s"
        except OSError as error:
            raise Failure(f"cannot run {program}: {error.strerror}; correct or unset SWARMSIM") from error
    return done.returncode, done.stdout if done.returncode in SAYS else done.stderr


def kind(harm: Json) -> str:
    """A service with a namespace is one of Kubernetes, and so a route."""
    return "route-gap" if (harm["kind"], harm["subjectKind"]) == ("gap", "service") and "/" in harm["subject"] else str(harm["kind"])


def claims(report: Json) -> list[Json]:
    """Returns the harms that a report names. One is `certain` if every run had it."""
    runs = report.get("runCount", 1)
    found = [{"kind": kind(one), "subject": f"{one['subjectKind']} {one['subject']}", "text": one["text"],
              "dependsOn": one["dependsOn"], "certain": (one.get("inRuns") or runs) >= runs}
             for part in (report, *report.get("operations", []), *report.get("failures", [])) for one in part.get("harms", [])]
    if report.get("error"):
        found.append({"kind": "progress", "subject": COMMAND, "text": report["error"], "dependsOn": None, "certain": True})
    return found


class Advisor:
    """swarmsim with one imported cluster."""

    def __init__(self, directory: Path, saved: list[Json]) -> None:
        self.directory, self.saved = directory, saved
        self.cluster = str(directory / ("case.swarm" if "Swarm" in saved[0] else "case.cluster"))  # A swarm begins with docker info.
        self.imported = functools.cache(self.import_saved)
        self.check = functools.cache(lambda: self.ask("check", self.cluster))

    def import_saved(self) -> tuple[int, str]:
        source = Path(self.cluster).with_name("saved.json")
        source.write_text("".join(json.dumps(document) + "\n" for document in self.saved))
        Path(self.cluster).unlink(missing_ok=True)
        return swarmsim("import", str(source), "-o", self.cluster)

    def ask(self, name: str, *words: str) -> tuple[int, Json]:
        code, output = self.imported() if self.imported()[0] else swarmsim(name, "--format", "json", *words)
        try:
            return code, json.loads(output)
        except ValueError:
            return code, {"verdict": output.strip()[:500]}

    def fixes(self) -> list[Json]:
        """Returns the fixes that check says have worked, and that can be typed now and as they are."""
        return [{"finding": one["id"], "steps": fix["commands"]} for one in self.check()[1].get("findings", [])
                if (fix := one["fix"]) and fix["tried"] and not fix["recovery"]
                and not any(re.search("[A-Z]{3,}-[A-Z]{3,}", line) for line in fix["commands"])]

    def same_fix(self, action: Json) -> Json:
        """Returns the action with today's fix for its finding, which depends on where the replicas are."""
        if not (fix := next((one for one in self.fixes() if one["finding"] == action["finding"]), None)):
            raise Failure(f"check offers no fix for {action['finding']} this time")
        return action | fix

    def answer(self, action: Json, question: Callable[[Json], list[str]]) -> Json:
        name, files = command(action), action.get("files", {})
        if name == "check":
            return self.answer_to_fix(action)
        write_files(self.directory, files)
        words = [str(self.directory / word) if word in files else word for word in question(action)]
        code, report = self.ask(name, *["--on"] * (name == "plan"), self.cluster, *words)
        text = " ".join([report.get("verdict", ""), *(found for one in report.get("operations", []) for found in one["findings"])])
        return {"says": SAYS.get(code, "nothing"), "code": code, "text": text, "harms": claims(report)}

    def answer_to_fix(self, action: Json) -> Json:
        code, report = self.check()
        if any(fix["steps"] == action["steps"] for fix in self.fixes()):
            return {"says": "safe", "code": code, "text": f"offered for {action['finding']}"}
        if SAYS.get(code) in ("safe", "harm"):
            return {"says": "harm", "code": code, "text": "this fix is no longer offered"}
        return {"says": SAYS.get(code, "nothing"), "code": code, "text": report.get("verdict", "")}
