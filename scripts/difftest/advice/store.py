"""Stored cases. Each is one JSON file:

  format   names the family
  case     what builds it on a lab again
  action   the case's action, with the names that the objects had
  answer   `says` (safe, harm, undecided or nothing), the exit `code`, the `text` and the `harms`; absent if only recorded
  runs     for each run of the action on the lab, its `harms` and the readings that they follow from
  control  for Kubernetes, which pods could be replaced without the action, if that had to be tried
  saved    the cluster before the action, as documents for swarmsim import
"""
import json
from pathlib import Path

from ..engine import Failure
from .family import Family, Json
from .score import Scored


def write(family: Family, file: Path, record: Json) -> None:
    """Writes one object on each line. The file appears whole or not at all."""
    def text(value: object) -> str:
        return "[\n" + ",\n".join(map(text, value)) + "]" if isinstance(value, list) else json.dumps(value, separators=(",", ":"))

    partial = file.with_suffix(".partial")
    fields = {"format": family.format} | record
    partial.write_text("{" + ",\n".join(f'"{key}":{text(value)}' for key, value in fields.items()) + "}\n")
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


def read(family: Family, file: Path) -> Json:
    try:
        record = load(file)
        if record.get("format") != family.format or not record["runs"] or not record["saved"]:
            raise ValueError(f'it needs the format "{family.format}", a saved cluster and a run')
        Scored.of(family, {"answer": {"says": "safe", "code": 0, "text": ""}} | record).describe("")
        return record
    except (OSError, ValueError, LookupError, TypeError) as error:
        raise Failure(f"cannot read a stored case from {file}: {cause(error)}; name a file that --results has written") from error


def read_case(family: Family, file: Path) -> Json:
    """Reads a case, alone or from a stored one."""
    try:
        content = load(file)
        case = dict(content["case"] if "case" in content else content)
        family.require_valid(case)
        return case
    except (OSError, ValueError, LookupError, TypeError, Failure) as error:
        raise Failure(f"cannot read a case of the family advice from {file}: {cause(error)}") from error
