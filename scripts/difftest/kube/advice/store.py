"""Stored cases. Each is one JSON file:

  format   "swarmsim advice case 1"
  case     what builds it on a lab again
  action   the case's action, with the names that the objects had
  answer   `says` (safe, harm, undecided or nothing), and the exit `code` and `text` that this is read from
  runs     for each run of the action on the lab, its `harms` and the readings that they follow from
  control  which pods could be replaced without the action, if that had to be tried
  saved    the cluster before the action, as documents for swarmsim import
"""
import json
from pathlib import Path

from ...engine import Failure
from ..tables import Json
from .actions import KINDS
from .advisor import command
from .guard import require_contained
from .score import Scored

FORMAT = "swarmsim advice case 1"


def write(file: Path, record: Json) -> None:
    """Writes one object on each line. The file appears whole or not at all."""
    def text(value: object) -> str:
        return "[\n" + ",\n".join(map(text, value)) + "]" if isinstance(value, list) else json.dumps(value, separators=(",", ":"))

    partial = file.with_suffix(".partial")
    partial.write_text("{" + ",\n".join(f'"{key}":{text(value)}' for key, value in ({"format": FORMAT} | record).items()) + "}\n")
    partial.replace(file)


def load(file: Path) -> Json:
    content = json.loads(file.read_bytes())
    if not isinstance(content, dict):
        raise ValueError("it must hold one JSON object")
    return content


def cause(error: Exception) -> str:
    if isinstance(error, json.JSONDecodeError):
        return f"it is not valid JSON at line {error.lineno}, column {error.colno}"
    if isinstance(error, KeyError):
        return f"it lacks the field {error}"
    return str(error.strerror if isinstance(error, OSError) else error)


def read(file: Path) -> Json:
    try:
        record = load(file)
        if record.get("format") != FORMAT or not record["runs"] or not record["saved"]:
            raise ValueError(f'it needs the format "{FORMAT}", a saved cluster and a run')
        Scored.of(record).describe("", [])
        return record
    except (OSError, ValueError, LookupError, TypeError) as error:
        raise Failure(f"cannot read a stored case from {file}: {cause(error)}; name a file that --results has written") from error


def read_case(file: Path) -> Json:
    """Reads a case, alone or from a stored one."""
    try:
        content = load(file)
        case = dict(content["case"] if "case" in content else content)
        require_contained(case)
        action = case["action"]
        if action["kind"] not in KINDS or not action["steps"] or command(action) == "plan" and len(action["steps"]) > 1:
            raise ValueError(f"an action has one of the kinds {', '.join(KINDS)}, and steps; plan takes only one")
        return case
    except (OSError, ValueError, LookupError, TypeError, Failure) as error:
        raise Failure(f"cannot read a case of the family advice from {file}: {cause(error)}") from error
