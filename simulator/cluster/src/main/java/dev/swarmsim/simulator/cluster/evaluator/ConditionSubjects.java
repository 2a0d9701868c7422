package dev.swarmsim.simulator.cluster.evaluator;

import dev.swarmsim.simulator.cluster.ClusterObserver;
import dev.swarmsim.simulator.cluster.SimCluster;
import dev.swarmsim.simulator.scenario.expression.Condition;
import dev.swarmsim.simulator.scenario.expression.Expression;
import dev.swarmsim.simulator.scenario.expression.Fact;
import dev.swarmsim.simulator.scenario.expression.Type;
import dev.swarmsim.simulator.scenario.expression.Vocabulary;
import dev.swarmsim.simulator.text.Prose;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Knows the workloads, ports and node states that some clusters have had. A condition about any
 * other holds or fails without examining anything.
 */
public final class ConditionSubjects implements ClusterObserver {
  private final Set<Integer> watchedPorts = new HashSet<>();
  private final Set<Integer> answeringPorts = new HashSet<>();
  private Predicate<String> existed = name -> false;
  private SimCluster cluster;

  /**
   * What a condition names in vain.
   *
   * @param name the workload or port, which a scenario may have tried to create; empty for a value
   *     that the orchestrator never has
   */
  public record Missing(Optional<String> name, String why) {}

  /** Returns the name under which {@link SimCluster#trackWorkloads} notes a published port. */
  public static String portName(long port) {
    return ":" + port;
  }

  @Override
  public void attached(SimCluster attached) {
    cluster = attached;
    existed = existed.or(attached.trackWorkloads());
  }

  /** Starts to watch the ports of a condition, since single containers can publish them too. */
  public void watch(Condition condition) {
    for (Fact fact : condition.facts()) {
      if (fact instanceof Fact.Answers answers && watchedPorts.add(answers.port())) {
        Condition open =
            new Vocabulary(List.of(), Optional.empty())
                .condition("answers(" + answers.port() + ") > 0")
                .orElseThrow();
        ConditionWatch.once(cluster, open, () -> answeringPorts.add(answers.port()));
      }
    }
  }

  public List<Missing> missingIn(Condition condition) {
    var missing = new ArrayList<Missing>();
    for (String name : condition.services()) {
      if (!existed.test(name)) {
        missing.add(
            new Missing(
                Optional.of(name),
                "there never was a %s \"%s\""
                    .formatted(cluster.orchestrator().words().workload(), name)));
      }
    }
    for (Fact fact : condition.facts()) {
      if (fact instanceof Fact.Answers answers && wasNeverPublished(answers.port())) {
        missing.add(
            new Missing(
                Optional.of(Integer.toString(answers.port())),
                "nothing ever published the port "
                    + answers.port()
                    + " (a step \"request\" can test that it is closed)"));
      }
    }
    List<String> states =
        cluster.facts().nodeStates().stream()
            .map(state -> state.name().toLowerCase(Locale.ROOT))
            .toList();
    for (Expression.Comparison comparison : condition.comparisons()) {
      for (Expression side : List.of(comparison.left(), comparison.right())) {
        if (side instanceof Expression.Constant state
            && state.type() == Type.STATE
            && !states.contains(state.constant().toString())) {
          missing.add(
              new Missing(
                  Optional.empty(),
                  "a node is never %s here; its states are %s"
                      .formatted(state.constant(), Prose.list(states))));
        }
      }
    }
    return missing;
  }

  /** Describes the first thing that is missing, with its condition. */
  public Optional<String> describeMissing(Condition condition) {
    return missingIn(condition).stream()
        .findFirst()
        .map(missing -> condition.text() + ": " + missing.why());
  }

  private boolean wasNeverPublished(int port) {
    return watchedPorts.contains(port)
        && !answeringPorts.contains(port)
        && !existed.test(portName(port));
  }
}
