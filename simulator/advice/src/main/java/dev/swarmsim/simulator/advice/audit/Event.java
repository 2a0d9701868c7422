package dev.swarmsim.simulator.advice.audit;

import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.survive.Loss;
import dev.swarmsim.simulator.base.text.Prose;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Something that happens to a cluster. It is only data: {@link AuditedCopy#play} performs it, for
 * the survey and the rules alike.
 *
 * @param target what it happens to, as reports name it
 * @param nodes by name or id
 * @param amount see its kind
 * @param setup commands that add what the copy lacks, before any fix
 */
public record Event(
    Kind kind,
    String target,
    List<String> nodes,
    List<Harm.Subject> workloads,
    long amount,
    List<List<String>> setup) {
  /** The kinds of events. Of several that show one harm, a report names the first. */
  public enum Kind {
    NOTHING("%s as it is"),
    RESTART("a restart of %s"),
    /** The new replicas avoid the event's nodes. */
    UPDATE("an update of %s"),
    DRAIN("the drain of %s"),
    NODE_LOSS("the loss of %s"),
    ZONE_LOSS("the loss of %s"),
    MINIMUM("a drain while %s is at its autoscaler's minimum"),
    MAXIMUM("the growth of %s to its autoscaler's maximum"),
    /** One replica of each workload hangs; the amount is the wait in nanoseconds. */
    HANG("a hang of %s"),
    /** The amount is the new number of replicas. */
    GROWTH("the growth of %s"),
    /** All replicas stop, and are then requested again. */
    STOP("a stop of %s"),
    /** A node is off, and returns; the amount is that time in nanoseconds. */
    OUTAGE("an outage of %s");

    private final String phrase;

    Kind(String phrase) {
      this.phrase = phrase;
    }

    String of(String targets) {
      return phrase.formatted(targets);
    }

    /** Returns whether one run plays it for many workloads, which may get in each other's way. */
    boolean isShared() {
      return this == UPDATE || this == MAXIMUM || this == HANG;
    }

    /** Returns whether nodes lose power and stay off. */
    public boolean isLoss() {
      return this == NODE_LOSS || this == ZONE_LOSS;
    }

    /** Returns whether it takes nodes away. */
    public boolean takesNodes() {
      return isLoss() || this == DRAIN || this == MINIMUM;
    }
  }

  /** Returns an event of some workloads. */
  public static Event of(Kind kind, String target, List<Harm.Subject> workloads) {
    return new Event(kind, target, List.of(), workloads, 0, List.of());
  }

  /** Returns an event of one workload. */
  public static Event of(Kind kind, Harm.Subject workload) {
    return of(kind, workload.name(), List.of(workload));
  }

  /** Returns an event of some of all workloads, such as "each service" or "3 of 9 workloads". */
  public static Event ofSome(Kind kind, List<Harm.Subject> chosen, int all, String noun) {
    String target =
        chosen.size() == all ? "each " + noun : chosen.size() + " of " + Prose.count(all, noun);
    return of(kind, target, chosen);
  }

  /** Returns the event in which nodes lose power. */
  public static <N> Event loss(Loss<N> loss, Function<N, String> id) {
    Kind kind = loss.unit().equals(Loss.NODE) ? Kind.NODE_LOSS : Kind.ZONE_LOSS;
    return of(kind, loss.name(), List.of()).on(loss.nodes().stream().map(id).toList());
  }

  /** Returns the drain of a node. */
  public static Event drain(String name, String id) {
    return of(Kind.DRAIN, name, List.of()).on(List.of(id));
  }

  /** Returns this event with its nodes. */
  public Event on(List<String> ids) {
    return new Event(kind, target, ids, workloads, amount, setup);
  }

  /** Returns this event with its amount. */
  public Event withAmount(long value) {
    return new Event(kind, target, nodes, workloads, value, setup);
  }

  /** Returns the proof of a weakness by this update, drain or loss. */
  public Weakness.Trial shows(Function<Aftermath, Optional<String>> explanation) {
    String verb =
        switch (kind) {
          case UPDATE -> " is updated";
          case DRAIN -> " is drained";
          case NODE_LOSS, ZONE_LOSS -> " loses power";
          default -> throw new IllegalStateException(kind + " needs its own clause");
        };
    return new Weakness.Trial(this, target + verb, explanation);
  }

  /** Returns a key that is equal for the events that one run can play together. */
  List<Object> batch() {
    return List.of(kind, kind.isShared() ? "" : target, nodes, amount);
  }

  /** Joins this event with another of its {@link #batch}. */
  Event and(Event other) {
    return new Event(
        kind, target, nodes, union(workloads, other.workloads), amount, union(setup, other.setup));
  }

  private static <T> List<T> union(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).distinct().toList();
  }

  String text() {
    return kind.of(target);
  }
}
