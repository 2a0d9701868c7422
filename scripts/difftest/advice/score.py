"""Counts stored cases as right, missed harm, false alarm or undecided, and decides whether the advice passes.

A *claim* is a harm that an answer names. An answer without the field `harms`, such as a fix, is scored by what it `says` alone.
"""
import collections
from dataclasses import dataclass, replace

from ..compare import Difference
from .advisor import command
from .family import COMMAND, Family, Json

VERDICTS = ("right", "missed harm", "false alarm", "undecided", "no answer")
LOST = ("data-lost", "data-left")
# For each real harm: the claims that name it, and further claims about its subject that are then no false alarm.
EQUIVALENT: dict[str, tuple[tuple[str, ...], tuple[str, ...]]] = {
    # Without a new container, the lab cannot see what would become of the data.
    "replicas": (("replicas",), ("route", "progress", "replacement", "gap", *LOST)),
    "growth": (("replicas", "progress"), ("replacement",)),
    "progress": (("progress", "replicas"), ("replacement",)),
    "replacement": (("replacement", "progress", "replicas"), ()),
    "route": (("route", "replicas"), ()),
    "gap": (("gap", "replicas"), ()),
    "route-gap": (("route-gap",), ()),
    "quorum-gap": (("quorum-gap", "quorum"), ()),
    "data": (("data-deleted",), ()),
    "data-lost": (LOST, ()),
    # The real program would fail on its lock, and its stand-in does not.
    "data-shared": (("data-shared",), ("progress",)),
}
# The claim `replicas` names the milder harms of its workload, but is itself only true with one of these.
SHORT = ("replicas", "growth")


def counted(action: Json, harms: list[Json]) -> list[Json]:
    """By the manual, only safe fails for a gap, only plan names that of a route, and none fails for data that is deleted on request."""
    return [one for one in harms if one["kind"] != "data-discarded"
            and (not one["kind"].endswith("gap") or command(action) == ("plan" if one["kind"] == "route-gap" else "safe"))]


def concerns(claim: Json, real: Json) -> bool:
    if real["subject"] == COMMAND:  # The lab does not see what a command waits for.
        return bool(claim["kind"] == "progress")
    return claim["subject"].lower() in map(str.lower, [real["subject"], *real.get("through", [])])


def names(claim: Json, real: Json) -> bool:
    kinds = EQUIVALENT[real["kind"]][0]
    # The deletion of its volume also says that a workload has lost its data.
    return concerns(claim, real) and (claim["kind"] in kinds or kinds == LOST and claim["kind"] == "data-deleted")


def justifies(real: Json, claim: Json) -> bool:
    naming, implied = EQUIVALENT[real["kind"]]
    if claim["kind"] == "replicas" and real["kind"] not in SHORT:
        return False
    return concerns(claim, real) and claim["kind"] in naming + implied


def line(real: Json) -> str:
    return f"{real['kind']} of {real['subject']}: {real['why']}"


@dataclass
class Scored:
    """One answer beside the real outcome."""
    family: Family
    action: Json
    answer: Json
    runs: list[list[Json]]

    @staticmethod
    def of(family: Family, record: Json) -> "Scored":
        action = record["action"]
        return Scored(family, action, record["answer"], [counted(action, family.harms(run)) for run in record["runs"]])

    @property
    def observed(self) -> list[Json]:
        """Harm in any run counts, since it can happen."""
        return list({(one["kind"], one["subject"], one["scripted"], "optional" in one): one for run in self.runs for one in run}.values())

    @property
    def harms(self) -> list[Json]:
        """Returns what the answer must name. Scripted harms are among them only if there are no others."""
        required = [one for one in self.observed if "optional" not in one]
        return [one for one in required if not one["scripted"]] or required

    @property
    def claims(self) -> list[Json]:
        return counted(self.action, self.answer.get("harms", []))

    @property
    def decided(self) -> list[Json]:
        return [one for one in self.claims if not one["dependsOn"]]

    def unnamed(self, claims: list[Json]) -> list[Json]:
        return [real for real in self.harms if "harms" in self.answer and not any(names(claim, real) for claim in claims)]

    @property
    def missed(self) -> list[Json]:
        if self.answer["says"] == "undecided" and self.decided == self.claims:  # Its doubt is about the whole outcome.
            return []
        if self.answer["says"] == "safe":  # A plan does not fail for the gap of a route, but must name it.
            return [real for real in self.harms if real["kind"] != "route-gap" or not any(names(claim, real) for claim in self.claims)]
        return self.unnamed(self.claims)

    @property
    def unconfirmed(self) -> list[Json]:
        return [claim for claim in self.decided if (self.answer["says"] == "harm" or claim["kind"] == "route-gap")
                and not any(justifies(real, claim) for real in self.observed)]

    @property
    def refuted(self) -> list[Json]:
        """A claim about only some runs is refuted only by repeated runs without any harm."""
        return [claim for claim in self.unconfirmed if claim["certain"] or self.family.repeats and not self.observed]

    @property
    def verdict(self) -> str:
        says = self.answer["says"]
        if says == "nothing":
            return "no answer"
        if self.missed:
            return "missed harm"
        if self.refuted or says == "harm" and not self.decided and not self.harms:
            return "false alarm"
        return "undecided" if says == "undecided" or self.unnamed(self.decided) else "right"

    @property
    def by_chance(self) -> bool:
        return any(self.runs) and not all(self.runs)

    @property
    def scripted(self) -> bool:
        if self.verdict == "no answer":  # That is wrong whatever a stand-in does.
            return False
        if self.harms:
            return all(one["scripted"] for one in self.harms)
        return self.family.scripted(self.action) and not any(one["kind"] in LOST for one in self.claims)

    @property
    def signature(self) -> tuple[str, ...]:
        """What shrinking keeps."""
        return (command(self.action), self.verdict, str(self.scripted), *sorted({one["kind"] for one in self.harms}))

    @property
    def listed(self) -> bool:
        path = f"advice {command(self.action)} {self.verdict}"
        return all(any(one.covers(Difference(path, real, self.answer["text"])) for one in self.family.known)
                   for real in list(map(line, self.harms)) or ["no harm"])

    def details(self) -> list[str]:
        lines = [f"edit: {edit}" for edit in self.action.get("edits", [])] + ["real: no harm"] * (not self.observed)
        for real in self.observed:
            notes = ", MISSED" * (real in self.missed) + ", optional" * ("optional" in real) + ", apart" * real["scripted"]
            lines.append(f"real{notes}: {line(real)}")
        lines.append(f"{command(self.action)}, exit code {self.answer['code']}: {self.answer['text']}")
        for claim in self.claims:
            notes = ", FALSE" * (claim in self.refuted) + ", in some runs" * (not claim["certain"])
            doubt = f" (depends on {claim['dependsOn']})" if claim["dependsOn"] else ""
            lines.append(f"named{notes}: {claim['kind']} of {claim['subject']}: {claim['text']}{doubt}")
        return lines

    def describe(self, label: str) -> str:
        notes = [self.verdict, *["listed"] * self.listed, *["counted apart"] * self.scripted,
                 *["unconfirmed"] * (self.unconfirmed != self.refuted),
                 *[f"depends on chance (harm in {sum(map(bool, self.runs))} of {len(self.runs)} runs)"] * self.by_chance]
        details = self.details() if self.verdict != "right" or self.unconfirmed else []
        return "\n    ".join([f"{label}, {', '.join(notes)}: {'; '.join(self.action['steps'])}", *details])


def excess(family: Family, cases: list[Scored]) -> str:
    """Returns why the advice fails, or ""."""
    allowed = {"missed harm": 0, "false alarm": family.false_alarms, "undecided": family.undecided, "no answer": 0}
    counts = collections.Counter(one.verdict for one in cases if not one.scripted and not one.listed)
    return ", ".join(f"{verdict} in {counts[verdict]} (at most {limit})" for verdict, percent in allowed.items()
                     if counts[verdict] > (limit := percent * len(cases) // 100))


def summary(family: Family, cases: list[Scored]) -> str:
    real = [one for one in cases if not one.scripted]
    rows = {name: row for name in ("plan", "safe", "survive", "check") if (row := [one for one in real if command(one.action) == name])}
    rows |= {"together": real, "apart": [one for one in cases if one.scripted]}
    lines = [f"{'':10}" + "".join(f"{title:>13}" for title in ("cases", "with harm", *VERDICTS))]
    for name, row in rows.items():
        verdicts = [one.verdict for one in row]
        lines.append(f"{name:10}" + "".join(f"{count:13}" for count in (len(row), sum(bool(one.harms) for one in row),
                                                                        *map(verdicts.count, VERDICTS))))
    kinds = collections.Counter(harm["kind"] for one in real for harm in one.harms)
    missed = collections.Counter(harm["kind"] for one in real for harm in one.missed)
    lines += ["The last row does not count: a stand-in of the lab, or something that the saved cluster does not show, decided these.",
              f"Missed harms: {', '.join(f'{kind} {missed[kind]} of {count}' for kind, count in sorted(kinds.items())) or 'none'}.",
              f"Unconfirmed answers, with a harm in some of their runs and none of the lab's: "
              f"{sum(one.unconfirmed != one.refuted for one in real)}."]
    if family.repeats:
        lines.append(f"Cases that ran more than once: {sum(len(one.runs) > 1 for one in cases)}. "
                     f"Of these, harm depended on chance in {sum(one.by_chance for one in cases)}.")
    if family.known:
        lines.append(f"Answers that known.txt accepts: {sum(one.listed for one in real)}.")
    for says in ("safe", "harm", "undecided"):
        why = excess(family, [replace(one, answer={"says": says, "text": ""}) for one in cases])
        lines.append(f'Always saying "{says}" would ' + (f"fail: {why}." if why else "pass, so these cases prove little."))
    why = excess(family, cases)
    return "\n".join([*lines, f"The advice fails: {why}." if why else "The advice passes." if real else "No case counts."])
