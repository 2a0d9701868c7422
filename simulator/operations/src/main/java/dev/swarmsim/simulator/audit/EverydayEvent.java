package dev.swarmsim.simulator.audit;

import dev.swarmsim.simulator.harm.Harm;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.survive.Loss;
import dev.swarmsim.simulator.survive.LossStudy;
import dev.swarmsim.simulator.text.Prose;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Something that happens to every cluster sooner or later.
 *
 * @param target what it happens to, such as a node
 * @param model computes its harms without a run
 * @param player plays it on a copy of its own, from any thread. If its kind is {@linkplain
 *     Kind#isShared shared}, the predicate selects the workloads
 */
public record EverydayEvent(
    Kind kind,
    String target,
    Optional<Supplier<List<Harm>>> model,
    Function<Predicate<Harm.Subject>, Played> player)
    implements Weakness.Trial {
  /** The kinds of events. Of several that show one harm, a report names the first. */
  public enum Kind {
    NOTHING("%s as it is"),
    RESTART("a restart of %s"),
    UPDATE("an update of %s"),
    DRAIN("the drain of %s"),
    NODE_LOSS("the loss of %s"),
    ZONE_LOSS("the loss of %s"),
    MINIMUM("a drain while %s is at its autoscaler's minimum"),
    MAXIMUM("the growth of %s to its autoscaler's maximum");

    private final String phrase;

    Kind(String phrase) {
      this.phrase = phrase;
    }

    String of(String targets) {
      return phrase.formatted(targets);
    }

    /** Returns whether one run plays it for many workloads, which may get in each other's way. */
    boolean isShared() {
      return this == UPDATE || this == MAXIMUM;
    }

    /** Returns whether it takes nodes away. */
    public boolean takesNodes() {
      return this == DRAIN || this == NODE_LOSS || this == ZONE_LOSS || this == MINIMUM;
    }
  }

  /** The harms of a run, and the scenario that repeats it. */
  public record Played(List<Harm> harms, ScenarioSpec run) {}

  /** Creates an event that only a run can judge. */
  public EverydayEvent(Kind kind, String target, Function<Predicate<Harm.Subject>, Played> player) {
    this(kind, target, Optional.empty(), player);
  }

  /** Returns the event in which nodes lose power. */
  public static <N> EverydayEvent of(LossStudy<N> study, Loss<N> loss, Supplier<Played> player) {
    return new EverydayEvent(
        loss.unit().equals(Loss.NODE) ? Kind.NODE_LOSS : Kind.ZONE_LOSS,
        loss.name(),
        Optional.of(() -> study.outcomes(loss).getFirst().harms()),
        any -> player.get());
  }

  /** Returns a target such as "each service" or "300 of 900 workloads". */
  public static String some(int chosen, long all, String noun) {
    return chosen == all ? "each " + noun : chosen + " of " + Prose.count(all, noun);
  }

  /** Orders nodes so that each has the most workloads that the earlier ones lack. */
  public static <N> List<N> byNovelty(List<N> nodes, Function<N, Stream<?>> workloadsOn) {
    var left = new ArrayList<Map.Entry<N, Set<Object>>>();
    nodes.forEach(
        node -> left.add(Map.entry(node, new HashSet<>(workloadsOn.apply(node).toList()))));
    var ordered = new ArrayList<N>();
    while (!left.isEmpty()) {
      left.sort(Comparator.comparingInt(one -> -one.getValue().size()));
      Map.Entry<N, Set<Object>> next = left.removeFirst();
      ordered.add(next.getKey());
      left.forEach(one -> one.getValue().removeAll(next.getValue()));
    }
    return ordered;
  }

  @Override
  public String batch() {
    return event();
  }

  @Override
  public String event() {
    return kind.of(target);
  }
}
