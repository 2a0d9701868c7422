package dev.swarmsim.simulator.survive;

import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.text.Prose;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The state in which a cluster settles after a failure.
 *
 * @param quorum whether it can still be changed
 * @param shortages the services that run fewer tasks than before, by name
 * @param interrupted the services that lose all their tasks until replacements run
 * @param withoutData the services with a task that moves away from its local volume
 * @param fullest the fullest remaining node, if any remains
 * @param gapNanos how long interrupted services have no task, by name, as far as it is known
 * @param uncertain what may end a shortage in the real cluster, by service
 * @param doubts what may make the real outcome worse
 */
public record LossOutcome(
    boolean quorum,
    List<Shortage> shortages,
    List<String> interrupted,
    List<String> withoutData,
    Optional<Fill> fullest,
    Map<String, Long> gapNanos,
    Map<String, String> uncertain,
    List<String> doubts) {

  /** Creates an outcome without times, which depends on nothing unknown. */
  public LossOutcome(
      boolean quorum,
      List<Shortage> shortages,
      List<String> interrupted,
      List<String> withoutData,
      Optional<Fill> fullest) {
    this(quorum, shortages, interrupted, withoutData, fullest, Map.of(), Map.of(), List.of());
  }

  /** Returns the shortages that depend on nothing unknown. */
  public List<Shortage> certain() {
    return shortages.stream().filter(one -> !uncertain.containsKey(one.service())).toList();
  }

  /** Returns all that it depends on and the copy lacks. */
  public List<String> undecided() {
    return Stream.concat(uncertain.values().stream(), doubts.stream()).distinct().sorted().toList();
  }

  /** Orders from harmless to worst. */
  public static final Comparator<LossOutcome> BY_HARM =
      Comparator.comparing((LossOutcome outcome) -> !outcome.quorum)
          .thenComparing(LossOutcome::isHarmful)
          .thenComparingLong(
              outcome -> outcome.shortages.stream().filter(one -> one.running == 0).count())
          .thenComparingInt(
              outcome ->
                  outcome.shortages.stream().mapToInt(one -> one.desired - one.running).sum())
          .thenComparingInt(outcome -> outcome.withoutData.size())
          .thenComparingInt(outcome -> outcome.interrupted.size())
          .thenComparing(
              outcome -> outcome.fullest.orElse(null), Comparator.nullsFirst(Fill.ORDER));

  /** A service that stays short of tasks, and why. */
  public record Shortage(String service, int running, int desired, String reason) {
    /** Returns, for example, "web 4/6". */
    public String brief() {
      return service + " " + running + "/" + desired;
    }
  }

  /** A node's tasks, and the reserved percentage of its scarcer resource, "memory" or "CPU". */
  public record Fill(String node, int percent, String resource, int tasks) {
    /** Orders from the emptiest to the fullest. */
    public static final Comparator<Fill> ORDER =
        Comparator.comparingInt(Fill::percent).thenComparingInt(Fill::tasks);

    /** Returns, for example, "w3: 91% of memory". */
    public String brief(String unit) {
      return node + ": " + (percent == 0 ? Prose.count(tasks, unit) : percent + "% of " + resource);
    }
  }

  /** Returns whether the quorum or tasks are lost until a node returns. */
  public boolean isHarmful() {
    return !quorum || !certain().isEmpty();
  }

  /** Returns the lasting harm in words, such as "quorum lost" and "web 4/6". */
  public List<String> harm() {
    return Stream.concat(
            quorum ? Stream.empty() : Stream.of("quorum lost"),
            shortages.stream().map(Shortage::brief))
        .toList();
  }

  /** Returns the harm that rescheduling ends or hides, in words. */
  public List<String> warnings() {
    return Stream.concat(
            withoutData.stream().map(name -> name + " moves without its volume"),
            interrupted.stream()
                .map(
                    name ->
                        name
                            + " is interrupted"
                            + (gapNanos.containsKey(name)
                                ? " for about " + Prose.duration(gapNanos.get(name))
                                : "")))
        .toList();
  }

  /** Returns the severity. */
  public Tone tone() {
    return isHarmful()
        ? Tone.BAD
        : warnings().isEmpty() && undecided().isEmpty() ? Tone.GOOD : Tone.WARNING;
  }
}
