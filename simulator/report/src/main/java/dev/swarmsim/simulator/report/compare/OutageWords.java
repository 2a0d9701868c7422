package dev.swarmsim.simulator.report.compare;

import dev.swarmsim.simulator.run.reason.FactReason;
import dev.swarmsim.simulator.scenario.ClusterWords;

/** Words a {@link FactReason} so that it continues "it spent 5 s" or "it lost 5". */
final class OutageWords {
  private static final int MAX_NAMES = 2;

  private OutageWords() {}

  /** Words the case in which routes still lead to lost nodes, because no change can be stored. */
  static String ofFrozenRoutes(FactReason reason) {
    return "by sending them to %s, since it cannot change its routes without a quorum"
        .formatted(names(reason));
  }

  private static String names(FactReason reason) {
    return reason.names().size() > MAX_NAMES
        ? reason.names().size() + " nodes"
        : String.join(" and ", reason.names().stream().map(ComparedSide::shortName).toList());
  }

  static String of(FactReason reason, ClusterWords words) {
    String quote = reason.quote().isEmpty() ? "" : " (" + reason.quote() + ")";
    String text =
        switch (reason.kind()) {
          case MEMBERS_DOWN, MEMBERS_CUT_OFF -> "without a quorum";
          case NO_LEADER -> "electing a leader";
          case FROZEN -> "unable to store any change";
          case UNNOTICED -> "noticing the loss of %s";
          case EVICTION_PENDING -> "giving %s time to return";
          case NOT_EVICTED -> "evicting nothing from %s";
          case NODE_LOST -> "replacing the tasks of %s";
          case RESTART_DELAY -> "in the restart delay";
          case EXITED -> "restarting containers of %s that had exited";
          case CANNOT_START -> "failing to start a container of %s";
          case NOT_READY -> "with a container of %s that was not ready";
          case STOPPING, REPLACING -> "replacing a task of %s that was told to stop";
          case NOT_CREATED, UNSCHEDULED, STARTING -> "starting a new task of %s";
          case NO_NODE_LEFT -> "lacking a lost task of %s, which no other node could have taken";
          case UNPLACED, CONSTRAINED, NO_ROOM -> "without a suitable node for %s";
          case NO_CONTROLLER, NO_SCHEDULER -> "without a working controller or scheduler";
          case NOT_FORWARDED -> "at ports that led to no container";
          case ROUTED_TO_LOST_NODE -> "by sending them to %s, which had no power";
          case NOT_SERVED -> "on routes that gave no response";
          default -> "";
        };
    if (text.isEmpty()) {
      return "in the state \"" + reason.clause(words) + "\"";
    }
    boolean quotes =
        switch (reason.kind()) {
          case NO_LEADER, FROZEN, NOT_FORWARDED, NOT_SERVED -> true;
          default -> false;
        };
    return words.sentence(text).replace("%s", names(reason)) + (quotes ? quote : "");
  }
}
