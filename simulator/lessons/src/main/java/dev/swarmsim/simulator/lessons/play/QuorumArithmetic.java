package dev.swarmsim.simulator.lessons.play;

import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.expression.Facts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Describes a swarm's partitions and quorum in sentences. */
final class QuorumArithmetic {
  private QuorumArithmetic() {}

  /** Returns the swarm's picture, without the machines that are off and were removed. */
  static Evidence.Picture picture(WorldStage stage) {
    Facts facts = stage.facts();
    var lines = new ArrayList<String>();
    partition(stage).ifPresent(lines::add);
    var searched = new ArrayList<>(lines);
    searched.addAll(firstWording(facts));
    lines.add(quorum(facts).replace("manager", stage.orchestrator().words().member()));
    if (facts.leaders() > 1) {
      lines.add(
          stage.orchestrator().words().sentence(facts.leaders() + " managers act as leader."));
    }
    searched.addAll(lines);
    return new Evidence.Picture(
        stage.nodes().stream()
            .filter(node ->
                node.up()
                    || facts.managers() == 0
                    || facts.node(node.name()) != Facts.NodeState.NONE)
            .toList(),
        lines,
        searched);
  }

  /** Groups the machines whose links to the same other machines are cut. */
  private static Optional<String> partition(WorldStage stage) {
    var blocked = new TreeMap<String, Set<String>>();
    stage
        .view()
        .machines()
        .cut()
        .forEach(link -> blocked.computeIfAbsent(link.from(), _ -> new TreeSet<>()).add(link.to()));
    var sides = new LinkedHashMap<Set<String>, String>();
    blocked.forEach((node, peers) -> sides.merge(peers, node, (left, right) -> left + " " + right));
    return sides.isEmpty()
        ? Optional.empty()
        : Optional.of("Cut links: " + String.join("  //  ", sides.values()));
  }

  private static String quorum(Facts facts) {
    int managers = facts.managers();
    if (managers == 0) {
      return "No manager is up.";
    }
    int needed = facts.quorum(managers);
    int connected = facts.managersReachable();
    return "%d of %d managers %s needed; %d %s %s."
        .formatted(
            needed,
            managers,
            needed == 1 ? "is" : "are",
            connected,
            connected == 1 ? "is" : "are",
            connected < facts.managersUp() ? "connected" : "up");
  }

  /** Returns the sentences that older lesson files test with {@code shows}. */
  private static List<String> firstWording(Facts facts) {
    int managers = facts.managers();
    if (managers == 0) {
      return List.of("No manager is up: nothing can be listed or changed.");
    }
    int quorum = facts.quorum(managers);
    int connected = facts.managersReachable();
    String rule =
        quorum > managers / 2
            ? "majority " + managers + "/2 rounded down, + 1"
            : "quorum (" + managers + " + 1)/2 rounded down";
    return List.of(
        Prose.count(managers, "manager")
            + ": "
            + rule
            + " = "
            + quorum
            + ". Up and connected: "
            + connected
            + ".",
        connected < quorum
            ? connected + " < " + quorum + ": no leader can be elected, nothing can be committed."
            : connected
                + " >= "
                + quorum
                + ": there is a quorum, and "
                + (connected == quorum ? "no further manager" : (connected - quorum) + " more")
                + " may fail.");
  }
}
