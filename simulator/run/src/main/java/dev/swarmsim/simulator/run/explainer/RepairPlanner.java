package dev.swarmsim.simulator.run.explainer;

import dev.swarmsim.simulator.base.text.NaturalOrder;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.run.quorum.Quorum;
import dev.swarmsim.simulator.run.reason.FactReason;
import dev.swarmsim.simulator.run.repair.Absence;
import dev.swarmsim.simulator.run.repair.DataCopy;
import dev.swarmsim.simulator.run.repair.DataVersion;
import dev.swarmsim.simulator.run.repair.Inventory;
import dev.swarmsim.simulator.run.repair.RepairGuide;
import dev.swarmsim.simulator.run.repair.RepairPlan;
import dev.swarmsim.simulator.run.repair.RepairStep;
import dev.swarmsim.simulator.run.repair.RepairWay;
import dev.swarmsim.simulator.run.repair.WriteJournal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Chooses the next steps from any state to one cluster that takes writes. Its rules, in order:
 *
 * <ol>
 *   <li>Keep a group that commits, or whose voters can be brought back with their data. Of several,
 *       {@link DataChoice} takes the one that lacks the fewest writes.
 *   <li>Otherwise force or restore a cluster, from the copy that lacks the fewest writes.
 * </ol>
 *
 * <p>Data that the kept group lacks is copied before anything else. A machine that is off may never
 * start again, so the plan has a second way that works without the machines that are off.
 */
final class RepairPlanner {
  private final SimCluster cluster;
  private final RepairGuide guide;
  private final Inventory inventory;
  private final MachineAbsences machines;
  private final DataChoice choice;
  private final DataAtRisk risk;

  RepairPlanner(SimCluster cluster, RepairGuide guide) {
    this.cluster = cluster;
    this.guide = guide;
    this.inventory = guide.inventory();
    this.machines = new MachineAbsences(cluster.infrastructure(), guide.ports());
    this.choice =
        new DataChoice(
            cluster, guide, inventory, (copy, gone) -> !revive(copy, gone).steps().isEmpty());
    this.risk = new DataAtRisk(cluster.infrastructure(), guide, inventory);
  }

  boolean isAccident(Quorum group) {
    return guide.isAccident(group.group());
  }

  Inventory inventory() {
    return inventory;
  }

  RepairPlan plan() {
    Optional<Quorum> kept = choice.kept(Set.of());
    RepairWay first = way(Set.of());
    if (first.steps().stream().anyMatch(step -> isOn(step.machine()))
        && !first.has(RepairStep.Kind.START)) {
      return withReplacements(kept, first);
    }
    // Another cluster is given up only once the machines of the better one have started.
    boolean isTrial =
        kept.filter(group -> !group.isReached())
            .filter(group -> choice.isAnyWorking() || !guide.beforeContact(group).isEmpty())
            .isPresent();
    // The fallback without the gone machines may need other machines that are off. Suggest starting
    // these too.
    var gone = new TreeSet<String>(NaturalOrder.INSTANCE);
    RepairWay ifGone = first;
    RepairWay starts = RepairWay.NONE;
    while (ifGone.has(RepairStep.Kind.START)) {
      List<RepairStep> more =
          ifGone.steps().stream().filter(step -> step.kind() == RepairStep.Kind.START).toList();
      starts =
          starts.then(
              RepairWay.of(more.stream().map(step -> guarded(step, kept, isTrial)).toList()));
      more.forEach(step -> gone.add(step.machine()));
      ifGone = way(gone);
    }
    if (gone.isEmpty()) {
      return withReplacements(kept, first);
    }
    if (isTrial && choice.isAnyWorking()) {
      String rest = ifGone.steps().isEmpty() ? ", and nothing is left to do" : "";
      ifGone = RepairWay.note("the cluster that takes writes now is kept" + rest).then(ifGone);
    }
    // The right last resort depends on the data of the machines that are yet to start, so it is
    // left to the next advice.
    first = isTrial || first.has(RepairStep.Kind.LAST_RESORT) ? starts : first.then(starts);
    boolean onlyStarts = first.steps().stream().noneMatch(step -> isOn(step.machine()));
    return onlyStarts
        ? new RepairPlan(kept, first, List.copyOf(gone), ifGone)
        : new RepairPlan(kept, first, List.of(), RepairWay.NONE);
  }

  /** Isolates a machine before its start if it could harm the kept group, or be harmed. */
  private RepairStep guarded(RepairStep start, Optional<Quorum> kept, boolean isTrial) {
    String name = start.machine();
    if (kept.isEmpty() || start.lines().size() > 1) {
      return start;
    }
    Quorum group = kept.get();
    boolean hasData =
        inventory.dataOfVoters(group).stream().anyMatch(data -> data.machine().equals(name));
    if (guide.wouldRemove(name, group)) {
      return startUnplugged(name, "remove the other members");
    } else if (hasData && isTrial) {
      return startUnplugged(name, "be removed by the other cluster");
    }
    return !hasData && group.voters().contains(name) && guide.votesWithoutData()
        ? startUnplugged(name, "vote without its data")
        : start;
  }

  private static RepairStep startUnplugged(String machine, String danger) {
    List<String> lines =
        List.of(
            "isolate %s  # unplugs it, or it would %s".formatted(machine, danger),
            "restart " + machine);
    return new RepairStep(RepairStep.Kind.START, "start " + machine, machine, lines);
  }

  /** Offers new machines in place of former members, once nothing else is left to do. */
  private RepairPlan withReplacements(Optional<Quorum> kept, RepairWay first) {
    List<String> gone =
        kept.filter(group -> group.isReached() && first.steps().isEmpty())
            .map(guide::replaceable)
            .orElse(List.of());
    return new RepairPlan(
        kept, first, gone, gone.isEmpty() ? RepairWay.NONE : way(Set.copyOf(gone)));
  }

  private boolean isOn(String machine) {
    return cluster.infrastructure().machine(machine).powered();
  }

  private RepairWay way(Set<String> gone) {
    Optional<Quorum> kept = choice.kept(gone);
    if (kept.isEmpty()) {
      return lastResort(gone);
    }
    Quorum group = kept.get();
    DataVersion version = DataVersion.latest(group.group());
    var urgent = new ArrayList<RepairStep>();
    var absences = new ArrayList<Absence>();
    for (DataCopy data : choice.voters(group, gone)) {
      List<Absence> own = absences(data, group);
      absences.addAll(own);
      if (group.votes().size() > 1 && guide.startsWithWrongData(data)) {
        urgent.addAll(apart(data.machine(), remedies(own)));
      }
    }
    List<RepairStep> rest =
        remedies(absences).stream()
            .filter(step -> step.kind() != RepairStep.Kind.START || !starts(urgent, step.machine()))
            .toList();
    List<RepairStep> givenUp = guide.beforeContact(group);
    RepairWay way =
        risk.loss("the cluster lacks", version, gone)
            .then(risk.saves(version))
            .then(RepairWay.of(givenUp))
            .then(RepairWay.of(urgent))
            .then(RepairWay.of(rest));
    if (!group.isReached() || !absences.isEmpty()) {
      return way;
    } else if (group.leader().isEmpty()) {
      return way.then(RepairWay.of(List.of(waitOn(group, "wait for the election"))));
    }
    // A restart or an unlock can undo what the managers know of a node, so members change later.
    RepairWay mild = RepairWay.of(guide.unblock(group)).then(ofNodes(group, givenUp));
    if (cluster.writeObstacle().filter(RepairPlanner::isOfLinks).isPresent()) {
      mild = mild.then(RepairWay.of(List.of(machines.heal())));
    }
    if (!mild.steps().isEmpty() || !cluster.facts().writable()) {
      return way.then(mild);
    }
    // A new machine has the cut links of the one that it replaces.
    boolean isCut = gone.stream().anyMatch(name -> machines.isCutOff(name, group.reach()));
    return way.then(RepairWay.of(isCut ? List.of(machines.heal()) : List.of()))
        .then(guide.rebuild(group, gone));
  }

  /**
   * Isolates a machine from its peers until its steps are done. A member that starts without its
   * log could help to elect a leader that lacks committed writes.
   */
  private List<RepairStep> apart(String machine, List<RepairStep> remedies) {
    if (isOn(machine)) {
      return remedies;
    }
    var steps = new ArrayList<>(remedies);
    steps.set(0, startUnplugged(machine, "join with the wrong data"));
    steps.add(RepairStep.mild("connect %s again", machine, "heal all"));
    return steps;
  }

  private static boolean starts(List<RepairStep> steps, String machine) {
    return steps.stream()
        .anyMatch(step -> step.kind() == RepairStep.Kind.START && step.machine().equals(machine));
  }

  private static RepairStep waitOn(Quorum group, String goal) {
    return RepairStep.mild(goal, group.reach().getFirst(), "sleep 30");
  }

  private static boolean isOfLinks(FactReason obstacle) {
    return obstacle.kind() == FactReason.Kind.LINKS_SLOW;
  }

  // ---- Mild steps

  /** Returns why a voter that still has its data does not take part in its group. */
  List<Absence> absences(DataCopy data, Quorum group) {
    String name = data.machine();
    var found = new ArrayList<>(machines.ofMachine(name));
    boolean takesPart = group.reach().contains(name);
    if (takesPart && group.isReached() && cluster.facts().writable()) {
      // The quorum commits despite a fault without a remedy, such as a stalled disk, so that fault
      // must not delay the repair.
      found.removeIf(absence -> absence.remedy().isEmpty());
    }
    found.addAll(guide.absences(data, group.isReached()));
    List<String> peers =
        Stream.concat(
                choice.voters(group, Set.of()).stream().map(DataCopy::machine),
                group.reach().stream())
            .distinct()
            .toList();
    boolean isAtFault = !takesPart || (group.isReached() && group.reach().containsAll(peers));
    if (isOn(name)
        && isAtFault
        && machines.isCutOff(name, peers.stream().filter(this::isOn).toList())) {
      found.add(new Absence("is cut off", machines.heal()));
    }
    if (found.isEmpty() && !takesPart && !isWaitingForPeers(name, group)) {
      found.add(
          new Absence(group.up().contains(name) ? "runs, but reaches no quorum" : "is starting"));
    }
    return found;
  }

  /** A running voter that reaches no other may be the healthy one. */
  private static boolean isWaitingForPeers(String name, Quorum group) {
    return !group.isReached() && group.up().contains(name);
  }

  /** Returns why a machine without a vote does not follow a working group. */
  List<Absence> absencesOfNode(String name, Quorum group) {
    if (!isOn(name)
        || inventory.dataOfVoters(group).stream().anyMatch(one -> one.machine().equals(name))) {
      return List.of();
    }
    var found = new ArrayList<>(machines.ofMachine(name));
    found.addAll(guide.absencesOfNode(name, group));
    if (machines.isCutOff(name, group.reach())) {
      found.add(new Absence("is cut off", machines.heal()));
    }
    return List.copyOf(found);
  }

  /**
   * Returns the remedies for the machines without a vote. A machine that an earlier step resets
   * runs again after that step, so it needs only its network healed.
   */
  private RepairWay ofNodes(Quorum group, List<RepairStep> givenUp) {
    var absences = new ArrayList<Absence>();
    for (String name : cluster.view().names()) {
      boolean isDone = givenUp.stream().anyMatch(step -> step.machine().equals(name));
      absencesOfNode(name, group).stream()
          .filter(one -> !isDone || one.remedy().equals(Optional.of(machines.heal())))
          .forEach(absences::add);
    }
    return RepairWay.of(remedies(absences));
  }

  /** Returns the remedies, starts first, since the other steps are typed on those machines. */
  private static List<RepairStep> remedies(List<Absence> absences) {
    return absences.stream()
        .flatMap(absence -> absence.remedy().stream())
        .distinct()
        .sorted(Comparator.comparing(RepairStep::kind))
        .toList();
  }

  // ---- The last resort

  private RepairWay revive(DataCopy copy, Set<String> gone) {
    return guide.revive(
        copy,
        gone,
        data -> {
          var found = new ArrayList<>(machines.ofMachine(data.machine()));
          found.addAll(guide.absences(data, false));
          return remedies(found);
        });
  }

  private RepairWay lastResort(Set<String> gone) {
    RepairWay refusals = RepairWay.NONE;
    WriteJournal journal = inventory.journal();
    List<Long> impostors =
        inventory.groups().stream()
            .filter(group -> !isAccident(group) && choice.isImpostor(group, gone))
            .map(group -> journal.root(group.group()))
            .toList();
    for (DataCopy copy : choice.sources(gone).toList()) {
      if (impostors.contains(journal.root(copy.version().group()))) {
        continue;
      }
      RepairWay way = revive(copy, gone);
      if (way.steps().isEmpty()) {
        refusals = refusals.then(way);
      } else if (copy.kind() != DataCopy.Kind.NAMED && !isOn(copy.machine())) {
        return RepairWay.of(List.of(RepairStep.start(copy.machine()))).then(way);
      } else {
        return refusals
            .then(risk.cost(copy, gone))
            .then(access(copy, way))
            .then(risk.saves(copy.version()))
            .then(way);
      }
    }
    String former =
        inventory.groups().stream()
            .flatMap(group -> group.voters().stream())
            .filter(cluster.view().names()::contains)
            .findFirst()
            .orElse(cluster.view().names().getFirst());
    RepairWay blind = guide.withoutCopy(former);
    if (!blind.steps().isEmpty() || inventory.groups().isEmpty()) {
      return blind;
    }
    return RepairWay.note(
            choice.sources(gone).findAny().isEmpty()
                ? "no way is known: no machine that is left has usable data, and no backup has any"
                : "no way is known that the simulation can follow; erase none of these: "
                    + Prose.list(choice.sources(gone).map(DataCopy::describe).toList()))
        .then(refusals)
        .then(blind);
  }

  /** Returns the steps that resume and reconnect machines, so that the copy can be transferred. */
  private RepairWay access(DataCopy copy, RepairWay way) {
    var steps = new ArrayList<RepairStep>();
    for (RepairStep step : way.steps()) {
      machines.ofPause(step.machine()).flatMap(Absence::remedy).ifPresent(steps::add);
      if (!copy.machine().isEmpty() && machines.isCutOff(step.machine(), List.of(copy.machine()))) {
        steps.add(machines.heal());
      }
    }
    return RepairWay.of(steps);
  }
}
