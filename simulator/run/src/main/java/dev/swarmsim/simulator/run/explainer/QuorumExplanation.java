package dev.swarmsim.simulator.run.explainer;

import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.run.explain.Conclusion;
import dev.swarmsim.simulator.run.explain.ExplanationText;
import dev.swarmsim.simulator.run.quorum.Quorum;
import dev.swarmsim.simulator.run.quorum.QuorumMember;
import dev.swarmsim.simulator.run.reason.FactReason;
import dev.swarmsim.simulator.run.repair.DataCopy;
import dev.swarmsim.simulator.run.repair.Inventory;
import dev.swarmsim.simulator.run.repair.RepairGuide;
import dev.swarmsim.simulator.run.repair.RepairPlan;
import dev.swarmsim.simulator.run.repair.RepairStep;
import dev.swarmsim.simulator.run.repair.RepairWay;
import dev.swarmsim.simulator.scenario.ClusterWords;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The output of {@code explain quorum}: the voters, whether writes commit, and the next steps. */
final class QuorumExplanation {
  /** The most steps that a conclusion names. */
  private static final int MAX_GOALS = 3;

  private static final String TWO_CLUSTERS =
      "a forced, restored or new cluster does not stop the members of the old one";

  private final SimCluster cluster;
  private final ClusterWords words;
  private final RepairPlanner planner;
  private final Inventory inventory;
  private final RepairPlan plan;

  /** The group that the log and the drawing show. */
  private final Quorum shown;

  /** The group that the advice is about. */
  private final Quorum group;

  QuorumExplanation(SimCluster cluster, Quorum shown, RepairPlanner planner) {
    this.cluster = cluster;
    this.words = cluster.orchestrator().words();
    this.planner = planner;
    this.inventory = planner.inventory();
    this.plan = planner.plan();
    this.shown = shown;
    this.group = plan.kept().orElse(shown);
  }

  void explain(ExplanationText text) {
    if (group.votes().isEmpty()) {
      text.title(words.sentence("no quorum: no machine has the data of a manager"));
    } else {
      Quorum counted = shown.isReached() && !group.isReached() ? shown : group;
      text.title((counted.isReached() ? "quorum: " : "no quorum: ") + count(counted));
      describeMachines(text);
      text.conclude(conclusion());
    }
    addSteps(text);
  }

  /**
   * Adds a conclusion to {@code explain elections} that refers to {@code explain quorum}, if no
   * election can be won.
   */
  void concludeElections(ExplanationText text) {
    if (!shown.isReached() && !shown.votes().isEmpty()) {
      text.conclude(
          new Conclusion(
              "no election can be won: " + count(shown),
              rule(),
              goals().map(goals -> goals + "; ").orElse("") + "explain quorum has the commands"));
    }
  }

  private String count(Quorum counted) {
    int voters = counted.votes().size();
    return "%d of %d %s reachable, %d needed"
        .formatted(
            counted.reach().size(),
            voters,
            voters == 1 ? words.member() : words.members(),
            counted.need());
  }

  private String rule() {
    return group.need() < group.majority()
        ? "the quorum rule accepts %d votes, which is not a majority".formatted(group.need())
        : "a quorum is more than half of all %s, lost ones included".formatted(words.members());
  }

  // ---- The machines

  private void describeMachines(ExplanationText text) {
    for (QuorumMember.Voter voter : group.votes()) {
      states(voter).forEach(state -> text.now(voter.machine() + " " + state));
    }
    for (String name : cluster.view().names()) {
      if (!group.voters().contains(name)) {
        otherCluster(name).ifPresent(state -> text.now(name + " " + state));
        if (group.isReached()) {
          planner.absencesOfNode(name, group).forEach(one -> text.now(name + " " + one.state()));
        }
      }
    }
  }

  private String withoutData(String name) {
    if (Collections.frequency(group.voters(), name) > 1) {
      return "has joined again, and its dead former member still counts as one more";
    } else if (group.up().contains(name)) {
      return inventory.inUse(name).isPresent() ? "is up" : "runs, but has no data directory";
    }
    boolean hasCopy =
        inventory.copies().stream()
            .anyMatch(
                copy -> copy.machine().equals(name) && copy.version().group() == group.group());
    return otherCluster(name)
        .map(other -> other + ", but still counts as a voter of this one")
        .or(() -> errorOf(name).map(error -> "cannot use its data: " + error))
        .orElse(
            (hasCopy
                    ? "has only data with which its member cannot continue"
                    : "has no data of this cluster")
                + ", so a restart does not help");
  }

  private Optional<String> errorOf(String name) {
    return cluster.view().names().contains(name) && cluster.view().holdsMember(name)
        ? cluster
            .diagnosis()
            .ofNode(name)
            .filter(reason -> reason.kind() != FactReason.Kind.NODE_CUT_OFF)
            .map(reason -> reason.clause(words))
        : Optional.empty();
  }

  private List<String> states(QuorumMember.Voter voter) {
    String name = voter.machine();
    Optional<DataCopy> data = inventory.dataOf(group, voter);
    if (data.isEmpty()) {
      return List.of(withoutData(name));
    }
    var states = new ArrayList<String>();
    if (name.equals(group.leaderName())) {
      states.add("is the leader");
    }
    planner.absences(data.get(), group).forEach(absence -> states.add(absence.state()));
    states.removeIf(String::isEmpty);
    if (states.isEmpty()) {
      states.add(group.stale().contains(name) ? "is up, and still acts as leader" : "is up");
    }
    return List.copyOf(states);
  }

  /** Describes a machine whose member belongs to another Raft group; empty for any other. */
  private Optional<String> otherCluster(String name) {
    Optional<Long> other =
        inventory
            .inUse(name)
            .map(copy -> copy.version().group())
            .filter(number -> number != group.group());
    if (other.isEmpty()) {
      return Optional.empty();
    } else if (inventory.committing().stream().anyMatch(one -> one.group() == other.get())) {
      return Optional.of("belongs to another cluster, which has a quorum");
    }
    return Optional.of(
        cluster.infrastructure().machine(name).powered()
            ? "has the data of another cluster"
            : "is off, with the data of another cluster");
  }

  // ---- The conclusion

  private Optional<String> goals() {
    List<String> goals = merged(plan.first().steps()).stream().map(RepairStep::goal).toList();
    if (goals.size() > MAX_GOALS) {
      return Optional.of("follow the steps below");
    }
    return goals.isEmpty() ? Optional.empty() : Optional.of(String.join(", and ", goals));
  }

  private Conclusion conclusion() {
    boolean isKept = plan.kept().isPresent();
    if (shown.isReached() && isKept && !group.isReached() && shareData(shown, group)) {
      return new Conclusion(
          "there are two clusters: the one on %s takes writes, but the other has more of them"
              .formatted(Prose.list(shown.reach())),
          TWO_CLUSTERS,
          "keep the cluster of %s: %s"
              .formatted(
                  Prose.list(
                      inventory.dataOfVoters(group).stream().map(DataCopy::machine).toList()),
                  goals().orElse(withoutCommand())));
    } else if (shown.isReached() && !(isKept && group.isReached())) {
      return new Conclusion(
          "the cluster on %s has begun empty, and lacks the earlier objects"
              .formatted(Prose.list(shown.reach())),
          "a member that starts without its data begins another cluster",
          (planner.isAccident(shown) ? "" : "nothing, if you have meant that; otherwise ")
              + goals().orElse("see below"));
    } else if (!group.isReached()) {
      return new Conclusion(
          "no write commits, and no leader can be elected",
          rule(),
          isKept
              ? revival()
              : "too few have their data for a quorum; " + goals().orElse("see below"));
    } else if (group.rival().isPresent()) {
      boolean isOneGroup = group.rival().get().group() == group.group();
      return new Conclusion(
          "%s%s and %s both lead, and each commits writes that the other never sees"
              .formatted(
                  isOneGroup ? "" : "there are two clusters: ",
                  group.leaderName(),
                  group.rival().get().name()),
          isOneGroup ? rule() : TWO_CLUSTERS,
          isOneGroup
              ? "copy the data of both sides, and switch off the side that you give up"
              : "keep the cluster of %s: %s"
                  .formatted(group.leaderName(), goals().orElse(withoutCommand())));
    }
    return cluster
        .writeObstacle()
        .or(() ->
            group.leader().isEmpty()
                ? Optional.of(FactReason.Kind.NO_LEADER.of())
                : Optional.empty())
        .map(this::despiteQuorum)
        .orElseGet(this::ofWorkingGroup);
  }

  private boolean shareData(Quorum one, Quorum other) {
    return inventory.journal().root(one.group()) == inventory.journal().root(other.group());
  }

  private Conclusion despiteQuorum(FactReason obstacle) {
    return new Conclusion(
        "no write commits, because " + obstacle.clause(words),
        "a write needs a leader, the disks of a quorum, and a server that responds",
        obstacle.kind() == FactReason.Kind.NO_LEADER
            ? goals().orElse("wait for the election")
            : goals()
                    .orElse(
                        obstacle.kind() == FactReason.Kind.NO_API_SERVER
                            ? "wait if one is starting, or repair that"
                            : "repair that by hand")
                + "; the quorum is there, so do not force a new cluster");
  }

  private Conclusion ofWorkingGroup() {
    int spare = group.reach().size() - group.need();
    String margin =
        spare == 0
            ? "but one more failure ends the quorum"
            : "and %d more may fail".formatted(spare);
    String whole =
        group.votes().size() < RepairGuide.TOLERANT_VOTERS
            ? "add machines, since only three voters survive a failure"
            : "nothing";
    return new Conclusion(
        "writes commit, " + margin,
        rule(),
        goals()
            .orElse(
                group.reach().size() < group.votes().size() || curable() < group.votes().size()
                    ? withoutCommand()
                    : whole));
  }

  /** Counts the voters that take part, or will after the steps. */
  private long curable() {
    return inventory.dataOfVoters(group).stream()
        .filter(data ->
            planner.absences(data, group).stream().allMatch(one -> one.remedy().isPresent()))
        .count();
  }

  private String revival() {
    long passing =
        group.reach().stream()
            .filter(name ->
                inventory.dataOfVoters(group).stream()
                    .noneMatch(data -> data.machine().equals(name)))
            .count();
    if (curable() + passing < group.need()) {
      return goals().map(goals -> goals + "; then ").orElse("") + withoutCommand();
    }
    return "%s; with %s, the quorum is back, and the cluster has all its writes"
        .formatted(
            goals().orElse(withoutCommand()),
            Prose.count(group.need() - group.reach().size(), "more voter"));
  }

  /**
   * Returns the advice if no command is known. It suggests giving up a machine only if another one
   * has the data too.
   */
  private String withoutCommand() {
    return "wait if a machine is starting, or repair by hand what is named above"
        + (curable() > 0
            ? "; if that is impossible, switch that machine off, and treat it as gone"
            : "");
  }

  // ---- The steps

  /** Adds the steps to another explanation, unless they only add voters to a healthy cluster. */
  void addRepair(ExplanationText text) {
    if (!group.isReached()
        || plan.first().steps().stream().anyMatch(step -> step.kind() != RepairStep.Kind.GROWTH)) {
      addSteps(text);
    }
  }

  private void addSteps(ExplanationText text) {
    add(plan.first(), text);
    if (!plan.ifGone().steps().isEmpty() || !newNotes().isEmpty()) {
      text.title(
          "if %s %s gone for good:"
              .formatted(String.join(", ", plan.gone()), plan.gone().size() == 1 ? "is" : "are"));
      add(new RepairWay(newNotes(), plan.ifGone().steps()), text);
    }
    if (!plan.first().steps().isEmpty() || !plan.ifGone().steps().isEmpty()) {
      text.title("then wait a minute, and explain quorum again");
    }
  }

  private List<String> newNotes() {
    return plan.ifGone().notes().stream()
        .filter(note -> !plan.first().notes().contains(note))
        .toList();
  }

  private static void add(RepairWay way, ExplanationText text) {
    way.notes().forEach(note -> text.title("      note: " + note));
    for (RepairStep step : merged(way.steps())) {
      text.title(
          step.kind() == RepairStep.Kind.START
              ? "to %s, type:".formatted(step.goal())
              : "to %s, type on %s:".formatted(step.goal(), step.machine()));
      step.lines().forEach(text::detail);
    }
  }

  /** Merges consecutive steps that start machines into one step. */
  private static List<RepairStep> merged(List<RepairStep> steps) {
    var all = new ArrayList<RepairStep>();
    var starts = new ArrayList<RepairStep>();
    for (RepairStep step : steps) {
      if (step.kind() != RepairStep.Kind.START) {
        starts.clear();
        all.add(step);
        continue;
      } else if (!starts.isEmpty()) {
        all.removeLast();
      }
      starts.add(step);
      all.add(
          new RepairStep(
              RepairStep.Kind.START,
              "start " + Prose.list(starts.stream().map(RepairStep::machine).toList()),
              step.machine(),
              starts.stream().flatMap(one -> one.lines().stream()).toList()));
    }
    return all;
  }
}
