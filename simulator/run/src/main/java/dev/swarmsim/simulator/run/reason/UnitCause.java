package dev.swarmsim.simulator.run.reason;

import dev.swarmsim.simulator.run.explain.Conclusion;
import dev.swarmsim.simulator.run.reason.FactReason.Kind;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Set;

/** A conclusion of {@code explain}, with its kind as the reason for a failed condition. */
public record UnitCause(Kind kind, Conclusion conclusion) {
  private static final Set<Kind> ABOUT_NODE =
      Set.of(
          Kind.NODE_LOST, Kind.UNNOTICED, Kind.EVICTION_PENDING, Kind.NOT_EVICTED, Kind.NAME_HELD);

  public UnitCause(Kind kind, String effect, String setting, String remedy) {
    this(kind, new Conclusion(effect, setting, remedy));
  }

  /** Returns the causes of one unit as reasons, one for each kind. */
  public static List<FactReason> reasons(List<UnitCause> causes, String workload, String node) {
    var quotes = new EnumMap<Kind, String>(Kind.class);
    for (UnitCause cause : causes) {
      quotes.merge(cause.kind, cause.quote(), (a, b) -> a + "; " + b);
    }
    var reasons = new ArrayList<FactReason>();
    quotes.forEach((kind, quote) ->
        reasons.add(kind.of(ABOUT_NODE.contains(kind) ? node : workload).quoting(quote)));
    return reasons;
  }

  /** Returns the part of the conclusion that the clause of its kind does not state. */
  private String quote() {
    return switch (kind) {
      case EXITED, CANNOT_START, UNPLACED, UNALLOCATED, DISK_HELD ->
          conclusion.effect() + ": " + conclusion.setting();
      case NO_CONTROLLER, NO_SCHEDULER -> conclusion.effect();
      default -> conclusion.setting();
    };
  }
}
