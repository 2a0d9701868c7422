package dev.swarmsim.simulator.run.evaluator;

import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.run.explain.Quantities;
import dev.swarmsim.simulator.scenario.expression.Condition;
import dev.swarmsim.simulator.scenario.expression.Expression;
import dev.swarmsim.simulator.scenario.expression.Fact;
import dev.swarmsim.simulator.scenario.expression.Type;
import dev.swarmsim.simulator.scenario.expression.Value;
import dev.swarmsim.simulator.scenario.expression.Vocabulary;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Tracks the workloads, ports and node states that the observed clusters have had. A condition
 * about something that never existed, such as a mistyped service, passes or fails without testing
 * anything.
 */
public final class ConditionSubjects implements Observer {
  /**
   * Precedes a name to ask {@link SimCluster#trackWorkloads} whether a command tried to create it.
   */
  public static final String ATTEMPT = "?";

  private final Set<Integer> watchedPorts = new HashSet<>();
  private final Set<Integer> answeringPorts = new HashSet<>();
  private Predicate<String> existed = _ -> false;
  private SimCluster cluster;

  /** Starts to watch the subjects of conditions in one cluster. */
  public static ConditionSubjects of(SimCluster cluster, List<Condition> conditions) {
    var subjects = new ConditionSubjects();
    if (!conditions.isEmpty()) {
      cluster.setup().events().add(subjects);
      conditions.forEach(subjects::watch);
    }
    return subjects;
  }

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

  /** Describes the first workload, port or state of a condition that has never existed. */
  public Optional<String> missingIn(Condition condition) {
    for (String name : condition.services()) {
      if (!existed.test(name)
          && !(existed.test(ATTEMPT + name) && asksForAbsence(condition, about(name)))) {
        return Optional.of(
            "there never was a %s \"%s\"".formatted(cluster.orchestrator().words().workload(), name)
                + others());
      }
    }
    for (Fact fact : condition.facts()) {
      if (fact instanceof Fact.Answers answers && wasNeverPublished(answers.port())) {
        return Optional.of(
            "nothing ever published the port "
                + answers.port()
                + " (a step \"request\" can test that it is closed)");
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
          return Optional.of(
              "a node is never %s here; its states are %s"
                  .formatted(state.constant(), Prose.list(states)));
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Names a workload or port of a condition that has not existed so far, unless the condition only
   * asks whether it exists.
   */
  public Optional<String> stillToCome(Condition condition) {
    for (String name : condition.services()) {
      if (!existed.test(name) && !asksForAbsence(condition, about(name))) {
        return Optional.of(
            "the %s \"%s\"".formatted(cluster.orchestrator().words().workload(), name));
      }
    }
    for (Fact fact : condition.facts()) {
      if (fact instanceof Fact.Answers answers
          && wasNeverPublished(answers.port())
          && !asksForAbsence(condition, fact::equals)) {
        return Optional.of("the port " + answers.port());
      }
    }
    return Optional.empty();
  }

  private static Predicate<Fact> about(String workload) {
    return fact -> fact.serviceName().equals(Optional.of(workload));
  }

  /**
   * Returns whether a condition only asks if a subject exists. For example, {@code ready(web) == 0}
   * is a valid test even if web never existed, but {@code ready(web) <= 3} is not.
   */
  private static boolean asksForAbsence(Condition condition, Predicate<Fact> ofSubject) {
    return condition.comparisons().stream()
        .filter(one -> new Condition("", one).facts().stream().anyMatch(ofSubject))
        .allMatch(ConditionSubjects::separatesNoneFromSome);
  }

  private static boolean separatesNoneFromSome(Expression.Comparison comparison) {
    boolean mirrored = comparison.left() instanceof Expression.Constant;
    Expression.Relation relation = comparison.relation();
    boolean splitsAtOne =
        mirrored
            ? relation == Expression.Relation.MORE || relation == Expression.Relation.AT_MOST
            : relation == Expression.Relation.LESS || relation == Expression.Relation.AT_LEAST;
    return (mirrored ? comparison.right() : comparison.left()) instanceof Expression.Reading reading
        && countsAll(reading.fact())
        && (mirrored ? comparison.left() : comparison.right()) instanceof Expression.Constant bound
        && bound.constant().equals(new Value.Count(splitsAtOne ? 1 : 0));
  }

  /**
   * Returns whether a fact counts a whole workload or port. The number of pending tasks, or of the
   * tasks on one node, is often zero although the workload exists.
   */
  private static boolean countsAll(Fact fact) {
    return switch (fact) {
      case Fact.Running running -> running.node().isEmpty();
      case Fact.Answers answers -> answers.node().isEmpty();
      default -> fact instanceof Fact.Ready || fact instanceof Fact.Replicas;
    };
  }

  /** Lists the cluster's workloads, as a hint for a mistyped name. */
  private String others() {
    List<String> names =
        cluster.replicaCounts().keySet().stream()
            .filter(name -> !name.startsWith("kube-system/"))
            .toList();
    return names.isEmpty() ? "" : "; the cluster has " + Quantities.names(names);
  }

  private boolean wasNeverPublished(int port) {
    return watchedPorts.contains(port)
        && !answeringPorts.contains(port)
        && !existed.test(portName(port));
  }
}
