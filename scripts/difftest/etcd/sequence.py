"""Draws operations from a seed and the real cluster's state, runs them there, and records what follows."""
import random
import threading
from collections.abc import Callable

from .model import WAIT, Operation, Sequence, State, Step, initial_cluster, is_command, peer_url
from .real import Cluster


def planes_of(seed: int) -> int:
    return 1 if seed % 3 == 0 else 3


class Recorder:
    """Each operation is a method that runs steps and returns its title. It returns an empty title if the state does not allow it."""

    def __init__(self, seed: int, cluster: Cluster) -> None:
        self.random, self.cluster, self.planes = random.Random(seed), cluster, planes_of(seed)
        self.steps: list[Step] = []
        self.errors: list[str] = []
        self.states: dict[str, State] = {}
        self.snapshots: list[str] = []
        self.directories = 1
        # The first voter of each cluster in this list is made its leader.
        self.preferred = list(cluster.names)
        # The machines that have served from their current data. A cluster that is forced from an empty log gets etcd's default URL.
        self.has_log: set[str] = set()

    def record(self, stopped: threading.Event) -> Sequence:
        weights: dict[Callable[[], str], int] = {
            self.add: 14, self.join: 16, self.promote: 20, self.remove: 7, self.kill: 6, self.start: 12, self.wipe: 3, self.force: 3,
            self.save: 6, self.restore_one: 9, self.restore_all: 5, self.move_leader: 2}
        self.bootstrap()
        operations = [self.observe("bootstrap")]
        count = self.random.randint(8, 10)
        while len(operations) <= count:
            if title := self.random.choices(list(weights), list(weights.values()))[0]():
                operations.append(self.observe(title))
            if stopped.is_set():
                raise InterruptedError
        return Sequence(planes=self.planes, operations=operations)

    def bootstrap(self) -> None:
        """Forms the cluster in kubeadm's order, which decides its ID. The scenario starts with this cluster, so no step is recorded."""
        names = self.cluster.names[:self.planes]
        self.cluster.start("cp1", f"--initial-cluster={initial_cluster(names[:1])}")
        for count, name in enumerate(names[1:], 2):
            self.cluster.await_serving()
            if error := self.cluster.etcdctl("cp1", f"member add {name} --peer-urls={peer_url(name)}"):
                raise OSError(f"cannot form the real cluster: {error}")
            self.cluster.run(WAIT)
            self.cluster.start(name, f"--initial-cluster-state=existing --initial-cluster={initial_cluster(names[:count])}")

    def do(self, *steps: Step) -> None:
        for step in steps:
            error = self.cluster.run(step)
            self.steps.append(step)
            if is_command(step):
                self.errors.append(error)

    def observe(self, title: str) -> Operation:
        self.do(WAIT)
        self.cluster.await_serving()
        if exits := self.cluster.exits():
            self.do(*({"restart": name} for name in exits), WAIT)
            self.cluster.await_serving()
        self.states = self.cluster.states()
        self.has_log |= {name for name, state in self.states.items() if state["serves"]}
        exits |= {f"{name}, again": reason for name, reason in self.cluster.exits().items()}
        operation = Operation(title=title, steps=self.steps, errors=self.errors, states=self.states, exits=exits, transfers=self.transfer())
        self.steps, self.errors = [], []
        return operation

    def transfer(self) -> list[Step]:
        """Makes the preferred voter of each cluster its leader. The leader decides, for example, whether a wiped member panics."""
        steps = []
        for name in self.writable():
            target = self.leader_of(name)
            if target != name:
                steps.append({"on": name, "etcdctl": f"move-leader {target}"})
                if self.cluster.leads(name):
                    self.cluster.run(steps[-1])
        return steps

    def writable(self) -> list[str]:
        return [name for name in self.preferred if self.states[name]["writes"]]

    def leader_of(self, machine: str) -> str:
        return next(name for name in self.writable() if self.states[name] == self.states[machine])

    def listed(self, machine: str, word: str = "") -> list[str]:
        """Returns the members in this machine's list, or only those that are described by `word`."""
        return [line.split()[0] for line in self.states[machine]["members"] if not word or word in line.split()]

    def pick(self, likely: list[str], others: list[str] | None = None) -> str:
        """Takes one of `others` in one case of five. Returns an empty text if there is nothing to choose from."""
        names = others if others is not None and self.random.random() < 0.2 else likely
        return self.random.choice(names) if names else ""

    def endpoint(self) -> str:
        return self.pick(self.writable(), [name for name in self.states if self.listed(name)])

    def configured(self) -> list[str]:
        return sorted(self.cluster.flags)

    def new_directory(self, *names: str) -> str:
        self.has_log -= set(names)
        self.directories += 1
        return f"/var/lib/etcd-{self.directories}"

    def stop(self, *names: str) -> None:
        """Kills and waits, so that no start races with an election."""
        if running := [name for name in names if name in self.cluster.running()]:
            self.do(*({"kill": name, "process": "etcd"} for name in running), WAIT)

    def start_as_member(self, name: str, members: list[str]) -> None:
        self.stop(name)
        self.do({"on": name, "etcd": f"--data-dir={self.new_directory(name)} --initial-cluster-state=existing "
                                     f"--initial-cluster={initial_cluster(sorted({*members, name}))}"})

    def races(self, name: str) -> bool:
        """Alone with a new log, cp1 has its old IDs. If the others have no leader, its own election races with theirs."""
        others = set(self.cluster.running()) - {name}
        voters = [set(self.listed(other, "voter")) for other in others]
        return name == "cp1" and bool(others) and not any(2 * len(group & others) > len(group) for group in voters)

    def add(self) -> str:
        on = self.endpoint()
        name = on and self.pick([name for name in self.states if name not in self.listed(on)], self.cluster.names)
        if not name:
            return ""
        learner, starts = self.random.random() < 0.4, self.random.random() < 0.65
        self.do({"on": on, "etcdctl": f"member add {name} --peer-urls={peer_url(name)}" + " --learner" * learner})
        if starts and not self.errors[-1]:
            self.do(WAIT)
            self.start_as_member(name, self.listed(on))
        return f"add {name} on {on}" + " as a learner" * learner + " and start it" * (starts and not self.errors[-1])

    def join(self) -> str:
        on = self.pick([name for name in self.states if self.listed(name, "unstarted")])
        if not on:
            return ""
        name = self.pick(self.listed(on, "unstarted"), [name for name in self.states if name != on])
        self.start_as_member(name, self.listed(on))
        return f"join {name} to the members of {on}"

    def promote(self) -> str:
        if not (on := self.endpoint()):
            return ""
        # A stopped member counts as ready while it has 90 % of the log, and the two sides' logs differ in length.
        learners = [name for name in self.listed(on, "learner") if self.states[name]["serves"] or name in self.listed(on, "unstarted")]
        if not learners:
            return ""
        if name := self.pick(learners, [name for name in self.listed(on) if self.states[name]["writes"]]):
            self.do({"on": on, "etcdctl": f"member promote {name}"})
        return name and f"promote {name} on {on}"

    def remove(self) -> str:
        if not (on := self.endpoint()):
            return ""
        # The response of a member that removes itself races with its exit. The only voter is asked, since it rejects the request.
        if name := self.pick([name for name in self.listed(on) if name != on], self.listed(on)):
            if name == on and len(self.listed(on, "voter")) > 1:
                return ""
            self.do({"on": on, "etcdctl": f"member remove {name}"})
        return name and f"remove {name} on {on}"

    def kill(self) -> str:
        if name := self.pick(self.cluster.running()):
            self.do({"kill": name, "process": "etcd"})
        return name and f"kill {name}"

    def start(self) -> str:
        if name := self.pick([name for name in self.configured() if name not in self.cluster.processes]):
            self.do({"restart": name})
        return name and f"start {name}"

    def wipe(self) -> str:
        if self.races(name := self.pick(self.configured())):
            return ""
        self.stop(name)
        self.do({"on": name, "etcd": f"--data-dir={self.new_directory(name)}"})
        return f"wipe {name}"

    def force(self) -> str:
        if not (name := self.pick(sorted(self.has_log))):
            return ""
        alone = self.random.random() < 0.6
        self.stop(*self.configured() if alone else [name])
        self.do({"on": name, "etcd": "--force-new-cluster"}, WAIT)
        # The forced entries count as committed on disk only after the next election.
        self.cluster.await_serving()
        self.do({"on": name, "etcd": "--force-new-cluster=false"})
        return f"force {name}" + " after killing all" * alone

    def save(self) -> str:
        if len(self.snapshots) == 2:
            return ""
        if on := self.endpoint():
            file = f"s{len(self.snapshots) + 1}.db"
            self.do({"on": on, "etcdctl": f"snapshot save {file}"})
            self.snapshots += [file] * (not self.errors[-1])
        return on and f"save on {on}"

    def restore_one(self) -> str:
        return self.restore([self.pick(self.configured())])

    def restore_all(self) -> str:
        return self.restore(self.configured())

    def restore(self, names: list[str]) -> str:
        if not self.snapshots:
            return ""
        file, directory = self.pick(self.snapshots), self.new_directory(*names)
        token = self.random.choice(["etcd-cluster", f"t{self.directories}"])
        if len(names) == 1 and self.races(names[0]):
            token = f"t{self.directories}"
        self.stop(*names)
        for name in names:
            self.do({"on": name, "etcdutl": f"snapshot restore {file} --data-dir {directory} --name {name} --initial-cluster-token {token} "
                                            f"--initial-cluster {initial_cluster(names)} --initial-advertise-peer-urls {peer_url(name)}"})
        self.do(*({"on": name, "etcd": f"--data-dir={directory}"} for name in names))
        return f"restore {' '.join(names)} with the token {token}"

    def move_leader(self) -> str:
        if not (on := self.pick(self.writable())):
            return ""
        on = self.leader_of(on)
        if name := self.pick([name for name in self.listed(on) if name != on]):
            self.do({"on": on, "etcdctl": f"move-leader {name}"})
            if not self.errors[-1]:
                self.preferred.sort(key=lambda other: other != name)
        return name and f"move the leader from {on} to {name}"
