package dev.swarmsim.simulator.runner.shrink;

import dev.swarmsim.simulator.run.reason.FailureReason;
import dev.swarmsim.simulator.scenario.NodePlan;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;

/**
 * Shrink pass that removes machines: all workers, pairs of managers, and single nodes. A smaller
 * cluster changes the random choices, so each is also tried with a few other seeds.
 */
final class FewerNodes implements Pass {
  private final int seeds;

  /**
   * @param seeds the number of extra seeds to try for each smaller cluster
   */
  FewerNodes(int seeds) {
    this.seeds = seeds;
  }

  @Override
  public String name() {
    return "fewer nodes";
  }

  @Override
  public void improve(CandidateTester tester) {
    if (tester.best().cluster().imported().isPresent()) {
      // The result must be a failure of the swarm as it is.
      return;
    }
    while (!tester.timedOut()) {
      if (tester.improve(smaller(tester.best(), fewestManagers(tester))).isEmpty()) {
        return;
      }
    }
  }

  /** The loss of the only manager does not show why a quorum is lost. */
  private static int fewestManagers(CandidateTester tester) {
    boolean several = tester.best().cluster().managers().count() > 1;
    return several
            && tester.reproduction().ran().reason().filter(FailureReason::isAboutQuorum).isPresent()
        ? 2
        : 1;
  }

  private List<ScenarioSpec> smaller(ScenarioSpec from, int fewestManagers) {
    var candidates = new ArrayList<ScenarioSpec>();
    for (Set<String> gone : removals(from, fewestManagers)) {
      ScenarioSpec less = NodeRemoval.without(from, gone);
      candidates.add(less);
      LongStream.rangeClosed(1, seeds)
          .filter(seed -> seed != from.seed())
          .forEach(seed -> candidates.add(less.but().seed(seed).build()));
    }
    return candidates;
  }

  private static List<Set<String>> removals(ScenarioSpec from, int fewestManagers) {
    List<String> managers = named(from, NodePlan.Part.MANAGER);
    List<String> workers = named(from, NodePlan.Part.WORKER);
    List<String> spares = named(from, NodePlan.Part.SPARE);
    var removals = new ArrayList<Set<String>>();
    for (List<String> part : List.of(workers, spares)) {
      if (part.size() > 1) {
        removals.add(new TreeSet<>(part));
        removals.add(new TreeSet<>(part.subList((part.size() + 1) / 2, part.size())));
      }
      for (String node : part.reversed()) {
        removals.add(new TreeSet<>(List.of(node)));
      }
    }
    // Try pairs first, so that an odd number of managers stays odd.
    for (int i = managers.size() - 1; i > 0 && managers.size() > fewestManagers + 1; i--) {
      for (int j = i - 1; j >= 0; j--) {
        removals.add(new TreeSet<>(List.of(managers.get(i), managers.get(j))));
      }
    }
    if (managers.size() > fewestManagers) {
      managers.reversed().forEach(node -> removals.add(new TreeSet<>(List.of(node))));
    }
    return removals;
  }

  private static List<String> named(ScenarioSpec scenario, NodePlan.Part part) {
    return scenario.cluster().nodes().stream()
        .filter(node -> node.part() == part)
        .map(NodePlan::name)
        .toList();
  }
}
