package dev.swarmsim.simulator.scenario;

import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.scenario.yaml.output.FlowMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The {@code swarm:} section: random faults and commands that each seed adds to a scenario. {@code
 * toString} returns the scenario syntax.
 *
 * @param pick how many faults a seed draws
 * @param from the kinds of faults to draw from; one that is named twice is twice as likely
 * @param fromNanos when the first may happen, in virtual nanoseconds from the start
 * @param toNanos when all of them are over, in virtual nanoseconds from the start
 * @param lasts the duration of a fault whose kind sets none
 * @param budget the limit on concurrent faults
 * @param operations how many commands a seed draws
 * @param commands the commands to draw from
 * @param vary sections that a seed randomizes: {@code managers}, {@code workers}, {@code settings},
 *     {@code network}, {@code disk}
 * @param mayBeUntested whether a campaign passes although one of these has never succeeded
 * @param line its line in the file, from 1
 */
public record SwarmPlan(
    Range pick,
    List<Kind> from,
    long fromNanos,
    long toNanos,
    Range lasts,
    Budget budget,
    Range operations,
    List<Kind> commands,
    Optional<Template.Keys> vary,
    boolean mayBeUntested,
    int line) {
  /** The default fault duration: 1 s to 1 m, on a logarithmic scale. */
  public static final Range USUAL_LENGTH = Range.durations(1_000_000_000L, 60_000_000_000L, true);

  public SwarmPlan {
    from = List.copyOf(from);
    commands = List.copyOf(commands);
  }

  /**
   * A kind of fault or command.
   *
   * @param written its YAML in the file
   * @param template what is drawn: a step without its time, or a docker command
   * @param again its repetition; empty if it occurs once
   */
  public record Kind(String written, Template template, Optional<Again> again) {
    /** Creates a kind that occurs once. */
    public Kind(String written, Template template) {
      this(written, template, Optional.empty());
    }

    @Override
    public String toString() {
      return written;
    }
  }

  /**
   * A series of faults, each drawn separately.
   *
   * @param times the number of faults
   * @param every the interval between their starts
   */
  public record Again(Range times, Range every) {}

  /** The limit on concurrent faults. */
  public enum Budget {
    /**
     * A majority of managers is always up, connected and responsive, however the targets resolve.
     */
    QUORUM,
    /** No limit; the quorum formula decides whether the swarm may be unavailable. */
    NONE;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  @Override
  public String toString() {
    var map =
        new FlowMap()
            .put("pick", pick.toString())
            .put("from", list(from))
            .put("during", Durations.format(fromNanos) + ".." + Durations.format(toNanos))
            .unless(lasts.equals(USUAL_LENGTH), "for", lasts.toString())
            .unless(budget == Budget.NONE, "budget", budget.toString());
    if (!commands.isEmpty()) {
      map.put("operations", operations.toString()).put("commands", list(commands));
    }
    vary.ifPresent(keys -> map.put("vary", keys.toString()));
    return map.unless(!mayBeUntested, Expectations.MAY_BE_UNTESTED, "true").toString();
  }

  private static String list(List<Kind> kinds) {
    return kinds.stream().map(Kind::toString).collect(Collectors.joining(", ", "[", "]"));
  }
}
