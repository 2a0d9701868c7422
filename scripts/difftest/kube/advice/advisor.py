"""Asks swarmsim as a user would, and reads its answer as a pipeline would: from the exit code."""
import functools
import json
import os
import re
import shlex
import subprocess
from pathlib import Path

from ...engine import Failure
from ..cluster import SCRIPTS
from ..tables import Json
from .guard import parse
from .labs import PROCESSORS, pause

SAYS = {0: "safe", 7: "safe", 6: "undecided", 8: "harm", 9: "harm"}
COMMANDS = {"drain": "safe", "remove": "safe", "lose": "survive", "fix": "check"}
TIMEOUT_SECONDS = 600


def command(action: Json) -> str:
    return COMMANDS.get(action["kind"], "plan")


def swarmsim(*words: str) -> tuple[int, str]:
    """Returns the exit code, and the output or else the error."""
    program = os.environ.get("SWARMSIM") or str(SCRIPTS.parents[1] / "swarmsim")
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


class Advisor:
    """swarmsim with one imported cluster."""

    def __init__(self, directory: Path, saved: list[Json]) -> None:
        self.saved, self.cluster = saved, str(directory / "case.cluster")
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

    def answer(self, action: Json) -> Json:
        name, names = command(action), [parse(step).names[0] for step in action["steps"]]
        if name == "check":
            code, report = self.check()
        elif name == "safe":
            code, report = self.ask(name, self.cluster, names[0], "--to", action["kind"])
        elif name == "survive":
            code, report = self.ask(name, self.cluster, "--only", f"zone={action['zone']}" if "zone" in action else ",".join(names))
        else:
            code, report = self.ask(name, "--on", self.cluster, "--", *shlex.split(action["steps"][0]))
        says = SAYS.get(code, "nothing")
        text = " ".join([report.get("verdict", ""), *(found for one in report.get("operations", []) for found in one["findings"])])
        if name == "check" and says in ("safe", "harm"):
            offered = any(fix["steps"] == action["steps"] for fix in self.fixes())
            says, text = ("safe", f"offered for {action['finding']}") if offered else ("harm", "this fix is no longer offered")
        return {"says": says, "code": code, "text": text}
