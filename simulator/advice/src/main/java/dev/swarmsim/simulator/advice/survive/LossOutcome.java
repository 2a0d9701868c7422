package dev.swarmsim.simulator.advice.survive;

import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.advice.assumption.UserAssumptions;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.harm.HarmCause;
import dev.swarmsim.simulator.advice.harm.Threshold;
import dev.swarmsim.simulator.base.text.Prose;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The state in which a cluster settles after a failure.
 *
 * @param harms the worst kind first
 * @param fullest the fullest remaining node, if any remains
 * @param doubts what may make the real outcome worse
 * @param accepted the further harms, which the user accepts
 */
public record LossOutcome(
    List<Harm> harms, Optional<Fill> fullest, List<String> doubts, List<Harm> accepted) {
  /** Creates an outcome of which nothing is accepted. */
  public LossOutcome(List<Harm> harms, Optional<Fill> fullest, List<String> doubts) {
    this(harms, fullest, doubts, List.of());
  }

  /** Like {@link #quorum}, but also false if the user accepts its loss. */
  boolean keepsQuorum() {
    return quorum() && accepted.stream().noneMatch(harm -> harm.is(Harm.Kind.QUORUM));
  }

  /** Returns whether the cluster can still be changed. */
  public boolean quorum() {
    return harms.isEmpty() || harms.getFirst().kind() != Harm.Kind.QUORUM;
  }

  private Stream<Harm> of(Harm.Kind kind) {
    return harms.stream().filter(harm -> harm.kind() == kind);
  }

  /** Returns the services that run fewer tasks than before, by name. */
  public List<Shortage> shortages() {
    return of(Harm.Kind.REPLICAS)
        .map(harm ->
            new Shortage(
                harm.subject().name(),
                harm.extent().ready(),
                harm.extent().desired(),
                harm.reason().cause(),
                harm.reason().text(),
                harm.isCertain()))
        .toList();
  }

  /** Returns how long the services that recover have no task, by name; 0 if that is unknown. */
  public Map<String, Long> gapNanos() {
    var gaps = new LinkedHashMap<String, Long>();
    of(Harm.Kind.GAP).forEach(harm -> gaps.put(harm.subject().name(), harm.extent().gapNanos()));
    of(Harm.Kind.REPLICAS).forEach(harm -> gaps.remove(harm.subject().name()));
    return gaps;
  }

  /** Returns the services that lose all their tasks until replacements run. */
  public List<String> interrupted() {
    return List.copyOf(gapNanos().keySet());
  }

  /** Returns the services with a task that moves away from its local volume. */
  public List<String> withoutData() {
    return of(Harm.Kind.DATA_LEFT).map(harm -> harm.subject().name()).toList();
  }

  /** Returns the lasting harms besides the quorum and the shortages. */
  public List<Harm> others() {
    return harms.stream()
        .filter(harm ->
            Threshold.SURVIVE.counts(harm) && !harm.is(Harm.Kind.QUORUM, Harm.Kind.REPLICAS))
        .toList();
  }

  /** Returns whether the length of a gap is known. */
  boolean isTimed() {
    return of(Harm.Kind.GAP).anyMatch(harm -> harm.extent().gapNanos() > 0);
  }

  /** Returns the shortages that depend on nothing unknown. */
  public List<Shortage> certain() {
    return shortages().stream().filter(Shortage::certain).toList();
  }

  /** Returns all that it depends on and the copy lacks. */
  public List<String> undecided() {
    return Stream.concat(
            Harm.doubts(harms.stream().filter(Threshold.SURVIVE::counts).toList()).stream(),
            doubts.stream())
        .distinct()
        .sorted()
        .toList();
  }

  /** Orders from harmless to worst. */
  public static final Comparator<LossOutcome> BY_HARM =
      Comparator.comparing((LossOutcome outcome) -> !outcome.quorum())
          .thenComparing(LossOutcome::isHarmful)
          .thenComparingLong(outcome ->
              outcome.of(Harm.Kind.REPLICAS).filter(one -> one.extent().ready() == 0).count())
          .thenComparingInt(outcome ->
              outcome
                  .of(Harm.Kind.REPLICAS)
                  .mapToInt(one -> one.extent().desired() - one.extent().ready())
                  .sum())
          .thenComparingInt(outcome -> outcome.others().size())
          .thenComparingLong(outcome -> outcome.of(Harm.Kind.DATA_LEFT).count())
          .thenComparingLong(outcome -> outcome.of(Harm.Kind.GAP).count())
          .thenComparing(
              outcome -> outcome.fullest.orElse(null), Comparator.nullsFirst(Fill.ORDER));

  /** A service that stays short of tasks, and why. */
  public record Shortage(
      String service, int running, int desired, HarmCause cause, String reason, boolean certain) {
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

  /** Returns whether any harm lasts until a node returns. */
  public boolean isHarmful() {
    return Threshold.SURVIVE.fails(harms);
  }

  /** Returns the lasting harm in words, such as "quorum lost" and "web 4/6". */
  public List<String> harm() {
    return Stream.of(
            Stream.of("quorum lost").filter(_ -> !quorum()),
            shortages().stream().map(Shortage::brief),
            others().stream().map(Harm::effect))
        .flatMap(texts -> texts)
        .toList();
  }

  /** Returns the harm that rescheduling ends or hides, or that the user accepts, in words. */
  public List<String> warnings() {
    return warnings(true);
  }

  List<String> warnings(boolean withTimes) {
    var warnings = new ArrayList<String>();
    for (Harm harm : accepted) {
      boolean untimed = !withTimes && harm.extent().gapNanos() > 0;
      warnings.add(
          untimed ? harm.subject().name() + " is interrupted" : harm.effect() + " (accepted)");
    }
    withoutData().forEach(name -> warnings.add(name + " moves without its volume"));
    gapNanos()
        .forEach((name, nanos) -> {
          String time = withTimes && nanos > 0 ? " for about " + Prose.duration(nanos) : "";
          warnings.add(name + " is interrupted" + time);
        });
    return warnings;
  }

  /** Returns the severity. */
  public Tone tone() {
    return isHarmful()
        ? Tone.BAD
        : warnings().isEmpty() && undecided().isEmpty() ? Tone.GOOD : Tone.WARNING;
  }

  /** Returns it without what the user accepts of a failure. */
  LossOutcome under(UserAssumptions assumptions, Loss<?> loss) {
    List<Harm> remaining =
        assumptions.remaining(harms, Threshold.SURVIVE, List.of(loss.unit(), loss.name()));
    var others = new LinkedHashSet<>(harms);
    remaining.forEach(others::remove);
    return new LossOutcome(remaining, fullest, assumptions.open(doubts), List.copyOf(others));
  }
}
