"""Draws the next operation: first a kind by its weight, and then one that makes some sense in the real swarm's present state."""
import random
import re

from .model import MACHINES, Outcome

# The kinds after which an impatient operator may go on at once.
HASTY = ("join", "leave", "promote", "demote", "rm", "crash", "stop", "start", "wipe", "restart", "force-new-cluster", "rotate-key")
Kinds = list[tuple[float, list[str]]]


def managers_of(seed: int) -> int:
    return random.Random(f"managers {seed}").choice([1, 2, 3, 3, 3, 4, 5])


class Draw:
    def __init__(self, seed: int) -> None:
        self.dice = random.Random(seed)
        self.length = self.dice.randint(5, 8)
        # Keys, backups and addresses need several operations in a row, so each sequence favours one of them.
        self.theme = self.dice.choice(["members", "members", "keys", "backups", "addresses"])
        self.done: list[str] = []
        self.seen: Outcome = {}

    def where(self, pattern: str) -> list[str]:
        return [machine for machine in MACHINES if re.search(pattern, self.seen[machine])]

    def last(self, *starts: str) -> str:
        return next((operation for operation in reversed(self.done) if operation.startswith(starts)), "")

    def favoured(self, theme: str, weight: float) -> float:
        return weight * (15 if self.theme == theme else 1)

    def faults(self, harm: float) -> Kinds:
        up, managers = self.where("^(?!down)"), self.where("manager")
        spare = [machine for machine in self.where("^(?!inactive)") if [machine] != managers]
        apart = " ".join(sorted(self.dice.sample(MACHINES, self.dice.randint(1, 2))))
        return [
            (1.5 * harm, [f"wipe {machine}" for machine in spare]),
            (2.0 * harm, [f"crash {machine}" for machine in up + managers]),
            (1.0 * harm, [f"stop {machine}" for machine in up + managers]),
            (5.0 if "true" in self.last("autolock") else 1.0, [f"restart {machine}" for machine in up + managers * 2]),
            (3.0 if harm == 1 else 8.0, [f"start {machine}" for machine in self.where("down")]),
            (4.0, ["heal"]) if self.last("partition", "heal").startswith("partition") else (1.5 * harm, [f"partition {apart}"]),
            (self.favoured("addresses", 0.25 if self.last("readdress") else 0.8) * harm, [f"readdress {machine}" for machine in up]),
        ]

    def on_machines(self, harm: float, backups: set[str]) -> Kinds:
        managers, working = self.where("manager"), self.where("writes")
        old_key = [" --old"] * bool(self.last("rotate-key"))
        # Docker's guide restores while no other manager runs. A manager that returns with an older log may crash its daemon.
        restorable = [machine for machine in self.where("^(?!down)") if machine in backups and set(managers) <= {machine}]
        blocking = [machine for machine in managers if backups - {machine} and not self.last("restore")]
        return [
            (1.0 * harm, [f"leave {machine}" for machine in self.where("^(?!down|inactive)")]),
            (1.5 * harm, [f"leave {machine} --force" for machine in managers if [machine] != managers]),
            (3.0, [f"leave {machine} --force" for machine in self.where("pending|error|locked|no write") if working]),
            (0.6 if working else 6.0, [f"force-new-cluster {machine}" for machine in managers]),
            (10.0, [f"unlock {machine}{old}" for machine in self.where("locked") for old in ["", *old_key]]),
            (self.favoured("backups", 0.1 if backups else 2.0) * harm, [f"backup {machine}" for machine in managers]),
            (self.favoured("backups", 0.15) * harm, [f"move-state {machine}" for machine in managers]),
            (self.favoured("backups", 1.0), [f"{verb} {machine}" for machine in blocking if machine not in backups
                                             for verb in ("crash", "wipe")]),
            (self.favoured("backups", 0.3 if self.last("restore") else 2.0), [f"restore {machine}" for machine in restorable]),
        ]

    def through_a_manager(self, harm: float) -> Kinds:
        managers = self.where("writes") or self.where("manager")
        if not managers:
            return []
        on, outside = self.dice.choice(managers), self.where("inactive")
        rows = next((value.split(", ") for key, value in self.seen.items() if key.startswith("nodes") and on in key), [])
        locking = "true" in self.last("autolock")
        old = " --old" if self.last("rotate-token") and self.dice.random() < 0.4 else ""

        def nodes(pattern: str) -> list[str]:
            return [row.split()[0] for row in rows if re.search(pattern, row) and row[0] != "?"]

        return [
            (6.0 * harm, [f"join {machine} manager {on}{old}" for machine in outside]),
            (3.0 * harm, [f"join {machine} worker {on}{old}" for machine in outside]),
            (2.0, [f"promote {node} on {on}" for node in nodes("Ready$") * 3 + nodes("Down$")]),
            (1.5, [f"demote {node} on {on}" for node in nodes("Reachable")]),
            (3.0, [f"demote {node} on {on}" for node in nodes("Unreachable")]),
            (2.5, [f"rm {node} on {on}" for node in nodes("Down$") * 2 + nodes("Down")]),
            (0.4, [f"rm {node} on {on}" for node in nodes("Ready")]),
            (1.0, [f"rm {node} on {on} --force" for node in nodes("(Ready|Down)$") * 3 + nodes(".")]),
            (0.6 * harm if locking else self.favoured("keys", 1.0) * harm, [f"autolock {str(not locking).lower()} on {on}"]),
            (self.favoured("keys", 0.1 if self.last("rotate-key") else 0.5), [f"rotate-key on {on}"] * locking),
            (1.0 * harm, [f"rotate-token {role} on {on}" for role in ("manager", "worker") if outside]),
        ]

    def next(self, seen: Outcome, down: set[str], backups: set[str]) -> str:
        """After a hasty operation, `seen` has no states, and the operator goes by the earlier ones."""
        if len(seen) > 1:
            self.seen = dict(seen)
        for machine in MACHINES:
            if (machine in down) != (self.seen[machine] == "down"):
                self.seen[machine] = "down" if machine in down else "starting"
        harm = 1.0 if self.where("writes") else 0.2
        kinds = [kind for kind in self.faults(harm) + self.on_machines(harm, backups) + self.through_a_manager(harm) if kind[1]]
        operation = self.dice.choice(self.dice.choices([kind[1] for kind in kinds], [kind[0] for kind in kinds])[0])
        if operation.startswith(HASTY) and len(self.done) + 1 < self.length and self.dice.random() < 0.25:
            operation += f" +{self.dice.choice([1, 3, 5, 25])}"
        self.done.append(operation)
        return operation
