"""Counts stored cases as right, missed harm, false alarm or undecided, and decides whether the advice passes."""
import collections
from dataclasses import dataclass

from ...compare import Difference
from ..known import Known
from ..tables import Json
from .advisor import command
from .harm import concerns_kubelet

# How many of 100 cases may have each verdict. The advice reports its worst run, and the lab's few runs can miss that one: so a few
# false alarms are not the advice's fault.
ALLOWED = {"right": 100, "missed harm": 0, "false alarm": 2, "undecided": 5, "no answer": 0}


def counted(action: Json, run: Json) -> list[Json]:
    """By the manual, only safe fails for a gap. The other commands fail for what lasts."""
    return [one for one in run["harms"] if one["kind"] != "gap" or command(action) == "safe"]


@dataclass
class Scored:
    """One answer beside the real outcome."""
    action: Json
    answer: Json
    runs: list[list[Json]]

    @staticmethod
    def of(record: Json) -> "Scored":
        return Scored(record["action"], record["answer"], [counted(record["action"], run) for run in record["runs"]])

    @property
    def harms(self) -> list[Json]:
        """Harm in any run counts, since it can happen."""
        return list({(one["kind"], one["subject"], one["scripted"]): one for run in self.runs for one in run}.values())

    @property
    def by_chance(self) -> bool:
        return any(self.runs) and not all(self.runs)

    @property
    def scripted(self) -> bool:
        if self.verdict == "no answer":  # That is wrong whatever a kubelet does.
            return False
        return all(one["scripted"] for one in self.harms) if self.harms else concerns_kubelet(self.action)

    @property
    def verdict(self) -> str:
        return {"safe": "missed harm" if self.harms else "right", "harm": "right" if self.harms else "false alarm",
                "undecided": "undecided", "nothing": "no answer"}[self.answer["says"]]

    @property
    def signature(self) -> tuple[str, ...]:
        """What shrinking keeps."""
        return (command(self.action), self.verdict, str(self.scripted), *sorted({one["kind"] for one in self.harms}))

    def real(self) -> list[str]:
        return [f"{one['kind']} of {one['subject']}: {one['why']}" for one in self.harms] or ["no harm"]

    def listed(self, known: list[Known]) -> bool:
        path = f"advice {command(self.action)} {self.verdict}"
        return all(any(one.covers(Difference(path, real, self.answer["text"])) for one in known) for real in self.real())

    def describe(self, label: str, known: list[Known]) -> str:
        notes = [self.verdict, *["listed"] * self.listed(known), *["decided by a stand-in"] * self.scripted,
                 *[f"depends on chance (harm in {sum(map(bool, self.runs))} of {len(self.runs)} runs)"] * self.by_chance]
        details = [f"{command(self.action)}, exit code {self.answer['code']}: {self.answer['text']}",
                   *("real: " + one for one in self.real())]
        return "\n    ".join([f"{label}, {', '.join(notes)}: {'; '.join(self.action['steps'])}", *details * (self.verdict != "right")])


def excess(cases: list[Scored], known: list[Known]) -> str:
    """Returns why the advice fails, or ""."""
    counts = collections.Counter(one.verdict for one in cases if not one.scripted and not one.listed(known))
    return ", ".join(f"{verdict} in {counts[verdict]} (at most {limit})" for verdict, percent in ALLOWED.items()
                     if counts[verdict] > (limit := percent * len(cases) // 100))


def summary(cases: list[Scored], known: list[Known]) -> str:
    real = [one for one in cases if not one.scripted]
    rows = {name: [one for one in real if command(one.action) == name] for name in ("plan", "safe", "survive", "check")}
    rows |= {"together": real, "stand-ins": [one for one in cases if one.scripted]}
    lines = [f"{'':10}" + "".join(f"{title:>13}" for title in ("cases", "with harm", *ALLOWED))]
    for name, row in rows.items():
        verdicts = [one.verdict for one in row]
        lines.append(f"{name:10}" + "".join(f"{count:13}" for count in (len(row), sum(bool(one.harms) for one in row),
                                                                        *map(verdicts.count, ALLOWED))))
    lines += ["The last row does not count: the lab's scripted kubelet, or a controller that it lacks, decided these outcomes.",
              f"Cases that ran more than once: {sum(len(one.runs) > 1 for one in cases)}. "
              f"Of these, harm depended on chance in {sum(one.by_chance for one in cases)}.",
              f"Answers that known.txt accepts: {sum(one.listed(known) for one in real)}."]
    for says in ("safe", "harm", "undecided"):
        why = excess([Scored(one.action, {"says": says, "text": ""}, one.runs) for one in cases], known)
        lines.append(f'Always saying "{says}" would ' + (f"fail: {why}." if why else "pass, so these cases prove little."))
    why = excess(cases, known)
    return "\n".join([*lines, f"The advice fails: {why}." if why else "The advice passes." if real else "No case counts."])
