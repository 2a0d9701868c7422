package dev.swarmsim.simulator.cluster;

import dev.swarmsim.simulator.cluster.quorum.Quorum;
import dev.swarmsim.simulator.cluster.reason.FactReason;
import dev.swarmsim.simulator.explain.Conclusion;
import dev.swarmsim.simulator.explain.ExplanationText;
import dev.swarmsim.simulator.explain.QuorumRepair;
import dev.swarmsim.simulator.machine.SimMachine;
import dev.swarmsim.simulator.machine.SimProcess;
import dev.swarmsim.simulator.scenario.ClusterWords;
import dev.swarmsim.simulator.scenario.expression.Facts;
import dev.swarmsim.simulator.text.Prose;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The output of {@code explain quorum}: the voters, whether writes commit, and the remedy. */
final class QuorumExplanation {
  /** The fewest voters that survive a failure. */
  private static final int TOLERANT_VOTERS = 3;

  /** Why a voter takes no part, and the fault that ends this. */
  private enum Absence {
    OFF("has no power", "restart"),
    STOPPED("has power, but its member does not run", "restart"),
    PAUSED("is paused", "resume"),
    LOCKED("is locked", "run docker swarm unlock on"),
    DETACHED(
        "claims to be in no swarm, but has its data, which an init or join there would erase",
        "run systemctl restart docker on"),
    CUT_OFF("runs, but is cut off", "heal"),
    EMPTY("has no data of this cluster, so a restart does not help", "");

    private final String state;
    private final String fault;

    Absence(String state, String fault) {
      this.state = state;
      this.fault = fault;
    }
  }

  private final SimCluster cluster;
  private final ClusterView view;
  private final ClusterWords words;
  private final QuorumRepair repair;
  private final Quorum quorum;

  /** The machines of the voters, each once. */
  private final List<String> machines;

  private final List<String> missing;
  private final List<String> moved;

  /** The machines that joined again, whose former members still vote. */
  private final List<String> rejoined;

  QuorumExplanation(SimCluster cluster, Quorum quorum) {
    this.cluster = cluster;
    this.view = cluster.view();
    this.words = cluster.orchestrator().words();
    this.repair = cluster.repair();
    this.quorum = quorum;
    this.machines = quorum.voters().stream().distinct().toList();
    this.missing = machines.stream().filter(one -> !quorum.reach().contains(one)).toList();
    this.moved =
        machines.size() == 1 ? List.of() : quorum.up().stream().filter(repair::hasMoved).toList();
    this.rejoined =
        machines.stream().filter(one -> Collections.frequency(quorum.voters(), one) > 1).toList();
  }

  void explain(ExplanationText text) {
    if (quorum.voters().isEmpty()) {
      text.title(words.sentence("no quorum: no machine has the data of a manager"));
      addRestore("if there was a " + words.cluster(), text);
      return;
    }
    text.title((quorum.isReached() ? "quorum: " : "no quorum: ") + count());
    machines.forEach(voter -> text.now(voter + " " + state(voter)));
    rejoined.forEach(
        one ->
            text.now(
                one + " has joined again, and its dead former member still counts as one more"));
    if (quorum.isReached()) {
      explainReached(text);
    } else {
      explainLost(text);
    }
  }

  /** Adds the way to this explanation to that of the elections, if none can be won. */
  void concludeElections(ExplanationText text) {
    if (!quorum.isReached() && !quorum.voters().isEmpty()) {
      text.conclude(
          new Conclusion(
              "no election can be won: " + count(),
              rule(),
              revival().map(faults -> faults + "; ").orElse("")
                  + "explain quorum has the repair for machines that are gone for good"));
    }
  }

  private String count() {
    int voters = quorum.voters().size();
    return "%d of %d %s reachable, %d needed"
        .formatted(
            quorum.reach().size(),
            voters,
            voters == 1 ? words.member() : words.members(),
            quorum.need());
  }

  private String rule() {
    return quorum.need() < quorum.majority()
        ? "the quorum rule accepts %d votes, which is not a majority".formatted(quorum.need())
        : "a quorum is more than half of all %s, lost ones included".formatted(words.members());
  }

  private String state(String voter) {
    if (moved.contains(voter)) {
      return "runs, but its peers call its old address";
    } else if (!missing.contains(voter) || (quorum.up().contains(voter) && hasOnlyMovedInReach())) {
      return voter.equals(quorum.leaderName())
          ? "is the leader"
          : quorum.stale().contains(voter) ? "is up, and still acts as leader" : "is up";
    }
    Absence absence = absence(voter);
    Optional<FactReason> cause =
        absence == Absence.STOPPED ? cluster.diagnosis().ofNode(voter) : Optional.empty();
    return absence.state + cause.map(reason -> ": " + reason.clause(words)).orElse("");
  }

  /** If no two voters are connected, the one that counts as reachable may be the one at fault. */
  private boolean hasOnlyMovedInReach() {
    return !moved.isEmpty() && moved.containsAll(quorum.reach());
  }

  private Absence absence(String voter) {
    if (quorum.up().contains(voter)) {
      return Absence.CUT_OFF;
    } else if (!view.names().contains(voter)
        || !view.holdsMember(voter)
        || view.liveMembers().contains(voter)
        || repair.hasLostData(voter)) {
      return Absence.EMPTY;
    }
    SimMachine machine = cluster.infrastructure().machine(voter);
    if (!machine.powered()) {
      return Absence.OFF;
    }
    if (machine.processes().stream().anyMatch(SimProcess::paused)) {
      return Absence.PAUSED;
    } else if (repair.isDetached(voter)) {
      return Absence.DETACHED;
    }
    return repair.isLocked(voter) ? Absence.LOCKED : Absence.STOPPED;
  }

  /** Returns the faults that bring the missing voters back; empty if none can return. */
  private Optional<String> revival() {
    var faults = new ArrayList<String>();
    for (String fault : List.of("restart", "resume", Absence.DETACHED.fault)) {
      List<String> nodes =
          missing.stream().filter(one -> absence(one).fault.equals(fault)).toList();
      if (!nodes.isEmpty()) {
        faults.add(fault + " " + String.join(" ", nodes));
      }
    }
    List<String> locked = missing.stream().filter(this::needsUnlock).toList();
    if (!locked.isEmpty()) {
      faults.add(Absence.LOCKED.fault + " " + Prose.list(locked));
    }
    if (!moved.isEmpty()) {
      faults.add("give %s the old address back (see explain nodes)".formatted(Prose.list(moved)));
    }
    if (!hasOnlyMovedInReach()
        && missing.stream().anyMatch(one -> quorum.up().contains(one) && !moved.contains(one))) {
      faults.add("heal the network");
    }
    return faults.isEmpty() ? Optional.empty() : Optional.of(String.join(", and ", faults));
  }

  private boolean needsUnlock(String voter) {
    return switch (absence(voter)) {
      case LOCKED, DETACHED -> true;
      case OFF, STOPPED -> repair.startsLocked(voter);
      case PAUSED -> repair.isLocked(voter);
      case CUT_OFF, EMPTY -> false;
    };
  }

  private void explainLost(ExplanationText text) {
    List<String> withData = machines.stream().filter(one -> !isEmpty(one)).toList();
    String lastResort =
        withData.isEmpty()
            ? "restore a backup"
            : withData.stream().anyMatch(one -> repair.insteadOfForce(one).isEmpty())
                ? "force a new cluster on one that has it"
                : "keep that data, and see below";
    String remedy =
        withData.size() >= quorum.need()
            ? "%s; with %d more, the quorum is back, and no committed write is lost"
                .formatted(revival().orElseThrow(), quorum.need() - quorum.reach().size())
            : "too few have their data for a quorum; " + lastResort;
    text.conclude(new Conclusion("no write commits, and no leader can be elected", rule(), remedy));
    if (quorum.up().size() >= quorum.need()) {
      // Beside members that still run, a forced cluster would be a second one.
      return;
    }
    Optional<String> survivor =
        quorum.up().stream()
            .filter(node -> view.names().contains(node) && view.member(node).isPresent())
            .max(Comparator.comparing(node -> view.member(node).orElseThrow().log().last()))
            .or(() -> lockedSurvivor(withData));
    if (survivor.isPresent()) {
      addForce(survivor.get(), text);
    } else {
      addRestore(withData.isEmpty() ? "without a survivor" : "if none can return", text);
    }
  }

  /** Returns a machine that has the data behind its unlock key, which a restore would erase. */
  private Optional<String> lockedSurvivor(List<String> withData) {
    return withData.stream()
        .filter(repair::startsLocked)
        .filter(one -> absence(one) != Absence.OFF || withData.size() < quorum.need())
        .findFirst();
  }

  private void addForce(String survivor, ExplanationText text) {
    if (quorum.voters().size() == 1) {
      return;
    }
    List<String> gone =
        missing.stream()
            .filter(one -> !quorum.up().contains(one) && !one.equals(survivor))
            .filter(one -> absence(one) != Absence.LOCKED)
            .toList();
    String condition =
        gone.isEmpty()
            ? "if no other member returns"
            : "if %s %s gone for good".formatted(Prose.list(gone), gone.size() == 1 ? "is" : "are");
    List<String> instead = repair.insteadOfForce(survivor);
    if (instead.isEmpty()) {
      repair.beforeForce().forEach(text::title);
      addCommands(
          "%s, force a new cluster on %s; it loses the writes that %2$s lacks:"
              .formatted(condition, survivor),
          repair.force(survivor),
          text);
    } else {
      text.title("even %s, do not force a new cluster on %s:".formatted(condition, survivor));
      instead.forEach(text::title);
    }
  }

  private boolean isEmpty(String voter) {
    return missing.contains(voter) && absence(voter) == Absence.EMPTY;
  }

  /** The first machine is a manager, and the workers know its address. */
  private void addRestore(String condition, ExplanationText text) {
    String machine =
        quorum.voters().stream()
            .filter(view.names()::contains)
            .findFirst()
            .orElse(view.names().getFirst());
    addCommands(
        "%s, restore a backup on %s; it loses the writes since then:".formatted(condition, machine),
        repair.restore(machine),
        text);
  }

  private void explainReached(ExplanationText text) {
    Optional<FactReason> obstacle = cluster.writeObstacle();
    int spare = quorum.reach().size() - quorum.need();
    if (quorum.rival().isPresent()) {
      text.conclude(
          new Conclusion(
              "%s and %s both lead, and each commits writes that the other never sees"
                  .formatted(quorum.leaderName(), quorum.rival().get().name()),
              quorum.rival().get().group() == quorum.group()
                  ? rule()
                  : "a forced or restored cluster does not stop the members of the old one",
              "copy the data of both sides, and switch off the side that you give up"));
    } else if (obstacle.isPresent()) {
      text.conclude(
          new Conclusion(
              "no write commits, because " + obstacle.get().clause(words),
              "a write needs a leader, the disks of a quorum, and a server that responds",
              obstacle.get().kind() == FactReason.Kind.NO_LEADER
                  ? "wait for the election"
                  : "repair that; the quorum is there, so do not force a new cluster"));
    } else {
      String margin =
          spare == 0
              ? "but one more failure ends the quorum"
              : "and %d more may fail".formatted(spare);
      String growth = quorum.voters().size() < TOLERANT_VOTERS ? "add voters" : "nothing";
      String whole =
          rejoined.isEmpty()
              ? growth
              : "demote and remove the former node of %s by its id, which docker node ls shows"
                  .formatted(Prose.list(rejoined));
      String remedy = revival().orElse(missing.isEmpty() ? whole : "replace the lost voters");
      text.conclude(new Conclusion("writes commit, " + margin, rule(), remedy));
      addReplacement(text);
    }
  }

  private void addReplacement(ExplanationText text) {
    List<String> gone = missing.stream().filter(one -> !quorum.up().contains(one)).toList();
    List<String> listed =
        view.names().stream()
            .filter(node -> gone.contains(node) || isRemoved(node))
            .filter(node -> cluster.facts().node(node) != Facts.NodeState.NONE)
            .toList();
    int target = Math.max(TOLERANT_VOTERS, quorum.voters().size());
    int added = target - quorum.voters().size() + gone.size();
    String goal =
        added == 0
            ? "to remove the nodes of former members"
            : gone.isEmpty()
                ? "to have %d voters".formatted(target)
                : "to replace %s, if gone for good".formatted(Prose.list(gone));
    List<String> commands = repair.replace(gone, listed, added);
    if (!commands.isEmpty()) {
      text.title("%s, run on %s:".formatted(goal, quorum.leaderName()));
      commands.forEach(text::detail);
    }
  }

  /** Returns whether a machine is off, and still has the member that a forced start has removed. */
  private boolean isRemoved(String node) {
    return view.holdsMember(node)
        && !quorum.voters().contains(node)
        && !cluster.infrastructure().machine(node).powered();
  }

  private static void addCommands(String heading, List<String> commands, ExplanationText text) {
    if (!commands.isEmpty()) {
      text.title(heading);
      commands.forEach(text::detail);
      text.title("then explain quorum again, for the way back to three voters");
    }
  }
}
